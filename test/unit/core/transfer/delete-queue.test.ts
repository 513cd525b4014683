import { expect, test } from 'vitest';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { DeleteQueue, type DeleteQueueDeps } from '#core/transfer/write/delete-queue.ts';
import { FakeScheduler } from '#test/support/fake-scheduler.ts';
import { flushPromises } from '../client/fake-clock.ts';

interface Znode {
  readonly path: string;
}

/** Creates a queue whose batches run until the test ends them. */
function createQueue(nodes: number, deps: Partial<DeleteQueueDeps<Znode>> = {}) {
  const running: { paths: string[]; resolve(): void; reject(error: Error): void }[] = [];
  const queue = new DeleteQueue<Znode>({
    session: { scheduler: new FakeScheduler() },
    getLimits: () => ({ nodes, requestBytes: Infinity, chroot: '' }),
    run: (batch) =>
      new Promise((resolve, reject) => running.push({ paths: batch.map(({ path }) => path), resolve, reject })),
    ...deps,
  });
  return { queue, running };
}

const listLeaves = (count: number): Znode[] => Array.from({ length: count }, (_, index) => ({ path: `/t/${index}` }));

test.each([1, 2, 3, 4, 5])(
  'a znode never overtakes a descendant, whichever batch ends first (seed %d)',
  async (seed) => {
    const random = createSeededRandom(seed);
    const listChildrenFirst = (path: string, depth: number): string[] => [
      ...Array.from({ length: depth === 0 ? 0 : 1 + randomIntBelow(random, 4) }, (_, index) =>
        listChildrenFirst(`${path}/${index}`, depth - 1),
      ).flat(),
      path,
    ];
    const remaining = new Set(listChildrenFirst('/t', 5));
    const { queue, running } = createQueue(4);
    for (const path of remaining) queue.add({ path });
    expect(running.length).toBeGreaterThan(1);
    for (await flushPromises(); running.length > 0; await flushPromises()) {
      const [batch] = running.splice(randomIntBelow(random, running.length), 1);
      for (const path of batch?.paths ?? []) {
        expect([...remaining].filter((each) => isInSubtree(each, path))).toEqual([path]);
        remaining.delete(path);
      }
      batch?.resolve();
    }
    expect([...remaining]).toEqual([]);
  },
);

test("the running batches are limited by the scheduler's window, and by their data", () => {
  const small = createQueue(32);
  void small.queue.runAll(listLeaves(1_000));
  expect(small.running).toHaveLength((4 * new FakeScheduler().window) / 32);
  const large = createQueue(32, { countDataBytes: () => 1024 * 1024 });
  void large.queue.runAll(listLeaves(1_000));
  expect(large.running.map(({ paths }) => paths.length)).toEqual([4, 4, 4, 4]);
});

test('a batch fits into the request size, counting the chroot and the bytes of each path', () => {
  const { queue, running } = createQueue(256, { getLimits: () => ({ nodes: 256, requestBytes: 80, chroot: '/app' }) });
  void queue.runAll(['/一', '/二', '/三', '/四'].map((path) => ({ path: `/t${path}` })));
  expect(running.map(({ paths }) => paths)).toEqual([['/t/一', '/t/二']]);
});

test('after a failure, no batch starts, and the error is thrown when the others have ended', async () => {
  const { queue, running } = createQueue(256);
  let failure: unknown = null;
  queue.runAll(listLeaves(1_000)).catch((error: unknown) => (failure = error));
  running[0]?.reject(new Error('disk full'));
  await flushPromises();
  expect(failure).toBeNull();
  running[1]?.resolve();
  await flushPromises();
  expect(failure).toEqual(new Error('disk full'));
  expect(running).toHaveLength(2);
});
