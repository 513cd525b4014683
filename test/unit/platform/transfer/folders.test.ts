/** Tests exports to folders and imports from them, on real files. */

import { existsSync, readdirSync, readFileSync, rmSync, symlinkSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readExportFileMetadata } from '#app/jobs/service/export-info.ts';
import { randomIntBelow } from '#core/base/random.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { wrapOutputToIgnorePartialExport } from '#core/transfer/restart-export.ts';
import { MAX_IN_MEMORY_EXPORT_BYTES } from '#core/transfer/third-party/bytes.ts';
import { findWindowsNameProblem } from '#platform/files/windows-names.ts';
import { wrapOutputWithDraft } from '#platform/transfer/draft-output.ts';
import { createNodeExportFiles } from '#platform/transfer/export-files.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { createFolderExportOutput } from '#platform/transfer/folder-output.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import { IS_WINDOWS, posixTest, skipWithoutSymlinks } from '#test/support/platform.ts';
import {
  createExportFileSubtreeRef,
  createSeededRandom,
  MemoryExportFile,
  runTransferJob,
} from '../../core/transfer/engine-helpers.ts';
import {
  ensemble,
  exportFolder,
  folder,
  folderSide,
  home,
  importFolder,
  live,
  putZnodes,
  readFiles,
  readZnodes,
  setUpFolderTests,
  trash,
  writeFiles,
} from './folder-fixture.ts';

// prettier-ignore
const HARD_NAMES = [
  'a', 'A', 'é', 'e\u0301', 'ß', 'SS', 'con', 'NUL.txt', 'com1', 'CONIN$', 'a:b', '..\\..\\up', 'C:', '...', 'dot.', 'space ',
  '<>|?*"', '.git', '.GIT', 'git~1', '.g\u200cit', '.gitignore', 'zknode.data', 'ZKNODE.DATA', 'zknode.json',
  '.zooscope-part', '__proto__', '%2F', '100%', '配置', '配'.repeat(100), 'x'.repeat(300), `${'x'.repeat(300)}y`,
];

setUpFolderTests();

