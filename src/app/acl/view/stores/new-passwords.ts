/**
 * Holds the passwords of the digest users that were just added, so that a review can offer to copy them. They stay in
 * memory only, and are forgotten when their entries have been saved.
 */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import type { Acl } from '#core/model/acl.ts';

export interface NewPassword {
  /** The ID of the digest entry. */
  readonly id: string;
  readonly user: string;
  readonly password: string;
}

const MAX_PASSWORDS = 20;

export const useNewPasswordsStore = defineStore('newAclPasswords', () => {
  const passwords = shallowRef<readonly NewPassword[]>([]);

  function remember(added: NewPassword): void {
    passwords.value = [...passwords.value.filter(({ id }) => id !== added.id), added].slice(-MAX_PASSWORDS);
  }

  const findIn = (acl: readonly Acl[]): NewPassword[] =>
    passwords.value.filter((each) => acl.some(({ id }) => id.scheme === 'digest' && id.id === each.id));

  function forget(saved: readonly Acl[]): void {
    const found = findIn(saved);
    passwords.value = passwords.value.filter((each) => !found.includes(each));
  }

  return { remember, findIn, forget };
});
