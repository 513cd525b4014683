/**
 * Gives a job that writes znodes an archive in the trash, if the user has named none. The job stops if that archive
 * cannot be written, unless it can only create znodes.
 */

import { lstat, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { loadJobFingerprint } from '#app/history/node/archive-records.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { planLogRestart, setLoggedArchiveSize } from '#core/transfer/job-log.ts';
import { policyAllowsRemoval } from '#core/transfer/options.ts';
import type { ExportOutput } from '#core/transfer/ports.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { replaceFileAtomically } from '#platform/files/replace-file.ts';
import { renameWithRetry } from '#platform/files/rename.ts';
import { pruneTrash, toSubtreeArchivePath, toWritesArchivePath, Trash } from '#platform/files/trash.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { getPartialExportPath } from '#platform/transfer/export-output.ts';
import { STANDARD_STREAM_ARGUMENT } from '#platform/transfer/standard-streams.ts';
import { createArchiveOutput, getArchiveFile } from './archive.ts';
import { isTargetReplaced } from './bind-ensembles.ts';
import { markJobEnds, openEarlierJobFolder, type TransferJobFolder } from './job-folder.ts';
import type { TransferCommand, TransferOperationAndOperands } from './parsed-command.ts';
import type { TransferSourceAndTarget } from './transfer-sides.ts';
import { detachUndoRecord, readUndoId } from './undo-records.ts';

type Print = (text: string) => void;

const getPathFile = ({ folder }: TransferJobFolder): string => join(folder, 'archive-path');
const readStoredPath = (folder: TransferJobFolder) => readFile(getPathFile(folder), 'utf8').catch(() => null);

/** This file exists if the archive lacks changes of an interrupted run. */
const getGapFile = ({ folder }: TransferJobFolder): string => join(folder, 'archive-gap');

const removesSubtree = (task: TransferOperationAndOperands): boolean =>
  task.verb === 'move' || (task.verb === 'delete' && task.isLeaf !== true);
const copiesWithoutDeleting = (task: TransferOperationAndOperands): boolean =>
  (task.verb === 'import' || task.verb === 'copy') && !task.removeExtra && task.trimLists !== true;
const onlyCreates = (task: TransferOperationAndOperands): boolean =>
  copiesWithoutDeleting(task) && 'policy' in task && !policyAllowsRemoval(task.policy);

/** Whether only the plan can show that an import deletes znodes, namely the leftover items of lists. */
const mayTrimByDefault = (task: TransferOperationAndOperands): boolean =>
  task.verb === 'import' &&
  task.from.config !== undefined &&
  task.policy === 'overwrite' &&
  task.trimLists === undefined;

function toArchivePath(task: TransferOperationAndOperands, file: string): string {
  if (removesSubtree(task)) return toSubtreeArchivePath(file);
  return copiesWithoutDeleting(task) && !mayTrimByDefault(task) ? toWritesArchivePath(file) : file;
}

function warnAboutArchive(stderr: Print, error: unknown): void {
  if (!(error instanceof UsageError)) throw error;
  stderr(
    `zooscope: warning: continuing without an archive, so this job cannot be undone: ${toSingleLine(error.message)}\n`,
  );
}

/** Returns the command with its archive. A job that continues a log uses the archive of that log, or none. */
export async function addAutomaticArchive(
  sides: TransferSourceAndTarget,
  { stderr }: { stderr: Print },
  folder: TransferJobFolder,
): Promise<TransferCommand> {
  const { command } = sides;
  const { task, settings } = command;
  if (task.verb === 'export' || task.verb === 'diff' || getArchiveFile(task) !== null) return command;

  const pathFile = getPathFile(folder);
  const hasEarlierRun = (await folder.log.size()) > 0;

  try {
    if (!hasEarlierRun) {
      for (const file of [pathFile, getGapFile(folder)]) await rm(file, { force: true });
      if (settings.noArchive) return command;
      await markJobEnds(folder, command);
      const file = await new Trash(folder.home).chooseArchiveFile();
      await replaceFileAtomically(pathFile, toArchivePath(task, file));
    }
  } catch (error) {
    if (!onlyCreates(task)) throw toFileError(pathFile, error);
    warnAboutArchive(stderr, toFileError(pathFile, error));
  }

  const archive = await readStoredPath(folder);
  if (archive === null) return command;
  if (copiesWithoutDeleting(task)) await replaceLostArchive(folder, archive, stderr);
  if (removesSubtree(task) && (await replaceLostArchive(folder, archive, stderr)))
    await writeFile(getGapFile(folder), 'failed');

  const archived = { ...command, task: { ...task, archive }, hasAutomaticArchive: true, hasEarlierRun } as const;
  return (await lstat(getGapFile(folder)).catch(() => null)) === null
    ? archived
    : { ...archived, hasPartialArchive: true };
}

/**
 * After an interruption or a conflict, users often correct the input or add an option, which makes it another job. That
 * job ends the earlier one. It never continues its archive, because other clients may rely on those writes by now.
 */
export async function abandonEarlierJob(
  folder: TransferJobFolder,
  command: TransferCommand,
  stderr: Print,
): Promise<void> {
  const earlier = await openEarlierJobFolder(folder, command);
  if (earlier === null) return;
  await nameAbandonedArchive(earlier, stderr);
  await earlier.release(false);
}

async function nameAbandonedArchive(folder: TransferJobFolder, stderr: Print): Promise<void> {
  const archive = await readStoredPath(folder);
  const file = archive === null ? null : getPartialExportPath(archive);
  if (file === null || !(await lstat(file).catch(() => null))?.size) return;
  const id = await readUndoId(folder.folder);
  stderr(
    `zooscope: undoing this run keeps the writes of an earlier, unfinished one, which has its own archive${id === undefined ? '' : ` (undo ID ${id})`}: ${file}\n`,
  );
}

/**
 * The interrupted run may have given up its archive on a full disk, which must not prevent resuming.
 *
 * @returns Whether the job starts a new archive.
 */
async function replaceLostArchive({ log }: TransferJobFolder, archive: string, stderr: Print): Promise<boolean> {
  if ((await lstat(getPartialExportPath(archive)).catch(() => null)) !== null) return false;
  if (!(await planLogRestart(log).catch(() => null))?.archiveBytes) return false;
  await setLoggedArchiveSize(log, 0);
  stderr('zooscope: warning: the interrupted run has left no archive, so only the remaining writes can be undone\n');
  return true;
}

/**
 * Makes an interrupted job start over. Only `--restart` with unchanged input appends to the job's archive, so that one
 * command undoes both runs.
 *
 * @throws UsageError Interrupted if the job has made progress, and the user has not asked to drop it.
 */
export async function restartJob(
  sides: TransferSourceAndTarget,
  folder: TransferJobFolder,
  stderr: Print,
): Promise<void> {
  const file = await readStoredPath(folder);
  const restart = file === null ? null : await planLogRestart(folder.log).catch(() => null);
  // An automatic archive alone must not make a script need --resume.
  if (sides.command.settings.resume === 'none' && restart?.dropsProgress !== false)
    throw new UsageError(
      'Interrupted',
      'an earlier run of this command was interrupted. Use --resume to continue, or --restart to start over',
    );
  if (file !== null && restart !== null && (await canContinueArchive(sides, folder, file, restart.archiveBytes)))
    return folder.log.replace(restart.lines);
  await nameAbandonedArchive(folder, stderr);
  await detachUndoRecord(folder.folder);
  await folder.log.replace([]);
}

async function canContinueArchive(
  sides: TransferSourceAndTarget,
  folder: TransferJobFolder,
  file: string,
  bytes: number,
): Promise<boolean> {
  const { task, settings } = sides.command;
  return (
    task.verb === 'import' &&
    settings.resume === 'restart' &&
    !settings.noArchive &&
    !folder.isRouteUnknown &&
    (await isInputUnchanged(task.from.file, folder).catch(() => false)) &&
    (await hasBytes(file, bytes).catch(() => false)) &&
    // The job reports a connection error itself.
    !(await isTargetReplaced(sides, task.to, await loadJobFingerprint(folder.folder)).catch(() => false))
  );
}

/** A job's name does not cover the files inside a folder. A pipe, like a live source, cannot be shown to be unchanged. */
async function isInputUnchanged(input: string, folder: TransferJobFolder): Promise<boolean> {
  if (input === STANDARD_STREAM_ARGUMENT) return false;
  const startedMs = (await stat(getPathFile(folder))).mtimeMs;
  const root = await stat(input);
  if (!root.isDirectory()) return root.isFile() && root.ctimeMs <= startedMs;
  for (const name of ['', ...(await readdir(input, { recursive: true }))])
    if ((await stat(join(input, name))).ctimeMs > startedMs) return false;
  return true;
}

async function hasBytes(archive: string, bytes: number): Promise<boolean> {
  let read = 0;
  for await (const { length } of createArchiveOutput(archive).readPartial()) if ((read += length) >= bytes) return true;
  return false;
}

export function createWriteArchiveOutput(
  { task, hasAutomaticArchive }: TransferCommand,
  stderr: Print,
): ExportOutput | undefined {
  const file = getArchiveFile(task);
  if (file === null) return undefined;
  const output = createArchiveOutput(file);
  // Any other archive may hold the only copy of deleted or overwritten values.
  if (!hasAutomaticArchive || !onlyCreates(task)) return output;
  let hasFailed = false;
  const attempt = async (step: () => Promise<void>): Promise<void> => {
    if (hasFailed) return;
    await step().catch(async (error: unknown) => {
      hasFailed = true;
      await output.close();
      // The disk may be full, and the job's log needs room too.
      await rm(getPartialExportPath(file), { force: true }).catch(() => undefined);
      if (!(error instanceof UsageError)) throw error;
      warnAboutArchive(stderr, new UsageError(error.code, `cannot write ${file}. Check the free space`));
    });
  };
  return {
    name: output.name,
    readPartial: () => output.readPartial(),
    begin: (bytes) => attempt(() => output.begin(bytes)),
    write: (lines) => attempt(() => output.write(lines)),
    checkpoint: () => attempt(() => output.checkpoint()),
    finish: () => attempt(() => output.finish()),
    close: () => output.close(),
  };
}

/** Whether a complete archive has a line between its header and its trailer. */
async function hasRecords(archive: string): Promise<boolean> {
  let lines = 0;
  for await (const chunk of createFileExportInput(archive).chunks())
    if ((lines += chunk.filter((byte) => byte === 0x0a).length) > 2) return true;
  return false;
}

/**
 * Returns the command with the final name of its archive, or null if there is nothing to undo. Only an archive that
 * stays displaces other entries of the trash.
 */
export async function settleAutomaticArchive(
  command: TransferCommand,
  { state, failure, createdParents, progress: { counts } }: JobResult,
): Promise<TransferCommand | null> {
  const { task, hasAutomaticArchive, hasEarlierRun } = command;
  if (!hasAutomaticArchive || task.verb === 'export' || task.verb === 'diff' || task.archive === undefined)
    return command;
  let { archive } = task;
  // A job saves its znodes before it sends its one transaction.
  const isUnapplied = failure?.code === 'NothingWritten' || failure?.code === 'PlanIncomplete';
  if (isUnapplied && !hasEarlierRun && createdParents === undefined) {
    await rm(getPartialExportPath(archive), { force: true }).catch(() => undefined);
    return null;
  }
  if (state === 'done' && (await lstat(archive).catch(() => null)) === null) return null;
  if (state === 'done' && !hasEarlierRun && counts.remove === 0) {
    // A failed update may have written either the data or the ACL.
    if (counts.create + counts.change === 0 && !(counts.fail > 0 && (await hasRecords(archive).catch(() => true)))) {
      await rm(archive, { force: true }).catch(() => undefined);
      return null;
    }
    const renamed = removesSubtree(task) ? archive : toWritesArchivePath(archive);
    if (renamed !== archive && (await renameWithRetry(archive, renamed).catch(() => false)) !== false)
      archive = renamed;
  }
  // The source may be an archive from the trash, which the user is restoring.
  const source = task.verb === 'import' ? [task.from.file] : [];
  await pruneTrash(dirname(archive), [archive, getPartialExportPath(archive), ...source]);
  return { ...command, task: { ...task, archive } };
}
