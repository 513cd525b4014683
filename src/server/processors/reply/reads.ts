/** The handlers of requests that read znodes, by opcode (FinalRequestProcessor). */

import { inOrderOfClone } from '../../../core/base/java-hash.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { Perms, type Acl, type Id } from '../../../core/model/acl.ts';
import { KeeperError } from '../../../core/model/errors.ts';
import { refuse } from '../refusal.ts';
import { nullableUstring, type Codec } from '../../../core/wire/jute/codec.ts';
import { permsOf, type Operation } from '../../../core/wire/operation.ts';
import { exists, PathWatchRequest } from '../../../core/wire/operations/exists.ts';
import { getAcl } from '../../../core/wire/operations/get-acl.ts';
import { getChildren, getChildren2 } from '../../../core/wire/operations/get-children.ts';
import { getData } from '../../../core/wire/operations/get-data.ts';
import { multiRead, type MultiReadOp, type MultiResult } from '../../../core/wire/operations/multi.ts';
import { getAllChildrenNumber, getEphemerals, whoAmI } from '../../../core/wire/operations/queries.ts';
import { StatRecord } from '../../../core/wire/records/shared.ts';
import type { ServedNode } from '../../tree/tree-reader.ts';
import { Op } from '../request.ts';
import {
  answer,
  bodyOf,
  demand,
  reader,
  type Answer,
  type Asked,
  type Reader,
  type ReplyTools,
} from './reply-tools.ts';

/** @throws KeeperError with the code NoNode or NoAuth. */
function readable(tools: ReplyTools, path: string, perms: number, identities: readonly Id[]): ServedNode {
  const node = tools.tree.served(path) ?? refuse(ErrorCode.NoNode);
  demand(tools, node.acl, perms, identities);
  return node;
}

/**
 * Defines a handler that first checks that the znode exists and that its ACL grants the operation's permission.
 *
 * @param watch The kind of watch that the request may register.
 */
function nodeReader<Req extends { readonly path: string; readonly watch?: boolean }, Res>(
  operation: Operation<Req, Res>,
  read: (tools: ReplyTools, node: ServedNode, asked: Asked) => Res,
  watch: 'data' | 'child' | null = null,
): readonly [number, Reader] {
  const perms = permsOf(operation);
  return reader(operation, (tools, request, asked) => {
    const node = readable(tools, request.path, perms, asked.request.identities);
    if (watch !== null && request.watch === true) tools.watches.add(asked.connection, request.path, watch);
    return read(tools, node, asked);
  });
}

/** Defines the handler of getChildren or getChildren2, which uses the tree's pre-encoded child names. */
function childrenReader(operation: typeof getChildren | typeof getChildren2): readonly [number, Reader] {
  const perms = permsOf(operation);
  const response: Pick<Codec<{ readonly names: Uint8Array; readonly node: ServedNode }>, 'write'> = {
    write(writer, { names, node }) {
      writer.raw(names);
      if (operation === getChildren2) StatRecord.write(writer, node.stat);
    },
  };
  return [
    operation.code,
    (tools, { connection, request }) => {
      const { path, watch } = bodyOf(PathWatchRequest, request);
      const node = readable(tools, path, perms, request.identities);
      if (watch) tools.watches.add(connection, path, 'child');
      return answer(response, { names: tools.tree.encodedChildren(path), node });
    },
  ];
}

function readExists(tools: ReplyTools, { connection, request }: Asked): Answer {
  const { path, watch } = bodyOf(PathWatchRequest, request);
  if (path.includes('\0')) return ErrorCode.BadArguments;
  const node = tools.tree.served(path);
  // `exists` has required READ only since 3.8.4, so this permission is not in the operation table.
  if (node !== undefined && tools.options.existsNeedsRead) demand(tools, node.acl, Perms.READ, request.identities);
  // Register the watch even if the znode is missing, because clients use it to wait for the znode's creation.
  if (watch) tools.watches.add(connection, path, 'exist');
  return node === undefined ? ErrorCode.NoNode : answer(StatRecord, node.stat);
}

