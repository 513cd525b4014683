/**
 * Tests DataTree against a reference implementation on thousands of random transactions. Further tests check individual
 * behaviours.
 */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { DataTree } from '#server/tree/data-tree.ts';
import type { Transaction, TxnBody } from '#server/txn/transaction.ts';
import { OPEN_ACL, READ_ACL } from '#core/model/acl.ts';
import { ustringCodec, defineVectorCodec } from '#core/wire/jute/codec.ts';
import { JuteReader } from '#core/wire/jute/jute-reader.ts';
import { ReferenceDataTree } from './reference-tree.ts';
import { RandomTxnGenerator } from './txn-generator.ts';
import { listComparableZnodes } from './walk.ts';
import { pickValueForRegularOrSoakRun } from '#test/support/soak.ts';

const createTree = (): DataTree => new DataTree({ extendedTypes: true, digestEnabled: true, hashSeed: 5 });

let zxid = 0n;
function txn(body: TxnBody, options: { zxid?: bigint; sessionId?: bigint; timeMs?: bigint } = {}): Transaction {
  zxid = options.zxid ?? zxid + 1n;
  const { sessionId = 0x77n, timeMs = 1000n } = options;
  return { header: { sessionId, cxid: 1, zxid, timeMs, type: body.type }, body, digest: null };
}

interface CreateOverrides {
  readonly data?: Uint8Array | null;
  readonly ephemeral?: boolean;
  readonly parentCVersion?: number;
}

const create = (path: string, overrides: CreateOverrides = {}): TxnBody => ({
  type: 1,
  path,
  data: new Uint8Array([1, 2]),
  acl: OPEN_ACL,
  ephemeral: false,
  parentCVersion: -1,
  ...overrides,
});

describe('DataTree with random transactions', () => {
  test.each(pickValueForRegularOrSoakRun({ regular: [2], soak: [1, 2, 3, 4, 5, 6] }))(
    'matches the reference tree (seed %i)',
    (seed) => {
      const tree = createTree();
      const reference = new ReferenceDataTree();
      const generator = new RandomTxnGenerator(createSeededRandom(seed), tree, { nodesMax: seed * 60, oldForms: true });
      const kinds = new Set<number>();
      for (let i = 0; i < 1500; i++) {
        const next = generator.next();
        kinds.add(next.body.type);
        const expected = reference.apply(next);
        const { result, changes } = tree.apply(next);
        expect(result, `transaction ${i}`).toEqual(expected.result);
        expect(
          changes.map((change) => ({ ...change, parentAcl: change.kind === 'data' ? null : change.parentAcl })),
        ).toEqual(
          expected.changes.map((change) => ({
            ...change,
            parentAcl: change.kind === 'data' ? null : change.parentAcl,
          })),
        );
        if (i % 100 !== 99) continue;
        expect(listComparableZnodes(tree)).toEqual(reference.walk());
        // The encoded child lists are read again every hundred changes, which exposes a stale cache entry.
        for (const { path } of reference.walk())
          expect(defineVectorCodec(ustringCodec).read(new JuteReader(tree.encodedChildren(path))), path).toEqual(
            tree.children(path),
          );
        expect(tree.digest).toBe(reference.digest());
        expect(tree.nodeCount).toBe(reference.nodes.size + 1);
        expect(tree.dataBytes).toBe(reference.dataBytes());
        expect(tree.allChildrenNumber('/')).toBe(reference.nodes.size - 1);
        for (const session of generator.sessions)
          expect(tree.ephemeralsOf(session)).toEqual(reference.ephemerals.get(session) ?? []);
        expect(tree.ephemeralCount).toBe([...reference.ephemerals.values()].flat().length);
        expect(new Set(tree.sessionsWithEphemerals())).toEqual(new Set(reference.ephemerals.keys()));
      }
      expect([...kinds].sort((a, b) => a - b)).toEqual([-11, -10, -1, 1, 2, 5, 7, 14, 15, 19, 20, 21]);
      expect(tree.lastZxid).toBe(1500n);
    },
  );
});

describe('a new tree', () => {
  test("has the same initial state as Apache's", () => {
    const tree = createTree();
    expect(tree.digest).toBe(0x51c6_d660n);
    expect(tree.nodeCount).toBe(5);
    expect(tree.dataBytes).toBe(44);
    expect(tree.stat('/')).toMatchObject({ cversion: -1, numChildren: 1, czxid: 0n });
    expect(tree.stat('')).toEqual(tree.stat('/'));
    expect(tree.node('/zookeeper/config')).toMatchObject({ acl: READ_ACL, aversion: -1, data: new Uint8Array(0) });
    expect(tree.children('/zookeeper')).toEqual(['config', 'quota']);
  });

  test('keeps its digest at 0 when digests are disabled', () => {
    const tree = new DataTree({ extendedTypes: true, digestEnabled: false });
    tree.apply(txn(create('/a')));
    expect(tree.digest).toBe(0n);
  });

  test.each(['a', '/a/', '//a', '/a//b', '/', ''])('looks up the path %j without normalizing it', (path) => {
    const tree = createTree();
    tree.apply(txn(create('/x')));
    expect(tree.has(path)).toBe(path === '/' || path === '');
    expect(tree.node('/x/')).toBeUndefined();
    expect(tree.node('x')).toBeUndefined();
    expect(tree.allChildrenNumber('/nothing')).toBe(0);
  });
});

