import { expect, test } from 'vitest';
import { createReadAccount, ReadPolicy } from '#core/client/read-policy.ts';
import type { ReadPurpose } from '#core/model/read-cost.ts';
import { FakeClock } from './fake-clock.ts';

/** Lets each consumer read as often as the policy allows, for five minutes. Returns the times of their reads. */
function runConsumers(consumers: readonly (readonly [ReadPurpose, bytes: number, intervalMs: number])[]): number[][] {
  const clock = new FakeClock();
  const policy = new ReadPolicy(clock);
  const states = consumers.map(([purpose, bytes, intervalMs]) => ({
    account: createReadAccount(purpose),
    bytes,
    intervalMs,
    times: [] as number[],
  }));
  for (let nowMs = 0; nowMs < 300_000; nowMs += 100, clock.nowMs += 100)
    for (const { account, bytes, intervalMs, times } of states) {
      if (nowMs < (times.at(-1) ?? -Infinity) + intervalMs || policy.getWaitMs(account, bytes) > 0) continue;
      policy.record(account, 0, bytes);
      times.push(nowMs);
    }
  return states.map(({ times }) => times);
}

test('a small znode stays live beside busy large ones, and no minute exceeds 5 MB', () => {
  const consumers = [
    ['reread', 16_000, 0],
    ['reread', 900_000, 0],
    ['openZnode', 500_000, 0],
    ['reread', 500, 1_000],
  ] as const;
  const times = runConsumers(consumers);
  // The open znode may empty the bucket, which then needs two seconds to reach the floor of a reread.
  const small = times[3] ?? [];
  expect(Math.max(...small.map((atMs, index) => atMs - (small[index - 1] ?? 0)))).toBeLessThanOrEqual(3_000);
  for (const each of times) expect(each.at(-1)).toBeGreaterThan(200_000);
  const reads = consumers.flatMap(([, bytes], index) => (times[index] ?? []).map((atMs) => ({ atMs, bytes })));
  for (let fromMs = 0; fromMs < 300_000; fromMs += 1_000) {
    const minute = reads.filter(({ atMs }) => atMs >= fromMs && atMs < fromMs + 60_000);
    expect(minute.reduce((sum, { bytes }) => sum + bytes, 0)).toBeLessThanOrEqual(5e6);
  }
});

test('the open znode gets the largest share', () => {
  const [report = [], open = []] = runConsumers([
    ['report', 100_000, 0],
    ['openZnode', 100_000, 0],
  ]);
  expect(open.length).toBeGreaterThan(1.5 * report.length);
});

test('a read above the budget never fits, unless the user has asked for it', () => {
  const policy = new ReadPolicy(new FakeClock());
  expect(policy.getWaitMs(createReadAccount('report'), 1_800_000)).toBe(Infinity);
  expect(policy.getWaitMs(createReadAccount('job'), 1e9)).toBe(0);
});
