import { describe, expect, test } from 'vitest';
import { randomIntBelow } from '#core/base/random.ts';
import { decodeTransaction, encodeTransaction } from '#server/txn/transaction-codec.ts';
import type { TxnBody } from '#server/txn/transaction.ts';
import { encodeJute } from '#core/wire/jute/encode.ts';
import { ReconfigRequest } from '#core/wire/operations/reconfig.ts';
import { requestBodyEncoders, ENCODED_OPEN_ACL } from '#test/interop/server/scenario.ts';
import { juteEncoders } from '#test/support/raw-client.ts';
import { PrepProcessorFixture, OTHER_SESSION_ID, SESSION_ID, createTestRandom } from './prepare-fixture.ts';

const restrictedAcl = juteEncoders.vector([juteEncoders.acl(31, 'digest', 'bob:x')]);
const acl = (perms: number): Uint8Array => juteEncoders.vector([juteEncoders.acl(perms, 'world', 'anyone')]);

describe('the order of checks', () => {
  test('determines which error create returns', () => {
    const fixture = new PrepProcessorFixture({ extendedTypes: false });
    fixture.run(1, requestBodyEncoders.create('/shut', '', 0, acl(1)));
    fixture.run(1, requestBodyEncoders.create('/eph', '', 1));
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('nonsense', '', 99, juteEncoders.vector([])))).toBe(
      -8,
    );
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('nonsense', '', 5))).toBe(-6);
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/a', '', 1), { sessionId: 9n })).toBe(-112);
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/a', ''), { sessionId: 9n })).toBe(-12);
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('nonsense', '', 0, juteEncoders.vector([])))).toBe(-8);
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/missing/a', '', 0, juteEncoders.vector([])))).toBe(
      -114,
    );
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/missing/a//', ''))).toBe(-101);
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/shut/\u0001', ''))).toBe(-102);
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/eph/\u0001', ''))).toBe(-8);
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/eph/a', ''))).toBe(-108);
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/eph', ''))).toBe(-110);
  });

  test('determines which error delete, setData and setACL return', () => {
    const fixture = new PrepProcessorFixture();
    fixture.run(1, requestBodyEncoders.create('/shut', '', 0, acl(4)));
    fixture.run(1, requestBodyEncoders.create('/shut/a', ''));
    fixture.run(1, requestBodyEncoders.create('/dir', ''));
    fixture.run(1, requestBodyEncoders.create('/dir/a', ''));
    expect(fixture.runForErrorCode(2, requestBodyEncoders.delete('/zookeeper', 9), { sessionId: 9n })).toBe(-12);
    expect(
      ['/', '/zookeeper', '/zookeeper/quota', '/zookeeper/config', '', 'x', '/a\0'].map((path) =>
        fixture.runForErrorCode(2, requestBodyEncoders.delete(path)),
      ),
    ).toEqual([-8, -8, -8, -8, -8, -8, -8]);
    expect(fixture.runForErrorCode(2, requestBodyEncoders.delete('/shut/missing'))).toBe(-102);
    expect(fixture.runForErrorCode(2, requestBodyEncoders.delete('/dir/missing', 5))).toBe(-101);
    expect(fixture.runForErrorCode(2, requestBodyEncoders.delete('/dir', 5))).toBe(-103);
    expect(fixture.runForErrorCode(2, requestBodyEncoders.delete('/dir', 0))).toBe(-111);
    expect(fixture.runForErrorCode(5, requestBodyEncoders.setData('/shut', '', 5))).toBe(-102);
    expect(fixture.runForErrorCode(5, requestBodyEncoders.setData('/dir', '', 5))).toBe(-103);
    expect(fixture.runForErrorCode(7, requestBodyEncoders.setAcl('/missing', juteEncoders.vector([])))).toBe(-114);
    expect(fixture.runForErrorCode(7, requestBodyEncoders.setAcl('/missing', ENCODED_OPEN_ACL))).toBe(-101);
    expect(fixture.runForErrorCode(7, requestBodyEncoders.setAcl('/shut', ENCODED_OPEN_ACL, 5))).toBe(-102);
    expect(fixture.runForErrorCode(7, requestBodyEncoders.setAcl('/dir', ENCODED_OPEN_ACL, 5))).toBe(-103);
    expect(fixture.runForErrorCode(7, requestBodyEncoders.setAcl('/dir', ENCODED_OPEN_ACL, 0))).toBe(0);
  });

  test('determines which error reconfig returns', () => {
    const body = encodeJute(ReconfigRequest, {
      joiningServers: null,
      leavingServers: '3',
      newMembers: null,
      curConfigId: -1n,
    });
    expect(new PrepProcessorFixture().runForErrorCode(16, body)).toBe(-123);
    expect(new PrepProcessorFixture({ reconfigEnabled: true }).runForErrorCode(16, body, { sessionId: 9n })).toBe(-12);
    expect(new PrepProcessorFixture({ reconfigEnabled: true }).runForErrorCode(16, body)).toBe(-6);
  });
});

