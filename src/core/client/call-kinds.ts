/** Defines, for each operation, how the server's reply is converted to the result that the caller receives. */

import { invariant } from '../base/invariant.ts';
import { OPEN_ACL } from '../model/acl.ts';
import type { Feature } from '../model/capabilities.ts';
import { ErrorCode } from '../model/error-code.ts';
import { KeeperError, WireError } from '../model/errors.ts';
import type { Stat } from '../model/stat.ts';
import type { JuteReader } from '../wire/jute/jute-reader.ts';
import type { WireOperation } from '../wire/operation.ts';
import { OpCode } from '../wire/op-code.ts';
import { CREATE_OPERATION } from '../wire/operations/create.ts';
import { CREATE2_OPERATION, type Create2Response } from '../wire/operations/create2.ts';
import { CREATE_CONTAINER_OPERATION } from '../wire/operations/create-container.ts';
import { CREATE_TTL_OPERATION } from '../wire/operations/create-ttl.ts';
import { DELETE_OPERATION } from '../wire/operations/delete.ts';
import { EXISTS_OPERATION, type PathWatchRequest } from '../wire/operations/exists.ts';
import { GET_ACL_OPERATION } from '../wire/operations/get-acl.ts';
import { GET_CHILDREN_OPERATION, GET_CHILDREN2_OPERATION } from '../wire/operations/get-children.ts';
import { GET_DATA_OPERATION } from '../wire/operations/get-data.ts';
import { MULTI_OPERATION, MULTI_READ_OPERATION } from '../wire/operations/multi.ts';
import {
  GET_ALL_CHILDREN_NUMBER_OPERATION,
  GET_EPHEMERALS_OPERATION,
  WHO_AM_I_OPERATION,
} from '../wire/operations/queries.ts';
import { RECONFIG_OPERATION } from '../wire/operations/reconfig.ts';
import { SET_ACL_OPERATION } from '../wire/operations/set-acl.ts';
import { SET_DATA_OPERATION } from '../wire/operations/set-data.ts';
import { SYNC_OPERATION } from '../wire/operations/sync.ts';
import {
  ADD_WATCH_OPERATION,
  CHECK_WATCHES_OPERATION,
  REMOVE_WATCHES_OPERATION,
  SET_WATCHES_OPERATION,
  SET_WATCHES2_OPERATION,
} from '../wire/operations/watches.ts';
import { CLOSE_SESSION_OPERATION } from '../wire/operations/session.ts';
import { StatRecord } from '../wire/records/shared.ts';
import type { MultiResult, ReplyInfo, WithStat } from './api.ts';
import type { ClientCall, RequestDefinition } from './call.ts';
import { removeChrootFromResults, toClientPathWithoutChroot } from './chroot.ts';
import { MultiError } from './multi-error.ts';

type CreateResult = WithStat & { readonly path: string };
type DataResult = WithStat & { readonly data: Uint8Array | null };
type MultiCallResult = { readonly results: readonly MultiResult[]; readonly reply: ReplyInfo };

/** Maps the opcodes that only some servers support to the feature that they require. */
export const REQUIRED_FEATURE_BY_OPCODE: Readonly<Partial<Record<number, Feature>>> = {
  [OpCode.create2]: 'create2',
  [OpCode.createContainer]: 'containers',
  [OpCode.createTtl]: 'ttl',
  [OpCode.reconfig]: 'reconfig',
  [OpCode.checkWatches]: 'removeWatches',
  [OpCode.removeWatches]: 'removeWatches',
  [OpCode.multiRead]: 'multiRead',
  [OpCode.addWatch]: 'persistentWatches',
  [OpCode.setWatches2]: 'persistentWatches',
  [OpCode.getEphemerals]: 'getEphemerals',
  [OpCode.getAllChildrenNumber]: 'getAllChildrenNumber',
  [OpCode.whoAmI]: 'whoAmI',
};

/** Defines a request whose reply body is decoded with the operation's response codec. */
function defineRequest<Req, Res, Out>(
  operation: WireOperation<Req, Res>,
  finish: (response: Res, call: ClientCall, reply: ReplyInfo) => Out,
  recover?: (err: number, call: ClientCall, reply: ReplyInfo) => Out | undefined,
): RequestDefinition<Out, Req> {
  const { response } = operation;
  invariant(response !== null, `${operation.name} has no body to read`);
  return defineRawRequest(operation, (reader, call, reply) => finish(response.read(reader), call, reply), recover);
}

