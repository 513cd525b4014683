/** Reads a znode's sequence counter from its stat, and describes how the counters of two subtrees differ. */

import type { Stat } from './stat.ts';

/**
 * Returns the sequence number of the next sequential child, which is the number of children ever created. ZooKeeper
 * reports `cversion` as twice that number minus `numChildren` (DataNode.copyStat). The unsigned shift undoes the
 * overflow of `cversion` after 2^30 children. The result is meaningless unless the server has `cversionCountsChildren`.
 */
export const getSequenceCounter = ({ cversion, numChildren }: Pick<Stat, 'cversion' | 'numChildren'>): number =>
  (cversion + numChildren) >>> 1;

export interface CounterDifference {
  /** The absolute path in the target. For a comparison, the path starts at the root of the compared subtrees. */
  readonly path: string;
  readonly source: number;
  readonly target: number;
}

export interface CounterDifferenceGroup {
  readonly count: number;
  /** The largest few differences. */
  readonly examples: CounterDifference[];
}

/** Summarises the sequence counters of a copy or a comparison. In a comparison, the source is side A. */
export interface CounterSummary {
  /** The znodes whose counter is lower in the target. */
  readonly behind: CounterDifferenceGroup;
  /**
   * How many of the lower counters the job has skipped on purpose, because their znodes have only ordinary children.
   * Their examples come last.
   */
  readonly skipped?: number | undefined;
  /**
   * The lower counters of a move or an undo that are not above the sequence number of a child. A sequential create
   * fails with NodeExists when it reaches that child's name.
   */
  readonly colliding?: CounterDifferenceGroup | undefined;
  /** What the lower counters appear to be used for. Without it, they may still be in use, as by an empty queue. */
  readonly usage?: 'sequential' | 'clickhouse' | undefined;
  /** The znodes whose counter is higher in the target. No client can lower a counter. */
  readonly ahead: CounterDifferenceGroup;
  /** In a comparison, those of `behind` and `ahead` that an application may use. The others have ordinary children. */
  readonly possiblyUsed?: CounterDifferenceGroup | undefined;
  /** The number of znodes whose counters could not be compared. */
  readonly unknown: number;
  /** The number of counters that the job advanced, or would advance in a dry run. */
  readonly advanced: number;
  /** The sum of those advances. Each step costs one create and one delete operation. */
  readonly steps: number;
  /** The number of data versions that the job raised, or would raise, because an application depends on them. */
  readonly versions?: number | undefined;
}

/** Divides the lower counters into those that deserve a warning, and those that the job has skipped on purpose. */
export function splitLowerCounters({
  behind: { count, examples },
  skipped = 0,
}: Pick<CounterSummary, 'behind' | 'skipped'>): Record<'lost' | 'skipped', CounterDifferenceGroup> {
  const lost = count - skipped;
  return {
    lost: { count: lost, examples: examples.slice(0, lost) },
    skipped: { count: skipped, examples: examples.slice(lost) },
  };
}
