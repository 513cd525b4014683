/** Keeps the states of a chain of undos and redos consistent. */

import { formatAcl } from '#core/model/acl.ts';
import { ZooError } from '#core/model/errors.ts';
import type { HistoryOperation } from '../contract/history.ts';
import { hashText, SortedHashes } from '../core/text-hashes.ts';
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
  { operationId, undoes, archive }: HistoryOperation,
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

  // An undo that is in effect again has undone its own original again.
  const original = await journal.find(undoes);
  if (original === undefined) return;
  await markUndone(journal, original.operationId, [], whole && (await hasSavedAll(journal, undoId, original)));
}

/**
 * Whether a redo has saved every state that its original did, so that the undo of the redo has restored them all.
 * Counting entries would not do, because a killed undo also has entries for the writes that it never sent.
 */
async function hasSavedAll(journal: OperationStates, redoId: string, original: HistoryOperation): Promise<boolean> {
  if (original.archive?.isPartial === true) return false;

  try {
    const hashes: number[] = [];
    for await (const entry of journal.entries(redoId)) hashes.push(hashSavedState(entry));
    const saved = new SortedHashes(hashes);

    let count = 0;
    for await (const entry of journal.entries(original.operationId)) {
      count++;
      const isRestorable = !entry.isAncestor && !(entry.action === 'delete' && entry.kind === 'ephemeral');
      if (isRestorable && !saved.has(hashSavedState(entry))) return false;
    }
    return count >= original.nodes;
  } catch (error) {
    if (error instanceof ZooError) return false;
    throw error;
  }
}

function hashSavedState({ action, path, data, acl }: JournalEntry): number {
  if (action === 'create') return hashText(`${path} absent`);
  if (action === 'setAcl') return hashText(`${path} acl ${acl?.map(formatAcl).join()}`);
  return hashText(`${path} data ${data === null ? '' : data.toBase64()}`);
}
