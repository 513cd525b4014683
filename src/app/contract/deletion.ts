/** Deleting znodes: a preview makes a plan, and the deletion carries out that plan. */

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
  /** How many planned znodes are unselected descendants, and the first of them. */
  unselected: Count,
  unselectedSample: v.array(v.string()),
});
export type SelectionSummary = v.InferOutput<typeof SelectionSummary>;

/** What a deletion would take, counted without reading data. */
export const DeletePreview = v.object({
  path: ZPath,
  /** The selected znodes, relative to `path`, which itself stays. */
  only: v.optional(v.array(v.string())),
  /** What became of the selection in `only`. */
  selection: v.optional(SelectionSummary),
  /** Those that go. */
  nodes: Count,
  bytes: Count,
  ephemerals: Count,
  /** Those that stay: they have children that cannot be listed, or something below them does. */
  staying: Count,
  /** Of those that go: how many do not show their version, so that they go whatever was done to them since. */
  unseen: Count,
  /** How many of the planned znodes cannot be read, so that History cannot record them. Absent if none. */
  unrecorded: v.optional(Count),
  /** How many of the planned znodes have masked digest hashes, so that History lacks their ACL. Absent if none. */
  maskedAcls: v.optional(Count),
  /** Nodes whose children could not be listed. */
  unreadable: v.array(v.string()),
  /** True when there are more nodes than `limit`: then nothing is offered for deletion. */
  truncated: v.boolean(),
  /** The first paths, parents before children. */
  sample: v.array(v.object({ path: v.string(), ephemeral: v.boolean(), dataLength: Count, version: v.number() })),
  /** Names this preview; deletion goes by it, so that it takes what was shown and nothing else. */
  token: v.string(),
});
export type DeletePreview = v.InferOutput<typeof DeletePreview>;

export const DeleteOutcome = v.object({
  deleted: Count,
  /** Left alone, with the reason: changed or gained children since the preview, or refused. */
  left: v.array(v.object({ path: v.string(), failure: FailureShape })),
  cancelled: v.boolean(),
  /** How many were left alone or failed, where `left` names only the first of them. */
  leftCount: v.optional(Count),
  /** How many were never tried, because it was cancelled or stopped. */
  untouched: v.optional(Count),
  /** What stopped it before its end: a lost connection, an ended session. */
  stopped: v.optional(v.nullable(FailureShape)),
  /** How many planned znodes another client deleted first. Absent if none. */
  alreadyGone: v.optional(Count),
  /** Znodes whose reply was lost and that could not be checked afterwards. They may be deleted. Absent if none. */
  unconfirmed: v.optional(v.array(v.string())),
});
export type DeleteOutcome = v.InferOutput<typeof DeleteOutcome>;

export const deletionCommands = {
  /** Walks the subtree with a bounded number of requests in flight; progress by `node.progress`. Cancellable. */
  'node.deletePreview': command(
    'read',
    v.object({
      ...target,
      only: v.optional(v.pipe(v.array(v.string()), v.minLength(1), v.maxLength(SELECTED_MAX))),
      /** False: a znode of `only` that has unselected descendants is skipped. By default they are deleted with it. */
      descendants: v.optional(v.boolean()),
      /** A znode of `only` that was modified or recreated since the user saw it is skipped. */
      expected: v.optional(v.pipe(v.array(ExpectedNode), v.maxLength(SELECTED_MAX))),
      limit: Count,
      jobId: v.string(),
    }),
    DeletePreview,
  ),
  /** Deletes what the preview showed, children first, each with the version that was seen. Cancellable. */
  'node.delete': command('write', v.object({ ...target, token: v.string(), jobId: v.string() }), DeleteOutcome),
};
