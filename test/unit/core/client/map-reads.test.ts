import { expect, test } from 'vitest';
import { mapReads, MIN_TASKS_TOGETHER } from '#core/client/map-reads.ts';
import { RoundTripCounter, UNLIMITED_SCHEDULER } from '#test/support/round-trips.ts';

/** Runs 1,000 tasks of five sequential requests. A task's result says whether the budget allowed all five. */
async function runTasks(budget: number) {
  const link = new RoundTripCounter();
  const send = link.delay(() => Promise.resolve());
  let remaining = budget;
  const options = { scheduler: UNLIMITED_SCHEDULER, signal: undefined, countAffordable: () => remaining / 5 };
  const results = await mapReads(Array.from({ length: 1_000 }), options, async () => {
    for (let step = 0; step < 5; step++) {
      if (remaining-- <= 0) return false;
      await send();
    }
    return true;
  });
  return { results, roundTrips: link.count };
}

test('all tasks run together if the budget allows it', async () => {
  expect(await runTasks(5_000)).toEqual({ results: Array(1_000).fill(true), roundTrips: 5 });
});

test('a budget that is too small leaves the first tasks complete', async () => {
  const { results } = await runTasks(1_000);
  expect(results.indexOf(false)).toBeGreaterThanOrEqual(200 - MIN_TASKS_TOGETHER);
});
