/** Simulates the request scheduler on different links. All times are simulated. */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import type { ZooKeeper } from '#core/client/api.ts';
import { Op } from '#core/client/op.ts';
import { MAX_BURST_REQUESTS, MAX_UNSIZED_READS } from '#core/client/request-scheduler.ts';
import { MAX_QUEUE_REQUESTS, MAX_WINDOW_BYTES, MAX_WINDOW_REQUESTS } from '#core/client/send-window.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import type { LinkConditions } from '../../support/network-link.ts';
import { DistantServer } from './server.ts';

const NARROW = { roundTripMs: 100, bitsPerSecond: 10_000_000 };

async function start(
  conditions: Partial<LinkConditions>,
  requestsPerMs = Infinity,
  options: { isVerbatim?: true } = {},
) {
  const server = await DistantServer.start(conditions);
  const client = server.connect(options);
  await server.run(client.exists('/'));
  server.requestsPerMs = requestsPerMs;
  server.queueLengths = [];
  return { server, client };
}

const repeat = (client: ZooKeeper, count: number, request: () => Promise<unknown>): Promise<unknown> =>
  client.scheduler.map(Array.from({ length: count }), undefined, request);
const readStats = (client: ZooKeeper, count: number): Promise<unknown> =>
  repeat(client, count, () => client.bulk.exists('/'));
const percentile = (values: readonly number[], share: number): number =>
  values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) * share)]!;

describe('the window', () => {
  test('fills a distant link within a dozen round trips, without bursts', async () => {
    const { server, client } = await start({ roundTripMs: 100 });
    expect(await server.link.countRoundTrips(() => server.run(readStats(client, 12_000)))).toBeLessThanOrEqual(13);
    expect(client.scheduler.window).toBe(MAX_WINDOW_REQUESTS);
    expect(percentile(server.queueLengths, 1)).toBeLessThanOrEqual(MAX_BURST_REQUESTS);
  });

  test.each([
    { requestsPerMs: Infinity, maxRoundTrips: 6 },
    { requestsPerMs: 15, maxRoundTrips: 5 },
  ])('jumps to a share of the rate that a burst has shown: %j', async ({ requestsPerMs, maxRoundTrips }) => {
    const { server, client } = await start({ roundTripMs: 100 }, requestsPerMs);
    expect(await server.measureMs(readStats(client, 3_000))).toBeLessThanOrEqual(100 * maxRoundTrips);
    // The jump causes no queue. Only the growth in later rounds reaches the server's capacity.
    expect(percentile(server.queueLengths.slice(0, 250), 1)).toBeLessThanOrEqual(MAX_BURST_REQUESTS);
    expect(percentile(server.queueLengths, 1)).toBeLessThanOrEqual(MAX_QUEUE_REQUESTS + 256);
  });

  test.each([
    { roundTripMs: 8, requestsPerMs: Infinity },
    { roundTripMs: 100, requestsPerMs: 1 },
  ])('does not jump for a near or a slow server: %j', async ({ roundTripMs, requestsPerMs }) => {
    const { server, client } = await start({ roundTripMs }, requestsPerMs);
    const { window } = client.scheduler;
    await server.run(readStats(client, window));
    await server.run(readStats(client, 1));
    expect(client.scheduler.window).toBe(window);
  });

  test('grows in spite of jitter', async () => {
    const { server, client } = await start({ roundTripMs: 100 }, 15);
    server.jitterMs = 20;
    expect(await server.measureMs(readStats(client, 10_000))).toBeLessThan(22 * 140);
  });

  test('grows although an SSH server delays small packets', async () => {
    const { server, client } = await start({ roundTripMs: 100 }, 15);
    server.usesNagle = true;
    expect(await server.measureMs(readStats(client, 10_000))).toBeLessThan(2_200);
  });

  test.each([
    { roundTripMs: 1, requestsPerMs: 10 },
    { roundTripMs: 1, requestsPerMs: 0.5 },
    { roundTripMs: 100, requestsPerMs: 4 },
    { roundTripMs: 100, requestsPerMs: 0.5 },
  ])('keeps a server busy, and its queue short: %j', async ({ roundTripMs, requestsPerMs }) => {
    const { server, client } = await start({ roundTripMs }, requestsPerMs);
    const busyMs = 1_000 + 15 * roundTripMs + 500 / requestsPerMs;
    const durationMs = await server.measureMs(readStats(client, busyMs * requestsPerMs));
    expect(durationMs).toBeLessThan(1.1 * busyMs + 4 * roundTripMs);
    expect(percentile(server.queueLengths, 0.5)).toBeLessThanOrEqual(Math.min(128, 48 + 20 * requestsPerMs));
    // At the start, the window grows for two rounds before the queue shows.
    expect(percentile(server.queueLengths, 1)).toBeLessThanOrEqual(MAX_QUEUE_REQUESTS + 2 * 256);
  });

  test('shrinks when the server slows down, and does not mistake its own queue for distance', async () => {
    const { server, client } = await start({ roundTripMs: 100 }, 5);
    const work = readStats(client, 13_000);
    await server.run(server.sleep(1_200));
    server.requestsPerMs = 0.2;
    await server.run(server.sleep(6_000));
    server.queueLengths = [];
    await server.run(work);
    expect(server.queueLengths.length).toBeGreaterThan(30_000);
    // The shortest queue has 32 requests, and they are sent in groups of 16. A drifting base would exceed this.
    expect(percentile(server.queueLengths.slice(-10_000), 0.9)).toBeLessThanOrEqual(1.1 * (32 + 16));
  });

  test('recovers when the route becomes longer', async () => {
    const { server, client } = await start({ roundTripMs: 50 }, 0.5);
    const work = readStats(client, 9_000);
    await server.run(server.sleep(500));
    server.link.configure({ roundTripMs: 300 });
    await server.run(work);
    expect(client.scheduler.window).toBeGreaterThan(150);
  });

  test('limits what reaches the server after a stall', async () => {
    const { server, client } = await start({ roundTripMs: 100 });
    const work = readStats(client, 16_000);
    await server.run(server.sleep(900));
    server.stalledUntilMs = server.clock.nowMs + 500;
    await server.run(work);
    expect(percentile(server.queueLengths, 1)).toBeGreaterThan(MAX_WINDOW_REQUESTS / 2);
    expect(percentile(server.queueLengths, 1)).toBeLessThanOrEqual(MAX_WINDOW_REQUESTS);
  });

  test('counts a multi as several requests', async () => {
    const { server, client } = await start({ roundTripMs: 100 });
    const ops = Array.from({ length: 64 }, () => Op.check('/', -1));
    const work = repeat(client, 10, () => client.bulk.multi(ops));
    await server.run(server.sleep(20));
    expect(client.scheduler.inFlight).toBe(3);
    await server.run(work);
  });
});

