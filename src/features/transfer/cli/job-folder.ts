/**
 * Manages the folder in which a transfer command records its progress, so that it can be resumed after an interruption.
 * The folder is in the app's data directory, and its name is derived from the command. A lock on the folder stops two
 * processes from running the same command concurrently. The folder is removed when the command completes.
 */

import { createHash } from 'node:crypto';
import { readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { JOB_LOG_FILE } from '#app/history/node/archive-records.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { describeNewerJobLog, hasLoggedProgress } from '#core/transfer/job-log.ts';
import { UsageError } from '#core/model/errors.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { acquireInstanceLock } from '#platform/files/instance-lock.ts';
import { chooseWritableDirectory, findSubstituteDirectory } from '#platform/files/writable-directory.ts';
import { createAppendOnlyLogFile } from '#platform/transfer/append-log.ts';
import type { AppendOnlyLog } from '#core/transfer/ports.ts';
import type { SubtreeOrExportFileArgument, TransferCommand, TransferOperationAndOperands } from './parsed-command.ts';

/** An empty file in each folder whose name covers the job's whole route. */
const ROUTED_MARK = 'routed';
/** A file with a hash of the job's source and target, without its options and the state of its input. */
const ENDS_FILE = 'ends';

export interface TransferJobFolder {
  /** The data directory, or the substitute that holds the folder. */
  readonly home: string;
  readonly folder: string;
  readonly log: AppendOnlyLog;
  /** Whether the log has entries from an earlier run. */
  readonly interrupted: boolean;
  /** Whether an older release left the folder, which may therefore belong to another route. */
  readonly isRouteUnknown: boolean;
  /** Returns whether the job has recorded any progress. */
  hasProgress(): Promise<boolean>;
  /**
   * Releases the folder's lock.
   *
   * @param keep Whether to keep the folder so that the job can be resumed.
   */
  release(keep: boolean): Promise<void>;
}

/** Like `openTransferJobFolder`, but returns null if an export must run without a folder. */
export async function openJobFolderOrWarn(
  home: string,
  command: TransferCommand,
  warn: (text: string) => void,
): Promise<TransferJobFolder | null> {
  try {
    const chosen = await chooseWritableDirectory(home, 'transfers');
    // An interrupted job must not start over elsewhere.
    const directory = (await findInterruptedJobHome(home, command)) ?? chosen.directory;
    if (directory !== home && chosen.warning !== undefined) warn(chosen.warning);
    const folder = await openTransferJobFolder(directory, command);
    const isVerifiedLater = command.task.verb === 'import' || command.task.verb === 'copy';
    if (folder.isRouteUnknown && command.settings.resume === 'resume' && !isVerifiedLater)
      warn(
        'an older release started this job, and did not record its route. If it used another SSH host or address, run the command again afterwards',
      );
    return folder;
  } catch (error) {
    const failure = toFileError(home, error, 'Set ZOOSCOPE_HOME to a writable folder');
    if (command.task.verb !== 'export' || ['AlreadyRunning', 'StoreFailed'].includes(failure.code)) throw failure;
    warn(`this export cannot be resumed if it is interrupted: ${failure.message}`);
    return null;
  }
}

/**
 * Opens and locks the job folder of a command.
 *
 * @param home The app's data directory (ZOOSCOPE_HOME).
 * @throws UsageError with code AlreadyRunning if the same command is running in another process.
 * @throws UsageError with code StoreFailed if a newer release has started the job.
 * @throws The file system's error if the folder cannot be created.
 */
export async function openTransferJobFolder(home: string, command: TransferCommand): Promise<TransferJobFolder> {
  const current = await getJobFolder(home, command);
  const folder = (await hasLog(current)) ? current : ((await findLegacyFolder(home, command)) ?? current);
  const newerFile = await describeNewerLog(folder);
  if (newerFile !== null) throw new UsageError('StoreFailed', newerFile);
  const lock = await acquireInstanceLock(folder);
  if (lock === null)
    throw new UsageError(
      'AlreadyRunning',
      'the same command is already running in another process. Wait for that process to finish',
    );
  // An older release gave a job through SSH the folder that a direct job has now.
  const isRouteUnknown = await hasLegacyLog(folder);
  if (!isRouteUnknown)
    await writeFile(join(folder, ROUTED_MARK), '', { mode: 0o600 }).catch(async (error: unknown) => {
      await lock.release();
      throw error;
    });
  return toJobFolder(folder, lock, isRouteUnknown);
}

function hashEnds({ task, networks }: TransferCommand): string | null {
  if (task.verb !== 'import' && task.verb !== 'copy') return null;
  const from = task.from.kind === 'file' ? [resolve(task.from.file), task.from.part] : task.from;
  return hashIdentity([from, task.to, networks]);
}

/** Lets `openEarlierJobFolder` find this job later. */
export async function markJobEnds({ folder }: TransferJobFolder, command: TransferCommand): Promise<void> {
  const ends = hashEnds(command);
  if (ends !== null) await writeFile(join(folder, ENDS_FILE), ends, { mode: 0o600 });
}

/**
 * Finds and locks an unfinished job from the same source to the same target, but with other options or with an input
 * that has changed since.
 */
export async function openEarlierJobFolder(
  own: TransferJobFolder,
  command: TransferCommand,
): Promise<TransferJobFolder | null> {
  const ends = hashEnds(command);
  if (ends === null) return null;
  for (const name of await readdir(dirname(own.folder))) {
    const folder = join(dirname(own.folder), name);
    if (folder === own.folder || (await readFile(join(folder, ENDS_FILE), 'utf8').catch(() => null)) !== ends) continue;
    if ((await describeNewerLog(folder)) !== null) continue;
    const lock = await acquireInstanceLock(folder);
    if (lock !== null) return toJobFolder(folder, lock, false);
  }
  return null;
}

async function toJobFolder(
  folder: string,
  lock: { release(): Promise<void> },
  isRouteUnknown: boolean,
): Promise<TransferJobFolder> {
  const log = createAppendOnlyLogFile(join(folder, JOB_LOG_FILE));
  return {
    home: dirname(dirname(folder)),
    folder,
    log,
    isRouteUnknown,
    interrupted: (await log.size()) > 0,
    hasProgress: () => hasLoggedProgress(log),
    async release(keep) {
      await log.close();
      // Delete the folder while holding the lock. After the release, it may belong to the next run of the command.
      if (!keep) await rm(folder, { recursive: true, force: true });
      await lock.release();
    },
  };
}

const getJobFolder = async (home: string, command: TransferCommand): Promise<string> =>
  join(home, 'transfers', await computeJobKey(command));

/** Returns the data directory or its substitute, whichever has an interrupted run of the command. */
async function findInterruptedJobHome(home: string, command: TransferCommand): Promise<string | null> {
  for (const directory of [home, await findSubstituteDirectory(home)])
    if (directory !== null && (await hasLog(await getJobFolder(directory, command)))) return directory;
  return null;
}

/** Finds a job that an older release left unfinished. */
async function findLegacyFolder(home: string, command: TransferCommand): Promise<string | null> {
  for (const networks of command.legacyNetworks ?? []) {
    const folder = await getJobFolder(home, { ...command, networks });
    if (await hasLegacyLog(folder)) return folder;
  }
  return null;
}

const hasLegacyLog = async (folder: string): Promise<boolean> =>
  (await stat(join(folder, ROUTED_MARK)).catch(() => null)) === null && hasLog(folder);

const hasLog = (folder: string): Promise<boolean> =>
  stat(join(folder, JOB_LOG_FILE)).then(
    ({ size }) => size > 0,
    () => false,
  );

async function describeNewerLog(folder: string): Promise<KeyedMessage | null> {
  const file = join(folder, JOB_LOG_FILE);
  return describeNewerJobLog(file, await readFile(file, 'utf8').catch(() => ''));
}

/**
 * Returns a key that is the same for the same task on the same files. Credentials, the rate limit and output options do
 * not affect it.
 */
async function computeJobKey({ task, settings, networks = [] }: TransferCommand): Promise<string> {
  const { acl, ephemerals, inheritAcl } = settings;
  const files = await Promise.all(listTaskFiles(task).map(fingerprint));
  // `--no-consistent` writes the same unfinished file, so it can be added to `--resume`.
  const isUnchecked = task.verb === 'export' && task.consistent === false;
  const identity = [
    { ...task, yes: undefined, ignoresRecursive: undefined, ...(isUnchecked && { consistent: undefined }) },
    { acl, ephemerals, inheritAcl },
    files,
    ...(networks.some((network) => network !== undefined) ? networks : []),
  ];
  return `${task.verb}-${hashIdentity(identity)}`;
}

export function hashIdentity(identity: readonly unknown[]): string {
  const text = JSON.stringify(identity, (_key, value: unknown) => (typeof value === 'bigint' ? String(value) : value));
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}

function listTaskFiles(task: TransferOperationAndOperands): readonly string[] {
  if (task.verb === 'export') return [task.file];
  const sides: readonly SubtreeOrExportFileArgument[] =
    task.verb === 'import' ? [task.from] : task.verb === 'diff' ? [task.a, task.b] : [];
  return sides.flatMap((side) => (side.kind === 'file' ? [side.file] : []));
}

/** Identifies a file by its path, size and modification time, so that a modified file counts as a different file. */
async function fingerprint(file: string): Promise<readonly (string | number)[]> {
  const path = resolve(file);
  const stats = await stat(path).catch(() => null);
  return stats === null ? [path] : [path, stats.size, Math.floor(stats.mtimeMs)];
}
