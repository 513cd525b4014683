/** Decodes Jute's binary format (BinaryInputArchive). Every length is validated before it is used. */

import { decodeUtf8 } from '../../base/utf8.ts';
import { WireError } from '../../model/errors.ts';

/**
 * Thrown when the input ends in the middle of a value. When reading from a stream, this only means that more data is
 * needed.
 */
export class TruncatedError extends WireError {
  /** The minimum number of additional bytes that the value needs. */
  readonly missing: number;

  constructor(message: string, missing: number) {
    super(message);
    this.missing = missing;
  }
}

const longView = new DataView(new ArrayBuffer(8));

/**
 * The maximum number of bytes that `shortUstrings` decodes in one call. The resulting strings are slices of one decoded
 * text, and a single slice can keep that whole text in memory.
 */
const RUN_BYTES = 1_024;
/**
 * The maximum byte length of the strings that `shortUstrings` handles. Up to this length, the four bytes of a string's
 * length prefix are valid ASCII, so they can be decoded together with the text.
 */
const MAX_ASCII = 0x7f;

/** Reads a big-endian int without a DataView, because creating one costs more than decoding most records. */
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

  /** The offset of the next value. */
  get offset(): number {
    return this.#at;
  }

  get remaining(): number {
    return this.#bytes.length - this.#at;
  }

  /** @throws TruncatedError if not enough bytes are left. The same applies to all other read methods. */
  byte(): number {
    return ((this.#bytes[this.#advance(1, 'byte')] as number) << 24) >> 24;
  }

  /** Reads a boolean. As in Java, any non-zero byte is true. */
  bool(): boolean {
    return this.#bytes[this.#advance(1, 'boolean')] !== 0;
  }

  int(): number {
    return intAt(this.#bytes, this.#advance(4, 'int'));
  }

  long(): bigint {
    const at = this.#advance(8, 'long');
    longView.setInt32(0, intAt(this.#bytes, at));
    longView.setInt32(4, intAt(this.#bytes, at + 4));
    return longView.getBigInt64(0);
  }

  /** Returns a view of the bytes without copying them, or null for length -1. */
  buffer(): Uint8Array | null {
    const length = this.int();
    if (length === -1) return null;
    if (length < 0) throw new WireError(`invalid buffer length ${length} at offset ${this.#at - 4}`);
    const start = this.#advance(length, 'buffer');
    return this.#bytes.subarray(start, start + length);
  }

  ustring(): string | null {
    const length = this.int();
    if (length === -1) return null;
    if (length < 0) throw new WireError(`invalid string length ${length} at offset ${this.#at - 4}`);
    const start = this.#advance(length, 'string');
    return decodeUtf8(this.#bytes, start, start + length);
  }

  /**
   * Reads a run of consecutive short strings. It decodes the whole run at once, including the length prefixes, and then
   * slices it, which is several times faster than decoding each string.
   *
   * @param into The array to fill, starting at index `from`.
   * @returns The index after the last string read. It equals `from` if the next string is long, null or truncated and
   *   must be read with `ustring`.
   */
  shortUstrings(into: string[], from: number): number {
    const bytes = this.#bytes;
    const start = this.#at;
    const limit = Math.min(bytes.length, start + RUN_BYTES);
    let end = start;
    let nextIndex = from;
    for (; nextIndex < into.length && end + 4 <= limit; nextIndex++) {
      const length = intAt(bytes, end);
      if (length < 0 || length > MAX_ASCII || end + 4 + length > limit) break;
      end += 4 + length;
    }
    const run = decodeUtf8(bytes, start, end);
    // All strings were decoded together as `run`. Byte offsets can be used to slice `run` only if each byte became
    // exactly one character.
    const aligned = run.length === end - start;
    for (let i = from, at = start; i < nextIndex; i++) {
      const first = at + 4;
      at = first + (bytes[at + 3] as number);
      into[i] = aligned ? run.slice(first - start, at - start) : decodeUtf8(bytes, first, at);
    }
    this.#at = end;
    return nextIndex;
  }

  /**
   * Reads a vector's element count, or null for -1. A count that cannot fit in the remaining bytes is rejected before
   * anything is allocated.
   *
   * @param minElementBytes The minimum encoded size of one element.
   */
  count(minElementBytes = 1): number | null {
    const count = this.int();
    if (count === -1) return null;
    const missing = count * minElementBytes - this.remaining;
    if (count < 0) throw new WireError(`invalid vector length ${count}`);
    if (missing > 0)
      throw new TruncatedError(
        `a vector of ${count} elements does not fit in the remaining ${this.remaining} bytes`,
        missing,
      );
    return count;
  }

  /** Returns a view of the next `length` bytes without copying them. */
  raw(length: number): Uint8Array {
    const start = this.#advance(length, 'bytes');
    return this.#bytes.subarray(start, start + length);
  }

  /** Returns a view of all remaining bytes without copying them. */
  rest(): Uint8Array {
    return this.raw(this.remaining);
  }

  skip(length: number): void {
    this.#advance(length, 'bytes');
  }

  /** Returns a copy of the bytes that have been read since the offset `start`. */
  copyFrom(start: number): Uint8Array {
    return this.#bytes.slice(start, this.#at);
  }

  #advance(length: number, typeName: string): number {
    const start = this.#at;
    const missing = start + length - this.#bytes.length;
    if (missing > 0)
      throw new TruncatedError(
        `truncated record: cannot read ${typeName} of ${length} bytes at offset ${start} of ${this.#bytes.length}`,
        missing,
      );
    this.#at = start + length;
    return start;
  }
}
