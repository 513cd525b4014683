/**
 * Tests with random input that a recipe's wait queue is sorted by creation order, regardless of the znode names and the
 * order of the listing.
 */

import { expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom, createShuffledCopy, type Random } from '#core/base/random.ts';
import { formatSequenceSuffix } from '#core/model/znode-path.ts';
import type { RecipeChildNode } from '#core/recipes/types.ts';
import { recognizeRecipe } from '#core/recipes/recognize.ts';
import { createStat } from './recipe-fixtures.ts';

const randomHex = (random: Random): string =>
  Array.from({ length: 4 }, () => random.uint32().toString(16).padStart(8, '0')).join('');
const randomProtectedPrefix = (random: Random): string =>
  `_c_${randomHex(random).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')}-`;

interface Library {
  readonly write: (random: Random) => string;
  readonly read?: (random: Random) => string;
}
const LIBRARIES: readonly Library[] = [
  { write: (random) => `${randomProtectedPrefix(random)}lock-` },
  { write: (random) => `${randomProtectedPrefix(random)}latch-` },
  {
    write: (random) => `${randomProtectedPrefix(random)}__WRIT__`,
    read: (random) => `${randomProtectedPrefix(random)}__READ__`,
  },
  { write: (random) => `${randomHex(random)}__lock__`, read: (random) => `${randomHex(random)}__rlock__` },
];

interface GeneratedNode extends RecipeChildNode {
  readonly reads: boolean;
}

/** Generates znodes in creation order. The sequence counter may overflow partway through. */
function generateQueue(random: Random, library: Library, hasStats: boolean): GeneratedNode[] {
  let sequence =
    randomIntBelow(random, 4) === 0 ? 0x7fff_ffff - randomIntBelow(random, 4) : randomIntBelow(random, 0x7fff_0000);
  let czxid = BigInt(randomIntBelow(random, 1000));
  return Array.from({ length: 1 + randomIntBelow(random, 8) }, () => {
    const reads = library.read !== undefined && randomIntBelow(random, 2) === 0;
    const name = `${(reads ? (library.read ?? library.write) : library.write)(random)}${formatSequenceSuffix(sequence | 0)}`;
    sequence = (sequence + 1 + randomIntBelow(random, 3)) | 0;
    czxid += BigInt(1 + randomIntBelow(random, 5));
    return { name, reads, ...(hasStats ? { stat: createStat({ czxid, ephemeralOwner: 5n }) } : {}) };
  });
}

test.each([
  ['with what the servers know of them', true],
  ['by their names alone', false],
])('holders and waiters are in creation order %s', { tags: 'slow' }, (_title, hasStats) => {
  const random = createSeededRandom(17);
  for (let round = 0; round < 3_000; round++) {
    const library = LIBRARIES[randomIntBelow(random, LIBRARIES.length)] as Library;
    const nodes = generateQueue(random, library, hasStats);
    const recipe = recognizeRecipe({ path: '/x', children: createShuffledCopy(random, nodes) });
    // All client libraries follow the same rule. A writer holds the lock only if it is first in the queue. A reader
    // holds it only if no writer is ahead.
    const holds = nodes.map(({ reads }, index) =>
      reads ? nodes.slice(0, index).every((before) => before.reads) : index === 0,
    );
    const names = (held: boolean): string[] =>
      nodes.filter((_, index) => holds[index] === held).map(({ name }) => `/${name}`);
    expect(
      recipe?.holders.map(({ node }) => node),
      `round ${round}`,
    ).toStrictEqual(names(true));
    expect(
      recipe?.waiting.map(({ node }) => node),
      `round ${round}`,
    ).toStrictEqual(names(false));
  }
});

test('the oldest znode holds the lock if all have the maximum sequence number', () => {
  const random = createSeededRandom(3);
  const children = [9n, 7n, 8n].map((czxid) => ({
    name: `${randomProtectedPrefix(random)}lock-2147483647`,
    stat: createStat({ czxid, ephemeralOwner: 5n }),
  }));
  expect(recognizeRecipe({ path: '/x', children })?.holders.map(({ stat }) => stat?.czxid)).toStrictEqual([7n]);
});

test('recognition never throws on random names and values', { tags: 'slow' }, () => {
  const random = createSeededRandom(4);
  const fragments = [
    'lock-',
    '0000000001',
    '-',
    '_c_',
    'ready',
    'leases',
    'locks',
    'entries',
    'taken',
    'lease_holder',
    '%3A%2F%2F',
    '{"name":"a","id":"b","address":1}',
    '%',
    '\ud83d',
    'queue-|',
    '|',
    '99999999999',
  ];
  const randomName = (): string =>
    Array.from(
      { length: 1 + randomIntBelow(random, 4) },
      () => fragments[randomIntBelow(random, fragments.length)],
    ).join('');
  for (let round = 0; round < 5_000; round++) {
    const children = Array.from({ length: randomIntBelow(random, 5) }, (): RecipeChildNode => ({
      name: randomName(),
      value: Uint8Array.from(randomName(), (letter) => letter.charCodeAt(0)),
      ...(randomIntBelow(random, 2) === 0
        ? {}
        : { stat: createStat({ ephemeralOwner: BigInt(randomIntBelow(random, 2)) }) }),
    }));
    const recipe = recognizeRecipe({ path: `/${randomName()}`, children });
    const queuedNodes = [...(recipe?.holders ?? []), ...(recipe?.waiting ?? [])].map(({ node }) => node);
    expect(new Set(queuedNodes).size, children.map(({ name }) => name).join(' ')).toBeLessThanOrEqual(
      Math.max(1, children.length),
    );
  }
});
