/** Choosing many rows, by clicks and keys. */

import { expect, test } from 'vitest';
import {
  allOf,
  NONE_CHOSEN,
  ranged,
  stillThere,
  toggled,
  type ChosenRows,
} from '../../../src/app/view/base/chosen-rows.ts';
import { together } from '../../../src/app/view/base/together.ts';

const ROWS = ['a', 'b', 'c', 'd', 'e'];
const names = (chosen: ChosenRows): string[] => [...chosen.names];

test('one by one, and back', () => {
  const two = toggled(toggled(NONE_CHOSEN, 'b'), 'd');
  expect(names(two)).toEqual(['b', 'd']);
  expect(names(toggled(two, 'b'))).toEqual(['d']);
});

test('a range begins at the row chosen last, else at the one with the cursor, and may shrink and turn round', () => {
  const begun = toggled(NONE_CHOSEN, 'c');
  const down = ranged(begun, ROWS, 'a', 'e');
  expect(names(down)).toEqual(['c', 'd', 'e']);
  expect(names(ranged(down, ROWS, 'a', 'd'))).toEqual(['c', 'd']);
  expect(names(ranged(down, ROWS, 'a', 'b'))).toEqual(['b', 'c']);
  expect(names(ranged(NONE_CHOSEN, ROWS, 'b', 'c'))).toEqual(['b', 'c']);
  expect(names(ranged(NONE_CHOSEN, ROWS, undefined, 'c'))).toEqual(['c']);
  // The row where it began is filtered away.
  expect(names(ranged(begun, ['a', 'b'], undefined, 'b'))).toEqual(['b']);
});

test('what is gone is not chosen any more', () => {
  const all = allOf(ROWS);
  expect(stillThere(all, ROWS)).toBe(all);
  expect(names(stillThere(all, ['b', 'x']))).toEqual(['b']);
});

test.each([
  [['/a/b', '/a/c'], { path: '/a', only: ['b', 'c'] }],
  [['/a/b/x', '/a/c'], { path: '/a', only: ['b/x', 'c'] }],
  [['/a', '/b/c'], { path: '/', only: ['a', 'b/c'] }],
  [['/a/b'], { path: '/a', only: ['b'] }],
  [['/a/bc/x', '/a/b/x'], { path: '/a', only: ['bc/x', 'b/x'] }],
])('%j are worked on from the node above them all', (paths, expected) => {
  expect(together(paths)).toEqual(expected);
});
