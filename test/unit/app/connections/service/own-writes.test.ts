/** Tests that the app's own writes are recognized, also after a large job. */

import { expect, test } from 'vitest';
import { OwnWrites } from '#app/connections/service/own-writes.ts';

test("a transaction between two own ones is another client's", () => {
  const writes = new OwnWrites();
  for (const zxid of [5n, 6n, 8n]) writes.add({ zxid, deletedPaths: [] });
  expect([4n, 5n, 6n, 7n, 8n].filter((zxid) => writes.hasTransaction(zxid))).toEqual([5n, 6n, 8n]);
});

test('the replies of two sessions can arrive out of order', () => {
  const writes = new OwnWrites();
  for (const zxid of [8n, 3n, 9n, 5n, 4n, 8n, 1n]) writes.add({ zxid, deletedPaths: [] });
  const zxids = Array.from({ length: 11 }, (_, at) => BigInt(at));
  expect(zxids.filter((zxid) => writes.hasTransaction(zxid))).toEqual([1n, 3n, 4n, 5n, 8n, 9n]);
});

test('a large deletion still covers its first znode, but not one that was created afterwards', () => {
  const writes = new OwnWrites();
  for (let at = 1; at <= 30_000; at++) writes.add({ zxid: BigInt(100 + at), deletedPaths: [`/a/${at}`] });
  writes.add({ zxid: 40_000n, deletedPaths: ['/a'] });
  expect([writes.hasTransaction(101n), writes.hasDeleted('/a/1', 50n)]).toEqual([true, true]);
  expect([writes.hasDeleted('/a/1', 40_001n), writes.hasDeleted('/b', 50n)]).toEqual([false, false]);
});
