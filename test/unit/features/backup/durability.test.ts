/** Tests that a power failure or a disk error during or after a backup cannot damage its archive. */

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { listArchivedFiles } from '#features/backup/core/manifest.ts';
import { computeRecoveryOverview } from '#features/backup/core/recovery-windows.ts';
import {
  MANIFEST_COPY_FILE,
  MANIFEST_FILE,
  readManifest,
  readRunStatus,
} from '#features/backup/node/archive-documents.ts';
import { createFileWriter } from '#features/backup/node/file-writer.ts';
import { runBackup, type BackupRun } from '#features/backup/node/run-backup.ts';
import { updateVerificationRecord } from '#features/backup/node/verification-file.ts';
import { SimulatedServer } from '#test/support/backup/simulated-server.ts';
import { createSystemFault, recordFsyncs } from '#test/support/fsync-recorder.ts';

function backUp(
  archive: string,
  server = new SimulatedServer(createSeededRandom(1)),
  options: Partial<BackupRun> = {},
) {
  server.write(3);
  return runBackup({
    archive,
    source: server.source,
    follow: false,
    keepMs: null,
    snapshotIntervalMs: 1,
    encryptTo: [],
    hook: null,
    cliEntry: '',
    signal: new AbortController().signal,
    onEvent: () => undefined,
    ...options,
  });
}

function listFilesInManifest(archive: string): string[] {
  const manifest = join(archive, 'manifest.json');
  const paths = existsSync(manifest) ? readFileSync(manifest, 'utf8').match(/data\/\d{10}\/[^"]+/g) : null;
  return (paths ?? []).map((path) => join(archive, path));
}

test('an added file is durable before the manifest lists it, and the manifest before the backup ends', async () => {
  const { root, beforeSync, isDurable, countOpen } = await recordFsyncs();
  const archive = join(root, 'archive');
  const server = new SimulatedServer(createSeededRandom(1));
  const listedTooEarly: string[] = [];
  beforeSync.mockImplementation(() => {
    listedTooEarly.push(...listFilesInManifest(archive).filter((file) => !isDurable(file)));
  });
  await backUp(archive, server);
  const earlierFiles = listFilesInManifest(archive);
  await backUp(archive, server);
  expect(listFilesInManifest(archive)).not.toEqual(earlierFiles);
  expect(listedTooEarly).toEqual([]);
  expect(countOpen()).toBe(0);
  expect(isDurable(join(archive, 'manifest.json'))).toBe(true);
});

test('a file whose fsync fails is not listed', async () => {
  const { root, beforeSync, countOpen } = await recordFsyncs();
  beforeSync.mockImplementation((path) => void (path.includes('partial-') && createSystemFault('EIO')()));
  await expect(backUp(root)).rejects.toThrow('EIO');
  expect(listArchivedFiles(await readManifest(root))).toEqual([]);
  expect(countOpen()).toBe(0);
});

test('a file stays if the disk fails just after the manifest has listed it', async () => {
  const { root, beforeSync } = await recordFsyncs();
  beforeSync.mockImplementation(() => void (listFilesInManifest(root).length > 0 && createSystemFault('EIO')()));
  await expect(backUp(root)).rejects.toThrow('EIO');
  expect(listFilesInManifest(root).map((file) => existsSync(file))).toEqual([true]);
});

test('a file stays if the disk fails and neither the manifest nor its copy can be read', async () => {
  const { root, beforeSync } = await recordFsyncs();
  let listed: string[] = [];
  beforeSync.mockImplementation(() => {
    if (listed.length === 0) listed = listFilesInManifest(root);
    if (listed.length === 0) return;

    for (const name of [MANIFEST_FILE, MANIFEST_COPY_FILE]) writeFileSync(join(root, name), 'damaged');
    createSystemFault('EIO')();
  });

  await expect(backUp(root)).rejects.toThrow('EIO');
  expect(listed.map((file) => existsSync(file))).toEqual([true]);
});

test('a large file fails if a background flush has failed, although the last fsync would succeed', async () => {
  const { root, beforeSync } = await recordFsyncs();
  const writer = await createFileWriter(join(root, 'file'), null);
  beforeSync.mockImplementationOnce(createSystemFault('EIO'));
  await writer.write(new Uint8Array(16 * 1024 * 1024));
  await writer.write(new Uint8Array(1));
  expect(beforeSync).toHaveBeenCalledOnce();
  await expect(writer.finish()).rejects.toThrow('EIO');
  await writer.close();
});

test('a write that the disk rejects fails the file', async () => {
  const { root, prototype } = await recordFsyncs();
  const writer = await createFileWriter(join(root, 'file'), null);
  vi.spyOn(prototype, 'write').mockImplementationOnce(createSystemFault('ENOSPC'));
  await expect(writer.write(new Uint8Array(1))).rejects.toThrow('ENOSPC');
  await writer.close();
});

test('a file that the manifest could not list is removed', async () => {
  const { root, beforeSync } = await recordFsyncs();
  beforeSync.mockImplementation(() => void (existsSync(join(root, 'data')) && createSystemFault('EIO')()));
  await expect(backUp(root)).rejects.toThrow('EIO');
  expect(readdirSync(join(root, 'data'))).toEqual([]);
});

test(
  'a running follower reports a full disk, and catches up when there is space again',
  { tags: 'slow', timeout: 60_000 },
  async () => {
    const { root, beforeSync } = await recordFsyncs();
    const server = new SimulatedServer(createSeededRandom(1));
    await backUp(root, server);
    // A recent verification keeps the follower from starting a child process.
    await updateVerificationRecord(root, (record) => ({ ...record, automaticStartedMs: Date.now() }));
    const waitOptions = { timeout: 15_000 };
    const readError = async () => (await readRunStatus(root))?.error;
    const readOverview = async () => computeRecoveryOverview(await readManifest(root));
    const events: string[] = [];
    const abort = new AbortController();
    const run = backUp(root, server, {
      follow: true,
      signal: abort.signal,
      onEvent: ({ event }) => void events.push(event),
    });
    try {
      await expect.poll(() => events, waitOptions).toContain('synced');
      // Deleting the reserve file frees enough space for the status, but not for the data.
      let isReserveFreed = false;
      beforeSync.mockImplementation((path) => {
        isReserveFreed ||= !existsSync(join(root, 'reserve'));
        if (!isReserveFreed || path.includes('partial-')) createSystemFault('ENOSPC')();
      });
      server.write(3);
      await expect.poll(async () => (await readError())?.message, waitOptions).toContain('ENOSPC');
      expect(events).toContain('error');

      beforeSync.mockReset();
      await expect.poll(readError, waitOptions).toBeNull();
      await expect
        .poll(readOverview, waitOptions)
        .toMatchObject({ gaps: [], windows: [{ last: { zxid: server.lastZxid } }] });
    } finally {
      abort.abort();
      await run;
    }
    expect((await run).state).toBe('stopped');
  },
);
