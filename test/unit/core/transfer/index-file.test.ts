/** Tests random access to the znodes of an export through an index of file offsets. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { createFileExportOutput } from '#platform/transfer/export-output.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { indexExportFile, type IndexedExportFile } from '#core/transfer/format/index-file.ts';
import type { ExportInput } from '#core/transfer/ports.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import {
  buildExportText,
  createInMemoryExportInput,
  generateRandomNodeRecords,
  createNodeRecord,
} from './memory-export.ts';

const folder = mkdtempSync(join(tmpdir(), 'zooscope-index-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const open = (input: ExportInput): Promise<IndexedExportFile> =>
  indexExportFile(input, tools, undefined, () => undefined);

function childrenOf(records: readonly NodeRecord[], parent: string): string[] {
  const start = parent === '' ? '' : `${parent}/`;
  return records
    .map(({ path }) => path)
    .filter(
      (path) => path !== '' && path.startsWith(start) && !path.slice(start.length).includes('/') && path !== parent,
    )
    .map((path) => path.slice(start.length));
}

async function expectSameRecords(file: IndexedExportFile, records: readonly NodeRecord[]): Promise<void> {
  expect(file.nodes).toBe(records.length);
  for (const expected of records) {
    const node = file.find(expected.path);
    if (node === null) throw new Error(`${expected.path} is not found`);
    expect(file.childNames(node)).toEqual(childrenOf(records, expected.path));
    expect(node.childCount).toBe(childrenOf(records, expected.path).length);
    expect(node.hasStat).toBe(expected.stat !== null);
    if (expected.stat !== null) expect(node.stat).toEqual(expected.stat);
    expect(node.stat.dataLength).toBe(expected.data?.length ?? 0);
    expect(await file.read(expected.path, node, undefined)).toEqual(expected);
  }
}

test.each([1, 2, 3])('every znode of a random tree is found, whatever the chunk size (seed %i)', async (seed) => {
  const records = generateRandomNodeRecords(createSeededRandom(seed), 120);
  const bytes = encodeUtf8(buildExportText(records).text);
  await expectSameRecords(await open(createInMemoryExportInput(bytes, 777)), records);
  const file = await open(createInMemoryExportInput(bytes));
  expect(file.find('not there')).toBeNull();
  expect(file.find(`${records.at(-1)?.path ?? ''}/below`)).toBeNull();
});

test.each(['none', 'gzip'] as const)(
  'znodes are read at their offset in a Zooscope export with compression %s',
  { tags: 'slow' },
  async (compression) => {
    const records = generateRandomNodeRecords(createSeededRandom(9), 60);
    const name = join(folder, `own.${compression}`);
    const output = createFileExportOutput({ file: name, compression, overwrite: false });
    await output.begin(0);
    for (const line of buildExportText(records).text.split(/(?<=\n)/)) {
      await output.write(encodeUtf8(line));
      // A checkpoint ends the current gzip member, so each line becomes a separate member.
      await output.checkpoint();
    }
    await output.finish();
    await expectSameRecords(await open(createFileExportInput(name)), records);
  },
);

test('a file that another program compressed can be read', { tags: 'slow' }, async () => {
  const records = generateRandomNodeRecords(createSeededRandom(4), 40);
  const name = join(folder, 'foreign.gz');
  writeFileSync(name, gzipSync(buildExportText(records).text));
  await expectSameRecords(await open(createFileExportInput(name)), records);
});

test("a file with an editor's byte order mark, CRLF, CR or blank lines can be read", { tags: 'slow' }, async () => {
  const records = generateRandomNodeRecords(createSeededRandom(6), 30);
  const { text } = buildExportText(records);
  const name = join(folder, 'saved.jsonl');
  writeFileSync(name, `\ufeff${text.replaceAll('\n', '\r\n\r\n')}`);
  await expectSameRecords(await open(createFileExportInput(name)), records);
  // This file has the same length as its normalized text.
  writeFileSync(name, text.replaceAll('\n', '\r'));
  await expectSameRecords(await open(createFileExportInput(name)), records);
  writeFileSync(name, text.replaceAll('\n', '\n\n'));
  await expectSameRecords(await open(createFileExportInput(name)), records);
});

test('a third-party export has no stats, and its parents are implied by their children', async () => {
  const file = await open(
    createInMemoryExportInput(encodeUtf8('#App Config\n/app/db=host=db1\n/app/db=port=5432\n/other=x=1\n')),
  );
  expect(file.metadata.format).toBe('zkui');
  const root = file.find('');
  expect(root !== null && file.childNames(root)).toEqual(['app', 'other']);
  const db = file.find('app/db');
  expect(db).toMatchObject({ hasStat: false, childCount: 2, stat: { numChildren: 2, dataLength: 0, czxid: 0n } });
  const port = file.find('app/db/port');
  if (port === null) throw new Error('not found');
  expect((await file.read('app/db/port', port, undefined)).data).toEqual(encodeUtf8('5432'));
});

test('an edited export with renamed znodes is sorted', async () => {
  const { text } = buildExportText([
    createNodeRecord(''),
    createNodeRecord('a', { data: encodeUtf8('one') }),
    createNodeRecord('b'),
  ]);
  const file = await open({
    ...createInMemoryExportInput(encodeUtf8(text.replace('"path":"a"', '"path":"c"'))),
    edited: true,
  });
  const root = file.find('');
  const renamed = file.find('c');
  expect(root && file.childNames(root)).toEqual(['b', 'c']);
  expect(renamed && (await file.read('c', renamed, undefined)).data).toEqual(encodeUtf8('one'));
});

test('damage is reported with its line number when the file is opened', async () => {
  const { text } = buildExportText([createNodeRecord(''), createNodeRecord('a'), createNodeRecord('b')]);
  await expect(
    open(createInMemoryExportInput(encodeUtf8(text.replace('"path":"a"', '"path":"c"')))),
  ).rejects.toMatchObject({
    code: 'BadExport',
    message: expect.stringMatching(/^line 4: znode \/b is out of order/),
  });
  await expect(open(createInMemoryExportInput(encodeUtf8(text.slice(0, -40))))).rejects.toMatchObject({
    code: 'BadExport',
    message: expect.stringMatching(/^line 5: the file is truncated/),
  });
});

test('a read fails if the file has changed since it was opened', async () => {
  const name = join(folder, 'changed.jsonl');
  writeFileSync(name, buildExportText([createNodeRecord(''), createNodeRecord('a'), createNodeRecord('b')]).text);
  const file = await open(createFileExportInput(name));
  writeFileSync(name, buildExportText([createNodeRecord(''), createNodeRecord('another'), createNodeRecord('b')]).text);
  const b = file.find('b');
  if (b === null) throw new Error('not found');
  await expect(file.read('b', b, undefined)).rejects.toMatchObject({
    code: 'BadExport',
    message: expect.stringContaining('changed since it was opened'),
  });
});

test('indexing reports progress and can be cancelled', async () => {
  const bytes = encodeUtf8(buildExportText(generateRandomNodeRecords(createSeededRandom(5), 200)).text);
  const cancel = createCancelSource();
  const progress: number[] = [];
  await expect(
    indexExportFile(createInMemoryExportInput(bytes, 2_000), tools, cancel.signal, (nodes) => {
      progress.push(nodes);
      if (nodes > 20) cancel.cancel();
    }),
  ).rejects.toMatchObject({ category: 'cancelled' });
  expect(progress.at(-1)).toBeGreaterThan(20);
  expect(progress.at(-1)).toBeLessThan(200);
});
