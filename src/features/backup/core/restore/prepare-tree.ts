/** Removes from a rebuilt tree what must not come back with a restore. */

import { EMPTY_BYTES } from '#core/base/bytes.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { CONFIG_NODE_PATH } from '#core/model/znode-path.ts';
import type { ZkDatabase } from '#server/tree/zk-database.ts';
import type { ReplayedTree } from '#features/data-dir/core/replayed-tree.ts';

/** Returns the paths of all ephemeral znodes, including any whose session no longer exists. */
export function listEphemeralPaths({ tree, sessions }: ZkDatabase): string[] {
  // The IDs of the sessions of server 255 start with the same byte as the marker of a TTL znode.
  const misclassified = [...tree.ttlNodes()].filter((path) => sessions.has(tree.summary(path)?.ephemeralOwner ?? 0n));
  return [...tree.sessionsWithEphemerals().flatMap((session) => tree.ephemeralsOf(session)), ...misclassified];
}

/**
 * Ends every session as a closeSession transaction at `zxid` would. The parents' stat, quota usage, ACL references and
 * the digest follow, and sequence counters keep their values. A server later removes a container that became empty.
 */
export function dropSessions(database: ZkDatabase, zxid: bigint): void {
  for (const path of listEphemeralPaths(database))
    database.tree.state.delete(path, { zxid, timeMs: 0n, changes: null });
  for (const [session] of [...database.sessions.entries()]) database.sessions.remove(session);
}

/** Returns the `server.N` lines in `/zookeeper/config`. */
export const readMemberLines = ({ tree }: ReplayedTree): string[] =>
  decodeUtf8(tree.node(CONFIG_NODE_PATH)?.data ?? EMPTY_BYTES)
    .split('\n')
    .filter((line) => line.startsWith('server.'));
