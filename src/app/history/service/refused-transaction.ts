/** Decides whether an undo is all or nothing, and gives each entry of a refused one its outcome. */

import { isAtomicOperation } from '../contract/history.ts';
import type { JournalEntry } from './journal-entry.ts';
import { isUndoWrite, type UndoStep } from './predict-undo.ts';
import { createUndoSkippedOutcome, toInverseWrite, type UndoOutcome } from './undo-rules.ts';
import type { PlannedUndo } from './undo-setup.ts';

/** The check of a transaction holds all its old values, and a small one can delete many large znodes. */
const MAX_CHECKED_BYTES = 64 * 1024 * 1024;

export const ALL_OR_NOTHING = createUndoSkippedOutcome('allOrNothing');

export const isCheckedAsWhole = ({ options, operation, plan }: PlannedUndo): boolean =>
  options.indexes === null && plan.damaged === 0 && isAtomicOperation(operation) && plan.bytes <= MAX_CHECKED_BYTES;

/** A job creates the missing parents of its target before its transaction. */
export const isInTransaction = ({ action, isAncestor }: JournalEntry): boolean =>
  isAncestor !== true || action !== 'create';

export const createDeniedOutcome = (entry: JournalEntry): UndoOutcome => ({
  action: 'fail',
  reason: 'NoAuth',
  message: null,
  denied: toInverseWrite(entry),
});

/** Replaces the outcome of each write with `outcome`, or with its own reason if it is among the denied ones. */
export function refuseWrites(
  steps: readonly UndoStep[],
  outcome: UndoOutcome,
  denied: ReadonlySet<UndoStep>,
): UndoStep[] {
  return steps.map((step) => {
    if (!isUndoWrite(step)) return step;
    return { ...step, outcome: denied.has(step) ? createDeniedOutcome(step.entry) : outcome };
  });
}
