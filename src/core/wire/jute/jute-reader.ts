/** Bytes to values in Jute's encoding (BinaryInputArchive). Every length is checked before it is believed. */

import { decodeUtf8 } from '../../base/text.ts';
import { WireError } from '../../model/errors.ts';

/** The bytes end before the value does. Where they are a part of a stream, that is no fault: more may come. */
export class TruncatedError extends WireError {
  /** The value is not whole before at least so many more bytes are there. */
  readonly missing: number;

  constructor(message: string, missing: number) {
    super(message);
    this.missing = missing;
  }
}

const longView = new DataView(new ArrayBuffer(8));

/** Texts of a vector are decoded so many bytes at a time. One that is kept may keep its whole run in memory. */
const RUN_BYTES = 1_024;
/** Up to here, the four bytes of a length are ASCII themselves. */
const ASCII_MAX = 0x7f;

/** Making a DataView for each reader would cost more than most records take to read. */
const intAt = (bytes: Uint8Array, at: number): number =>
  ((bytes[at] as number) << 24) |
  ((bytes[at + 1] as number) << 16) |
  ((bytes[at + 2] as number) << 8) |
  (bytes[at + 3] as number);

export class JuteReader {
  readonly #bytes: Uint8Array;
  #at: number;

  constructor(bytes: Uint8Array, offset = 0) {
    this.#bytes = bytes;
    this.#at = offset;
  }

  /** Where the next value begins. */
  get offset(): number {
    return this.#at;
  }

  get remaining(): number {
    return this.#bytes.length - this.#at;
  }

  /** @throws TruncatedError when fewer bytes are left than the value needs; so do all readers below */
  byte(): number {
    return ((this.#bytes[this.#take(1, 'byte')] as number) << 24) >> 24;
  }

  /** Any byte but zero is true, as Java reads it. */
  bool(): boolean {
    return this.#bytes[this.#take(1, 'boolean')] !== 0;
  }

  int(): number {
    return intAt(this.#bytes, this.#take(4, 'int'));
  }

  long(): bigint {
    const at = this.#take(8, 'long');
    longView.setInt32(0, intAt(this.#bytes, at));
    longView.setInt32(4, intAt(this.#bytes, at + 4));
    return longView.getBigInt64(0);
  }

  /** A view of the bytes, not a copy; null for length -1. */
  buffer(): Uint8Array | null {
    const length = this.int();
    if (length === -1) return null;
    if (length < 0) throw new WireError(`a buffer of ${length} bytes at offset ${this.#at - 4}`);
    const start = this.#take(length, 'buffer');
    return this.#bytes.subarray(start, start + length);
  }

  ustring(): string | null {
    const length = this.int();
    if (length === -1) return null;
    if (length < 0) throw new WireError(`a string of ${length} bytes at offset ${this.#at - 4}`);
    const start = this.#take(length, 'string');
    return decodeUtf8(this.#bytes, start, start + length);
  }

  /**
   * Reads a run of short texts that stand one behind the other. They are decoded in one go, lengths and all, and cut
   * apart: several times as quick as one by one.
   *
   * @param into filled from the index `from` on, at most to its end
   * @returns the index behind the last; `from` where the next text is long, null or cut off, and so is for `ustring`
   */
  shortUstrings(into: string[], from: number): number {
    const bytes = this.#bytes;
    const start = this.#at;
    const limit = Math.min(bytes.length, start + RUN_BYTES);
    let end = start;
    let behind = from;
    for (; behind < into.length && end + 4 <= limit; behind++) {
      const length = intAt(bytes, end);
      if (length < 0 || length > ASCII_MAX || end + 4 + length > limit) break;
      end += 4 + length;
    }
    const run = decodeUtf8(bytes, start, end);
    // Only where each byte has become one character do the texts stand where their bytes did.
    const aligned = run.length === end - start;
    for (let i = from, at = start; i < behind; i++) {
      const first = at + 4;
      at = first + (bytes[at + 3] as number);
      into[i] = aligned ? run.slice(first - start, at - start) : decodeUtf8(bytes, first, at);
    }
    this.#at = end;
    return behind;
  }

  /**
   * The number of elements of a vector; null for -1. A count that the bytes left cannot hold is refused
   * before anything is made for it.
   *
   * @param elementBytesMin the fewest bytes that one element takes
   */
  count(elementBytesMin = 1): number | null {
    const count = this.int();
    if (count === -1) return null;
    const missing = count * elementBytesMin - this.remaining;
    if (count < 0) throw new WireError(`a vector of ${count} elements`);
    if (missing > 0)
      throw new TruncatedError(`a vector of ${count} elements with ${this.remaining} bytes left`, missing);
    return count;
  }

  /** The next bytes as they are: a view, not a copy. */
  raw(length: number): Uint8Array {
    const start = this.#take(length, 'bytes');
    return this.#bytes.subarray(start, start + length);
  }

  /** Everything that is left: a view, not a copy. */
  rest(): Uint8Array {
    return this.raw(this.remaining);
  }

  /** Passes over bytes. */
  skip(length: number): void {
    this.#take(length, 'bytes');
  }

  /** A copy of what was read since `start`, an earlier `offset`. */
  copyFrom(start: number): Uint8Array {
    return this.#bytes.slice(start, this.#at);
  }

  #take(length: number, what: string): number {
    const start = this.#at;
    const missing = start + length - this.#bytes.length;
    if (missing > 0)
      throw new TruncatedError(
        `truncated: ${what} of ${length} bytes at offset ${start} of ${this.#bytes.length}`,
        missing,
      );
    this.#at = start + length;
    return start;
  }
}
