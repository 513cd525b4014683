/**
 * Tests the data that an ensemble member stores on disk, including how a sync with the leader replaces part of that
 * data.
 */

import { describe, expect, test } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { silentLogger } from '#core/base/logger.ts';
import { makeZxid } from '#core/model/zxid.ts';
import { DEFAULT_LEARNER_SYNC_SETTINGS, type LearnerSyncSettings } from '#server/config/member-settings.ts';
import { readServerSettings } from '#server/config/server-settings.ts';
import { LOG_HEADER_BYTES, encodeLogEntry } from '#server/log/log-format.ts';
import { formatSnapshotFileName } from '#server/log/file-names.ts';
import { serializeSnapshotFile } from '#server/log/snapshot-writer.ts';
import { MemberDatabase } from '#server/peer/member-database.ts';
import { ServerStats } from '#server/processors/server-stats.ts';
import { encodeTransaction } from '#server/txn/transaction-codec.ts';
import type { Transaction } from '#server/txn/transaction.ts';
import { nodeJsMessageDigests } from '#platform/runtime/node-digests.ts';
import { nodeGzip } from '#platform/runtime/node-gzip.ts';
import { createMemoryDisk, type MemoryDisk } from '../log/memory-disk.ts';
import { getMemoryDiskFileBytes, createTestDatabase, createTestDataDir } from '../log/test-data-dir.ts';
import { TestClock } from '../server/harness.ts';

async function openDatabase(
  disk: MemoryDisk,
  sync: Partial<LearnerSyncSettings> = {},
): Promise<{ readonly stored: MemberDatabase; readonly failures: unknown[] }> {
  const failures: unknown[] = [];
  const environment = {
    clock: new TestClock(),
    random: createSeededRandom(1),
    logger: silentLogger,
    digests: nodeJsMessageDigests,
    gzip: nodeGzip,
    snapshots: disk,
    logs: disk,
    snapshotDirectory: '',
    logDirectory: '',
    defer: (fn: () => void) => void setImmediate(fn),
    host: { environment: () => [], openFiles: () => null, formatDate: String },
    listenHttp: () => Promise.reject(new Error('no HTTP here')),
    listen: () => Promise.reject(new Error('no clients here')),
  };
  const stored = await MemberDatabase.open(
    environment,
    readServerSettings(new Map()),
    new ServerStats(),
    {
      onDurable: () => undefined,
      onFailure: (error) => void failures.push(error),
    },
    { ...DEFAULT_LEARNER_SYNC_SETTINGS, ...sync },
  );
  return { stored, failures };
}

const createErrorTxn = (zxid: bigint): Transaction => ({
  header: { sessionId: 7n, cxid: 1, zxid, timeMs: 0n, type: -1 },
  body: { type: -1, err: -101 },
  digest: null,
});

