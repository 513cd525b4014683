/** Defines the counters that a subtree scan reports. */

import * as v from 'valibot';
import { CountSchema } from '../../shared/contract/shapes.ts';

export const SubtreeScanCounters = v.object({
  nodes: CountSchema,
  found: CountSchema,
  /** The number of values that were read. */
  values: CountSchema,
  /** The number of unreadable znodes, which may hide matches or children. `unreadablePaths` lists the first few. */
  unreadable: CountSchema,
  unreadablePaths: v.array(v.string()),
  /** The first wide parent that a viewer's search has skipped. */
  unlistedPath: v.optional(v.string()),
  /** The number of compressed values that were too large or too corrupt to search, and the path of the first one. */
  unopened: v.optional(v.object({ count: CountSchema, path: v.string() })),
  /**
   * The ephemeral znodes that the scan skipped because the client address of their owner is unknown. Holds their number
   * and the path of the first one.
   */
  ownerUnknown: v.optional(v.object({ count: CountSchema, path: v.string() })),
  /** The znodes that were skipped because the server hides a digest hash that the filter names. */
  hashHidden: v.optional(v.object({ count: CountSchema, path: v.string() })),
  /** The znodes that were skipped because their data may have a field that the filter names, but was not parsed. */
  unparsed: v.optional(v.object({ count: CountSchema, path: v.string() })),
});
export type SubtreeScanCounters = v.InferOutput<typeof SubtreeScanCounters>;

export const createEmptyScanCounts = (): SubtreeScanCounters => ({
  nodes: 0,
  found: 0,
  values: 0,
  unreadable: 0,
  unreadablePaths: [],
});
