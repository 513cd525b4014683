/**
 * Scans a subtree breadth first to find what a deletion would remove. It reads no data, and most znodes cost one
 * request. The number of znodes is limited.
 */

import { CancelledError, isKeeperError } from '#core/model/errors.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { getStatWithAclFallback, isNoAuthError } from '#core/client/znode-existence.ts';
import { equalAcls, hasMaskedDigest, type Acl } from '#core/model/acl.ts';
import { isEphemeralStat, type Stat } from '#core/model/stat.ts';
import { joinPath } from '#core/model/znode-path.ts';
import type { NodeToDelete } from '../../writes/service/change.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';

/** The estimated size of a child's name in a reply. */
const ESTIMATED_NAME_BYTES = 40;
/** The hard limit on scanned znodes, regardless of the limit that the UI requests. */
const MAX_NODES = 500_000;
/** The number of distinct ACLs that the scan remembers as readable. */
const MAX_READABLE_ACLS = 64;

export interface DeleteScanOptions {
  /** If false, only the given znodes are visited, not their descendants. */
  readonly descend?: boolean;
  /** If true, the scan also reads each ACL, to find the ACLs that cannot be saved in the undo journal. */
  readonly checkAcls?: boolean;
}

export interface DeleteScanResult {
  /**
   * The znodes that can be deleted, with parents before their children. Unreadable znodes that have children are listed
   * in `closed` instead.
   */
  readonly planned: readonly NodeToDelete[];
  /** The number of znodes found, including unreadable ones. */
  readonly found: number;
  readonly unreadable: readonly string[];
  /** The unreadable znodes that have children. They cannot be deleted, because their children cannot be listed. */
  readonly closed: readonly string[];
  /** Whether the scan stopped at the limit, so that the result is incomplete. */
  readonly truncated: boolean;
}

/**
 * Scans one subtree, or several sibling subtrees.
 *
 * @param roots The root of each subtree.
 * @param limit The maximum number of znodes, including the roots.
 * @param onProgress Receives the number of znodes inspected and the number found so far.
 * @throws KeeperError NoNode if there is a single root and it does not exist, CancelledError, or a transient error.
 */
export async function scanForDeletion(
  connection: { readonly client: ZooKeeper },
  roots: readonly string[],
  limit: number,
  signal: CancelSignal,
  onProgress: (done: number, found: number) => void,
  options: DeleteScanOptions = {},
): Promise<DeleteScanResult> {
  const maxNodes = Math.min(limit, MAX_NODES);
  const planned: NodeToDelete[] = [];
  const unreadable: string[] = [];
  const closed: string[] = [];
  const source = createCancelSource(signal);
  const inspect = createInspector(connection.client.bulk, options.checkAcls === true, source.signal);
  let found = roots.length;
  let done = 0;
  let truncated = found > maxNodes;
  const visit = async (path: string): Promise<string[]> => {
    const inspection = await inspect(path, roots.length === 1 && path === roots[0]);
    const children = options.descend === false ? [] : (inspection?.children ?? []);
    // Without an inspection, the znode was deleted after its parent was listed.
    found += inspection === null ? -1 : children.length;
    truncated ||= found > maxNodes;
    if (inspection !== null) {
      const { stat, readable } = inspection;
      if (!readable) unreadable.push(path);
      if (!readable && stat !== null && stat.numChildren > 0) closed.push(path);
      else planned.push(stat === null ? toUnreadableNode(path) : toNodeToDelete(path, stat, inspection));
    }
    onProgress(++done, found);
    // The queued requests could list millions of further names.
    if (truncated) source.cancel();
    return truncated ? [] : children.map((name) => joinPath(path, name));
  };
  try {
    // Scanning level by level keeps parents before children without sorting.
    for (let level = roots; level.length > 0 && !truncated;)
      level = (await connection.client.scheduler.map(level, source.signal, visit)).flat();
  } catch (error) {
    if (!truncated || !(error instanceof CancelledError)) throw error;
  } finally {
    source.cancel();
    source.release();
  }
  return { planned, found, unreadable, closed, truncated };
}

interface NodeInspection {
  readonly stat: Stat | null;
  readonly children: readonly string[];
  readonly readable: boolean;
  readonly aclMasked?: boolean;
  readonly acl?: readonly Acl[] | undefined;
}

/** Returns a function that reads a znode's stat and children. A missing znode gives null, but a missing root throws. */
function createInspector(client: ZooKeeper, checkAcls: boolean, signal: CancelSignal) {
  const readableAcls: (readonly Acl[])[] = [];

  /**
   * getACL also succeeds without READ permission, so only getChildren proves that a znode is readable. A leaf needs no
   * such proof if a readable znode had the same ACL.
   */
  async function inspectWithAcl(path: string): Promise<NodeInspection> {
    const first = await client.getACL(path, { signal });
    const findKnownAcl = () => readableAcls.find((acl) => equalAcls(acl, first.acl));
    const known = findKnownAcl();
    const { stat, children } =
      known !== undefined && first.stat.numChildren === 0
        ? { stat: first.stat, children: [] }
        : await client.getChildren(path, { signal, replyBytes: first.stat.numChildren * ESTIMATED_NAME_BYTES });
    const isAclCurrent = stat.czxid === first.stat.czxid && stat.aversion === first.stat.aversion;
    if (isAclCurrent && (known ?? findKnownAcl()) === undefined && readableAcls.length < MAX_READABLE_ACLS)
      readableAcls.push(first.acl);
    const aclMasked = hasMaskedDigest(first.acl);
    const acl = isAclCurrent ? (known ?? first.acl) : undefined;
    return { stat, children, readable: true, aclMasked, acl };
  }

  return async (path: string, isRoot: boolean): Promise<NodeInspection | null> => {
    try {
      if (checkAcls) return await inspectWithAcl(path);
      return { ...(await client.getChildren(path, { signal })), readable: true };
    } catch (error) {
      if (isKeeperError(error, 'NoNode') && !isRoot) return null;
      if (!isNoAuthError(error)) throw error;
    }
    // An unreadable znode can still be deleted, because deletion needs only a permission on the parent.
    try {
      const { stat } = await getStatWithAclFallback(client, path, { signal });
      return stat === null ? null : { stat, children: [], readable: false };
    } catch (error) {
      if (isNoAuthError(error)) return { stat: null, children: [], readable: false };
      throw error;
    }
  };
}

function toNodeToDelete(path: string, stat: Stat, { readable, aclMasked = false, acl }: NodeInspection): NodeToDelete {
  const { version, aversion, czxid, dataLength, numChildren } = stat;
  const ephemeral = isEphemeralStat(stat);
  return { path, version, aversion, czxid, ephemeral, dataLength, numChildren, mustRecord: readable, aclMasked, acl };
}

const toUnreadableNode = (path: string): NodeToDelete => ({
  path,
  version: -1,
  czxid: null,
  ephemeral: false,
  dataLength: 0,
});
