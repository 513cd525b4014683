import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import {
  MAX_OBSERVED_BYTES,
  MAX_OBSERVED_RECORDS,
  MAX_OBSERVED_VERSIONS_PER_ZNODE,
  ObservedVersions,
} from '#app/subscriptions/service/observed-versions.ts';
import type { Stat } from '#core/model/stat.ts';
import { buildNewZnodeStat } from '#core/transfer/write/perform-write.ts';

function setUp() {
  const client = { sessionId: 1n, lastZxid: 0n };
  const observed = new ObservedVersions({ wallMs: () => 1 }, () => client);
  const add = (path: string, version: number, bytes = 1): void =>
    observed.addState(path, 'window', { stat: { ...buildNewZnodeStat(1n), version }, data: new Uint8Array(bytes) });
  return { client, observed, add };
}

function measureHeap(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return process.memoryUsage().heapUsed;
}

describe('ObservedVersions', () => {
  test.for([500, 20_000])('accounts for the heap that small values of %i znodes use, and bounds it', (znodes) => {
    const { client, observed } = setUp();
    client.sessionId = 0x100_0abc_def0_0001n;
    const before = measureHeap();
    for (let version = 0; version < 20_000; version++) {
      // Each field of a decoded stat is an object of its own.
      const [czxid, mzxid, pzxid, ctime, mtime, ephemeralOwner] = [1, 2, 3, 4, 5, 6].map((n) => BigInt(n * 1e12));
      const stat = { ...buildNewZnodeStat(0n), czxid, mzxid, pzxid, ctime, mtime, ephemeralOwner, version } as Stat;
      observed.addState(`/watched/n${version % znodes}`, 'watch', { stat, data: new Uint8Array(20) });
    }
    const used = measureHeap() - before;
    expect(used).toBeLessThan(observed.bytes);
    expect(used).toBeLessThan(10e6);
  });

  test('keeps the znodes that the user has opened or written while a busy watch fills the memory', () => {
    const { observed, add } = setUp();
    observed.addState('/opened', 'window', { stat: buildNewZnodeStat(1n), seenAtZxid: 1n });
    observed.addState('/written', 'write', { stat: buildNewZnodeStat(1n), ownWrite: 'create' });
    for (let index = 0; index < MAX_OBSERVED_RECORDS; index++) add(`/${index}`, 0);
    expect(['/opened', '/written', '/0'].map((path) => observed.has(path))).toEqual([true, true, false]);
    for (let index = 0; index < 50; index++)
      observed.addState(`/large${index}`, 'window', {
        stat: buildNewZnodeStat(1n),
        data: new Uint8Array(1e6),
        seenAtZxid: 1n,
      });
    expect(observed.bytes).toBeLessThanOrEqual(MAX_OBSERVED_BYTES);
  });

  test('drops the oldest versions of a busy znode, and keeps other znodes', () => {
    const { observed, add } = setUp();
    add('/quiet', 0);
    for (let version = 0; version < 1_000; version++) add('/busy', version);
    for (let version = 0; version < 50; version++) add('/large', version, 1_000_000);
    expect(observed.list('/busy')).toHaveLength(MAX_OBSERVED_VERSIONS_PER_ZNODE);
    expect(observed.list('/busy').at(-1)).toMatchObject({ stat: { version: 999 } });
    expect(observed.list('/large')).toHaveLength(8);
    expect(observed.has('/quiet')).toBe(true);
  });

  test('stays within its memory by dropping the znodes that were used longest ago', () => {
    const { observed, add } = setUp();
    for (let index = 0; index < 100; index++) add(`/${index}`, 0, 1_000_000);
    expect(observed.bytes).toBeLessThanOrEqual(MAX_OBSERVED_BYTES);
    expect([observed.has('/0'), observed.has('/99')]).toEqual([false, true]);
  });

  test('keeps one record of repeated reads, and two of repeated absences', () => {
    const { observed, add } = setUp();
    for (let count = 0; count < 5; count++) add('/a', 0);
    for (let zxid = 2n; zxid < 9n; zxid++) observed.addAbsence('/a', 'window', zxid);
    expect(observed.list('/a')).toMatchObject([{ kind: 'state' }, { afterZxid: 2n }, { afterZxid: 8n }]);
  });

  test('keeps only the new session’s records when that session is on an unproven ensemble', () => {
    const { client, observed, add } = setUp();
    add('/old', 0);
    client.sessionId = 2n;
    add('/new', 0);
    observed.clear(true);
    expect([observed.has('/old'), observed.has('/new')]).toEqual([false, true]);
    observed.clear();
    expect(observed.bytes).toBe(0);
  });
});
