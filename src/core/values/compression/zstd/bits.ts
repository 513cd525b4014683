/** Implements Zstandard's bit streams, which are written forwards, terminated by a 1 bit, and read backwards. */

import type { GrowableByteWriter } from '../../byte-streams.ts';
import { assertWellFormed } from '../../value-error.ts';

/** Returns the zero-based index of the highest set bit. */
export const highestSetBit = (value: number): number => 31 - Math.clz32(value);

/** Reads up to 24 bits, starting at bit offset `at`. Bits outside the array are zero. */
export function readBitsAt(bytes: Uint8Array, at: number, count: number): number {
  if (at < 0) return at + count <= 0 ? 0 : readBitsAt(bytes, 0, at + count) << -at;
  const first = at >> 3;
  const word =
    (bytes[first] ?? 0) |
    ((bytes[first + 1] ?? 0) << 8) |
    ((bytes[first + 2] ?? 0) << 16) |
    ((bytes[first + 3] ?? 0) << 24);
  return (word >>> (at & 7)) & ((1 << count) - 1);
}

/** Reads a bit stream from its end to its start. */
export class BackwardBitReader {
  readonly #bytes: Uint8Array;
  /** The number of unread bits. It is negative after reading past the start. */
  left: number;

  constructor(bytes: Uint8Array) {
    const last = bytes.at(-1) ?? 0;
    assertWellFormed(last !== 0);
    this.#bytes = bytes;
    this.left = 8 * (bytes.length - 1) + highestSetBit(last);
  }

  peek(count: number): number {
    return readBitsAt(this.#bytes, this.left - count, count);
  }

  read(count: number): number {
    if (count > 24) return this.read(count - 16) * 0x10000 + this.read(16);
    return readBitsAt(this.#bytes, (this.left -= count), count);
  }
}

/** Writes up to 24 bits at a time. */
export class BitWriter {
  readonly #out: GrowableByteWriter;
  #bits = 0;
  #count = 0;

  constructor(out: GrowableByteWriter) {
    this.#out = out;
  }

  write(value: number, count: number): void {
    this.#bits |= value << this.#count;
    for (this.#count += count; this.#count >= 8; this.#count -= 8) {
      this.#out.byte(this.#bits);
      this.#bits >>>= 8;
    }
  }

  /** Pads the last byte with zeros. */
  flush(): void {
    this.write(0, (8 - this.#count) % 8);
  }

  /**
   * Writes the end marker, which is a single 1 bit, and pads the last byte. A reader that reads backwards needs the
   * marker to find where the data ends.
   */
  close(): void {
    this.write(1, 1);
    this.flush();
  }
}
