import { expect, test } from 'vitest';
import type { LensRow } from '#features/lenses/contract.ts';
import { findSameRow } from '#features/lenses/view/same-row.ts';

const createRow = (name: string, path: string | null): LensRow => ({
  path,
  cells: [name],
  session: null,
  subsets: [],
  fields: [],
});

test.each([
  [
    'a row that has moved',
    [
      ['a', '/0'],
      ['a', '/1'],
    ],
    1,
    [
      ['a', '/1'],
      ['a', '/0'],
    ],
    0,
  ],
  [
    'a server that has lost its znode',
    [
      ['1', '/1'],
      ['2', '/2'],
    ],
    1,
    [
      ['2', null],
      ['1', '/1'],
    ],
    0,
  ],
  [
    'one of several rows of a znode',
    [
      ['a', '/a'],
      ['a', '/a'],
    ],
    1,
    [
      ['b', '/b'],
      ['a', '/a'],
      ['a', '/a'],
    ],
    2,
  ],
  [
    'no row in place of a deleted one',
    [
      ['a', '/0'],
      ['a', '/1'],
    ],
    1,
    [['a', '/0']],
    -1,
  ],
] as const)('the selection follows %s', (_case, old, selected, now, expected) => {
  const [before = [], after = []] = [old, now].map((rows) => rows.map(([name, path]) => createRow(name, path)));
  expect(findSameRow(before, before[selected]!, after)).toBe(after[expected]);
});
