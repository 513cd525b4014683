/** Tests TxnLog: file format, group commit, rolling, preallocation, disk failures and power failures. */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { encodeLogEntry, parseInMemoryLog } from '#server/log/log-format.ts';
import { recoverFromDataDir } from '#server/log/recovery.ts';
import { TxnLog } from '#server/log/txn-log.ts';
import { encodeTransaction } from '#server/txn/transaction-codec.ts';
import { createMemoryDisk } from './memory-disk.ts';
import { snapshotCodecs, getMemoryDiskFileBytes, createTestDatabase, createTestDataDir } from './test-data-dir.ts';

const encodeErrorTxn = (zxid: bigint): Uint8Array =>
  encodeTransaction({
    header: { sessionId: 1n, cxid: 2, zxid, timeMs: 3n, type: -1 },
    body: { type: -1, err: -101 },
    digest: null,
  });
const readZxids = (name: string, bytes: Uint8Array): bigint[] =>
  [...parseInMemoryLog(name, bytes)].map((entry) => entry.txn.header.zxid);

describe('the log file', () => {
  test('consists of the header, the entries and zero padding', async () => {
    const disk = createMemoryDisk();
    const log = new TxnLog(disk, { preallocateBytes: 64 });
    log.append(encodeErrorTxn(0xabn), 0xabn);
    await log.sync();
    const bytes = Buffer.from(getMemoryDiskFileBytes(disk, 'log.ab'));
    const entry = Buffer.from(encodeLogEntry(encodeErrorTxn(0xabn)));
    expect(bytes.subarray(0, 16).toString('hex')).toBe('5a4b4c47' + '00000002' + '0000000000000000');
    expect(bytes.subarray(16, 16 + entry.length).equals(entry)).toBe(true);
    expect(entry.subarray(0, 4).toString('hex')).toBe('00000000');
    expect(entry.readInt32BE(8)).toBe(36);
    expect(entry.length).toBe(36 + 13);
    expect(entry.at(-1)).toBe(0x42);
    expect(bytes.subarray(16 + entry.length).every((byte) => byte === 0)).toBe(true);
  });

  test('is preallocated to the same size as Apache’s, and grows in whole steps', async () => {
    const disk = createMemoryDisk();
    const log = new TxnLog(disk, { preallocateBytes: 65536 });
    log.append(encodeErrorTxn(1n), 1n);
    await log.sync();
    expect(getMemoryDiskFileBytes(disk, 'log.1').length).toBe(16 + 65536);
    for (let zxid = 2n; zxid <= 1400n; zxid++) log.append(encodeErrorTxn(zxid), zxid);
    await log.sync();
    expect(log.fileBytes).toBe(16 + 1400 * 49);
    expect(getMemoryDiskFileBytes(disk, 'log.1').length).toBe(16 + 2 * 65536);
    expect(readZxids('log.1', getMemoryDiskFileBytes(disk, 'log.1')).length).toBe(1400);
  });

  test('ends with its last entry when preallocation is off', async () => {
    const disk = createMemoryDisk();
    const log = new TxnLog(disk, { preallocateBytes: 0 });
    log.append(encodeErrorTxn(1n), 1n);
    await log.close();
    expect(getMemoryDiskFileBytes(disk, 'log.1').length).toBe(16 + 49);
  });
});

