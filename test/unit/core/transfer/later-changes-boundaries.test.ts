/** Tests how the policy `unchanged` tells the user's edits of an export from the later changes of other clients. */

import { describe, expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import { createApp, toFile } from './config-app.ts';
import {
  createExportFileSubtreeRef,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  MemoryExportFile,
  runTransferJob,
} from './engine-helpers.ts';
import { createInMemoryExportInput } from './memory-export.ts';

/** Exports /top/app. With local sessions, the zxid of the export is that of the last created znode. */
async function setUp(connection: Parameters<FakeTransferEnsemble['source']>[0] = {}) {
  const ensemble = Object.assign(new FakeTransferEnsemble(createSeededRandom(1)), { sessionsUseZxids: false });
  for (const path of ['/top', '/top/app', '/top/app/a', '/top/app/a/x', '/top/app/last']) ensemble.put(path, 'old');
  const subtree = createLiveEnsembleSubtreeRef(ensemble.source(connection), connection.chroot ? '/app' : '/top/app');
  const file = new MemoryExportFile();
  await runTransferJob({ kind: 'export', from: subtree, to: file });
  /** Imports the file where it was exported, and returns the znodes that exist afterwards. */
  async function importFile(edit = (text: string) => text) {
    const text = edit(decodeUtf8(file.bytes, 0, file.bytes.length));
    const from = createExportFileSubtreeRef({ ...createInMemoryExportInput(encodeUtf8(text)), edited: true });
    const options = { policy: 'unchanged', removeExtra: true, only: null } as const;
    expect((await runTransferJob({ kind: 'write', from, to: subtree, ...options })).end.failure).toBeNull();
    return [...ensemble.dump('/top/app').keys()];
  }
  const remove = (...paths: string[]) => paths.forEach((path) => ensemble.remove(`/top/app${path}`));
  return { importFile, remove };
}

test.each([{}, { chroot: '/top', name: 'zk:2181/top' }])(
  'a deleted subtree below another znode stays deleted with the connection %j',
  async (connection) => {
    const { importFile, remove } = await setUp(connection);
    remove('/last', '/a/x', '/a', '');
    expect(await importFile()).toEqual([]);
  },
);

test('a deleted znode stays deleted if the name of the connection does not reveal its chroot', async () => {
  const { importFile, remove } = await setUp({ chroot: '/top', name: 'production' });
  remove('/last');
  expect(await importFile()).toEqual(['', 'a', 'a/x']);
});

test('a removed line deletes the znode of the last transaction before the export', async () => {
  const { importFile } = await setUp();
  expect(await importFile((text) => text.replace(/^.*"\/?last".*\n/m, ''))).toEqual(['', 'a', 'a/x']);
});

test('the copied lines of a subtree create all its znodes', async () => {
  const { importFile } = await setUp();
  const edit = (text: string) =>
    text.replace(/(^\{"path":"\/?a.*\n)+/m, (lines) => lines + lines.replaceAll(/("path":"\/?)a/g, '$1b'));
  expect(await importFile(edit)).toEqual(['', 'a', 'a/x', 'b', 'b/x', 'last']);
});

test('a new line without a stat creates its znode, although its parent has lost a child', async () => {
  const { importFile, remove } = await setUp();
  remove('/last');
  const edit = (text: string) =>
    text.replace(/^.*"\/?last".*\n/m, (line) => line + line.replace('last', 'new').replace(/,"stat":.*/, '}'));
  expect(await importFile(edit)).toEqual(['', 'a', 'a/x', 'new']);
});

describe('a source without versions', () => {
  const EXISTING = { intact: '', 'intact/a': 'old', thinned: '', 'thinned/a': 'old' };

  /** Imports YAML after another client has deleted /app/thinned/gone. */
  async function importYaml(text: string) {
    const app = createApp([...Object.entries(EXISTING), ['thinned/gone', 'old']]);
    app.ensemble.remove('/app/thinned/gone');
    const { end } = await app.import(toFile('yaml', text), { policy: 'unchanged' });
    return { failure: end.failure?.message, znodes: app.read() };
  }

  test.each([
    ['intact: {a: new, b: x}', 'no znode versions'],
    ['intact: {b: x}\nthinned: {gone: old}', 'may have deleted /app/thinned/gone'],
  ])('%j could revert a change, so nothing is written', async (text, message) => {
    expect(await importYaml(text)).toEqual({ failure: expect.stringContaining(message), znodes: EXISTING });
  });

  test.each([0, 1, 2])('a child of the root is created only if the root has lost none: %i', async (deletions) => {
    const app = createApp();
    const root = app.ensemble.node('/');
    // As on a server, no transaction has created the root or /zookeeper, so the cversion started at -1.
    Object.assign(root, { czxid: 0n, cversion: root.children.size - 2 + 2 * deletions });

    const { end } = await app.import(toFile('yaml', 'gone: old'), { policy: 'unchanged', to: app.at('/') });
    const expected = deletions === 0 ? [undefined, true] : [expect.stringContaining('may have deleted /gone'), false];
    expect([end.failure?.message, app.ensemble.nodes.has('/gone')]).toEqual(expected);
  });

  test.each([
    ['intact: {a: old, b: x}\nthinned: {a: old}', ['intact/b']],
    ['added: {b: {c: x}}', ['added', 'added/b', 'added/b/c']],
  ])('%j creates %j, whose parents have lost no child', async (text, created) => {
    const { failure, znodes } = await importYaml(text);
    expect([failure, Object.keys(znodes).sort()]).toEqual([undefined, [...Object.keys(EXISTING), ...created].sort()]);
  });
});
