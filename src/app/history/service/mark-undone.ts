/** Keeps the states of a chain of undos and redos consistent. */

import { ZooError } from '#core/model/errors.ts';
import type { HistoryOperation } from '../contract/history.ts';
import type { JournalEntry } from './journal-entry.ts';

interface OperationStates {
  find(operationId: string | undefined): Promise<HistoryOperation | undefined>;
  operations(): Promise<readonly HistoryOperation[]>;
  listAll(): Promise<readonly HistoryOperation[]>;
  entries(operationId: string): AsyncIterable<JournalEntry>;
  setUndone(operationId: string, indexes: readonly number[], whole: boolean): Promise<void>;
  reopen(operationId: string, isPartlyUndone: boolean): Promise<void>;
}

/** See `UndoJournal.markUndone`. */
export async function markUndone(
  journal: OperationStates,
  operationId: string,
  indexes: readonly number[],
  whole: boolean,
): Promise<void> {
  await journal.setUndone(operationId, indexes, whole);

  const original = await journal.find((await journal.find(operationId))?.undoes);
  if (original !== undefined) await markRedone(journal, original, operationId, whole);
}

/** Reopens an operation whose undo has been undone, so that all its entries can be undone again. */
async function markRedone(
  journal: OperationStates,
  { operationId, undoes, nodes, archive }: HistoryOperation,
  undoId: string,
  whole: boolean,
): Promise<void> {
  let isStillUndone = false;
  for (const other of await (archive === undefined ? journal.operations() : journal.listAll())) {
    if (other.undoes === undefined || other.operationId === undoId || other.state === 'undone') continue;
    // An undo may name any run of a resumed job.
    const undoneId = archive === undefined ? (await journal.find(other.undoes))?.operationId : other.undoes;
    isStillUndone ||= undoneId === operationId;
  }
  await journal.reopen(operationId, !whole || isStillUndone);

  // An undo that is in effect again has undone its own original again. It has an entry for each znode that it wrote.
  const original = await journal.find(undoes);
  if (original === undefined) return;
  const isWhole = whole && original.archive?.isPartial !== true && nodes >= (await countChanges(journal, original));
  await markUndone(journal, original.operationId, [], isWhole);
}

/** Only its archive knows the size of a command's job. Returns Infinity if that cannot be read. */
async function countChanges(
  journal: OperationStates,
  { operationId, nodes, archive }: HistoryOperation,
): Promise<number> {
  if (archive === undefined) return nodes;

  let count = 0;
  try {
    for await (const { isAncestor, kind } of journal.entries(operationId))
      if (isAncestor !== true && kind !== 'ephemeral') count++;
  } catch (error) {
    if (error instanceof ZooError) return Infinity;
    throw error;
  }
  return count;
}
