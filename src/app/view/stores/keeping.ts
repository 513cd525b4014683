/**
 * The store for the password storage: where passwords are saved, and whether anything is waiting for the passphrase.
 */

import { defineStore } from 'pinia';
import { ref, shallowRef } from 'vue';
import type { SecretsState, SecretsWish } from '../../contract/secrets.ts';
import { backend } from './backend.ts';

export const useKeepingStore = defineStore('keeping', () => {
  const state = shallowRef<SecretsState | null>(null);
  /** Whether the dialog for choosing the storage is open. That dialog can appear above another one. */
  const deciding = ref<boolean>(false);
  /** Whether the user has asked to enter the passphrase after postponing it earlier. */
  const unlocking = ref<boolean>(false);

  function take(next: SecretsState): void {
    state.value = next;
  }

  async function start(): Promise<void> {
    backend().on('secrets.changed', take);
    take(await backend().call('secrets.state', {}));
  }

  /**
   * Unlocks the saved passwords.
   *
   * @param passphrase The passphrase, or null if the user chose "Not now".
   * @throws ApiError if unlocking fails.
   */
  async function unlock(passphrase: string | null): Promise<void> {
    take(await backend().call('secrets.unlock', { passphrase }));
    unlocking.value = false;
  }

  /**
   * Changes where passwords are stored.
   *
   * @throws ApiError if the call fails.
   */
  async function keep(wish: SecretsWish): Promise<void> {
    take(await backend().call('secrets.keep', wish));
  }

  return { state, deciding, unlocking, start, unlock, keep };
});
