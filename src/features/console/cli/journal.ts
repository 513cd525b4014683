/** Opens the undo history for a command, which records in the commands' store and also reads the window's. */

import { listHistoryHomes, openCommandHistory, openWindowHistory } from '#app/history/node/history-folders.ts';
import { UndoJournal, type UndoJournalDeps } from '#app/history/service/journal.ts';
import type { HistoryFolder, SharedAppendLog } from '#app/shared/service/ports.ts';
import { hashNodeData } from '#core/transfer/hashes.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';

export interface CommandLineJournalOptions extends Pick<UndoJournalDeps, 'logger' | 'onEvicted' | 'origin'> {
  /** Returns the data directory or its substitute. It is called on first use, so that a read leaves the disk alone. */
  readonly chooseHome?: () => Promise<string>;
}

function openFolderLazily(getHome: () => Promise<string>): HistoryFolder {
  let opening: Promise<ReturnType<typeof openCommandHistory>> | undefined;
  const open = () => (opening ??= getHome().then(openCommandHistory));
  return {
    origin: 'command',
    locks: {
      acquire: async (undoId) => (await open()).locks.acquire(undoId),
      listHeld: async () => (await open()).locks.listHeld(),
    },
    names: async () => (await open()).names(),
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
        close: async () => (await log)?.close(),
      };
    },
  };
}

export function openCommandLineJournal(
  dataDirectory: string,
  { chooseHome, ...deps }: CommandLineJournalOptions,
): UndoJournal {
  let choosing: Promise<string> | undefined;
  const getHome = () => (choosing ??= chooseHome?.() ?? Promise.resolve(dataDirectory));
  return new UndoJournal({
    folder: openFolderLazily(getHome),
    async listOtherFolders() {
      const ownHome = await getHome();
      const otherHomes = (await listHistoryHomes(dataDirectory)).filter((home) => home !== ownHome);
      return [...otherHomes.map(openCommandHistory), openWindowHistory(dataDirectory)];
    },
    async *listArchivedRecreations(scope) {
      const { createArchivedChanges } = await import('#app/history/node/archive-records.ts');
      yield* createArchivedChanges(dataDirectory).listRecreations?.(scope) ?? [];
    },
    base64: tools.base64,
    hashData: (data) => hashNodeData(tools, data),
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    onChanged: () => undefined,
    onForgotten: () => undefined,
    ...deps,
  });
}
