/** Tests the Watch events panel. */

import { createPinia, setActivePinia } from 'pinia';
import { expect, onTestFinished, test, vi } from 'vitest';
import { h } from 'vue';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { UpdatePacer } from '#app/shared/view/base/update-pacer.ts';
import { useEventFeedStore } from '#app/watches/view/stores/feed.ts';
import { useWatchesStore } from '#app/watches/view/stores/watches.ts';
import WatchEventsPanel from '#app/watches/view/WatchEventsPanel.vue';
import { click, waitFor, waitForText } from './support/controls.ts';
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

test.each([
  ['also removes the events that wait for the next update', false],
  ['keeps the events that have arrived during a pause', true],
])('Clear %s', async (_name, isPaused) => {
  const { harness, connectionId, show, create } = await openWindow();
  onTestFinished(() => sessionStorage.clear());
  const feed = useEventFeedStore();
  async function createAndReceive(path: string): Promise<number> {
    create(path, 'world:anyone:cdrwa');
    await harness.clock.advance(1_000);
    await waitFor(() => expect(feed.log(connectionId).rows.at(-1)).toMatchObject({ path }));
    return feed.log(connectionId).lastSeq;
  }
  await show(() => h(WatchEventsPanel, { connectionId }));
  await useWatchesStore().add(connectionId, '/', 'recursive');
  const shownSeq = await createAndReceive('/shown');
  await waitForText('/shown');

  if (isPaused) await click('Pause');
  const request = vi.spyOn(UpdatePacer.prototype, 'request').mockReturnValue();
  onTestFinished(() => request.mockRestore());
  const waitingSeq = await createAndReceive('/waiting');
  await click(/^Clear/);
  expect(feed.clearedSeq(connectionId)).toBe(isPaused ? shownSeq : waitingSeq);
});

test.each([
  ['/app', 'This session cannot read /app/secret. Since ZooKeeper 3.8.4 and 3.9.2, its changes are not reported.'],
  ['/app/secret', 'only changes to its readable descendants are reported'],
])('the panel says what a watch on %s does not report, until credentials make it readable', async (path, warning) => {
  const { harness, connectionId, show, create, logIn } = await openWindow();
  const { id } = await harness.call('acl.digest', { user: 'bob', password: 'pw' });
  create('/app', 'world:anyone:cdrwa');
  create('/app/secret', `digest:${id}:cdrwa`);
  await show(() => h(WatchEventsPanel, { connectionId }));

  await useWatchesStore().add(connectionId, path, 'recursive');
  await harness.clock.advance(1_000);
  await waitForText(warning);

  await logIn('bob');
  await harness.clock.advance(1_000);
  await waitFor(() => expect(document.body.textContent).not.toContain('cannot read'));
});

test('without persistent watches, the panel says that an unreadable subtree is not reported on any version', async () => {
  const { harness, connectionId, show, create } = await openWindow();
  harness.client.addWatch = () => Promise.reject(new KeeperError(ErrorCode.Unimplemented));
  create('/app', 'world:anyone:cdrwa');
  create('/app/secret', 'world:anyone:cdwa');
  await show(() => h(WatchEventsPanel, { connectionId }));

  await useWatchesStore().add(connectionId, '/app', 'recursive');
  await harness.clock.advance(1_000);
  await waitForText('This session cannot read /app/secret, so changes to it and its descendants are not reported.');
});