describe('large values', () => {
  test.each([
    { valueBytes: 2_000, count: 1_500, isSized: true },
    { valueBytes: 50_000, count: 80, isSized: true },
    { valueBytes: 900_000, count: 6, isSized: true },
    { valueBytes: 2_000, count: 1_500, isSized: false },
  ])(
    'a click on a narrow link waits for a round trip and a reply at most: %j',
    async ({ valueBytes, count, isSized }) => {
      const server = await DistantServer.start(NARROW);
      await server.populate(['/value'], valueBytes);
      const job = server.connect({ isVerbatim: !isSized });
      const window = server.connect();
      await server.run(Promise.all([job.exists('/'), window.exists('/')]));
      const state = { isDone: false };
      const startMs = server.clock.nowMs;
      const work = repeat(job, count, () => job.bulk.getData('/value', isSized ? { replyBytes: valueBytes } : {}));
      void work.then(() => (state.isDone = true));
      const clicks: number[] = [];
      while (!state.isDone) clicks.push(await server.measureMs(window.exists('/')));
      const replyMs = (8_000 * valueBytes) / NARROW.bitsPerSecond;
      expect(Math.max(...clicks)).toBeLessThanOrEqual(2 * NARROW.roundTripMs + replyMs + 10);
      expect(server.clock.nowMs - startMs).toBeLessThan(1.25 * count * replyMs + 500);
    },
  );

  test('a wide link gets more bytes in flight, up to the limit', async () => {
    const { server, client } = await start({ roundTripMs: 100 });
    await server.populate(['/value'], 500_000);
    const work = repeat(client, 120, () => client.bulk.getData('/value', { replyBytes: 500_000 }));
    expect(await server.link.countRoundTrips(() => server.run(work))).toBeLessThanOrEqual(16);
    expect(server.maxReplyBytes).toBeLessThanOrEqual(MAX_WINDOW_BYTES + 510_000);
  });

  test('in the library, few reads of unknown size are in flight, however small the earlier replies were', async () => {
    const { server, client } = await start({ roundTripMs: 100 }, Infinity, { isVerbatim: true });
    let maxInFlight = 0;
    client.requests.on(() => (maxInFlight = Math.max(maxInFlight, client.scheduler.inFlight + 1)));
    await server.run(readStats(client, 1_000));
    maxInFlight = 0;
    await server.run(repeat(client, 500, () => client.bulk.getData('/')));
    expect(maxInFlight).toBe(MAX_UNSIZED_READS);
  });

  test('in the library, few reads of unknown size are queued, so other bulk requests do not wait behind them', async () => {
    const { server, client } = await start({ roundTripMs: 100 }, Infinity, { isVerbatim: true });
    await server.run(readStats(client, 5_000));
    const work = repeat(client, 1_000, () => client.bulk.getData('/'));
    expect(await server.measureMs(client.bulk.exists('/'))).toBeLessThan(250);
    await server.run(work);
  });
});

