/** Opens the undo history of the command line. It has its own, because only one process may write to that of the app. */

import { join } from 'node:path';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import { HISTORY_INDEX_FILE, UndoJournal, type UndoJournalDeps } from '#app/history/service/journal.ts';
import { findUndoObstacle } from '#app/history/service/read-before-image.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import { createMultiProcessLogFolder } from '../node/shared-log.ts';
import { UNDO_ID_LENGTH } from '../service/writing/undo-stack.ts';

export const openCommandLineJournal = (
  dataDirectory: string,
  deps: Pick<UndoJournalDeps, 'logger' | 'onEvicted'>,
): UndoJournal =>
  new UndoJournal({
    folder: createMultiProcessLogFolder(
      join(dataDirectory, 'console', 'history'),
      (name) => name === HISTORY_INDEX_FILE,
    ),
    base64: nodeJsTransferPlatformUtils.base64,
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    onChanged: () => undefined,
    onForgotten: () => undefined,
    ...deps,
  });

export const getUndoId = ({ operationId }: Pick<HistoryOperation, 'operationId'>): string =>
  operationId.slice(0, UNDO_ID_LENGTH);

/** Whether an operation has anything to undo after its session has ended. */
export async function isUndoable(journal: UndoJournal, operationId: string): Promise<boolean> {
  for await (const entry of journal.entries(operationId))
    if (findUndoObstacle(entry) === null && (entry.action !== 'create' || entry.kind !== 'ephemeral')) return true;
  return false;
}
