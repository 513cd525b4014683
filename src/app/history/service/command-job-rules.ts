/** The further rules for the job of a command, and for its undos. Scripts rely on them. */

import type { SessionIdentities } from '#core/model/acl-rights.ts';
import { chooseInitialAcl } from '#core/transfer/write/acl-rules.ts';
import type { JournalEntry } from './journal-entry.ts';
import { findUndoObstacle } from './read-before-image.ts';
import type { UndoDecisionInput, UndoOutcome } from './undo-rules.ts';

export interface CommandJobRules extends Pick<UndoDecisionInput, 'isCommandJob'> {
  /** Set if a znode whose ACL is hidden may be recreated for this session. */
  readonly substituteLogin: SessionIdentities | null;
}

/** An old archive may have a deleted znode whose ACL was hidden. With `acceptsAcl`, it gets a substitute. */
export function withSubstituteAcl({ substituteLogin }: CommandJobRules, entry: JournalEntry): JournalEntry {
  if (substituteLogin === null || entry.action !== 'delete' || findUndoObstacle(entry) !== 'aclMasked') return entry;
  const substitute = chooseInitialAcl(entry, false, substituteLogin);
  return 'reason' in substitute ? entry : { ...entry, acl: substitute.acl, aclMasked: false };
}

/** Marks the outcome of a znode that was created with a substitute ACL. */
export const noteSubstituteAcl = (outcome: UndoOutcome, { aclMasked, acl }: JournalEntry): UndoOutcome =>
  outcome.action === 'create' && (aclMasked || acl === null) ? { ...outcome, reason: 'aclMasked' } : outcome;

/** An import that renames a znode has its value in a created one. Those stay while an old value cannot be restored. */
export function keepsCreatedZnodes(
  { isCommandJob }: CommandJobRules,
  entry: JournalEntry,
  { action, reason }: UndoOutcome,
): boolean {
  const hasFailed = action === 'fail' || (action === 'leave' && (reason === 'exposesValue' || reason === 'aclMasked'));
  return isCommandJob === true && entry.action !== 'create' && hasFailed;
}

/** An ancestor counts only if the undo writes it, and a match of a filtered deletion only if it is gone or different. */
export function isUncounted({ isAncestor, isMatch }: JournalEntry, { action }: UndoOutcome): boolean {
  return isAncestor === true ? action !== 'create' && action !== 'remove' : isMatch === true && action === 'same';
}