describe('sessions', () => {
  test('share one window and take turns in it', async () => {
    const { server, client } = await start({ roundTripMs: 100 }, 1);
    const second = server.connect();
    await server.run(second.exists('/'));
    const long = readStats(client, 4_000);
    await server.run(server.sleep(1_000));
    server.queueLengths = [];
    expect(await server.measureMs(readStats(second, 500))).toBeLessThan(1_400);
    expect(percentile(server.queueLengths, 0.5)).toBeLessThanOrEqual(48);
    await server.run(long);
  });

  test('an ordinary request overtakes the waiting bulk requests, which keep their order', async () => {
    const { server, client } = await start({ roundTripMs: 100 });
    const order: number[] = [];
    const work = Array.from({ length: 1_000 }, (_, at) => client.bulk.exists('/').then(() => order.push(at)));
    expect(await server.measureMs(client.exists('/'))).toBeLessThanOrEqual(105);
    await server.run(Promise.all(work));
    expect(order).toEqual(work.map((_, at) => at));
  });

  test.each(['reconnect', 'abandon', 'close', 'cancel'] as const)('%s frees the window for the others', async (end) => {
    const { server, client } = await start({ roundTripMs: 100 });
    const second = server.connect();
    const cancel = createCancelSource();
    const lost = Promise.allSettled(Array.from({ length: 500 }, () => client.bulk.exists('/', cancel)));
    const work = readStats(second, 200);
    await server.run(server.sleep(20));
    if (end === 'cancel') cancel.cancel();
    else void client[end]();
    expect((await server.run(lost)).filter(({ status }) => status === 'rejected').length).toBeGreaterThan(400);
    await server.run(work);
    expect(server.scheduler.freeRequests).toBe(server.scheduler.window);
    expect(client.scheduler).toMatchObject({ inFlight: 0, hasRoom: true });
  });
});

describe('map', () => {
  test('may be nested, keeps the order of the results, and queues few requests', async () => {
    const { server, client } = await start({ roundTripMs: 100 });
    const items = Array.from({ length: 50 }, (_, at) => at);
    let maxQueued = 0;
    const rows = client.scheduler.map(items, undefined, (row) =>
      client.scheduler.map(items, undefined, async (column) => {
        maxQueued = Math.max(maxQueued, client.load.queued);
        await client.bulk.exists('/');
        return row * 50 + column;
      }),
    );
    expect((await server.run(rows)).flat()).toEqual(Array.from({ length: 2_500 }, (_, at) => at));
    expect(maxQueued).toBeLessThanOrEqual(client.scheduler.window);
  });

  test('starts no task after a failure or a cancellation', async () => {
    for (const isCancelled of [false, true]) {
      const { server, client } = await start({ roundTripMs: 100 });
      const cancel = createCancelSource();
      let started = 0;
      const work = client.scheduler.map(Array.from({ length: 5_000 }), cancel.signal, async (_, at) => {
        started++;
        await client.bulk.getACL(at === 0 && !isCancelled ? '/missing' : '/');
        if (isCancelled) cancel.cancel();
      });
      await expect(server.run(work)).rejects.toMatchObject({ code: isCancelled ? 'Cancelled' : 'NoNode' });
      await server.run(server.sleep(1_000));
      expect(started).toBeLessThan(300);
    }
  });

  test('a short task list is not starved by a long one', async () => {
    const { server, client } = await start({ roundTripMs: 100 }, 1);
    const long = readStats(client, 4_000);
    await server.run(server.sleep(1_500));
    expect(await server.measureMs(readStats(client, 50))).toBeLessThan(400);
    await server.run(long);
  });
});
