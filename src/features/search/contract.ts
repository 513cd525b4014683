/** Defines the read-only scans of a subtree: searching with a filter, and measuring space usage. */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import type { FailureTable } from '../../app/contract/failures.ts';
import { Count, StatShape, ZPath } from '../../app/contract/shapes.ts';
import { WalkCounts } from '../../app/contract/scan.ts';

/** The maximum number of hits that a search reports. Further matches are only counted. */
export const HITS_MAX = 10_000;

export const Hit = v.object({
  path: ZPath,
  /** Null if the source does not store Stats. */
  stat: v.nullable(StatShape),
  /** The matching text in the value, with the text before and after it on the same line. */
  excerpt: v.nullable(v.object({ before: v.string(), match: v.string(), after: v.string() })),
});
export type Hit = v.InferOutput<typeof Hit>;

/** The size of a znode and its descendants. `bytes` counts only values, as quotas do. */
export const Subtree = v.object({ path: ZPath, bytes: Count, nodes: Count, ephemerals: Count });
export type Subtree = v.InferOutput<typeof Subtree>;

/** The size of something that must fit in a single reply: a znode's value, or the list of its children. */
export const Bulk = v.object({ path: ZPath, bytes: Count, children: Count });
export type Bulk = v.InferOutput<typeof Bulk>;

export const SpaceReport = v.object({
  total: Subtree,
  /**
   * The largest subtrees by bytes and by znode count, with their ancestors. The root of the scan is in `total` instead.
   */
  subtrees: v.array(Subtree),
  values: v.array(Bulk),
  lists: v.array(Bulk),
  /** Whether the sizes were estimated from a sample of `counts.nodes` znodes. */
  estimated: v.boolean(),
  counts: WalkCounts,
});
export type SpaceReport = v.InferOutput<typeof SpaceReport>;

const Rate = v.nullable(v.pipe(v.number(), v.minValue(1)));
/** The UI chooses `walkId` and uses it to recognise the scan's events. */
const walk = { connectionId: v.string(), walkId: v.string(), nodesPerSecondMax: Rate };

export const searchCommands = {
  /** Pauses, resumes or rate-limits a scan. It has no effect on a scan that has finished. */
  'search.steer': command(
    'read',
    v.object({ walkId: v.string(), paused: v.boolean(), nodesPerSecondMax: Rate }),
    v.null(),
  ),
  /** Runs a search. All hits are emitted as events before the call resolves. The call can be cancelled. */
  'search.run': command('read', v.object({ ...walk, filter: v.string(), zoneMinutes: v.number() }), WalkCounts),
  /**
   * Measures a subtree. With `sample`, only some znodes of an ensemble are read; a file is always read completely. The
   * call can be cancelled.
   */
  'search.measure': command('read', v.object({ ...walk, path: ZPath, sample: v.boolean() }), SpaceReport),
};

export const searchEvents = {
  /**
   * Reports a scan's progress. `hits` holds the hits since the previous event. `waiting` is true while the scan waits
   * for a connection.
   */
  'search.progress': v.object({ walkId: v.string(), counts: WalkCounts, hits: v.array(Hit), waiting: v.boolean() }),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof searchCommands> {}
  interface Events extends Readonly<typeof searchEvents> {}
}

export const searchFailures = {
  KindsUnknown: { layer: 'request', hint: null },
  ClientsUnknown: { layer: 'request', hint: null },
} as const satisfies FailureTable;

declare module '../../core/model/failure-codes.ts' {
  interface FeatureFailures {
    search: typeof searchFailures;
  }
}
