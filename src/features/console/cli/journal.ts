/** Opens the undo history of the command line. It has its own, because only one process may write to that of the app. */

import { join } from 'node:path';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import { HISTORY_INDEX_FILE, UndoJournal, type UndoJournalDeps } from '#app/history/service/journal.ts';
import type { LogFolder } from '#app/shared/service/ports.ts';
import type { AppendOnlyLog } from '#core/transfer/ports.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import { createMultiProcessLogFolder } from '../node/shared-log.ts';
import { UNDO_ID_LENGTH } from '../service/writing/undo-stack.ts';

export const JOURNAL_FOLDER = join('console', 'history');

const openFolder = (dataDirectory: string): LogFolder =>
  createMultiProcessLogFolder(join(dataDirectory, JOURNAL_FOLDER), (name) => name === HISTORY_INDEX_FILE);

/** Chooses the directory on first use, so that a command that only reads leaves the disk alone. */
function openFolderLazily(chooseDirectory: () => Promise<string>): LogFolder {
  let opening: Promise<LogFolder> | undefined;
  const open = () => (opening ??= chooseDirectory().then(openFolder));
  return {
    names: async () => (await open()).names(),
    remove: async (name) => (await open()).remove(name),
    log(name) {
      let log: Promise<AppendOnlyLog> | undefined;
      const openLog = () => (log ??= open().then((folder) => folder.log(name)));
      return {
        async *read() {
          yield* (await openLog()).read();
        },
        append: async (lines) => (await openLog()).append(lines),
        replace: async (lines) => (await openLog()).replace(lines),
        size: async () => (await openLog()).size(),
        close: async () => (await log)?.close(),
      };
    },
  };
}

export const openCommandLineJournal = (
  dataDirectory: string | (() => Promise<string>),
  deps: Pick<UndoJournalDeps, 'logger' | 'onEvicted'>,
): UndoJournal =>
  new UndoJournal({
    folder: typeof dataDirectory === 'string' ? openFolder(dataDirectory) : openFolderLazily(dataDirectory),
    base64: nodeJsTransferPlatformUtils.base64,
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    onChanged: () => undefined,
    onForgotten: () => undefined,
    ...deps,
  });

export const getUndoId = ({ operationId }: Pick<HistoryOperation, 'operationId'>): string =>
  operationId.slice(0, UNDO_ID_LENGTH);
