import { expect, onTestFinished, test, vi } from 'vitest';
import { ChildListRefreshQueue } from '../../../../src/app/view/stores/tree/relist-queue.ts';

/** Returns a queue whose listings each take `durationMs`, and the paths that it has started to list. */
function createQueue(durationMs: number) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const listed: string[] = [];
  const queue = new ChildListRefreshQueue((path) => {
    listed.push(path);
    return new Promise((resolve) => setTimeout(resolve, durationMs));
  });
  for (const path of ['/made', '/']) queue.request(path);
  return { queue, listed };
}

test('a listing that stalls for 5 s delays the next one by at most 2 s', async () => {
  const { listed } = createQueue(5_000);
  await vi.advanceTimersByTimeAsync(120 + 5_000 + 1_999);
  expect(listed).toEqual(['/made']);
  await vi.advanceTimersByTimeAsync(1);
  expect(listed).toEqual(['/made', '/']);
});

test('a cancelled reload is skipped', async () => {
  const { queue, listed } = createQueue(1);
  queue.cancel('/made');
  await vi.advanceTimersByTimeAsync(1_000);
  expect(listed).toEqual(['/']);
});
