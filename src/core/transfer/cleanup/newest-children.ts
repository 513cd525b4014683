/** Finds the newest matching children of a znode, which a filtered deletion keeps. */

import { formatHexId, parseHexId } from '../../model/zxid.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import { compareInTraversalOrder, toAbsolutePath } from '../../model/relative-path.ts';
import type { TransferJobRun } from '../run.ts';
import { isSkippedEntry } from '../source.ts';
import { LiveSubtreeWalker } from '../walk/live-walk.ts';
import type { ChildPosition, OldestKeptChild } from './checkpoint.ts';
import type { DeletionMatcher, LiveNodeRecord } from './match-filter.ts';
import { createPermissionProbe } from './large-value-readers.ts';

/** Ranking is shown as a phase of its own if the parent has this many children, or if the job is rate-limited. */
const MIN_CHILDREN_FOR_PROGRESS = 5_000;

const KEEP_ALL: OldestKeptChild = ['0x0', ''];

interface Rank {
  readonly czxid: bigint;
  readonly path: string;
}

/** Sorts the newest znode first. Znodes from one multi share their czxid, and then the last name is the newest. */
const compareNewestFirst = (a: Rank, b: Rank): number =>
  a.czxid === b.czxid ? compareInTraversalOrder(b.path, a.path) : a.czxid > b.czxid ? -1 : 1;

const isNumbered = (path: string): boolean => /\d{10}$/.test(path);

const compareHighestNumberFirst = (a: Rank, b: Rank): number =>
  Number(b.path.slice(-10)) - Number(a.path.slice(-10)) || compareNewestFirst(a, b);

const toRank = ([czxid, path]: ChildPosition | OldestKeptChild): Rank => ({ czxid: parseHexId(czxid) ?? 0n, path });
const toPosition = ({ czxid, path }: Rank): ChildPosition => [formatHexId(czxid), path];

/**
 * Returns the order by which a match is among the newest, or null if it is not. Neither order is reliable alone: a copy
 * or an import assigns new czxids, and a recreated parent starts its sequence numbers at 0 again.
 */
export function findKeepingOrder({ path, stat }: LiveNodeRecord, oldest: OldestKeptChild): 'czxid' | 'number' | null {
  const rank = { czxid: stat.czxid, path };
  if (compareNewestFirst(rank, toRank(oldest)) <= 0) return 'czxid';
  const [, , lowest] = oldest;
  if (lowest === undefined || !isNumbered(path)) return null;
  return compareHighestNumberFirst(rank, toRank(lowest)) <= 0 ? 'number' : null;
}

export interface ChildRankingDeps {
  readonly run: TransferJobRun;
  readonly endpoint: TransferEnsembleConnection;
  readonly matcher: DeletionMatcher;
  /** The absolute path of the job's root. */
  readonly root: string;
}

interface RankedParent {
  readonly path: string;
  readonly numChildren: number;
}

/**
 * Reads all children of a znode, and returns the oldest of the `count` newest matches. Memory use depends on `count`,
 * not on the number of children. Matches that the job skips anyway do not count, so they never displace another one.
 */
export async function findOldestKeptChild(
  deps: ChildRankingDeps,
  parent: RankedParent,
  count: number,
): Promise<OldestKeptChild> {
  if (parent.numChildren <= count) return KEEP_ALL;
  let newest: Rank[] = [];
  let highest: Rank[] = [];
  let areAllNumbered = true;
  for await (const rank of rankDescendants(deps, parent, false)) {
    if (rank === null) continue;
    newest.push(rank);
    areAllNumbered &&= isNumbered(rank.path);
    if (areAllNumbered) highest.push(rank);
    if (highest.length > 2 * count) highest = highest.sort(compareHighestNumberFirst).slice(0, count);
    if (newest.length > 2 * count) newest = newest.sort(compareNewestFirst).slice(0, count);
  }
  const oldest = newest.sort(compareNewestFirst)[count - 1];
  if (oldest === undefined) return KEEP_ALL;
  const lowest = areAllNumbered ? highest.sort(compareHighestNumberFirst)[count - 1] : undefined;
  return lowest === undefined ? toPosition(oldest) : [...toPosition(oldest), toPosition(lowest)];
}

/** Whether all descendants of a znode are matches that the job can delete. Reading stops at the first exception. */
export async function isWholeSubtreeMatched(deps: ChildRankingDeps, parent: RankedParent): Promise<boolean> {
  for await (const rank of rankDescendants(deps, parent, true)) if (rank === null) return false;
  return true;
}

/** Yields the rank of each descendant, or null for one that does not match or that the job would skip. */
async function* rankDescendants(
  { run, endpoint, matcher, root }: ChildRankingDeps,
  parent: RankedParent,
  isDeep: boolean,
): AsyncGenerator<Rank | null> {
  const { nodes, nodesTotal } = run.meter;
  const showsProgress = parent.numChildren >= MIN_CHILDREN_FOR_PROGRESS || !run.control.isUnthrottled;
  const walker = new LiveSubtreeWalker(endpoint, toAbsolutePath(root, parent.path), {
    acl: matcher.needsAcl,
    data: (path, head) => matcher.mayMatch(path, head),
    largeValues: matcher.needsData ? undefined : createPermissionProbe(endpoint),
    ephemerals: run.options.ephemerals,
    within: null,
    descends: (relative) => isDeep || relative === '',
    kinds: null,
    since: null,
  });
  if (showsProgress) run.begin('ranking', isDeep ? null : parent.numChildren);
  try {
    for await (const batch of walker.read(null)) {
      for (const entry of batch) {
        if (entry.path === '') continue;
        if (!run.canStepImmediately()) await run.step();
        if (showsProgress) run.count(parent.path, 0);
        const path = parent.path === '' ? entry.path : `${parent.path}/${entry.path}`;
        const record = isSkippedEntry(entry) ? null : ({ ...entry, path } as LiveNodeRecord);
        const isMatch =
          record !== null &&
          (await run.control.slicer.run(matcher.matches(record))) === true &&
          !matcher.hasChanged(record);
        yield isMatch ? { czxid: record.stat.czxid, path } : null;
      }
    }
  } finally {
    if (showsProgress) run.begin('running', nodesTotal, nodes);
  }
}
