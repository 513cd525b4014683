/** Recreates a deleted znode whose ACL was hidden, if the user accepts that it gets a substitute. */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { formatCount } from '#core/base/units.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import type { SessionIdentities } from '#core/model/acl-rights.ts';
import type { Acl } from '#core/model/acl.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { chooseInitialAcl } from '#core/transfer/write/acl-rules.ts';
import { describeSubstitute } from '#core/transfer/write/substitute-acl.ts';
import type { JournalEntry } from './journal-entry.ts';
import { findUndoObstacle } from './read-before-image.ts';
import type { UndoOutcome } from './undo-rules.ts';

const MAX_SHOWN_ACLS = 5;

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

interface HiddenAclGroup {
  readonly acl: readonly Acl[] | null;
  readonly firstPath: string;
  count: number;
}

/** Groups the znodes to recreate by their hidden ACL. */
export class HiddenAcls {
  readonly #groups = new Map<string, HiddenAclGroup>();
  #ungrouped = 0;

  /** Undefined if no ACL was hidden. */
  get firstPath(): string | undefined {
    return this.#groups.values().next().value?.firstPath;
  }

  add({ path, acl }: JournalEntry): void {
    const key = JSON.stringify(acl);
    const group = this.#groups.get(key);
    if (group !== undefined) group.count++;
    else if (this.#groups.size < MAX_SHOWN_ACLS) this.#groups.set(key, { acl, firstPath: path, count: 1 });
    else this.#ungrouped++;
  }

  /** Returns a sentence for each group, with the ACL that this login would give its znodes. */
  describeSubstitutes(login: SessionIdentities): KeyedMessage[] {
    const sentences = [...this.#groups.values()].map((group) => describeGroup(group, login));
    if (this.#ungrouped > 0) sentences.push(jobMessages.moreSubstitutes({ n: formatCount(this.#ungrouped) }));
    return sentences;
  }
}

function describeGroup({ acl: hidden, firstPath, count }: HiddenAclGroup, login: SessionIdentities): KeyedMessage {
  const paths = count === 1 ? escapeForDisplay(firstPath) : `${escapeForDisplay(firstPath)}, …`;
  const znodes = { n: formatCount(count), paths };

  const substitute = chooseInitialAcl({ acl: hidden, aclMasked: true }, false, login);
  if ('reason' in substitute) return jobMessages.noSubstitute(znodes);

  const { acl, users } = describeSubstitute(hidden, substitute.acl, login);
  if (hidden === null) return jobMessages.substituteForUnknown({ ...znodes, acl });
  if (users === '') return jobMessages.substituteKeepsUsers({ ...znodes, acl });
  return jobMessages.substituteLocksOut({ ...znodes, acl, users });
}
