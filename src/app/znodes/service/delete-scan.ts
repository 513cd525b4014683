/** Finds what a deletion would remove. Most znodes cost one small request, and their number is limited. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { isKeeperError, KeeperError } from '#core/model/errors.ts';
import { splitRelativePath } from '#core/model/relative-path.ts';
import { isEphemeralStat, type Stat } from '#core/model/stat.ts';
import { isSkippedEntry } from '#core/transfer/source.ts';
import { LiveSubtreeWalker } from '#core/transfer/walk/live-walk.ts';
import type { WalkSession } from '#core/transfer/walk/node-reader.ts';
import type { LiveWalkRecord } from '#core/transfer/walk/slot-record.ts';
import type { NodeToDelete } from '../../writes/service/change.ts';

/** The hard limit on scanned znodes, regardless of the limit that the UI requests. */
const MAX_NODES = 500_000;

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
  const { bulk } = connection.client;
  const { descend = true, checkAcls = false } = options;

  const groups = new Map<string, AclGroup>();
  const levels: ScannedNode[][] = [];
  let found = roots.length;
  let done = 0;
  const unlisted = new Set<string>();
  const refusals: KeeperError[] = [];

  const walker = new LiveSubtreeWalker(toWalkSession(bulk, signal, refusals), '/', {
    ...WALK_OPTIONS,
    signal,
    acl: checkAcls,
    subtrees: roots.map((root) => root.slice(1)),
    // The stat already shows that a parent exceeds the limit.
    descends: (relative, { numChildren }) => {
      if (descend && found + numChildren > maxNodes) unlisted.add(relative);
      return descend && !unlisted.has(relative);
    },
  });
  let truncated = found > maxNodes;
  for await (const batch of truncated ? [] : walker.read(null)) {
    if (refusals[0] !== undefined) throw refusals[0];
    for (const entry of batch) {
      const path = `/${entry.path}`;
      if (isSkippedEntry(entry) && entry.left === 'vanished') {
        if (roots.length === 1 && path === roots[0]) throw new KeeperError(ErrorCode.NoNode, path);
        found--;
        continue;
      }
      const level = (levels[splitRelativePath(entry.path).length] ??= []);
      if (isSkippedEntry(entry)) level.push({ path, stat: entry.head?.stat, group: UNREADABLE });
      else {
        const stat = entry.stat as Stat;
        level.push({ path, stat, group: joinGroup(groups, entry, stat) });
        found += unlisted.has(entry.path) ? stat.numChildren : (entry.children?.count ?? 0);
        truncated ||= found > maxNodes || unlisted.has(entry.path);
      }
    }
    onProgress((done += batch.length), found);
    if (truncated) break;
  }

  const scanned = levels.flat();
  if (checkAcls && !truncated) await completePermissions(bulk, scanned, [...groups.values()], signal);
  const nodes = scanned.filter(({ stat }) => stat !== null);
  found -= scanned.length - nodes.length;

  const unreadable = nodes.filter(({ group }) => !group.isReadable);
  const closed = new Set(unreadable.filter(({ stat }) => (stat?.numChildren ?? 0) > 0).map(({ path }) => path));
  const planned = nodes.filter(({ path }) => !closed.has(path)).map(toNodeToDelete);
  return { planned, found, unreadable: unreadable.map(({ path }) => path), closed: [...closed], truncated };
}

const WALK_OPTIONS = {
  data: false,
  ephemerals: true,
  system: true,
  names: true,
  within: null,
  kinds: null,
  since: null,
};

/**
 * The user waits for the scan, so it fails with its connection instead of retrying.
 *
 * @param refusals Receives errors such as throttling. The walk reports their znodes as unreadable, and those would be
 *   deleted without a record.
 */
const toWalkSession = (bulk: ZooKeeper, signal: CancelSignal, refusals: KeeperError[]): WalkSession => ({
  client: () => Promise.resolve(bulk),
  read: (request) =>
    request(bulk).catch((error: unknown) => {
      if (error instanceof KeeperError && error.code !== 'NoAuth' && error.code !== 'NoNode') refusals.push(error);
      throw error;
    }),
  scheduler: bulk.scheduler,
  capabilities: bulk.capabilities,
  control: null,
  signal,
  multiRead: false,
  juteMaxBuffer: Infinity,
});

/** The znodes with one ACL. getACL also succeeds without READ permission, so only a listing proves that they are readable. */
interface AclGroup extends Pick<NodeToDelete, 'acl' | 'aclMasked'> {
  isReadable: boolean;
  /** The znode with which to test the permission, or null if one of the group has been listed. */
  sample: { readonly path: string; readonly stat: Stat } | null;
}

interface ScannedNode {
  readonly path: string;
  stat: Stat | null | undefined;
  readonly group: AclGroup;
}

const UNREADABLE: AclGroup = { aclMasked: false, isReadable: false, sample: null };

function joinGroup(
  groups: Map<string, AclGroup>,
  { path, acl, aclMasked, children }: LiveWalkRecord,
  stat: Stat,
): AclGroup {
  const key = JSON.stringify(acl);
  const group = groups.get(key) ?? {
    acl: acl ?? undefined,
    aclMasked,
    isReadable: true,
    sample: { path: `/${path}`, stat },
  };
  if (children !== undefined) group.sample = null;
  groups.set(key, group);
  return group;
}

/** Tests each ACL that no listing has proved, and reads the stats that older servers give even without a permission. */
async function completePermissions(
  bulk: ZooKeeper,
  nodes: readonly ScannedNode[],
  groups: readonly AclGroup[],
  signal: CancelSignal,
): Promise<void> {
  const test = async (group: AclGroup): Promise<void> => {
    if (group.sample === null) return;
    const { path, stat } = group.sample;
    // A parent that was not listed may be wide.
    const read =
      stat.numChildren === 0 ? bulk.getChildren(path, { signal, stat }) : bulk.getData(path, { signal, stat });
    await read.catch((error: unknown) => {
      if (!isKeeperError(error, 'NoAuth', 'NoNode')) throw error;
      group.isReadable = error.code !== 'NoAuth';
    });
  };
  const readStat = async (node: ScannedNode) => (node.stat = await getStatIfReadable(bulk, node.path, { signal }));
  const unknown = nodes.filter(({ stat }) => stat === undefined);
  await Promise.all([bulk.scheduler.map(groups, signal, test), bulk.scheduler.map(unknown, signal, readStat)]);
}

/** An unreadable znode can still be deleted, because deletion needs only a permission on the parent. */
function toNodeToDelete({ path, stat, group }: ScannedNode): NodeToDelete {
  if (stat == null) return { path, version: -1, czxid: null, ephemeral: false, dataLength: 0 };
  const { version, aversion, czxid, dataLength, numChildren, cversion } = stat;
  const { acl, aclMasked = false, isReadable: mustRecord } = group.isReadable ? group : UNREADABLE;
  const ephemeral = isEphemeralStat(stat);
  return { path, version, aversion, czxid, ephemeral, dataLength, numChildren, cversion, mustRecord, aclMasked, acl };
}
