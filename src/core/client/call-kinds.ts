/** Defines, for each operation, how the server's reply is converted to the result that the caller receives. */

import { invariant } from '../base/invariant.ts';
import { OPEN_ACL } from '../model/acl.ts';
import type { Feature } from '../model/capabilities.ts';
import { ErrorCode } from '../model/error-code.ts';
import { WireError } from '../model/errors.ts';
import type { Stat } from '../model/stat.ts';
import type { Operation } from '../wire/operation.ts';
import { Op } from '../wire/operations.ts';
import { create } from '../wire/operations/create.ts';
import { create2, type Create2Response } from '../wire/operations/create2.ts';
import { createContainer } from '../wire/operations/create-container.ts';
import { createTtl } from '../wire/operations/create-ttl.ts';
import { deleteNode } from '../wire/operations/delete.ts';
import { exists } from '../wire/operations/exists.ts';
import { getAcl } from '../wire/operations/get-acl.ts';
import { getChildren2 } from '../wire/operations/get-children.ts';
import { getData } from '../wire/operations/get-data.ts';
import { multi, multiRead } from '../wire/operations/multi.ts';
import { getAllChildrenNumber, getEphemerals, whoAmI } from '../wire/operations/queries.ts';
import { reconfig } from '../wire/operations/reconfig.ts';
import { setAcl } from '../wire/operations/set-acl.ts';
import { setData } from '../wire/operations/set-data.ts';
import { sync } from '../wire/operations/sync.ts';
import { addWatch, checkWatches, removeWatches, setWatches, setWatches2 } from '../wire/operations/watches.ts';
import { closeSession } from '../wire/operations/session.ts';
import { StatRecord } from '../wire/records/shared.ts';
import type { MultiResult, ReplyInfo, WithStat } from './api.ts';
import type { Call, CallKind } from './call.ts';
import { resultsWithoutChroot, withoutChroot } from './chroot.ts';
import { MultiError } from './multi-error.ts';

type Created = WithStat & { readonly path: string };
type Data = WithStat & { readonly data: Uint8Array | null };
type Multi = { readonly results: readonly MultiResult[]; readonly reply: ReplyInfo };

/** Maps the opcodes that only some servers support to the feature that they require. */
export const OPERATION_FEATURES: Readonly<Partial<Record<number, Feature>>> = {
  [Op.create2]: 'create2',
  [Op.createContainer]: 'containers',
  [Op.createTtl]: 'ttl',
  [Op.reconfig]: 'reconfig',
  [Op.checkWatches]: 'removeWatches',
  [Op.removeWatches]: 'removeWatches',
  [Op.multiRead]: 'multiRead',
  [Op.addWatch]: 'persistentWatches',
  [Op.setWatches2]: 'persistentWatches',
  [Op.getEphemerals]: 'getEphemerals',
  [Op.getAllChildrenNumber]: 'getAllChildrenNumber',
  [Op.whoAmI]: 'whoAmI',
};

/** Defines a call whose reply body is decoded with the operation's response codec. */
function kind<Req, Res, Out>(
  operation: Operation<Req, Res>,
  finish: (response: Res, call: Call, reply: ReplyInfo) => Out,
  recover?: (err: number, call: Call, reply: ReplyInfo) => Out | undefined,
): CallKind<Out, Req> {
  const { response } = operation;
  invariant(response !== null, `${operation.name} has no body to read`);
  return unread(operation, (reader, call, reply) => finish(response.read(reader), call, reply), recover);
}

/** Defines a call whose `finish` function decodes the reply body itself, or ignores the body. */
function unread<Req, Out>(
  { name, code, request }: Operation<Req>,
  finish: CallKind<Out>['finish'],
  recover?: CallKind<Out>['recover'],
): CallKind<Out, Req> {
  const feature = OPERATION_FEATURES[code];
  const base = { name, code, request, finish, features: feature === undefined ? [] : [feature] };
  return recover === undefined ? base : { ...base, recover };
}

/** Reply bytes point into the socket's reusable buffer, so they must be copied before the caller receives them. */
const copy = (bytes: Uint8Array | null): Uint8Array | null => (bytes === null ? null : bytes.slice());

