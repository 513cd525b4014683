import { describe, expect, test, vi } from 'vitest';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { WireError } from '#core/model/errors.ts';
import {
  encodeFrame,
  FrameDecoder,
  DEFAULT_JUTE_MAX_BUFFER,
  toFramePart,
  createRawFramePart,
} from '#core/wire/framing.ts';
import { intCodec } from '#core/wire/jute/codec.ts';

const frame = (payload: Uint8Array): Uint8Array => encodeFrame(createRawFramePart(payload));
const concat = (parts: readonly Uint8Array[]): Uint8Array => new Uint8Array(Buffer.concat(parts));

function decodeAll(chunks: Iterable<Uint8Array>, limit?: number): Uint8Array[] {
  const decoder = limit === undefined ? new FrameDecoder() : new FrameDecoder(limit);
  const out: Uint8Array[] = [];
  for (const chunk of chunks) {
    decoder.push(chunk, (payload) => out.push(payload.slice()));
    // The socket may reuse its buffer, so the decoder must not keep a reference to it.
    chunk.fill(0xee);
  }
  expect(decoder.pendingBytes).toBe(0);
  return out;
}

describe('framing', () => {
  test('decodes any payloads, including empty ones, from chunks of any size', () => {
    const random = createSeededRandom(4);
    for (let round = 0; round < 300; round++) {
      const payloads = Array.from({ length: 1 + randomIntBelow(random, 6) }, () =>
        Uint8Array.from({ length: randomIntBelow(random, 3) === 0 ? 0 : randomIntBelow(random, 300) }, () =>
          randomIntBelow(random, 256),
        ),
      );
      const bytes = concat(payloads.map(frame));
      const chunks: Uint8Array[] = [];
      for (let at = 0; at < bytes.length;) {
        const size = 1 + randomIntBelow(random, 1 + randomIntBelow(random, 200));
        // Use Buffers in every second round, as Node's sockets do. Unlike a Uint8Array, a Buffer does not copy in
        // slice().
        chunks.push(round % 2 === 0 ? bytes.slice(at, at + size) : Buffer.from(bytes.slice(at, at + size)));
        at += size;
      }
      expect(decodeAll(chunks)).toEqual(payloads);
    }
  });

  test('decodes the same payloads byte by byte and from one chunk', () => {
    const payloads = [
      new Uint8Array(0),
      new Uint8Array([1]),
      new Uint8Array(0),
      new Uint8Array(70).fill(9),
      new Uint8Array(0),
    ];
    const bytes = concat(payloads.map(frame));
    expect(decodeAll([...bytes].map((byte) => new Uint8Array([byte])))).toEqual(payloads);
    expect(decodeAll([bytes.slice()])).toEqual(payloads);
  });

  test('emits an empty frame as soon as its header is complete', () => {
    const decoder = new FrameDecoder();
    const seen: number[] = [];
    decoder.push(new Uint8Array(4), (payload) => seen.push(payload.length));
    expect(seen).toEqual([0]);
  });

  test('decodes a large frame from many small chunks in linear time', () => {
    const payload = new Uint8Array(4_000_000).map((_, i) => i);
    const bytes = frame(payload);
    const decoder = new FrameDecoder();
    const seen: Uint8Array[] = [];
    const start = performance.now();
    for (let at = 0; at < bytes.length; at += 97)
      decoder.push(bytes.subarray(at, at + 97), (decoded) => seen.push(decoded));
    expect(performance.now() - start).toBeLessThan(2_000);
    expect(seen).toHaveLength(1);
    expect(Buffer.compare(seen[0]!, payload)).toBe(0);
  });

  test('does not allocate memory for a declared length before the bytes arrive', () => {
    const decoder = new FrameDecoder();
    const before = process.memoryUsage().arrayBuffers;
    decoder.push(new Uint8Array([0x7f, 0xff, 0xff, 0xff, 1, 2, 3]), () => undefined);
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(1_000_000);
    expect(decoder.pendingBytes).toBe(7);
  });

  test('copies little of a large frame again while its buffer grows', () => {
    const bytes = frame(new Uint8Array(9_000_000).fill(7, -1));
    const decoder = new FrameDecoder();
    const lastBytes: unknown[] = [];
    const set = vi.spyOn(Uint8Array.prototype, 'set');
    for (let at = 0; at < bytes.length; at += 65_536)
      decoder.push(bytes.subarray(at, at + 65_536), (payload) => lastBytes.push(payload.at(-1)));
    const copiedBytes = set.mock.calls.reduce((sum, [source]) => sum + source.length, 0);
    set.mockRestore();
    expect(lastBytes).toEqual([7]);
    expect(copiedBytes).toBeLessThan(1.5 * bytes.length);
  });

  test('rejects negative lengths and lengths above the limit, but accepts the limit itself', () => {
    const limit = DEFAULT_JUTE_MAX_BUFFER;
    expect(limit).toBe(1_048_575);
    expect(decodeAll([frame(new Uint8Array(limit))], limit)[0]).toHaveLength(limit);
    const push = (header: number[]) => () => new FrameDecoder(limit).push(new Uint8Array(header), () => undefined);
    expect(push([0x00, 0x10, 0x00, 0x00])).toThrow(WireError);
    expect(push([0xff, 0xff, 0xff, 0xff])).toThrow('packet length -1 is out of range');
    expect(push([0x80, 0, 0, 0])).toThrow(WireError);
    expect(push([0x00, 0x0f, 0xff, 0xff])).not.toThrow();
  });

  test('applies a new limit from the next header on, even within a chunk', () => {
    const decoder = new FrameDecoder(10);
    const seen: number[] = [];
    decoder.push(concat([frame(new Uint8Array(5)), frame(new Uint8Array(50))]), (payload) => {
      seen.push(payload.length);
      decoder.limit = 100;
    });
    expect(seen).toEqual([5, 50]);
  });

  test('encodes a frame as its length followed by its parts', () => {
    expect(encodeFrame(toFramePart(intCodec, 7), createRawFramePart(new Uint8Array([1])))).toEqual(
      new Uint8Array([0, 0, 0, 5, 0, 0, 0, 7, 1]),
    );
    expect(encodeFrame()).toEqual(new Uint8Array(4));
  });
});
