/** Opens the stores of the undo journal in a data directory, and the locks by which processes share them. */

import { readdir, rm, rmdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { MS_PER_DAY } from '#core/base/units.ts';
import { acquireInstanceLock, isInstanceLockHeld } from '#platform/files/instance-lock.ts';
import { findSubstituteDirectory } from '#platform/files/writable-directory.ts';
import { createMultiProcessLogFolder } from '#platform/transfer/shared-log.ts';
import type { HistoryFolder, HistoryLock, HistoryLocks, TextCompressor } from '../../shared/service/ports.ts';
import { HISTORY_INDEX_FILE } from '../service/journal-index.ts';

export const COMMAND_HISTORY_FOLDER = join('console', 'history');
/** The store in which `zooscope undo` records the undos of the commands' jobs. */
export const JOB_UNDO_HISTORY_FOLDER = join('undo', 'history');
const COMMAND_STORES = [COMMAND_HISTORY_FOLDER, JOB_UNDO_HISTORY_FOLDER];

/** A small edit never needs zlib. The bundle's `import()` would copy all its exports in every call. */
const loadZlib = () => process.getBuiltinModule('node:zlib');

export const gzipCompressor: TextCompressor = {
  compress: async (text) => (await promisify(loadZlib().gzip)(text)).toString('base64'),
  async decompress(line) {
    const { gunzip } = loadZlib();
    return (await promisify(gunzip)(Buffer.from(line, 'base64')).catch(() => null))?.toString() ?? null;
  },
};

/** Returns the folders in which commands keep their records: the substitute of the data directory, and itself. */
export async function listHistoryHomes(dataDirectory: string): Promise<string[]> {
  const substitute = await findSubstituteDirectory(dataDirectory);
  return substitute === null ? [dataDirectory] : [substitute, dataDirectory];
}

type SharedFolder = HistoryFolder & { readonly locks: HistoryLocks };

const openFolder = (home: string, name: string): SharedFolder => ({
  ...createMultiProcessLogFolder(join(home, name), (log) => log === HISTORY_INDEX_FILE),
  locks: createHistoryLocks(home),
  compressor: gzipCompressor,
});

export const openWindowHistory = (dataDirectory: string): HistoryFolder => openFolder(dataDirectory, 'history');

export const openCommandHistory = (home: string, store = COMMAND_HISTORY_FOLDER): SharedFolder => ({
  ...openFolder(home, store),
  origin: 'command',
});

/** Opens the commands' stores in the data directory and its substitute, except those that `isOwn` selects. */
export async function openCommandHistories(
  dataDirectory: string,
  isOwn: (home: string, store: string) => boolean = () => false,
): Promise<HistoryFolder[]> {
  return (await listHistoryHomes(dataDirectory)).flatMap((home) =>
    COMMAND_STORES.filter((store) => !isOwn(home, store)).map((store) => openCommandHistory(home, store)),
  );
}

const NO_LOCK: HistoryLock = { release: () => Promise.resolve() };

/** Each lock is a folder in `running/`, which exists only while it is held or after its process was killed. */
export function createHistoryLocks(home: string): HistoryLocks {
  const root = join(home, 'running');
  return {
    async acquire(undoId) {
      const folder = join(root, undoId);
      // A read-only or full home has no room for a lock. Whether that stops the work is for the journal to decide.
      const lock = await acquireInstanceLock(folder).catch(() => NO_LOCK);
      if (lock === null) return null;
      return { release: () => lock.release().then(() => rmdir(folder).catch(() => undefined)) };
    },
    async listHeld() {
      const held: string[] = [];
      for (const undoId of await readdir(root).catch(() => [])) {
        if (await isInstanceLockHeld(join(root, undoId)).catch(() => false)) held.push(undoId);
        else await removeIfAbandoned(join(root, undoId)).catch(() => undefined);
      }
      return held;
    },
  };
}

/** A new folder may belong to a process that is about to take its lock. */
async function removeIfAbandoned(folder: string): Promise<void> {
  if (Date.now() - (await stat(folder)).mtimeMs > MS_PER_DAY) await rm(folder, { recursive: true });
}
