/** Collects log entries in one reusable buffer until they are written to the file. */

import { LOG_ENTRY_OVERHEAD_BYTES, writeLogEntry } from './log-format.ts';

const INITIAL_BYTES = 16 * 1024;
/** `clear` releases a buffer that has grown beyond this size. */
const MAX_RETAINED_BYTES = 512 * 1024;

export class TxnLogBatch {
  #bytes = new Uint8Array(INITIAL_BYTES);
  #view = new DataView(this.#bytes.buffer);
  #length = 0;
  #count = 0;

  /** The number of entries in the batch. */
  get count(): number {
    return this.#count;
  }

  /** A view of the encoded entries, which is valid until `clear` is called. */
  get bytes(): Uint8Array {
    return this.#bytes.subarray(0, this.#length);
  }

  /** Appends a copy of an encoded transaction, and returns the size of the resulting entry in bytes. */
  add(txn: Uint8Array): number {
    const entryBytes = txn.length + LOG_ENTRY_OVERHEAD_BYTES;
    this.#ensureCapacity(this.#length + entryBytes);
    this.#length = writeLogEntry(this.#bytes, this.#view, this.#length, txn);
    this.#count++;
    return entryBytes;
  }

  clear(): void {
    this.#length = 0;
    this.#count = 0;
    if (this.#bytes.length > MAX_RETAINED_BYTES) this.#setBuffer(new Uint8Array(INITIAL_BYTES));
  }

  #ensureCapacity(bytes: number): void {
    if (bytes <= this.#bytes.length) return;
    const grown = new Uint8Array(Math.max(bytes, this.#bytes.length * 2));
    grown.set(this.bytes);
    this.#setBuffer(grown);
  }

  #setBuffer(bytes: Uint8Array<ArrayBuffer>): void {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer);
  }
}
