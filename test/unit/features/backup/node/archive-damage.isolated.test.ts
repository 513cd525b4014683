/** Damages archives on the disk, and backs up to them and restores from them again. */

import { hash } from 'node:crypto';
import { appendFileSync, cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { formatManifest, readArchiveState, readManifest } from '#features/backup/node/archive-documents.ts';
import { isDamaged, listArchivedFiles } from '#features/backup/core/manifest.ts';
import { previewRetention } from '#features/backup/node/preview-retention.ts';
import { planArchiveRestore, restoreArchive, type RestoreOptions } from '#features/backup/node/restore-archive.ts';
import { readRestoreRecords } from '#features/backup/node/restore-records.ts';
import { verifyArchive } from '#features/backup/node/verify-archive.ts';
import type { CaptureTarget } from '#features/backup/core/source.ts';
import { openArchiveFileSet } from '#features/backup/node/archive-file-set.ts';
import { DataDir } from '#features/data-dir/core/data-dir.ts';
import { rebuildLatestTree } from '#features/data-dir/core/point-in-time.ts';
import { formatLocalIsoTime } from '#platform/runtime/local-time.ts';
import { MANUAL_CODE_BLOCKS } from '#test/support/manual/pages.ts';
import { ScriptedSource } from '#test/support/backup/scripted-source.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';

/** The file that cannot be read until it is replaced. */
const disk = vi.hoisted(() => ({ badFile: '', code: 'EIO' }));

vi.mock('node:fs/promises', async (importOriginal) => {
  const fs = await importOriginal<typeof import('node:fs/promises')>();
  return {
    ...fs,
    readFile: (...args: Parameters<typeof fs.readFile>) =>
      args[0] === disk.badFile
        ? Promise.reject(Object.assign(new Error('failed'), { code: disk.code }))
        : fs.readFile(...args),
    rename: (from: string, to: string) => (
      (disk.badFile = to === disk.badFile ? '' : disk.badFile),
      fs.rename(from, to)
    ),
  };
});

const STORED = join(import.meta.dirname, '../../../../vectors/stored');
const { signal } = new AbortController();
let folder: string;
let source: ScriptedSource;

beforeEach(() => {
  folder = createTemporaryDirectory();
  source = new ScriptedSource(folder);
  disk.code = 'EIO';
  return () => removeTemporaryDirectory(folder);
});

async function expectRestorable(): Promise<void> {
  expect(await planArchiveRestore(source.archive, { signal })).toMatchObject({ zxid: source.lastZxid, warnings: [] });
  expect(await verifyArchive(source.archive, { signal })).toMatchObject({ outcome: 'verified' });
}

test.each([true, false])(
  'retention does not rely on a snapshot with a flipped bit (the source has it: %s)',
  async (hasIt) => {
    await source.backUp();
    const { snapshots } = await readManifest(source.archive);
    source.flipBit(snapshots[1]!.path);
    if (!hasIt) rmSync(join(source.dataDir, 'version-2/snapshot.100000002'));
    expect(await source.backUp({ keepMs: 1 })).toMatchObject({ damagedFiles: 1 });
    expect((await readManifest(source.archive)).snapshots[0]?.zxid).toBe(snapshots[Number(hasIt)]?.zxid);
    expect(await planArchiveRestore(source.archive, { signal })).toMatchObject({ zxid: source.lastZxid });
  },
);

test.each([
  ['data', 4],
  ['data/0000000001', 1],
])('a run reports the loss of %s, and copies it again', async (path, damagedFiles) => {
  await source.backUp();
  rmSync(join(source.archive, path), { recursive: true });
  const { manifest } = (await readArchiveState(source.archive))!;
  expect(listArchivedFiles(manifest).filter(isDamaged), 'before any run').toHaveLength(damagedFiles);
  expect(await source.write().backUp()).toMatchObject({ damagedFiles });
  await expectRestorable();
});

test('a run fails if a log is lost for good, and a restore accepts it from another copy', async () => {
  await source.write().backUp();
  const { path } = (await readManifest(source.archive)).logs[1]!;
  source.flipBit(path);
  rmSync(join(source.dataDir, 'version-2/log.100000003'));
  await expect(source.backUp()).rejects.toMatchObject({ code: 'SnapshotMissing' });
  expect(await planArchiveRestore(source.archive, { signal })).toMatchObject({
    zxid: 0x1_0000_0002n,
    warnings: [{ key: 'backupRestore.endsInGap' }],
  });
  source.flipBit(path);
  await expectRestorable();
});

test('the run after a failed verification repairs an old file', async () => {
  await source.backUp();
  source.flipBit((await readManifest(source.archive)).snapshots[0]!.path);
  await verifyArchive(source.archive, { signal });
  await source.backUp();
  await expectRestorable();
});

test.each([
  ['a flipped bit', () => source.flipBit('manifest.json')],
  ['a flipped bit in its version', () => source.flipBit('manifest.json', 11, 2)],
  ['a bad sector', () => (disk.badFile = join(source.archive, 'manifest.json'))],
  ['its removal', () => rmSync(join(source.archive, 'manifest.json'))],
])('the manifest is recovered after %s', async (_name, damage) => {
  await source.backUp();
  damage();
  expect(await planArchiveRestore(source.archive, { signal })).toMatchObject({
    zxid: source.lastZxid,
    warnings: [{ key: 'backupArchive.manifestRecovered' }],
  });
  expect((await verifyArchive(source.archive, { signal })).problems).toMatchObject([{ file: 'manifest.json' }]);
  expect(await source.backUp()).toMatchObject({ damagedFiles: 1 });
  await expectRestorable();
});

/** Returns a function that puts the present version of these files back. */
function saveDocuments(...names: string[]): () => void {
  const saved = names.map((name) => [join(source.archive, name), readFileSync(join(source.archive, name))] as const);
  return () => saved.forEach(([file, content]) => writeFileSync(file, content));
}

test('a manifest of another user is not taken for damage, and its error has a next step', async () => {
  await source.backUp();
  Object.assign(disk, { badFile: join(source.archive, 'manifest.json'), code: 'EACCES' });
  await expect(source.backUp()).rejects.toThrow('Run Zooscope as that user');
});

test('a manifest that is older than its copy is replaced by the copy', async () => {
  await source.backUp();
  const putBack = saveDocuments('manifest.json');
  await source.write(true).write().backUp({ keepMs: 1 });
  putBack();
  expect(await planArchiveRestore(source.archive, { signal })).toMatchObject({
    zxid: source.lastZxid,
    warnings: [{ key: 'backupArchive.manifestRecovered' }],
  });
  expect(await source.backUp()).toMatchObject({ damagedFiles: 1, newFiles: 0 });
  await expectRestorable();
});

test('a newer copy of the manifest is ignored if its files were not transferred with it', async () => {
  await source.backUp();
  const { lastZxid: zxid } = source;
  const putBack = saveDocuments('manifest.json');
  await source.write().backUp();
  putBack();
  rmSync(join(source.archive, 'data/0000000005'), { recursive: true });
  expect(await planArchiveRestore(source.archive, { signal })).toMatchObject({ zxid, warnings: [] });
});

test.each([
  ['both are from an earlier backup', ['manifest.json', 'manifest.copy.json'], 1, 'failed'],
  ['they were transferred during a run', ['manifest.json', 'manifest.copy.json', 'status.json'], 2, 'verified'],
  ['an older release did not update the copy', ['manifest.copy.json', 'status.json'], 1, 'failed'],
])(
  'outdated manifests are reported, and no newer file is deleted, if %s',
  async (_name, names, newerFiles, outcome) => {
    await source.backUp();
    const status = join(source.archive, 'status.json');
    writeFileSync(status, readFileSync(status, 'utf8').replace('finished', 'running'));
    const putBack = saveDocuments(...names);
    for (let i = 0; i < newerFiles; i++) await source.write().backUp();
    putBack();
    if (!names.includes('manifest.json')) source.flipBit('manifest.json');
    const { warnings } = await planArchiveRestore(source.archive, { signal });
    expect(warnings).toMatchObject([{ key: 'backupArchive.manifestOutdated' }]);
    expect(await verifyArchive(source.archive, { signal })).toMatchObject({ outcome });
    expect(await source.backUp()).toMatchObject({ damagedFiles: 1 });
    expect(readdirSync(join(source.archive, 'data')).join()).toContain('0000000005.unlisted');
    expect(readdirSync(source.archive).join()).toContain('manifest.json.unlisted');
    expect((await readManifest(source.archive)).serial).toBe(4 + 2 * newerFiles);
    await expectRestorable();
  },
);

test('the file of a killed run is deleted, unless the manifest lists a folder that is missing', async () => {
  await source.backUp();
  const status = join(source.archive, 'status.json');
  async function countFoldersSetAside(): Promise<number> {
    writeFileSync(status, readFileSync(status, 'utf8').replace('finished', 'running'));
    mkdirSync(join(source.archive, 'data/0000000005'));
    await source.backUp();
    return readdirSync(join(source.archive, 'data')).filter((name) => name.startsWith('0000000005')).length;
  }
  expect(await countFoldersSetAside()).toBe(0);
  rmSync(join(source.archive, 'data/0000000001'), { recursive: true });
  expect(await countFoldersSetAside()).toBe(1);
});

test('a clock that jumps ahead of the server does not make the retention remove anything', async () => {
  await source.backUp();
  vi.setSystemTime(Date.UTC(2100, 0, 1));
  onTestFinished(() => void vi.useRealTimers());
  const keepMs = 3_600_000;
  expect((await previewRetention({ archive: source.archive, keepMs }, signal)).removed).toEqual([]);
  await source.backUp({ keepMs });
  expect((await readManifest(source.archive)).snapshots).toHaveLength(2);
});

test('the restore of an incomplete export names the time of the last complete one', async () => {
  const example = MANUAL_CODE_BLOCKS.find(({ page }) => page === 'docs/reference/export-format.md')!.text;
  for (const unreadable of [0, 1]) {
    const covered = example.replace('"unreadable":0', `"unreadable":${unreadable}`).replace(/\w{64}"}\s*$/, '');
    const bytes = Buffer.from(`${covered}${hash('sha256', covered)}"}\n`);
    const capture = (target: CaptureTarget) =>
      target.addExport('jsonl', async (write) => (await write(bytes), { znodes: 3, unreadable }));
    const close = async () => undefined;
    await source.backUp({ source: { kind: 'export', label: 'zk', intervalMs: 0, minIntervalMs: 0, capture, close } });
  }
  const { warnings } = await planArchiveRestore(source.archive, { signal });
  const time = formatLocalIsoTime((await readManifest(source.archive)).exports[0]!.timeMs);
  expect(warnings).toContainEqual(expect.objectContaining({ key: 'backupRestore.completeExport', params: { time } }));
});

test.each([
  [{ consistentZxid: 0x1_0000_0abcn }, 'exact'],
  [{}, 'about'],
])('the tree of an export with %o is %s', async (summary, precision) => {
  const example = MANUAL_CODE_BLOCKS.find(({ page }) => page === 'docs/reference/export-format.md')!.text;
  const capture = (target: CaptureTarget) =>
    target.addExport(
      'jsonl',
      async (write) => (await write(Buffer.from(example)), { znodes: 3, unreadable: 0, ...summary }),
    );
  const close = async () => undefined;
  await source.backUp({ source: { kind: 'export', label: 'zk', intervalMs: 0, minIntervalMs: 0, capture, close } });

  const dir = await DataDir.open(await openArchiveFileSet(source.archive, { signal }), signal);
  onTestFinished(() => dir.files.close());
  expect((await rebuildLatestTree(dir, { signal })).precision).toBe(precision);
});

test('a restore is recorded after the torn record of an earlier one', async () => {
  await source.backUp();
  appendFileSync(join(source.archive, 'restores.jsonl'), '{"atMs":17');
  await restoreArchive(source.archive, { signal, to: join(folder, 'a') });
  expect((await planArchiveRestore(source.archive, { signal })).epoch).toBe(4_000);
});

test('a manifest has version 2 only while it has unproven transactions', async () => {
  expect(formatManifest(await readManifest(join(STORED, '37e52c0c')))).toMatch(/^\{"version":2,/);
  const stored = await readManifest(join(STORED, '319bc6b9'));
  expect(stored).toMatchObject({ version: 2, unproven: [{ lastZxid: 0x1_0000_0004n }], fingerprint: { epoch: 1 } });
  expect(formatManifest({ ...stored, unproven: [] })).toMatch(/^\{"version":1,/);
});

test('a manifest has version 3 only with a subtree', async () => {
  const stored = await readManifest(join(STORED, '588802ac'));
  expect(stored).toMatchObject({ version: 3, source: { subtree: '/app3/config' }, exports: [{ znodes: 2 }] });
  expect(formatManifest({ ...stored, source: { kind: 'export', label: 'zk' } })).toMatch(/^\{"version":1,/);
});

test('a dry run lists what the retention removes, and changes nothing', async () => {
  await source.backUp();
  const before = await readManifest(source.archive);
  const preview = () => previewRetention({ archive: source.archive, keepMs: 1 }, signal);
  expect(await preview()).toEqual({ removed: [before.snapshots[0]], damaged: [] });
  source.flipBit(before.snapshots[1]!.path);
  expect(await preview()).toEqual({ removed: [], damaged: [before.snapshots[1]!.path] });
  expect(await readManifest(source.archive)).toEqual(before);
});

test('the servers of one restore share an epoch, and a later restore gets a higher one', async () => {
  await source.backUp();
  async function restore(name: string, options: Partial<RestoreOptions> = {}): Promise<string> {
    const to = join(folder, name);
    rmSync(to, { recursive: true, force: true });
    const { epoch, warnings } = await restoreArchive(source.archive, { signal, to, ...options });
    return [epoch, ...warnings.map(({ key }) => key.split('.')[1])].join(' ');
  }
  const at = { zxid: 0x1_0000_0001n };
  expect([await restore('a'), await restore('b')]).toEqual(['2000', '2000 epochShared']);
  expect([await restore('c', { at }), await restore('b', { at })]).toEqual(['4000 epochRaised', '4000 epochShared']);
  expect(await restore('b', { at })).toBe('6000 epochRaised');
  expect((await planArchiveRestore(source.archive, { signal, at })).epoch).toBe(8_000);
  expect([await restore('a', { at, epoch: 6_000 }), await restore('a', { epoch: 6_000 })]).toEqual([
    '6000',
    '6000 epochUsed',
  ]);
  rmSync(join(source.archive, 'restores.jsonl'));
  mkdirSync(join(source.archive, 'restores.jsonl'));
  expect(await restore('a')).toBe('2000 restoresUnknown');
});

test('an archive of 8cececce restores and continues, and gets a copy of its manifest', async () => {
  cpSync(join(STORED, '8cececce/archive'), source.archive, { recursive: true });
  await expectRestorable();
  expect(await source.backUp()).toMatchObject({ newFiles: 0, damagedFiles: 0 });
  expect(readdirSync(source.archive)).toContain('manifest.copy.json');
  expect(await source.write(true).write().backUp({ keepMs: 1 })).toMatchObject({ newFiles: 3, newGaps: 0 });
  await expectRestorable();
});

test('the stored sample with damage, unproven transactions, a fingerprint and a restore opens', async () => {
  const archive = join(STORED, '37e52c0c');
  expect(await readArchiveState(archive)).toMatchObject({
    manifest: {
      snapshots: [{ damagedMs: 1_700_000_009_000 }, {}],
      unproven: [{ afterZxid: 0x1_0000_0003n }],
      fingerprint: { znodes: [{ zxid: 0x1_0000_0001n }] },
    },
    status: { sourceState: 'down' },
    verification: { results: [{ outcome: 'incomplete' }] },
  });
  expect(await readRestoreRecords(archive)).toMatchObject({ records: [{ epoch: 2_000 }], warnings: [] });
});
