/** Tests that a commit to a large archive writes little, and is as safe as writing the whole manifest. */

import { linkSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { open, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { FileCopier, POLL_INTERVAL_MS } from '#features/backup/core/copy/file-copier.ts';
import type { ArchivedLog } from '#features/backup/core/manifest.ts';
import { inspectManifest, readManifestFile } from '#features/backup/node/archive-documents.ts';
import { DiskArchiveStore } from '#features/backup/node/archive-store.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeGzip } from '#platform/runtime/node-gzip.ts';
import { SimulatedServer } from '#test/support/backup/simulated-server.ts';
import { createSystemFault, recordFsyncs } from '#test/support/fsync-recorder.ts';
import { skipWithoutSymlinks } from '#test/support/platform.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';

const faults = vi.hoisted(() => ({ lacksHardLinks: false, tearsNextRead: false }));

vi.mock('node:fs/promises', async (importOriginal) => {
  const fs = await importOriginal<typeof import('node:fs/promises')>();
  const link: typeof fs.link = (...paths) =>
    faults.lacksHardLinks ? Promise.reject(Object.assign(new Error('link'), { code: 'EPERM' })) : fs.link(...paths);
  const readFile = async (...args: Parameters<typeof fs.readFile>) => {
    const content = await fs.readFile(...args);
    if (!faults.tearsNextRead) return content;
    faults.tearsNextRead = false;
    return Buffer.from(content).subarray(0, -100);
  };
  return { ...fs, link, readFile };
});

const MANIFESTS = ['manifest.json', 'manifest.copy.json'];
let nowMs = 0;
/** The prototype of all file handles. */
let prototype: FileHandle;

beforeEach(async () => {
  await using probe = await open(process.execPath);
  prototype = Object.getPrototypeOf(probe) as FileHandle;
  vi.spyOn(prototype, 'sync').mockResolvedValue();
  faults.lacksHardLinks = false;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => void vi.restoreAllMocks());
});

const listSpares = (archive: string): string[] =>
  readdirSync(archive).flatMap((name) => (name.startsWith('partial-') ? join(archive, name) : []));

/** Follows a server into an archive that also lists earlier logs. Those have no files, so every check lets them pass. */
async function follow(earlierLogs: number, archive = createTemporaryDirectory()) {
  const server = new SimulatedServer(createSeededRandom(1));
  const source = { kind: 'local', label: server.source.label } as const;
  const ignore = (): void => undefined;
  const openStore = () =>
    DiskArchiveStore.open({ archive, source, encryption: null, onStop: ignore, onCommit: ignore });
  const store = await openStore();
  onTestFinished(() => store.close());
  store.isIntact = async () => true;
  const { signal } = new AbortController();
  const deps = { store, clock: nodeJsClock, gzip: nodeGzip, signal, emit: ignore, onCopied: ignore };
  const copier = new FileCopier(server.source, deps, Infinity);
  const runFor = async (seconds: number): Promise<void> => {
    for (let second = 0; second < seconds; second++) {
      nowMs += POLL_INTERVAL_MS;
      server.write(5);
      await copier.sync();
    }
  };
  await runFor(1);
  const log = store.manifest.logs[0]!;
  const position = { ...log.first, file: 'log.0', zxid: 0n };
  const earlier: ArchivedLog = { ...log, path: 'data/0000000000/log.0', first: position, last: position };
  await store.commit({ ...store.manifest, logs: [...Array<ArchivedLog>(earlierLogs).fill(earlier), log] });
  await runFor(5);
  const expectCurrent = async (): Promise<void> => {
    for (const name of MANIFESTS) {
      const manifest = await readManifestFile(join(archive, name));
      expect(manifest).toEqual(store.manifest);
      expect(manifest?.logs.at(-1)?.last.zxid).toBe(server.lastZxid);
    }
  };
  return { archive, store, openStore, runFor, expectCurrent };
}

async function countWrittenBytes(work: () => Promise<void>): Promise<number> {
  const write = vi.spyOn(prototype, 'write');
  const writeFile = vi.spyOn(prototype, 'writeFile');
  await work();
  const sizes = [
    ...write.mock.settledResults.map(({ value }) => (value as { bytesWritten: number }).bytesWritten),
    ...writeFile.mock.calls.map(([text]) => (text as string).length),
  ];
  return sizes.reduce((sum, size) => sum + size, 0);
}

test.each([80, 800])('with %i logs in its archive, a follower writes under 1 MB a minute', async (logs) => {
  const { runFor, expectCurrent } = await follow(logs);
  await runFor(5);
  const bytes = await countWrittenBytes(() => runFor(15));
  expect(bytes * 4).toSatisfy((perMinute: number) => perMinute > 100_000 && perMinute < 1_000_000);
  await expectCurrent();
});

test('at every fsync both manifests are whole and durable, and after each pass they are current', async () => {
  const { root, beforeSync, hasSyncedContent, isDurable, countOpen } = await recordFsyncs();
  const { runFor, expectCurrent } = await follow(80, root);
  const files = MANIFESTS.map((name) => join(root, name));
  const unsynced: string[] = [];
  beforeSync.mockImplementation(() => void unsynced.push(...files.filter((file) => !hasSyncedContent(file))));
  for (let second = 0; second < 10; second++) {
    await runFor(1);
    expect(files.filter(isDurable)).toEqual(files);
    await expectCurrent();
  }
  expect(unsynced).toEqual([]);
  expect(countOpen()).toBe(0);
});

test('a spare whose fsync fails never becomes the manifest', async () => {
  const { root, beforeSync, isDurable } = await recordFsyncs();
  const { runFor, expectCurrent } = await follow(80, root);
  const spares = listSpares(root);
  beforeSync.mockImplementation((path) => void (spares.includes(path) && createSystemFault('EIO')()));
  await runFor(1);
  expect(listSpares(root).filter((path) => spares.includes(path))).toEqual([]);
  expect(isDurable(join(root, 'manifest.json'))).toBe(true);
  await expectCurrent();
});

test('a damaged spare is repaired before it becomes the manifest', async () => {
  const { archive, runFor, expectCurrent } = await follow(80);
  for (const path of listSpares(archive)) writeFileSync(path, readFileSync(path).fill(0, 5_000, 5_001));
  await runFor(1);
  await expectCurrent();
});

test('a copy that shares the manifest through a hard link does not change', async () => {
  const { archive, runFor, expectCurrent } = await follow(80);
  const copy = join(createTemporaryDirectory(), 'manifest.json');
  linkSync(join(archive, 'manifest.json'), copy);
  const text = readFileSync(copy, 'utf8');
  await runFor(10);
  expect(readFileSync(copy, 'utf8')).toBe(text);
  await expectCurrent();
});

test.skipIf(process.platform === 'win32')('a symbolic link in place of a spare is not followed', async () => {
  skipWithoutSymlinks();
  const { archive, runFor, expectCurrent } = await follow(80);
  const other = join(createTemporaryDirectory(), 'other');
  writeFileSync(other, 'unchanged');
  for (const path of listSpares(archive)) {
    rmSync(path);
    symlinkSync(other, path);
  }
  await runFor(1);
  expect(readFileSync(other, 'utf8')).toBe('unchanged');
  await expectCurrent();
});

/** Windows cannot replace a file that is open. */
test.skipIf(process.platform === 'win32').each([
  ['any program for two seconds', false, 3],
  ['a hook for as long as it runs', true, 12],
])('an open manifest stays the same for %s', async (_name, isHook, passes) => {
  const { archive, store, runFor, expectCurrent } = await follow(80);
  const file = join(archive, 'manifest.json');
  const read = async (): Promise<void> => {
    const text = readFileSync(file, 'utf8');
    await using handle = await open(file);
    await runFor(passes);
    expect(await handle.readFile('utf8')).toBe(text);
  };
  await (isHook ? store.keepFilesDuring(read) : read());
  expect(listSpares(archive).length).toBeLessThanOrEqual(16);
  await expectCurrent();
});

test('a stalled reader whose file was reused reads again, and reports no damage', async () => {
  const { archive, store } = await follow(80);
  faults.tearsNextRead = true;
  expect(await readManifestFile(join(archive, 'manifest.json'))).toEqual(store.manifest);
  expect(faults.tearsNextRead).toBe(false);
});

test('without hard links, the manifests are written whole', async () => {
  faults.lacksHardLinks = true;
  const { archive, expectCurrent } = await follow(80);
  expect(listSpares(archive)).toEqual([]);
  await expectCurrent();
});

test('a small archive has no spares', async () => {
  expect(listSpares((await follow(0)).archive)).toEqual([]);
});

test('a run removes its spares when it ends, and those of a killed run when it starts', async () => {
  const { archive, store, openStore } = await follow(80);
  const [spare = ''] = listSpares(archive);
  await store.close();
  expect(listSpares(archive)).toEqual([]);
  // A kill can leave a spare that is still the same file as the manifest.
  linkSync(join(archive, 'manifest.json'), spare);
  await (await openStore()).close();
  expect(listSpares(archive)).toEqual([]);
  expect(await inspectManifest(archive)).toMatchObject({ manifest: store.manifest, problem: null });
});
