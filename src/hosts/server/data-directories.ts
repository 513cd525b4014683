/** Creates, locks and opens a server's data directories. */

import { realpath } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { UsageError } from '../../core/model/errors.ts';
import type { DataDirStorage } from '../../server/log/storage.ts';
import { acquireInstanceLock, type InstanceLock, type LockRequestHandler } from '../../platform/files/instance-lock.ts';
import { makeDirectoryRecursive } from '../../platform/files/make-directory.ts';
import { openNodeStorage } from '../../platform/server/node-storage.ts';

export interface ServerDataDirectories {
  readonly snapshots: DataDirStorage;
  /** The storage for transaction logs. It is the same object as `snapshots` if both use one directory. */
  readonly logs: DataDirStorage;
  readonly snapshotDirectory: string;
  readonly logDirectory: string;
  release(): Promise<void>;
}

/** The subdirectory of dataDir that holds the files. It is named after the version of their format. */
const VERSION_DIRECTORY = 'version-2';

/**
 * Opens the data directories and locks them for this process, because two servers would corrupt a shared directory.
 *
 * @param onStop Called when `zooscope ensemble --stop` asks the owner of a directory to stop.
 * @param onRequest Answers the other requests on the socket of `dataDir`.
 * @throws UsageError with a one-line message if a directory is unusable or another server has locked it.
 */
export async function openDataDirectories(
  dataDir: string,
  dataLogDir: string,
  onStop: () => void,
  onRequest?: LockRequestHandler,
): Promise<ServerDataDirectories> {
  const locks: InstanceLock[] = [];
  const release = async (): Promise<void> => {
    for (const lock of locks.splice(0)) await lock.release();
  };
  try {
    const data = await lockDirectory('dataDir', dataDir, locks, onStop, onRequest);
    const sameDirectory = resolve(dataDir) === resolve(dataLogDir);
    const log = sameDirectory ? data : await lockDirectory('dataLogDir', dataLogDir, locks, onStop);
    const snapshots = await openNodeStorage(data);
    return {
      snapshots,
      logs: log === data ? snapshots : await openNodeStorage(log),
      snapshotDirectory: data,
      logDirectory: log,
      release,
    };
  } catch (error) {
    await release();
    if (error instanceof UsageError || !(error instanceof Error)) throw error;
    throw new UsageError('DataDir', `cannot use the data directory: ${error.message}`);
  }
}

async function lockDirectory(
  key: string,
  directory: string,
  locks: InstanceLock[],
  onStop: () => void,
  onRequest?: LockRequestHandler,
): Promise<string> {
  try {
    await makeDirectoryRecursive(directory);
    const real = await realpath(directory);
    const lock = await acquireInstanceLock(real, onStop, onRequest);
    if (lock === null)
      throw new UsageError('DataDirLocked', `${key}=${directory}: another server is using this directory`);
    locks.push(lock);
    return join(real, VERSION_DIRECTORY);
  } catch (error) {
    if (error instanceof UsageError || !(error instanceof Error)) throw error;
    throw new UsageError('DataDir', `${key}=${directory}: ${error.message}`);
  }
}
