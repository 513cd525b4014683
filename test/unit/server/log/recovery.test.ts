/**
 * Tests recovery from a data directory after a crash or manual changes, including the states that recovery must reject.
 */

import { describe, expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { InvariantError } from '#core/base/invariant.ts';
import { encodeLogEntry, parseInMemoryLog } from '#server/log/log-format.ts';
import { formatSnapshotFileName } from '#server/log/file-names.ts';
import { recoverFromDataDir, type RecoveryResult } from '#server/log/recovery.ts';
import { serializeSnapshotFile, writeSnapshot } from '#server/log/snapshot-writer.ts';
import { StorageError } from '#server/log/storage-error.ts';
import { TxnLog } from '#server/log/txn-log.ts';
import type { ZkDatabase } from '#server/tree/zk-database.ts';
import { encodeTransaction } from '#server/txn/transaction-codec.ts';
import { listComparableZnodes } from '../tree/walk.ts';
import { createMemoryDisk, type MemoryDisk } from './memory-disk.ts';
import {
  snapshotCodecs,
  getMemoryDiskFileBytes,
  createTestDatabase,
  UNCOMPRESSED_SNAPSHOT_OPTIONS,
  createTestDataDir,
  type TestDataDir,
} from './test-data-dir.ts';

const runRecovery = (disk: MemoryDisk, trustEmpty = false): Promise<RecoveryResult<ZkDatabase>> =>
  recoverFromDataDir(disk, { newTarget: createTestDatabase, codecs: snapshotCodecs, trustEmpty });

/** Returns the database after the first `count` transactions of a test directory. */
function stateAfter({ txns }: TestDataDir, count: number): ZkDatabase {
  const database = createTestDatabase();
  for (const txn of txns.slice(0, count)) database.replay(txn);
  return database;
}

async function putSnapshot(disk: MemoryDisk, database: ZkDatabase): Promise<string> {
  const name = formatSnapshotFileName(database.tree.lastZxid);
  await disk.writeAtomically(name, serializeSnapshotFile(database.snapshot()));
  return name;
}

describe('recovery from a new data directory', () => {
  test('returns an empty database', async () => {
    const { target, ...rest } = await runRecovery(createMemoryDisk({ acceptedEpoch: new Uint8Array([49]) }));
    expect(rest).toEqual({ zxid: 0n, snapshot: null, txnsReplayed: 0, snapshotMs: 0, replayMs: 0, fresh: true });
    expect(target.tree.nodeCount).toBe(5);
  });

  test('treats an interrupted first start as a fresh start', async () => {
    const { fresh } = await runRecovery(createMemoryDisk({ 'snapshot.0': new Uint8Array(200) }));
    expect(fresh).toBe(true);
  });
});

describe('recovery from a torn log tail', () => {
  test(
    'keeps all complete transactions when the log is truncated at any byte of the last three entries',
    { tags: 'slow' },
    async () => {
      const written = await createTestDataDir(40);
      const bytes = getMemoryDiskFileBytes(written.disk, 'log.1');
      const entries = [...parseInMemoryLog('log.1', bytes)];
      for (let length = entries[36]?.end ?? 0; length <= bytes.length; length++) {
        const completeCount = entries.filter(({ end }) => end <= length).length;
        for (const tail of [bytes.slice(0, length), withZeros(bytes, length)]) {
          const disk = createMemoryDisk({
            'snapshot.0': getMemoryDiskFileBytes(written.disk, 'snapshot.0'),
            'log.1': tail,
          });
          const { target, txnsReplayed } = await runRecovery(disk);
          expect(txnsReplayed).toBe(completeCount);
          expect(target.digestMismatches).toBe(0);
          expect(target.tree.digest).toBe(stateAfter(written, completeCount).tree.digest);
        }
        if (length > (entries[39]?.end ?? 0) + 20) break;
      }
    },
  );

  test('lets the log continue in a new file', async () => {
    const written = await createTestDataDir(10);
    const bytes = getMemoryDiskFileBytes(written.disk, 'log.1');
    const last = [...parseInMemoryLog('log.1', bytes)][9];
    written.disk.put('log.1', withZeros(bytes, (last?.end ?? 0) - 5));
    const { zxid } = await runRecovery(written.disk);
    expect(zxid).toBe(9n);
    const log = new TxnLog(written.disk, { preallocateBytes: 0 });
    const [, tenth] = written.txns.slice(8);
    if (tenth === undefined) throw new Error('no tenth');
    log.append(encodeTransaction(tenth), 10n);
    await log.close();
    const again = await runRecovery(written.disk);
    expect(again).toMatchObject({ zxid: 10n, txnsReplayed: 10 });
    expect(listComparableZnodes(again.target.tree)).toEqual(listComparableZnodes(written.database.tree));
  });

  test.each([0, 5, 16, 30])('removes a last log of %i bytes that has no complete transaction', async (length) => {
    const written = await createTestDataDir(10);
    const entry = Buffer.concat([
      getMemoryDiskFileBytes(written.disk, 'log.1').slice(0, 16),
      encodeLogEntry(new Uint8Array(40).fill(1)),
    ]);
    written.disk.put('log.b', entry.subarray(0, length));
    const { zxid } = await runRecovery(written.disk);
    expect(zxid).toBe(10n);
    expect([...written.disk.files.keys()]).toEqual(['snapshot.0', 'log.1']);
    written.log.roll();
    written.step();
    await written.log.sync();
    expect(await runRecovery(written.disk)).toMatchObject({ zxid: 11n });
  });
});

function withZeros(bytes: Uint8Array, from: number): Uint8Array {
  const out = bytes.slice();
  out.fill(0, from);
  return out;
}

describe('recovery from snapshots and logs', () => {
  test('uses the newest valid snapshot, and falls back to an older one if it is corrupt', async () => {
    const written = await createTestDataDir(30);
    const name = await putSnapshot(written.disk, written.database);
    for (let i = 0; i < 5; i++) written.step();
    await written.log.sync();
    expect(await runRecovery(written.disk)).toMatchObject({ snapshot: name, zxid: 35n, txnsReplayed: 5, fresh: false });
    const bytes = getMemoryDiskFileBytes(written.disk, name);
    for (const broken of [bytes.slice(0, -1), withZeros(bytes, 100), new Uint8Array(0)]) {
      written.disk.put(name, broken);
      const { target, ...rest } = await runRecovery(written.disk);
      expect(rest).toMatchObject({ snapshot: 'snapshot.0', zxid: 35n, txnsReplayed: 35 });
      expect(listComparableZnodes(target.tree)).toEqual(listComparableZnodes(written.database.tree));
    }
  });

  test('replays the logs starting with the one that covers the snapshot', async () => {
    const written = await createTestDataDir(10);
    for (let round = 0; round < 3; round++) {
      written.log.roll();
      for (let i = 0; i < 10; i++) written.step();
      await written.log.sync();
      if (round === 1) await putSnapshot(written.disk, written.database);
    }
    await written.disk.remove('log.1');
    await written.disk.remove('log.b');
    const { target, txnsReplayed } = await runRecovery(written.disk);
    expect(txnsReplayed).toBe(10);
    expect(listComparableZnodes(target.tree)).toEqual(listComparableZnodes(written.database.tree));
  });

  test('reads the logs from a separate directory', async () => {
    const written = await createTestDataDir(10);
    const logs = createMemoryDisk({ 'log.1': getMemoryDiskFileBytes(written.disk, 'log.1') });
    await written.disk.remove('log.1');
    expect(
      await recoverFromDataDir(written.disk, { newTarget: createTestDatabase, codecs: snapshotCodecs, logs }),
    ).toMatchObject({ zxid: 10n });
  });

  test('accepts a jump to counter 1 of a new epoch', async () => {
    const written = await createTestDataDir(3);
    const log = new TxnLog(written.disk, { preallocateBytes: 0 });
    const header = { sessionId: 0n, cxid: 0, timeMs: 0n, type: -1 };
    const append = (zxid: bigint): void =>
      log.append(encodeTransaction({ header: { ...header, zxid }, body: { type: -1, err: -1 }, digest: null }), zxid);
    append(0x5_0000_0001n);
    append(0x5_0000_0002n);
    await log.close();
    expect(await runRecovery(written.disk)).toMatchObject({ zxid: 0x5_0000_0002n, txnsReplayed: 5 });
  });
});

describe('recovery fails with a specific error', () => {
  async function expectStorageError(disk: MemoryDisk): Promise<StorageError> {
    const error: unknown = await runRecovery(disk).then(
      () => null,
      (reason: unknown) => reason,
    );
    expect(error).toBeInstanceOf(StorageError);
    return error as StorageError;
  }

  test('for logs without a snapshot, unless snapshot.trust.empty is set', async () => {
    const written = await createTestDataDir(5);
    await written.disk.remove('snapshot.0');
    expect(await expectStorageError(written.disk)).toMatchObject({
      code: 'SnapshotMissing',
      message: expect.stringContaining('snapshot.trust.empty') as string,
    });
    expect(await runRecovery(written.disk, true)).toMatchObject({ zxid: 5n, snapshot: null, fresh: false });
  });

  test('when every snapshot is corrupt', async () => {
    const written = await createTestDataDir(5);
    const name = await putSnapshot(written.disk, written.database);
    for (const file of ['snapshot.0', name])
      written.disk.put(file, getMemoryDiskFileBytes(written.disk, file).slice(0, -3));
    expect(await expectStorageError(written.disk)).toMatchObject({
      code: 'SnapshotCorrupt',
      file: name,
      message: expect.stringContaining('older invalid snapshots: 1') as string,
    });
  });

  test('for a corrupt snapshot without any log', async () => {
    const disk = createMemoryDisk({ 'snapshot.5': new Uint8Array(100) });
    expect(await expectStorageError(disk)).toMatchObject({ code: 'SnapshotCorrupt', file: 'snapshot.5' });
  });

  test('when the first or a middle log is missing, or a middle log is truncated', async () => {
    const written = await createTestDataDir(10);
    for (let round = 0; round < 2; round++) {
      written.log.roll();
      for (let i = 0; i < 10; i++) written.step();
      await written.log.sync();
    }
    const all = Object.fromEntries([...written.disk.files].map(([name, { bytes }]) => [name, bytes]));
    const without = (name: string): MemoryDisk =>
      createMemoryDisk(Object.fromEntries(Object.entries(all).filter(([other]) => other !== name)));
    const message = 'between 0xa and 0x15 in log.15';
    expect(await expectStorageError(without('log.b'))).toMatchObject({
      code: 'LogGap',
      file: 'log.15',
      message: expect.stringContaining(message) as string,
    });
    expect(await expectStorageError(without('log.1'))).toMatchObject({ code: 'LogGap', file: 'log.b' });
    const truncated = without('');
    truncated.put('log.b', (all['log.b'] as Uint8Array).slice(0, 300));
    expect(await expectStorageError(truncated)).toMatchObject({
      code: 'LogCorrupt',
      file: 'log.b',
      message: expect.stringContaining('restore a backup') as string,
    });
  });

  test('for a changed byte in an entry, reporting the file, the offset and the remedy', async () => {
    const written = await createTestDataDir(10);
    const bytes = getMemoryDiskFileBytes(written.disk, 'log.1').slice();
    const fifth = [...parseInMemoryLog('log.1', bytes)][4];
    if (fifth === undefined) throw new Error('no fifth');
    bytes[fifth.offset + 20] = (bytes[fifth.offset + 20] as number) ^ 1;
    written.disk.put('log.1', bytes);
    const error = await expectStorageError(written.disk);
    expect(error).toMatchObject({ code: 'LogCorrupt', file: 'log.1', offset: fifth.offset });
    expect(error.message).toContain(`log.1 is damaged at byte ${fifth.offset}: CRC check failed for an entry`);
    expect(error.message).toContain('restore a backup');
  });

  test('for an entry with an unknown transaction type', async () => {
    const written = await createTestDataDir(3);
    const unknownTxn = Buffer.from(
      encodeTransaction({ ...(written.txns[2] as (typeof written.txns)[0]), digest: null }),
    );
    unknownTxn.writeInt32BE(99, 28);
    const header = getMemoryDiskFileBytes(written.disk, 'log.1').slice(0, 16);
    written.disk.put('log.4', Buffer.concat([header, encodeLogEntry(unknownTxn)]));
    expect(await expectStorageError(written.disk)).toMatchObject({
      code: 'LogCorrupt',
      file: 'log.4',
      offset: 16,
      message: expect.stringContaining('type 99') as string,
    });
  });

  test('when the newest snapshot is unusable and the log before it is missing', async () => {
    const written = await createTestDataDir(10);
    written.log.roll();
    for (let i = 0; i < 10; i++) written.step();
    await written.log.sync();
    const name = await putSnapshot(written.disk, written.database);
    written.disk.put(name, getMemoryDiskFileBytes(written.disk, name).slice(0, -1));
    expect(await runRecovery(written.disk)).toMatchObject({ snapshot: 'snapshot.0', zxid: 20n });
    await written.disk.remove('log.b');
    const error = await expectStorageError(written.disk);
    expect(error).toMatchObject({ code: 'LogGap', file: name });
    expect(error.message).toMatch(
      /snapshot\.14 is invalid.*ends at 0xa.*up to 0x14 are missing.*move the snapshot elsewhere/,
    );
    await written.disk.remove(name);
    expect(await runRecovery(written.disk)).toMatchObject({ zxid: 10n });
  });

  test('for logs in the snapshot directory, or snapshots in the log directory', async () => {
    const { disk } = await createTestDataDir(3);
    const other = createMemoryDisk();
    const recoverFrom = (snapshots: MemoryDisk, logs: MemoryDisk): Promise<unknown> =>
      recoverFromDataDir(snapshots, { newTarget: createTestDatabase, codecs: snapshotCodecs, logs }).catch(
        (error: unknown) => error,
      );
    expect(await recoverFrom(disk, other)).toMatchObject({ code: 'Misplaced', file: 'log.1' });
    await disk.remove('log.1');
    expect(await recoverFrom(other, disk)).toMatchObject({ code: 'Misplaced', file: 'snapshot.0' });
    expect(await recoverFrom(disk, other)).toMatchObject({ zxid: 0n });
  });

  test('when a repair is needed and the disk is read-only', async () => {
    const written = await createTestDataDir(10);
    written.disk.failWith(new Error('EROFS: read-only file system'));
    expect(await expectStorageError(written.disk)).toMatchObject({
      code: 'WriteFailed',
      file: 'log.1',
      message: expect.stringMatching(/EROFS.*needs write access/) as string,
    });
  });

  test('when the disk cannot be read', async () => {
    const written = await createTestDataDir(3);
    const broken = { ...written.disk, list: () => Promise.reject(new Error('EIO')) };
    await expect(
      recoverFromDataDir(broken, { newTarget: createTestDatabase, codecs: snapshotCodecs }),
    ).rejects.toMatchObject({
      code: 'ReadFailed',
      file: null,
    });
    const unreadable = { ...written.disk, readTail: (name: string) => Promise.reject(new Error(`EACCES ${name}`)) };
    await expect(
      recoverFromDataDir(unreadable, { newTarget: createTestDatabase, codecs: snapshotCodecs }),
    ).rejects.toMatchObject({
      code: 'ReadFailed',
      file: 'snapshot.0',
    });
  });

  test('for a log file with an invalid header', async () => {
    const written = await createTestDataDir(3);
    written.disk.put('log.1', new TextEncoder().encode('this is a text, not a log'));
    expect(await expectStorageError(written.disk)).toMatchObject({ code: 'LogCorrupt', offset: 0 });
  });
});

describe('writeSnapshot on a failing disk', () => {
  test('rejects with the file name and releases the snapshot source', async () => {
    const { disk, database } = await createTestDataDir(20);
    const source = database.snapshot();
    let released = 0;
    const counted = { ...source, release: () => (released++, source.release()) };
    disk.failWith(new Error('ENOSPC'));
    await expect(
      writeSnapshot(disk, counted, () => Promise.resolve(), UNCOMPRESSED_SNAPSHOT_OPTIONS),
    ).rejects.toMatchObject({
      code: 'WriteFailed',
      file: 'snapshot.14',
    });
    expect(released).toBeGreaterThan(0);
  });
});

describe('recovery after random corruption', () => {
  test.each([1, 2, 3])('returns a valid state or throws StorageError (seed %i)', { tags: 'slow' }, async (seed) => {
    const random = createSeededRandom(seed);
    const written = await createTestDataDir(60, seed);
    await putSnapshot(written.disk, stateAfter(written, 30));
    const names = [...written.disk.files.keys()];
    const digests = new Set(Array.from({ length: 61 }, (_, count) => stateAfter(written, count).tree.digest));
    for (let i = 0; i < 250; i++) {
      const disk = createMemoryDisk(
        Object.fromEntries([...written.disk.files].map(([name, { bytes }]) => [name, bytes])),
      );
      const name = names[randomIntBelow(random, names.length)] as string;
      const bytes = getMemoryDiskFileBytes(disk, name).slice(
        0,
        randomIntBelow(random, 10) === 0 ? randomIntBelow(random, 4000) : undefined,
      );
      for (let n = randomIntBelow(random, 4); n >= 0 && bytes.length > 0; n--)
        bytes[randomIntBelow(random, Math.min(bytes.length, 9000))] = random.uint32();
      disk.put(name, bytes);
      try {
        const { target, zxid } = await runRecovery(disk);
        expect(digests.has(target.tree.digest), `${name}, ${zxid}`).toBe(true);
        expect(target.digestMismatches).toBe(0);
      } catch (error) {
        if (error instanceof InvariantError || !(error instanceof StorageError)) throw error;
      }
    }
  });
});
