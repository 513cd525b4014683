/** Records the writes of an undo in the journal, so that the undo can itself be undone. */

import type { KeptImage } from './entry.ts';
import type { OpenOperation } from './journal.ts';

/** Recreated znodes are recorded after the write, this many at a time. */
const CREATED_BATCH_SIZE = 256;

export class UndoRecorder {
  readonly #operation: OpenOperation;
  readonly #created: KeptImage[] = [];
  /** The images that wait for the previous disk write. They share the next one, which saves an fsync for each. */
  #next: { readonly images: KeptImage[]; readonly written: Promise<void> } | null = null;
  #previous: Promise<unknown> = Promise.resolve();

  constructor(operation: OpenOperation) {
    this.#operation = operation;
  }

  /** Resolves when the image is durable. @throws UsageError FileFailed */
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

  /** Writes the recreated znodes if a batch is full. @throws UsageError FileFailed */
  async flushIfFull(): Promise<void> {
    if (this.#created.length >= CREATED_BATCH_SIZE) await this.#operation.keep(this.#created.splice(0));
  }

  /** @throws UsageError FileFailed */
  async end(): Promise<void> {
    await this.#operation.keep(this.#created.splice(0)).finally(() => this.#operation.end());
  }
}
