import { createPinia, setActivePinia } from 'pinia';
import { expect, test } from 'vitest';
import type { ConnectionState } from '../../../../src/app/contract/connections.ts';
import { provideBackend } from '../../../../src/app/view/stores/backend.ts';
import { useConnectionsStore } from '../../../../src/app/view/stores/connections.ts';
import { useEventFeedStore, type EventFeedEntry } from '../../../../src/app/view/stores/feed.ts';
import { createFakeApi } from './fake-api.ts';

test('the feed forgets how far a connection was cleared when that connection closes', async () => {
  const api = createFakeApi();
  const ids = ['a', 'b'];
  api.stub('connections.list', () => ids.map((connectionId) => ({ connectionId }) as ConnectionState));
  api.stub('feed.history', ({ connectionId }) => [{ connectionId, seq: 1 } as EventFeedEntry]);
  provideBackend(api);
  setActivePinia(createPinia());
  await useConnectionsStore().start();
  const feed = useEventFeedStore();
  for (const id of ids) {
    await feed.track(id);
    feed.clear(id);
  }
  expect(ids.map(feed.clearedSeq)).toEqual([1, 1]);
  api.emit('connections.closed', { connectionId: 'a' });
  expect(ids.map(feed.clearedSeq)).toEqual([0, 1]);
});
