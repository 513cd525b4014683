/** Decides which questions about digest logins the user must answer before an ACL can be saved. */

import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';
import type { RivalLogin, SessionIdentities } from '#core/model/acl-rights.ts';
import type { Acl, Id } from '#core/model/acl.ts';
import { findNonAsciiOnlyAdmins, hasAuthEntry } from '#core/model/digest-logins.ts';

export interface LoginQuestions {
  /** The logins among which the user must choose for an `auth` entry. */
  readonly rivals: readonly RivalLogin[];
  /** The only IDs with access, if the server may compute other hashes for all of them. */
  readonly nonAscii: readonly Id[];
}

export const useLoginQuestionsStore = defineStore('aclLoginQuestions', () => {
  /** The digest IDs that this window has computed from text outside ASCII, and those that the user has accepted. */
  const nonAsciiIds = shallowReactive(new Set<string>());
  const acceptedIds = shallowReactive(new Set<string>());

  /** @param isIncremental Whether the entries are added to or removed from other ACLs. */
  const list = (acl: readonly Acl[], session: SessionIdentities | null, isIncremental = false): LoginQuestions => ({
    rivals: hasAuthEntry(acl) ? (session?.rivals ?? []) : [],
    nonAscii: isIncremental ? [] : findNonAsciiOnlyAdmins(acl, nonAsciiIds),
  });

  const areAccepted = (ids: readonly Id[]): boolean => ids.every(({ id }) => acceptedIds.has(id));

  function setAccepted(ids: readonly Id[], isAccepted: boolean): void {
    for (const { id } of ids)
      if (isAccepted) acceptedIds.add(id);
      else acceptedIds.delete(id);
  }

  function areAnswered(...args: Parameters<typeof list>): boolean {
    const { rivals, nonAscii } = list(...args);
    return rivals.length === 0 && areAccepted(nonAscii);
  }

  return { list, areAccepted, setAccepted, areAnswered, markNonAscii: (id: string) => void nonAsciiIds.add(id) };
});
