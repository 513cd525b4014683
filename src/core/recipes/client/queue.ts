/**
 * A queue whose entries nobody loses: who takes one marks it with a node of its session, and it is gone when the work is
 * done. When a worker dies, the mark goes with its session, and another one takes the entry.
 * Laid out as kazoo's LockingQueue: `entries` and `taken`.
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
  /** The node of this session that says that somebody works on it. */
  readonly mark: string;
  readonly data: Uint8Array | null;
  /** The work is done: the entry goes. */
  done(): Promise<void>;
  /** Leaves it to others. */
  putBack(): Promise<void>;
}

export interface Queue {
  /** @param priority 0 to 999; smaller ones are taken first. Default 100 */
  put(
    data: Uint8Array | null,
    options?: { readonly priority?: number; readonly signal?: CancelSignal | undefined },
  ): Promise<void>;
  /** Takes the next entry, or waits for one. */
  take(options?: { readonly signal?: CancelSignal | undefined }): Promise<QueueEntry>;
}

/** @param path of the queue; made where it is missing */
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
          // The entry cannot prove that it was created: a worker may finish it before this session reconnects.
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

/** What nobody works on, in the order in which it is to be taken. */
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

/** @returns null when another one has it, or it is done */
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
        // The entry first: with the mark gone before, another one would take it.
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

/** Takes back a mark that a cancelled request may have made: it would keep others away for as long as the session lives. */
async function leave(parts: Parts, mark: string, id: string): Promise<void> {
  try {
    await reading(parts, undefined, () => parts.client.sync(mark));
    await unmark(parts, mark, id);
  } catch {
    // The session has ended, and with it the mark.
  }
}

/** Looks before each try: once the mark is gone, the same path may be another worker's. */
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

/** Waits until an entry comes or a mark goes. */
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
