/** Bytes read and written in order. Must hold: nothing is read past the end or written past the limit; both throw ValueError. */

import { viewOf } from '../base/bytes.ts';
import { ValueError, wellFormed } from './value-error.ts';

/** The bytes of a magic number that is spelt as a string, one for each character. */
export const magicBytes = (text: string): Uint8Array => Uint8Array.from(text, (char) => char.charCodeAt(0));

/** Whether `magic` stands at this place. */
export const hasMagic = (bytes: Uint8Array, magic: Uint8Array, at = 0): boolean =>
  bytes[at] === magic[0] && magic.every((byte, index) => bytes[at + index] === byte);

/** Reads from the front. */
export class ByteInput {
  readonly bytes: Uint8Array;
  at: number;

  constructor(bytes: Uint8Array, at = 0) {
    this.bytes = bytes;
    this.at = at;
  }

  get left(): number {
    return this.bytes.length - this.at;
  }

  byte(): number {
    wellFormed(this.at < this.bytes.length);
    return this.bytes[this.at++] as number;
  }

  take(count: number): Uint8Array {
    wellFormed(count >= 0 && count <= this.left);
    return this.bytes.subarray(this.at, (this.at += count));
  }

  view(count: number): DataView {
    return viewOf(this.take(count));
  }

  /** Unsigned, the lowest byte first. */
  little(count: number): number {
    let value = 0;
    for (let index = 0; index < count; index++) value += this.byte() * 256 ** index;
    return value;
  }

  /** Unsigned, the highest byte first. */
  big(count: number): number {
    let value = 0;
    for (let index = 0; index < count; index++) value = value * 256 + this.byte();
    return value;
  }

  /** Seven bits a byte, the lowest first, up to 64. */
  varint(): bigint {
    for (let value = 0n, shift = 0n; ; shift += 7n) {
      const byte = this.byte();
      wellFormed(shift < 63n || byte <= 1);
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
  }

  /** Goes past `magic` if that comes next. */
  skips(magic: Uint8Array): boolean {
    const found = hasMagic(this.bytes, magic, this.at);
    if (found) this.at += magic.length;
    return found;
  }
}

/** Grows with what is written, never with what a header claims. */
export class ByteOutput {
  readonly #bytesMax: number;
  #bytes = new Uint8Array(64);
  length = 0;

  constructor(bytesMax = Infinity) {
    this.#bytesMax = bytesMax;
  }

  /** What has been written, not copied. */
  written(from = 0): Uint8Array {
    return this.#bytes.subarray(from, this.length);
  }

  /** @throws ValueError when so many more would pass the limit */
  admit(count: number): void {
    if (this.length + count > this.#bytesMax) throw new ValueError('tooLarge');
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

  little(value: number, count: number): this {
    for (let index = 0; index < count; index++) this.byte(Math.floor(value / 256 ** index));
    return this;
  }

  big(value: number, count: number): this {
    for (let index = count - 1; index >= 0; index--) this.byte(Math.floor(value / 256 ** index));
    return this;
  }

  /** Writes again what stands `distance` back. It may overlap itself, which is how runs are coded. */
  repeat(distance: number, count: number): void {
    wellFormed(distance > 0 && distance <= this.length);
    this.#grow(count);
    const bytes = this.#bytes;
    const end = this.length + count;
    for (let at = this.length; at < end; at++) bytes[at] = bytes[at - distance] as number;
    this.length = end;
  }

  #grow(count: number): void {
    this.admit(count);
    if (this.length + count <= this.#bytes.length) return;
    const larger = new Uint8Array(Math.min(this.#bytesMax, Math.max(this.length + count, 2 * this.#bytes.length)));
    larger.set(this.#bytes);
    this.#bytes = larger;
  }
}

/** The bytes in pieces of `size`, the last one shorter. */
export function* piecesOf(bytes: Uint8Array, size: number): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}
