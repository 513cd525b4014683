/** Tests a member's stored data, and what happens when the leader's history replaces part of it. */

import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../../../src/core/base/random.ts';
import { silentLogger } from '../../../../src/core/base/logger.ts';
import { makeZxid } from '../../../../src/core/model/zxid.ts';
import { SYNC_DEFAULTS, type SyncSettings } from '../../../../src/server/config/member-settings.ts';
import { readSettings } from '../../../../src/server/config/settings.ts';
import { LOG_HEADER_BYTES, logEntry } from '../../../../src/server/log/log-format.ts';
import { snapshotName } from '../../../../src/server/log/file-names.ts';
import { snapshotChunks } from '../../../../src/server/log/snapshot-writer.ts';
import { StoredDatabase } from '../../../../src/server/peer/stored-database.ts';
import { ServerStats } from '../../../../src/server/processors/stats.ts';
import { encodeTransaction } from '../../../../src/server/txn/transaction-codec.ts';
import type { Transaction } from '../../../../src/server/txn/transaction.ts';
import { nodeDigests } from '../../../../src/platform/runtime/node-digests.ts';
import { nodeGzip } from '../../../../src/platform/runtime/node-gzip.ts';
import { memoryDisk, type MemoryDisk } from '../log/memory-disk.ts';
import { fileBytes, newDatabase, writeDirectory } from '../log/writing.ts';
import { TestClock } from '../server/harness.ts';

