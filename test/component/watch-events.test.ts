/** Tests that clearing the watch events outlasts a reload of the window. */

import { createPinia, setActivePinia } from 'pinia';
import { expect, onTestFinished, test } from 'vitest';
import { h } from 'vue';
import { useEventFeedStore } from '#app/watches/view/stores/feed.ts';
import WatchEventsPanel from '#app/watches/view/WatchEventsPanel.vue';
import { waitFor } from './support/controls.ts';
import { openWindow } from './support/window.ts';

test('cleared events stay cleared after a reload', async () => {
  const { connectionId, show } = await openWindow();
  onTestFinished(() => sessionStorage.clear());
  await show(() => h(WatchEventsPanel, { connectionId }));
  const feed = useEventFeedStore();
  await waitFor(() => expect(feed.log(connectionId).lastSeq).toBeGreaterThan(0));
  feed.clear(connectionId);

  setActivePinia(createPinia());
  const reloaded = useEventFeedStore();
  expect(reloaded).not.toBe(feed);
  expect(reloaded.clearedSeq(connectionId)).toBe(feed.log(connectionId).lastSeq);
  expect(reloaded.clearedSeq('another')).toBe(0);
});