/** Defines a request whose `finish` function decodes the reply body itself, or ignores the body. */
function defineRawRequest<Req, Out>(
  { name, code, request }: WireOperation<Req>,
  finish: RequestDefinition<Out>['finish'],
  recover?: RequestDefinition<Out>['recover'],
): RequestDefinition<Out, Req> {
  const feature = REQUIRED_FEATURE_BY_OPCODE[code];
  const base = { name, code, request, finish, features: feature === undefined ? [] : [feature] };
  return recover === undefined ? base : { ...base, recover };
}

/** Reply bytes point into the socket's reusable buffer, so they must be copied before the caller receives them. */
const copyBytes = (bytes: Uint8Array | null): Uint8Array | null => (bytes === null ? null : bytes.slice());

const ignoreBody = (): void => undefined;
const withStat = ({ stat }: { readonly stat: Stat }, _call: ClientCall, reply: ReplyInfo): WithStat => ({
  stat,
  reply,
});

const toCreateResult = ({ path, stat }: Create2Response, call: ClientCall, reply: ReplyInfo): CreateResult => ({
  path: toClientPathWithoutChroot(call.chroot, path),
  stat,
  reply,
});
export const CREATE_REQUEST_DEFINITION = defineRequest(CREATE2_OPERATION, toCreateResult);
export const CREATE_WITHOUT_STAT_REQUEST_DEFINITION = defineRequest(CREATE_OPERATION, ({ path }, call, reply) => ({
  path: toClientPathWithoutChroot(call.chroot, path),
  stat: null,
  reply,
}));
export const CREATE_CONTAINER_REQUEST_DEFINITION = defineRequest(CREATE_CONTAINER_OPERATION, toCreateResult);
export const CREATE_TTL_REQUEST_DEFINITION = defineRequest(CREATE_TTL_OPERATION, toCreateResult);
export const DELETE_REQUEST_DEFINITION = defineRawRequest(DELETE_OPERATION, ignoreBody);

export const EXISTS_REQUEST_DEFINITION = defineRequest(
  EXISTS_OPERATION,
  ({ stat }, _call, reply): { readonly stat: Stat | null; readonly reply: ReplyInfo } => ({ stat, reply }),
  (err, _call, reply) => (err === ErrorCode.NoNode ? { stat: null, reply } : undefined),
);

export const GET_DATA_REQUEST_DEFINITION = defineRequest(
  GET_DATA_OPERATION,
  ({ data, stat }, _call, reply): DataResult => ({
    data: copyBytes(data),
    stat,
    reply,
  }),
);
export const RECONFIG_REQUEST_DEFINITION = defineRequest(
  RECONFIG_OPERATION,
  ({ data, stat }, _call, reply): DataResult => ({
    data: copyBytes(data),
    stat,
    reply,
  }),
);
export const SET_DATA_REQUEST_DEFINITION = defineRequest(SET_DATA_OPERATION, withStat);
export const SET_ACL_REQUEST_DEFINITION = defineRequest(SET_ACL_OPERATION, withStat);
/**
 * ClickHouse Keeper reports the open ACL as an empty list. This definition replaces the empty list with OPEN_ACL,
 * because no server accepts an empty ACL in a write.
 */
export const GET_ACL_REQUEST_DEFINITION = defineRequest(GET_ACL_OPERATION, ({ acl, stat }, _call, reply) => ({
  acl: acl.length === 0 ? OPEN_ACL : acl,
  stat,
  reply,
}));
export const GET_CHILDREN_REQUEST_DEFINITION = defineRequest(
  GET_CHILDREN2_OPERATION,
  ({ children, stat }, _call, reply) => ({
    children,
    stat,
    reply,
  }),
);

/** Validates the lengths of the child names, but does not decode them or allocate strings. */
function readRawNames(reader: JuteReader, _call: ClientCall, reply: ReplyInfo) {
  const start = reader.offset;
  const count = reader.count(4) ?? 0;
  for (let i = 0; i < count; i++) {
    const length = reader.int();
    if (length < 0) throw new WireError(`invalid child name length ${length} at offset ${reader.offset - 4}`);
    reader.skip(length);
  }
  // A null list is encoded with a count of -1. Return it as an empty list.
  const names = count === 0 ? new Uint8Array(4) : reader.copyFrom(start);
  return { names, count, reply };
}

