import { describe, expect, test } from 'vitest';
import { equalAcls, formatAcl, formatPerms, OPEN_ACL, parseAcl, parsePerms, Perms } from '#core/model/acl.ts';
import {
  CONTAINER_EPHEMERAL_OWNER,
  CreateMode,
  isContainerMode,
  isCreateMode,
  isEphemeralMode,
  isSequentialMode,
  isTtlMode,
  classifyEphemeralOwner,
  MAX_TTL_MS,
  decodeTtlFromOwner,
  encodeTtlOwner,
} from '#core/model/create-mode.ts';
import { ErrorCode, getErrorCodeName, getServerErrorText } from '#core/model/error-code.ts';
import {
  CancelledError,
  ConnectionLostError,
  KeeperError,
  UsageError,
  WireError,
  ZooError,
} from '#core/model/errors.ts';
import { getWatchEventName } from '#core/model/watch.ts';
import { getZxidCounter, getZxidEpoch, formatHexId, makeZxid, parseHexId } from '#core/model/zxid.ts';

describe('ACLs', () => {
  test('round-trip their permission letters', () => {
    expect(formatPerms(Perms.ALL)).toBe('cdrwa');
    expect(formatPerms(0)).toBe('');
    for (let perms = 0; perms < 32; perms++) expect(parsePerms(formatPerms(perms))).toBe(perms);
    expect(parsePerms('awr')).toBe(Perms.ADMIN | Perms.WRITE | Perms.READ);
    expect(parsePerms('x')).toBeNull();
  });

  test.each([
    'world:anyone:cdrwa',
    'digest:bob:WGAwC+XYxdw8bJ5K6KcPh8oL58U=:r',
    'ip:2001:db8::1/64:rw',
    'auth::a',
    'x509:CN=a,O=b:',
  ])('round-trip %s', (text) => expect(formatAcl(parseAcl(text)!)).toBe(text));

  test.each(['', 'world', 'world:anyone', ':x:r', 'world:anyone:q'])('reject %j', (text) =>
    expect(parseAcl(text)).toBeNull(),
  );

  test('are equal only with the same entries in the same order', () => {
    const a = parseAcl('world:anyone:r')!;
    const b = parseAcl('ip:::1:r')!;
    expect(equalAcls([a, b], [a, { ...b }])).toBe(true);
    expect(equalAcls([a, b], [b, a])).toBe(false);
    expect(equalAcls(OPEN_ACL, [])).toBe(false);
  });
});

describe('create modes and owners', () => {
  test('classify each create flag correctly', () => {
    const rows = Object.values(CreateMode).map((mode) => [
      mode,
      isSequentialMode(mode),
      isEphemeralMode(mode),
      isTtlMode(mode),
      isContainerMode(mode),
    ]);
    expect(rows).toEqual([
      [0, false, false, false, false],
      [1, false, true, false, false],
      [2, true, false, false, false],
      [3, true, true, false, false],
      [4, false, false, false, true],
      [5, false, false, true, false],
      [6, true, false, true, false],
    ]);
    expect([-1, 7, 1.5, 0, 6].map(isCreateMode)).toEqual([false, false, false, true, true]);
  });

  test('decode stored owners like EphemeralType', () => {
    expect(classifyEphemeralOwner(0n, true)).toBe('none');
    expect(classifyEphemeralOwner(CONTAINER_EPHEMERAL_OWNER, true)).toBe('container');
    for (const ttl of [1n, 60_000n, MAX_TTL_MS]) {
      expect(classifyEphemeralOwner(encodeTtlOwner(ttl), true)).toBe('ttl');
      expect(decodeTtlFromOwner(encodeTtlOwner(ttl))).toBe(ttl);
      expect(classifyEphemeralOwner(encodeTtlOwner(ttl), false)).toBe('session');
    }
    expect(classifyEphemeralOwner(0x0100_0011_3c83_0000n, true)).toBe('session');
    expect(BigInt.asUintN(64, encodeTtlOwner(MAX_TTL_MS))).toBe(0xff00_00ff_ffff_ffffn);
  });
});

