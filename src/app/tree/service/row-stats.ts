/**
 * Reads the stat of each znode that is visible in the tree. It also determines whether the znode is locked, which means
 * that this session may not read it. An error for one znode is reported in that znode's row and does not affect the
 * other rows.
 *
 * Each row needs one `exists` request. Before ZooKeeper 3.8.4, `exists` requires no permission, so it cannot reveal a
 * locked znode. The first read of a row therefore also sends `getACL`, which requires READ or ADMIN. That result is
 * cached until the znode's aversion changes.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { TreeRowStat } from '../../znodes/contract/nodes.ts';
import type { InferOutput } from 'valibot';
import { KeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { getEffectivePermissions } from '#core/model/acl-rights.ts';
import type { CachedSessionIdentities } from '../../connections/service/connection-cache.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import { cacheNodeAcl } from '../../znodes/service/remember-acl.ts';

type RowReader = Pick<ActiveEnsembleConnection, 'client' | 'notes'>;
type RowResult = InferOutput<typeof TreeRowStat>;

/**
 * Reads the stat and lock state of each path with pipelined requests, and returns them in the same order.
 *
 * @param nowMs The current monotonic time.
 * @throws CancelledError, or a transient error such as ConnectionLostError, because those affect every row.
 */
export async function readZnodeStatsForTreeRows(
  connection: RowReader,
  identities: () => Promise<CachedSessionIdentities>,
  paths: readonly string[],
  nowMs: number,
  signal: CancelSignal,
): Promise<RowResult[]> {
  const readRow = async (path: string): Promise<RowResult> => {
    const cached = connection.notes.locks.get(path);
    // Send both requests together, so that a row takes a single round trip.
    const [stat, lock] = await Promise.all([
      readStat(connection, path, signal),
      cached === undefined ? readIsLocked(connection, identities, path, signal) : undefined,
    ]);
    if (typeof stat === 'string') return { stat: null, locked: stat === 'NoAuth' ? true : null, error: stat };
    connection.notes.counts.set(path, { count: stat.numChildren, atMs: nowMs });
    const isSame = cached !== undefined && cached.czxid === stat.czxid && cached.aversion === stat.aversion;
    if (isSame) return { stat, locked: cached.locked, error: null };
    const locked = lock === undefined ? await readIsLocked(connection, identities, path, signal) : lock;
    connection.notes.locks.set(path, { czxid: stat.czxid, aversion: stat.aversion, locked });
    return { stat, locked, error: null };
  };
  return Promise.all(paths.map(readRow));
}

/** Returns the stat of a znode, or the name of the server error, such as `NoNode`. */
async function readStat(connection: RowReader, path: string, signal: CancelSignal): Promise<Stat | string> {
  try {
    const { stat } = await connection.client.exists(path, { signal });
    return stat ?? 'NoNode';
  } catch (error) {
    if (error instanceof KeeperError) return error.code;
    throw error;
  }
}

async function readIsLocked(
  connection: RowReader,
  identities: () => Promise<CachedSessionIdentities>,
  path: string,
  signal: CancelSignal,
): Promise<boolean | null> {
  try {
    const { acl, stat } = await connection.client.getACL(path, { signal });
    cacheNodeAcl(connection, path, acl, stat);
    const { read } = getEffectivePermissions(acl, await identities());
    return read === null ? null : !read;
  } catch (error) {
    if (!(error instanceof KeeperError)) throw error;
    return error.code === 'NoAuth' ? true : null;
  }
}
