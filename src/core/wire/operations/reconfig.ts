/** The reconfig operation changes the ensemble's membership and returns the new configuration. */

import { Perms } from '../../model/acl.ts';
import { longCodec, nullableUstringCodec, defineRecordCodec, type InferCodecValue } from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { GetDataResponse } from './get-data.ts';

export const ReconfigRequest = defineRecordCodec('ReconfigRequest', {
  joiningServers: nullableUstringCodec,
  leavingServers: nullableUstringCodec,
  newMembers: nullableUstringCodec,
  curConfigId: longCodec,
});
export type ReconfigRequest = InferCodecValue<typeof ReconfigRequest>;

export const RECONFIG_OPERATION = defineOperation({
  name: 'reconfig',
  code: OpCode.reconfig,
  request: ReconfigRequest,
  response: GetDataResponse,
  writes: true,
  permission: { anyOf: [Perms.WRITE], on: 'node' },
  since: '3.5.0',
  label: 'RECO',
});
