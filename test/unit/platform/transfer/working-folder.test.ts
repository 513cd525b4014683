/** Tests exports to and imports from a folder that also holds files that are not znodes. */

import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createLocalDeletionCheck } from '#app/jobs/service/job-work.ts';
import { preselectRows, type ReviewRow } from '#app/review/view/review-selection.ts';
import { MS_PER_DAY } from '#core/base/units.ts';
import { OPEN_ACL } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { createFileExportOutput } from '#platform/transfer/export-output.ts';
import { posixTest } from '#test/support/platform.ts';
import { runTransferJob } from '../../core/transfer/engine-helpers.ts';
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
          confirmLocalDeletion: createLocalDeletionCheck({ kind: 'export', file: folder, confirmedDeletions } as never),
        },
      );
    for (const confirmed of [undefined, 2]) {
      expect((await run(confirmed)).failure?.message).toContain('would delete 3 of the 4 files');
      expect(readFiles()).toEqual({ config: 'old', a: '', b: '', c: '' });
    }
    await run(3);
    expect(readFiles()).toEqual({ config: 'new' });
  });

  test('changes nothing if the trash cannot be written', async () => {
    putZnodes({ '/src': '', '/src/a': 'new' });
    writeFiles({ a: 'old', '../trash': 'a file' });
    expect((await exportFolder(UPDATE)).failure?.message).toContain('Nothing was replaced');
    expect(readFiles()).toEqual({ a: 'old' });
  });

  test('saves a file that appears while the user is being asked', async () => {
    putZnodes({ '/src': '', '/src/a': 'a', '/src/b': 'b' });
    writeFiles({ a: 'a', extra: '' });
    const { localFiles } = await exportFolder(
      UPDATE,
      {},
      { confirmLocalDeletion: async () => writeFiles({ b: 'mine' }) },
    );
    expect(readFiles(localFiles!.trash!)).toEqual({ extra: '', b: 'mine' });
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
      'used/.gitkeep': '',
    });
  });

  posixTest('keeps the links, permissions and folders that already hold the same znodes', async () => {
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
    expect((await exportFolder(UPDATE)).localFiles).toEqual({ isApplied: true, total: 4, trash: null });
  });

  test('still deletes extra files if the repository ignores the whole folder', async () => {
    putZnodes({ '/src': '', '/src/a': '' });
    writeFiles({ '../.git/HEAD': '', '../.gitignore': 'conf/*', a: '', b: '' });
    expect((await exportFolder(UPDATE)).localFiles).toMatchObject({ deleted: list('b'), gitIgnored: list('a') });
  });
});

describe('the trash', () => {
  test('receives the file that an export overwrites', async () => {
    putZnodes({ '/src': '' });
    writeFiles({ 'app.jsonl': 'old' });
    const to = createFileExportOutput({ file: join(folder, 'app.jsonl'), compression: 'none', overwrite: true, trash });
    const { end } = await runTransferJob({ kind: 'export', from: live('/src'), to });
    expect(readFiles(end.localFiles!.trash!)).toEqual({ 'app.jsonl': 'old' });
  });

  test('drops expired entries, and beyond its size limit the large ones', async () => {
    const name = (days: number, mebibytes: number): string =>
      `${new Date(Date.now() - days * MS_PER_DAY).toISOString().replace(/:|\.\d+/g, '')}-abcdef-${mebibytes * 1024}k`;
    const entries = [name(31, 1), name(29, 1), name(2, 600), name(1, 600), 'not ours'].map((each) =>
      join(home, 'trash', each),
    );
    for (const entry of entries) mkdirSync(entry, { recursive: true });
    writeFiles({ a: 'a' });
    const saved = await trash.save(folder, ['a', 'missing'], true);
    writeFileSync(join(folder, 'a'), 'rewritten');
    expect([entries.map((each) => existsSync(each)), readFiles(saved!)]).toEqual([
      [false, true, false, true, true],
      { a: 'a' },
    ]);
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
    await importFolder('/conf', MIRROR, {}, { confirmStrayFiles: async (paths) => questions.push(paths) < 0 });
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
    writeFiles({ config: '' });
    symlinkSync('user@host.1234', join(folder, '.#config'));
    expect((await importFolder('/conf')).failure?.message).toContain('--skip-ignored');
    expect((await importFolder('/conf', { review: 'list' }, { dryRun: true })).failure).toBeNull();
    await importFolder('/conf', {}, { skipIgnored: true });
    expect(readZnodes('/conf')).toEqual({ '': '', '/config': '' });
  });

  test.each([
    ['a BOM and CRLF', Buffer.from('\uFEFF*.key\r\ntmp/\r\n')],
    ['UTF-16', Buffer.from('\uFEFF*.key\r\ntmp/\r\n', 'utf16le')],
  ])('reads a .gitignore with %s', async (_title, bytes) => {
    writeFiles({ 'a.key': '', 'tmp/x': '', b: '' });
    writeFileSync(join(folder, '.gitignore'), bytes);
    await importFolder('/conf', {}, { skipIgnored: true });
    expect(readZnodes('/conf')).toEqual({ '': '', '/b': '' });
  });

  test('warns if only the line endings of a file differ', async () => {
    putZnodes({ '/conf': '', '/conf/a': 'x\n', '/conf/b': 'x\n' });
    writeFiles({ a: 'x\r\n', b: 'y\r\n' });
    expect((await importFolder('/conf', MIRROR)).warnings).toEqual([
      { kind: 'lineEndings', count: 1, paths: ['/conf/a'] },
    ]);
  });
});
