/** Tests the preview of a change that has several entries in the history. */

import { expect, test } from 'vitest';
import { joinPreviews } from '#app/activity/service/undo-sequence.ts';
import type { UndoPreview } from '#app/history/contract/history.ts';

function createPreview(action: 'create' | 'remove', ...paths: string[]): UndoPreview {
  const items = paths.map((path, index) => ({ index, path, action, reason: null }));
  return { items, total: items.length, undoBytes: 0 };
}

test.each([
  ['two runs of a deletion recreate a znode once', 'create', ['/a', '/a/x', '/a/y']],
  ['a move has the same path on both of its ensembles', 'remove', ['/a', '/a/x', '/a', '/a/y']],
] as const)('%s', (_title, action, paths) => {
  const { items, total } = joinPreviews(createPreview('create', '/a', '/a/x'), createPreview(action, '/a', '/a/y'));
  expect([items.map(({ path }) => path), total]).toEqual([paths, paths.length]);
});
