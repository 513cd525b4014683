/** Tests exports to and imports from a folder that also holds files that are not znodes. */

import { chmodSync, lstatSync, mkdirSync, readdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { TransferJobDeps } from '#core/transfer/api.ts';
import { createLocalDeletionCheck } from '#app/jobs/service/job-work.ts';
import { preselectRows, type ReviewRow } from '#app/compare/view/review/review-selection.ts';
import { OPEN_ACL } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { posixTest, skipWithoutSymlinks } from '#test/support/platform.ts';
import { AS_COMMAND, runTransferJob } from '../../core/transfer/engine-helpers.ts';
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
  writeFiles,
} from './folder-fixture.ts';

setUpFolderTests();

const UPDATE = { overwrite: true, removeExtra: true };
const MIRROR = { policy: 'overwrite', removeExtra: true } as const;
const list = (...paths: string[]) => ({ count: paths.length, paths });

describe('an export to a working folder', () => {
  test('lists its deletions in a dry run, then moves them to the trash and keeps ignored files', async () => {
    putZnodes({ '/src': '', '/src/same': 'same', '/src/edited': 'new' });
    const kept = { '.gitignore': '*.key\n', same: 'same', 'edited~': 'backup', 'gone/tls.key': 'secret' };
    writeFiles({ ...kept, edited: 'mine', README: 'readme', 'gone/x': 'x' });
    const before = readFiles();
    const lists = {
      deleted: list('README', 'gone/x'),
      overwritten: list('edited'),
      kept: list('edited~', 'gone/tls.key'),
    };
    const preview = await exportFolder(UPDATE, { dryRun: true });
    expect([preview.localFiles, readFiles()]).toEqual([{ ...lists, total: 4, isApplied: false, trash: null }, before]);
    const { localFiles } = await exportFolder(UPDATE);
    expect(localFiles).toEqual({ ...lists, total: 4, isApplied: true, trash: expect.stringContaining(home) });
    expect(readFiles()).toEqual({ ...kept, edited: 'new', gone: null });
    expect(readFiles(localFiles!.trash!)).toEqual({ edited: 'mine', README: 'readme', gone: null, 'gone/x': 'x' });
    await importFolder('/src', MIRROR, { skipIgnored: true });
    expect(Object.keys(readZnodes('/src'))).toEqual(['', '/same', '/edited']);
  });

  test('creates no folder in a dry run', async () => {
    putZnodes({ '/src': '', '/src/a': '', '/src/a/b': 'b' });
    expect([(await exportFolder({}, { dryRun: true })).state, readdirSync(home)]).toEqual(['done', []]);
  });

  test('in the window deletes most of the files only after a confirmation of that number', async () => {
    putZnodes({ '/src': '', '/src/config': 'new' });
    writeFiles({ config: 'old', a: '', b: '', c: '' });
    const run = (confirmedDeletions?: number) =>
      exportFolder(
        UPDATE,
        {},
        {
          askAboutHazards: createLocalDeletionCheck({ kind: 'export', file: folder, confirmedDeletions } as never),
        },
      );
    for (const confirmed of [undefined, 2]) {
      expect((await run(confirmed)).failure?.message).toContain('would delete 3 of the 4 files');
      expect(readFiles()).toEqual({ config: 'old', a: '', b: '', c: '' });
    }
    await run(3);
    expect(readFiles()).toEqual({ config: 'new' });
  });

  test('saves a file that appears while the user is being asked', async () => {
    putZnodes({ '/src': '', '/src/a': 'a', '/src/b': 'b' });
    writeFiles({ a: 'a', extra: '', more: '' });
    const { localFiles } = await exportFolder(
      UPDATE,
      {},
      { askAboutHazards: async () => (writeFiles({ b: 'mine' }), 'accept') },
    );
    expect(readFiles(localFiles!.trash!)).toEqual({ extra: '', more: '', b: 'mine' });
  });

  test('leaves no empty folder for git to drop', async () => {
    putZnodes({ '/src': '' });
    await exportFolder();
    expect(readFiles()).toEqual({ '.gitkeep': '' });
    putZnodes({ '/src/live_nodes': '', '/src/old': '', '/src/used': '' });
    ensemble.put('/src/live_nodes/a', '', OPEN_ACL, CreateMode.EPHEMERAL);
    // Earlier releases wrote an empty folder for the parent of ephemeral znodes.
    mkdirSync(join(folder, 'old'));
    writeFiles({ 'used/.env': '' });
    await exportFolder({ overwrite: true });
    expect(readFiles()).toEqual({
      '.gitkeep': '',
      live_nodes: '',
      old: '',
      used: null,
      'used/.env': '',
      'used/zknode.data': '',
    });
  });

  posixTest('keeps the links, permissions and folders that already hold the same znodes', async () => {
    skipWithoutSymlinks();
    writeFiles({ 'real/a': 'a', run: 'old', 'empty/.gitkeep': '', 'leaf/zknode.data': 'data' });
    symlinkSync('real', join(folder, 'link'));
    chmodSync(join(folder, 'run'), 0o755);
    await importFolder('/src');
    expect((await exportFolder(UPDATE)).localFiles).toEqual({ isApplied: true, total: 4, trash: null });
    putZnodes({ '/src/run': 'new', '/src/link/a': 'other', '/src/leaf': 'new' });
    await exportFolder(UPDATE);
    expect(readFiles()).toMatchObject({ 'real/a': 'a', 'link/a': 'other', 'leaf/zknode.data': 'new' });
    expect([statSync(join(folder, 'run')).mode & 0o777, lstatSync(join(folder, 'link')).isDirectory()]).toEqual([
      0o700,
      true,
    ]);
  });

  test('neither deletes excluded files, nor lets an import delete excluded znodes', async () => {
    putZnodes({ '/src': '', '/src/a': '', '/src/a/x:y': 'renamed', '/src/gone': '', '/src/locks': 'old' });
    await exportFolder();
    const { gone: _gone, ...before } = readFiles();
    await runTransferJob({ kind: 'delete', at: live('/src/gone') });
    putZnodes({ '/src/locks': 'new', '/src/x:z': 'never exported' });
    expect((await exportFolder(UPDATE, { exclude: ['locks', 'x:*'] })).localFiles?.deleted).toEqual(list('gone'));
    expect(readFiles()).toMatchObject(before);
    const znodes = readZnodes('/src');
    expect([(await importFolder('/src', MIRROR)).failure, readZnodes('/src')]).toEqual([null, znodes]);
  });

  posixTest('replaces a link that only appears to point to an equal file', async () => {
    skipWithoutSymlinks();
    putZnodes({ '/src': '', '/src/a': 'same', '/src/b': 'same' });
    writeFiles({ '../outside': 'same', '.gitkeep': '' });
    symlinkSync('../outside', join(folder, 'b'));
    symlinkSync('b', join(folder, 'a'));
    expect((await exportFolder(UPDATE)).localFiles?.overwritten).toEqual(list('a', 'b'));
  });

  test('with exclusions deletes no file if a znode was unreadable', async () => {
    putZnodes({ '/src': '', '/src/a': '' });
    ensemble.put('/src/secret', '', [{ perms: 31, id: { scheme: 'digest', id: 'app:hash' } }]);
    writeFiles({ a: '', secret: 'mine' });
    expect((await exportFolder(UPDATE, { exclude: ['locks'] })).failure?.code).toBe('BadOptions');
    expect(readFiles()).toEqual({ a: '', secret: 'mine' });
  });

  test('keeps the folder of a childless znode for an ignored or excluded file at any depth', async () => {
    putZnodes({ '/src': '', '/src/a': '', '/src/b': '' });
    const files = { 'a/deep/.env': 'secret', 'b/x.tmp': 'excluded' };
    writeFiles(files);
    expect((await exportFolder(UPDATE, { exclude: ['*.tmp'] })).failure).toBeNull();
    expect(readFiles()).toMatchObject(files);
  });

  test.each(['gone/.gitkeep', 'gone/zknode.data', null])(
    'deletes a folder with only %s only on request',
    async (file) => {
      putZnodes({ '/src': '', '/src/a': '' });
      writeFiles({ a: '', ...(file !== null && { [file]: '' }) });
      mkdirSync(join(folder, 'gone'), { recursive: true });
      expect((await exportFolder({ overwrite: true })).failure?.code).toBe('FolderHasExtraFiles');
      expect((await exportFolder(UPDATE)).localFiles?.deleted).toEqual(list(file ?? 'gone/'));
    },
  );

  test('keeps the name of an excluded znode whose parent is gone', async () => {
    putZnodes({ '/src': '', '/src/a': '', '/src/gone': '', '/src/gone/x:y': '' });
    await exportFolder();
    await runTransferJob({ kind: 'delete', at: live('/src/gone') });
    expect((await exportFolder(UPDATE, { exclude: ['x:*'] })).localFiles).toMatchObject({
      isApplied: true,
      deleted: { paths: ['gone/zknode.data'] },
    });
  });

  test('leaves a folder for excluded files, from which an import does not silently recreate the znode', async () => {
    putZnodes({ '/src': '', '/src/kept': '' });
    writeFiles({ 'gone/a.tmp': '', 'kept/a.tmp': '' });
    await exportFolder(UPDATE, { exclude: ['*.tmp'] });
    expect((await importFolder('/new', MIRROR)).warnings).toEqual([{ kind: 'strayFile', ...list('/new/gone') }]);
    await importFolder('/src', MIRROR, { skipIgnored: true });
    expect(readZnodes('/src')).toEqual({ '': '', '/kept': '' });
  });

  test.each([
    ['the repository', { '../.git/info/exclude': '*.key' }],
    ['the user', { '../XDG_CONFIG_HOME/git/ignore': '*.key' }],
    ['a submodule', { '.git': 'gitdir: ../module\n', '../module/info/exclude': '*.key' }],
    [
      'a linked worktree',
      {
        '.git': 'gitdir: ../main/worktrees/w\n',
        '../main/worktrees/w/commondir': '../..\n',
        '../main/info/exclude': '*.key',
      },
    ],
  ])('keeps a file that the private rules of %s ignore', async (_title, rules) => {
    putZnodes({ '/src': '', '/src/a': '' });
    writeFiles({ ...rules, a: '', 'tls.key': '' });
    expect((await exportFolder(UPDATE)).localFiles).toMatchObject({ kept: list('tls.key'), trash: null });
  });

  test("warns about what git's rules above and in the folder would lose or alter", async () => {
    putZnodes({
      '/src': '',
      '/src/a.log': '',
      '/src/tmp': '',
      '/src/tmp/x': '',
      '/src/dos': 'a\r\n',
      '/src/bin': '\0\r\n',
    });
    writeFiles({ '../.git/config': '[core]\n\tautocrlf = input\n', '../.gitignore': '*.log', '.gitignore': 'tmp/' });
    const warned = { gitIgnored: list('a.log', 'tmp/'), lineEndings: list('dos') };
    expect((await exportFolder()).localFiles).toMatchObject(warned);
    writeFiles({ '.gitattributes': '* -text', '.gitignore': '!a.log' });
    expect((await exportFolder(UPDATE)).localFiles).toEqual({ isApplied: true, total: 5, trash: null });
  });

  test('still deletes extra files if the repository ignores the whole folder', async () => {
    putZnodes({ '/src': '', '/src/a': '' });
    writeFiles({ '../.git/HEAD': '', '../.gitignore': 'conf/*', a: '', b: '' });
    expect((await exportFolder(UPDATE)).localFiles).toMatchObject({ deleted: list('b'), gitIgnored: list('a') });
  });
});

