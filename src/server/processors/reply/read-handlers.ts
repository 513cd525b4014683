/** The handlers of requests that read znodes, by opcode (FinalRequestProcessor). */

import { sortLikeClonedHashSet } from '#core/base/java-hash.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { Perms, type Acl, type Id } from '#core/model/acl.ts';
import { KeeperError } from '#core/model/errors.ts';
import { rejectRequest } from '../reject-request.ts';
import { nullableUstringCodec, type JuteCodec } from '#core/wire/jute/codec.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { getRequiredPerms, type WireOperation } from '#core/wire/operation.ts';
import { EXISTS_OPERATION, PathWatchRequest } from '#core/wire/operations/exists.ts';
import { GET_ACL_OPERATION } from '#core/wire/operations/get-acl.ts';
import { GET_CHILDREN_OPERATION, GET_CHILDREN2_OPERATION } from '#core/wire/operations/get-children.ts';
import { GET_DATA_OPERATION } from '#core/wire/operations/get-data.ts';
import { MULTI_READ_OPERATION, type MultiReadOp, type MultiResult } from '#core/wire/operations/multi.ts';
import {
  GET_ALL_CHILDREN_NUMBER_OPERATION,
  GET_EPHEMERALS_OPERATION,
  WHO_AM_I_OPERATION,
} from '#core/wire/operations/queries.ts';
import { StatRecord } from '#core/wire/records/shared.ts';
import type { ZnodeFieldsForReadReply } from '../../tree/tree-reader.ts';
import {
  createReplyPayload,
  readRequestBody,
  requirePermission,
  defineReadHandler,
  type ReplyPayload,
  type ReadRequestContext,
  type ReadHandler,
  type ReadHandlerDeps,
} from './reply-helpers.ts';

/**
 * Returns a znode after checking the requester's permission.
 *
 * @throws KeeperError with the code NoNode or NoAuth.
 */
function getReadableNode(
  deps: ReadHandlerDeps,
  path: string,
  perms: number,
  identities: readonly Id[],
): ZnodeFieldsForReadReply {
  const node = deps.tree.getNodeForReply(path) ?? rejectRequest(ErrorCode.NoNode);
  requirePermission(deps, node.acl, perms, identities);
  return node;
}

/**
 * Defines a handler that first checks that the znode exists and that its ACL grants the operation's permission.
 *
 * @param watch The kind of watch that the request may register.
 */
function defineNodeHandler<Req extends { readonly path: string; readonly watch?: boolean }, Res>(
  operation: WireOperation<Req, Res>,
  read: (deps: ReadHandlerDeps, node: ZnodeFieldsForReadReply, context: ReadRequestContext) => Res,
  watch: 'data' | 'child' | null = null,
): readonly [number, ReadHandler] {
  const perms = getRequiredPerms(operation);
  return defineReadHandler(operation, (deps, request, context) => {
    const node = getReadableNode(deps, request.path, perms, context.request.identities);
    if (watch !== null && request.watch === true) deps.watches.add(context.connection, request.path, watch);
    return read(deps, node, context);
  });
}

/** Defines the handler of getChildren or getChildren2, which uses the tree's pre-encoded child names. */
function defineChildrenHandler(
  operation: typeof GET_CHILDREN_OPERATION | typeof GET_CHILDREN2_OPERATION,
): readonly [number, ReadHandler] {
  const perms = getRequiredPerms(operation);
  const response: Pick<JuteCodec<{ readonly names: Uint8Array; readonly node: ZnodeFieldsForReadReply }>, 'write'> = {
    write(writer, { names, node }) {
      writer.raw(names);
      if (operation === GET_CHILDREN2_OPERATION) StatRecord.write(writer, node.stat);
    },
  };
  return [
    operation.code,
    (deps, { connection, request }) => {
      const { path, watch } = readRequestBody(PathWatchRequest, request);
      const node = getReadableNode(deps, path, perms, request.identities);
      if (watch) deps.watches.add(connection, path, 'child');
      const names = deps.tree.encodedChildren(path);
      // The list and each name are preceded by a 4-byte length.
      deps.namespaces.recordRead(path, names.length - 4 * (node.stat.numChildren + 1));
      return createReplyPayload(response, { names, node });
    },
  ];
}

function readExists(deps: ReadHandlerDeps, { connection, request }: ReadRequestContext): ReplyPayload {
  const { path, watch } = readRequestBody(PathWatchRequest, request);
  if (path.includes('\0')) return ErrorCode.BadArguments;
  const node = deps.tree.getNodeForReply(path);
  // `exists` requires the READ permission only in ZooKeeper 3.8.4 and later. The operation's definition therefore lists
  // no permission, and the check is done here.
  if (node !== undefined && deps.options.existsNeedsRead)
    requirePermission(deps, node.acl, Perms.READ, request.identities);
  // Register the watch even if the znode is missing, because clients use it to wait for the znode's creation.
  if (watch) deps.watches.add(connection, path, 'exist');
  if (node === undefined) return ErrorCode.NoNode;
  deps.namespaces.recordRead(path, 0);
  return createReplyPayload(StatRecord, node.stat);
}