describe('ephemeral owners', () => {
  test('are stored for container and TTL znodes, but hidden in the stat', () => {
    const tree = createTree();
    tree.apply(txn({ type: 19, path: '/c', data: null, acl: OPEN_ACL, parentCVersion: 1 }));
    tree.apply(txn({ type: 21, path: '/t', data: null, acl: OPEN_ACL, parentCVersion: 2, ttlMs: 5n }));
    expect(tree.node('/c')?.ephemeralOwner).toBe(-(2n ** 63n));
    expect(tree.node('/t')?.ephemeralOwner).toBe(BigInt.asIntN(64, 0xff00_0000_0000_0005n));
    expect(tree.stat('/c')?.ephemeralOwner).toBe(0n);
    expect(tree.stat('/t')?.ephemeralOwner).toBe(0n);
    expect([...tree.containers()]).toEqual(['/c']);
    expect([...tree.ttlNodes()]).toEqual(['/t']);
    tree.apply(txn({ type: 20, path: '/c' }));
    tree.apply(txn({ type: 2, path: '/t' }));
    expect([...tree.containers(), ...tree.ttlNodes()]).toEqual([]);
  });

  test('of TTL znodes are treated as ordinary sessions without extended types', () => {
    const tree = new DataTree({ extendedTypes: false, digestEnabled: true });
    tree.apply(txn({ type: 21, path: '/t', data: null, acl: OPEN_ACL, parentCVersion: 1, ttlMs: 5n }));
    expect(tree.stat('/t')?.ephemeralOwner).toBe(BigInt.asIntN(64, 0xff00_0000_0000_0005n));
    expect([...tree.ttlNodes()]).toEqual([]);
  });

  test('lose the znodes listed in closeSession in that order, and then the rest', () => {
    const tree = createTree();
    for (const path of ['/a', '/b', '/c']) tree.apply(txn(create(path, { ephemeral: true })));
    tree.apply(txn(create('/other', { ephemeral: true }), { sessionId: 0x78n }));
    const { changes } = tree.apply(txn({ type: -11, paths: ['/c', '/gone', '/a'] }));
    expect(changes.map(({ kind, path }) => `${kind} ${path}`)).toEqual(['deleted /c', 'deleted /a', 'deleted /b']);
    expect(tree.sessionsWithEphemerals()).toEqual([0x78n]);
  });
});

describe('replay over a fuzzy snapshot', () => {
  test('returns NodeExists for a repeated create, and updates only the parent', () => {
    const tree = createTree();
    tree.apply(txn(create('/a', { parentCVersion: 1 }), { zxid: 10n }));
    const before = tree.node('/a');
    const { result, changes } = tree.apply(txn(create('/a', { data: null, parentCVersion: 3 }), { zxid: 11n }));
    expect(result).toEqual({ type: -1, err: -110 });
    expect(changes).toEqual([]);
    expect(tree.node('/a')).toEqual(before);
    expect(tree.node('/')).toMatchObject({ cversion: 3, pzxid: 11n });
  });

  test("does not lower the parent's cversion or pzxid for an older create", () => {
    const tree = createTree();
    tree.apply(txn(create('/a', { parentCVersion: 5 }), { zxid: 50n }));
    tree.apply(txn(create('/b', { parentCVersion: 4 }), { zxid: 40n }));
    expect(tree.node('/')).toMatchObject({ cversion: 5, pzxid: 50n });
  });

  test("changes only the parent's pzxid for a delete, setData or setACL of a missing znode", () => {
    const tree = createTree();
    tree.apply(txn(create('/a'), { zxid: 5n }));
    expect(tree.apply(txn({ type: 2, path: '/a/gone' }, { zxid: 6n })).result).toEqual({ type: -1, err: -101 });
    expect(tree.node('/a')?.pzxid).toBe(6n);
    expect(tree.apply(txn({ type: 2, path: '/no/parent' })).result).toEqual({ type: -1, err: -101 });
    expect(tree.apply(txn({ type: 5, path: '/gone', data: null, version: 1 })).result).toEqual({ type: -1, err: -101 });
    expect(tree.apply(txn({ type: 7, path: '/gone', acl: OPEN_ACL, version: 1 })).result).toEqual({
      type: -1,
      err: -101,
    });
  });

  test('deletes a znode together with the later children that the snapshot contains', () => {
    const tree = createTree();
    tree.apply(txn(create('/x')));
    tree.apply(txn(create('/x/later', { ephemeral: true })));
    tree.apply(txn(create('/x/later/deep')));
    const empty = createTree();
    const { changes } = tree.apply(txn({ type: 2, path: '/x' }));
    expect(changes.map(({ path }) => path)).toEqual(['/x']);
    expect(tree.nodeCount).toBe(5);
    expect(tree.ephemeralCount).toBe(0);
    expect(tree.dataBytes).toBe(empty.dataBytes);
  });
});

