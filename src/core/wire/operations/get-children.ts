/**
 * The getChildren operation returns the names of a znode's children in no particular order. getChildren2 also returns
 * the znode's stat.
 */

import { Perms } from '../../model/acl.ts';
import { defineRecordCodec, ustringVectorCodec, type InferCodecValue } from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { StatRecord } from '../records/shared.ts';
import { PathWatchRequest } from './exists.ts';

export const GetChildrenResponse = defineRecordCodec('GetChildrenResponse', { children: ustringVectorCodec });
export const GetChildren2Response = defineRecordCodec('GetChildren2Response', {
  children: ustringVectorCodec,
  stat: StatRecord,
});
export type GetChildren2Response = InferCodecValue<typeof GetChildren2Response>;

export const GET_CHILDREN_OPERATION = defineOperation({
  name: 'getChildren',
  code: OpCode.getChildren,
  request: PathWatchRequest,
  response: GetChildrenResponse,
  writes: false,
  permission: { anyOf: [Perms.READ], on: 'node' },
  since: '3.0',
  label: 'GETC',
});

export const GET_CHILDREN2_OPERATION = defineOperation({
  name: 'getChildren2',
  code: OpCode.getChildren2,
  request: PathWatchRequest,
  response: GetChildren2Response,
  writes: false,
  permission: { anyOf: [Perms.READ], on: 'node' },
  since: '3.3',
  label: 'GETC',
});
