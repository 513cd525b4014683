/** Creates, locks and opens a server's data directories. */

import { realpath } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { UsageError } from '../../core/model/errors.ts';
import type { Storage } from '../../server/log/storage.ts';
import { takeInstanceLock, type InstanceLock } from '../../platform/files/instance-lock.ts';
import { makeDirectory } from '../../platform/files/make-directory.ts';
import { nodeStorage } from '../../platform/server/node-storage.ts';

export interface DataDirectories {
  readonly snapshots: Storage;
  /** The same object as `snapshots` when both share a directory. */
  readonly logs: Storage;
  readonly snapshotDirectory: string;
  readonly logDirectory: string;
  release(): Promise<void>;
}

/** The subdirectory of dataDir that holds the files. It is named after the version of their format. */
const VERSION = 'version-2';

/**
 * Opens the data directories and locks them for this process, because two servers would corrupt a shared directory.
 *
 * @param onStop Called when `zooscope ensemble --stop` asks the owner of a directory to stop.
 * @throws UsageError with a one-line message if a directory is unusable or another server has locked it.
 */
export async function openDataDirectories(
  dataDir: string,
  dataLogDir: string,
  onStop: () => void,
): Promise<DataDirectories> {
  const locks: InstanceLock[] = [];
  const release = async (): Promise<void> => {
    for (const lock of locks.splice(0)) await lock.release();
  };
  try {
    const data = await takeDirectory('dataDir', dataDir, locks, onStop);
    const sameDirectory = resolve(dataDir) === resolve(dataLogDir);
    const log = sameDirectory ? data : await takeDirectory('dataLogDir', dataLogDir, locks, onStop);
    const snapshots = await nodeStorage(data);
    return {
      snapshots,
      logs: log === data ? snapshots : await nodeStorage(log),
      snapshotDirectory: data,
      logDirectory: log,
      release,
    };
  } catch (error) {
    await release();
    if (error instanceof UsageError || !(error instanceof Error)) throw error;
    throw new UsageError('DataDir', `the data directory cannot be used: ${error.message}`);
  }
}

async function takeDirectory(
  key: string,
  directory: string,
  locks: InstanceLock[],
  onStop: () => void,
): Promise<string> {
  try {
    await makeDirectory(directory);
    const real = await realpath(directory);
    const lock = await takeInstanceLock(real, onStop);
    if (lock === null)
      throw new UsageError('DataDirLocked', `${key}=${directory}: another server is using this directory`);
    locks.push(lock);
    return join(real, VERSION);
  } catch (error) {
    if (error instanceof UsageError || !(error instanceof Error)) throw error;
    throw new UsageError('DataDir', `${key}=${directory}: ${error.message}`);
  }
}