describe('an export to a folder', () => {
  test("has Solr's layout, and then equals its subtree although null data became empty", async () => {
    putZnodes({ '/src': 'root', '/src/lang': null, '/src/lang/en.txt': 'the\r\n', '/src/null': null });
    expect(await exportFolder()).toMatchObject({ state: 'done', failure: null });
    expect(readFiles()).toEqual({
      'zknode.data': 'root',
      lang: null,
      'lang/zknode.data': '',
      'lang/en.txt': 'the\r\n',
      null: '',
    });
    const { end } = await runTransferJob({ kind: 'compare', a: folderSide(), b: live('/src') });
    expect([end.progress.counts.same, (await importFolder('/src')).progress.counts.same]).toEqual([4, 4]);
    const storage = { files: createNodeExportFiles(home, trash), tools: nodeJsTransferPlatformUtils };
    expect(await readExportFileMetadata(storage as never, folder)).toMatchObject({
      format: 'dir',
      root: null,
      bytes: 9,
    });
  });

  test.each([1, 2, 3])(
    'keeps any name, in files that every system allows (seed %i)',
    { tags: 'slow' },
    async (seed) => {
      const random = createSeededRandom(seed);
      const paths = ['/src', ...HARD_NAMES.map((name) => `/src/${name}`)];
      for (let n = 0; n < 100; n++)
        paths.push(`${paths[randomIntBelow(random, 12)]}/${HARD_NAMES[randomIntBelow(random, HARD_NAMES.length)]}`);
      for (const path of new Set(paths)) ensemble.put(path, path);
      await exportFolder();
      expect(readdirSync(home)).toEqual(['conf']);
      const files = Object.keys(readFiles());
      expect(files.filter((file) => findWindowsNameProblem(file) !== null || /\\|\.git/i.test(file))).toEqual([]);
      expect(new Set(files.map((file) => file.normalize('NFD').toUpperCase())).size).toBe(files.length);
      expect(files).toEqual(expect.arrayContaining(['%2F', '100%', '配置']));
      await importFolder('/copy');
      expect(readZnodes('/copy')).toEqual(readZnodes('/src'));
    },
  );

  test('changes an existing folder only on request, and keeps the files of git', async () => {
    putZnodes({ '/src': '', '/src/a': 'new', '/src/b': '', '/src/b/c': 'new' });
    const git = { '.git/HEAD': 'head', '.gitignore': '*.log' };
    writeFiles({ ...git, 'zknode.data': 'old', 'a/x': 'old', b: 'old', 'old/y': 'old', 'old/.gitkeep': '' });
    const before = readFiles();
    expect((await exportFolder()).failure?.code).toBe('FileExists');
    expect((await exportFolder({ overwrite: true })).failure?.code).toBe('FolderHasExtraFiles');
    expect(readFiles()).toEqual(before);
    await exportFolder({ overwrite: true, removeExtra: true });
    expect(readFiles()).toEqual({ ...git, '.git': null, a: 'new', b: null, 'b/zknode.data': '', 'b/c': 'new' });
  });

  test.each([
    ['an unrelated folder', { 'tax/2025.pdf': 'x' }, 'no name in common'],
    ['another repository', { a: 'old', 'project/.git': '', 'project/main.c': 'x' }, '.git'],
    ["a folder with git's files", { 'c/.gitignore': '', b: 'old' }, '.gitignore'],
    ['the file of a znode that it omitted', { a: 'old', b: 'old' }, 'not selected', 'a'],
  ])('changes nothing if it would delete %s', async (_title, files, text, only?: string) => {
    putZnodes({ '/src': '', '/src/a': 'new', '/src/b': 'new' });
    writeFiles(files);
    const before = readFiles();
    expect((await exportFolder({ overwrite: true, removeExtra: true, only })).failure?.message).toContain(text);
    expect(readFiles()).toEqual(before);
  });

  test('that fails leaves a half-updated folder marked as unfinished', async () => {
    writeFiles({ a: 'new', '.zooscope-part/1/b': 'new' });
    expect((await exportFolder({ overwrite: true })).failure?.code).toBe('NoNode');
    expect((await importFolder('/conf')).failure?.message).toContain('did not finish');
    putZnodes({ '/src': '', '/src/a': 'a' });
    await exportFolder({ overwrite: true });
    expect(readFiles()).toEqual({ a: 'a' });
  });

  posixTest('replaces a link instead of writing through it', async () => {
    skipWithoutSymlinks();
    putZnodes({ '/src': '', '/src/lang': '', '/src/lang/en': 'new' });
    writeFiles({ '../outside/en': 'kept', '.gitkeep': '' });
    symlinkSync('../outside', join(folder, 'lang'));
    await exportFolder({ overwrite: true, removeExtra: true });
    expect([readFiles()['lang/en'], readFileSync(join(home, 'outside/en'), 'utf8')]).toEqual(['new', 'kept']);
  });

  test('never deletes the files of a server, and leaves no folder if it fails', async () => {
    expect((await exportFolder()).failure?.code).toBe('NoNode');
    expect(existsSync(folder)).toBe(false);
    putZnodes({ '/src': '' });
    writeFiles({ 'version-2/log.1': 'ZKLG' });
    expect((await exportFolder({ overwrite: true, removeExtra: true })).failure?.code).toBe('BadExport');
    expect(readFiles()).toEqual({ 'version-2': null, 'version-2/log.1': 'ZKLG' });
  });

  test('fails if another export to the same folder has begun', async () => {
    putZnodes({ '/src': '', '/src/a': 'a', '/src/b': 'b' });
    const first = createFolderExportOutput({ file: folder, overwrite: true, trash, isRewritable: false });
    const second = createFolderExportOutput({ file: folder, overwrite: true, trash });
    const to = { ...wrapOutputToIgnorePartialExport(first), finish: () => second.begin(0).then(() => first.finish()) };
    const { end } = await runTransferJob({ kind: 'export', from: live('/src'), to, format: 'dir' });
    await second.close();
    expect([end.failure?.code, readFiles()]).toEqual(['FileFailed', { '.zooscope-part': null }]);
  });

  test('of a selection cannot delete the znodes that it omitted', async () => {
    putZnodes({ '/conf': '', '/src': '', '/src/a': '', '/src/a/x': 'x', '/src/a/y': 'y' });
    await exportFolder({ only: 'a/x' });
    for (const [source, target] of [
      [folder, '/src'],
      [join(folder, 'a'), '/src/a'],
      [home, '/conf'],
    ] as const) {
      const from = createExportFileSubtreeRef(createFileExportInput(source));
      const { failure } = await importFolder(target, { from, policy: 'overwrite', removeExtra: true });
      expect(failure?.message, source).toContain('the export omitted znodes');
    }
  });
});