const nothing = (): void => undefined;
const withStat = ({ stat }: { readonly stat: Stat }, _call: Call, reply: ReplyInfo): WithStat => ({ stat, reply });

const created = ({ path, stat }: Create2Response, call: Call, reply: ReplyInfo): Created => ({
  path: withoutChroot(call.chroot, path),
  stat,
  reply,
});
export const CREATE = kind(create2, created);
export const CREATE_WITHOUT_STAT = kind(create, ({ path }, call, reply) => ({
  path: withoutChroot(call.chroot, path),
  stat: null,
  reply,
}));
export const CREATE_CONTAINER = kind(createContainer, created);
export const CREATE_TTL = kind(createTtl, created);
export const DELETE = unread(deleteNode, nothing);

export const EXISTS = kind(
  exists,
  ({ stat }, _call, reply): { readonly stat: Stat | null; readonly reply: ReplyInfo } => ({ stat, reply }),
  (err, _call, reply) => (err === ErrorCode.NoNode ? { stat: null, reply } : undefined),
);

export const GET_DATA = kind(getData, ({ data, stat }, _call, reply): Data => ({ data: copy(data), stat, reply }));
export const RECONFIG = kind(reconfig, ({ data, stat }, _call, reply): Data => ({ data: copy(data), stat, reply }));
export const SET_DATA = kind(setData, withStat);
export const SET_ACL = kind(setAcl, withStat);
/** ClickHouse Keeper reports the ACL of an open znode as an empty list, which no server accepts in a write. */
export const GET_ACL = kind(getAcl, ({ acl, stat }, _call, reply) => ({
  acl: acl.length === 0 ? OPEN_ACL : acl,
  stat,
  reply,
}));
export const GET_CHILDREN = kind(getChildren2, ({ children, stat }, _call, reply) => ({ children, stat, reply }));

/** Validates the lengths of the child names, but does not decode them or allocate strings. */
export const GET_CHILDREN_RAW = unread(getChildren2, (reader, _call, reply) => {
  const start = reader.offset;
  const count = reader.count(4) ?? 0;
  for (let i = 0; i < count; i++) {
    const length = reader.int();
    if (length < 0) throw new WireError(`a name of ${length} bytes at offset ${reader.offset - 4}`);
    reader.skip(length);
  }
  // A null list is encoded with a count of -1. Return it as an empty list.
  const names = count === 0 ? new Uint8Array(4) : reader.copyFrom(start);
  return { names, count, stat: StatRecord.read(reader), reply };
});

export const SYNC = kind(sync, (_path, _call, reply) => reply);

export const MULTI = kind(multi, (results, call, reply): Multi => {
  const failedIndex = results.findIndex((result) => result.type === Op.error && result.err !== ErrorCode.Ok);
  const failed = results[failedIndex];
  if (failed?.type === Op.error) {
    const path = call.partPaths?.[failedIndex] ?? null;
    throw new MultiError(failed.err, path, resultsWithoutChroot(call.chroot, results), failedIndex);
  }
  return { results: resultsWithoutChroot(call.chroot, results), reply };
});

export const MULTI_READ = kind(multiRead, (results, _call, reply): Multi => ({
  results: results.map((each) => (each.type === Op.getData ? { ...each, data: copy(each.data) } : each)),
  reply,
}));

export const ADD_WATCH = unread(addWatch, nothing);
export const CHECK_WATCHES = unread(checkWatches, nothing);
export const REMOVE_WATCHES = unread(removeWatches, nothing);
export const SET_WATCHES = unread(setWatches, nothing);
export const SET_WATCHES2 = unread(setWatches2, nothing);
export const CLOSE_SESSION = unread(closeSession, (_reader, _call, reply) => reply);

export const GET_EPHEMERALS = kind(getEphemerals, ({ ephemerals }, call) =>
  ephemerals.map((path) => withoutChroot(call.chroot, path)),
);
export const GET_ALL_CHILDREN_NUMBER = kind(getAllChildrenNumber, ({ totalNumber }) => totalNumber);
export const WHO_AM_I = kind(whoAmI, ({ clientInfo }) => clientInfo);