describe('group commit', () => {
  test('combines the syncs that are requested while the disk is busy', async () => {
    const disk = createMemoryDisk();
    const log = new TxnLog(disk, { preallocateBytes: 0 });
    const done: number[] = [];
    const waits: Promise<void>[] = [];
    for (let i = 1; i <= 50; i++) {
      log.append(encodeErrorTxn(BigInt(i)), BigInt(i));
      waits.push(log.sync().then(() => void done.push(i)));
    }
    expect(log.idle).toBe(false);
    await Promise.all(waits);
    expect(disk.syncs).toBe(2);
    expect(done).toEqual(Array.from({ length: 50 }, (_, i) => i + 1));
    expect(log.idle).toBe(true);
    await log.sync();
    expect(disk.syncs).toBe(2);
  });

  test('includes at most 1000 transactions in one sync', async () => {
    const disk = createMemoryDisk();
    const log = new TxnLog(disk, { preallocateBytes: 0 });
    for (let zxid = 1n; zxid <= 2500n; zxid++) log.append(encodeErrorTxn(zxid), zxid);
    await log.sync();
    expect(disk.syncs).toBe(3);
  });

  test('preserves every synced transaction across a power failure at any point', async () => {
    for (let cutAfter = 1; cutAfter < 40; cutAfter++) {
      const { disk, log, step, txns } = await createTestDataDir(3);
      let durable = 3;
      let ticks = 0;
      for (let i = 0; i < 8; i++) {
        step();
        const count = txns.length;
        log.sync().then(
          () => (durable = count),
          () => undefined,
        );
        if (i === 4) log.roll();
      }
      while (++ticks < cutAfter) await new Promise((resolve) => setImmediate(resolve));
      disk.failWith(new Error('no power'));
      const acknowledged = durable;
      disk.powerCut();
      const { zxid } = await recoverFromDataDir(copyToWorkingDisk(disk), {
        newTarget: createTestDatabase,
        codecs: snapshotCodecs,
      });
      expect(Number(zxid), `after ${cutAfter} turns`).toBeGreaterThanOrEqual(acknowledged);
      await log.sync().catch(() => undefined);
    }
  });
});

/** Copies the files to a new disk that does not fail. */
function copyToWorkingDisk(disk: ReturnType<typeof createMemoryDisk>): ReturnType<typeof createMemoryDisk> {
  return createMemoryDisk(Object.fromEntries([...disk.files].map(([name, { bytes }]) => [name, bytes])));
}

describe('log rolling', () => {
  test('starts a new file with the next transaction, even while earlier ones are unsynced', async () => {
    const disk = createMemoryDisk();
    const log = new TxnLog(disk, { preallocateBytes: 0 });
    log.roll();
    log.append(encodeErrorTxn(1n), 1n);
    log.append(encodeErrorTxn(2n), 2n);
    log.roll();
    log.roll();
    log.append(encodeErrorTxn(3n), 3n);
    expect(log.fileBytes).toBe(16 + 49);
    expect(log.bytesAppended).toBe(3 * 49);
    await log.sync();
    expect([...disk.files.keys()]).toEqual(['log.1', 'log.3']);
    expect(readZxids('log.1', getMemoryDiskFileBytes(disk, 'log.1'))).toEqual([1n, 2n]);
    expect(readZxids('log.3', getMemoryDiskFileBytes(disk, 'log.3'))).toEqual([3n]);
  });

  test('happens automatically at the configured file size', async () => {
    const disk = createMemoryDisk();
    const log = new TxnLog(disk, { preallocateBytes: 0, fileBytesMax: 100 });
    for (let zxid = 1n; zxid <= 5n; zxid++) log.append(encodeErrorTxn(zxid), zxid);
    await log.close();
    expect([...disk.files.keys()]).toEqual(['log.1', 'log.3', 'log.5']);
  });
});

describe('TxnLog errors', () => {
  test('every later sync fails after one disk failure', async () => {
    const disk = createMemoryDisk();
    const log = new TxnLog(disk);
    log.append(encodeErrorTxn(1n), 1n);
    await log.sync();
    disk.failWith(new Error('ENOSPC'));
    log.append(encodeErrorTxn(2n), 2n);
    const first = log.sync();
    log.append(encodeErrorTxn(3n), 3n);
    const second = log.sync();
    await expect(first).rejects.toMatchObject({
      name: 'StorageError',
      code: 'WriteFailed',
      message: expect.stringContaining('ENOSPC') as string,
    });
    await expect(second).rejects.toMatchObject({ code: 'WriteFailed' });
    disk.failWith(null);
    await expect(log.sync()).rejects.toMatchObject({ code: 'WriteFailed' });
    await expect(log.close()).rejects.toMatchObject({ code: 'WriteFailed' });
    expect(readZxids('log.1', getMemoryDiskFileBytes(disk, 'log.1'))).toEqual([1n]);
  });

  test('append throws for an out-of-order or empty transaction', () => {
    const log = new TxnLog(createMemoryDisk());
    log.append(encodeErrorTxn(5n), 5n);
    expect(() => log.append(encodeErrorTxn(5n), 5n)).toThrow('0x5 logged after 0x5');
    expect(() => log.append(new Uint8Array(0), 6n)).toThrow('is empty');
  });
});
