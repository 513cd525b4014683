/** Reads and updates the undo records of the commands' jobs. */

import { readdir, readFile, rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import * as v from 'valibot';
import { readJsonVersion } from '#core/base/json-version.ts';
import { UsageError } from '#core/model/errors.ts';
import { describeNewerFile } from '#core/model/stored-version.ts';
import { mapWithConcurrency } from '#core/tasks/pool.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { acquireInstanceLock } from '#platform/files/instance-lock.ts';
import { replaceFileAtomically } from '#platform/files/replace-file.ts';
import { isTrashEntry } from '#platform/files/trash.ts';
import { getPartialExportPath } from '#platform/transfer/export-output.ts';
import { EnsembleFingerprint } from '../../connections/contract/target.ts';
import type { ArchiveClaim } from '../contract/stored-changes.ts';
import { createHistoryLocks } from './history-folders.ts';
import { RECORD_VERSION, UndoRecord, type RecordedJob, type RecordedState } from './recorded-job.ts';

/** The file in a job folder that has the name of the job's record. */
export const RECORD_NAME_FILE = 'undo-record';
export const JOB_LOG_FILE = 'job.log';
/** A frequent script leaves thousands of records, and each file operation waits for another thread. */
const MAX_CONCURRENT_READS = 32;

export const readJobRecordName = (jobFolder: string): Promise<string> =>
  readFile(join(jobFolder, RECORD_NAME_FILE), 'utf8').catch(() => '');

export const toRecordId = (name: string): string | undefined => /-([\da-f]{8})\.json$/.exec(name)?.[1];
const listRecordNames = (home: string): Promise<string[]> => readdir(join(home, 'undo')).catch(() => []);
const readSize = async (file: string): Promise<number | undefined> => (await stat(file).catch(() => null))?.size;

/** Returns undefined if the job folder has no fingerprint of that side's ensemble. */
export const loadJobFingerprint = (jobFolder: string, side = 'to'): Promise<EnsembleFingerprint | undefined> =>
  readFile(join(jobFolder, `fingerprint-${side}.json`), 'utf8')
    .then((text) => v.parse(EnsembleFingerprint, JSON.parse(text)))
    .catch(() => undefined);

/** A record has the absolute path of its archive, but CI may restore the data folder at another path. */
async function relocateArchive(home: string, record: UndoRecord): Promise<UndoRecord> {
  const archive = resolve(home, 'trash', basename(record.archive));
  if (archive === record.archive || !isTrashEntry(archive)) return record;

  // A resumed job writes to the recorded path, so the copy of an unfinished archive may be outdated.
  if (record.bytes === undefined && (await findArchive(record)) !== null) return record;

  const relocated = { ...record, archive };
  return (await findArchive(relocated)) === null ? record : relocated;
}

/**
 * Returns null for a damaged record.
 *
 * @throws UsageError StoreFailed if the record is wanted, and a newer release wrote it.
 */
async function readRecord(home: string, name: string, isWanted = false): Promise<Omit<RecordedJob, 'file'> | null> {
  const id = toRecordId(name);
  if (id === undefined) return null;
  const recordFile = join(home, 'undo', name);
  const text = await readFile(recordFile, 'utf8').catch(() => '');
  try {
    return { id, home, recordFile, record: await relocateArchive(home, v.parse(UndoRecord, JSON.parse(text))) };
  } catch {
    const newerFile = isWanted ? describeNewerFile(recordFile, readJsonVersion(text), RECORD_VERSION) : null;
    if (newerFile !== null) throw new UsageError('StoreFailed', newerFile);
    return null;
  }
}

async function readJob(home: string, name: string): Promise<RecordedJob | null> {
  const job = await readRecord(home, name);
  return job && { ...job, file: await findArchive(job.record) };
}

/** Returns the recorded jobs, newest first. Damaged records are omitted. */
export async function listArchivedJobs(home: string): Promise<RecordedJob[]> {
  const names = await listRecordNames(home);
  const read = await mapWithConcurrency(names, MAX_CONCURRENT_READS, undefined, (name) => readJob(home, name));
  const found = read.filter((job) => job !== null);

  const jobs: RecordedJob[] = [];
  // A script may delete its --archive file and use the name again, which then belongs to the newest job.
  const taken = new Set<string>();
  for (const job of found.sort((a, b) => b.record.atMs - a.record.atMs)) {
    jobs.push(taken.has(job.record.archive) ? { ...job, file: null, isSuperseded: true } : job);
    taken.add(job.record.archive);
  }
  return jobs;
}

/**
 * Finds one job. It reads the other records only if the job's `--archive` file may be that of a later job.
 *
 * @throws UsageError StoreFailed if a newer release wrote the record.
 */
export async function findArchivedJob(home: string, id: string): Promise<RecordedJob | undefined> {
  const name = (await listRecordNames(home)).find((each) => each.endsWith(`-${id}.json`));
  const job = name === undefined ? null : await readRecord(home, name, true);
  if (job?.id !== id) return undefined;
  const { archive, modifiedMs } = job.record;
  const file = await findArchive(job.record);
  const isUntouched = modifiedMs !== undefined && (await stat(archive).catch(() => null))?.mtimeMs === modifiedMs;
  if (file === null || isUntouched || isTrashEntry(archive)) return { ...job, file };
  return (await listArchivedJobs(home)).find((each) => each.id === id);
}

export async function findArchive({ archive, bytes }: UndoRecord): Promise<string | null> {
  if (bytes !== undefined) return (await readSize(archive)) === bytes ? archive : null;
  for (const file of [getPartialExportPath(archive), archive]) if (await readSize(file)) return file;
  return null;
}

export async function setStepStates({ home, recordFile }: RecordedJob, steps: readonly number[], state: RecordedState) {
  const record = (await readRecord(home, basename(recordFile)))?.record;
  if (record === undefined) return;

  const stepStates = record.steps.map((_step, at) =>
    steps.includes(at) ? state : (record.stepStates?.[at] ?? record.state),
  );
  const updated = { ...record, stepStates, state: stepStates.every((each) => each === state) ? state : 'partly' };
  await replaceFileAtomically(recordFile, JSON.stringify(updated));
}

/** Returns the folder from which the job can be resumed, or null if there is none. */
export async function findJobFolder({ home, record, recordFile }: RecordedJob): Promise<string | null> {
  const folder = join(home, 'transfers', basename(record.job));
  return (await readJobRecordName(folder)) === basename(recordFile) ? folder : null;
}

/** See `ArchivedOperation.claim`. */
export async function claimJob(job: RecordedJob): Promise<ArchiveClaim | null> {
  const lock = await createHistoryLocks(job.home).acquire(job.id);
  if (lock === null) return null;

  const claim = await claimJobFolder(await findJobFolder(job)).catch(async (error: unknown) => {
    await lock.release();
    throw toFileError(job.record.job, error);
  });
  if (claim === null) await lock.release();
  return claim && { release: (endsJob) => claim.release(endsJob).finally(() => lock.release()) };
}

/** The job's progress is set aside first, so that it cannot be resumed after the undo has been killed. */
async function claimJobFolder(folder: string | null): Promise<ArchiveClaim | null> {
  if (folder === null) return { release: () => Promise.resolve() };
  const lock = await acquireInstanceLock(folder);
  if (lock === null) return null;

  const files = [RECORD_NAME_FILE, JOB_LOG_FILE].map((name) => join(folder, name));
  for (const file of files) await rename(file, `${file}.undoing`).catch(() => rm(file, { force: true }));
  return {
    async release(endsJob) {
      if (endsJob) await rm(folder, { recursive: true, force: true }).catch(() => undefined);
      else for (const file of files.toReversed()) await rename(`${file}.undoing`, file).catch(() => undefined);
      await lock.release();
    },
  };
}

/** A user's `--archive FILE` stays, and so does a job that is running or can be resumed. */
export async function forgetJob(job: RecordedJob): Promise<void> {
  const { id, home, recordFile, record, file } = job;
  if (record.state === 'unfinished' && (await findJobFolder(job)) !== null) return;

  const lock = await createHistoryLocks(home).acquire(id);
  if (lock === null) return;
  try {
    const isAutomatic = isTrashEntry(record.archive) && dirname(record.archive) === resolve(home, 'trash');
    if (isAutomatic && file !== null) await rm(file, { force: true });
    await rm(recordFile, { force: true });
  } catch (error) {
    throw toFileError(recordFile, error);
  } finally {
    await lock.release();
  }
}
