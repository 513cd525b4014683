/**
 * Adds the znodes that a job creates to the undo journal. The journal is written in the background, so the job's writes
 * to ZooKeeper do not wait for the disk.
 */

import type { ZnodeBeforeImage, UndoBeforeImageStore } from '../api.ts';

/**
 * The maximum number of created znodes that a job records in History. An entry takes about 450 bytes, so without a
 * limit one large import would evict everything else.
 */
export const MAX_UNDOABLE_CREATES_PER_JOB = 250_000;

export class CreatedZnodeJournalWriter {
  readonly #sink: UndoBeforeImageStore;
  #pending: ZnodeBeforeImage[] = [];
  /** Settles when all entries that have been added so far are written. */
  #writing: Promise<void> = Promise.resolve();
  #failure: { readonly error: unknown } | null = null;
  #room: number;

  constructor(sink: UndoBeforeImageStore, maxEntries = MAX_UNDOABLE_CREATES_PER_JOB) {
    this.#room = maxEntries;
    this.#sink = sink;
  }

  add(image: ZnodeBeforeImage): void {
    if (--this.#room < 0) return;
    if (this.#pending.push(image) === 1) this.#writing = this.#writing.then(() => this.#write());
  }

  /** Rethrows the error of a failed journal write, so that the job stops creating znodes that cannot be undone. */
  throwFailure(): void {
    if (this.#failure !== null) throw this.#failure.error;
  }

  /**
   * Waits until the entries that were added before the call are durable.
   *
   * @throws UsageError FileFailed if a write has failed.
   */
  async flush(): Promise<void> {
    await this.#writing;
    this.throwFailure();
  }

  /** Writes the pending entries. Those that are added in the meantime form the next batch. */
  async #write(): Promise<void> {
    const images = this.#pending;
    this.#pending = [];
    await this.#sink.save(images).catch((error: unknown) => {
      this.#failure ??= { error };
    });
  }
}