describe('an import of a folder', () => {
  test("skips the files of git, and keeps the data of the target's root", async () => {
    putZnodes({ '/conf': 'untrusted', '/conf/old': '', '/conf/.hidden': 'old' });
    writeFiles({ '.git/HEAD': '', 'empty/.gitkeep': '', '.hidden': 'h', 'a%20b': 'a', 'conf/x': 'x' });
    await importFolder('/conf', { policy: 'overwrite', removeExtra: true });
    const files = { '/empty': '', '/.hidden': 'h', '/a%20b': 'a', '/conf': '', '/conf/x': 'x' };
    expect(readZnodes('/conf')).toEqual({ '': 'untrusted', ...files });
  });

  test.each([{ '.git/HEAD': '' }, { 'conf/schema': 'one level too high' }])('of %o deletes nothing', async (files) => {
    putZnodes({ '/conf': '', '/conf/schema': 'kept' });
    writeFiles(files);
    const options = { policy: 'overwrite', removeExtra: true } as const;
    expect((await importFolder('/conf', options)).failure?.message).toContain('no name in common');
    expect(readZnodes('/conf')).toEqual({ '': '', '/schema': 'kept' });
    expect((await importFolder('/new', options)).failure).toBeNull();
  });

  posixTest('follows only the links that stay in the folder', async () => {
    skipWithoutSymlinks();
    writeFiles({ 'real/a': 'a', '.git/config': '', '../outside': '' });
    symlinkSync('real', join(folder, 'link'));
    await importFolder('/conf');
    expect(readZnodes('/conf')).toMatchObject({ '/link/a': 'a' });
    for (const target of ['../../outside', '../..', '..', '.', '../.git/config']) {
      symlinkSync(target, join(folder, 'real/bad'));
      expect((await importFolder('/other')).failure?.message, target).toContain('leaves the folder or forms a loop');
      rmSync(join(folder, 'real/bad'));
    }
  });

  test.each([
    ['a data directory', { 'version-2/snapshot.0': 'ZKSN' }, 'data directory'],
    ['a backup archive', { 'manifest.json': '{}', 'data/0000000001/log.age': '' }, 'backup archive'],
    ['an unfinished export', { '.zooscope-part/a': '' }, 'did not finish'],
    ['a name that ZooKeeper refuses', { '😀': '' }, '😀'],
    ['invalid metadata', { 'zknode.json': '[' }, 'zknode.json'],
    ['a mapped name with a slash', { a: '', 'zknode.json': '{"names":{"a":"x/y"}}' }, 'zknode.json'],
    ['a mapped name that leaves the target', { a: '', 'zknode.json': '{"names":{"a":".."}}' }, 'relative'],
    ['two files for one znode', { a: '', b: '', 'zknode.json': '{"names":{"a":"b"}}' }, '/b'],
  ])('refuses %s', async (_title, files, text) => {
    writeFiles(files);
    expect((await importFolder('/conf')).failure).toMatchObject({
      code: 'BadExport',
      message: expect.stringContaining(text),
    });
    expect(ensemble.nodes.has('/conf')).toBe(false);
  });

  test('refuses a folder past the size limit', async () => {
    writeFiles({ big: '' });
    truncateSync(join(folder, 'big'), MAX_IN_MEMORY_EXPORT_BYTES);
    expect((await importFolder('/conf')).failure?.message).toContain('exceeds the limit');
  });
});

test('a draft has no name on disk, and passes on only the lines of the last attempt', async () => {
  const file = new MemoryExportFile();
  const output = wrapOutputWithDraft(file, home);
  for (const line of ['first\n', 'second\n']) {
    await output.begin(0);
    await output.write(encodeUtf8(line));
  }
  expect(file.bytes.length).toBe(0);
  // Windows may list a deleted file until it is closed.
  if (!IS_WINDOWS) expect(readdirSync(home)).toEqual([]);
  await output.finish();
  expect(readdirSync(home)).toEqual([]);
  expect(file).toMatchObject({ finished: true, bytes: encodeUtf8('second\n') });
});
