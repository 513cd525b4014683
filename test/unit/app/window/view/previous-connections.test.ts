/** Tests the stored list of open connections, and which of them a restart reopens. */

import { createPinia, setActivePinia } from 'pinia';
import { expect, test, vi } from 'vitest';
import { nextTick } from 'vue';
import {
  PROFILE_DEFAULTS,
  type ConnectionProfile,
  type ConnectionState,
} from '#app/connections/contract/connections.ts';
import { provideBackend } from '#app/shared/view/stores/backend.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { usePasswordStorageStore } from '#app/secrets/view/stores/password-storage.ts';
import { loadOpenProfiles, usePreviousConnectionsStore } from '#app/window/view/stores/previous-connections.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { createApiError, createFakeApi } from '../../shared/view/fake-api.ts';
import '../../shared/view/load-features.ts';

const { access } = PROFILE_DEFAULTS;
const DIGEST = { auth: [{ id: 'a', scheme: 'digest', user: 'deploy' }] };

/** Starts the stores after a restart. `orders` and `billing` were open, and `billing` was shown. */
async function restart(billing: object = {}) {
  const storage = new Map([
    ['zooscope.openConnections', '{"version":1,"profileIds":["orders","billing"],"shown":"billing"}'],
  ]);
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => storage.get(key) ?? null,
    setItem: storage.set.bind(storage),
  });
  vi.stubGlobal('window', new EventTarget());
  const api = createFakeApi();
  provideBackend(api);
  setActivePinia(createPinia());
  const toProfile = (id: string) =>
    ({
      ...PROFILE_DEFAULTS,
      id,
      name: id,
      auth: [],
      keptSecrets: [],
      ...(id === 'billing' && billing),
    }) as unknown as ConnectionProfile;
  const opened: string[] = [];
  api.stub('profiles.list', () => ['orders', 'billing', 'scratch'].map(toProfile));
  api.stub('connections.list', () => []);
  api.stub('connections.close', () => null);
  api.stub('connections.requiredSecrets', () => []);
  api.stub('connections.open', ({ profileId, isIndirect }) => {
    opened.push(isIndirect === true ? profileId : `${profileId} as saved`);
    return { connectionId: profileId, profileId, name: profileId } as ConnectionState;
  });
  await Promise.all([useProfilesStore().start(), useConnectionsStore().start()]);
  const previous = usePreviousConnectionsStore();
  previous.start();
  return { api, previous, opened };
}

test.each([{}, DIGEST])('a connection with %j reopens indirectly, and is shown again', async (billing) => {
  const { previous, opened } = await restart(billing);
  await previous.reopenAll();
  await nextTick();
  expect([opened, previous.waiting, useWorkbenchStore().shownId]).toEqual([['orders', 'billing'], [], 'billing']);
});

test.each([
  ['uses SSH', { access: { ...access, ssh: {} } }],
  ['uses Kubernetes', { access: { ...access, kubernetes: {} } }],
  ['lacks a password', DIGEST],
  ['lacks a SASL password', { access: { ...access, sasl: {} } }],
  ['has a locked key password', { keptSecrets: ['keyFile'] }],
  ['cannot be checked', DIGEST],
])('a connection that %s waits for a click', async (reason, billing) => {
  const { api, previous, opened } = await restart(billing);
  if (reason.includes('locked')) usePasswordStorageStore().state = { locked: true } as never;
  if (reason.startsWith('lacks')) api.stub('connections.requiredSecrets', () => [{ answered: false } as never]);
  if (reason.startsWith('cannot')) api.stub('connections.requiredSecrets', () => Promise.reject(createApiError('Io')));
  await previous.reopenAll();
  await nextTick();
  expect([opened, previous.waiting.map(({ id }) => id)]).toEqual([['orders'], ['billing']]);
});

test('the start page waits while the shown connection may reopen, and no longer if that fails', async () => {
  const { api, previous } = await restart();
  api.stub('connections.open', () => Promise.reject(createApiError('Io')));
  const reopened = previous.reopenAll();
  expect(previous.isRestoring).toBe(true);
  await reopened;
  expect(previous.isRestoring).toBe(false);
});

test('a chosen connection gets its saved write permission, unless it was open before the restart', async () => {
  const { previous, opened } = await restart();
  await previous.openChosen('billing');
  await previous.openChosen('scratch');
  await nextTick();
  await useConnectionsStore().close('billing');
  await previous.openChosen('billing');
  await useWorkbenchStore().openProfile('orders');
  expect(opened).toEqual(['billing', 'scratch as saved', 'billing as saved', 'orders']);
});

test('reopening leaves the connection that the user has chosen on screen, and skips a dismissed one', async () => {
  const { previous, opened } = await restart();
  await previous.openChosen('scratch');
  const reopening = previous.reopenAll();
  previous.dismiss('orders');
  await reopening;
  expect([opened, useWorkbenchStore().shownId]).toEqual([['scratch as saved', 'billing'], 'scratch']);
  expect(loadOpenProfiles().profileIds).toEqual(['billing', 'scratch']);
});

test('the next restart skips files and the connections that the user has closed', async () => {
  const { api, previous } = await restart();
  await previous.reopenAll();
  api.emit('connections.changed', { connectionId: 'f', profileId: 'file', source: { can: {} } } as ConnectionState);
  await useConnectionsStore().close('orders');
  api.emit('connections.closed', { connectionId: 'billing' });
  await nextTick();
  expect(loadOpenProfiles().profileIds).toEqual(['billing']);
});

test('version 1 opens whole', () => {
  const stored = '{"version":1,"profileIds":["0123456789abcdef","fedcba9876543210"],"shown":"fedcba9876543210"}';
  expect(loadOpenProfiles({ getItem: () => stored })).toEqual({
    profileIds: ['0123456789abcdef', 'fedcba9876543210'],
    shown: 'fedcba9876543210',
  });
});

test.each([null, 'null', '{', '{"version":2,"profileIds":["a"]}', '{"version":1,"profileIds":[7]}'])(
  '%s reopens nothing',
  (stored) => {
    expect(loadOpenProfiles({ getItem: () => stored })).toEqual({ profileIds: [], shown: null });
  },
);
