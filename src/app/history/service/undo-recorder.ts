/** Records the writes of an undo in the journal, so that the undo can itself be undone. */

import type { JournalEntry } from './journal-entry.ts';
import type { InProgressJournalOperation } from './journal.ts';
import { CreatedZnodeJournalWriter } from '#core/transfer/write/created-journal.ts';

export class UndoRecorder {
  /** Records the znodes that the undo recreates. */
  readonly created: CreatedZnodeJournalWriter;
  readonly #operation: InProgressJournalOperation;
  /**
   * The journal entries that are collected while the previous disk write is running. They are then written together,
   * with a single fsync.
   */
  #next: { readonly images: JournalEntry[]; readonly written: Promise<void> } | null = null;
  #previous: Promise<unknown> = Promise.resolve();

  constructor(operation: InProgressJournalOperation) {
    this.#operation = operation;
    this.created = new CreatedZnodeJournalWriter(operation, Infinity);
  }

  /**
   * Records a journal entry, and resolves when it is durable.
   *
   * @throws UsageError FileFailed if the journal cannot be written.
   */
  save(image: JournalEntry): Promise<void> {
    if (this.#next === null) {
      const images: JournalEntry[] = [];
      const written = this.#previous.then(() => {
        this.#next = null;
        return this.#operation.save(images);
      });
      this.#next = { images, written };
      this.#previous = written.catch(() => undefined);
    }
    this.#next.images.push(image);
    return this.#next.written;
  }

  /** Removes a journal entry. Call this only if it is certain that the entry's write was not applied. */
  discard({ path, action }: JournalEntry): void {
    this.#operation.discard(path, action);
  }

  /**
   * Records the remaining recreated znodes and ends the operation.
   *
   * @throws UsageError FileFailed if the journal cannot be written.
   */
  async end(): Promise<void> {
    await this.created.flush().finally(() => this.#operation.end());
  }
}
