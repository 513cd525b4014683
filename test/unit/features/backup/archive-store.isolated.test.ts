/** Tests a backup run on the real file system, including a failure at each change of the disk. */

import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { beforeEach, expect, test, vi } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { listArchivedFiles, type StoredFile } from '#features/backup/core/manifest.ts';
import { computeRecoveryOverview } from '#features/backup/core/recovery-windows.ts';
import type { BackupEvent } from '#features/backup/core/run-options.ts';
import { formatManifest, readArchiveState, readManifest } from '#features/backup/node/archive-documents.ts';
import { openArchive, type ArchiveReader } from '#features/backup/node/archive-reader.ts';
import { readIdentityFile } from '#features/backup/node/encryption.ts';
import { runBackup, type BackupRun } from '#features/backup/node/run-backup.ts';
import { SimulatedServer } from '#test/support/backup/simulated-server.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';
import { pickValueForRegularOrSoakRun } from '#test/support/soak.ts';

/** The disk accepts `changesLeft` more changes. After that, it either is full, or stays as `kill -9` would leave it. */
const disk = vi.hoisted(() => ({ changesLeft: Infinity, isFrozen: false, isStatusSlow: false }));

vi.mock('node:fs/promises', async (importOriginal) => {
  const fs = await importOriginal<typeof import('node:fs/promises')>();
  const guard =
    <Args extends unknown[], Result>(change: (...args: Args) => Promise<Result>, needsSpace = true) =>
    async (...args: Args): Promise<Result> => {
      if (disk.changesLeft-- <= 0 && (needsSpace || disk.isFrozen))
        throw Object.assign(new Error('full'), { code: 'ENOSPC' });
      return change(...args);
    };
  const open = async (path: string, flags = 'r', mode?: number) => {
    if (disk.isStatusSlow && basename(path).startsWith('status.json.new')) await delay(200);
    const handle = await (flags === 'r' ? fs.open(path) : guard(fs.open)(path, flags, mode));
    const write = guard(handle.write.bind(handle));
    const writeFile = guard(handle.writeFile.bind(handle));
    return Object.assign(handle, { write, writeFile, sync: guard(async () => undefined) });
  };
  return {
    ...fs,
    open,
    rename: guard(fs.rename),
    mkdir: guard(fs.mkdir),
    writeFile: guard(fs.writeFile),
    rm: guard(fs.rm, false),
  };
});

let folder: string;
let archive: string;
let server: SimulatedServer;
let events: BackupEvent[];

beforeEach(() => {
  folder = createTemporaryDirectory();
  archive = join(folder, 'archive');
  server = new SimulatedServer(createSeededRandom(1));
  server.write(3);
  events = [];
  Object.assign(disk, { changesLeft: Infinity, isStatusSlow: false });
});

const backUp = (options: Partial<BackupRun> = {}) =>
  runBackup({
    ...{
      archive,
      source: server.source,
      follow: false,
      keepMs: null,
      snapshotIntervalMs: 1,
      encryptTo: [],
      hook: null,
    },
    ...{ cliEntry: '', signal: new AbortController().signal, onEvent: (event) => void events.push(event) },
    ...options,
  });

async function readAll(reader: ArchiveReader, file: StoredFile, from?: number, to?: number): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of reader.readContent(file, from, to)) chunks.push(chunk);
  return Buffer.concat(chunks);
}

/** Returns the last recovery point, after checking every checksum. */
async function checkArchive(): Promise<bigint | undefined> {
  const manifest = await readManifest(archive);
  for (const { path, sha256 } of listArchivedFiles(manifest))
    expect(
      createHash('sha256')
        .update(readFileSync(join(archive, path)))
        .digest('hex'),
    ).toBe(sha256);
  return computeRecoveryOverview(manifest).windows.at(-1)?.last.zxid;
}

function addHistory(): void {
  server.write(2);
  server.elect('diff', 0, 0);
  server.write(2);
  server.takeSnapshot();
  server.write();
}

test.each([
  ['a full disk', false],
  ['kill -9', true],
])('after %s at any change, the archive is intact and the next run completes it', async (_name, isFrozen) => {
  await backUp();
  const initial = join(folder, 'initial');
  const initialZxid = server.lastZxid;
  cpSync(archive, initial, { recursive: true });
  addHistory();
  const step = pickValueForRegularOrSoakRun({ regular: 17, soak: 1 });
  let changes = 0;
  for (let hasFailed = true; hasFailed; changes += step) {
    rmSync(archive, { recursive: true });
    cpSync(initial, archive, { recursive: true });
    Object.assign(disk, { changesLeft: changes, isFrozen });
    await backUp({ keepMs: 1 }).catch((error: unknown) => expect(String(error)).toContain('ENOSPC'));
    hasFailed = disk.changesLeft < 0;
    disk.changesLeft = Infinity;
    expect(await checkArchive(), `${changes} changes`).toBeGreaterThanOrEqual(initialZxid);
    await backUp({ keepMs: 1 });
    expect(await checkArchive(), `${changes} changes`).toBe(server.lastZxid);
    const listed = listArchivedFiles(await readManifest(archive)).map(({ path }) => basename(dirname(path)));
    expect(readdirSync(join(archive, 'data')).sort(), `${changes} changes`).toEqual(listed.sort());
    expect(
      readdirSync(archive)
        .filter((name) => name !== 'reserve')
        .sort(),
    ).toEqual(['data', 'manifest.copy.json', 'manifest.json', 'status.json']);
  }
  expect(changes).toBeGreaterThan(50);
});