describe('zxids and session ids', () => {
  test('split into epoch and counter', () => {
    expect([getZxidEpoch(0x5_0000_000cn), getZxidCounter(0x5_0000_000cn)]).toEqual([5, 12]);
    expect(makeZxid(5, 12)).toBe(0x5_0000_000cn);
    expect([getZxidEpoch(makeZxid(0xffff_ffff, 0xffff_ffff)), getZxidCounter(-1n)]).toEqual([0xffff_ffff, 0xffff_ffff]);
  });

  test("round-trip through the hex format of Apache's tools", () => {
    expect(formatHexId(0x1000_0113_c830_000n)).toBe('0x10000113c830000');
    expect(formatHexId(-1n)).toBe('0xffffffffffffffff');
    for (const id of [0n, 1n, -1n, 2n ** 63n - 1n, -(2n ** 63n)]) expect(parseHexId(formatHexId(id))).toBe(id);
    expect(parseHexId(' FF ')).toBe(255n);
    for (const invalid of ['', '0x', 'g', '0x11111111111111111']) expect(parseHexId(invalid)).toBeNull();
  });
});

describe('errors', () => {
  test('have the codes of KeeperException', () => {
    expect(ErrorCode).toMatchObject({
      SystemError: -1,
      RuntimeInconsistency: -2,
      MarshallingError: -5,
      Unimplemented: -6,
      BadArguments: -8,
      UnknownSession: -12,
      NoNode: -101,
      NoAuth: -102,
      BadVersion: -103,
      NoChildrenForEphemerals: -108,
      NodeExists: -110,
      NotEmpty: -111,
      SessionExpired: -112,
      InvalidAcl: -114,
      AuthFailed: -115,
      SessionMoved: -118,
      NotReadOnly: -119,
      NoWatcher: -121,
      ReconfigDisabled: -123,
      SessionClosedRequireSaslAuth: -124,
      QuotaExceeded: -125,
      ThrottledOp: -127,
    });
    expect(getErrorCodeName(-101)).toBe('NoNode');
    expect(getErrorCodeName(-999)).toBe('Error-999');
    expect(getServerErrorText(-999).text).toContain('-999');
    expect(Object.values(ErrorCode).every((code) => getServerErrorText(code).text.length > 5)).toBe(true);
  });

  test('report their kind and whether a retry is safe', () => {
    const errors = [
      new KeeperError(-101, '/a'),
      new UsageError('BadPath', 'x'),
      new WireError('x'),
      new ConnectionLostError('x', true),
      new ConnectionLostError('x', false),
      new CancelledError('x', true),
      new CancelledError(),
    ];
    expect(errors.map((error) => [error.category, error.code, error.retrySafe])).toEqual([
      ['server', 'NoNode', true],
      ['usage', 'BadPath', true],
      ['transient', 'Malformed', false],
      ['transient', 'ConnectionLoss', false],
      ['transient', 'ConnectionLoss', true],
      ['cancelled', 'Cancelled', false],
      ['cancelled', 'Cancelled', true],
    ]);
    expect(errors.every((error) => error instanceof ZooError && error instanceof Error)).toBe(true);
    expect(errors[0]?.message).toBe('znode does not exist (NoNode): /a');
  });
});

test("watch event types have Apache's names, with a fallback for unknown types", () => {
  expect([-1, 1, 2, 3, 4, 5, 6, 7, 99].map(getWatchEventName)).toEqual([
    'None',
    'NodeCreated',
    'NodeDeleted',
    'NodeDataChanged',
    'NodeChildrenChanged',
    'DataWatchRemoved',
    'ChildWatchRemoved',
    'PersistentWatchRemoved',
    'Event99',
  ]);
});
