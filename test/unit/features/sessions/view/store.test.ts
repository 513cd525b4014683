/** Tests that a poll or a live update does not erase the failure of another action. */

import { expect, test } from 'vitest';
import { useCoordinationStore, type RecipeReport } from '#features/coordination/view/store.ts';
import { useSessionsStore, type SessionsReport } from '#features/sessions/view/store.ts';
import { connectStores, mount } from '#test/unit/app/shared/view/connected-stores.ts';
import { createApiError, createFakeApi } from '#test/unit/app/shared/view/fake-api.ts';

function setUp() {
  const api = createFakeApi();
  connectStores(api, 'c');
  api.stub('sessions.list', () => ({ sessions: [] }) as unknown as SessionsReport);
  return api;
}

test('the failure of "List all watches" stays after a refresh, until the watches are listed again', async () => {
  const api = setUp();
  const sessions = useSessionsStore();
  api.stub('sessions.watches', () => Promise.reject(createApiError('ConnectionLoss')));
  await sessions.listWatches('c');
  await sessions.refresh('c');
  await sessions.refresh('c', { rescan: true });
  expect(sessions.of('c')).toMatchObject({ watchesFailure: { code: 'ConnectionLoss' }, failure: null, busy: null });
  api.stub('sessions.watches', () => ({ watches: 0, incomplete: [] }));
  await sessions.listWatches('c');
  expect(sessions.of('c').watchesFailure).toBeNull();
});

test('the failure of a scan for owners stays after a refresh', async () => {
  const api = setUp();
  const sessions = useSessionsStore();
  api.stub('sessions.scan', () => Promise.reject(createApiError('AuthFailed')));
  await sessions.scan('c', true);
  await sessions.refresh('c');
  expect(sessions.of('c')).toMatchObject({ scanFailure: { code: 'AuthFailed' }, scannedNodes: null });
});

test('the failure of a scan for locks stays after a live update', async () => {
  const api = setUp();
  const store = useCoordinationStore();
  api.stub('coordination.find', () => ({ found: [], requests: 1 }) as unknown as RecipeReport);
  api.stub('coordination.search', () => Promise.reject(createApiError('NoNode')));
  mount(() => store.use('c', () => true));
  await store.search('c', '/missing', null);
  await store.refresh('c');
  expect(store.of('c')).toMatchObject({ report: { requests: 1 }, searchFailure: { code: 'NoNode' } });
});
