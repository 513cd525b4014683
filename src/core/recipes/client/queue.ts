/**
 * A work queue that never loses entries. A worker claims an entry with an ephemeral marker znode, and deletes the entry
 * when the work is done. If the worker dies, the marker disappears with its session and another worker takes the entry.
 * The layout (`entries` and `taken`) matches kazoo's LockingQueue.
 */

import type { CancelSignal } from '../../base/signal.ts';
import { Op } from '../../client/op.ts';
import { encodeUtf8, decodeUtf8 } from '../../base/text.ts';
import { CreateMode } from '../../model/create-mode.ts';
import { CancelledError, isAnswer } from '../../model/errors.ts';
import { joinPath, splitSequence } from '../../model/zpath.ts';
import { changed } from './changed.ts';
import { commitOnce } from './receipt.ts';
import { aclOf, makeFolder, makesEphemeral, newId, reading, remove, writing, type Parts } from './steady.ts';

const PRIORITY_USUAL = 100;
const PRIORITY_MAX = 999;

export interface QueueEntry {
  readonly path: string;
  /** The path of the ephemeral znode that marks the entry as claimed by this session. */
  readonly mark: string;
  readonly data: Uint8Array | null;
  /** Deletes the entry after the work is done. */
  done(): Promise<void>;
  /** Returns the entry to the queue, so that another worker can take it. */
  putBack(): Promise<void>;
}

export interface Queue {
  /** @param priority From 0 to 999. Entries with lower values are taken first. The default is 100. */
  put(
    data: Uint8Array | null,
    options?: { readonly priority?: number; readonly signal?: CancelSignal | undefined },
  ): Promise<void>;
  /** Claims the next entry, and waits if none is available. */
  take(options?: { readonly signal?: CancelSignal | undefined }): Promise<QueueEntry>;
}

/** @param path The path of the queue. It is created if it does not exist. */
export function openQueue(parts: Parts, path: string): Queue {
  const entries = joinPath(path, 'entries');
  const taken = joinPath(path, 'taken');
  return {
    async put(data, { priority = PRIORITY_USUAL, signal } = {}) {
      const rank = Math.min(Math.max(0, Math.trunc(priority)), PRIORITY_MAX)
        .toString()
        .padStart(3, '0');
      const prefix = joinPath(entries, `_c_${newId(parts.random)}-entry-${rank}-`);
      const create = Op.create(prefix, data, { mode: CreateMode.PERSISTENT_SEQUENTIAL, ...aclOf(parts) });
      for (;;) {
        try {
          // After a lost reply, the entry's existence cannot show whether the create succeeded: a worker may finish it
          // before this session reconnects.
          return await commitOnce(parts, create, { parent: path, suffix: 'put', signal });
        } catch (error) {
          if (!isAnswer(error, 'NoNode')) throw error;
          await makeFolder(parts, entries, signal, CreateMode.PERSISTENT);
        }
      }
    },
    async take({ signal } = {}) {
      for (const folder of [entries, taken]) await makeFolder(parts, folder, signal, CreateMode.PERSISTENT);
      for (;;) {
        for (const name of await waiting(parts, entries, taken, signal)) {
          const entry = await claim(parts, joinPath(entries, name), joinPath(taken, name), signal);
          if (entry !== null) return entry;
        }
        await more(parts, entries, taken, signal);
      }
    },
  };
}

async function childrenOf({ client }: Parts, folder: string, signal?: CancelSignal): Promise<readonly string[]> {
  return (await client.getChildren(folder, { signal })).children;
}

/** Returns the names of the unclaimed entries, in the order in which they should be taken. */
function waiting(parts: Parts, entries: string, taken: string, signal?: CancelSignal): Promise<string[]> {
  return reading(parts, signal, async () => {
    const [all, busy] = await Promise.all([childrenOf(parts, entries, signal), childrenOf(parts, taken, signal)]);
    const marked = new Set(busy);
    return all
      .filter((name) => !marked.has(name))
      .map((name) => ({ name, ...orderOf(name) }))
      .sort((a, b) => a.rank - b.rank || a.sequence - b.sequence)
      .map(({ name }) => name);
  });
}

function orderOf(name: string): { readonly rank: number; readonly sequence: number } {
  const [, rank = String(PRIORITY_USUAL)] = /entry-(\d{3})-/.exec(name) ?? [];
  return { rank: Number(rank), sequence: splitSequence(name)?.sequence ?? 0 };
}

/** @returns Null if another worker has claimed or finished the entry. */
async function claim(parts: Parts, entry: string, mark: string, signal?: CancelSignal): Promise<QueueEntry | null> {
  const { client, random } = parts;
  const id = newId(random);
  const own = encodeUtf8(id);
  const write = async (): Promise<boolean> => {
    await client.multi([Op.check(entry, -1), makesEphemeral(parts, mark, own)], { signal });
    return true;
  };
  const isOurs = async (): Promise<true | null> => ((await isMarkedBy(parts, mark, id, signal)) ? true : null);
  try {
    await writing(parts, entry, signal, write, isOurs);
    const { data } = await reading(parts, signal, () => client.getData(entry, { signal }));
    return {
      path: entry,
      mark,
      data,
      async done() {
        // Delete the entry first. If the marker were deleted first, another worker could take the entry.
        await remove(parts, entry);
        await remove(parts, mark);
      },
      putBack: () => unmark(parts, mark, id),
    };
  } catch (error) {
    if (isAnswer(error, 'NodeExists') || isAnswer(error, 'NoNode')) return null;
    if (error instanceof CancelledError) void leave(parts, mark, id);
    throw error;
  }
}

/**
 * Removes a marker that a cancelled request may have created. It would otherwise block other workers until the session
 * ends.
 */
async function leave(parts: Parts, mark: string, id: string): Promise<void> {
  try {
    await reading(parts, undefined, () => parts.client.sync(mark));
    await unmark(parts, mark, id);
  } catch {
    // The session has ended, so the marker is gone too.
  }
}

/**
 * Checks the marker's owner before each attempt, because another worker may have created a marker at the same path in
 * the meantime.
 */
async function unmark(parts: Parts, mark: string, id: string): Promise<void> {
  try {
    await reading(parts, undefined, async () => {
      if (await isMarkedBy(parts, mark, id)) await parts.client.delete(mark, -1);
    });
  } catch (error) {
    if (!isAnswer(error, 'NoNode')) throw error;
  }
}

async function isMarkedBy({ client }: Parts, mark: string, id: string, signal?: CancelSignal): Promise<boolean> {
  try {
    return decodeUtf8((await client.getData(mark, { signal })).data ?? new Uint8Array(0)) === id;
  } catch (error) {
    if (isAnswer(error, 'NoNode')) return false;
    throw error;
  }
}

/** Waits until an entry is added or a marker is removed. */
async function more(parts: Parts, entries: string, taken: string, signal?: CancelSignal): Promise<void> {
  await changed(parts, [entries, taken], signal, async (options) => {
    const [all, busy] = await Promise.all([
      parts.client.getChildren(entries, options),
      parts.client.getChildren(taken, options),
    ]);
    const marked = new Set(busy.children);
    return all.children.every((name) => marked.has(name));
  });
}
