/** Records the writes of an undo in the journal, so that the undo can itself be undone. */

import type { KeptImage } from './entry.ts';
import type { OpenOperation } from './journal.ts';

/** Recreated znodes are recorded after they are written, in batches of this size. */
const CREATED_BATCH_SIZE = 256;

export class UndoRecorder {
  readonly #operation: OpenOperation;
  readonly #created: KeptImage[] = [];
  /**
   * The images that are waiting for the previous disk write to finish. They are written together, so they need only one
   * fsync.
   */
  #next: { readonly images: KeptImage[]; readonly written: Promise<void> } | null = null;
  #previous: Promise<unknown> = Promise.resolve();

  constructor(operation: OpenOperation) {
    this.#operation = operation;
  }

  /**
   * Records an image, and resolves when it is durable.
   *
   * @throws UsageError FileFailed if the journal cannot be written.
   */
  keep(image: KeptImage): Promise<void> {
    if (this.#next === null) {
      const images: KeptImage[] = [];
      const written = this.#previous.then(() => {
        this.#next = null;
        return this.#operation.keep(images);
      });
      this.#next = { images, written };
      this.#previous = written.catch(() => undefined);
    }
    this.#next.images.push(image);
    return this.#next.written;
  }

  /** Removes the image of a write that certainly did not take place. */
  withdraw({ path, action }: KeptImage): void {
    this.#operation.withdraw(path, action);
  }

  addCreated(image: KeptImage): void {
    this.#created.push(image);
  }

  /**
   * Records the recreated znodes if a full batch has accumulated.
   *
   * @throws UsageError FileFailed if the journal cannot be written.
   */
  async flushIfFull(): Promise<void> {
    if (this.#created.length >= CREATED_BATCH_SIZE) await this.#operation.keep(this.#created.splice(0));
  }

  /**
   * Records the remaining recreated znodes and ends the operation.
   *
   * @throws UsageError FileFailed if the journal cannot be written.
   */
  async end(): Promise<void> {
    await this.#operation.keep(this.#created.splice(0)).finally(() => this.#operation.end());
  }
}
