/**
 * Gives each archive an ID for `zooscope undo`. A record names the archive and how the job has connected, and has
 * neither values nor credentials. It is written before the job starts, so that a killed job is listed too. The records
 * expire like the entries of the trash.
 */

import { rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import {
  loadJobFingerprint,
  readJobRecordName,
  RECORD_NAME_FILE,
  toRecordId,
} from '#app/history/node/archive-records.ts';
import { RECORD_VERSION, type RecordedStep, type UndoRecord } from '#app/history/node/recorded-job.ts';
import { toConnectOptions } from '#app/connections/cli/access/access-options.ts';
import type { OperationOutcome } from '#app/history/contract/history.ts';
import { findCommonAncestor } from '#core/model/znode-path.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { replaceFileAtomically } from '#platform/files/replace-file.ts';
import { createEntryName, pruneTrash } from '#platform/files/trash.ts';
import { getArchiveFile, listRestoreSteps, mayLackTrailer } from './archive.ts';
import type { JobResultTracker } from './job-results.ts';
import type { TransferCommand } from './parsed-command.ts';

const ID_BYTES = 4;

export interface JobEnd {
  readonly result: JobResult;
  readonly exitCode: number;
  readonly tracker: JobResultTracker;
}

export const readUndoId = async (jobFolder: string): Promise<string | undefined> =>
  toRecordId(await readJobRecordName(jobFolder));

/** Keeps the record of a job that starts over, so that its next run gets another ID. */
export const detachUndoRecord = (jobFolder: string): Promise<void> =>
  rm(join(jobFolder, RECORD_NAME_FILE), { force: true });

/**
 * Writes or updates the record of a job. It never rejects, because the archive alone is enough to revert the job.
 *
 * @param end Undefined before the job starts.
 * @returns The ID, or undefined if there is no record.
 */
export async function saveUndoRecord(
  home: string,
  jobFolder: string,
  command: TransferCommand,
  end?: JobEnd,
): Promise<string | undefined> {
  const { task } = command;
  const result = end?.result;
  const archive = getArchiveFile(task);
  if (archive === null || task.verb === 'export' || task.verb === 'diff') return undefined;

  const { connect, path } = task.verb === 'delete' ? task.at : task.to;
  const isDone = result?.state === 'done';
  const stats = isDone ? await stat(archive).catch(() => null) : null;
  const record: UndoRecord = {
    version: RECORD_VERSION,
    atMs: Date.now(),
    kind: task.verb,
    ensemble: connect,
    path,
    createdParent: result?.createdParents?.length ? findCommonAncestor(result.createdParents) : undefined,
    state: isDone ? 'done' : 'unfinished',
    outcome: end && toOutcome(command, end),
    archive,
    bytes: stats?.size,
    modifiedMs: stats?.mtimeMs,
    ...(command.hasPartialArchive && { isPartial: true }),
    ...(result?.atomicity === 'atomic' && { atomic: true }),
    job: basename(jobFolder),
    fingerprint: 'where' in task ? await loadJobFingerprint(jobFolder) : undefined,
    steps: listRecordedSteps(command, result),
    moveTarget: findPartialMoveTarget(command),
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

function toOutcome(command: TransferCommand, { result, exitCode, tracker }: JobEnd): OperationOutcome {
  const isIncomplete = exitCode !== 0;
  return {
    counts: findCounts(command, result),
    exitCode,
    isIncomplete,
    failures: isIncomplete ? tracker.failures.summarize() : undefined,
    ...(tracker.hasWrittenNothing(result) && { hasWrittenNothing: true }),
  };
}

/** Returns undefined if the counts may miss some of the archive's writes. */
function findCounts({ hasEarlierRun }: TransferCommand, { state, unknownWrites, progress }: JobResult) {
  const isKnown = state === 'done' || (hasEarlierRun !== true && unknownWrites === undefined);
  return isKnown ? progress.counts : undefined;
}

function listRecordedSteps(command: TransferCommand, result?: JobResult): RecordedStep[] {
  const { settings, networks, targets } = command;
  return listRestoreSteps(command, result).map(({ side, connect: [connect = ''], path }) => ({
    side,
    path,
    connectOptions: toConnectOptions(connect, side === 'FROM' ? settings.accessFrom : settings.accessTo),
    juteMaxBuffer: settings.juteMaxBuffer ?? undefined,
    ...(mayLackTrailer(command, result) && { mayLackTrailer: true }),
    network: networks?.[side === 'FROM' ? 0 : 1],
    target: targets?.[side === 'FROM' ? 0 : 1],
  }));
}

function findPartialMoveTarget({ hasPartialArchive, ...command }: TransferCommand): RecordedStep | undefined {
  if (command.task.verb !== 'move' || !hasPartialArchive) return undefined;
  return listRecordedSteps(command).find(({ side }) => side === 'TO');
}

/** Deletes the record of a job that has left no archive. */
export async function removeUndoRecord(home: string, jobFolder: string): Promise<void> {
  const name = await readJobRecordName(jobFolder);
  if (name !== '') await rm(join(home, 'undo', name)).catch(() => undefined);
}
