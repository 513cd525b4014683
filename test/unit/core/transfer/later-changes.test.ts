/** Tests that the policy `unchanged` keeps the deletions and creations that followed an export. */

import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import {
  createExportFileSubtreeRef,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  MemoryExportFile,
  runTransferJob,
} from './engine-helpers.ts';
import { createInMemoryExportInput } from './memory-export.ts';

const PATHS = ['/app', '/app/a', '/app/a/x', '/app/b', '/app/b/y'];

async function setUp(root = '/app') {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of PATHS) ensemble.put(path, 'old');
  const file = new MemoryExportFile();
  await runTransferJob({ kind: 'export', from: createLiveEnsembleSubtreeRef(ensemble.source(), root), to: file });
  /** Imports the file, and returns the skipped znodes with their messages. */
  async function importFile({ source = ensemble.source(), path = root, edit = (text: string) => text } = {}) {
    const text = edit(decodeUtf8(file.bytes, 0, file.bytes.length));
    const { end, items } = await runTransferJob({
      kind: 'write',
      from: createExportFileSubtreeRef({ ...createInMemoryExportInput(encodeUtf8(text)), edited: true }),
      to: createLiveEnsembleSubtreeRef(source, path),
      policy: 'unchanged',
      removeExtra: true,
      only: null,
    });
    expect(end.failure).toBeNull();
    return items.filter(({ reason }) => reason === 'changed').map((item) => `${item.path}: ${item.message}`);
  }
  const remove = (...paths: string[]) => paths.forEach((path) => ensemble.remove(path));
  const list = () => [...ensemble.nodes.keys()].filter((path) => path.startsWith('/app')).sort();
  return { ensemble, importFile, remove, list };
}

test.each([
  ['/app', ''],
  ['/', 'app/'],
])('an import of %s names the deleted and the newer znodes, and leaves them as they are', async (root, prefix) => {
  const { ensemble, importFile, remove, list } = await setUp(root);
  remove('/app/a/x', '/app/a');
  ensemble.put('/app/new');
  const before = list();
  expect(await importFile({ source: ensemble.source({ host: 'other-name' }) })).toEqual([
    `${prefix}a: the znode was deleted after the export`,
    `${prefix}new: the znode was created after the export`,
  ]);
  expect(list()).toEqual(before);
});

test('a removed line deletes its znode, unless another client has written it or a descendant', async () => {
  const { ensemble, importFile, list } = await setUp();
  ensemble.set('/app/b/y', encodeUtf8('new'));
  const edit = (text: string) => text.replace(/^\{"path":"\/?[ab].*\n/gm, '');
  expect(await importFile({ edit })).toEqual(['b/y: the znode was modified after the export']);
  expect(list()).toEqual(['/app', '/app/b', '/app/b/y']);
});

test('a line that was copied together with its stat creates a znode', async () => {
  const { importFile, list } = await setUp();
  const edit = (text: string) => text.replace(/^.*b\/y".*\n/m, (line) => line + line.replace('b/y', 'b/z'));
  expect(await importFile({ edit })).toEqual([]);
  expect(list()).toEqual([...PATHS, '/app/b/z']);
});

test('a subtree that was deleted as a whole stays deleted', async () => {
  const { importFile, remove, list } = await setUp();
  remove(...PATHS.toReversed());
  expect(await importFile()).toEqual([': the znode was deleted after the export']);
  expect(list()).toEqual([]);
});

test('the archive of a filtered deletion recreates its znodes', async () => {
  const { importFile, remove, list } = await setUp();
  remove('/app/a/x');
  expect(await importFile({ edit: (text) => text.replace('"options":{', '$&"deletion":true,') })).toEqual([]);
  expect(list()).toEqual(PATHS);
});

test('missing znodes are created at another path, in another ensemble and in a rebuilt one', async () => {
  const { ensemble, importFile } = await setUp();
  const [other, rebuilt] = [2, 3].map((seed) => new FakeTransferEnsemble(createSeededRandom(seed)));
  for (const each of [ensemble, other!]) for (let i = 0; i < 20; i++) each.put(`/busy${i}`);
  await importFile({ path: '/copy' });
  await importFile({ source: ensemble.source({ chroot: '/busy0' }) });
  await importFile({ source: other!.source() });
  await importFile({ source: rebuilt!.source({ host: ensemble.server.host }) });
  expect([ensemble.dump('/copy'), ensemble.dump('/busy0/app'), other!.dump('/app'), rebuilt!.dump('/app')]).toEqual(
    Array(4).fill(ensemble.dump('/app')),
  );
});

test('missing znodes are created at another path whose root was created in the same multi', async () => {
  const { ensemble, importFile, list } = await setUp('/app/a');
  ensemble.nodes.get('/app/b')!.czxid = ensemble.nodes.get('/app/a')!.czxid;
  ensemble.remove('/app/b/y');
  expect(await importFile({ path: '/app/b' })).toEqual([]);
  expect(list()).toContain('/app/b/x');
});
