/** Defines the calls for deleting znodes. A preview creates a plan, and the deletion executes that plan. */

import * as v from 'valibot';
import { command } from './define.ts';
import { Count, FailureShape, Id64, ZPath } from './shapes.ts';

const SELECTED_MAX = 100_000;
const target = { connectionId: v.string(), path: ZPath };

/** A selected znode as the user saw it, for example in search results. */
export const ExpectedNode = v.object({ path: ZPath, czxid: Id64, version: v.number(), aversion: v.number() });
export type ExpectedNode = v.InferOutput<typeof ExpectedNode>;

/** How a plan differs from the selection that it was made for. Paths are absolute. */
export const SelectionSummary = v.object({
  /** Selected znodes that are skipped because they differ from `expected`. */
  changed: v.array(v.string()),
  /** Selected znodes that are skipped because a descendant is not deleted. */
  blocked: v.array(v.string()),
  /** Whether a blocked znode has unselected descendants, which `descendants: true` would add to the plan. */
  canIncludeDescendants: v.boolean(),
  /** How many selected znodes no longer exist. */
  missing: Count,
  /** The number of planned znodes that are unselected descendants. `unselectedSample` lists the first few. */
  unselected: Count,
  unselectedSample: v.array(v.string()),
});
export type SelectionSummary = v.InferOutput<typeof SelectionSummary>;

/** Describes what a deletion would remove. It is computed without reading any values. */
export const DeletePreview = v.object({
  path: ZPath,
  /** The selected znodes, relative to `path`. The znode at `path` is not deleted. */
  only: v.optional(v.array(v.string())),
  /** How the plan differs from the selection in `only`. */
  selection: v.optional(SelectionSummary),
  /** The number of znodes that will be deleted. */
  nodes: Count,
  bytes: Count,
  ephemerals: Count,
  /** The number of znodes that will remain because their children, or a descendant's children, cannot be listed. */
  staying: Count,
  /**
   * The number of planned znodes whose version cannot be read. They are deleted even if they change after the preview.
   */
  unseen: Count,
  /** How many of the planned znodes cannot be read, so that History cannot record them. Absent if none. */
  unrecorded: v.optional(Count),
  /** How many of the planned znodes have masked digest hashes, so that History lacks their ACL. Absent if none. */
  maskedAcls: v.optional(Count),
  /** The znodes whose children could not be listed. */
  unreadable: v.array(v.string()),
  /** Whether the subtree has more znodes than `limit`. A truncated preview cannot be executed. */
  truncated: v.boolean(),
  /** The first few planned znodes, with parents before their children. */
  sample: v.array(v.object({ path: v.string(), ephemeral: v.boolean(), dataLength: Count, version: v.number() })),
  /** Identifies this preview. The deletion requires the token, so that it removes only what the user saw. */
  token: v.string(),
});
export type DeletePreview = v.InferOutput<typeof DeletePreview>;

export const DeleteOutcome = v.object({
  deleted: Count,
  /**
   * The skipped znodes, each with its reason: it changed or gained children after the preview, or the server refused.
   */
  left: v.array(v.object({ path: v.string(), failure: FailureShape })),
  cancelled: v.boolean(),
  /** The total number of skipped or failed znodes. Present if `left` is truncated. */
  leftCount: v.optional(Count),
  /** The number of znodes that were not attempted because the deletion was cancelled or stopped. */
  untouched: v.optional(Count),
  /** The error that stopped the deletion early, such as a lost connection or an expired session. */
  stopped: v.optional(v.nullable(FailureShape)),
  /** How many planned znodes another client deleted first. Absent if none. */
  alreadyGone: v.optional(Count),
  /**
   * Znodes whose reply was lost and that could not be checked afterwards. They may have been deleted. Absent if none.
   */
  unconfirmed: v.optional(v.array(v.string())),
});
export type DeleteOutcome = v.InferOutput<typeof DeleteOutcome>;

export const deletionCommands = {
  /** Scans the subtree with limited concurrency and plans its deletion. Emits `node.progress` and can be cancelled. */
  'node.deletePreview': command(
    'read',
    v.object({
      ...target,
      only: v.optional(v.pipe(v.array(v.string()), v.minLength(1), v.maxLength(SELECTED_MAX))),
      /**
       * If false, a znode in `only` that has unselected descendants is skipped. By default they are deleted with it.
       */
      descendants: v.optional(v.boolean()),
      /** A znode of `only` that was modified or recreated since the user saw it is skipped. */
      expected: v.optional(v.pipe(v.array(ExpectedNode), v.maxLength(SELECTED_MAX))),
      limit: Count,
      jobId: v.string(),
    }),
    DeletePreview,
  ),
  /**
   * Deletes the previewed znodes, children first, each with the version that the preview read. The call can be
   * cancelled.
   */
  'node.delete': command('write', v.object({ ...target, token: v.string(), jobId: v.string() }), DeleteOutcome),
};
