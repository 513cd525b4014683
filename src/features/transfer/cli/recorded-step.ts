/** The parts of an undo record that say where its job has written. */

import * as v from 'valibot';

const SideSchema = v.picklist(['FROM', 'TO']);

/** An import that reverts a job, or one side of a move. */
export const RecordedStep = v.object({
  side: SideSchema,
  connect: v.array(v.string()),
  path: v.string(),
  options: v.array(v.string()),
  network: v.optional(v.string()),
});
export type RecordedStep = v.InferOutput<typeof RecordedStep>;

export const MoveHalf = v.object({
  /** The side of the move on which the job has written. */
  side: SideSchema,
  /** Whether the job has written copies there, which its undo may remove only while `otherSide` has the originals. */
  hasCopies: v.boolean(),
  otherSide: RecordedStep,
});
export type MoveHalf = v.InferOutput<typeof MoveHalf>;
