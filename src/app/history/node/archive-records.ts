/** Reads the undo records of the commands' jobs, and presents each as an operation of the history. */

import { readdir, readFile, rm, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import * as v from 'valibot';
import { readJsonVersion } from '#core/base/json-version.ts';
import { tryParseConnectString } from '#core/model/connect-string.ts';
import { UsageError } from '#core/model/errors.ts';
import { describeNewerFile } from '#core/model/stored-version.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { isTrashEntry } from '#platform/files/trash.ts';
import { getPartialExportPath } from '#platform/transfer/export-output.ts';
import { createPlainTcpAccessSettings } from '../../connections/contract/access.ts';
import type { EnsembleTarget } from '../../connections/contract/target.ts';
import { readProfiles } from '../../connections/service/profiles/profiles-service.ts';
import type { ConnectionProfile } from '../../connections/contract/connections.ts';
import { getQualifiedProfileName } from '../../connections/contract/profile-name.ts';
import { createTarget } from '../../connections/service/target.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import type { ArchivedChanges } from '../../shared/service/ports.ts';
import type { HistoryOperation } from '../contract/history.ts';
import { createHistoryLocks, listHistoryHomes } from './history-folders.ts';
import { ListedRecord, RECORD_VERSION, type ListedStep, type RecordedJob } from './recorded-job.ts';

export const toRecordId = (name: string): string | undefined => /-([\da-f]{8})\.json$/.exec(name)?.[1];
export const listRecordNames = (home: string): Promise<string[]> => readdir(join(home, 'undo')).catch(() => []);
const readSize = async (file: string): Promise<number | undefined> => (await stat(file).catch(() => null))?.size;

/**
 * Returns null for a damaged record.
 *
 * @throws UsageError StoreFailed if the record is wanted, and a newer release wrote it.
 */
export async function readRecord<Record extends ListedRecord>(
  schema: v.GenericSchema<unknown, Record>,
  home: string,
  name: string,
  isWanted = false,
): Promise<Omit<RecordedJob<Record>, 'file'> | null> {
  const id = toRecordId(name);
  if (id === undefined) return null;
  const recordFile = join(home, 'undo', name);
  const text = await readFile(recordFile, 'utf8').catch(() => '');
  try {
    return { id, home, recordFile, record: v.parse(schema, JSON.parse(text)) };
  } catch {
    const newerFile = isWanted ? describeNewerFile(recordFile, readJsonVersion(text), RECORD_VERSION) : null;
    if (newerFile !== null) throw new UsageError('StoreFailed', newerFile);
    return null;
  }
}

/** Returns the recorded jobs, newest first. Damaged records are omitted. */
export async function listRecordedJobs<Record extends ListedRecord>(
  schema: v.GenericSchema<unknown, Record>,
  home: string,
): Promise<RecordedJob<Record>[]> {
  const found: Omit<RecordedJob<Record>, 'file'>[] = [];
  for (const name of await listRecordNames(home)) {
    const job = await readRecord(schema, home, name);
    if (job !== null) found.push(job);
  }
  const jobs: RecordedJob<Record>[] = [];
  // A script may delete its --archive file and use the name again, which then belongs to the newest job.
  const taken = new Set<string>();
  for (const job of found.sort((a, b) => b.record.atMs - a.record.atMs)) {
    jobs.push({ ...job, file: taken.has(job.record.archive) ? null : await findArchive(job.record) });
    taken.add(job.record.archive);
  }
  return jobs;
}

export async function findArchive({ archive, bytes }: ListedRecord): Promise<string | null> {
  if (bytes !== undefined) return (await readSize(archive)) === bytes ? archive : null;
  for (const file of [getPartialExportPath(archive), archive]) if (await readSize(file)) return file;
  return null;
}

export function createArchivedChanges(dataDirectory: string): ArchivedChanges {
  async function listJobs(): Promise<RecordedJob[]> {
    const homes = await listHistoryHomes(dataDirectory);
    const jobs = await Promise.all(homes.map((home) => listRecordedJobs(ListedRecord, home)));
    return jobs.flat().sort((a, b) => b.record.atMs - a.record.atMs);
  }

  return {
    async list() {
      const jobs = await listJobs();
      const profiles = await readProfiles(createJsonFileStore(join(dataDirectory, 'profiles.json'))).catch(() => []);
      return jobs.flatMap((job) => (job.file === null ? [] : toOperation(job, job.file, profiles)));
    },
    async *listRecreations(scope) {
      const { listArchivedRecreations } = await import('./archived-recreations.ts');
      yield* listArchivedRecreations(await listJobs(), scope);
    },
    async readRevision() {
      const folders = (await listHistoryHomes(dataDirectory)).flatMap((home) => [
        join(home, 'undo'),
        join(home, 'trash'),
      ]);
      const stats = await Promise.all(folders.map((folder) => stat(folder).catch(() => null)));
      return stats.map((each) => each?.mtimeMs).join();
    },
    async forget(operationIds) {
      const wanted = operationIds && new Set(operationIds);
      for (const job of await listJobs()) if (wanted?.has(job.id) ?? true) await forgetJob(job);
    },
  };
}

/** A user's `--archive FILE` stays, and so does a job that is running or can be resumed. */
async function forgetJob({ id, home, recordFile, record, file }: RecordedJob): Promise<void> {
  const jobFolder = join(home, 'transfers', basename(record.job));
  if (record.state === 'unfinished' && (await readJobRecordName(jobFolder)) === basename(recordFile)) return;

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

/** The file in a job folder that has the name of the job's record. */
export const RECORD_NAME_FILE = 'undo-record';

export const readJobRecordName = (jobFolder: string): Promise<string> =>
  readFile(join(jobFolder, RECORD_NAME_FILE), 'utf8').catch(() => '');

function toOperation(
  { id, record }: RecordedJob,
  file: string,
  profiles: readonly ConnectionProfile[],
): HistoryOperation {
  const { atMs, kind, ensemble, path, state, isPartial, together, undoes, steps } = record;
  const profile = findProfile(steps.at(-1), profiles);
  const target = findTarget(steps.at(-1));
  return {
    operationId: id,
    atMs,
    ensemble,
    profileId: profile?.id ?? '',
    ...(target && { target }),
    origin: 'command',
    archive: { file, ...(isPartial && { isPartial }), ...(together && { together }) },
    ...(kind === 'delete' || kind === 'undo' ? { kind } : { kind: 'transfer', job: kind }),
    path,
    ...(together?.[0] !== undefined && { jobId: together[0] }),
    ...(undoes && { undoes: undoes.id }),
    nodes: 0,
    bytes: 0,
    state: state === 'unfinished' ? 'kept' : state,
  };
}

function findProfile(
  step: ListedStep | undefined,
  profiles: readonly ConnectionProfile[],
): ConnectionProfile | undefined {
  const at = step?.options.indexOf('--connection') ?? -1;
  const name = at < 0 ? undefined : step?.options[at + 1]?.toLowerCase();
  return profiles.find((each) => [each.name, getQualifiedProfileName(each)].some((own) => own.toLowerCase() === name));
}

/** Behind a tunnel, the same address may be another ensemble, so only a direct route gives a target. */
function findTarget(step: ListedStep | undefined): EnsembleTarget | undefined {
  const [connect] = step?.connect ?? [];
  if (connect === undefined || step?.network !== undefined) return undefined;
  const parsed = tryParseConnectString(connect);
  return parsed.ok ? createTarget(parsed.target, createPlainTcpAccessSettings()) : undefined;
}
