/**
 * Gives each archive an ID for `zooscope undo`. A record names the archive and the imports that revert it, and has
 * neither values nor credentials. It is written before the job starts, so that a killed job is listed too. The records
 * expire like the entries of the trash.
 */

import { rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import * as v from 'valibot';
import { EnsembleFingerprint } from '#app/connections/contract/target.ts';
import {
  findArchive,
  listRecordedJobs,
  listRecordNames,
  readJobRecordName,
  readRecord,
  RECORD_NAME_FILE,
  toRecordId,
} from '#app/history/node/archive-records.ts';
import { ListedRecord, RECORD_VERSION, type RecordedJob } from '#app/history/node/recorded-job.ts';
import { UsageError } from '#core/model/errors.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { acquireInstanceLock } from '#platform/files/instance-lock.ts';
import { replaceFileAtomically } from '#platform/files/replace-file.ts';
import { createEntryName, isTrashEntry, pruneTrash } from '#platform/files/trash.ts';
import { getArchiveFile, listRestoreSteps } from './archive.ts';
import { loadJobFingerprint } from './bind-ensembles.ts';
import type { TransferCommand, UndoneJob } from './parsed-command.ts';
import { MoveHalf, RecordedStep } from './recorded-step.ts';

const ID_BYTES = 4;

const UndoRecord = v.object({
  ...ListedRecord.entries,
  /** With the size, it shows that the file is still this job's. */
  modifiedMs: v.optional(v.number()),
  /** The ID of the job that has made a step's changes again, by the step's index. Only its archive knows the new znodes. */
  redoneBy: v.optional(v.record(v.string(), v.string())),
  /** Set if the undo that was redone had left some of the job's changes. */
  wasPartlyUndone: v.optional(v.boolean()),
  /** Only for a filtered deletion, whose archive does not identify its target. */
  fingerprint: v.optional(EnsembleFingerprint),
  steps: v.array(RecordedStep),
  /** The target of a move whose archive is partial, and which therefore has no step there. */
  moveTarget: v.optional(RecordedStep),
  /** Set if the job is an undo that has reverted one side of a move, or of such an undo. */
  moveHalf: v.optional(MoveHalf),
  /** The other half by whose ID this one has been undone. */
  undoneBy: v.optional(v.string()),
});
export type UndoRecord = v.InferOutput<typeof UndoRecord>;

export type ArchivedJob = RecordedJob<UndoRecord>;

export const readUndoId = async (jobFolder: string): Promise<string | undefined> =>
  toRecordId(await readJobRecordName(jobFolder));

/** Keeps the record of a job that starts over, so that its next run gets another ID. */
export const detachUndoRecord = (jobFolder: string): Promise<void> =>
  rm(join(jobFolder, RECORD_NAME_FILE), { force: true });

/**
 * Writes or updates the record of a job. It never rejects, because the archive alone is enough to revert the job.
 *
 * @param result Undefined before the job starts.
 * @returns The ID, or undefined if there is no record.
 */
export async function saveUndoRecord(
  home: string,
  jobFolder: string,
  command: TransferCommand,
  result?: JobResult,
): Promise<string | undefined> {
  const { task } = command;
  const archive = getArchiveFile(task);
  if (archive === null || task.verb === 'export' || task.verb === 'diff') return undefined;

  const { connect, path } = task.verb === 'delete' ? task.at : task.to;
  const isDone = result?.state === 'done';
  const stats = isDone ? await stat(archive).catch(() => null) : null;
  const record: UndoRecord = {
    version: RECORD_VERSION,
    atMs: Date.now(),
    kind: command.undoes === undefined ? task.verb : 'undo',
    ensemble: connect,
    path,
    state: isDone ? 'done' : 'unfinished',
    archive,
    bytes: stats?.size,
    modifiedMs: stats?.mtimeMs,
    undoes: command.undoes && { id: command.undoes.id, step: command.undoes.step },
    ...(command.hasPartialArchive && { isPartial: true }),
    job: basename(jobFolder),
    fingerprint: 'where' in task ? await loadJobFingerprint(jobFolder) : undefined,
    steps: listRecordedSteps(command, result),
    moveTarget: findPartialMoveTarget(command),
    moveHalf: command.undoes?.moveHalf,
  };

  const known = await readJobRecordName(jobFolder);
  const file = join(home, 'undo', known || createEntryName('.json', ID_BYTES));
  try {
    if (known === '') await replaceFileAtomically(join(jobFolder, RECORD_NAME_FILE), basename(file));
    await replaceFileAtomically(file, JSON.stringify(record));
  } catch {
    return undefined;
  }

  if (isDone) await pruneTrash(dirname(file), [file]);
  return toRecordId(file);
}

const listRecordedSteps = (command: TransferCommand, result?: JobResult): RecordedStep[] =>
  listRestoreSteps(command, result).map((step) => ({
    ...step,
    network: command.networks?.[step.side === 'FROM' ? 0 : 1],
  }));

function findPartialMoveTarget({ hasPartialArchive, ...command }: TransferCommand): RecordedStep | undefined {
  if (command.task.verb !== 'move' || !hasPartialArchive) return undefined;
  return listRecordedSteps(command).find(({ side }) => side === 'TO');
}

/** Deletes the record of a job that has left no archive. */
export async function removeUndoRecord(home: string, jobFolder: string): Promise<void> {
  const name = await readJobRecordName(jobFolder);
  if (name !== '') await rm(join(home, 'undo', name)).catch(() => undefined);
}

/** Returns the recorded jobs, newest first. Damaged records are omitted. */
export const listArchivedJobs = (home: string): Promise<ArchivedJob[]> => listRecordedJobs(UndoRecord, home);

/**
 * Finds one job. It reads the other records only if the job's `--archive` file may be that of a later job.
 *
 * @throws UsageError StoreFailed if a newer release wrote the record.
 */
export async function findArchivedJob(home: string, id: string): Promise<ArchivedJob | undefined> {
  const name = (await listRecordNames(home)).find((each) => each.endsWith(`-${id}.json`));
  const job = name === undefined ? null : await readRecord(UndoRecord, home, name, true);
  if (job?.id !== id) return undefined;
  const { archive, modifiedMs } = job.record;
  const file = await findArchive(job.record);
  const isUntouched = modifiedMs !== undefined && (await stat(archive).catch(() => null))?.mtimeMs === modifiedMs;
  if (file === null || isUntouched || isTrashEntry(archive)) return { ...job, file };
  return (await listArchivedJobs(home)).find((each) => each.id === id);
}

/** Applies a change to the current version of a record, and returns the result. An expired record is skipped. */
export async function updateRecord(
  home: string,
  id: string,
  change: (record: UndoRecord) => Partial<UndoRecord>,
): Promise<UndoRecord | undefined> {
  const job = await findArchivedJob(home, id);
  if (job === undefined) return undefined;
  const record = { ...job.record, ...change(job.record) };
  await replaceFileAtomically(job.recordFile, JSON.stringify(record));
  return record;
}

/**
 * Updates the job that an undo had reverted, after that undo has been undone in turn.
 *
 * @param redoId The job that has undone it, if that wrote anything.
 */
async function markRedone(home: string, { undoes }: UndoRecord, isWhole: boolean, redoId?: string): Promise<void> {
  if (undoes === undefined) return;
  const redone = await updateRecord(home, undoes.id, ({ state, steps, redoneBy: earlier, wasPartlyUndone }) => {
    const redoneBy = { ...earlier, ...(redoId !== undefined && { [undoes.step]: redoId }) };
    const isDone = isWhole && (steps.length === 1 || Object.keys(redoneBy).length === steps.length);
    const isFirst = Object.keys(earlier ?? {}).length === 0;
    return {
      state: isDone ? 'done' : 'partly',
      redoneBy,
      wasPartlyUndone: isFirst ? state !== 'undone' : wasPartlyUndone,
    };
  });
  if (redone?.undoes === undefined) return;
  // That job is an undo too. It is in effect again, so its own original is undone again.
  const { id, step } = redone.undoes;
  const original = await updateRecord(
    home,
    id,
    ({ redoneBy: { [step]: _undone, ...redoneBy } = {}, wasPartlyUndone }) => {
      const isUndone = isWhole && wasPartlyUndone !== true && Object.keys(redoneBy).length === 0;
      return { state: isUndone ? 'undone' : 'partly', redoneBy };
    },
  );
  if (original !== undefined) await markRedone(home, original, original.state === 'undone', redoId);
}

export type UndoTracker = Pick<UndoneJob, 'fingerprint' | 'begin' | 'onRecorded'>;

/**
 * Runs an undo, and records its outcome. An unfinished job loses its progress before the first write, because resuming
 * it would skip the reverted znodes.
 *
 * @param undo Calls `begin` before it writes, and returns the exit code.
 * @throws UsageError AlreadyRunning
 */
export async function trackUndo(
  { id, home, record }: ArchivedJob,
  undo: (tracker: UndoTracker) => Promise<number>,
): Promise<number> {
  const folder = join(home, 'transfers', basename(record.job));
  const lock = (await readUndoId(folder)) === id ? await acquireInstanceLock(folder) : undefined;
  if (lock === null) throw new UsageError('AlreadyRunning', `the ${record.kind} ${id} is still running. Stop it first`);
  const fingerprint = record.fingerprint ?? (lock && (await loadJobFingerprint(folder)));
  let hasBegun = false;
  let undoId: string | undefined;
  const begin = async (): Promise<void> => {
    if (lock !== undefined && !hasBegun) await rm(folder, { recursive: true, force: true });
    hasBegun = true;
  };
  try {
    const exitCode = await undo({ fingerprint, begin, onRecorded: (recorded) => void (undoId = recorded) });
    if (!hasBegun) return exitCode;

    // The znodes are restored, so a home that has become read-only must not fail the command.
    const state = exitCode === 0 ? 'undone' : 'partly';
    await updateRecord(home, id, () => ({ state, redoneBy: undefined, undoneBy: undefined }))
      .then(() => markRedone(home, record, exitCode === 0, undoId))
      .catch(() => undefined);
    return exitCode;
  } finally {
    await lock?.release();
  }
}
