/** Tests what the trash saves, where, and for how long. */

import {
  chmodSync,
  existsSync,
  linkSync,
  mkdirSync,
  readlinkSync,
  statSync,
  symlinkSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { MS_PER_HOUR } from '#core/base/units.ts';
import { pruneTrash } from '#platform/files/trash.ts';
import { createFileExportOutput } from '#platform/transfer/export-output.ts';
import { posixTest, skipWithoutSymlinks } from '#test/support/platform.ts';
import { runTransferJob } from '../../core/transfer/engine-helpers.ts';
import {
  exportFolder,
  folder,
  home,
  live,
  putZnodes,
  readFiles,
  setUpFolderTests,
  trash,
  writeFiles,
} from './folder-fixture.ts';

setUpFolderTests();

/** Adds a subfolder, or a sparse file if there is an extension. */
function addEntry(hours: number, mebibytes: number, extension?: string): string {
  const time = new Date(Date.now() - hours * MS_PER_HOUR).toISOString().replace(/:|\.\d+/g, '');
  const entry = join(home, 'trash', `${time}-abcdef${extension ?? `-${mebibytes * 1024}k`}`);
  mkdirSync(extension === undefined ? entry : dirname(entry), { recursive: true });
  if (extension === undefined) return entry;
  writeFileSync(entry, '');
  truncateSync(entry, mebibytes * 1024 ** 2);
  return entry;
}

async function saveAndCheck(...entries: string[]): Promise<boolean[]> {
  writeFiles({ a: 'a' });
  await trash.save(folder, ['a']);
  return entries.map((entry) => existsSync(entry));
}

test('the trash receives the file that an export overwrites', async () => {
  putZnodes({ '/src': '' });
  writeFiles({ 'app.jsonl': 'old' });
  const to = createFileExportOutput({ file: join(folder, 'app.jsonl'), compression: 'none', overwrite: true, trash });
  const { end } = await runTransferJob({ kind: 'export', from: live('/src'), to });
  expect(readFiles(end.localFiles!.trash!)).toEqual({ 'app.jsonl': 'old' });
});

test('an archive without deletions never displaces an older and larger one with deletions', async () => {
  expect(await saveAndCheck(addEntry(48, 900, '.jsonl.gz'), addEntry(2, 200, '.writes.jsonl.gz'))).toEqual([
    true,
    false,
  ]);
});

test.each(['.jsonl.gz', '.writes.jsonl.gz'])('the archive of a subtree never displaces an older %s', async (suffix) => {
  const entries = [
    addEntry(48, 1_010, suffix),
    addEntry(2, 15, '.subtree.jsonl.gz'),
    addEntry(2, 200, '.best-effort.jsonl.gz'),
  ];
  expect(await saveAndCheck(...entries, addEntry(3, 2, '.subtree.jsonl.gz'))).toEqual([true, false, false, true]);
});

test('a large archive of a subtree displaces no other entry, and none displaces it', async () => {
  const older = [
    addEntry(700, 1_000, '.jsonl.gz'),
    addEntry(700, 10, '.subtree.jsonl.gz'),
    addEntry(700, 10, '.best-effort.jsonl.gz'),
  ];
  expect(await saveAndCheck(...older, addEntry(2, 20, '.subtree.jsonl.gz'))).toEqual([true, true, true, true]);
});

test('large archives share their own limit, which spares the newest, the recent and the unfinished ones', async () => {
  const add = (hours: number, mebibytes: number, part = '') => addEntry(hours, mebibytes, `.subtree.jsonl.gz${part}`);
  expect(await saveAndCheck(add(48, 5_000), add(31 * 24, 20))).toEqual([true, false]);

  const entries = [add(0.1, 5_000), add(0.2, 5_000), add(2, 3_000), add(3, 3_000), add(4, 5_000, '.part'), add(5, 20)];
  expect(await saveAndCheck(...entries)).toEqual([true, true, true, false, true, true]);
});

test.each([
  ['.subtree.jsonl.gz', [true, true, false, false]],
  ['.writes.jsonl.gz', [true, false, false, false]],
  ['.jsonl.gz', [false, false, false, false]],
])('a new %s deletes only expired entries and oversized ones that are no more important', async (suffix, expected) => {
  const oversized = ['', '.writes', '.best-effort'].map((kind) => addEntry(2, 1500, `${kind}.jsonl.gz`));
  const entries = [...oversized, addEntry(31 * 24, 1)];
  await pruneTrash(join(home, 'trash'), [addEntry(0, 0, suffix)]);
  expect(entries.map((entry) => existsSync(entry))).toEqual(expected);
});

test('a saved file does not change with the original, or with its other hard link', async () => {
  writeFiles({ a: 'a', b: 'b' });
  linkSync(join(folder, 'b'), join(folder, 'link'));
  const saved = [await trash.save(folder, ['a', 'missing'], true), await trash.save(folder, ['b'])];
  writeFiles({ a: 'rewritten', link: 'rewritten' });
  expect(saved.map((entry) => readFiles(entry!))).toEqual([{ a: 'a' }, { b: 'b' }]);
});

posixTest('a link is saved as a link, in a folder that only the owner may read', async () => {
  skipWithoutSymlinks();
  mkdirSync(folder);
  symlinkSync('../nowhere', join(folder, 'link'));
  const entry = (await trash.save(folder, ['link']))!;
  expect(readlinkSync(join(entry, 'link'))).toBe('../nowhere');
  expect([entry, dirname(entry)].map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o700]);
});

