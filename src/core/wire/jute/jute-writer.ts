/** Encodes Jute's binary format: big-endian numbers, length prefixes, and -1 for null (BinaryOutputArchive). */

import { encodeUtf8 } from '../../base/utf8.ts';

const INITIAL_BYTES = 128;
/** `clear` releases a buffer that has grown beyond this size. */
const MAX_RETAINED_BYTES = 64 * 1024;

export class JuteWriter {
  #bytes: Uint8Array;
  #view: DataView;
  #length = 0;

  /** @param sizeHint The initial capacity in bytes. */
  constructor(sizeHint = INITIAL_BYTES) {
    this.#bytes = new Uint8Array(Math.max(sizeHint, 16));
    this.#view = new DataView(this.#bytes.buffer);
  }

  get length(): number {
    return this.#length;
  }

  byte(value: number): void {
    this.#ensureCapacity(1);
    this.#view.setUint8(this.#length, value);
    this.#length += 1;
  }

  bool(value: boolean): void {
    this.byte(value ? 1 : 0);
  }

  int(value: number): void {
    this.#ensureCapacity(4);
    this.#view.setInt32(this.#length, value);
    this.#length += 4;
  }

  long(value: bigint): void {
    this.#ensureCapacity(8);
    this.#view.setBigInt64(this.#length, value);
    this.#length += 8;
  }

  buffer(value: Uint8Array | null): void {
    if (value === null) {
      this.int(-1);
      return;
    }
    this.#ensureCapacity(4 + value.length);
    this.int(value.length);
    this.raw(value);
  }

  ustring(value: string | null): void {
    if (value === null || !this.#tryWriteAscii(value)) this.buffer(value === null ? null : encodeUtf8(value));
  }

  /** Writes the bytes unchanged, without a length prefix. */
  raw(value: Uint8Array): void {
    this.#ensureCapacity(value.length);
    this.#bytes.set(value, this.#length);
    this.#length += value.length;
  }

  /** Overwrites an int that was written earlier, such as a frame's length prefix. */
  intAt(offset: number, value: number): void {
    this.#view.setInt32(offset, value);
  }

  /** Returns a view of the written bytes without copying them. The view is invalid once the writer is reused. */
  finish(): Uint8Array {
    return this.#bytes.subarray(0, this.#length);
  }

  /** Returns a view of the bytes written since the offset `start`. Appending more data does not change it. */
  viewFrom(start: number): Uint8Array {
    return this.#bytes.subarray(start, this.#length);
  }

  /** Returns a copy of the written bytes and clears the writer for reuse. */
  take(): Uint8Array {
    const out = this.#bytes.slice(0, this.#length);
    this.clear();
    return out;
  }

  /** Empties the writer for reuse. */
  clear(): void {
    this.#length = 0;
    if (this.#bytes.length <= MAX_RETAINED_BYTES) return;
    this.#bytes = new Uint8Array(INITIAL_BYTES);
    this.#view = new DataView(this.#bytes.buffer);
  }

  /** Fast path for ASCII text, which includes almost all paths. Returns false and writes nothing for other text. */
  #tryWriteAscii(text: string): boolean {
    this.#ensureCapacity(4 + text.length);
    const bytes = this.#bytes;
    const start = this.#length + 4;
    for (let i = 0; i < text.length; i++) {
      const unit = text.charCodeAt(i);
      if (unit >= 0x80) return false;
      bytes[start + i] = unit;
    }
    this.#view.setInt32(this.#length, text.length);
    this.#length = start + text.length;
    return true;
  }

  /** Empties the writer but keeps its buffer, so later writes overwrite the view that `finish` returned. */
  reset(): void {
    this.#length = 0;
  }

  #ensureCapacity(extraBytes: number): void {
    const required = this.#length + extraBytes;
    if (required <= this.#bytes.length) return;
    const bytes = new Uint8Array(Math.max(required, this.#bytes.length * 2));
    bytes.set(this.#bytes);
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer);
  }
}
