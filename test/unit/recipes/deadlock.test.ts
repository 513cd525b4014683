/** Rings of clients that wait for each other. */

import { expect, test } from 'vitest';
import { below, seededRandom } from '../../../src/core/base/random.ts';
import { findDeadlocks, type Held } from '../../../src/core/recipes/deadlock.ts';

test('two that want what the other has', () => {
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

test('a line without a ring, and one who waits for himself, are none', () => {
  expect(
    findDeadlocks([
      { path: '/a', holders: [1n], waiting: [2n] },
      { path: '/b', holders: [2n], waiting: [3n] },
      { path: '/c', holders: [3n], waiting: [3n] },
    ]),
  ).toStrictEqual([]);
});

test('by chance: every ring is one, and none is found exactly where all can go on', () => {
  const random = seededRandom(3);
  for (let round = 0; round < 3_000; round++) {
    const session = (): bigint => BigInt(1 + below(random, 6));
    const locks: Held[] = Array.from({ length: 1 + below(random, 6) }, (_, at) => ({
      path: `/l${at}`,
      holders: [session()],
      waiting: Array.from({ length: below(random, 3) }, session),
    }));
    const rings = findDeadlocks(locks);
    for (const ring of rings) {
      ring.forEach(({ holds, waitsFor, session: one }, at) => {
        const next = ring[(at + 1) % ring.length];
        expect(locks.find(({ path }) => path === holds)?.holders).toContain(one);
        expect(locks.find(({ path }) => path === waitsFor)?.waiting).toContain(one);
        expect(locks.find(({ path }) => path === waitsFor)?.holders).toContain(next?.session);
      });
    }
    // Whoever waits for nobody goes on and gives back what he has, until nobody is left, or those who are stuck.
    let left = new Set(locks.flatMap(({ holders, waiting }) => [...holders, ...waiting]));
    const stuck = (one: bigint): boolean =>
      locks.some(
        ({ holders, waiting }) => waiting.includes(one) && holders.some((holder) => holder !== one && left.has(holder)),
      );
    for (let before = -1; before !== left.size;) {
      before = left.size;
      left = new Set([...left].filter(stuck));
    }
    expect(
      rings.length > 0,
      JSON.stringify(locks.map(({ path, holders, waiting }) => `${path} ${holders.join()} ${waiting.join()}`)),
    ).toBe(left.size > 0);
  }
});
