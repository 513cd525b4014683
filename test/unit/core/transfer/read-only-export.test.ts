/** Tests that an export from a server in read-only mode says so in its file. */

import { expect, test } from 'vitest';
import { decodeUtf8 } from '#core/base/utf8.ts';
import {
  asReadOnly,
  createFakeEnsembleWithRandomTree,
  createLiveEnsembleSubtreeRef,
  MemoryExportFile,
  runTransferJob,
} from './engine-helpers.ts';

const WARNING = { kind: 'readOnlyServer', count: 1, paths: ['/src'] };

async function exportTree(isReadOnly: boolean) {
  const source = createFakeEnsembleWithRandomTree(1, 20).source();
  const open: typeof source.open = async (...args) => {
    const client = await source.open(...args);
    return isReadOnly ? asReadOnly(client) : client;
  };
  const to = new MemoryExportFile();
  const from = createLiveEnsembleSubtreeRef({ ...source, open }, '/src');
  const { end } = await runTransferJob({ kind: 'export', from, to });
  return { text: decodeUtf8(to.bytes), warnings: end.warnings ?? [] };
}

test('an export from a read-only server warns once, and marks its file', async () => {
  const { text, warnings } = await exportTree(true);
  expect(warnings).toContainEqual(WARNING);
  expect(text).toMatch(/"mayBeOutdated":true,"sha256":"\w+"\}\n$/);
});

test('an export from a quorum has no such mark', async () => {
  const { text } = await exportTree(false);
  expect(text).not.toContain('mayBeOutdated');
});