describe('quotas', () => {
  const text = (bytes: Uint8Array | null | undefined): string => Buffer.from(bytes ?? []).toString();

  function withQuota(): DataTree {
    const tree = createTree();
    tree.apply(txn(create('/q')));
    tree.apply(txn(create('/q/before', { data: new Uint8Array(5) })));
    tree.apply(txn(create('/zookeeper/quota/q')));
    tree.apply(txn(create('/zookeeper/quota/q/zookeeper_limits', { data: Buffer.from('count=3,bytes=10') })));
    tree.apply(txn(create('/zookeeper/quota/q/zookeeper_stats', { data: null })));
    return tree;
  }
  const stats = (tree: DataTree): string => text(tree.node('/zookeeper/quota/q/zookeeper_stats')?.data);

  test('are counted when the stats znode is created, and updated without changing its version', () => {
    const tree = withQuota();
    expect(stats(tree)).toBe('count=2,bytes=7');
    const digest = tree.digest;
    const before = tree.node('/zookeeper/quota/q/zookeeper_stats');
    tree.apply(txn(create('/q/x', { data: null })));
    tree.apply(txn(create('/q/x/y', { data: new Uint8Array(3) })));
    tree.apply(txn({ type: 5, path: '/q/x/y', data: new Uint8Array(100), version: 1 }));
    expect(stats(tree)).toBe('count=4,bytes=107');
    tree.apply(txn({ type: 2, path: '/q/before' }));
    expect(stats(tree)).toBe('count=3,bytes=102');
    const after = tree.node('/zookeeper/quota/q/zookeeper_stats');
    expect({ ...after, data: null }).toEqual({ ...before, data: null });
    expect(tree.digest).not.toBe(digest);
    expect(tree.findQuotaRoot('/q/x/y')).toBe('/q');
    expect(tree.findQuotaRoot('/other')).toBeUndefined();
  });

  test('stop being tracked when the limits znode is deleted', () => {
    const tree = withQuota();
    tree.apply(txn({ type: 2, path: '/zookeeper/quota/q/zookeeper_limits' }));
    tree.apply(txn(create('/q/more')));
    expect(stats(tree)).toBe('count=2,bytes=7');
    expect(tree.findQuotaRoot('/q')).toBeUndefined();
  });

  test('count from -1 when the stats are unreadable, as Apache does for missing numbers', () => {
    const tree = withQuota();
    tree.apply(txn({ type: 5, path: '/zookeeper/quota/q/zookeeper_stats', data: Buffer.from('rubbish'), version: 1 }));
    tree.apply(txn(create('/q/more', { data: null })));
    expect(stats(tree)).toBe('count=0,bytes=-1');
  });
});

describe('DataTree memory handling', () => {
  test('keeps a returned znode unchanged after later writes', () => {
    const tree = createTree();
    const short = new Uint8Array([1, 2, 3]);
    tree.apply(txn(create('/a', { data: short })));
    const view = tree.node('/a');
    short[0] = 99;
    tree.apply(txn({ type: 5, path: '/a', data: new Uint8Array([7, 7, 7]), version: 1 }));
    tree.apply(txn({ type: 2, path: '/a' }));
    tree.apply(txn(create('/b', { data: new Uint8Array([9, 9, 9]) })));
    expect(view).toMatchObject({ data: new Uint8Array([1, 2, 3]), version: 0 });
  });

  test('keeps returned large data unchanged after later writes', () => {
    const tree = createTree();
    tree.apply(txn(create('/a', { data: new Uint8Array(5000).fill(1) })));
    const view = tree.node('/a');
    tree.apply(txn({ type: 5, path: '/a', data: new Uint8Array(5000).fill(2), version: 1 }));
    expect(view?.data?.every((byte) => byte === 1)).toBe(true);
    expect(tree.node('/a')?.data?.every((byte) => byte === 2)).toBe(true);
  });

  test('reuses the memory of deleted znodes', () => {
    const tree = createTree();
    const round = (): void => {
      for (let i = 0; i < 3000; i++) tree.apply(txn(create(`/n${i}`, { data: new Uint8Array(i % 1500) })));
      for (let i = 0; i < 3000; i++) tree.apply(txn({ type: 2, path: `/n${i}` }));
    };
    round();
    const heldBytes = tree.heldBytes;
    for (let i = 0; i < 5; i++) round();
    expect(tree.heldBytes).toBe(heldBytes);
    expect(tree.nodeCount).toBe(5);
  });
});
