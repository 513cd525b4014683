/** Sequential readers and writers for bytes. Reading past the end or writing past the limit throws ValueError. */

import { toDataView } from '../base/bytes.ts';
import { ValueError, assertWellFormed } from './value-error.ts';

/** Converts a magic number from a string to bytes, one byte per character. */
export const magicStringToBytes = (text: string): Uint8Array => Uint8Array.from(text, (char) => char.charCodeAt(0));

/** Whether `bytes` contains `magic` at the given offset. */
export const hasMagicBytes = (bytes: Uint8Array, magic: Uint8Array, at = 0): boolean =>
  bytes[at] === magic[0] && magic.every((byte, index) => bytes[at + index] === byte);

/** Reads a byte array sequentially. */
export class SequentialByteReader {
  readonly bytes: Uint8Array;
  at: number;

  constructor(bytes: Uint8Array, at = 0) {
    this.bytes = bytes;
    this.at = at;
  }

  get remaining(): number {
    return this.bytes.length - this.at;
  }

  byte(): number {
    assertWellFormed(this.at < this.bytes.length);
    return this.bytes[this.at++] as number;
  }

  take(count: number): Uint8Array {
    assertWellFormed(count >= 0 && count <= this.remaining);
    return this.bytes.subarray(this.at, (this.at += count));
  }

  view(count: number): DataView {
    return toDataView(this.take(count));
  }

  /** Reads an unsigned little-endian integer of `count` bytes. */
  readUintLE(count: number): number {
    let value = 0;
    for (let index = 0; index < count; index++) value += this.byte() * 256 ** index;
    return value;
  }

  /** Reads an unsigned big-endian integer of `count` bytes. */
  readUintBE(count: number): number {
    let value = 0;
    for (let index = 0; index < count; index++) value = value * 256 + this.byte();
    return value;
  }

  /** Reads an unsigned LEB128 varint of up to 64 bits. */
  varint(): bigint {
    for (let value = 0n, shift = 0n; ; shift += 7n) {
      const byte = this.byte();
      assertWellFormed(shift < 63n || byte <= 1);
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
  }

  /** Consumes `magic` if it comes next, and returns whether it did. */
  skipMagic(magic: Uint8Array): boolean {
    const found = hasMagicBytes(this.bytes, magic, this.at);
    if (found) this.at += magic.length;
    return found;
  }
}

/**
 * An output buffer that grows as bytes are written. It never allocates memory in advance for a size that is declared in
 * the input, because that size may be wrong.
 */
export class GrowableByteWriter {
  readonly #maxBytes: number;
  #bytes = new Uint8Array(64);
  length = 0;

  constructor(maxBytes = Infinity) {
    this.#maxBytes = maxBytes;
  }

  /** Returns a view of the written bytes, without copying. */
  written(from = 0): Uint8Array {
    return this.#bytes.subarray(from, this.length);
  }

  /** @throws ValueError if `count` more bytes would exceed the limit. */
  checkCapacity(count: number): void {
    if (this.length + count > this.#maxBytes) throw new ValueError('tooLarge');
  }

  byte(value: number): this {
    this.#grow(1);
    this.#bytes[this.length++] = value;
    return this;
  }

  put(bytes: Uint8Array): this {
    this.#grow(bytes.length);
    this.#bytes.set(bytes, this.length);
    this.length += bytes.length;
    return this;
  }

  writeUintLE(value: number, count: number): this {
    for (let index = 0; index < count; index++) this.byte(Math.floor(value / 256 ** index));
    return this;
  }

  writeUintBE(value: number, count: number): this {
    for (let index = count - 1; index >= 0; index--) this.byte(Math.floor(value / 256 ** index));
    return this;
  }

  /** Copies `count` bytes from `distance` bytes back. The ranges may overlap, which is how LZ77 formats encode runs. */
  copyBackReference(distance: number, count: number): void {
    assertWellFormed(distance > 0 && distance <= this.length);
    this.#grow(count);
    const bytes = this.#bytes;
    const end = this.length + count;
    for (let at = this.length; at < end; at++) bytes[at] = bytes[at - distance] as number;
    this.length = end;
  }

  #grow(count: number): void {
    this.checkCapacity(count);
    if (this.length + count <= this.#bytes.length) return;
    const larger = new Uint8Array(Math.min(this.#maxBytes, Math.max(this.length + count, 2 * this.#bytes.length)));
    larger.set(this.#bytes);
    this.#bytes = larger;
  }
}

/** Splits bytes into chunks of `size`. The last chunk may be shorter. */
export function* splitIntoChunks(bytes: Uint8Array, size: number): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}
