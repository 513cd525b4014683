/** By chance: whoever made a node first stands first, whatever the names are and however they are listed. */

import { expect, test } from 'vitest';
import { below, seededRandom, shuffled, type Random } from '../../../src/core/base/random.ts';
import { formatSequence } from '../../../src/core/model/zpath.ts';
import type { RecipeNode } from '../../../src/core/recipes/node.ts';
import { recognise } from '../../../src/core/recipes/recognise.ts';
import { statOf } from './nodes.ts';

const hexOf = (random: Random): string =>
  Array.from({ length: 4 }, () => random.uint32().toString(16).padStart(8, '0')).join('');
const guardOf = (random: Random): string =>
  `_c_${hexOf(random).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')}-`;

interface Library {
  readonly write: (random: Random) => string;
  readonly read?: (random: Random) => string;
}
const LIBRARIES: readonly Library[] = [
  { write: (random) => `${guardOf(random)}lock-` },
  { write: (random) => `${guardOf(random)}latch-` },
  { write: (random) => `${guardOf(random)}__WRIT__`, read: (random) => `${guardOf(random)}__READ__` },
  { write: (random) => `${hexOf(random)}__lock__`, read: (random) => `${hexOf(random)}__rlock__` },
];

interface Made extends RecipeNode {
  readonly reads: boolean;
}

/** Nodes in the order in which they were made; the counter may overflow on the way. */
function lineBy(random: Random, library: Library, known: boolean): Made[] {
  let sequence = below(random, 4) === 0 ? 0x7fff_ffff - below(random, 4) : below(random, 0x7fff_0000);
  let czxid = BigInt(below(random, 1000));
  return Array.from({ length: 1 + below(random, 8) }, () => {
    const reads = library.read !== undefined && below(random, 2) === 0;
    const name = `${(reads ? (library.read ?? library.write) : library.write)(random)}${formatSequence(sequence | 0)}`;
    sequence = (sequence + 1 + below(random, 3)) | 0;
    czxid += BigInt(1 + below(random, 5));
    return { name, reads, ...(known ? { stat: statOf({ czxid, ephemeralOwner: 5n }) } : {}) };
  });
}

test.each([
  ['with what the servers know of them', true],
  ['by their names alone', false],
])('the order %s', (_title, known) => {
  const random = seededRandom(17);
  for (let round = 0; round < 3_000; round++) {
    const library = LIBRARIES[below(random, LIBRARIES.length)] as Library;
    const made = lineBy(random, library, known);
    const recipe = recognise({ path: '/x', children: shuffled(random, made) });
    // The rule as each client has it: whoever writes must be the first, whoever reads must have no writer before.
    const holds = made.map(({ reads }, at) => (reads ? made.slice(0, at).every((before) => before.reads) : at === 0));
    const names = (held: boolean): string[] => made.filter((_, at) => holds[at] === held).map(({ name }) => `/${name}`);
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

test('of nodes that all have the highest number, the oldest holds', () => {
  const random = seededRandom(3);
  const children = [9n, 7n, 8n].map((czxid) => ({
    name: `${guardOf(random)}lock-2147483647`,
    stat: statOf({ czxid, ephemeralOwner: 5n }),
  }));
  expect(recognise({ path: '/x', children })?.holders.map(({ stat }) => stat?.czxid)).toStrictEqual([7n]);
});

test('no name and no value makes it fail', () => {
  const random = seededRandom(4);
  const parts = [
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
  const word = (): string =>
    Array.from({ length: 1 + below(random, 4) }, () => parts[below(random, parts.length)]).join('');
  for (let round = 0; round < 5_000; round++) {
    const children = Array.from({ length: below(random, 5) }, (): RecipeNode => ({
      name: word(),
      value: Uint8Array.from(word(), (letter) => letter.charCodeAt(0)),
      ...(below(random, 2) === 0 ? {} : { stat: statOf({ ephemeralOwner: BigInt(below(random, 2)) }) }),
    }));
    const recipe = recognise({ path: `/${word()}`, children });
    const places = [...(recipe?.holders ?? []), ...(recipe?.waiting ?? [])].map(({ node }) => node);
    expect(new Set(places).size, children.map(({ name }) => name).join(' ')).toBeLessThanOrEqual(
      Math.max(1, children.length),
    );
  }
});
