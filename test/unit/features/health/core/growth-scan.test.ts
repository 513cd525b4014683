/** Tests that the walk behind the forecasts reads no long child list, and says that the size of such a list is assumed. */

import { expect, test } from 'vitest';
import { MS_PER_DAY } from '#core/base/units.ts';
import type { Clock } from '#core/base/clock.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { checkForecasts, createForecast } from '#features/health/core/forecasts/forecasts.ts';
import { formatHealthFinding } from '#features/health/core/messages/format-findings.ts';
import { scanForGrowth } from '#features/health/service/growth-scan.ts';
import { FakeScheduler } from '#test/support/fake-scheduler.ts';

/** Scans a tree in which `/queue` is ten days old and gains `added` children between the two samples. */
async function scanQueue(count: number, added: number, juteMaxBuffer = 1_048_575) {
  const listed: string[] = [];
  let elapsedMs = 0;
  const clock: Clock = {
    wallMs: () => 11 * MS_PER_DAY + elapsedMs,
    monotonicMs: () => elapsedMs,
    after(delayMs, callback) {
      elapsedMs += delayMs;
      queueMicrotask(callback);
      return () => undefined;
    },
  };
  const client: ZooKeeper = {
    chroot: '',
    scheduler: new FakeScheduler(),
    get bulk() {
      return client;
    },
    capabilities: { systemPath: '/zookeeper' },
    exists(path: string) {
      const numChildren = path === '/' ? 1 : count + (elapsedMs > 0 ? added : 0);
      const times = { ctime: BigInt(MS_PER_DAY), mtime: BigInt(MS_PER_DAY) };
      const zxids = { czxid: 1n, mzxid: 1n, pzxid: 2n };
      return Promise.resolve({ stat: { ...times, ...zxids, cversion: numChildren, numChildren, dataLength: 0 } });
    },
    getChildrenRaw(path: string) {
      listed.push(path);
      return Promise.resolve({ names: Buffer.from('\0\0\0\x01\0\0\0\x05queue'), count: path === '/' ? 1 : 0 });
    },
  } as unknown as ZooKeeper;
  const { series } = await scanForGrowth(
    { client, clock, juteMaxBuffer, knownPaths: [] },
    new AbortController().signal,
  );
  const forecasts = series.map(createForecast).filter(({ kind }) => kind === 'childList');
  const outcome = checkForecasts(forecasts);
  return { listed, forecasts, findings: Array.isArray(outcome) ? outcome : [] };
}

test.each([
  [4_000, 1_048_575, ['/', '/queue']],
  [4_001, 1_048_575, ['/']],
  [4_001, 100_000_000, ['/']],
  [300, 65_536, ['/']],
])('with %i children and a jute.maxbuffer of %i, the walk lists %j', async (count, juteMaxBuffer, paths) => {
  expect((await scanQueue(count, 0, juteMaxBuffer)).listed).toEqual(paths);
});

test('a long list that keeps growing gets a date and a warning that names the assumption', async () => {
  const { forecasts, findings } = await scanQueue(14_998, 2);
  expect(forecasts).toMatchObject([{ path: '/queue', used: 600_000, isSizeAssumed: true, trend: 'growing' }]);
  expect((forecasts[0]?.remainingMs ?? 0) / MS_PER_DAY).toBeCloseTo(7.5, 1);
  expect(findings).toMatchObject([{ code: 'childListLong', severity: 'warning', confidence: 'inferred' }]);
  expect(JSON.stringify(findings.map((finding) => formatHealthFinding(finding)))).toContain('It has 15,000 children.');
});

test.each([
  [10_000, []],
  [30_000, ['info']],
  [60_000, ['warning']],
])('a list of %i children without visible growth has the findings %j', async (count, severities) => {
  expect((await scanQueue(count, 0)).findings.map(({ severity }) => severity)).toEqual(severities);
});
