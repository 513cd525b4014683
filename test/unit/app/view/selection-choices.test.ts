import { expect, test } from 'vitest';
import { listZnodesToWriteForOneDifference } from '../../../../src/app/view/base/difference-selection.ts';
import { listSelectedPathsForTransfer } from '../../../../src/app/view/base/selection-choices.ts';

test('search results are transferred without descendants, and their parents only where missing', () => {
  expect(listSelectedPathsForTransfer(['a', 'a/b/c'], false)).toEqual([
    { path: 'a', below: false },
    { path: 'a/b/c', below: false },
    { path: 'a/b', below: false, ifMissing: true },
  ]);
});

test('a parent inside a selected subtree is transferred like any other descendant', () => {
  expect(listSelectedPathsForTransfer(['a', 'a/b/c'], true)).toEqual([
    { path: 'a', below: true },
    { path: 'a/b/c', below: true },
  ]);
});

test('applying a changed root applies the root alone', () => {
  const root = { path: '', action: 'change' };
  expect(listZnodesToWriteForOneDifference([root, { path: 'a', action: 'remove' }], root, 'create')).toEqual([
    { path: '', below: false },
  ]);
});
