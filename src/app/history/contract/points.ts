/** Defines the calls that list the times that the sources of history cover, and that add and forget a source. */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';
import { NodePathSchema } from '../../shared/contract/shapes.ts';
import { HISTORY_SOURCES, TimelineNoteSchema, TimelineOriginSchema } from './timeline.ts';

const HistoryPointSchema = v.object({
  /** Stays the same between calls. `history.findEvidence` takes it as `pointId`. */
  id: v.string(),
  /**
   * - snapshot, export, backup: one stored state.
   * - logs: a span of transaction logs without a gap, which has the state at any time from `atMs` to `untilMs`.
   * - own: a change by the user. It has no state, so only its time can be chosen.
   */
  kind: v.picklist(['snapshot', 'export', 'backup', 'logs', 'own']),
  /** Its `name` is that of a snapshot, or the path of any other file or folder. */
  origin: TimelineOriginSchema,
  atMs: v.number(),
  /** The end of a span, or the last time at which a backup found the subtree unchanged. */
  untilMs: v.optional(v.number()),
  /** The root of what the point covers or has changed. It is `/` if the point covers more than the chroot. */
  path: NodePathSchema,
  /** The export, the archive or the data directory. `connections.openFile` can open it. */
  file: v.optional(v.string()),
  snapshotId: v.optional(v.string()),
  /** The operation of an own change, as Activity lists it. */
  operationId: v.optional(v.string()),
  /** Set if `history.forgetSource` can remove the point. */
  canForget: v.optional(v.literal(true)),
});
export type HistoryPoint = v.InferOutput<typeof HistoryPointSchema>;

const PointListSchema = v.object({ points: v.array(HistoryPointSchema), notes: v.array(TimelineNoteSchema) });
export type PointList = v.InferOutput<typeof PointListSchema>;

const AddedSourceSchema = v.variant('outcome', [
  /** The file is a source now. `point` is its state, or its newest span of logs. */
  v.object({ outcome: v.literal('added'), point: HistoryPointSchema }),
  /**
   * - unproven: nothing shows which ensemble the file is from. Ask once, and repeat the call with `isConfirmed`.
   * - contradicts: it is from another ensemble, and belongs in Compare. No confirmation adds it.
   * - absent: it does not contain the znode, or it is a data directory without transaction logs.
   */
  v.object({
    outcome: v.picklist(['unproven', 'contradicts', 'absent']),
    /** The absolute path of the file. */
    file: v.string(),
    /** The subtree of an export that stands for the znode, as a side of a comparison names it. */
    below: v.optional(v.string()),
  }),
]);
export type AddedSource = v.InferOutput<typeof AddedSourceSchema>;

const znodeFields = { connectionId: v.string(), path: NodePathSchema };

export const pointCommands = {
  /**
   * Lists what is known about a subtree's past, oldest first. It sends no request to the ensemble, and opens no
   * snapshot or export. Only the source `logs` can be slow, because it indexes new logs.
   */
  'history.listPoints': defineCommand(
    'read',
    v.object({ ...znodeFields, sources: v.optional(v.array(v.picklist(HISTORY_SOURCES))) }),
    PointListSchema,
  ),
  /**
   * Makes an export, a data directory or a backup archive a source of the connection's history, and remembers it. The
   * proof reads a few stats.
   *
   * @throws UsageError BadFileName, FileFailed, BadExport, BadDataDirectory or SecretsMissing.
   */
  'history.addSource': defineCommand(
    'admin',
    v.object({ ...znodeFields, file: v.string(), isConfirmed: v.optional(v.boolean()) }),
    AddedSourceSchema,
  ),
  /** Stops using the `file` of a point that has `canForget`. The file itself stays. */
  'history.forgetSource': defineCommand('admin', v.object({ file: v.string() }), v.null()),
};

export const pointEvents = {
  /** A file has been added or forgotten. */
  'history.sourcesChanged': v.null(),
};
