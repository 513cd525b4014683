/** Defines the read-only scans of a subtree: searching with a filter, and measuring space usage. */

import * as v from 'valibot';
import { IncompleteSchema } from '../../app/shared/contract/completeness.ts';
import { defineCommand } from '../../app/shared/contract/define.ts';
import type { FailureAdviceByCode } from '../../app/shared/contract/failures.ts';
import { CountSchema, StatSchema, NodePathSchema } from '../../app/shared/contract/shapes.ts';
import { SubtreeScanCounters } from '../../app/sources/contract/scan.ts';
import { FilterPreviewSchema } from '../../app/shared/contract/filter-preview.ts';

/** The maximum number of hits that a search reports. Further matches are only counted. */
export const MAX_SEARCH_HITS = 10_000;

const Excerpt = v.object({ before: v.string(), match: v.string(), after: v.string() });

export const SearchHit = v.object({
  path: NodePathSchema,
  /** The znode's Stat, or null if the searched file does not store Stats. */
  stat: v.nullable(StatSchema),
  /** The matching text in the value, with the text before and after it on the same line. */
  excerpt: v.nullable(Excerpt),
  /** The excerpt as the window shows it. Set if the value has a secret. */
  maskedExcerpt: v.optional(Excerpt),
  /** How often the excerpt's match occurs earlier in the value. Set for the window, which opens the value there. */
  occurrence: v.optional(CountSchema),
  /** The entries as `scheme:id:perms`, with `x` for digest hashes. Set if the filter asks about the ACL and it is known. */
  acl: v.optional(v.array(v.string())),
});
export type SearchHit = v.InferOutput<typeof SearchHit>;

/** The size of a znode and its descendants. As in ZooKeeper's quotas, `bytes` counts only the znodes' data. */
export const SubtreeSize = v.object({
  path: NodePathSchema,
  bytes: CountSchema,
  nodes: CountSchema,
  ephemerals: CountSchema,
  /** Set if a sample knows nothing about the children of a parent in this subtree. */
  isLowerBound: v.optional(v.boolean()),
});
export type SubtreeSize = v.InferOutput<typeof SubtreeSize>;

/**
 * The size of either a znode's data or its child list. These sizes matter because the server must send the data, or the
 * list, in a single reply.
 */
export const ZnodeDataOrChildListSize = v.object({
  path: NodePathSchema,
  bytes: CountSchema,
  children: CountSchema,
  /** Set if a sample did not read this list, so that `bytes` is only a guess. */
  isUnlisted: v.optional(v.boolean()),
});
export type ZnodeDataOrChildListSize = v.InferOutput<typeof ZnodeDataOrChildListSize>;

export const SpaceUsageReport = v.object({
  total: SubtreeSize,
  /**
   * The largest subtrees by bytes and by znode count, with their ancestors. The root of the scan is in `total` instead.
   */
  subtrees: v.array(SubtreeSize),
  values: v.array(ZnodeDataOrChildListSize),
  lists: v.array(ZnodeDataOrChildListSize),
  /** Whether the sizes were estimated from a sample of `counts.nodes` znodes. */
  estimated: v.boolean(),
  /** Names the wide parents that a sample did not list. */
  incomplete: v.optional(IncompleteSchema),
  counts: SubtreeScanCounters,
});
export type SpaceUsageReport = v.InferOutput<typeof SpaceUsageReport>;

/** What a znode's stat says about the time since a given moment. */
const LiveChange = v.object({
  path: NodePathSchema,
  stat: StatSchema,
  change: v.nullable(v.picklist(['created', 'modified'])),
  mayHaveLostChildren: v.boolean(),
});
export type LiveChange = v.InferOutput<typeof LiveChange>;

const RateLimitSchema = v.nullable(v.pipe(v.number(), v.minValue(1)));
/**
 * The parameters that all scans share. `scanId` is a scan id that the UI chooses, so that it can recognise the scan's
 * events.
 */
const scanFields = { connectionId: v.string(), scanId: v.string(), nodesPerSecondMax: RateLimitSchema };

export const searchCommands = {
  /** Pauses, resumes or rate-limits a scan. It has no effect on a scan that has finished. */
  'search.control': defineCommand(
    'read',
    v.object({ scanId: v.string(), paused: v.boolean(), nodesPerSecondMax: RateLimitSchema }),
    v.null(),
  ),
  /** Returns the connection's recent round-trip time without sending a request. It is null for a file. */
  'search.getRoundTripMs': defineCommand('read', v.object({ connectionId: v.string() }), v.nullable(v.number())),
  /** Runs a search. All hits are emitted as events before the call resolves. The call can be cancelled. */
  'search.run': defineCommand(
    'read',
    v.object({
      ...scanFields,
      filter: v.string(),
      zoneMinutes: v.number(),
      withPreview: v.optional(v.boolean()),
      /** Whether to return the paths of all visited znodes, as `PackedPaths`. */
      withPaths: v.optional(v.boolean()),
    }),
    v.object({
      ...SubtreeScanCounters.entries,
      filterPreview: v.optional(FilterPreviewSchema),
      paths: v.optional(v.object({ steps: v.string(), isTruncated: v.boolean() })),
    }),
  ),
  /** Lists what the stats of a subtree say has changed since a time. `counts.found` includes those beyond the limit. */
  'search.listChanges': defineCommand(
    'read',
    v.object({ ...scanFields, path: NodePathSchema, sinceMs: v.number() }),
    v.object({ changes: v.array(LiveChange), counts: SubtreeScanCounters }),
  ),
  /**
   * Measures the space usage of a subtree. With `sample`, only some znodes of an ensemble are read. A file is always
   * read completely. The call can be cancelled.
   */
  'search.measure': defineCommand(
    'read',
    v.object({ ...scanFields, path: NodePathSchema, sample: v.boolean() }),
    SpaceUsageReport,
  ),
};

export const searchEvents = {
  /**
   * Reports a scan's progress. `hits` holds the hits since the previous event. `waiting` is true while the scan waits
   * for a connection.
   */
  'search.progress': v.object({
    scanId: v.string(),
    counts: SubtreeScanCounters,
    hits: v.array(SearchHit),
    waiting: v.boolean(),
  }),
};

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof searchCommands> {}
  interface Events extends Readonly<typeof searchEvents> {}
}

export const searchFailures = {
  KindsUnknown: { layer: 'request', hint: null },
  ClientsUnknown: { layer: 'request', hint: null },
} as const satisfies FailureAdviceByCode;

declare module '../../core/model/failure-codes.ts' {
  interface FeatureFailures {
    search: typeof searchFailures;
  }
}