posixTest('an export falls back to the temporary folder, but only to a private one', async () => {
  vi.stubEnv('TMPDIR', home);
  const temp = join(home, `zooscope-${process.getuid?.()}`);
  putZnodes({ '/src': '', '/src/a': 'new' });
  writeFiles({ a: 'old', '../trash': 'not a folder' });
  const entry = (await exportFolder({ overwrite: true })).localFiles!.trash!;
  expect([dirname(entry), readFiles(entry), readFiles()]).toEqual([join(temp, 'trash'), { a: 'old' }, { a: 'new' }]);
  chmodSync(temp, 0o777);
  writeFiles({ a: 'mine' });
  expect((await exportFolder({ overwrite: true })).failure?.message).toContain('Nothing was replaced');
  expect(readFiles()).toEqual({ a: 'mine' });
});

test('expired entries are deleted, and beyond the size limit the large and old ones', async () => {
  const foreign = join(home, 'trash', 'not ours');
  mkdirSync(foreign, { recursive: true });
  const entries = [addEntry(31 * 24, 1), addEntry(29 * 24, 1), addEntry(48, 600), addEntry(24, 600), foreign];
  expect(await saveAndCheck(...entries)).toEqual([false, true, false, true, true]);
});

test('the entry of a nightly export above the size limit is replaced by the next one', async () => {
  expect(await saveAndCheck(addEntry(24, 2000), addEntry(48, 1))).toEqual([false, true]);
});

test('large entries of the last hour stay within their own limit, and displace no older one', async () => {
  expect(await saveAndCheck(addEntry(0.1, 3000), addEntry(0.2, 3000), addEntry(48, 1000))).toEqual([true, false, true]);
});

posixTest('archives share the size limit, except an unfinished one', async () => {
  const entries = [addEntry(24, 600), addEntry(48, 600, '.jsonl.gz'), addEntry(72, 600, '.jsonl.gz.part')];
  expect(await saveAndCheck(...entries)).toEqual([true, false, true]);
});

test('a trash with many entries is pruned once an hour, and for each large entry', async () => {
  for (let hours = 2; hours < 210; hours++) addEntry(hours, 0);
  const addExpired = (): string => addEntry(31 * 24, 1);
  expect(await saveAndCheck(addExpired())).toEqual([false]);
  expect(await saveAndCheck(addExpired())).toEqual([true]);
  utimesSync(join(home, 'trash/.pruned'), 0, (Date.now() - 2 * MS_PER_HOUR) / 1000);
  expect(await saveAndCheck(addExpired())).toEqual([false]);
  const expired = addExpired();
  writeFiles({ large: 'x'.repeat(300_000) });
  await trash.save(folder, ['large']);
  expect(existsSync(expired)).toBe(false);
});
