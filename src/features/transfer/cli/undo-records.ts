/**
 * Gives each archive an ID for `zooscope undo`. A record names the archive and the imports that revert it, and has
 * neither values nor credentials. It is written before the job starts, so that a killed job is listed too. The records
 * expire like the entries of the trash.
 */

import { readdir, readFile, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import * as v from 'valibot';
import { EnsembleFingerprint } from '#app/connections/contract/target.ts';
import { readJsonVersion } from '#core/base/json-version.ts';
import { UsageError } from '#core/model/errors.ts';
import { describeNewerFile } from '#core/model/stored-version.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { acquireInstanceLock } from '#platform/files/instance-lock.ts';
import { replaceFileAtomically } from '#platform/files/json-file-store.ts';
import { createEntryName, pruneTrash } from '#platform/files/trash.ts';
import { getPartialExportPath } from '#platform/transfer/export-output.ts';
import { getArchiveFile, listRestoreSteps } from './archive.ts';
import { loadJobFingerprint } from './bind-ensembles.ts';
import type { TransferCommand } from './parsed-command.ts';

const VERSION = 1;
const ID_BYTES = 4;
/** The file in a job folder that has the name of the job's record. */
const RECORD_NAME_FILE = 'undo-record';

const UndoRecord = v.object({
  version: v.literal(VERSION),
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
  /** The name of the job's folder. */
  job: v.string(),
  /** Only for a filtered deletion, whose archive does not identify its target. */
  fingerprint: v.optional(EnsembleFingerprint),
  steps: v.array(
    v.object({
      side: v.picklist(['FROM', 'TO']),
      connect: v.array(v.string()),
      path: v.string(),
      options: v.array(v.string()),
      network: v.optional(v.string()),
    }),
  ),
});
type UndoRecord = v.InferOutput<typeof UndoRecord>;

export interface ArchivedJob {
  readonly id: string;
  readonly recordFile: string;
  readonly record: UndoRecord;
  /** The archive's current path, or null if it has been deleted or replaced. */
  readonly file: string | null;
}

const toId = (name: string): string | undefined => /-([\da-f]{8})\.json$/.exec(name)?.[1];
const readText = (file: string): Promise<string> => readFile(file, 'utf8').catch(() => '');
const readSize = async (file: string): Promise<number | undefined> => (await stat(file).catch(() => null))?.size;
const readRecordName = (jobFolder: string): Promise<string> => readText(join(jobFolder, RECORD_NAME_FILE));

export const readUndoId = async (jobFolder: string): Promise<string | undefined> =>
  toId(await readRecordName(jobFolder));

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
  const { task, networks = [] } = command;
  const archive = getArchiveFile(task);
  if (archive === null || task.verb === 'export' || task.verb === 'diff') return undefined;
  const { connect, path } = task.verb === 'delete' ? task.at : task.to;
  const isDone = result?.state === 'done';
  const record: UndoRecord = {
    version: VERSION,
    atMs: Date.now(),
    kind: command.undoes === undefined ? task.verb : 'undo',
    ensemble: connect,
    path,
    state: isDone ? 'done' : 'unfinished',
    archive,
    bytes: isDone ? await readSize(archive) : undefined,
    ...(command.archiveBudget?.isPartial && { isPartial: true }),
    job: basename(jobFolder),
    fingerprint: 'where' in task ? await loadJobFingerprint(jobFolder) : undefined,
    steps: listRestoreSteps(command, result).map((step) => ({
      ...step,
      network: networks[step.side === 'FROM' ? 0 : 1],
    })),
  };
  const known = await readRecordName(jobFolder);
  const file = join(home, 'undo', known || createEntryName('.json', ID_BYTES));
  try {
    if (known === '') await replaceFileAtomically(join(jobFolder, RECORD_NAME_FILE), basename(file));
    await replaceFileAtomically(file, JSON.stringify(record));
  } catch {
    return undefined;
  }
  if (isDone) await pruneTrash(dirname(file), [file]);
  return toId(file);
}

/** Deletes the record of a job that has left no archive. */
export async function removeUndoRecord(home: string, jobFolder: string): Promise<void> {
  const name = await readRecordName(jobFolder);
  if (name !== '') await rm(join(home, 'undo', name)).catch(() => undefined);
}

/**
 * Returns the recorded jobs, newest first. Damaged records are omitted.
 *
 * @throws UsageError StoreFailed if a newer release wrote the record with the ID `wanted`.
 */
export async function listArchivedJobs(home: string, wanted?: string): Promise<ArchivedJob[]> {
  const found: Omit<ArchivedJob, 'file'>[] = [];
  for (const name of await readdir(join(home, 'undo')).catch(() => [])) {
    const id = toId(name);
    if (id === undefined) continue;
    const recordFile = join(home, 'undo', name);
    const text = await readText(recordFile);
    try {
      found.push({ id, recordFile, record: v.parse(UndoRecord, JSON.parse(text)) });
    } catch {
      const newerFile = id === wanted ? describeNewerFile(recordFile, readJsonVersion(text), VERSION) : null;
      if (newerFile !== null) throw new UsageError('StoreFailed', newerFile);
    }
  }
  const jobs: ArchivedJob[] = [];
  // A script may delete its --archive file and use the name again, which then belongs to the newest job.
  const taken = new Set<string>();
  for (const job of found.sort((a, b) => b.record.atMs - a.record.atMs)) {
    jobs.push({ ...job, file: taken.has(job.record.archive) ? null : await findArchive(job.record) });
    taken.add(job.record.archive);
  }
  return jobs;
}

async function findArchive({ archive, bytes }: UndoRecord): Promise<string | null> {
  if (bytes !== undefined) return (await readSize(archive)) === bytes ? archive : null;
  for (const file of [getPartialExportPath(archive), archive]) if (await readSize(file)) return file;
  return null;
}

/**
 * Runs an undo, and records its outcome. An unfinished job loses its progress before the first write, because resuming
 * it would skip the reverted znodes.
 *
 * @param undo Calls `begin` before it writes, and returns the exit code.
 * @throws UsageError AlreadyRunning
 */
export async function trackUndo(
  home: string,
  { id, record, recordFile }: ArchivedJob,
  undo: (target: { fingerprint: EnsembleFingerprint | undefined; begin: () => Promise<void> }) => Promise<number>,
): Promise<number> {
  const folder = join(home, 'transfers', basename(record.job));
  const lock = (await readUndoId(folder)) === id ? await acquireInstanceLock(folder) : undefined;
  if (lock === null) throw new UsageError('AlreadyRunning', `the ${record.kind} ${id} is still running. Stop it first`);
  const fingerprint = record.fingerprint ?? (lock && (await loadJobFingerprint(folder)));
  const mark = (state: UndoRecord['state']) => replaceFileAtomically(recordFile, JSON.stringify({ ...record, state }));
  let hasBegun = false;
  const begin = async (): Promise<void> => {
    if (lock !== undefined && !hasBegun) await rm(folder, { recursive: true, force: true });
    hasBegun = true;
  };
  try {
    const exitCode = await undo({ fingerprint, begin });
    if (hasBegun) await mark(exitCode === 0 ? 'undone' : 'partly');
    return exitCode;
  } finally {
    await lock?.release();
  }
}
