import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';

let folder: string;
let file: string;

beforeEach(() => {
  folder = createTemporaryDirectory();
  file = join(folder, 'data', 'settings.json');
});
afterEach(() => removeTemporaryDirectory(folder));

test('loads nothing before the first save', async () => {
  expect(await createJsonFileStore(file).load()).toStrictEqual({ kind: 'none' });
});

test('loads the saved document from a new store instance', async () => {
  await createJsonFileStore(file).save({ schema: 1, name: '节点', list: [1, null] });
  expect(await createJsonFileStore(file).load()).toStrictEqual({
    kind: 'document',
    value: { schema: 1, name: '节点', list: [1, null] },
  });
});

test('makes the file and its folder accessible only to the owner', async () => {
  await createJsonFileStore(file).save({});
  if (process.platform !== 'win32') {
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(statSync(join(folder, 'data')).mode & 0o777).toBe(0o700);
  }
});

test('applies concurrent saves in call order and leaves no temporary file', async () => {
  const store = createJsonFileStore(file);
  await Promise.all(Array.from({ length: 20 }, (_, n) => store.save({ n })));
  expect(await store.load()).toStrictEqual({ kind: 'document', value: { n: 19 } });
  expect(readdirSync(join(folder, 'data'))).toStrictEqual(['settings.json']);
});

test('keeps the old document when a save fails, and stays usable', async () => {
  const store = createJsonFileStore(file);
  await store.save({ n: 1 });
  const circular: Record<string, unknown> = {};
  circular['self'] = circular;
  await expect(store.save(circular)).rejects.toThrow(TypeError);
  // A directory occupies the path of the temporary file, so the write fails.
  mkdirSync(`${file}.new-${process.pid}`);
  await expect(store.save({ n: 2 })).rejects.toMatchObject({ code: 'EISDIR' });
  expect(await store.load()).toStrictEqual({ kind: 'document', value: { n: 1 } });
});

test.each([
  ['half a document', '{"schema":1,"na', 'the JSON is truncated'],
  ['nothing', '', 'the file is empty'],
  ['bytes', '\u0000\u0001', 'the file is truncated or is not UTF-8'],
])('reports a file that contains %s as damaged', async (_what, text, reason) => {
  const store = createJsonFileStore(file);
  await store.save({});
  writeFileSync(file, text);
  expect(await store.load()).toMatchObject({ kind: 'damaged', reason: { text: reason } });
});

test('reports an unreadable file as damaged', async () => {
  mkdirSync(file, { recursive: true });
  expect(await createJsonFileStore(file).load()).toMatchObject({
    kind: 'damaged',
    reason: expect.stringContaining('EISDIR'),
    isUnread: true,
  });
});

test('moves a damaged file aside, each time under a new name', async () => {
  const store = createJsonFileStore(file);
  const backupPaths: string[] = [];
  for (const text of ['first', 'second']) {
    await store.save({});
    writeFileSync(file, text);
    backupPaths.push(await store.setAside());
    expect(await store.load()).toStrictEqual({ kind: 'none' });
  }
  expect(backupPaths).toStrictEqual([`${file}-1.bad`, `${file}-2.bad`]);
  expect(backupPaths.map((path) => readFileSync(path, 'utf8'))).toStrictEqual(['first', 'second']);
});

test('a save removes the temporary file of a crashed process, but not that of a running one', async () => {
  const { pid } = spawnSync(process.execPath, ['--version']);
  const kept = [`other.json.new-${pid}`, `settings.json.new-${process.ppid}`];
  mkdirSync(join(folder, 'data'));
  for (const name of [...kept, `settings.json.new-${pid}`]) writeFileSync(join(folder, 'data', name), 'secret');
  await createJsonFileStore(file).save({});
  expect(readdirSync(join(folder, 'data')).sort()).toEqual([...kept, 'settings.json'].sort());
});
