/**
 * Gives an import or a copy an archive in the trash, if the user has named none. A job that deletes needs its archive.
 * Any other continues with a warning if the archive cannot be written.
 */

import { lstat, readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { toSingleLine } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { planLogRestart, resetLoggedArchive, type RestartedLog } from '#core/transfer/job-log.ts';
import type { ExportOutput } from '#core/transfer/ports.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { replaceFileAtomically } from '#platform/files/json-file-store.ts';
import { renameWithRetry } from '#platform/files/rename.ts';
import { pruneTrash, toWritesArchivePath, Trash } from '#platform/files/trash.ts';
import { getPartialExportPath } from '#platform/transfer/export-output.ts';
import { createArchiveOutput, getArchiveFile } from './archive.ts';
import { isTargetReplaced } from './bind-ensembles.ts';
import type { TransferJobFolder } from './job-folder.ts';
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
  { command, dataDirectory, stderr }: { command: TransferCommand; dataDirectory: string; stderr: Print },
  folder: TransferJobFolder,
): Promise<TransferCommand> {
  const { task, settings } = command;
  if ((task.verb !== 'import' && task.verb !== 'copy') || task.archive !== undefined) return command;
  const pathFile = getPathFile(folder);
  try {
    if ((await folder.log.size()) === 0) {
      await rm(pathFile, { force: true });
      if (settings.noArchive) return command;
      const file = await new Trash(dataDirectory).chooseArchiveFile();
      await replaceFileAtomically(pathFile, task.removeExtra ? file : toWritesArchivePath(file));
    }
  } catch (error) {
    if (task.removeExtra) throw toFileError(pathFile, error);
    warnAboutArchive(stderr, toFileError(pathFile, error));
  }
  const archive = await readStoredPath(folder);
  if (archive === null) return command;
  if (!task.removeExtra) await replaceLostArchive(folder, archive, stderr);
  return { ...command, task: { ...task, archive }, hasAutomaticArchive: true };
}

/** The interrupted run may have given up its archive on a full disk, which must not prevent resuming. */
async function replaceLostArchive({ log }: TransferJobFolder, archive: string, stderr: Print): Promise<void> {
  if ((await lstat(getPartialExportPath(archive)).catch(() => null)) !== null) return;
  if (!(await planLogRestart(log).catch(() => null))?.archiveBytes) return;
  await resetLoggedArchive(log);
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
  const isUsable =
    !settings.noArchive &&
    !folder.isRouteUnknown &&
    (await hasBytes(file, restart.archiveBytes).catch(() => false)) &&
    !(await isTargetReplaced(sides, task.to, folder.folder));
  return isUsable ? restart : { ...restart, lines: [] };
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
  if (!hasAutomaticArchive || ('removeExtra' in task && task.removeExtra)) return output;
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

/**
 * Returns the command with the final name of its archive, or null if there is nothing to undo. Only an archive that
 * stays displaces other entries of the trash.
 *
 * @param hadEarlierRun If true, the job's counts may miss some writes.
 */
export async function settleAutomaticArchive(
  command: TransferCommand,
  { state, progress: { counts } }: JobResult,
  hadEarlierRun: boolean,
): Promise<TransferCommand | null> {
  const { task, hasAutomaticArchive } = command;
  if (!hasAutomaticArchive || !('to' in task) || task.archive === undefined) return command;
  let { archive } = task;
  if (state === 'done' && (await lstat(archive).catch(() => null)) === null) return null;
  if (state === 'done' && !hadEarlierRun && counts.remove === 0) {
    // A failed update may have written either the data or the ACL.
    if (counts.create + counts.change + counts.fail === 0) {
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