test('a run stores no file until its status says that it is running', async () => {
  await backUp();
  addHistory();
  disk.isStatusSlow = true;
  const states = new Set<unknown>();
  await backUp({
    onEvent({ event }) {
      if (event === 'file') states.add(JSON.parse(readFileSync(join(archive, 'status.json'), 'utf8')).state);
    },
  });
  expect([...states]).toEqual(['running']);
});

test('a reader keeps its files while a run merges and prunes them', async () => {
  await backUp();
  const reader = await openArchive(archive);
  const files = listArchivedFiles(reader.manifest);
  const contents = files.map(({ path }) => readFileSync(join(archive, path)));
  addHistory();
  await backUp();
  addHistory();
  await backUp({ keepMs: 1 });
  expect(events.map(({ event }) => event)).toContain('pruned');
  // Windows may keep the folder of an open file, which the next run then removes.
  if (process.platform !== 'win32')
    expect(readdirSync(join(archive, 'data'))).not.toContain(files[0]?.path.split('/')[1]);
  expect(await Promise.all(files.map((file) => readAll(reader, file)))).toEqual(contents);
  await reader.close();
});

test('key files work in UTF-16 with CRLF, and an encrypted archive needs its key and its recipients', async () => {
  const identity = await generateIdentity();
  const writeKeys = (name: string, key: string): string => {
    writeFileSync(join(folder, name), `\ufeff# created: today\r\n${key}\r\n`, 'utf16le');
    return join(folder, name);
  };
  await backUp({ encryptTo: [writeKeys('recipients', await identityToRecipient(identity))] });
  const reader = await openArchive(archive, await readIdentityFile(writeKeys('key', identity)));
  const snapshot = reader.manifest.snapshots[0]!;
  expect(await readAll(reader, snapshot, 5, 50)).toEqual(Buffer.from(server.snapshots[0]!.bytes.subarray(5, 50)));
  const stranger = await openArchive(archive, [await generateIdentity()]);
  await expect(readAll(stranger, snapshot)).rejects.toThrow('none of the identities');
  await Promise.all([reader.close(), stranger.close()]);
  await expect(backUp()).rejects.toThrow('--encrypt-to');
  await expect(backUp({ encryptTo: [identity] })).rejects.toThrow(/^a recipient is neither(?!.*SECRET)/);
});

test('a failed hook is reported without failing the backup, and runs again in the next run', async () => {
  expect(await backUp({ hook: 'exit 7' })).toMatchObject({ state: 'finished', hookFailed: true });
  expect((await readArchiveState(archive))?.status).toMatchObject({
    error: null,
    hookError: { message: expect.stringContaining('exit code 7') as string },
  });
  const log = join(folder, 'hooked');
  for (let run = 0; run < 2; run++)
    expect(await backUp({ hook: `echo x>> "${log}"` })).toMatchObject({ hookFailed: false });
  expect(readFileSync(log, 'utf8').match(/x/g)).toHaveLength(2);
});

test('a file that is pruned while a hook runs is deleted only after that hook', async () => {
  await backUp();
  addHistory();
  const script = join(folder, 'hook.cjs');
  writeFileSync(
    script,
    `const fs = require('node:fs');
    while (fs.readFileSync(process.env.ZOOSCOPE_BACKUP_ARCHIVE + '/manifest.json', 'utf8').includes('data/0000000001/'))
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    if (!fs.existsSync(process.env.ZOOSCOPE_BACKUP_FILE)) fs.writeFileSync(__dirname + '/missing', '');`,
  );
  expect(await backUp({ keepMs: 1, hook: `"${process.execPath}" "${script}"` })).toMatchObject({ hookFailed: false });
  expect(readdirSync(folder)).not.toContain('missing');
  expect(readdirSync(join(archive, 'data'))).toHaveLength(listArchivedFiles(await readManifest(archive)).length);
});

test('a run on another host blocks the archive until its lease expires, and a run that lost its lease stops', async () => {
  await backUp();
  const lease = join(archive, 'lease');
  writeFileSync(lease, 'other-host\n1\n');
  await expect(backUp()).rejects.toThrow('a backup on other-host is writing');
  utimesSync(lease, 0, 0);
  server.write();
  server.beforeRequest = () => writeFileSync(lease, 'other-host\n2\n');
  await expect(backUp()).rejects.toMatchObject({ code: 'DataDirLocked' });
  expect(await checkArchive()).toBe(server.lastZxid - 1n);
});

test('a folder with other files is not used as an archive', async () => {
  mkdirSync(join(archive, 'data', '0000000001'), { recursive: true });
  await expect(backUp()).rejects.toThrow('neither empty nor a backup archive');
  expect(readdirSync(archive, { recursive: true })).toHaveLength(2);
});

test('a manifest is refused if it was changed, is newer, or names a file outside the archive', async () => {
  await backUp();
  const manifest = await readManifest(archive);
  const text = formatManifest(manifest);
  const escaping = formatManifest({ ...manifest, logs: [{ ...manifest.logs[0]!, path: 'data/../../log.1' }] });
  for (const [changed, problem] of [
    [text.replace('"highestEpoch":1', '"highestEpoch":3'), 'is damaged'],
    [text.replace('"version":1', '"version":4'), 'needs a newer Zooscope'],
    [escaping, 'is damaged'],
    ['null', 'is damaged'],
  ] as const) {
    for (const name of ['manifest.json', 'manifest.copy.json']) writeFileSync(join(archive, name), changed);
    await expect(backUp()).rejects.toThrow(problem);
  }
});

test('the copy does not replace an intact manifest of a newer version', async () => {
  server.write(1);
  await backUp();
  const checksum = createHash('sha256').update('{"version":4}').digest('hex');
  writeFileSync(join(archive, 'manifest.json'), JSON.stringify({ version: 4, checksum }));
  await expect(backUp()).rejects.toThrow('newer Zooscope');
});
