/**
 * The exists operation returns a znode's stat. It can set a watch even if the znode is missing. It requires READ
 * permission since ZooKeeper 3.8.4 and 3.9.2.
 */

import { boolCodec, defineRecordCodec, ustringCodec, type InferCodecValue } from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { StatRecord } from '../records/shared.ts';

/** The request record of exists, getData, getChildren and getChildren2: a path and whether to set a watch. */
export const PathWatchRequest = defineRecordCodec('PathWatchRequest', { path: ustringCodec, watch: boolCodec });
export type PathWatchRequest = InferCodecValue<typeof PathWatchRequest>;

/** The response record of exists, setData and setACL. */
export const StatResponse = defineRecordCodec('StatResponse', { stat: StatRecord });

export const EXISTS_OPERATION = defineOperation({
  name: 'exists',
  code: OpCode.exists,
  request: PathWatchRequest,
  response: StatResponse,
  writes: false,
  permission: null,
  since: '3.0',
  label: 'EXIS',
});
