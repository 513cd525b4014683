/** Tests the simulation itself: it must detect each of these deliberately injected faults. */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { isSoakTestRun } from '../support/soak.ts';
import { ANY_VIOLATION_PATTERN, findViolationsBySeed } from './find-violations.ts';
import { runStandaloneSimulation } from './world.ts';

describe('the simulation detects', () => {
  test('a server that acknowledges writes without fsync (forceSync=no)', async () => {
    const violations = await findViolationsBySeed(30, { config: { forceSync: 'no' } }, /the server acknowledged/);
    expect([...violations.values()].some((message) => message.includes('the server acknowledged'))).toBe(true);
  });

  test('a disk whose fsync does nothing', async () => {
    expect(
      (await findViolationsBySeed(30, { faults: { lyingSync: true } }, ANY_VIOLATION_PATTERN)).size,
    ).toBeGreaterThan(0);
  });

  // This fault can take hundreds of seeds to find.
  if (isSoakTestRun)
    test('a recovery that trusts the data that a failed fsync left in the page cache', async () => {
      expect(
        (await findViolationsBySeed(600, { faults: { forgetsDoubt: true } }, ANY_VIOLATION_PATTERN)).size,
      ).toBeGreaterThan(0);
    });

  test('a deleted transaction log, because the server refuses to start and names the problem', async () => {
    const violations = [...(await findViolationsBySeed(40, { faults: { losesLogs: true } })).values()];
    expect(violations.length).toBeGreaterThan(5);
    for (const message of violations)
      expect(message).toMatch(
        /it does not start again: StorageError: .*(transactions are missing|requires the transactions|is damaged)/,
      );
  });
});

test('the simulation produces the same run for the same seed', async () => {
  const one = await runStandaloneSimulation({ seed: 77, steps: 600 });
  const two = await runStandaloneSimulation({ seed: 77, steps: 600 });
  expect({ ...one, disk: null }).toEqual({ ...two, disk: null });
  expect([...one.disk.files].map(([name, { view }]) => [name, Buffer.from(view).toString('base64')])).toEqual(
    [...two.disk.files].map(([name, { view }]) => [name, Buffer.from(view).toString('base64')]),
  );
});
