/** Defines the calls for deleting znodes. A preview creates a plan, and the deletion executes that plan. */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';
import { CountSchema, FailureSchema, Int64Schema, NodePathSchema } from '../../shared/contract/shapes.ts';

const MAX_SELECTED_NODES = 100_000;
const targetFields = { connectionId: v.string(), path: NodePathSchema };

/** A selected znode as the user saw it, for example in search results. */
export const ExpectedNodeVersion = v.object({
  path: NodePathSchema,
  czxid: Int64Schema,
  version: v.number(),
  aversion: v.number(),
});
export type ExpectedNodeVersion = v.InferOutput<typeof ExpectedNodeVersion>;

/** Describes how the set of znodes that will be deleted differs from the user's selection. Paths are absolute. */
export const DeleteSelectionSummary = v.object({
  /** Selected znodes that are skipped because they changed after the user selected them. */
  changed: v.array(v.string()),
  /** Selected znodes that cannot be deleted, because one of their descendants will remain. */
  blocked: v.array(v.string()),
  /**
   * Whether some znode in `blocked` has descendants that are not selected. If so, the user can request a new preview
   * with `descendants: true`, which includes these descendants in the deletion.
   */
  canIncludeDescendants: v.boolean(),
  /** How many selected znodes no longer exist. */
  missing: CountSchema,
  /**
   * The number of znodes that were not selected but will be deleted with a selected ancestor. `unselectedSample` lists
   * the first few.
   */
  unselected: CountSchema,
  unselectedSample: v.array(v.string()),
});
export type DeleteSelectionSummary = v.InferOutput<typeof DeleteSelectionSummary>;

/** Describes what a deletion would remove. It is computed without reading any values. */
export const DeletePreview = v.object({
  path: NodePathSchema,
  /**
   * The selected znodes, as paths relative to `path`. If this list is present, the znode at `path` itself is not
   * deleted.
   */
  only: v.optional(v.array(v.string())),
  /** How the set of znodes to delete differs from the selected znodes in `only`. */
  selection: v.optional(DeleteSelectionSummary),
  /** The number of znodes that will be deleted. */
  nodes: CountSchema,
  bytes: CountSchema,
  ephemerals: CountSchema,
  /** The number of znodes that will not be deleted, because the session cannot list their whole subtree. */
  undeletable: CountSchema,
  /**
   * The number of znodes to delete whose version cannot be read. Without a version check, these znodes are deleted even
   * if they change after the preview.
   */
  unseen: CountSchema,
  /**
   * The number of znodes that are skipped with their ancestors, because they are unreadable or have a hidden ACL, and so
   * cannot be saved for an undo. Absent if there are none.
   */
  unsavable: v.optional(CountSchema),
  /** The size of the large values that saving reads. Absent if there are none. */
  largeValueBytes: v.optional(CountSchema),
  /** Set if the deletion saves nothing for an undo. */
  noArchive: v.optional(v.boolean()),
  /** The znodes whose children could not be listed. */
  unreadable: v.array(v.string()),
  /** Whether the subtree has more znodes than `limit`. A truncated preview cannot be executed. */
  truncated: v.boolean(),
  /** The first few planned znodes, with parents before their children. */
  sample: v.array(v.object({ path: v.string(), ephemeral: v.boolean(), dataLength: CountSchema, version: v.number() })),
  /** Identifies this preview. The deletion requires the token, so that it removes only what the user saw. */
  token: v.string(),
});
export type DeletePreview = v.InferOutput<typeof DeletePreview>;

export const DeleteOutcome = v.object({
  deleted: CountSchema,
  /**
   * The skipped znodes, each with its reason: it changed or gained children after the preview, or the server refused.
   */
  left: v.array(v.object({ path: v.string(), failure: FailureSchema })),
  cancelled: v.boolean(),
  /** The total number of skipped or failed znodes. Present if `left` is truncated. */
  leftCount: v.optional(CountSchema),
  /** The number of znodes that were not attempted because the deletion was cancelled or stopped. */
  untouched: v.optional(CountSchema),
  /** The error that stopped the deletion early, such as a lost connection or an expired session. */
  stopped: v.optional(v.nullable(FailureSchema)),
  /** How many planned znodes another client deleted first. Absent if none. */
  alreadyGone: v.optional(CountSchema),
  /**
   * The znodes that may or may not have been deleted. The reply to the delete request was lost, and a later check
   * failed. Absent if none.
   */
  unconfirmed: v.optional(v.array(v.string())),
});
export type DeleteOutcome = v.InferOutput<typeof DeleteOutcome>;

export const deletionCommands = {
  /** Scans the subtree with limited concurrency and plans its deletion. Emits `node.progress` and can be cancelled. */
  'node.deletePreview': defineCommand(
    'read',
    v.object({
      ...targetFields,
      only: v.optional(v.pipe(v.array(v.string()), v.minLength(1), v.maxLength(MAX_SELECTED_NODES))),
      /**
       * Whether to also delete the unselected descendants of the znodes in `only`. The default is true. If false, a
       * znode that has unselected descendants is skipped.
       */
      descendants: v.optional(v.boolean()),
      /**
       * The versions of the selected znodes as the user saw them. A znode that has been modified or recreated since
       * then is skipped.
       */
      expected: v.optional(v.pipe(v.array(ExpectedNodeVersion), v.maxLength(MAX_SELECTED_NODES))),
      /** Whether to save nothing for an undo, and so also delete the znodes that cannot be saved. */
      noArchive: v.optional(v.boolean()),
      limit: CountSchema,
      jobId: v.string(),
    }),
    DeletePreview,
  ),
  /**
   * Deletes the previewed znodes, children first, each with the version that the preview read. The call can be
   * cancelled.
   */
  'node.delete': defineCommand(
    'write',
    v.object({ ...targetFields, token: v.string(), jobId: v.string() }),
    DeleteOutcome,
  ),
};
