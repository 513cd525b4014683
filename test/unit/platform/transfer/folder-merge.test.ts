/** Tests the order in which an export changes a folder. The run under Wine provides a disk that ignores case. */

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { changeCase } from '#platform/transfer/folder-rename.ts';
import { exportFolder, folder, putZnodes, readFiles, setUpFolderTests, writeFiles } from './folder-fixture.ts';

setUpFolderTests();
const REPLACE = { overwrite: true, removeExtra: true };

test('a folder with a stray file follows its znode from Conf to conf', async () => {
  writeFiles({ 'Conf/a': 'old', 'Conf/a~': 'stray', top: 'old' });
  const strayFolder = existsSync(join(folder, 'CONF')) ? 'conf' : 'Conf';
  putZnodes({ '/src': null, '/src/conf': null, '/src/conf/a': 'new', '/src/top': 'new' });
  expect((await exportFolder(REPLACE)).failure).toBeNull();
  expect(readFiles()).toMatchObject({ 'conf/a': 'new', [`${strayFolder}/a~`]: 'stray', top: 'new' });
});

test('the next export completes a change of case that was interrupted between its two steps', async () => {
  writeFiles({ '.zooscope-part/staged': '', 'Old/a': 'old', 'Old/a~': 'stray', 'conf/obstacle': '' });
  await expect(changeCase(folder, 'Old', 'conf')).rejects.toThrow();
  rmSync(join(folder, 'conf'), { recursive: true });
  putZnodes({ '/src': null, '/src/conf': null, '/src/conf/a': 'new' });
  expect((await exportFolder({ overwrite: true })).failure).toBeNull();
  expect(readFiles()).toMatchObject({ 'conf/a': 'new', 'conf/a~': 'stray' });
});

test('a stray file is not overwritten by a znode whose name differs only in case', async () => {
  writeFiles({ 'A~': 'stray', top: 'old' });
  const ignoresCase = existsSync(join(folder, 'TOP'));
  putZnodes({ '/src': null, '/src/a~': 'new', '/src/top': 'new' });
  expect((await exportFolder(REPLACE)).state).toBe(ignoresCase ? 'stopped' : 'done');
  expect(readFiles()).toMatchObject({ 'A~': 'stray', top: ignoresCase ? 'old' : 'new' });
});

test('no file is removed if a new one cannot be moved into place', async () => {
  writeFiles({ 'a/kept': 'same', extra: 'old', more: 'old', most: 'old', z: 'old' });
  putZnodes({ '/src': null, '/src/a': null, '/src/a/kept': 'same', '/src/a/new': 'new', '/src/z': 'new' });
  const askAboutHazards = async () => (writeFiles({ 'a/new/obstacle': '' }), 'accept' as const);
  expect((await exportFolder(REPLACE, {}, { askAboutHazards })).state).toBe('stopped');
  expect(readFiles()).toMatchObject({ extra: 'old', z: 'old' });
});
