/** An asynchronous queue of byte chunks. It reports when it is full, so that the producer can pause. */

const HIGH_WATER_BYTES = 4 * 1024 * 1024;

export class ByteQueue implements AsyncIterable<Uint8Array> {
  readonly #onFull: (full: boolean) => void;
  #chunks: Uint8Array[] = [];
  #bytes = 0;
  #ended = false;
  #full = false;
  #wake: () => void = () => undefined;

  constructor(onFull: (full: boolean) => void) {
    this.#onFull = onFull;
  }

  push(chunk: Uint8Array): void {
    if (chunk.length === 0) return;
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
    this.#setFull(this.#bytes > HIGH_WATER_BYTES);
    this.#wake();
  }

  /** Signals that no more chunks will be pushed. */
  end(): void {
    this.#ended = true;
    this.#wake();
  }

  /** Removes and returns all chunks that have not been consumed yet. */
  takeAll(): Uint8Array[] {
    const chunks = this.#chunks;
    this.#chunks = [];
    this.#bytes = 0;
    return chunks;
  }

  async *[Symbol.asyncIterator](): AsyncIterator<Uint8Array> {
    for (;;) {
      const chunk = this.#chunks.shift();
      if (chunk !== undefined) {
        this.#bytes -= chunk.length;
        this.#setFull(this.#bytes > HIGH_WATER_BYTES);
        yield chunk;
      } else if (this.#ended) return;
      else {
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
      }
    }
  }

  #setFull(full: boolean): void {
    if (full === this.#full) return;
    this.#full = full;
    this.#onFull(full);
  }
}
