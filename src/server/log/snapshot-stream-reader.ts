/**
 * Decodes values incrementally from the uncompressed bytes of a snapshot. It buffers only unread bytes, and maintains
 * the checksum of all bytes that have been read.
 */

import { adler32 } from '../../core/base/checksum.ts';
import { concatBytes, EMPTY_BYTES } from '../../core/base/bytes.ts';
import { WireError } from '../../core/model/errors.ts';
import { JuteReader, TruncatedError } from '../../core/wire/jute/jute-reader.ts';
import type { ByteChunks } from './stream-codec.ts';

/** Signals that the buffer does not hold the whole value yet. Call `fill` and try again. */
export const NEED_MORE_DATA = Symbol('more');

/** No single value in a snapshot is larger than this, regardless of jute.maxbuffer. */
const MAX_VALUE_BYTES = 512 * 1024 * 1024;

export class SnapshotStreamReader {
  readonly #chunks: AsyncIterator<Uint8Array> | Iterator<Uint8Array>;
  #window: Uint8Array = EMPTY_BYTES;
  #reader = new JuteReader(EMPTY_BYTES);
  /** The offset in the stream at which the current buffer (`#window`) starts. */
  #windowStart = 0;
  /** The offset in the current buffer (`#window`) up to which the checksum has been computed. */
  #summed = 0;
  #adler = 1;
  /** The minimum number of additional bytes that the last failed read needs. */
  #missing = 1;
  #ended = false;

  constructor(chunks: ByteChunks) {
    this.#chunks = Symbol.asyncIterator in chunks ? chunks[Symbol.asyncIterator]() : chunks[Symbol.iterator]();
  }

  /** The offset of the next value in the uncompressed stream. */
  get offset(): number {
    return this.#windowStart + this.#reader.offset;
  }

  /** The number of buffered bytes that have not been read yet. */
  get remaining(): number {
    return this.#reader.remaining;
  }

  /** The Adler-32 checksum of all bytes that have been read. */
  get adler(): number {
    this.#adler = adler32(this.#window.subarray(this.#summed, this.#reader.offset), this.#adler);
    this.#summed = this.#reader.offset;
    return this.#adler;
  }

  /**
   * Reads a value if it is completely buffered. Byte views in the result are valid until the next `fill`.
   *
   * @throws WireError if the value is malformed or the stream ends inside it.
   */
  tryRead<T>(read: (reader: JuteReader) => T): T | typeof NEED_MORE_DATA {
    const start = this.#reader.offset;
    try {
      return read(this.#reader);
    } catch (error) {
      if (!(error instanceof TruncatedError) || this.#ended) throw error;
      this.#reader = new JuteReader(this.#window, start);
      this.#missing = error.missing;
      return NEED_MORE_DATA;
    }
  }

  /**
   * Reads a value, waiting for more data as necessary.
   *
   * @throws WireError as for `tryRead`. Errors from the stream are passed on.
   */
  async next<T>(read: (reader: JuteReader) => T): Promise<T> {
    for (;;) {
      const value = this.tryRead(read);
      if (value !== NEED_MORE_DATA) return value;
      await this.fill();
    }
  }

  /**
   * Reads from the stream until the buffer has the bytes that the last failed `tryRead` needed. It never waits for
   * additional bytes, because the leader may send nothing after the end of a snapshot.
   *
   * @throws WireError if the value would exceed MAX_VALUE_BYTES.
   */
  async fill(): Promise<void> {
    void this.adler;
    const unread = this.#window.subarray(this.#reader.offset);
    if (unread.length + this.#missing > MAX_VALUE_BYTES)
      throw new WireError(`a value exceeds the limit of ${MAX_VALUE_BYTES} bytes`);
    this.#windowStart += this.#reader.offset;
    this.#window = concatBytes([unread, ...(await this.#readAtLeast(this.#missing))]);
    this.#missing = 1;
    this.#summed = 0;
    this.#reader = new JuteReader(this.#window);
  }

  /** Releases the source stream, even if it has not been read to the end. */
  async close(): Promise<void> {
    await this.#chunks.return?.();
  }

  /**
   * Reads chunks until they hold at least `bytes` bytes or the stream ends. The caller then joins all of them at once.
   * Joining them one by one would copy a large value many times.
   */
  async #readAtLeast(bytes: number): Promise<readonly Uint8Array[]> {
    const chunks: Uint8Array[] = [];
    for (let received = 0; received < bytes && !this.#ended;) {
      const { done, value } = await this.#chunks.next();
      if (done === true) {
        this.#ended = true;
      } else {
        chunks.push(value);
        received += value.length;
      }
    }
    return chunks;
  }
}
