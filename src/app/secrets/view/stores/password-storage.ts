/** Tracks where the app saves passwords, and whether the user needs to enter the passphrase that unlocks them. */

import { defineStore } from 'pinia';
import { ref, shallowRef } from 'vue';
import type { SecretStorageState, SecretStorageRequest } from '../../contract/secrets.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';

export const usePasswordStorageStore = defineStore('passwordStorage', () => {
  const state = shallowRef<SecretStorageState | null>(null);
  /**
   * Whether the dialog is open in which the user chooses where passwords are stored. It can open on top of another
   * dialog.
   */
  const isChoosingStorage = ref<boolean>(false);
  /** Whether the user has chosen to unlock the saved passwords, after dismissing the passphrase prompt earlier. */
  const isUnlockRequested = ref<boolean>(false);

  let loaded = Promise.resolve();

  function setState(next: SecretStorageState): void {
    state.value = next;
  }

  async function start(): Promise<void> {
    getBackend().on('secrets.changed', setState);
    const loading = getBackend().call('secrets.state', {}).then(setState);
    loaded = loading.catch(() => undefined);
    await loading;
  }

  /** Resolves with whether the passphrase is needed, once the state has loaded. */
  const isLocked = (): Promise<boolean> => loaded.then(() => state.value?.locked === true);

  /**
   * Unlocks the saved passwords.
   *
   * @param passphrase The passphrase, or null if the user chose "Not now".
   * @throws ApiError if unlocking fails.
   */
  async function unlock(passphrase: string | null): Promise<void> {
    setState(await getBackend().call('secrets.unlock', { passphrase }));
    isUnlockRequested.value = false;
  }

  /**
   * Changes where passwords are stored.
   *
   * @throws ApiError if the call fails.
   */
  async function changeStorage(request: SecretStorageRequest): Promise<void> {
    setState(await getBackend().call('secrets.changeStorage', request));
  }

  return { state, isChoosingStorage, isUnlockRequested, start, isLocked, unlock, changeStorage };
});
