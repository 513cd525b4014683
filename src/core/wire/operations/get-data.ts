/** The getData operation returns a znode's data and stat. */

import { Perms } from '../../model/acl.ts';
import { bufferCodec, defineRecordCodec, type InferCodecValue } from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { StatRecord } from '../records/shared.ts';
import { PathWatchRequest } from './exists.ts';

export const GetDataResponse = defineRecordCodec('GetDataResponse', { data: bufferCodec, stat: StatRecord });
export type GetDataResponse = InferCodecValue<typeof GetDataResponse>;

export const GET_DATA_OPERATION = defineOperation({
  name: 'getData',
  code: OpCode.getData,
  request: PathWatchRequest,
  response: GetDataResponse,
  writes: false,
  permission: { anyOf: [Perms.READ], on: 'node' },
  since: '3.0',
  label: 'GETD',
});