export const NODE_READERS: readonly (readonly [number, Reader])[] = [
  [exists.code, readExists],
  nodeReader(getData, (_tools, node) => node, 'data'),
  childrenReader(getChildren),
  childrenReader(getChildren2),
  nodeReader(getAllChildrenNumber, (tools, { path }) => ({ totalNumber: tools.tree.allChildrenNumber(path) })),
  nodeReader(getAcl, (tools, { acl, stat }, { request }) => {
    const mayAll = tools.access.allows(acl, Perms.ADMIN, request.identities);
    return { acl: mayAll ? acl : acl.map(masked), stat };
  }),
  [getEphemerals.code, readEphemerals],
  reader(whoAmI, (tools, _body, { request }) => ({
    clientInfo: request.identities.map((id) => ({ authScheme: id.scheme, user: tools.access.userName(id) })),
  })),
  // A standalone server is always up to date, so sync only echoes the path, which may be null.
  [Op.sync, (_tools, { request }) => answer(nullableUstring, bodyOf(nullableUstring, request))],
  // Each operation succeeds or fails independently, and none registers a watch.
  reader(multiRead, (tools, ops, { request }) => readMany(tools, ops, request.identities)),
];

/** Hides the password hash of a digest entry from clients that lack the ADMIN permission. */
function masked(entry: Acl): Acl {
  if (entry.id.scheme !== 'digest') return entry;
  return { perms: entry.perms, id: { scheme: 'digest', id: entry.id.id.replace(/:.*/, ':x') } };
}

function readEphemerals(tools: ReplyTools, { request }: Asked): Answer {
  // Decode the prefix directly, because null means all znodes and the request record would reject it.
  const prefixPath = bodyOf(nullableUstring, request) ?? '';
  const all = inOrderOfClone(tools.tree.ephemeralsOf(request.sessionId));
  const prefix = prefixPath.trim();
  const ephemerals = prefix === '' || prefix === '/' ? all : all.filter((path) => path.startsWith(prefixPath));
  return answer(getEphemerals.response as NonNullable<typeof getEphemerals.response>, { ephemerals });
}

const PARTS = { [Op.getData]: permsOf(getData), [Op.getChildren]: permsOf(getChildren) };

/**
 * Reads within the limits of 3.9.7. Without them, a small request that names a large znode many times would exhaust the
 * server's memory (CVE-2026-100302).
 *
 * @throws KeeperError BadArguments if the request or its response exceeds a limit
 */
function readMany(tools: ReplyTools, ops: readonly MultiReadOp[], identities: readonly Id[]): MultiResult[] {
  const { multiReadMaxOps: maxOps, multiReadMaxResponseBytes: maxBytes } = tools.options;
  if (maxOps > 0 && ops.length > maxOps) refuse(ErrorCode.BadArguments);
  let bytes = 0;
  return ops.map((op) => {
    const result = readPart(tools, op, identities);
    bytes += measureResult(result);
    if (maxBytes > 0 && bytes > maxBytes) refuse(ErrorCode.BadArguments);
    return result;
  });
}

/** Counts as Apache's server does: the data, or each child name with its 4-byte length. */
function measureResult(result: MultiResult): number {
  if (result.type === Op.getData) return result.data?.length ?? 0;
  return result.type === Op.getChildren ? result.children.reduce((sum, name) => sum + 4 + name.length, 0) : 0;
}

function readPart(tools: ReplyTools, op: MultiReadOp, identities: readonly Id[]): MultiResult {
  const { path } = op.request;
  try {
    const { data, stat } = readable(tools, path, PARTS[op.type], identities);
    if (op.type === Op.getData) return { type: Op.getData, data, stat };
    return { type: Op.getChildren, children: tools.tree.children(path) ?? [] };
  } catch (error) {
    if (error instanceof KeeperError) return { type: Op.error, err: error.number };
    throw error;
  }
}
