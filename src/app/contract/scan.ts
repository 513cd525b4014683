/** The counters of a scan of a subtree. */

import * as v from 'valibot';
import { Count } from './shapes.ts';

export const WalkCounts = v.object({
  nodes: Count,
  found: Count,
  /** Values that had to be read. */
  values: Count,
  /** Nodes that may not be read, and so hide an answer or children; and the first of them. */
  unreadable: Count,
  unreadablePaths: v.array(v.string()),
  /** Packed values that are damaged or too large to be searched inside, and the first of them. */
  unopened: v.optional(v.object({ count: Count, path: v.string() })),
  /** Ephemeral znodes that were skipped because their owner's address is unknown, and the first of them. */
  ownerUnknown: v.optional(v.object({ count: Count, path: v.string() })),
});
export type WalkCounts = v.InferOutput<typeof WalkCounts>;

export const noCounts = (): WalkCounts => ({ nodes: 0, found: 0, values: 0, unreadable: 0, unreadablePaths: [] });