describe('a rejected write', () => {
  test('consumes a zxid and changes nothing', () => {
    const fixture = new PrepProcessorFixture();
    const { digest } = fixture.database.tree;
    const { txn } = fixture.run(5, requestBodyEncoders.setData('/missing', ''));
    expect(txn).toMatchObject({
      header: { zxid: 3n, type: -1, cxid: 7, sessionId: SESSION_ID },
      body: { err: -101 },
      digest,
    });
    expect(fixture.run(1, juteEncoders.int(5)).txn).toMatchObject({
      header: { zxid: 4n },
      body: { type: -1, err: -5 },
    });
    expect(fixture.database.tree.digest).toBe(digest);
  });
});

describe('outstanding writes', () => {
  test('are visible to later writes', () => {
    const fixture = new PrepProcessorFixture();
    const txns = [
      fixture.prepare(1, requestBodyEncoders.create('/a', '1')),
      fixture.prepare(1, requestBodyEncoders.create('/a', '2')),
      fixture.prepare(5, requestBodyEncoders.setData('/a', '3', 0)),
      fixture.prepare(5, requestBodyEncoders.setData('/a', '4', 0)),
      fixture.prepare(1, requestBodyEncoders.create('/a/s', '', 2)),
      fixture.prepare(1, requestBodyEncoders.create('/a/s', '', 2)),
      fixture.prepare(2, requestBodyEncoders.delete('/a')),
      fixture.prepare(7, requestBodyEncoders.setAcl('/a', restrictedAcl)),
      fixture.prepare(5, requestBodyEncoders.setData('/a', '5')),
      fixture.prepare(2, requestBodyEncoders.delete('/a/s0000000000')),
    ];
    expect(txns.map(({ body }) => ('path' in body ? body.path : body.type === -1 ? body.err : ''))).toEqual([
      '/a',
      -110,
      '/a',
      -103,
      '/a/s0000000000',
      '/a/s0000000001',
      -111,
      '/a',
      -102,
      -102,
    ]);
    for (const txn of txns) {
      fixture.apply(txn);
      expect(fixture.database.tree.digest).toBe(txn.digest);
    }
    expect(fixture.outstanding.size).toBe(0);
    expect(fixture.database.digestMismatches).toBe(0);
  });

  test("count when closeSession collects the session's ephemerals", () => {
    const fixture = new PrepProcessorFixture();
    fixture.run(1, requestBodyEncoders.create('/old', '', 1));
    fixture.run(1, requestBodyEncoders.create('/gone', '', 1));
    fixture.run(1, requestBodyEncoders.create('/theirs', '', 1), { sessionId: OTHER_SESSION_ID });
    const txns = [
      fixture.prepare(1, requestBodyEncoders.create('/new', '', 1)),
      fixture.prepare(2, requestBodyEncoders.delete('/gone')),
      fixture.prepare(-11),
    ];
    expect(txns[2]?.body).toEqual({ type: -11, paths: ['/new', '/old'] });
    expect(fixture.prepare(1, requestBodyEncoders.create('/late', '')).body).toEqual({ type: -1, err: -112 });
    for (const txn of txns) fixture.apply(txn);
    expect(fixture.database.tree.children('/')).toEqual(['zookeeper', 'theirs']);
    expect(fixture.database.digestMismatches).toBe(0);
  });

  test('can include a closeSession without paths, as before 3.6', () => {
    const fixture = new PrepProcessorFixture({ closeSessionPaths: false });
    fixture.run(1, requestBodyEncoders.create('/e', '', 1));
    expect(fixture.run(-11).txn.body).toEqual({ type: -11, paths: null });
    expect(fixture.database.tree.node('/e')).toBeUndefined();
  });

  test.each([
    ['as many as other members surely take in are named', 3 * (4 + 8), true],
    ['more are not, and no digest stands where their names would be', 3 * (4 + 8) - 1, false],
  ])('can include a closeSession with many paths: %s', (_what, juteMaxBuffer, listsPaths) => {
    const fixture = new PrepProcessorFixture({ juteMaxBuffer });
    const paths = ['/ä-node', '/ö-node', '/ü-node'];
    for (const path of paths) fixture.run(1, requestBodyEncoders.create(path, '', 1));
    const { txn } = fixture.run(-11);
    expect(txn.body).toEqual({ type: -11, paths: listsPaths ? expect.arrayContaining(paths) : null });
    expect(txn.digest === null).toBe(!listsPaths);
    const read = decodeTransaction(encodeTransaction(txn));
    expect([read.body, read.digest]).toEqual([txn.body, txn.digest]);
    fixture.run(1, requestBodyEncoders.create('/after', ''), { sessionId: OTHER_SESSION_ID });
    expect(fixture.database.tree.children('/')).toEqual(['zookeeper', 'after']);
    expect(fixture.database.digestMismatches).toBe(0);
  });
});

