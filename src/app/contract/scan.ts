/** The counters of a scan of a subtree. */

import * as v from 'valibot';
import { Count } from './shapes.ts';

export const WalkCounts = v.object({
  nodes: Count,
  found: Count,
  /** The number of values that were read. */
  values: Count,
  /** The number of unreadable znodes, which may hide matches or children. `unreadablePaths` lists the first few. */
  unreadable: Count,
  unreadablePaths: v.array(v.string()),
  /** The number of compressed values that were too large or too corrupt to search, and the path of the first one. */
  unopened: v.optional(v.object({ count: Count, path: v.string() })),
  /**
   * The number of ephemeral znodes that were skipped because their owner's address is unknown, and the path of the
   * first one.
   */
  ownerUnknown: v.optional(v.object({ count: Count, path: v.string() })),
});
export type WalkCounts = v.InferOutput<typeof WalkCounts>;

export const noCounts = (): WalkCounts => ({ nodes: 0, found: 0, values: 0, unreadable: 0, unreadablePaths: [] });
