/**
 * A work queue that never loses entries. A worker claims an entry with an ephemeral marker znode, and deletes the entry
 * when the work is done. If the worker dies, the marker disappears with its session and another worker takes the entry.
 * The layout (`entries` and `taken`) matches kazoo's LockingQueue.
 */

import type { CancelSignal } from '../../base/signal.ts';
import { Op } from '../../client/op.ts';
import { encodeUtf8, decodeUtf8 } from '../../base/utf8.ts';
import { CreateMode } from '../../model/create-mode.ts';
import { CancelledError, isKeeperError } from '../../model/errors.ts';
import { joinPath, splitSequenceSuffix } from '../../model/znode-path.ts';
import { waitForNodeChange } from './wait-for-change.ts';
import { commitOperationExactlyOnce } from './receipt.ts';
import {
  toRecipeAclOption,
  ensureRecipePath,
  createEphemeralOp,
  createRandomUuid,
  retryOnConnectionLoss,
  deleteNodeWithRetry,
  writeExactlyOnce,
  type RecipeDeps,
} from './retry.ts';

const DEFAULT_PRIORITY = 100;
const MAX_PRIORITY = 999;

export interface DistributedQueueEntry {
  readonly path: string;
  /** The path of the ephemeral znode that marks the entry as claimed by this session. */
  readonly mark: string;
  readonly data: Uint8Array | null;
  /** Deletes the entry after the work is done. */
  done(): Promise<void>;
  /** Returns the entry to the queue, so that another worker can take it. */
  putBack(): Promise<void>;
}

export interface DistributedQueue {
  /**
   * Adds an entry to the queue.
   *
   * @param priority From 0 to 999. Entries with lower values are taken first. The default is 100.
   */
  put(
    data: Uint8Array | null,
    options?: { readonly priority?: number; readonly signal?: CancelSignal | undefined },
  ): Promise<void>;
  /** Claims the next entry, and waits if none is available. */
  take(options?: { readonly signal?: CancelSignal | undefined }): Promise<DistributedQueueEntry>;
}

/**
 * Opens a distributed work queue.
 *
 * @param path The path of the queue. It is created if it does not exist.
 */
export function openQueue(deps: RecipeDeps, path: string): DistributedQueue {
  const entries = joinPath(path, 'entries');
  const taken = joinPath(path, 'taken');
  return {
    async put(data, { priority = DEFAULT_PRIORITY, signal } = {}) {
      const paddedPriority = Math.min(Math.max(0, Math.trunc(priority)), MAX_PRIORITY)
        .toString()
        .padStart(3, '0');
      const prefix = joinPath(entries, `_c_${createRandomUuid(deps.random)}-entry-${paddedPriority}-`);
      const create = Op.create(prefix, data, { mode: CreateMode.PERSISTENT_SEQUENTIAL, ...toRecipeAclOption(deps) });
      for (;;) {
        try {
          // `commitOperationExactlyOnce` creates a second znode (a receipt) together with the entry. If the reply is lost, the receipt
          // shows whether the entry was created. Looking for the entry itself would not work, because a worker may
          // already have processed and deleted it.
          return await commitOperationExactlyOnce(deps, create, { parent: path, suffix: 'put', signal });
        } catch (error) {
          if (!isKeeperError(error, 'NoNode')) throw error;
          await ensureRecipePath(deps, entries, signal, CreateMode.PERSISTENT);
        }
      }
    },
    async take({ signal } = {}) {
      for (const folder of [entries, taken]) await ensureRecipePath(deps, folder, signal, CreateMode.PERSISTENT);
      for (;;) {
        for (const name of await listUnclaimedEntries(deps, entries, taken, signal)) {
          const entry = await claim(deps, joinPath(entries, name), joinPath(taken, name), signal);
          if (entry !== null) return entry;
        }
        await waitForUnclaimedEntry(deps, entries, taken, signal);
      }
    },
  };
}

async function listChildren({ client }: RecipeDeps, folder: string, signal?: CancelSignal): Promise<readonly string[]> {
  return (await client.getChildren(folder, { signal })).children;
}

