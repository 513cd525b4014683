/**
 * Tests the codecs on frames captured from real servers. Each frame must decode, encode to the same bytes, fail when
 * truncated, and decode from chunks of any size.
 */

import { describe, expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { WireError } from '#core/model/errors.ts';
import { encodeFrame, FrameDecoder, createRawFramePart } from '#core/wire/framing.ts';
import {
  getFrameBytes,
  getFrameCodecs,
  loadCapturedFrames,
  decodeRecords,
  encodeRecords,
  type CapturedFrame,
} from './vectors.ts';

const vectors = loadCapturedFrames();
const key = (vector: CapturedFrame): string => `${vector.file}: ${vector.name}`;

test('the captured vectors cover every direction', () => {
  expect(vectors.length).toBeGreaterThan(500);
  expect(new Set(vectors.map((vector) => vector.direction)).size).toBe(5);
});

/**
 * The captured requests that cannot be decoded. Some are deliberately malformed. The others use a server-internal
 * opcode, for which there is no codec.
 */
const UNREADABLE = [
  'forbidden.json: deleteContainer sent by a client request',
  'forbidden.json: multiRead: MarshallingError request',
  'forbidden.json: getData: MarshallingError request',
  'handmade.json: create: MarshallingError request',
];
const readable = vectors.filter((vector) => !UNREADABLE.includes(key(vector)));

test('the known unreadable vectors exist, and the malformed ones throw WireError', () => {
  const unreadable = vectors.filter((vector) => UNREADABLE.includes(key(vector)));
  expect(unreadable.map(key).sort()).toEqual([...UNREADABLE].sort());
  for (const vector of unreadable.filter((candidate) => candidate.opcode !== 20)) {
    expect(() => decodeRecords(getFrameCodecs(vector), getFrameBytes(vector)), key(vector)).toThrow(WireError);
  }
});

describe.each([...new Set(readable.map((vector) => vector.file))])('the vectors in %s', (file) => {
  const fileVectors = readable.filter((vector) => vector.file === file);

  test('decode completely, and encode to the same bytes', () => {
    for (const vector of fileVectors) {
      const codecs = getFrameCodecs(vector);
      const { values, left } = decodeRecords(codecs, getFrameBytes(vector));
      expect(left, key(vector)).toBe(0);
      expect(Buffer.from(encodeRecords(codecs, values)).toString('hex'), key(vector)).toBe(vector.hex);
      if (vector.direction === 'response' || vector.direction === 'notification') {
        expect(values[0], key(vector)).toEqual({
          xid: vector.xid ?? -1,
          zxid: BigInt(vector.zxid ?? '-1'),
          err: vector.err ?? 0,
        });
      }
      if (vector.direction === 'request')
        expect(values[0], key(vector)).toEqual({ xid: vector.xid, type: vector.opcode });
    }
  });

  test('throw WireError when truncated at any byte, unless only an optional field is missing', { tags: 'slow' }, () => {
    for (const vector of fileVectors) {
      const bytes = getFrameBytes(vector);
      const codecs = getFrameCodecs(vector);
      const hasOptional =
        vector.direction.startsWith('connect') &&
        (decodeRecords(codecs, bytes).values[0] as { readOnly: unknown }).readOnly !== null;
      for (let length = 0; length < bytes.length; length++) {
        const read = (): unknown => decodeRecords(codecs, bytes.subarray(0, length));
        // A truncated frame is valid only if it lacks just the final readOnly byte, because old clients and servers do
        // not send that byte.
        const optional = hasOptional && length === bytes.length - 1;
        if (optional) expect(read, key(vector)).not.toThrow();
        else expect(read, `${key(vector)} at ${length}`).toThrow(WireError);
      }
    }
  });

  test('pass through the frame decoder in one chunk, byte by byte, and in random chunks', () => {
    const payloads = fileVectors.map(getFrameBytes);
    const stream = new Uint8Array(Buffer.concat(payloads.map((payload) => encodeFrame(createRawFramePart(payload)))));
    const random = createSeededRandom(5);
    for (const size of [() => stream.length, () => 1, () => 1 + randomIntBelow(random, 70)]) {
      const decoder = new FrameDecoder();
      const out: string[] = [];
      for (let at = 0; at < stream.length;) {
        const end = at + size();
        decoder.push(stream.subarray(at, end), (payload) => out.push(Buffer.from(payload).toString('hex')));
        at = end;
      }
      expect(out).toEqual(fileVectors.map((vector) => vector.hex));
    }
  });
});

test('a randomly corrupted frame either decodes or throws WireError', () => {
  const random = createSeededRandom(6);
  let rejected = 0;
  for (let round = 0; round < 40_000; round++) {
    const vector = readable[randomIntBelow(random, readable.length)]!;
    const bytes = getFrameBytes(vector);
    if (bytes.length === 0) continue;
    for (let i = 0; i <= randomIntBelow(random, 3); i++) {
      const at = randomIntBelow(random, bytes.length);
      bytes[at] = [0, 0xff, 0x7f, 0x80, randomIntBelow(random, 256)][randomIntBelow(random, 5)]!;
    }
    try {
      decodeRecords(getFrameCodecs(vector), bytes);
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      rejected++;
    }
  }
  expect(rejected).toBeGreaterThan(1_000);
});
