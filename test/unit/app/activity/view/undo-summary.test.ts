/** Tests what the undo dialog says about a preview. */

import { expect, test } from 'vitest';
import '../../shared/view/load-features.ts';
import { describeRecreation, describeUndo, findAclConsent, mayHaveConflicts } from '#app/activity/view/undo-summary.ts';
import type { HistoryOperation, UndoPreview } from '#app/history/contract/history.ts';

type Item = UndoPreview['items'][number];
const COPY = { kind: 'transfer', job: 'copy' } as HistoryOperation;

const createPreview = (...items: [Item['action'], string?][]): UndoPreview => ({
  items: items.map(([action, reason = null], index) => ({ index, path: `/n${index}`, action, reason })),
  total: items.length,
  undoBytes: 0,
});

test('the undo of one copy takes one sentence, and offers no choice', () => {
  expect(describeUndo(COPY, createPreview(['remove']))).toEqual(['Deletes 1 znode.']);
  expect(mayHaveConflicts(createPreview(['remove'], ['leave', 'hasChildren']))).toBe(false);
});

test('the caveat about recreated znodes is apart from the summary, and only there if it applies', () => {
  const preview = createPreview(['create'], ['change'], ['leave', 'changed']);
  expect(describeUndo(COPY, preview)).toEqual(['Recreates 1 znode.', 'Restores 1 znode to its previous state.']);
  expect(describeRecreation(COPY, preview)).toMatch(/^A recreated znode gets new versions/);
  expect(describeRecreation(COPY, createPreview(['change']))).toBeUndefined();
  expect(mayHaveConflicts(preview)).toBe(true);
});

test.each(['change', 'same'] as const)('a restored znode counts once if its ACL is a further item: %s', (action) => {
  const preview = createPreview(['change'], [action]);
  const items = preview.items.map((item) => ({ ...item, path: '/n' }));
  expect(describeUndo(COPY, { ...preview, items })).toEqual(['Restores 1 znode to its previous state.']);
});

test('a partial preview does not present its counts as those of the whole undo', () => {
  const preview = { ...createPreview(['remove']), total: 500 };
  expect(describeUndo(COPY, preview)[0]).toMatch(/^Reverts 500 changes/);
  expect(mayHaveConflicts(preview)).toBe(true);
});

test('the checkbox for a hidden ACL also names private values if the preview is partial', () => {
  const preview = { ...createPreview(['leave', 'aclMasked']), hiddenAcls: 1 };
  expect(findAclConsent(preview)).toBe('acceptSubstituteAcl');
  expect(findAclConsent({ ...preview, total: 500 })).toBe('acceptBothAcls');
});

test.each([
  ['/a/x', '/b/x may be the only copy: /a/x is missing'],
  [null, '/b/x may be the only copy: its source is unknown'],
])('a kept target is explained once, with the copy of %s that causes it', (originalPath, cause) => {
  const preview = createPreview(['leave', 'onlyCopy'], ['leave', 'onlyCopy']);
  expect(describeUndo(COPY, { ...preview, onlyCopy: { path: '/b/x', originalPath } })).toEqual([
    'This change cannot be undone as it is.',
    expect.stringContaining(cause),
    expect.stringMatching(/^Compare both sides/),
  ]);
});
