/** Splits byte chunks into lines of limited length. A line that lies within one chunk is not copied. */

import { exportFileMessages } from '../../messages/export-file.ts';
import { concatBytes } from '../../base/bytes.ts';
import { createBadExportError, MAX_EXPORT_LINE_BYTES } from './layout.ts';

const LINE_FEED = 0x0a;

export class LineSplitter {
  readonly #maxLineBytes: number;
  #pendingChunks: Uint8Array[] = [];
  #pendingBytes = 0;
  #lines = 0;

  constructor(maxLineBytes: number = MAX_EXPORT_LINE_BYTES) {
    this.#maxLineBytes = maxLineBytes;
  }

  /** The number of lines returned so far. */
  get lines(): number {
    return this.#lines;
  }

  /** The number of buffered bytes after the last line break. */
  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  /** Returns the buffered bytes after the last line break. */
  getRemainder(): Uint8Array {
    return concatBytes(this.#pendingChunks);
  }

  /**
   * Returns the lines that this chunk completes, each with its line feed. The lines may be views into the chunk.
   *
   * @throws UsageError BadExport if a line is too long.
   */
  push(chunk: Uint8Array): Uint8Array[] {
    const out: Uint8Array[] = [];
    let start = 0;
    for (;;) {
      const end = chunk.indexOf(LINE_FEED, start);
      if (end < 0) break;
      const tail = chunk.subarray(start, end + 1);
      out.push(this.#pendingBytes === 0 ? tail : concatBytes([...this.#pendingChunks, tail]));
      this.#pendingChunks = [];
      this.#pendingBytes = 0;
      this.#lines++;
      start = end + 1;
    }
    if (start < chunk.length) {
      // Copy the remainder, because the caller may reuse the chunk's buffer.
      this.#pendingChunks.push(chunk.slice(start));
      this.#pendingBytes += chunk.length - start;
      if (this.#pendingBytes > this.#maxLineBytes)
        throw createBadExportError(this.#lines + 1, exportFileMessages.lineTooLong({ bytes: this.#maxLineBytes }));
    }
    return out;
  }
}
