/**
 * Who watches what, by the servers' own lists. Apache's documentation warns of them: with many watches they slow a server
 * down. Must hold: asked only because a person wants it, one server after the other.
 */

import type { CancelSignal } from '../../base/signal.ts';
import { askAdmin, askWord, type Asking } from './asking.ts';
import { watchesByPathOf, watchesBySessionOf } from './parse-admin.ts';
import { parseWatchesByPath, parseWatchesBySession } from './parse-watches.ts';

/** The paths that each session watches. @returns null when no server tells @throws CancelledError */
export async function watchesBySession(
  asking: Asking,
  signal?: CancelSignal,
): Promise<ReadonlyMap<bigint, readonly string[]> | null> {
  const lists = await fromEach(asking, ['wchc', parseWatchesBySession], ['watches', watchesBySessionOf], signal);
  return lists === null ? null : new Map(lists.flatMap((list) => [...list]));
}

/** The sessions that watch a path, whole as the servers have it. @returns null when no server tells @throws CancelledError */
export async function watchersOf(
  asking: Asking,
  path: string,
  signal?: CancelSignal,
): Promise<readonly bigint[] | null> {
  const lists = await fromEach(asking, ['wchp', parseWatchesByPath], ['watches_by_path', watchesByPathOf], signal);
  return lists === null ? null : [...new Set(lists.flatMap((list) => list.get(path) ?? []))];
}

type Fields = Parameters<typeof watchesByPathOf>[0];

async function fromEach<T>(
  asking: Asking,
  [word, parse]: readonly [string, (text: string) => T],
  [command, read]: readonly [string, (fields: Fields) => T],
  signal: CancelSignal | undefined,
): Promise<T[] | null> {
  const lists: T[] = [];
  for (const server of asking.servers) {
    const text = await askWord(asking, server, word, signal);
    const fields = text === null ? await askAdmin(asking, server, command, signal) : null;
    if (text !== null) lists.push(parse(text));
    else if (fields !== null) lists.push(read(fields));
  }
  return lists.length === 0 ? null : lists;
}
