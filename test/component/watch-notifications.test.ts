/** Tests the desktop notifications of watch events. The journey tests the count of unseen events. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useUnseenEventsStore } from '#app/watches/view/stores/unseen-events.ts';
import { openWindow } from './support/window.ts';

async function watchInBackground(notifyOfWatchEvents: boolean) {
  const { connectionId } = await openWindow();
  const bodies: string[] = [];
  const show = vi.fn(function (_title: string, { body }: { body: string }) {
    bodies.push(body);
  });
  vi.stubGlobal('Notification', Object.assign(show, { permission: 'granted' }));
  const hasFocus = vi.spyOn(document, 'hasFocus').mockReturnValue(false);
  await useAppStore().updateSettings({ notifyOfWatchEvents });
  const on = vi.spyOn(getBackend(), 'on');
  useUnseenEventsStore();
  const receive = on.mock.calls.find(([name]) => name === 'feed.entries')?.[1] as (entries: object[]) => void;
  vi.useFakeTimers();
  onTestFinished(() => {
    vi.useRealTimers().unstubAllGlobals();
    hasFocus.mockRestore();
  });
  const change = (path: string, watchId: string | null = 'w'): void =>
    receive([{ connectionId, path, watchId, type: 'NodeDataChanged', after: Buffer.from('secret') }]);
  return { bodies, change, hasFocus };
}

test('the first event notifies at once, and the next ones together after 30 seconds, without a value', async () => {
  const { bodies, change } = await watchInBackground(true);
  for (const path of ['/a', '/b', '/c']) change(path);
  change('/open-tab', null);
  vi.advanceTimersByTime(29_000);
  expect(bodies).toEqual(['A change at /a']);
  vi.advanceTimersByTime(90_000);
  expect(bodies).toEqual(['A change at /a', '2 changes, most recently at /c']);
  // The window repeats each one, because the system may have dropped it.
  expect(useToastsStore().recent.map(({ text }) => text)).toEqual(bodies.toReversed().map((body) => `test: ${body}`));
});

test.for(['switched off', 'focused'])('there is no notification while %s', async (state) => {
  const { bodies, change, hasFocus } = await watchInBackground(state === 'focused');
  hasFocus.mockReturnValue(state === 'focused');
  change('/a');
  expect(bodies).toEqual([]);
});
