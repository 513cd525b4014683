/** Zstandard's streams of bits: written from the front, closed by a 1, and read from the end. */

import type { ByteOutput } from '../../byte-streams.ts';
import { wellFormed } from '../../value-error.ts';

/** The place of the highest bit that is set. */
export const highBit = (value: number): number => 31 - Math.clz32(value);

/** Up to 24 bits from the bit `at` on; zeros outside the bytes. */
export function bitsAt(bytes: Uint8Array, at: number, count: number): number {
  if (at < 0) return at + count <= 0 ? 0 : bitsAt(bytes, 0, at + count) << -at;
  const first = at >> 3;
  const word =
    (bytes[first] ?? 0) |
    ((bytes[first + 1] ?? 0) << 8) |
    ((bytes[first + 2] ?? 0) << 16) |
    ((bytes[first + 3] ?? 0) << 24);
  return (word >>> (at & 7)) & ((1 << count) - 1);
}

/** Reads from the end. */
export class BitInput {
  readonly #bytes: Uint8Array;
  /** Below zero when more was read than there is. */
  left: number;

  constructor(bytes: Uint8Array) {
    const last = bytes.at(-1) ?? 0;
    wellFormed(last !== 0);
    this.#bytes = bytes;
    this.left = 8 * (bytes.length - 1) + highBit(last);
  }

  peek(count: number): number {
    return bitsAt(this.#bytes, this.left - count, count);
  }

  read(count: number): number {
    if (count > 24) return this.read(count - 16) * 0x10000 + this.read(16);
    return bitsAt(this.#bytes, (this.left -= count), count);
  }
}

/** Writes up to 24 bits at a time. */
export class BitOutput {
  readonly #out: ByteOutput;
  #bits = 0;
  #count = 0;

  constructor(out: ByteOutput) {
    this.#out = out;
  }

  write(value: number, count: number): void {
    this.#bits |= value << this.#count;
    for (this.#count += count; this.#count >= 8; this.#count -= 8) {
      this.#out.byte(this.#bits);
      this.#bits >>>= 8;
    }
  }

  /** Fills the last byte with zeros. */
  flush(): void {
    this.write(0, (8 - this.#count) % 8);
  }

  /** Ends a stream that is read from its end. */
  close(): void {
    this.write(1, 1);
    this.flush();
  }
}