describe('multi', () => {
  const summarizeOps = (body: TxnBody): unknown[] =>
    body.type === 14
      ? body.parts.map((part) =>
          part.type === -1 ? part.err : 'path' in part ? `${part.type} ${part.path}` : part.type,
        )
      : [body];

  test('sees its own earlier operations, and rolls back completely on failure', () => {
    const fixture = new PrepProcessorFixture();
    const good = fixture.prepare(
      14,
      requestBodyEncoders.multi(
        [1, requestBodyEncoders.create('/m', '')],
        [15, requestBodyEncoders.create('/m/c', '')],
        [13, requestBodyEncoders.pathInt('/m', 0)],
        [2, requestBodyEncoders.delete('/m/c')],
      ),
    );
    const bad = fixture.prepare(
      14,
      requestBodyEncoders.multi(
        [1, requestBodyEncoders.create('/m/d', '')],
        [5, requestBodyEncoders.setData('/m', 'x')],
        [2, requestBodyEncoders.delete('/m/c')],
        [2, requestBodyEncoders.delete('/m')],
      ),
    );
    const after = fixture.prepare(5, requestBodyEncoders.setData('/m', 'y', 0));
    const onMissingNode = fixture.prepare(5, requestBodyEncoders.setData('/m/d', ''));
    expect(summarizeOps(good.body)).toEqual(['1 /m', '1 /m/c', '13 /m', '2 /m/c']);
    expect(summarizeOps(bad.body)).toEqual(['1 /m/d', '5 /m', -101, -2]);
    expect(bad.digest).toBe(good.digest);
    expect([after.body.type, onMissingNode.body]).toEqual([5, { type: -1, err: -101 }]);
    for (const txn of [good, bad, after, onMissingNode]) fixture.apply(txn);
    expect(fixture.database.digestMismatches).toBe(0);
    expect(fixture.database.tree.node('/m')?.version).toBe(1);
  });

  test('derives the create type from the flags, and requires createTTL for TTL flags', () => {
    const fixture = new PrepProcessorFixture();
    const kinds = fixture.run(
      14,
      requestBodyEncoders.multi(
        [1, requestBodyEncoders.create('/a', '', 4)],
        [15, requestBodyEncoders.create('/b', '', 4)],
        [19, requestBodyEncoders.create('/c', '')],
        [21, requestBodyEncoders.createTtl('/d', 5n)],
      ),
    );
    expect(summarizeOps(kinds.txn.body)).toEqual(['19 /a', '19 /b', '19 /c', '21 /d']);
    for (const flags of [5, 9]) {
      const bad = fixture.prepare(
        14,
        requestBodyEncoders.multi(
          [2, requestBodyEncoders.delete('/nope')],
          [1, requestBodyEncoders.create('/f', '', flags)],
        ),
      );
      expect(bad.body).toEqual({ type: -1, err: -5 });
    }
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/e', ''))).toBe(0);
    expect(fixture.database.digestMismatches).toBe(0);
  });

  test('creates a transaction even when it is empty', () => {
    expect(new PrepProcessorFixture().run(14, requestBodyEncoders.multi()).txn).toMatchObject({
      header: { zxid: 3n, type: 14 },
      body: { parts: [] },
    });
  });
});

describe('quotas', () => {
  function createWithQuota(limits: string): PrepProcessorFixture {
    const fixture = new PrepProcessorFixture({ enforceQuota: true });
    fixture.run(1, requestBodyEncoders.create('/q', 'ab'));
    fixture.run(1, requestBodyEncoders.create('/zookeeper/quota/q', ''));
    fixture.run(1, requestBodyEncoders.create('/zookeeper/quota/q/zookeeper_limits', limits));
    fixture.run(1, requestBodyEncoders.create('/zookeeper/quota/q/zookeeper_stats', 'count=1,bytes=2'));
    return fixture;
  }

  test('enforce hard limits on create, setData and multi', () => {
    const fixture = createWithQuota('count=-1,bytes=-1=;byteHardLimit=5;countHardLimit=3');
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/q/a', 'cd'))).toBe(0);
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/q/b', 'ef'))).toBe(-125);
    expect(fixture.runForErrorCode(5, requestBodyEncoders.setData('/q/a', 'cdef'))).toBe(-125);
    expect(fixture.runForErrorCode(5, requestBodyEncoders.setData('/q/a', 'cde'))).toBe(0);
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/q/b', ''))).toBe(0);
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/q/c', ''))).toBe(-125);
    expect(fixture.run(14, requestBodyEncoders.multi([1, requestBodyEncoders.create('/q/c', '')])).txn.body).toEqual({
      type: 14,
      parts: [{ type: -1, err: -125 }],
    });
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/elsewhere', 'abcdefgh'))).toBe(0);
  });

  test('only report a soft limit, and only if no hard limit is set', () => {
    const fixture = createWithQuota('count=1,bytes=1=;byteHardLimit=9');
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/q/a', 'abc'))).toBe(0);
    expect(fixture.runForErrorCode(1, requestBodyEncoders.create('/elsewhere', 'abc'))).toBe(0);
    expect(fixture.runForErrorCode(5, requestBodyEncoders.setData('/q/a', 'abcdefgh'))).toBe(-125);
    expect(fixture.quotaNotes).toEqual(['/q count 2/1', '/q bytes 10/9 refused']);
  });
});

