/** Tests the preview of a change that has several entries in the history. */

import { expect, test } from 'vitest';
import { joinPreviews } from '#app/activity/service/undo-sequence.ts';
import type { UndoPreview } from '#app/history/contract/history.ts';

function createPreview(...paths: string[]): UndoPreview {
  const items = paths.map((path, index) => ({ index, path, action: 'create' as const, reason: null }));
  return { items, total: items.length, undoBytes: 0 };
}

test.each([
  ['two runs of a deletion recreate a znode once', true, ['/a', '/a/x', '/a/y']],
  ['the undo of a move recreates the same path on both of its ensembles', false, ['/a', '/a/x', '/a', '/a/y']],
])('%s', (_title, isOneConnection, paths) => {
  const { items, total } = joinPreviews(createPreview('/a', '/a/x'), createPreview('/a', '/a/y'), isOneConnection);
  expect([items.map(({ path }) => path), total]).toEqual([paths, paths.length]);
});
