/** Tests that records with random values decode to what was encoded. */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom, type Random } from '#core/base/random.ts';
import { WireError } from '#core/model/errors.ts';
import type { MultiOp, MultiReadOp, MultiResult } from '#core/wire/operations/multi.ts';
import { MultiReadRequest, MultiRequest, MultiResponse } from '#core/wire/operations/multi.ts';
import {
  boolCodec,
  bufferCodec,
  intCodec,
  longCodec,
  nullableUstringCodec,
  defineNullableVectorCodec,
  ustringCodec,
  ustringVectorCodec,
  defineVectorCodec,
  type JuteCodec,
} from '#core/wire/jute/codec.ts';
import { decodeJute, encodeJute } from '#core/wire/jute/encode.ts';
import { JuteWriter } from '#core/wire/jute/jute-writer.ts';
import { CreateRequest } from '#core/wire/operations/create.ts';
import { CreateTtlRequest } from '#core/wire/operations/create-ttl.ts';
import { GetAclResponse } from '#core/wire/operations/get-acl.ts';
import { GetChildren2Response } from '#core/wire/operations/get-children.ts';
import { GetDataResponse } from '#core/wire/operations/get-data.ts';
import { WhoAmIResponse } from '#core/wire/operations/queries.ts';
import { ReconfigRequest } from '#core/wire/operations/reconfig.ts';
import { SetWatches2Request } from '#core/wire/operations/watches.ts';
import { ConnectRequest, ConnectResponse } from '#core/wire/records/connect.ts';
import { AuthPacket, ReplyHeader, WatcherEvent } from '#core/wire/records/headers.ts';
import { AclRecord, STAT_BYTES, StatRecord } from '#core/wire/records/shared.ts';