function readData(deps: ReadHandlerDeps, node: ZnodeFieldsForReadReply): ZnodeFieldsForReadReply {
  deps.namespaces.recordRead(node.path, node.stat.dataLength);
  return node;
}

export const ZNODE_READ_HANDLERS: readonly (readonly [number, ReadHandler])[] = [
  [EXISTS_OPERATION.code, readExists],
  defineNodeHandler(GET_DATA_OPERATION, readData, 'data'),
  defineChildrenHandler(GET_CHILDREN_OPERATION),
  defineChildrenHandler(GET_CHILDREN2_OPERATION),
  defineNodeHandler(GET_ALL_CHILDREN_NUMBER_OPERATION, (deps, { path }) => ({
    totalNumber: deps.tree.allChildrenNumber(path),
  })),
  defineNodeHandler(GET_ACL_OPERATION, (deps, { acl, stat }, { request }) => {
    const isAdmin = deps.access.allows(acl, Perms.ADMIN, request.identities);
    return { acl: isAdmin ? acl : acl.map(maskDigest), stat };
  }),
  [GET_EPHEMERALS_OPERATION.code, readEphemerals],
  defineReadHandler(WHO_AM_I_OPERATION, (deps, _body, { request }) => ({
    clientInfo: request.identities.map((id) => ({ authScheme: id.scheme, user: deps.access.userName(id) })),
  })),
  // A standalone server is always up to date, so `sync` has nothing to wait for. The reply only repeats the path of the
  // request, which may be null.
  [
    OpCode.sync,
    (_deps, { request }) => createReplyPayload(nullableUstringCodec, readRequestBody(nullableUstringCodec, request)),
  ],
  // In a multiRead, each operation succeeds or fails independently. No watches are registered.
  defineReadHandler(MULTI_READ_OPERATION, (deps, ops, { request }) => executeMultiRead(deps, ops, request.identities)),
];

/** Hides the password hash of a digest entry from clients that lack the ADMIN permission. */
function maskDigest(entry: Acl): Acl {
  if (entry.id.scheme !== 'digest') return entry;
  return { perms: entry.perms, id: { scheme: 'digest', id: entry.id.id.replace(/:.*/, ':x') } };
}

function readEphemerals(deps: ReadHandlerDeps, { request }: ReadRequestContext): ReplyPayload {
  // A null prefix is valid and selects all of the session's ephemeral znodes. The codec of the request record rejects
  // null, so decode the string without that codec.
  const prefixPath = readRequestBody(nullableUstringCodec, request) ?? '';
  const all = sortLikeClonedHashSet(deps.tree.ephemeralsOf(request.sessionId));
  const prefix = prefixPath.trim();
  const ephemerals = prefix === '' || prefix === '/' ? all : all.filter((path) => path.startsWith(prefixPath));
  return createReplyPayload(
    GET_EPHEMERALS_OPERATION.response as NonNullable<typeof GET_EPHEMERALS_OPERATION.response>,
    { ephemerals },
  );
}

const MULTI_READ_PERMS = {
  [OpCode.getData]: getRequiredPerms(GET_DATA_OPERATION),
  [OpCode.getChildren]: getRequiredPerms(GET_CHILDREN_OPERATION),
};

/**
 * Runs a multiRead with the size limits of ZooKeeper 3.9.7. Without them, a small request that names a large znode many
 * times would exhaust the server's memory (CVE-2026-100302).
 *
 * @throws KeeperError (BadArguments) if the request or its response exceeds a limit.
 */
function executeMultiRead(
  deps: ReadHandlerDeps,
  ops: readonly MultiReadOp[],
  identities: readonly Id[],
): MultiResult[] {
  const { multiReadMaxOps: maxOps, multiReadMaxResponseBytes: maxBytes } = deps.options;
  if (maxOps > 0 && ops.length > maxOps) rejectRequest(ErrorCode.BadArguments);
  let bytes = 0;
  return ops.map((op) => {
    const result = readMultiOp(deps, op, identities);
    bytes += measureResult(result);
    if (maxBytes > 0 && bytes > maxBytes) rejectRequest(ErrorCode.BadArguments);
    return result;
  });
}

/**
 * Returns the size of one multiRead result as Apache's server counts it: the znode data, or each child name plus its
 * 4-byte length.
 */
function measureResult(result: MultiResult): number {
  if (result.type === OpCode.getData) return result.data?.length ?? 0;
  return result.type === OpCode.getChildren ? result.children.reduce((sum, name) => sum + 4 + name.length, 0) : 0;
}

function readMultiOp(deps: ReadHandlerDeps, op: MultiReadOp, identities: readonly Id[]): MultiResult {
  const { path } = op.request;
  try {
    const node = getReadableNode(deps, path, MULTI_READ_PERMS[op.type], identities);
    if (op.type === OpCode.getData) return { type: OpCode.getData, data: readData(deps, node).data, stat: node.stat };
    const children = deps.tree.children(path) ?? [];
    const nameBytes = children.reduce((sum, name) => sum + name.length, 0);
    deps.namespaces.recordRead(path, nameBytes);
    return { type: OpCode.getChildren, children };
  } catch (error) {
    if (error instanceof KeeperError) return { type: OpCode.error, err: error.number };
    throw error;
  }
}
