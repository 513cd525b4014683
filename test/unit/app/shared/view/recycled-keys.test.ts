import { expect, test } from 'vitest';
import { recycleKeys } from '#app/shared/view/components/base/recycled-keys.ts';

test.each([
  ['all rows are replaced', ['x', 'y', 'z'], [1, 2, 3]],
  ['a new row pushes one out', ['x', 'a', 'b'], [3, 1, 2]],
  ['the list grows', ['x', 'y', 'a', 'b'], [3, 4, 1, 2]],
])('a remaining row keeps its key, and new rows take the free keys, when %s', (_name, ids, keys) => {
  const previous = recycleKeys(['a', 'b', 'c'], new Map());
  expect([...recycleKeys(ids, previous).values()]).toEqual(keys);
});
