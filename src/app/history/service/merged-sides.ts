/**
 * Detects that the source of a move now leads to its target, so that each copy would pass for its own original. It
 * compares znodes, because one ensemble has many addresses.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { isSameZnode } from '#core/client/ensemble-fingerprint.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import type { Stat } from '#core/model/stat.ts';
import { getPathWithChroot } from '#core/transfer/path-guards.ts';
import { ignoreZooErrorUnlessCancelled } from '#core/tasks/cancel.ts';
import type { MoveRoute } from '../contract/history.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { MoveCopies } from './move-route.ts';
import type { PlannedUndoEntry } from './undo-plan.ts';

/** The sides are `unknown` if the source cannot be read. */
export type SideRelation = 'distinct' | 'merged' | 'unknown';

export interface SideComparison {
  readonly copies: MoveCopies;
  /** Both are `bulk` clients. */
  readonly target: ZooKeeper;
  readonly findSource: () => Promise<ZooKeeper | null>;
  readonly readCopies: () => AsyncIterable<readonly PlannedUndoEntry[]>;
  readonly signal: CancelSignal;
}

type PathPair = MoveRoute['paths'][number];
/** Null for a missing znode, and undefined for an unreadable one. */
type ReadStat = Stat | null | undefined;

/** It sends no request unless some chroots could make both sides' paths the same. */
export async function compareSides(comparison: SideComparison): Promise<SideRelation> {
  const { copies, target, signal } = comparison;
  const candidates = copies.route.paths.filter(mayBeSamePath);
  if (candidates.length === 0) return 'distinct';

  const source = await comparison.findSource().catch(ignoreZooErrorUnlessCancelled);
  if (source === null) return 'unknown';
  const roots = candidates.filter(
    ({ from, to }) =>
      getPathWithChroot({ client: source, path: from }) === getPathWithChroot({ client: target, path: to }),
  );

  const stats = await readStatPairs(source, target, roots, signal);
  if (stats === null) return 'unknown';
  const mayShareRoot = stats.some((pair) => pair.includes(undefined) || isSameZnode(...pair));
  return mayShareRoot ? compareCopies(comparison, source) : 'distinct';
}

const mayBeSamePath = ({ from, to }: PathPair): boolean =>
  from === '/' || to === '/' || from.endsWith(to) || to.endsWith(from);

/** An ensemble and its restored backup share their older znodes. Only the writes of the move tell them apart. */
async function compareCopies(comparison: SideComparison, source: ZooKeeper): Promise<SideRelation> {
  const { copies, target, signal } = comparison;
  for await (const batch of comparison.readCopies()) {
    const pairs = batch.flatMap(({ image }) => {
      const from = copies.locateOriginal(image.path);
      return from === null ? [] : [{ from, to: image.path, image }];
    });

    const stats = await readStatPairs(source, target, pairs, signal);
    if (stats === null) return 'unknown';
    if (pairs.some(({ image }, at) => isOwnOriginal(image, stats[at] ?? []))) return 'merged';
  }
  return 'distinct';
}

/** A killed move may have saved a znode without writing it. Such a znode proves nothing. */
function isOwnOriginal(entry: JournalEntry, [original, copy]: readonly ReadStat[]): boolean {
  if (copy == null || (entry.action !== 'create' && copy.mzxid === entry.stat.mzxid)) return false;
  return isSameZnode(original, copy) && original?.mzxid === copy.mzxid && original.mtime === copy.mtime;
}

/** Returns the stats of each original and its copy, or null if the source fails. */
async function readStatPairs(
  source: ZooKeeper,
  target: ZooKeeper,
  pairs: readonly PathPair[],
  signal: CancelSignal,
): Promise<[ReadStat, ReadStat][] | null> {
  if (pairs.length === 0) return [];

  const read = async (client: ZooKeeper, side: 'from' | 'to'): Promise<ReadStat[]> => {
    await client.sync('/', { signal });
    return client.scheduler.map(pairs, signal, (pair) => getStatIfReadable(client, pair[side], { signal }));
  };
  const [originals, copies] = await Promise.all([
    read(source, 'from').catch(ignoreZooErrorUnlessCancelled),
    read(target, 'to'),
  ]);
  return originals && originals.map((original, at) => [original, copies[at]]);
}
