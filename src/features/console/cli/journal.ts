/** Opens the undo history for a command, which records in the commands' store and also reads the window's. */

import {
  COMMAND_HISTORY_FOLDER,
  gzipCompressor,
  openCommandHistories,
  openCommandHistory,
  openWindowHistory,
} from '#app/history/node/history-folders.ts';
import { UndoJournal, type UndoJournalDeps } from '#app/history/service/journal.ts';
import type { HistoryFolder, SharedAppendLog } from '#app/shared/service/ports.ts';
import { hashNodeData } from '#core/transfer/hashes.ts';
import { MAX_TRASH_BYTES } from '#platform/files/trash.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';

export interface CommandLineJournalOptions extends Pick<UndoJournalDeps, 'logger' | 'onEvicted' | 'origin'> {
  /** Returns the data directory or its substitute. It is called on first use, so that a read leaves the disk alone. */
  readonly chooseHome?: () => Promise<string>;
  /** The folder of the store in which the command records. The default is that of small edits. */
  readonly store?: string;
}

/** The undo of a job is kept as long as an archive of its size would be. */
const JOB_UNDO_LIMITS = {
  bytesMax: MAX_TRASH_BYTES.recent + MAX_TRASH_BYTES.large,
  oldBytesMax: MAX_TRASH_BYTES.large,
};

function openFolderLazily(getHome: () => Promise<string>, store: string): HistoryFolder {
  let opening: Promise<ReturnType<typeof openCommandHistory>> | undefined;
  const open = () => (opening ??= getHome().then((home) => openCommandHistory(home, store)));
  return {
    origin: 'command',
    compressor: gzipCompressor,
    locks: {
      acquire: async (undoId) => (await open()).locks.acquire(undoId),
      listHeld: async () => (await open()).locks.listHeld(),
    },
    names: async () => (await open()).names(),
    rewrite: async (name, lines) => (await open()).rewrite(name, lines),
    remove: async (name) => (await open()).remove(name),
    log(name) {
      let log: Promise<SharedAppendLog> | undefined;
      const openLog = () => (log ??= open().then((folder) => folder.log(name)));
      return {
        async *read() {
          yield* (await openLog()).read();
        },
        append: async (lines) => (await openLog()).append(lines),
        replace: async (lines) => (await openLog()).replace(lines),
        size: async () => (await openLog()).size(),
        isOutdated: async () => (await (await openLog()).isOutdated?.()) === true,
        readTail: async (bytes) => (await (await openLog()).readTail?.(bytes)) ?? null,
        close: async () => (await log)?.close(),
      };
    },
  };
}

export function openCommandLineJournal(
  dataDirectory: string,
  { chooseHome, store = COMMAND_HISTORY_FOLDER, ...deps }: CommandLineJournalOptions,
): UndoJournal {
  let choosing: Promise<string> | undefined;
  const getHome = () => (choosing ??= chooseHome?.() ?? Promise.resolve(dataDirectory));
  return new UndoJournal({
    folder: openFolderLazily(getHome, store),
    isShortLived: true,
    async listOtherFolders() {
      const ownHome = await getHome();
      const others = await openCommandHistories(dataDirectory, (home, each) => home === ownHome && each === store);
      return [...others, openWindowHistory(dataDirectory)];
    },
    openArchives: async () =>
      (await import('#app/history/node/archived-changes.ts')).createArchivedChanges(dataDirectory),
    ...(store !== COMMAND_HISTORY_FOLDER && JOB_UNDO_LIMITS),
    hashData: (data) => hashNodeData(tools, data),
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    onChanged: () => undefined,
    onForgotten: () => undefined,
    ...deps,
  });
}