export const GET_CHILDREN_RAW_REQUEST_DEFINITION = defineRawRequest(GET_CHILDREN2_OPERATION, (reader, call, reply) => ({
  ...readRawNames(reader, call, reply),
  stat: StatRecord.read(reader),
}));
export const UNCACHED_CHILDREN_RAW_REQUEST_DEFINITION = defineRawRequest(GET_CHILDREN_OPERATION, readRawNames);
export const UNCACHED_CHILDREN_REQUEST_DEFINITION = defineRequest(
  GET_CHILDREN_OPERATION,
  ({ children }, _call, reply) => ({ children, reply }),
);

/** A getData inside a multiRead. If the server may lack multiRead, `feature-gate.ts` sends the getData itself. */
export const UNCACHED_DATA_REQUEST_DEFINITION: RequestDefinition<DataResult, PathWatchRequest> = {
  ...defineRequest(MULTI_READ_OPERATION, ([result], call, reply): DataResult => {
    if (result?.type === OpCode.getData) return { data: copyBytes(result.data), stat: result.stat, reply };
    throw new KeeperError(result?.type === OpCode.error ? result.err : ErrorCode.MarshallingError, call.path);
  }),
  request: {
    write: (writer, request) => MULTI_READ_OPERATION.request?.write(writer, [{ type: OpCode.getData, request }]),
  },
};

export const SYNC_REQUEST_DEFINITION = defineRequest(SYNC_OPERATION, (_path, _call, reply) => reply);

export const MULTI_REQUEST_DEFINITION = defineRequest(MULTI_OPERATION, (results, call, reply): MultiCallResult => {
  const failedIndex = results.findIndex((result) => result.type === OpCode.error && result.err !== ErrorCode.Ok);
  const failed = results[failedIndex];
  if (failed?.type === OpCode.error) {
    const path = call.partPaths?.[failedIndex] ?? null;
    throw new MultiError(failed.err, path, removeChrootFromResults(call.chroot, results), failedIndex);
  }
  return { results: removeChrootFromResults(call.chroot, results), reply };
});

export const MULTI_READ_REQUEST_DEFINITION = defineRequest(
  MULTI_READ_OPERATION,
  (results, _call, reply): MultiCallResult => ({
    results: results.map((each) => (each.type === OpCode.getData ? { ...each, data: copyBytes(each.data) } : each)),
    reply,
  }),
);

export const ADD_WATCH_REQUEST_DEFINITION = defineRawRequest(ADD_WATCH_OPERATION, ignoreBody);
export const CHECK_WATCHES_REQUEST_DEFINITION = defineRawRequest(CHECK_WATCHES_OPERATION, ignoreBody);
export const REMOVE_WATCHES_REQUEST_DEFINITION = defineRawRequest(REMOVE_WATCHES_OPERATION, ignoreBody);
export const SET_WATCHES_REQUEST_DEFINITION = defineRawRequest(SET_WATCHES_OPERATION, ignoreBody);
export const SET_WATCHES2_REQUEST_DEFINITION = defineRawRequest(SET_WATCHES2_OPERATION, ignoreBody);
export const CLOSE_SESSION_REQUEST_DEFINITION = defineRawRequest(
  CLOSE_SESSION_OPERATION,
  (_reader, _call, reply) => reply,
);

export const GET_EPHEMERALS_REQUEST_DEFINITION = defineRequest(GET_EPHEMERALS_OPERATION, ({ ephemerals }, call) =>
  ephemerals.map((path) => toClientPathWithoutChroot(call.chroot, path)),
);
export const GET_ALL_CHILDREN_NUMBER_REQUEST_DEFINITION = defineRequest(
  GET_ALL_CHILDREN_NUMBER_OPERATION,
  ({ totalNumber }) => totalNumber,
);
export const WHO_AM_I_REQUEST_DEFINITION = defineRequest(WHO_AM_I_OPERATION, ({ clientInfo }) => clientInfo);
