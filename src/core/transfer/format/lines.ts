/** Splits byte chunks into lines of limited length. A line that lies within one chunk is not copied. */

import { concatBytes } from '../../base/bytes.ts';
import { badExport, LINE_BYTES_MAX } from './layout.ts';

const LINE_FEED = 0x0a;

export class LineSplitter {
  readonly #lineBytesMax: number;
  #parts: Uint8Array[] = [];
  #held = 0;
  #lines = 0;

  constructor(lineBytesMax: number = LINE_BYTES_MAX) {
    this.#lineBytesMax = lineBytesMax;
  }

  /** The number of lines returned so far. */
  get lines(): number {
    return this.#lines;
  }

  /** The number of buffered bytes after the last line break. */
  get held(): number {
    return this.#held;
  }

  /** Returns the buffered bytes after the last line break. */
  rest(): Uint8Array {
    return concatBytes(this.#parts);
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
      out.push(this.#held === 0 ? tail : concatBytes([...this.#parts, tail]));
      this.#parts = [];
      this.#held = 0;
      this.#lines++;
      start = end + 1;
    }
    if (start < chunk.length) {
      // Copy the remainder, because the caller may reuse the chunk's buffer.
      this.#parts.push(chunk.slice(start));
      this.#held += chunk.length - start;
      if (this.#held > this.#lineBytesMax) throw badExport(this.#lines + 1, `longer than ${this.#lineBytesMax} bytes`);
    }
    return out;
  }
}
