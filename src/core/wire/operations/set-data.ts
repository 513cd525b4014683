/** The setData operation replaces a znode's data if the expected version matches. -1 matches any version. */

import { Perms } from '../../model/acl.ts';
import { bufferCodec, intCodec, defineRecordCodec, ustringCodec, type InferCodecValue } from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { StatResponse } from './exists.ts';

export const SetDataRequest = defineRecordCodec('SetDataRequest', {
  path: ustringCodec,
  data: bufferCodec,
  version: intCodec,
});
export type SetDataRequest = InferCodecValue<typeof SetDataRequest>;

export const SET_DATA_OPERATION = defineOperation({
  name: 'setData',
  code: OpCode.setData,
  request: SetDataRequest,
  response: StatResponse,
  writes: true,
  permission: { anyOf: [Perms.WRITE], on: 'node' },
  since: '3.0',
  label: 'SETD',
});
