/** Tests the detection of cycles of clients that wait for each other's locks. */

import { expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { findDeadlocks, type LockHoldersAndWaiters } from '#core/recipes/deadlock.ts';

test("finds two sessions that each wait for the other's lock", () => {
  const locks = [
    { path: '/a', holders: [1n], waiting: [2n, 3n] },
    { path: '/b', holders: [2n], waiting: [1n] },
    { path: '/c', holders: [4n], waiting: [1n] },
  ];
  expect(findDeadlocks(locks)).toStrictEqual([
    [
      { session: 2n, holds: '/b', waitsFor: '/a' },
      { session: 1n, holds: '/a', waitsFor: '/b' },
    ],
  ]);
});

test('finds no deadlock in a chain without a cycle, or in a session that waits for itself', () => {
  expect(
    findDeadlocks([
      { path: '/a', holders: [1n], waiting: [2n] },
      { path: '/b', holders: [2n], waiting: [3n] },
      { path: '/c', holders: [3n], waiting: [3n] },
    ]),
  ).toStrictEqual([]);
});

test(
  'on random input, reports only real cycles, and reports none exactly when all sessions can proceed',
  { tags: 'slow' },
  () => {
    const random = createSeededRandom(3);
    for (let round = 0; round < 3_000; round++) {
      const session = (): bigint => BigInt(1 + randomIntBelow(random, 6));
      const locks: LockHoldersAndWaiters[] = Array.from({ length: 1 + randomIntBelow(random, 6) }, (_, index) => ({
        path: `/l${index}`,
        holders: [session()],
        waiting: Array.from({ length: randomIntBelow(random, 3) }, session),
      }));
      const cycles = findDeadlocks(locks);
      for (const cycle of cycles) {
        cycle.forEach(({ holds, waitsFor, session: sessionId }, index) => {
          const next = cycle[(index + 1) % cycle.length];
          expect(locks.find(({ path }) => path === holds)?.holders).toContain(sessionId);
          expect(locks.find(({ path }) => path === waitsFor)?.waiting).toContain(sessionId);
          expect(locks.find(({ path }) => path === waitsFor)?.holders).toContain(next?.session);
        });
      }
      // Compute the expected result: repeatedly remove each session that is not blocked, and release its locks. Any
      // remaining sessions are deadlocked.
      let remaining = new Set(locks.flatMap(({ holders, waiting }) => [...holders, ...waiting]));
      const isBlocked = (sessionId: bigint): boolean =>
        locks.some(
          ({ holders, waiting }) =>
            waiting.includes(sessionId) && holders.some((holder) => holder !== sessionId && remaining.has(holder)),
        );
      for (let before = -1; before !== remaining.size;) {
        before = remaining.size;
        remaining = new Set([...remaining].filter(isBlocked));
      }
      expect(
        cycles.length > 0,
        JSON.stringify(locks.map(({ path, holders, waiting }) => `${path} ${holders.join()} ${waiting.join()}`)),
      ).toBe(remaining.size > 0);
    }
  },
);
