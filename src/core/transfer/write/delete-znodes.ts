/**
 * The batch deleter of the window, the console and all jobs. A delete request can check only the data version and the
 * absence of children, so the caller checks the rest of each stat just before the request.
 */

import { encodeUtf8 } from '../../base/utf8.ts';
import type { ZooKeeper } from '../../client/api.ts';
import { Op } from '../../client/op.ts';
import { getStatIfReadable } from '../../client/znode-existence.ts';
import { KeeperError, UsageError } from '../../model/errors.ts';
import type { Stat } from '../../model/stat.ts';
import { mapWithConcurrency } from '../../tasks/pool.ts';
import { isRetryableError, type TransferEnsembleConnection } from '../endpoint.ts';
import { tryReadSmallStats } from '../walk/stat-batcher.ts';

export const MAX_DELETES_PER_MULTI = 256;
/** The size of one delete in a multi, without its path. */
const DELETE_OVERHEAD_BYTES = 17;

export interface ZnodeToDelete {
  /** The absolute path. */
  readonly path: string;
  readonly version: number;
}

export interface ZnodeDeleter<T extends ZnodeToDelete> {
  /** Sends a request. It must not wait for a connection, because the result of `select` would be outdated by then. */
  send(request: (client: ZooKeeper) => Promise<unknown>): Promise<unknown>;
  /** The maximum number of single deletes in flight. */
  readonly maxConcurrency: number;
  /** Returns the znodes that may still be deleted, and reports the others itself. */
  select(znodes: readonly T[]): readonly T[] | Promise<readonly T[]>;
  onDeleted(znodes: readonly T[]): void;
  /** Receives a single znode if the server refused to delete it, and the whole batch after any other error. */
  onFailed(znodes: readonly T[], error: unknown): void | Promise<void>;
}

/** Deletes znodes, children before parents, in one multi. If that is refused, single deletes reveal the cause. */
export async function deleteZnodes<T extends ZnodeToDelete>(
  deleter: ZnodeDeleter<T>,
  znodes: readonly T[],
): Promise<void> {
  const selection = deleter.select(znodes);
  // Without a read, the request is sent in the same turn as the check.
  const selected = selection instanceof Promise ? await selection : selection;
  const [first] = selected;
  if (first === undefined) return;
  try {
    await (selected.length === 1
      ? deleter.send((client) => client.delete(first.path, first.version))
      : deleter.send((client) => client.multi(selected.map(({ path, version }) => Op.delete(path, version)))));
  } catch (error) {
    const isRefused = error instanceof UsageError || (error instanceof KeeperError && !isRetryableError(error));
    return isRefused && selected.length > 1 ? deleteZnodesSingly(deleter, selected) : deleter.onFailed(selected, error);
  }
  deleter.onDeleted(selected);
}

/** ZooKeeper executes a session's requests in order, so concurrent deletes still remove each child before its parent. */
export async function deleteZnodesSingly<T extends ZnodeToDelete>(
  deleter: ZnodeDeleter<T>,
  znodes: readonly T[],
): Promise<void> {
  await mapWithConcurrency(znodes, deleter.maxConcurrency, undefined, (znode) => deleteZnodes(deleter, [znode]));
}

/** Returns how many of the leading znodes fit into one multi, and at least one. */
export function countDeletesThatFit(znodes: readonly ZnodeToDelete[], chroot: string, maxBytes: number): number {
  const overhead = encodeUtf8(chroot).length + DELETE_OVERHEAD_BYTES;
  let room = maxBytes;
  const count = znodes.findIndex(
    ({ path }, index) => index === MAX_DELETES_PER_MULTI || (room -= overhead + encodeUtf8(path).length) < 0,
  );
  return count < 0 ? znodes.length : Math.max(count, 1);
}

/**
 * Reads the current stats of znodes, the small ones in one request.
 *
 * @param method `read` retries after a lost connection, and `sendImmediately` throws.
 * @returns Null for a missing znode, and undefined for an unreadable one.
 */
export async function readStatsBeforeDelete(
  endpoint: TransferEnsembleConnection,
  znodes: readonly { readonly path: string; readonly dataLength: number }[],
  method: 'read' | 'sendImmediately',
): Promise<(Stat | null | undefined)[]> {
  const found = await tryReadSmallStats(endpoint, znodes);
  return mapWithConcurrency(
    znodes,
    endpoint.scheduler.window,
    undefined,
    async ({ path }) => found.get(path)?.stat ?? endpoint[method]((client) => getStatIfReadable(client, path)),
  );
}
