// SPDX-License-Identifier: MIT
/*
 * A data conversion exit for convert_test: a byte that says what the exit is to
 * do, which is dropped, and then text.
 */
#include <cmqc.h>
#include <cmqxc.h>

MQ_DATA_CONV_EXIT MQStart;

void MQENTRY MQStart(PMQDXP dxp, PMQMD md, MQLONG length, PMQVOID data,
		     MQLONG room, PMQVOID out)
{
	char *in = data;

	if (*in == 'f') {
		*in = 0;
		dxp->Reason = MQRC_SOURCE_FLOAT_ENC_ERROR;
		return;
	}
	MQXCNVC(dxp->Hconn, MQDCC_NONE, md->CodedCharSetId, length - 1, in + 1,
		dxp->CodedCharSetId, room, out, &dxp->DataLength,
		&dxp->CompCode, &dxp->Reason);
	if (*in == '+' || *in == '-')
		dxp->DataLength = *in == '+' ? room + 1 : -1;
	if (dxp->CompCode != MQCC_FAILED)
		dxp->ExitResponse = MQXDR_OK;
}