/** Returns the names of the unclaimed entries, in the order in which they should be taken. */
function listUnclaimedEntries(
  deps: RecipeDeps,
  entries: string,
  taken: string,
  signal?: CancelSignal,
): Promise<string[]> {
  return retryOnConnectionLoss(deps, signal, async () => {
    const [all, claimed] = await Promise.all([listChildren(deps, entries, signal), listChildren(deps, taken, signal)]);
    const marked = new Set(claimed);
    return all
      .filter((name) => !marked.has(name))
      .map((name) => ({ name, ...parseSortKey(name) }))
      .sort((a, b) => a.rank - b.rank || a.sequence - b.sequence)
      .map(({ name }) => name);
  });
}

function parseSortKey(name: string): { readonly rank: number; readonly sequence: number } {
  const [, paddedPriority = String(DEFAULT_PRIORITY)] = /entry-(\d{3})-/.exec(name) ?? [];
  return { rank: Number(paddedPriority), sequence: splitSequenceSuffix(name)?.sequence ?? 0 };
}

/** Claims an entry by creating its marker znode. Returns null if another worker has claimed or finished the entry. */
async function claim(
  deps: RecipeDeps,
  entry: string,
  mark: string,
  signal?: CancelSignal,
): Promise<DistributedQueueEntry | null> {
  const { client, random } = deps;
  const id = createRandomUuid(random);
  const own = encodeUtf8(id);
  const write = async (): Promise<boolean> => {
    await client.multi([Op.check(entry, -1), createEphemeralOp(deps, mark, own)], { signal });
    return true;
  };
  const isOurs = async (): Promise<true | null> => ((await isMarkedBy(deps, mark, id, signal)) ? true : null);
  try {
    await writeExactlyOnce(deps, entry, signal, write, isOurs);
    const { data } = await retryOnConnectionLoss(deps, signal, () => client.getData(entry, { signal }));
    return {
      path: entry,
      mark,
      data,
      async done() {
        // Delete the entry first. If the marker were deleted first, another worker could take the entry.
        await deleteNodeWithRetry(deps, entry);
        await deleteNodeWithRetry(deps, mark);
      },
      putBack: () => removeMarker(deps, mark, id),
    };
  } catch (error) {
    if (isKeeperError(error, 'NodeExists') || isKeeperError(error, 'NoNode')) return null;
    if (error instanceof CancelledError) void removeOrphanedMarker(deps, mark, id);
    throw error;
  }
}

/**
 * Cleans up after a cancelled attempt to claim an entry. The server may still have created the marker znode. That
 * marker would keep other workers from taking the entry until this session ends.
 */
async function removeOrphanedMarker(deps: RecipeDeps, mark: string, id: string): Promise<void> {
  try {
    await retryOnConnectionLoss(deps, undefined, () => deps.client.sync(mark));
    await removeMarker(deps, mark, id);
  } catch {
    // The session has ended, so the server has deleted the ephemeral marker znode.
  }
}

/**
 * Deletes the ephemeral znode that marks a queue entry as claimed, if the znode still contains this claim's `id`. The
 * ID is checked before each attempt, because another worker may have created a marker at the same path in the meantime.
 */
async function removeMarker(deps: RecipeDeps, mark: string, id: string): Promise<void> {
  try {
    await retryOnConnectionLoss(deps, undefined, async () => {
      if (await isMarkedBy(deps, mark, id)) await deps.client.delete(mark, -1);
    });
  } catch (error) {
    if (!isKeeperError(error, 'NoNode')) throw error;
  }
}

async function isMarkedBy({ client }: RecipeDeps, mark: string, id: string, signal?: CancelSignal): Promise<boolean> {
  try {
    return decodeUtf8((await client.getData(mark, { signal })).data ?? new Uint8Array(0)) === id;
  } catch (error) {
    if (isKeeperError(error, 'NoNode')) return false;
    throw error;
  }
}

/** Waits until an entry is added or a marker is removed. */
async function waitForUnclaimedEntry(
  deps: RecipeDeps,
  entries: string,
  taken: string,
  signal?: CancelSignal,
): Promise<void> {
  await waitForNodeChange(deps, [entries, taken], signal, async (options) => {
    const [all, claimed] = await Promise.all([
      deps.client.getChildren(entries, options),
      deps.client.getChildren(taken, options),
    ]);
    const marked = new Set(claimed.children);
    return all.children.every((name) => marked.has(name));
  });
}
