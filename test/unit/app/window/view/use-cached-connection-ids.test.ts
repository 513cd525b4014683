/** Tests which connections keep their components. */

import { createPinia, setActivePinia } from 'pinia';
import { expect, test } from 'vitest';
import { ref } from 'vue';
import type { ConnectionState } from '#app/connections/contract/connections.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { provideBackend } from '#app/shared/view/stores/backend.ts';
import { useCachedConnectionIds } from '#app/window/view/use-cached-connection-ids.ts';
import { createFakeApi } from '../../shared/view/fake-api.ts';

async function showInTurn(ids: string) {
  const api = createFakeApi();
  provideBackend(api);
  setActivePinia(createPinia());
  api.stub('connections.open', ({ profileId }) => ({ connectionId: profileId, name: profileId }) as ConnectionState);
  api.stub('connections.close', () => null);
  const shownId = ref<string | null>(null);
  const cachedIds = useCachedConnectionIds(() => shownId.value);
  for (const id of ids.split('')) {
    shownId.value = (await useConnectionsStore().open(id)).connectionId;
    expect(cachedIds.value).toContain(id);
  }
  return { shownId, cachedIds };
}

test('an open connection keeps its components behind the start page, and a closed one loses them', async () => {
  const { shownId, cachedIds } = await showInTurn('bca');
  shownId.value = null;
  expect(cachedIds.value).toEqual(['a', 'b', 'c']);
  await useConnectionsStore().close('b');
  expect(cachedIds.value).toEqual(['a', 'c']);
});

test('a ninth connection replaces the one that was shown longest ago', async () => {
  const { cachedIds } = await showInTurn('abcdefghai');
  expect(cachedIds.value.join('')).toBe('acdefghi');
});
