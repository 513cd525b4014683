/** Tests that an import is refused if it would delete znodes that its file says nothing about. */

import { expect, test } from 'vitest';
import type { Stat } from '#core/model/stat.ts';
import { validateImport, type ImportPlacement } from '#core/transfer/import-guards.ts';
import { findIncompleteParents } from '#core/transfer/omitted-znodes.ts';
import type { ExportFileMetadata, ValidatedExportFile } from '#core/transfer/source.ts';
import { createNodeRecord } from './memory-export.ts';

/** @param childCounts The number of children that each exported znode had. */
function createFile(metadata: Partial<ExportFileMetadata>, childCounts: Record<string, number>): ValidatedExportFile {
  const records = Object.entries(childCounts).map(([path, numChildren]) =>
    createNodeRecord(path, { stat: { numChildren } as Stat }),
  );
  const defaults = { source: null, root: null, atMs: null, zxid: null, kinds: false, acls: false };
  return {
    metadata: { format: 'zooscope', ...defaults, ...metadata },
    nodes: records.length,
    bytes: 0,
    async *records() {
      yield records;
    },
  };
}

const PLACEMENT: ImportPlacement = {
  policy: 'overwrite',
  removeExtra: true,
  below: '',
  chroot: '',
  target: '/app',
  isReviewed: false,
  listTargetChildren: async () => ['other'],
  hasDeletableChild: async () => true,
};

/** The file lacks one child of its root, and has no name in common with the target. */
const CHILD_COUNTS = { '': 2, key: 0 };

test.each<[Partial<ExportFileMetadata>, Partial<ImportPlacement>, string]>([
  [{ changes: 'move' }, { removeExtra: false }, 'archive of a move'],
  [{ isPartial: true }, { isReviewed: true }, 'omitted znodes'],
  [{ isPartial: true, lacksUnreadable: true, excluded: ['locks'] }, {}, 'omitted znodes'],
  [{ format: 'yaml', isPartial: true }, { removeExtra: false, trimLists: true }, 'omitted znodes'],
  [{ format: 'dir' }, { isReviewed: true }, 'no name in common'],
  [{ format: 'properties' }, {}, 'no top-level key in common'],
])('an import of %j with %j is refused', async (metadata, placement, message) => {
  const file = createFile(metadata, CHILD_COUNTS);
  await expect(validateImport(file, { ...PLACEMENT, ...placement })).rejects.toThrow(message);
});

test.each<[Partial<ExportFileMetadata>, Partial<ImportPlacement>]>([
  [{ changes: 'move' }, { below: 'key' }],
  [{ isPartial: true, lacksUnreadable: true }, { isReviewed: true }],
  [{ isPartial: true, excluded: ['locks'] }, {}],
  [{ format: 'properties' }, { isReviewed: true }],
  [{ format: 'yaml', isPartial: true }, { removeExtra: false }],
  [{ format: 'yaml' }, { removeExtra: false, trimLists: true }],
])('an import of %j with %j is allowed', async (metadata, placement) => {
  const file = createFile(metadata, CHILD_COUNTS);
  await expect(validateImport(file, { ...PLACEMENT, ...placement })).resolves.toBeUndefined();
});

test('a configuration file without keys is refused, even after a review', async () => {
  const file = createFile({ format: 'properties' }, { '': 0 });
  await expect(validateImport(file, { ...PLACEMENT, isReviewed: true })).rejects.toThrow('no keys');
});

test('the incomplete parents of a subtree are relative to it, and other subtrees do not count', async () => {
  const file = createFile({}, { '': 3, a: 2, 'a/x': 1, b: 2, 'b/y': 1 });
  expect([...(await findIncompleteParents(file, 'a')).paths]).toEqual(['', 'x']);
});

test('the incomplete parents of a whole file keep their paths, and complete ones do not count', async () => {
  const file = createFile({}, { '': 2, app: 2, 'app/x': 0, locks: 1, 'locks/y': 0 });
  expect([...(await findIncompleteParents(file, '')).paths]).toEqual(['app']);
});
