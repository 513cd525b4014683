/** The operations that add, check and remove watches, and that register them again after a reconnect. */

import {
  intCodec,
  longCodec,
  defineRecordCodec,
  ustringCodec,
  defineVectorCodec,
  type InferCodecValue,
} from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { ErrorResponse } from '../records/headers.ts';

/** The request record of checkWatches and removeWatches. Its `type` field is a WatcherType. */
const WatchesRequest = defineRecordCodec('CheckWatchesRequest', { path: ustringCodec, type: intCodec });

export const CHECK_WATCHES_OPERATION = defineOperation({
  name: 'checkWatches',
  code: OpCode.checkWatches,
  request: WatchesRequest,
  response: null,
  writes: false,
  permission: null,
  since: '3.5.0',
  label: 'CHKW',
});

export const REMOVE_WATCHES_OPERATION = defineOperation({
  name: 'removeWatches',
  code: OpCode.removeWatches,
  request: WatchesRequest,
  response: null,
  writes: false,
  permission: null,
  since: '3.5.0',
  label: 'REMW',
});

const setWatchesFields = {
  relativeZxid: longCodec,
  dataWatches: defineVectorCodec(ustringCodec),
  existWatches: defineVectorCodec(ustringCodec),
  childWatches: defineVectorCodec(ustringCodec),
} as const;

export const SetWatchesRequest = defineRecordCodec('SetWatches', setWatchesFields);
export type SetWatchesRequest = InferCodecValue<typeof SetWatchesRequest>;

export const SET_WATCHES_OPERATION = defineOperation({
  name: 'setWatches',
  code: OpCode.setWatches,
  request: SetWatchesRequest,
  response: null,
  writes: false,
  permission: null,
  since: '3.2',
  label: 'SETW',
});

export const SetWatches2Request = defineRecordCodec('SetWatches2', {
  ...setWatchesFields,
  persistentWatches: defineVectorCodec(ustringCodec),
  persistentRecursiveWatches: defineVectorCodec(ustringCodec),
});
export type SetWatches2Request = InferCodecValue<typeof SetWatches2Request>;

export const SET_WATCHES2_OPERATION = defineOperation({
  name: 'setWatches2',
  code: OpCode.setWatches2,
  request: SetWatches2Request,
  response: null,
  writes: false,
  permission: null,
  since: '3.6.0',
  label: 'STW2',
});

/** The `mode` field is an AddWatchMode. */
const AddWatchRequest = defineRecordCodec('AddWatchRequest', { path: ustringCodec, mode: intCodec });

/** Adds a persistent watch. This is the only operation whose successful reply is an ErrorResponse, with the code 0. */
export const ADD_WATCH_OPERATION = defineOperation({
  name: 'addWatch',
  code: OpCode.addWatch,
  request: AddWatchRequest,
  response: ErrorResponse,
  writes: false,
  permission: null,
  since: '3.6.0',
  label: 'ADDW',
});
