/**
 * The batch deleter of the window, the console and all jobs. A delete request can check only the data version and the
 * absence of children, so the caller checks the rest of each stat just before the request.
 */

import type { BulkScheduler, ZooKeeper } from '../../client/api.ts';
import { Op } from '../../client/op.ts';
import { getStatIfReadable } from '../../client/znode-existence.ts';
import { KeeperError, UsageError } from '../../model/errors.ts';
import type { Stat } from '../../model/stat.ts';
import { isRetryableError, type TransferEnsembleConnection } from '../endpoint.ts';
import { tryReadSmallStats } from '../walk/stat-batcher.ts';

export interface ZnodeToDelete {
  /** The absolute path. */
  readonly path: string;
  readonly version: number;
}

export interface ZnodeDeleter<T extends ZnodeToDelete> {
  /** Sends a request. It must not wait for a connection, because the result of `select` would be outdated by then. */
  send(request: (client: ZooKeeper) => Promise<unknown>): Promise<unknown>;
  readonly scheduler: BulkScheduler;
  /** Whether to send no further deletes. `onFailed` then receives a CancelledError. It must not turn false again. */
  readonly isWithdrawn: () => boolean;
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
  const options = { isWithdrawn: deleter.isWithdrawn };
  const toOp = ({ path, version }: T) => Op.delete(path, version);
  try {
    await deleter.send((client) =>
      selected.length === 1
        ? client.delete(first.path, first.version, options)
        : client.multi(selected.map(toOp), options),
    );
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
  await deleter.scheduler.map(znodes, undefined, (znode) => deleteZnodes(deleter, [znode]));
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
  if (found.size === znodes.length) return znodes.map(({ path }) => found.get(path)?.stat);
  return endpoint.scheduler.map(
    znodes,
    undefined,
    async ({ path }) => found.get(path)?.stat ?? endpoint[method]((client) => getStatIfReadable(client, path)),
  );
}
