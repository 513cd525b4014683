/** Tests that an export from a server in read-only mode says so, also to whoever imports it later. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import {
  asReadOnly,
  createExportFileSubtreeRef,
  createFakeEnsembleWithRandomTree,
  createLiveEnsembleSubtreeRef,
  MemoryExportFile,
  runTransferJob,
} from './engine-helpers.ts';

const WARNING = { kind: 'readOnlyServer', count: 1, paths: ['/src'] };

async function exportTree(isReadOnly: boolean) {
  const source = createFakeEnsembleWithRandomTree(1, 4).source();
  const open: typeof source.open = async (...args) => {
    const client = await source.open(...args);
    return isReadOnly ? asReadOnly(client) : client;
  };
  const to = new MemoryExportFile();
  const from = createLiveEnsembleSubtreeRef({ ...source, open }, '/src');
  const { end } = await runTransferJob({ kind: 'export', from, to });
  return { text: decodeUtf8(to.bytes), warnings: end.warnings ?? [] };
}

async function importText(text: string, edited: boolean) {
  const from = createExportFileSubtreeRef(Object.assign(new MemoryExportFile(encodeUtf8(text)), { edited }));
  const to = createLiveEnsembleSubtreeRef(createFakeEnsembleWithRandomTree(2, 1).source(), '/restored');
  const { end } = await runTransferJob({
    kind: 'write',
    from,
    to,
    policy: 'overwrite',
    removeExtra: false,
    only: null,
  });
  expect(end.state).toBe('done');
  return end.warnings?.filter(({ kind }) => kind === 'readOnlyServer') ?? [];
}

test('an export from a read-only server warns once, and so does its import, even after an edit', async () => {
  const { text, warnings } = await exportTree(true);
  expect(warnings).toContainEqual(WARNING);
  expect(text).toMatch(/"mayBeOutdated":true,"sha256":"\w+"\}\n$/);
  expect([await importText(text, false), await importText(text, true)]).toEqual([[WARNING], [WARNING]]);
});

test('an export from a quorum has no such mark', async () => {
  const { text } = await exportTree(false);
  expect(text).not.toContain('mayBeOutdated');
  expect(await importText(text, false)).toEqual([]);
});

test('a stored export with the mark is imported with the warning', async () => {
  const sample = new URL('../../../vectors/stored/6f0a7079/outdated.jsonl', import.meta.url);
  expect(await importText(readFileSync(sample, 'utf8'), false)).toEqual([WARNING]);
});

test.for([true, false])('History offers to delete what an export lacks, unless it is outdated: %s', async (isOld) => {
  const a = createExportFileSubtreeRef(new MemoryExportFile(encodeUtf8((await exportTree(isOld)).text)));
  const b = createLiveEnsembleSubtreeRef(createFakeEnsembleWithRandomTree(1, 12).source(), '/src');
  const { items } = await runTransferJob({ kind: 'compare', a, b, past: { sinceMs: 0, isPartial: false } });
  expect(items.some(({ action, cannotRestore }) => action === 'create' && cannotRestore !== true)).toBe(!isOld);
});
