/** An export that is looked into at any node: by its index, and at its place in the file. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { seededRandom } from '../../../src/core/base/random.ts';
import { encodeUtf8 } from '../../../src/core/base/text.ts';
import { fileExportInput } from '../../../src/platform/transfer/export-input.ts';
import { fileExportOutput } from '../../../src/platform/transfer/export-output.ts';
import { nodeTransferTools as tools } from '../../../src/platform/transfer/tools.ts';
import { createCancel } from '../../../src/core/tasks/cancel.ts';
import { indexFile, type IndexedFile } from '../../../src/core/transfer/format/index-file.ts';
import type { ExportInput } from '../../../src/core/transfer/ports.ts';
import type { NodeRecord } from '../../../src/core/transfer/record.ts';
import { exportOf, inputOf, randomTree, record } from './memory-export.ts';

const folder = mkdtempSync(join(tmpdir(), 'zooscope-index-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const open = (input: ExportInput): Promise<IndexedFile> => indexFile(input, tools, undefined, () => undefined);

function childrenOf(records: readonly NodeRecord[], parent: string): string[] {
  const start = parent === '' ? '' : `${parent}/`;
  return records
    .map(({ path }) => path)
    .filter(
      (path) => path !== '' && path.startsWith(start) && !path.slice(start.length).includes('/') && path !== parent,
    )
    .map((path) => path.slice(start.length));
}

async function expectSame(file: IndexedFile, records: readonly NodeRecord[]): Promise<void> {
  expect(file.nodes).toBe(records.length);
  for (const wanted of records) {
    const node = file.find(wanted.path);
    if (node === null) throw new Error(`${wanted.path} is not found`);
    expect(file.childNames(node)).toEqual(childrenOf(records, wanted.path));
    expect(node.childCount).toBe(childrenOf(records, wanted.path).length);
    expect(node.hasStat).toBe(wanted.stat !== null);
    if (wanted.stat !== null) expect(node.stat).toEqual(wanted.stat);
    expect(node.stat.dataLength).toBe(wanted.data?.length ?? 0);
    expect(await file.read(wanted.path, node, undefined)).toEqual(wanted);
  }
}

test.each([1, 2, 3])('every node of a random tree, seed %i, whatever the chunks', async (seed) => {
  const records = randomTree(seededRandom(seed), 120);
  const bytes = encodeUtf8(exportOf(records).text);
  await expectSame(await open(inputOf(bytes, 777)), records);
  const file = await open(inputOf(bytes));
  expect(file.find('not there')).toBeNull();
  expect(file.find(`${records.at(-1)?.path ?? ''}/below`)).toBeNull();
});

test.each(['none', 'gzip'] as const)('nodes are read at their place in a file of ours: %s', async (compression) => {
  const records = randomTree(seededRandom(9), 60);
  const name = join(folder, `own.${compression}`);
  const output = fileExportOutput({ file: name, compression, overwrite: false });
  await output.begin(0);
  for (const line of exportOf(records).text.split(/(?<=\n)/)) {
    await output.write(encodeUtf8(line));
    // Each is a member of its own.
    await output.checkpoint();
  }
  await output.finish();
  await expectSame(await open(fileExportInput(name)), records);
});

test('a file that was packed by another program is read, too', async () => {
  const records = randomTree(seededRandom(4), 40);
  const name = join(folder, 'foreign.gz');
  writeFileSync(name, gzipSync(exportOf(records).text));
  await expectSame(await open(fileExportInput(name)), records);
});

test('what an editor made of a file is read all the same', async () => {
  const records = randomTree(seededRandom(6), 30);
  const { text } = exportOf(records);
  const name = join(folder, 'saved.jsonl');
  writeFileSync(name, `\ufeff${text.replaceAll('\n', '\r\n\r\n')}`);
  await expectSame(await open(fileExportInput(name)), records);
  writeFileSync(name, text.replaceAll('\n', '\n\n'));
  await expectSame(await open(fileExportInput(name)), records);
});

test('other programs’ exports: no stat, and parents that only their children tell of', async () => {
  const file = await open(inputOf(encodeUtf8('#App Config\n/app/db=host=db1\n/app/db=port=5432\n/other=x=1\n')));
  expect(file.facts.format).toBe('zkui');
  const root = file.find('');
  expect(root !== null && file.childNames(root)).toEqual(['app', 'other']);
  const db = file.find('app/db');
  expect(db).toMatchObject({ hasStat: false, childCount: 2, stat: { numChildren: 2, dataLength: 0, czxid: 0n } });
  const port = file.find('app/db/port');
  if (port === null) throw new Error('not found');
  expect((await file.read('app/db/port', port, undefined)).data).toEqual(encodeUtf8('5432'));
});

test('one whose nodes were given other names is sorted', async () => {
  const { text } = exportOf([record(''), record('a', { data: encodeUtf8('one') }), record('b')]);
  const file = await open({ ...inputOf(encodeUtf8(text.replace('"path":"a"', '"path":"c"'))), edited: true });
  const root = file.find('');
  const renamed = file.find('c');
  expect(root && file.childNames(root)).toEqual(['b', 'c']);
  expect(renamed && (await file.read('c', renamed, undefined)).data).toEqual(encodeUtf8('one'));
});

test('damage is told with its line, before anything is shown', async () => {
  const { text } = exportOf([record(''), record('a'), record('b')]);
  await expect(open(inputOf(encodeUtf8(text.replace('"path":"a"', '"path":"c"'))))).rejects.toMatchObject({
    code: 'BadExport',
    message: expect.stringMatching(/^line 4: b: out of order/),
  });
  await expect(open(inputOf(encodeUtf8(text.slice(0, -40))))).rejects.toMatchObject({
    code: 'BadExport',
    message: expect.stringMatching(/^line 5: truncated/),
  });
});

test('a file that was changed since is not taken for what it was', async () => {
  const name = join(folder, 'changed.jsonl');
  writeFileSync(name, exportOf([record(''), record('a'), record('b')]).text);
  const file = await open(fileExportInput(name));
  writeFileSync(name, exportOf([record(''), record('another'), record('b')]).text);
  const b = file.find('b');
  if (b === null) throw new Error('not found');
  await expect(file.read('b', b, undefined)).rejects.toMatchObject({
    code: 'BadExport',
    message: expect.stringContaining('changed since it was opened'),
  });
});

test('can be cancelled, and tells how far it is', async () => {
  const bytes = encodeUtf8(exportOf(randomTree(seededRandom(5), 200)).text);
  const cancel = createCancel();
  const told: number[] = [];
  await expect(
    indexFile(inputOf(bytes, 2_000), tools, cancel.signal, (nodes) => {
      told.push(nodes);
      if (nodes > 20) cancel.cancel();
    }),
  ).rejects.toMatchObject({ kind: 'cancelled' });
  expect(told.at(-1)).toBeGreaterThan(20);
  expect(told.at(-1)).toBeLessThan(200);
});