describe('an import of a working folder', () => {
  const STRAYS = { '.env': '', '.idea/x': '', 'Thumbs.db': '', 'config~': '', 'sub/.config.swp': '', 'sub/a.key': '' };
  const NAMED = ['.env', '.idea', 'Thumbs.db', 'config~', 'sub/.config.swp', 'sub/a.key'].map(
    (path) => `/conf/${path}`,
  );
  const writeWorkingFolder = (): void => {
    putZnodes({ '/conf': '', '/conf/known.key': 'old' });
    writeFiles({ ...STRAYS, '.gitignore': '*.key', 'sub/.gitignore': '!b.key', 'sub/b.key': '', 'known.key': 'new' });
  };
  const WITHOUT_STRAYS = { '': '', '/known.key': 'new', '/sub': '', '/sub/b.key': '' };

  test('accepts the empty folder of a znode with only ephemeral children, until that has another child', async () => {
    putZnodes({ '/src': '' });
    ensemble.put('/src/a', '', OPEN_ACL, CreateMode.EPHEMERAL);
    await exportFolder();
    expect((await importFolder('/src', MIRROR)).failure).toBeNull();
    putZnodes({ '/src/b': '' });
    expect((await importFolder('/src', MIRROR)).failure?.message).toContain('no name in common');
    expect(Object.keys(readZnodes('/src'))).toEqual(['', '/a', '/b']);
  });

  test('deletes nothing if a subfolder is partial, although the top folder names its exclusions', async () => {
    putZnodes({ '/conf': '', '/conf/sub': '', '/conf/sub/unread': '' });
    writeFiles({ 'zknode.json': '{"partial":true,"excluded":["locks"]}', 'sub/zknode.json': '{"partial":true}' });
    expect((await importFolder('/conf', MIRROR)).failure?.message).toContain('the export omitted znodes');
  });

  test('names each stray file that it uploads', async () => {
    writeWorkingFolder();
    expect((await importFolder('/conf', MIRROR)).warnings).toEqual([{ kind: 'strayFile', count: 7, paths: NAMED }]);
  });

  test('skips stray files on request, and keeps the znodes whose files git would ignore', async () => {
    writeWorkingFolder();
    putZnodes({ '/conf/extra': '', '/conf/dir': '', '/conf/dir/absent.key': '' });
    await importFolder('/conf', MIRROR, { skipIgnored: true });
    expect(readZnodes('/conf')).toEqual({ ...WITHOUT_STRAYS, '/dir': '', '/dir/absent.key': '' });
    const { end } = await runTransferJob({ kind: 'compare', a: folderSide(), b: live('/conf') }, { skipIgnored: true });
    expect(end.progress.counts).toMatchObject({ remove: 0, change: 0, same: 4 });
  });

  test('asks about the stray files whose znodes do not exist', async () => {
    writeWorkingFolder();
    const questions: (readonly string[])[] = [];
    const askAboutHazards: TransferJobDeps['askAboutHazards'] = async (findings) => {
      questions.push(...findings.map(({ paths }) => paths));
      return 'avoid';
    };
    await importFolder('/conf', MIRROR, { ...AS_COMMAND, accepts: [] }, { askAboutHazards });
    expect([questions, readZnodes('/conf')]).toEqual([[NAMED], WITHOUT_STRAYS]);
  });

  test('leaves stray files unselected in a review, also beyond the end of its list', async () => {
    writeWorkingFolder();
    const spec = { kind: 'write', from: folderSide(), to: live('/conf'), ...MIRROR, only: null } as const;
    const { items } = await runTransferJob({ ...spec, review: 'list' }, { dryRun: true });
    expect([...preselectRows(items as ReviewRow[])]).toEqual(['known.key', 'sub', 'sub/b.key']);
    await runTransferJob({ ...spec, review: { rows: [], createsAfter: '', atomic: false } });
    expect(readZnodes('/conf')).toEqual({ ...WITHOUT_STRAYS, '/known.key': 'old' });
  });

  posixTest('needs to read a stray file only if it would upload it', async () => {
    skipWithoutSymlinks();
    writeFiles({ config: '' });
    symlinkSync('user@host.1234', join(folder, '.#config'));
    writeFiles({ 'invalid\u0001~': '' });
    expect((await importFolder('/conf')).failure?.message).toContain('--skip-ignored');
    expect((await importFolder('/conf', { review: 'list' }, { dryRun: true })).failure).toBeNull();
    await importFolder('/conf', {}, { skipIgnored: true });
    expect(readZnodes('/conf')).toEqual({ '': '', '/config': '' });
    putZnodes({ '/conf/.#config': 'kept' });
    await importFolder('/conf', MIRROR, { skipIgnored: true });
    expect(readZnodes('/conf')['/.#config']).toBe('kept');
  });

  test.each([
    ['a BOM and CRLF', Buffer.from('\uFEFF*.key\r\ntmp/\r\n')],
    ['UTF-16', Buffer.from('\uFEFF*.key\r\ntmp/\r\n', 'utf16le')],
    ['a comment in GBK', Buffer.from('# \xc5\xe4\xd6\xc3\n*.key\ntmp/\n', 'latin1')],
  ])('reads a .gitignore with %s', async (_title, bytes) => {
    writeFiles({ 'a.key': '', 'tmp/x': '', b: '' });
    writeFileSync(join(folder, '.gitignore'), bytes);
    await importFolder('/conf', {}, { skipIgnored: true });
    expect(readZnodes('/conf')).toEqual({ '': '', '/b': '' });
  });

  test.each([
    ['in Latin-1', Buffer.from('# Grüße\ncafé.key\n', 'latin1')],
    ['that PowerShell appended', Buffer.concat([Buffer.from('tmp/\n'), Buffer.from('*.key\r\n', 'utf16le')])],
  ])('refuses a .gitignore with a pattern %s', async (_title, bytes) => {
    writeFiles({ 'café.key': 'secret' });
    writeFileSync(join(folder, '.gitignore'), bytes);
    const { failure } = await importFolder('/conf', {}, { skipIgnored: true });
    expect(failure?.message).toMatch(/\.gitignore: line 2: the text (is not valid|has a NUL)/);
  });

  test.each([
    ['[core]\nautocrlf = true', '', 'x\n', 'x\r\n', true],
    ['', '* text=auto eol=lf', 'x\r\n', 'x\n', true],
    ['[core]\nautocrlf = true', '', 'x\n', 'y\r\n', false],
    ['[core]\nautocrlf = true', '', 'x\r\n', 'x\n', false],
    ['[core]\nautocrlf = true', '* -text', 'x\n', 'x\r\n', false],
    ['[core]\nautocrlf = input', '', 'x\n', 'x\r\n', false],
  ])('with the git settings %j and %j, takes %j for %j: %s', async (config, attributes, stored, file, isSame) => {
    putZnodes({ '/conf': '', '/conf/a': stored, '/conf/b': stored, '/conf/b/c': '' });
    writeFiles({ '.git/config': config, '.gitattributes': attributes, a: file, 'b/zknode.data': file, 'b/c': '' });
    const { items } = await runTransferJob({ kind: 'compare', a: folderSide(), b: live('/conf') });
    expect(items.filter(({ action }) => action !== 'same')).toHaveLength(isSame ? 0 : 2);
    await importFolder('/conf', MIRROR);
    const data = isSame ? stored : file;
    expect(readZnodes('/conf')).toEqual({ '': '', '/a': data, '/b': data, '/b/c': '' });
  });

  test('writes other line endings outside a repository, and warns if nothing else differs', async () => {
    writeFileSync(join(home, 'GIT_CONFIG_GLOBAL'), '[core]\nautocrlf = true');
    putZnodes({ '/conf': '', '/conf/a': 'x\n', '/conf/b': 'x\n' });
    writeFiles({ a: 'x\r\n', b: 'y\r\n' });
    expect((await importFolder('/conf', MIRROR)).warnings).toEqual([
      { kind: 'lineEndings', count: 1, paths: ['/conf/a'] },
    ]);
  });
});
