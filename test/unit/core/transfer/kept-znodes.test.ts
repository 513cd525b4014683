/** Tests that the znodes of a survey reach the deletion unchanged. */

import { expect, test } from 'vitest';
import { OPEN_ACL } from '#core/model/acl.ts';
import { KeptZnodes } from '#core/transfer/cleanup/kept-znodes.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import type { ZnodeRecordOrSkippedEntry } from '#core/transfer/source.ts';
import { buildNewZnodeStat } from '#core/transfer/write/perform-write.ts';

const RECORD: NodeRecord = {
  path: '',
  kind: 'persistent',
  ttlMs: null,
  data: Uint8Array.of(0, 255),
  acl: OPEN_ACL,
  aclMasked: false,
  stat: { ...buildNewZnodeStat(2n ** 62n + 1n), version: 3, cversion: -4, dataLength: 2 },
  changed: false,
};

const VARIANTS: ZnodeRecordOrSkippedEntry[] = [
  RECORD,
  { ...RECORD, data: null },
  { ...RECORD, data: new Uint8Array(0) },
  { ...RECORD, acl: [{ perms: 1, id: { scheme: 'sasl', id: '用户' } }, ...OPEN_ACL] },
  { ...RECORD, acl: null },
  { ...RECORD, aclMasked: true },
  { ...RECORD, changed: true },
  { ...RECORD, stat: null },
  { ...RECORD, kind: 'ttl', ttlMs: 5n },
  { path: '', left: 'unreadable', kind: 'persistent', message: null },
];

async function keepAndDrain(entries: readonly ZnodeRecordOrSkippedEntry[]) {
  const kept = new KeptZnodes();
  for (const entry of entries) kept.add(entry);

  const drained = [];
  for await (const batch of kept.drain()) drained.push(...batch);
  return drained;
}

test('every kind of entry returns unchanged and in order, across batches', async () => {
  const entries = Array.from({ length: 110 }, (_, at) =>
    VARIANTS.map((each) => ({ ...each, path: `节点/${at}` })),
  ).flat();
  expect(await keepAndDrain(entries)).toEqual(entries);
});

test('an ordinary znode does not keep the reply in memory from which its data came', async () => {
  const reply = new Uint8Array(65_536);
  const [record] = await keepAndDrain([{ ...RECORD, data: reply.subarray(0, 2) }]);
  expect((record as NodeRecord).data?.buffer.byteLength).toBeLessThan(1_000);
});
