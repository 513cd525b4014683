/** Whatever opens a session asks for what is missing, and goes on. */

import { createPinia, setActivePinia } from 'pinia';
import { expect, test, vi } from 'vitest';
import type { Need } from '../../../src/app/contract/connections.ts';
import { ApiError } from '../../../src/app/view/api/api-client.ts';
import { provideBackend } from '../../../src/app/view/stores/backend.ts';
import { askingForSecrets, useSecretsStore } from '../../../src/app/view/stores/secrets.ts';
import { fakeApi, settle, type FakeApi } from './fake-api.ts';

const need = (id: string): Need => ({ id, kind: 'auth', scheme: 'digest', user: id, answered: false });

/** An app in which the given profiles lack a password. */
function lacking(...profiles: string[]): {
  api: FakeApi;
  store: ReturnType<typeof useSecretsStore>;
  resume: () => Promise<unknown>;
} {
  setActivePinia(createPinia());
  const api = fakeApi();
  const missing = new Set(profiles);
  const asking = askingForSecrets(api, (profileId, name) => useSecretsStore().ask(profileId, name));
  provideBackend(asking);
  api.answer('connections.needs', ({ profileId }) => (missing.has(profileId) ? [need('ann')] : []));
  api.answer('connections.give', ({ profileId }) => {
    missing.delete(profileId);
    return null;
  });
  api.answer('jobs.control', () => {
    const [profileId] = missing;
    if (profileId === undefined) return {};
    const reason = { key: 'reason.secretsMissing', params: { profileId, name: profileId, what: 'ann' } };
    throw new ApiError({
      kind: 'usage',
      code: 'SecretsMissing',
      message: '',
      layer: 'auth',
      hint: null,
      path: null,
      retrySafe: true,
      reason,
    });
  });
  return {
    api,
    store: useSecretsStore(),
    resume: () => asking.call('jobs.control', { jobId: 'j', action: 'resume' }),
  };
}

test('a job between two ensembles asks for one after the other, then runs', async () => {
  const { api, store, resume } = lacking('orders', 'shop');
  const resumed = resume();
  await settle();
  expect(store.question).toMatchObject({ profileId: 'orders', needs: [{ user: 'ann' }] });
  await store.give(new Map([['ann', 'x']]), true);
  await vi.waitFor(() => expect(store.question).toMatchObject({ profileId: 'shop' }));
  await store.give(new Map(), false);
  expect(await resumed).toEqual({});
  const given = api.calls.filter(({ name }) => name === 'connections.give').map(({ params }) => params);
  expect(given).toEqual([
    { profileId: 'orders', secrets: [{ id: 'ann', secret: 'x' }], keep: true },
    { profileId: 'shop', secrets: [{ id: 'ann', secret: null }], keep: false },
  ]);
  expect(store.question).toBeNull();
});

test('two calls for one profile are one question; given up, both are cancelled', async () => {
  const { api, store, resume } = lacking('orders');
  const both = [resume(), resume()].map((call) => call.catch((thrown: unknown) => (thrown as ApiError).failure.kind));
  await settle();
  store.giveUp();
  expect(await Promise.all(both)).toEqual(['cancelled', 'cancelled']);
  expect(api.calls.filter(({ name }) => name === 'connections.needs').length).toBe(1);
});