describe('truncation', () => {
  test('cuts the tree and the log at the given zxid', async () => {
    const { disk, txns } = await createTestDataDir(10);
    const { stored } = await openDatabase(disk);
    await stored.truncate(7n);
    expect(stored.lastLogged).toBe(7n);
    await stored.close();
    const reopened = await openDatabase(disk);
    expect(reopened.stored.database.tree.lastZxid).toBe(7n);
    expect(reopened.stored.database.tree.digest).toBe(
      txns.filter(({ digest }) => digest !== null).findLast(({ header }) => header.zxid <= 7n)?.digest,
    );
  });

  test(
    'is refused without changes if every snapshot is newer, and the log stays writable',
    { tags: 'slow' },
    async () => {
      const { disk, database } = await createTestDataDir(10);
      await disk.writeAtomically(formatSnapshotFileName(10n), serializeSnapshotFile(database.snapshot()));
      await disk.remove('snapshot.0');
      const { stored } = await openDatabase(disk);
      const before = [...disk.files.keys()];
      expect(await stored.truncate(7n)).toBe(false);
      expect([...disk.files.keys()]).toEqual(before);
      expect(stored.lastLogged).toBe(10n);
      stored.append(createErrorTxn(11n));
      await stored.waitUntilDurable();
      await stored.close();
      expect((await openDatabase(disk)).stored.lastLogged).toBe(11n);
    },
  );

  test('deletes a fuzzy snapshot that contains transactions after the zxid', async () => {
    const { disk, database, step, log } = await createTestDataDir(5);
    const source = database.snapshot();
    for (let i = 0; i < 4; i++) step();
    await log.sync();
    await disk.writeAtomically(formatSnapshotFileName(5n), serializeSnapshotFile(source));
    const { stored } = await openDatabase(disk);
    expect(stored.lastLogged).toBe(9n);
    await stored.truncate(6n);
    expect(stored.lastLogged).toBe(6n);
    expect([...disk.files.keys()].filter((name) => name.startsWith('snapshot.'))).toEqual(['snapshot.0']);
  });

  test('accepts the start of an epoch, which is not a transaction', { tags: 'slow' }, async () => {
    const disk = createMemoryDisk();
    const { stored } = await openDatabase(disk);
    stored.append(createErrorTxn(makeZxid(1, 1)));
    await stored.waitUntilDurable();
    await stored.truncate(makeZxid(1, 0));
    expect(stored.lastLogged).toBe(0n);
  });

  test.each([
    ['in the same file', false],
    ['in a new file', true],
  ])('works when Apache’s server has logged transactions twice %s', async (_where, inNewFile) => {
    const { disk, txns } = await createTestDataDir(8);
    const entries = txns.map((txn) => encodeLogEntry(encodeTransaction(txn)));
    const header = getMemoryDiskFileBytes(disk, 'log.1').slice(0, LOG_HEADER_BYTES);
    const log = (...numbers: number[]): Uint8Array[] => numbers.map((number) => entries[number - 1] as Uint8Array);
    disk.put('log.1', Buffer.concat([header, ...log(1, 2, 3, 4, 5, 6, ...(inNewFile ? [] : [4, 5, 6, 7, 8]))]));
    if (inNewFile) disk.put('log.4', Buffer.concat([header, ...log(4, 5, 6, 7, 8)]));
    const { stored } = await openDatabase(disk);
    expect(stored.lastLogged).toBe(8n);
    expect(stored.database.digestMismatches).toBe(0);
    expect(await stored.truncate(5n)).toBe(true);
    expect(stored.lastLogged).toBe(5n);
    await stored.close();
    const reopened = await openDatabase(disk);
    expect(reopened.stored.lastLogged).toBe(5n);
    expect(reopened.stored.database.tree.digest).toBe(
      txns.findLast(({ digest, header: { zxid } }) => digest !== null && zxid <= 5n)?.digest,
    );
  });

  test('is refused if the log ends before the zxid', async () => {
    const { disk } = await createTestDataDir(3);
    const { stored } = await openDatabase(disk);
    expect(await stored.truncate(5n)).toBe(false);
    expect(stored.lastLogged).toBe(3n);
  });

  test('is refused without changes inside a log gap left by a snapshot from the leader', { tags: 'slow' }, async () => {
    const { disk } = await createTestDataDir(5);
    const { stored } = await openDatabase(disk);
    const tree = createTestDatabase();
    tree.tree.lastZxid = makeZxid(2, 9);
    await stored.install(tree);
    stored.append(createErrorTxn(makeZxid(2, 10)));
    await stored.waitUntilDurable();
    const files = [...disk.files.keys()].sort();
    expect(await stored.truncate(makeZxid(2, 5))).toBe(false);
    expect([...disk.files.keys()].sort()).toEqual(files);
    expect(stored.lastLogged).toBe(makeZxid(2, 10));
  });

  test('is refused if the base snapshot is corrupt', async () => {
    const { disk, database } = await createTestDataDir(5);
    await disk.writeAtomically(formatSnapshotFileName(5n), serializeSnapshotFile(database.snapshot()));
    const { stored } = await openDatabase(disk);
    disk.put('snapshot.0', new Uint8Array(40));
    expect(await stored.truncate(3n)).toBe(false);
    expect([...disk.files.keys()]).toContain('snapshot.5');
  });
});

describe('the log used to sync a learner', () => {
  test("starts at the learner's last zxid", async () => {
    const { disk } = await createTestDataDir(10);
    const { stored } = await openDatabase(disk);
    expect((await stored.readLog(4n)).map(({ header }) => header.zxid)).toEqual([4n, 5n, 6n, 7n, 8n, 9n, 10n]);
  });

  test('is limited by the size of the newest snapshot if snapshotSizeFactor is set', async () => {
    const { disk } = await createTestDataDir(10);
    const snapshotBytes = disk.files.get('snapshot.0')?.bytes.length ?? 0;
    expect(snapshotBytes).toBeGreaterThan(0);
    expect((await (await openDatabase(disk, { snapshotSizeFactor: 1 })).stored.readLog(1n)).length).toBeLessThan(10);
    expect(await (await openDatabase(disk, { snapshotSizeFactor: 0 })).stored.readLog(1n)).toEqual([]);
    expect((await (await openDatabase(disk)).stored.readLog(1n)).length).toBe(10);
  });

  test('keeps the last commitLogCount transactions in memory', async () => {
    const { disk } = await createTestDataDir(10);
    const { stored } = await openDatabase(disk, { commitLogCount: 3 });
    expect(stored.committed.txns.map(({ header }) => header.zxid)).toEqual([8n, 9n, 10n]);
    stored.apply(createErrorTxn(11n));
    await stored.truncate(9n);
    expect(stored.committed.txns.map(({ header }) => header.zxid)).toEqual([7n, 8n, 9n]);
  });

  test('is not read across a gap left by a snapshot from the leader', { tags: 'slow' }, async () => {
    const { disk } = await createTestDataDir(5);
    const { stored } = await openDatabase(disk);
    const tree = createTestDatabase();
    tree.tree.lastZxid = makeZxid(2, 9);
    await stored.install(tree);
    stored.append(createErrorTxn(makeZxid(2, 10)));
    await stored.waitUntilDurable();
    expect(await stored.readLog(makeZxid(2, 9))).toEqual([]);
    expect((await stored.readLog(makeZxid(2, 10))).map(({ header }) => header.zxid)).toEqual([makeZxid(2, 10)]);
  });
});

test('waiting for durability rejects after a disk failure', async () => {
  const { disk } = await createTestDataDir(3);
  const { stored, failures } = await openDatabase(disk);
  disk.failWith(new Error('EIO'));
  stored.append(createErrorTxn(4n));
  await expect(stored.waitUntilDurable()).rejects.toThrow('EIO');
  expect(failures.length).toBe(1);
});