async function open(
  disk: MemoryDisk,
  sync: Partial<SyncSettings> = {},
): Promise<{ readonly stored: StoredDatabase; readonly failures: unknown[] }> {
  const failures: unknown[] = [];
  const environment = {
    clock: new TestClock(),
    random: seededRandom(1),
    logger: silentLogger,
    digests: nodeDigests,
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
  const stored = await StoredDatabase.open(
    environment,
    readSettings(new Map()),
    new ServerStats(),
    {
      onDurable: () => undefined,
      onFailure: (error) => void failures.push(error),
    },
    { ...SYNC_DEFAULTS, ...sync },
  );
  return { stored, failures };
}

const refused = (zxid: bigint): Transaction => ({
  header: { sessionId: 7n, cxid: 1, zxid, timeMs: 0n, type: -1 },
  body: { type: -1, err: -101 },
  digest: null,
});

describe('truncation', () => {
  test('cuts the tree and the log at the given zxid', async () => {
    const { disk, txns } = await writeDirectory(10);
    const { stored } = await open(disk);
    await stored.truncate(7n);
    expect(stored.lastLogged).toBe(7n);
    await stored.close();
    const again = await open(disk);
    expect(again.stored.database.tree.lastZxid).toBe(7n);
    expect(again.stored.database.tree.digest).toBe(
      txns.filter(({ digest }) => digest !== null).findLast(({ header }) => header.zxid <= 7n)?.digest,
    );
  });

  test('is refused without changes if every snapshot is newer, and the log stays writable', async () => {
    const { disk, database } = await writeDirectory(10);
    await disk.writeWhole(snapshotName(10n), snapshotChunks(database.snapshot()));
    await disk.remove('snapshot.0');
    const { stored } = await open(disk);
    const before = [...disk.files.keys()];
    expect(await stored.truncate(7n)).toBe(false);
    expect([...disk.files.keys()]).toEqual(before);
    expect(stored.lastLogged).toBe(10n);
    stored.append(refused(11n));
    await stored.settled();
    await stored.close();
    expect((await open(disk)).stored.lastLogged).toBe(11n);
  });

  test('deletes a fuzzy snapshot that contains transactions after the zxid', async () => {
    const { disk, database, step, log } = await writeDirectory(5);
    const source = database.snapshot();
    for (let i = 0; i < 4; i++) step();
    await log.sync();
    await disk.writeWhole(snapshotName(5n), snapshotChunks(source));
    const { stored } = await open(disk);
    expect(stored.lastLogged).toBe(9n);
    await stored.truncate(6n);
    expect(stored.lastLogged).toBe(6n);
    expect([...disk.files.keys()].filter((name) => name.startsWith('snapshot.'))).toEqual(['snapshot.0']);
  });

  test('accepts the start of an epoch, which is not a transaction', async () => {
    const disk = memoryDisk();
    const { stored } = await open(disk);
    stored.append(refused(makeZxid(1, 1)));
    await stored.settled();
    await stored.truncate(makeZxid(1, 0));
    expect(stored.lastLogged).toBe(0n);
  });

  test.each([
    ['in the same file', false],
    ['in a new file', true],
  ])('works when Apache’s server has logged transactions twice %s', async (_where, inNewFile) => {
    const { disk, txns } = await writeDirectory(8);
    const entries = txns.map((txn) => logEntry(encodeTransaction(txn)));
    const header = fileBytes(disk, 'log.1').slice(0, LOG_HEADER_BYTES);
    const log = (...numbers: number[]): Uint8Array[] => numbers.map((number) => entries[number - 1] as Uint8Array);
    disk.put('log.1', Buffer.concat([header, ...log(1, 2, 3, 4, 5, 6, ...(inNewFile ? [] : [4, 5, 6, 7, 8]))]));
    if (inNewFile) disk.put('log.4', Buffer.concat([header, ...log(4, 5, 6, 7, 8)]));
    const { stored } = await open(disk);
    expect(stored.lastLogged).toBe(8n);
    expect(stored.database.digestMismatches).toBe(0);
    expect(await stored.truncate(5n)).toBe(true);
    expect(stored.lastLogged).toBe(5n);
    await stored.close();
    const again = await open(disk);
    expect(again.stored.lastLogged).toBe(5n);
    expect(again.stored.database.tree.digest).toBe(
      txns.findLast(({ digest, header: { zxid } }) => digest !== null && zxid <= 5n)?.digest,
    );
  });

  test('is refused if the log ends before the zxid', async () => {
    const { disk } = await writeDirectory(3);
    const { stored } = await open(disk);
    expect(await stored.truncate(5n)).toBe(false);
    expect(stored.lastLogged).toBe(3n);
  });

  test('is refused without changes inside a log gap left by a snapshot from the leader', async () => {
    const { disk } = await writeDirectory(5);
    const { stored } = await open(disk);
    const tree = newDatabase();
    tree.tree.lastZxid = makeZxid(2, 9);
    await stored.install(tree);
    stored.append(refused(makeZxid(2, 10)));
    await stored.settled();
    const files = [...disk.files.keys()].sort();
    expect(await stored.truncate(makeZxid(2, 5))).toBe(false);
    expect([...disk.files.keys()].sort()).toEqual(files);
    expect(stored.lastLogged).toBe(makeZxid(2, 10));
  });

  test('is refused if the base snapshot is corrupt', async () => {
    const { disk, database } = await writeDirectory(5);
    await disk.writeWhole(snapshotName(5n), snapshotChunks(database.snapshot()));
    const { stored } = await open(disk);
    disk.put('snapshot.0', new Uint8Array(40));
    expect(await stored.truncate(3n)).toBe(false);
    expect([...disk.files.keys()]).toContain('snapshot.5');
  });
});

describe('the log used to sync a learner', () => {
  test('starts at the learner\'s last zxid', async () => {
    const { disk } = await writeDirectory(10);
    const { stored } = await open(disk);
    expect((await stored.readLog(4n)).map(({ header }) => header.zxid)).toEqual([4n, 5n, 6n, 7n, 8n, 9n, 10n]);
  });

  test('is limited by the size of the newest snapshot if snapshotSizeFactor is set', async () => {
    const { disk } = await writeDirectory(10);
    const snapshotBytes = disk.files.get('snapshot.0')?.bytes.length ?? 0;
    expect(snapshotBytes).toBeGreaterThan(0);
    expect((await (await open(disk, { snapshotSizeFactor: 1 })).stored.readLog(1n)).length).toBeLessThan(10);
    expect(await (await open(disk, { snapshotSizeFactor: 0 })).stored.readLog(1n)).toEqual([]);
    expect((await (await open(disk)).stored.readLog(1n)).length).toBe(10);
  });

  test('keeps the last commitLogCount transactions in memory', async () => {
    const { disk } = await writeDirectory(10);
    const { stored } = await open(disk, { commitLogCount: 3 });
    expect(stored.committed.txns.map(({ header }) => header.zxid)).toEqual([8n, 9n, 10n]);
    stored.apply(refused(11n));
    await stored.truncate(9n);
    expect(stored.committed.txns.map(({ header }) => header.zxid)).toEqual([7n, 8n, 9n]);
  });

  test('is not read across a gap left by a snapshot from the leader', async () => {
    const { disk } = await writeDirectory(5);
    const { stored } = await open(disk);
    const tree = newDatabase();
    tree.tree.lastZxid = makeZxid(2, 9);
    await stored.install(tree);
    stored.append(refused(makeZxid(2, 10)));
    await stored.settled();
    expect(await stored.readLog(makeZxid(2, 9))).toEqual([]);
    expect((await stored.readLog(makeZxid(2, 10))).map(({ header }) => header.zxid)).toEqual([makeZxid(2, 10)]);
  });
});

test('waiting for durability rejects after a disk failure', async () => {
  const { disk } = await writeDirectory(3);
  const { stored, failures } = await open(disk);
  disk.failWith(new Error('EIO'));
  stored.append(refused(4n));
  await expect(stored.settled()).rejects.toThrow('EIO');
  expect(failures.length).toBe(1);
});
