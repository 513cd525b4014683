/** Compares a server's files with the znodes of the connection for which a backup is set up. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { makeZxid } from '#core/model/zxid.ts';
import { sampleSource } from '#features/backup/core/sample-source.ts';
import { createLocalSource } from '#features/backup/node/local-source.ts';
import type { BackupPlatform, BackupWorkerCalls } from '#features/backup/service/ports.ts';
import { nodeGzip } from '#platform/runtime/node-gzip.ts';
import { ARCHIVE_START_MS } from '#test/support/backup/archive-builder.ts';
import { ScriptedSource } from '#test/support/backup/scripted-source.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';
import { createServiceHarness } from '#test/unit/app/shared/service/service-harness.ts';

const runWorker = (_name: string, { setup, zxids }: BackupWorkerCalls['sample']['request']) => {
  const source = createLocalSource(setup.path, null);
  const { signal } = new AbortController();
  return sampleSource({ source, signal, gzip: nodeGzip, buffers: [], scans: new Map() }, zxids);
};

/** In the files, transaction N has happened after N seconds. The live ensemble has one znode. */
async function setUp(counter: number, seconds: number) {
  const folder = createTemporaryDirectory();
  onTestFinished(() => removeTemporaryDirectory(folder));
  const { dataDir } = new ScriptedSource(folder);
  const checkArchiveFolder = async () => undefined;
  const backup = {
    normalizePath: String,
    suggestArchive: () => '/archive',
    checkArchiveFolder,
    runWorker,
  } as unknown as BackupPlatform;
  const app = createServiceHarness({ backup });
  app.ensemble.put('/app');
  const setCreation = (path: string, czxid: bigint, ctime: number): void => {
    const node = app.ensemble.node(path);
    node.stat = { ...node.stat, czxid, ctime: BigInt(ctime) };
  };
  setCreation('/', 0n, 0);
  setCreation('/app', makeZxid(1, counter), ARCHIVE_START_MS + seconds * 1_000);
  const connectionId = await app.open();
  const { profileId } = (await app.call('connections.list', {}))[0]!;
  const { suggested } = await app.call('backup.getSetup', { profileId });
  return {
    dataDir,
    close: () => app.call('connections.close', { connectionId }),
    save: (path = dataDir) => app.call('backup.setSetup', { profileId, setup: { ...suggested, kind: 'local', path } }),
    isSaved: async () => (await app.call('backup.getSetup', { profileId })).saved !== null,
  };
}

test('the files of the same ensemble are accepted without a warning', async () => {
  const { save, isSaved } = await setUp(4, 4);
  expect([await save(), await isSaved()]).toEqual([null, true]);
});

test.each([
  ['another time at the same zxid', 4, 4.5],
  ['a later zxid at an earlier time', 9, 2],
])('files are refused if a live znode has %s', async (_case, counter, seconds) => {
  const { save, isSaved } = await setUp(counter, seconds);
  await expect(save()).rejects.toThrow('belong to another ensemble');
  expect(await isSaved()).toBe(false);
});

test('the snapshot decides if the log of the znode has been purged', async () => {
  for (const seconds of [1, 1.5]) {
    const { dataDir, save } = await setUp(1, seconds);
    rmSync(join(dataDir, 'version-2', 'log.100000001'));
    expect(await save().catch(() => 'refused')).toBe(seconds === 1 ? null : 'refused');
  }
});

test('a source that cannot be compared is saved with a warning that says why', async () => {
  const { dataDir, close, save, isSaved } = await setUp(9, 9);
  expect((await save())?.text).toMatch(/could not confirm.*no transaction/);
  expect(await isSaved()).toBe(true);
  expect((await save(join(dataDir, 'missing')))?.text).toMatch(/could not confirm.*missing/);
  await close();
  expect((await save())?.text).toMatch(/could not confirm.*no session/);
});