class ValueGenerator {
  readonly #random: Random;
  constructor(seed: number) {
    this.#random = createSeededRandom(seed);
  }
  below = (bound: number): number => randomIntBelow(this.#random, bound);
  int = (): number => [0, 1, -1, 0x7fff_ffff, -0x8000_0000, this.#random.uint32() | 0][this.below(6)]!;
  long = (): bigint =>
    [
      0n,
      -1n,
      2n ** 63n - 1n,
      -(2n ** 63n),
      BigInt.asIntN(64, (BigInt(this.#random.uint32()) << 32n) | BigInt(this.#random.uint32())),
    ][this.below(5)]!;
  bool = (): boolean => this.below(2) === 0;
  text = (): string =>
    ['', '/', '/a/b', 'zażółć', '节点', '😀', 'x'.repeat(this.below(300)), '\u0000', '\ufeffb'][this.below(9)]!;
  bytes = (): Uint8Array => Uint8Array.from({ length: this.below(200) }, () => this.below(256));
  data = (): Uint8Array | null => (this.below(4) === 0 ? null : this.bytes());
  list = <T>(make: () => T): T[] => Array.from({ length: this.below(5) }, make);
  acl = () => ({ perms: this.int(), id: { scheme: this.text(), id: this.text() } });
  stat = () => ({
    czxid: this.long(),
    mzxid: this.long(),
    ctime: this.long(),
    mtime: this.long(),
    version: this.int(),
    cversion: this.int(),
    aversion: this.int(),
    ephemeralOwner: this.long(),
    dataLength: this.int(),
    numChildren: this.int(),
    pzxid: this.long(),
  });
  create = () => ({
    path: this.text(),
    data: this.data(),
    acl: this.below(5) === 0 ? null : this.list(this.acl),
    flags: this.int(),
  });
  op = (): MultiOp =>
    [
      () => ({ type: ([1, 15, 19] as const)[this.below(3)]!, request: this.create() }),
      () => ({ type: 21 as const, request: { ...this.create(), ttl: this.long() } }),
      () => ({ type: 2 as const, request: { path: this.text(), version: this.int() } }),
      () => ({ type: 5 as const, request: { path: this.text(), data: this.data(), version: this.int() } }),
      () => ({ type: 13 as const, request: { path: this.text(), version: this.int() } }),
    ][this.below(5)]!();
  result = (): MultiResult =>
    [
      () => ({ type: 1 as const, path: this.text() }),
      () => ({ type: 15 as const, path: this.text(), stat: this.stat() }),
      () => ({ type: ([2, 13] as const)[this.below(2)]! }),
      () => ({ type: 5 as const, stat: this.stat() }),
      () => ({ type: 4 as const, data: this.data(), stat: this.stat() }),
      () => ({ type: 8 as const, children: this.list(this.text) }),
      () => ({ type: -1 as const, err: this.int() }),
    ][this.below(7)]!();
}

/** Builds a test case, and makes the compiler check that the generated values match the codec's type. */
const createCase = <T>(name: string, codec: JuteCodec<T>, make: (m: ValueGenerator) => T) =>
  [name, codec as unknown as JuteCodec<unknown>, make] as const;

const cases = [
  createCase('int', intCodec, (m) => m.int()),
  createCase('long', longCodec, (m) => m.long()),
  createCase('boolean', boolCodec, (m) => m.bool()),
  createCase('buffer', bufferCodec, (m) => m.data()),
  createCase('ustring', ustringCodec, (m) => m.text()),
  createCase('ustring or null', nullableUstringCodec, (m) => (m.bool() ? null : m.text())),
  createCase('vector or null', defineNullableVectorCodec(ustringCodec), (m) => (m.bool() ? null : m.list(m.text))),
  createCase('Stat', StatRecord, (m) => m.stat()),
  createCase('ACL', AclRecord, (m) => m.acl()),
  createCase('ReplyHeader', ReplyHeader, (m) => ({ xid: m.int(), zxid: m.long(), err: m.int() })),
  createCase('WatcherEvent', WatcherEvent, (m) => ({ type: m.int(), state: m.int(), path: m.text() })),
  createCase('AuthPacket', AuthPacket, (m) => ({ type: m.int(), scheme: m.text(), auth: m.data() })),
  createCase('CreateRequest', CreateRequest, (m) => m.create()),
  createCase('CreateTTLRequest', CreateTtlRequest, (m) => ({ ...m.create(), ttl: m.long() })),
  createCase('GetDataResponse', GetDataResponse, (m) => ({ data: m.data(), stat: m.stat() })),
  createCase('GetChildren2Response', GetChildren2Response, (m) => ({ children: m.list(m.text), stat: m.stat() })),
  createCase('GetACLResponse', GetAclResponse, (m) => ({ acl: m.list(m.acl), stat: m.stat() })),
  createCase('WhoAmIResponse', WhoAmIResponse, (m) => ({
    clientInfo: m.list(() => ({ authScheme: m.text(), user: m.text() })),
  })),
  createCase('ReconfigRequest', ReconfigRequest, (m) => ({
    joiningServers: m.bool() ? null : m.text(),
    leavingServers: null,
    newMembers: m.bool() ? null : m.text(),
    curConfigId: m.long(),
  })),
  createCase('SetWatches2', SetWatches2Request, (m) => ({
    relativeZxid: m.long(),
    dataWatches: m.list(m.text),
    existWatches: m.list(m.text),
    childWatches: m.list(m.text),
    persistentWatches: m.list(m.text),
    persistentRecursiveWatches: m.list(m.text),
  })),
  createCase('ConnectRequest', ConnectRequest, (m) => ({
    protocolVersion: m.int(),
    lastZxidSeen: m.long(),
    timeoutMs: m.int(),
    sessionId: m.long(),
    password: m.data(),
    readOnly: m.below(3) === 0 ? null : m.bool(),
  })),
  createCase('ConnectResponse', ConnectResponse, (m) => ({
    protocolVersion: m.int(),
    timeoutMs: m.int(),
    sessionId: m.long(),
    password: m.bytes().subarray(0, 16),
    readOnly: m.below(3) === 0 ? null : m.bool(),
  })),
  createCase('multi', MultiRequest, (m) => m.list(m.op)),
  createCase('multiRead', MultiReadRequest, (m) =>
    m.list((): MultiReadOp => ({ type: m.bool() ? 4 : 8, request: { path: m.text(), watch: m.bool() } })),
  ),
  createCase('MultiResponse', MultiResponse, (m) => m.list(m.result)),
];

describe.each(cases)('the %s codec', (name, codec, make) => {
  test('round-trips random values', () => {
    const generator = new ValueGenerator(name.length);
    for (let i = 0; i < 300; i++) {
      const value = make(generator);
      const bytes = encodeJute(codec, value);
      expect(bytes.length).toBeGreaterThanOrEqual(codec.bytesMin);
      expect(decodeJute(codec, bytes)).toEqual(value);
    }
  });

  test('either decodes random bytes or throws WireError', () => {
    const generator = new ValueGenerator(name.length + 1_000);
    for (let i = 0; i < 2_000; i++) {
      const bytes = Uint8Array.from({ length: generator.below(60) }, () =>
        generator.below(3) === 0 ? generator.below(256) : 0,
      );
      try {
        decodeJute(codec, bytes);
      } catch (error) {
        if (!(error instanceof WireError)) throw error;
      }
    }
  });
});

describe('Jute', () => {
  test('decodes any non-zero byte as true', () => {
    expect([0, 1, 2, 255].map((byte) => decodeJute(boolCodec, new Uint8Array([byte])))).toEqual([
      false,
      true,
      true,
      true,
    ]);
  });

  test('rejects a count that exceeds the remaining bytes before it allocates memory', () => {
    expect(() =>
      decodeJute(defineNullableVectorCodec(ustringCodec), new Uint8Array([0x7f, 0xff, 0xff, 0xff, 0, 0, 0, 0])),
    ).toThrow(WireError);
    expect(() =>
      decodeJute(defineNullableVectorCodec(StatRecord), new Uint8Array([0, 0, 0, 2, ...new Uint8Array(STAT_BYTES)])),
    ).toThrow(WireError);
    expect(() => decodeJute(bufferCodec, new Uint8Array([0xff, 0xff, 0xff, 0xfe]))).toThrow('invalid buffer length -2');
  });

  test('rejects trailing bytes after a complete value', () => {
    expect(() => decodeJute(intCodec, new Uint8Array(5))).toThrow('1 unexpected bytes after int');
  });

  test('rejects null where a string is required', () => {
    expect(() => decodeJute(ustringCodec, new Uint8Array([255, 255, 255, 255]))).toThrow(WireError);
  });

  test('keeps no earlier data in a reused writer', () => {
    const writer = new JuteWriter(16);
    writer.raw(new Uint8Array(200_000).fill(1));
    writer.int(5);
    const first = writer.take();
    writer.ustring('é');
    writer.ustring('plain');
    writer.ustring(null);
    const second = writer.take();
    expect(first).toHaveLength(200_004);
    expect(Buffer.from(second).toString('hex')).toBe('00000002c3a900000005706c61696effffffff');
    writer.byte(1);
    writer.clear();
    expect(writer.take()).toHaveLength(0);
  });

  test('rejects operations that are not allowed in a multi', () => {
    expect(() =>
      encodeJute(MultiRequest, [{ type: 4, request: { path: '/', watch: false } } as unknown as MultiOp]),
    ).toThrow(WireError);
    expect(() =>
      decodeJute(MultiReadRequest, encodeJute(MultiRequest, [{ type: 2, request: { path: '/', version: 0 } }])),
    ).toThrow(WireError);
  });
});

test('batch decoding of names matches decoding one by one, also for long, invalid, null and truncated names', () => {
  const random = createSeededRandom(7);
  const outcome = (codec: JuteCodec<readonly string[]>, bytes: Uint8Array): unknown => {
    try {
      return decodeJute(codec, bytes);
    } catch (error) {
      return error;
    }
  };
  for (let n = 0; n < 300; n++) {
    const nonAsciiBytes = [0xc3, 0xa4, 0xe4, 0xf0, 0x9f, 0xff];
    const letter = (): number =>
      randomIntBelow(random, 1 + n * 5) === 0
        ? nonAsciiBytes[randomIntBelow(random, nonAsciiBytes.length)]!
        : randomIntBelow(random, 0x80);
    const name = (): Uint8Array | null =>
      randomIntBelow(random, 1_000) === 0
        ? null
        : Uint8Array.from({ length: randomIntBelow(random, n % 3 === 0 ? 150 : 20) }, letter);
    const encoded = encodeJute(
      defineVectorCodec(bufferCodec),
      Array.from({ length: randomIntBelow(random, 200) }, name),
    );
    for (const bytes of [encoded, encoded.subarray(0, randomIntBelow(random, encoded.length))])
      expect(outcome(ustringVectorCodec, bytes)).toEqual(outcome(defineVectorCodec(ustringCodec), bytes));
  }
});
