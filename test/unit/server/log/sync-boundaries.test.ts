/** Tests the moments at which the transaction log must call fsync. */

import { expect, test } from 'vitest';
import { MAX_TXNS_PER_FSYNC } from '../../../../src/server/log/log-tail.ts';
import { TxnLog } from '../../../../src/server/log/txn-log.ts';
import { createMemoryDisk } from './memory-disk.ts';

function setUp() {
  const disk = createMemoryDisk();
  const log = new TxnLog(disk, { preallocateBytes: 0 });
  let zxid = 0n;
  return { disk, log, append: () => log.append(Uint8Array.of(1), ++zxid) };
}

test('one sync makes the files before and after a roll durable', async () => {
  const { disk, log, append } = setUp();
  append();
  log.roll();
  append();
  await log.sync();
  expect(disk.files.size).toBe(2);
  for (const { bytes, durable } of disk.files.values()) expect(durable).toEqual(bytes);
});

test.each([
  [MAX_TXNS_PER_FSYNC, 1],
  [MAX_TXNS_PER_FSYNC + 1, 2],
])('%i transactions take %i fsyncs, because recovery relies on that bound', async (count, syncs) => {
  const { disk, log, append } = setUp();
  for (let done = 0; done < count; done++) append();
  await log.sync();
  await log.sync();
  expect(disk.syncs).toBe(syncs);
});

test('a sync that waits behind a failing one fails too', async () => {
  const { disk, log, append } = setUp();
  disk.failWith(new Error('EIO'));
  append();
  const first = log.sync();
  append();
  expect(await Promise.allSettled([first, log.sync()])).toMatchObject([{ status: 'rejected' }, { status: 'rejected' }]);
});
