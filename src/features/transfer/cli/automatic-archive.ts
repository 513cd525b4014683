/**
 * Gives an import or a copy an archive in the trash, if the user has named none. A job that deletes needs its archive.
 * Any other continues with a warning if the archive cannot be written.
 */

import { lstat, readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { toSingleLine } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { planLogRestart, setLoggedArchiveSize, type RestartedLog } from '#core/transfer/job-log.ts';
import type { ExportOutput } from '#core/transfer/ports.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { replaceFileAtomically } from '#platform/files/json-file-store.ts';
import { renameWithRetry } from '#platform/files/rename.ts';
import { pruneTrash, toDeletionsArchivePath, toWritesArchivePath, Trash } from '#platform/files/trash.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { getPartialExportPath } from '#platform/transfer/export-output.ts';
import { createArchiveOutput, getArchiveFile } from './archive.ts';
import { isTargetReplaced } from './bind-ensembles.ts';
import { openEarlierJobFolder, type TransferJobFolder } from './job-folder.ts';
import type { TransferCommand } from './parsed-command.ts';
import type { TransferSourceAndTarget } from './transfer-sides.ts';

type Print = (text: string) => void;

const getPathFile = ({ folder }: TransferJobFolder): string => join(folder, 'archive-path');
const readStoredPath = (folder: TransferJobFolder) => readFile(getPathFile(folder), 'utf8').catch(() => null);

function warnAboutArchive(stderr: Print, error: unknown): void {
  if (!(error instanceof UsageError)) throw error;
  stderr(
    `zooscope: warning: continuing without an archive, so this job cannot be undone: ${toSingleLine(error.message)}\n`,
  );
}

/** Returns the command with its archive. A job that continues a log uses the archive of that log, or none. */
export async function addAutomaticArchive(
  sides: TransferSourceAndTarget,
  { dataDirectory, stderr }: { dataDirectory: string; stderr: Print },
  folder: TransferJobFolder,
): Promise<TransferCommand> {
  const { command } = sides;
  const { task, settings } = command;
  if ((task.verb !== 'import' && task.verb !== 'copy') || task.archive !== undefined) return command;
  const pathFile = getPathFile(folder);
  let hasEarlierRun = folder.interrupted;
  try {
    if ((await folder.log.size()) === 0) {
      await rm(pathFile, { force: true });
      if (settings.noArchive) return command;
      if (await takeOverEarlierArchive(sides, folder, task.removeExtra)) hasEarlierRun = true;
      else {
        const file = await new Trash(dataDirectory).chooseArchiveFile();
        await replaceFileAtomically(pathFile, task.removeExtra ? file : toWritesArchivePath(file));
      }
    }
  } catch (error) {
    if (task.removeExtra) throw toFileError(pathFile, error);
    warnAboutArchive(stderr, toFileError(pathFile, error));
  }
  const archive = await readStoredPath(folder);
  if (archive === null) return command;
  if (!task.removeExtra) await replaceLostArchive(folder, archive, stderr);
  return { ...command, task: { ...task, archive }, hasAutomaticArchive: true, hasEarlierRun };
}

/**
 * After an interruption or a conflict, users often correct the input or add an option, which makes it another job. That
 * job replaces the earlier one and appends to its archive, so that one command undoes both.
 */
async function takeOverEarlierArchive(
  sides: TransferSourceAndTarget,
  folder: TransferJobFolder,
  deletes: boolean,
): Promise<boolean> {
  const earlier = await openEarlierJobFolder(folder, sides.command);
  if (earlier === null) return false;
  const file = await readStoredPath(earlier);
  const bytes = (await planLogRestart(earlier.log).catch(() => null))?.archiveBytes ?? 0;
  const isUsable = file !== null && bytes > 0 && (await canContinueArchive(sides, earlier, file, bytes));
  // The earlier job goes first, because resuming it would cut off what this one appends.
  await earlier.release(!isUsable);
  if (!isUsable) return false;
  const archive = deletes ? toDeletionsArchivePath(file) : file;
  if (archive !== file) await renameWithRetry(getPartialExportPath(file), getPartialExportPath(archive));
  await replaceFileAtomically(getPathFile(folder), archive);
  await setLoggedArchiveSize(folder.log, bytes);
  return true;
}

/** Whether the job has only inherited an archive so far. Its folder then stays for the next attempt, even if it fails. */
export async function holdsEarlierArchive(folder: TransferJobFolder): Promise<boolean> {
  const restart = await planLogRestart(folder.log).catch(() => null);
  return restart?.dropsProgress === false && (await readStoredPath(folder)) !== null;
}

/** The interrupted run may have given up its archive on a full disk, which must not prevent resuming. */
async function replaceLostArchive({ log }: TransferJobFolder, archive: string, stderr: Print): Promise<void> {
  if ((await lstat(getPartialExportPath(archive)).catch(() => null)) !== null) return;
  if (!(await planLogRestart(log).catch(() => null))?.archiveBytes) return;
  await setLoggedArchiveSize(log, 0);
  stderr('zooscope: warning: the interrupted run has left no archive, so only the remaining writes can be undone\n');
}

/**
 * Lets a job that starts over append to the archive of its interrupted run, so that one command undoes both runs. The
 * result has no lines if that archive is damaged or belongs to another ensemble.
 */
export async function planArchiveRestart(
  sides: TransferSourceAndTarget,
  folder: TransferJobFolder,
): Promise<RestartedLog | null> {
  const { task, settings } = sides.command;
  const file = await readStoredPath(folder);
  if (file === null || !('to' in task)) return null;
  const restart = await planLogRestart(folder.log).catch(() => null);
  if (restart === null || (settings.resume === 'none' && restart.dropsProgress)) return restart;
  return (await canContinueArchive(sides, folder, file, restart.archiveBytes)) ? restart : { ...restart, lines: [] };
}

async function canContinueArchive(
  sides: TransferSourceAndTarget,
  folder: TransferJobFolder,
  file: string,
  bytes: number,
): Promise<boolean> {
  const { task, settings } = sides.command;
  return (
    'to' in task &&
    !settings.noArchive &&
    !folder.isRouteUnknown &&
    (await hasBytes(file, bytes).catch(() => false)) &&
    !(await isTargetReplaced(sides, task.to, folder.folder))
  );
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
  // Any other archive may hold the only copy of deleted znodes, also those of an earlier job.
  if (!hasAutomaticArchive || toWritesArchivePath(file) !== file) return output;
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
  { state, progress: { counts } }: JobResult,
): Promise<TransferCommand | null> {
  const { task, hasAutomaticArchive, hasEarlierRun } = command;
  if (!hasAutomaticArchive || !('to' in task) || task.archive === undefined) return command;
  let { archive } = task;
  if (state === 'done' && (await lstat(archive).catch(() => null)) === null) return null;
  if (state === 'done' && !hasEarlierRun && counts.remove === 0) {
    // A failed update may have written either the data or the ACL.
    if (counts.create + counts.change === 0 && !(counts.fail > 0 && (await hasRecords(archive).catch(() => true)))) {
      await rm(archive, { force: true }).catch(() => undefined);
      return null;
    }
    const renamed = toWritesArchivePath(archive);
    if (renamed !== archive && (await renameWithRetry(archive, renamed).catch(() => false)) !== false)
      archive = renamed;
  }
  // The source may be an archive from the trash, which the user is restoring.
  const source = task.verb === 'import' ? [task.from.file] : [];
  await pruneTrash(dirname(archive), [archive, getPartialExportPath(archive), ...source]);
  return { ...command, task: { ...task, archive } };
}
