/** Where passwords are kept, and whether something waits for their passphrase. */

import { defineStore } from 'pinia';
import { ref, shallowRef } from 'vue';
import type { SecretsState, SecretsWish } from '../../contract/secrets.ts';
import { backend } from './backend.ts';

export const useKeepingStore = defineStore('keeping', () => {
  const state = shallowRef<SecretsState | null>(null);
  /** The person decides just now, maybe over another dialog. */
  const deciding = ref<boolean>(false);
  /** The person wants to give the passphrase now, after it was put off. */
  const unlocking = ref<boolean>(false);

  function take(next: SecretsState): void {
    state.value = next;
  }

  async function start(): Promise<void> {
    backend().on('secrets.changed', take);
    take(await backend().call('secrets.state', {}));
  }

  /** @param passphrase null: not now @throws ApiError */
  async function unlock(passphrase: string | null): Promise<void> {
    take(await backend().call('secrets.unlock', { passphrase }));
    unlocking.value = false;
  }

  /** @throws ApiError */
  async function keep(wish: SecretsWish): Promise<void> {
    take(await backend().call('secrets.keep', wish));
  }

  return { state, deciding, unlocking, start, unlock, keep };
});
