/** Walks that only read: a search by a filter, and the measuring of what fills a tree. */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import type { FailureTable } from '../../app/contract/failures.ts';
import { Count, StatShape, ZPath } from '../../app/contract/shapes.ts';
import { WalkCounts } from '../../app/contract/scan.ts';

/** More are counted, and not told. */
export const HITS_MAX = 10_000;

export const Hit = v.object({
  path: ZPath,
  /** Null where the source does not tell it. */
  stat: v.nullable(StatShape),
  /** What was looked for in the value, with what stands around it on its line. */
  excerpt: v.nullable(v.object({ before: v.string(), match: v.string(), after: v.string() })),
});
export type Hit = v.InferOutput<typeof Hit>;

/** A node with all below it. `bytes` are those of the values, as quotas count them. */
export const Subtree = v.object({ path: ZPath, bytes: Count, nodes: Count, ephemerals: Count });
export type Subtree = v.InferOutput<typeof Subtree>;

/** What has to fit into one reply: a value, or the names of a node's children. */
export const Bulk = v.object({ path: ZPath, bytes: Count, children: Count });
export type Bulk = v.InferOutput<typeof Bulk>;

export const SpaceReport = v.object({
  total: Subtree,
  /** The largest by bytes and by nodes, each with all above it; without the total. */
  subtrees: v.array(Subtree),
  values: v.array(Bulk),
  lists: v.array(Bulk),
  /** From a sample of `counts.nodes` nodes. */
  estimated: v.boolean(),
  counts: WalkCounts,
});
export type SpaceReport = v.InferOutput<typeof SpaceReport>;

const Rate = v.nullable(v.pipe(v.number(), v.minValue(1)));
/** `walkId`: chosen by the view, to know the walk's events by. */
const walk = { connectionId: v.string(), walkId: v.string(), nodesPerSecondMax: Rate };

export const searchCommands = {
  /** Nothing happens to one that has ended. */
  'search.steer': command(
    'read',
    v.object({ walkId: v.string(), paused: v.boolean(), nodesPerSecondMax: Rate }),
    v.null(),
  ),
  /** Hits come as events, all before the result. Cancellable. */
  'search.run': command('read', v.object({ ...walk, filter: v.string(), zoneMinutes: v.number() }), WalkCounts),
  /** `sample`: of an ensemble only some nodes are read; a file is always counted. Cancellable. */
  'search.measure': command('read', v.object({ ...walk, path: ZPath, sample: v.boolean() }), SpaceReport),
};

export const searchEvents = {
  /** `hits`: those since the last event; `waiting`: for a connection. */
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
