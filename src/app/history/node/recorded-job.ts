/** The stored undo record of a command's job. */

import * as v from 'valibot';

export const RECORD_VERSION = 1;

const ListedStep = v.object({
  connect: v.array(v.string()),
  options: v.array(v.string()),
  network: v.optional(v.string()),
});

/** The fields of an undo record that the history lists. */
export const ListedRecord = v.object({
  version: v.literal(RECORD_VERSION),
  atMs: v.number(),
  kind: v.string(),
  ensemble: v.string(),
  path: v.string(),
  state: v.picklist(['unfinished', 'done', 'partly', 'undone']),
  /** The final name of the archive, and its size once it has that name. */
  archive: v.string(),
  bytes: v.optional(v.number()),
  /** Set if the archive lacks some of the job's changes. */
  isPartial: v.optional(v.boolean()),
  /** For an undo, the job that it reverts, and its index among that job's steps. */
  undoes: v.optional(v.object({ id: v.string(), step: v.number() })),
  /** The name of the job's folder. */
  job: v.string(),
  steps: v.array(ListedStep),
  /** The IDs of all halves of a move's undo, in the order in which each of these IDs undoes them. */
  together: v.optional(v.array(v.string())),
});
export type ListedRecord = v.InferOutput<typeof ListedRecord>;
export type ListedStep = ListedRecord['steps'][number];

export interface RecordedJob<Record extends ListedRecord = ListedRecord> {
  readonly id: string;
  /** The data directory, or its substitute, that has the record. */
  readonly home: string;
  readonly recordFile: string;
  readonly record: Record;
  /** The archive's current path, or null if it has been deleted or replaced. */
  readonly file: string | null;
}
