/** Recreates a deleted znode whose ACL was hidden, if the user accepts that it gets a substitute. */

import type { SessionIdentities } from '#core/model/acl-rights.ts';
import { chooseInitialAcl } from '#core/transfer/write/acl-rules.ts';
import type { JournalEntry } from './journal-entry.ts';
import { findUndoObstacle } from './read-before-image.ts';
import type { UndoOutcome } from './undo-rules.ts';

export const needsSubstituteAcl = (entry: JournalEntry): boolean =>
  entry.action === 'delete' && findUndoObstacle(entry) === 'aclMasked';

/** @param login Null unless the user has accepted a substitute. */
export function withSubstituteAcl(login: SessionIdentities | null, entry: JournalEntry): JournalEntry {
  if (login === null || !needsSubstituteAcl(entry)) return entry;
  const substitute = chooseInitialAcl(entry, false, login);
  return 'reason' in substitute ? entry : { ...entry, acl: substitute.acl, aclMasked: false };
}

/** Marks the outcome of a znode that was created with a substitute ACL. */
export const noteSubstituteAcl = (outcome: UndoOutcome, { aclMasked, acl }: JournalEntry): UndoOutcome =>
  outcome.action === 'create' && (aclMasked || acl === null) ? { ...outcome, reason: 'aclMasked' } : outcome;
