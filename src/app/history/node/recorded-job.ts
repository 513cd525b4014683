/** The stored undo record of a command's job. */

import * as v from 'valibot';
import { EnsembleFingerprint, EnsembleTarget } from '../../connections/contract/target.ts';
import { ConnectOptions, OperationOutcome } from '../contract/history.ts';
import { readRecordedArguments } from '../core/recorded-arguments.ts';

export const RECORD_VERSION = 2;

const Side = v.picklist(['FROM', 'TO']);
const State = v.picklist(['unfinished', 'done', 'partly', 'undone']);
export type RecordedState = v.InferOutput<typeof State>;

const placeFields = {
  side: v.optional(Side, 'TO'),
  path: v.string(),
  network: v.optional(v.string()),
  target: v.optional(EnsembleTarget),
};

/** Where the job has written, and how it has connected. */
const CurrentStep = v.object({
  ...placeFields,
  connectOptions: ConnectOptions,
  juteMaxBuffer: v.optional(v.number()),
  /** Set if the archive may have no trailer, for example after a crash. */
  mayLackTrailer: v.optional(v.boolean()),
});

/** In version 1, a step has the arguments of an import that would revert it. */
const ImportStep = v.pipe(
  v.object({ ...placeFields, connect: v.array(v.string()), options: v.array(v.string()) }),
  v.transform(({ connect, options, ...place }): v.InferOutput<typeof CurrentStep> => {
    const { juteMaxbuffer, allowEdited, ...named } = readRecordedArguments([...connect, ...options]);
    return {
      ...place,
      connectOptions: Object.fromEntries(Object.entries(named).filter(([name]) => !IMPORT_OPTIONS.includes(name))),
      ...(juteMaxbuffer !== undefined && { juteMaxBuffer: Number(juteMaxbuffer) }),
      ...(allowEdited === true && { mayLackTrailer: true }),
    };
  }),
);
const IMPORT_OPTIONS = ['subpath', 'policy', 'removeExtra', 'parents'];

const RecordedStep = v.union([CurrentStep, ImportStep]);
export type RecordedStep = v.InferOutput<typeof RecordedStep>;

const MoveHalf = v.object({
  /** The side of the move on which the job has written. */
  side: Side,
  /** Whether the job has written copies there, which its undo may remove only while `otherSide` has the originals. */
  hasCopies: v.boolean(),
  otherSide: RecordedStep,
});
export type MoveHalf = v.InferOutput<typeof MoveHalf>;

export const UndoRecord = v.object({
  version: v.pipe(
    v.picklist([1, RECORD_VERSION]),
    v.transform(() => RECORD_VERSION),
  ),
  atMs: v.number(),
  kind: v.string(),
  ensemble: v.string(),
  path: v.string(),
  /** The topmost ancestor of its target that the job has created. */
  createdParent: v.optional(v.string()),
  state: State,
  /** How the last run has ended, unless it was killed. */
  outcome: v.optional(OperationOutcome),
  /** Set if the job has sent its writes as one transaction. */
  atomic: v.optional(v.literal(true)),
  /** The state of each step, once an undo has begun. */
  stepStates: v.optional(v.array(State)),
  /** The final name of the archive, and its size once it has that name. */
  archive: v.string(),
  bytes: v.optional(v.number()),
  /** With the size, it shows that the file is still this job's. */
  modifiedMs: v.optional(v.number()),
  /** Set if the archive lacks some of the job's changes. */
  isPartial: v.optional(v.boolean()),
  /** The name of the job's folder. */
  job: v.string(),
  /** Only for a filtered deletion, whose archive does not identify its target. */
  fingerprint: v.optional(EnsembleFingerprint),
  /** A move has two, of which the source comes first. */
  steps: v.array(RecordedStep),
  /** The target of a move whose archive is partial, and which therefore has no step there. */
  moveTarget: v.optional(RecordedStep),

  // Up to 1.0.0-rc.8, an undo was an import with its own archive. Only the record of such an undo has these fields.
  /** The job that it reverts, and its index among that job's steps. */
  undoes: v.optional(v.object({ id: v.string(), step: v.number() })),
  moveHalf: v.optional(MoveHalf),
  /** The IDs of both halves of a move's undo. */
  together: v.optional(v.array(v.string())),
});
export type UndoRecord = v.InferOutput<typeof UndoRecord>;

export interface RecordedJob {
  readonly id: string;
  /** The data directory, or its substitute, that has the record. */
  readonly home: string;
  readonly recordFile: string;
  readonly record: UndoRecord;
  /** The archive's current path, or null if it has been deleted or replaced. */
  readonly file: string | null;
  /** Set if a later job has taken the name of the archive. */
  readonly isSuperseded?: true;
}