describe('deleteContainer', () => {
  test('deletes a container, but not one with an outstanding child or another kind of znode', () => {
    const fixture = new PrepProcessorFixture();
    fixture.run(19, requestBodyEncoders.create('/c', '', 4));
    fixture.run(1, requestBodyEncoders.create('/e', '', 1));
    const remove = (path: string): number => fixture.runForErrorCode(20, Buffer.from(path), { sessionId: 0n });
    const child = fixture.prepare(1, requestBodyEncoders.create('/c/x', ''));
    const early = fixture.prepare(20, Buffer.from('/c'), { sessionId: 0n });
    expect(early.body).toEqual({ type: -1, err: -111 });
    for (const txn of [child, early]) fixture.apply(txn);
    fixture.run(2, requestBodyEncoders.delete('/c/x'));
    expect([remove('/e'), remove('/missing'), remove('/zookeeper'), remove('/c')]).toEqual([-103, -101, -8, 0]);
    expect(fixture.database.digestMismatches).toBe(0);
  });
});

/**
 * These tests issue random writes while many earlier writes are still outstanding. Each prepared transaction must apply
 * without error and produce its predicted digest.
 */
describe.each([1, 2, 3, 4])('random writes, seed %i', (seed) => {
  test('are applied exactly as they were prepared', () => {
    const random = createTestRandom(seed);
    const pick = <T>(items: readonly T[]): T => items[randomIntBelow(random, items.length)] as T;
    const fixture = new PrepProcessorFixture();
    const paths = ['/a', '/b', '/a/x', '/a/y', '/b/z', '/a/x/1', '/b/z/2', '/'];
    const randomWrite = (): readonly [number, Uint8Array] => {
      const path = pick(paths);
      const version = pick([-1, -1, -1, 0, 1]);
      switch (randomIntBelow(random, 6)) {
        case 0:
        case 1:
          return [
            1,
            requestBodyEncoders.create(path, 'data'.repeat(randomIntBelow(random, 700)), pick([0, 0, 0, 1, 2, 3])),
          ];
        case 2:
          return [19, requestBodyEncoders.create(path, '', 4)];
        case 3:
          return [2, requestBodyEncoders.delete(path, version)];
        default:
          return [5, requestBodyEncoders.setData(path, 'x'.repeat(randomIntBelow(random, 3000)), version)];
      }
    };
    const inFlight = [];
    let refused = 0;
    for (let i = 0; i < 3000; i++) {
      const sessionId = pick([SESSION_ID, SESSION_ID, OTHER_SESSION_ID]);
      const kind = randomIntBelow(random, 40);
      const txn =
        kind === 0
          ? fixture.prepare(-11, undefined, { sessionId })
          : kind === 1
            ? fixture.prepare(-10, juteEncoders.int(10_000), { sessionId })
            : kind < 8
              ? fixture.prepare(
                  14,
                  requestBodyEncoders.multi(...Array.from({ length: randomIntBelow(random, 4) }, randomWrite)),
                  { sessionId },
                )
              : kind < 10
                ? fixture.prepare(7, requestBodyEncoders.setAcl(pick(paths), ENCODED_OPEN_ACL), { sessionId })
                : fixture.prepare(...randomWrite(), { sessionId });
      inFlight.push(txn);
      if (txn.body.type === -11) fixture.sessions.remove(sessionId);
      while (inFlight.length > randomIntBelow(random, 30)) {
        const next = inFlight.shift();
        if (next === undefined) break;
        const { result } = fixture.apply(next);
        if (next.body.type === -1) refused++;
        else expect(result.err, `zxid ${next.header.zxid}`).toBe(0);
        expect(fixture.database.tree.digest).toBe(next.digest);
      }
    }
    expect(refused).toBeGreaterThan(300);
    expect(refused).toBeLessThan(2700);
  });
});
