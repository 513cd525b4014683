/** Writes the entries of one operation to that operation's file in the undo journal. */

import type { HistoryOperation, OperationOutcome } from '../contract/history.ts';
import { ZooError } from '#core/model/errors.ts';
import type { ZnodeBeforeImage, UndoBeforeImageStore } from '#core/transfer/api.ts';
import type { AppendOnlyLog, Base64Codec } from '#core/transfer/ports.ts';
import { formatJournalEntry, parseJournalEntry } from './journal-entry.ts';
import type { JournalStore } from './journal-store.ts';

/**
 * Discarded entries are removed from a journal file only if its text is at most this large. The removal loads the whole
 * file into memory.
 */
const MAX_REWRITE_BYTES = 32 * 1024 * 1024;

/** A journal operation that is still recording. Each entry is a before-image: the state of a znode before a write. */
export interface InProgressJournalOperation extends UndoBeforeImageStore {
  readonly operationId: string;
  /** The number of znodes recorded so far. */
  readonly nodes: number;
  /** Adds the operation to the index before its first entry, so that it is listed even after a crash. */
  open?(): Promise<unknown>;
  /**
   * Marks a journal entry for removal. The entry is removed when the operation ends. Call this if the write did not
   * happen, so that the History tab does not list the znode as changed.
   */
  discard(path: string, action: ZnodeBeforeImage['action']): void;
  /**
   * Ends the operation. An operation without entries is not retained. Repeated calls do nothing, and the promise never
   * rejects.
   *
   * @param incomplete The counts of a change that has not done all that it should.
   */
  end(incomplete?: OperationOutcome['counts']): Promise<void>;
}

/** The undo journal's methods that are needed to write one operation. */
interface OperationStore {
  readonly base64: Base64Codec;
  readonly ownStore: Pick<JournalStore, 'pack' | 'readLines'>;
  start(operation: HistoryOperation): Promise<AppendOnlyLog>;
  finish(log: AppendOnlyLog, operation: HistoryOperation, fileBytes: number): Promise<void>;
}

const measureLines = (lines: readonly string[]): number => lines.reduce((sum, line) => sum + line.length + 1, 0);

export class JournalOperationWriter implements InProgressJournalOperation {
  readonly #journal: OperationStore;
  #operation: HistoryOperation;
  #log: Promise<AppendOnlyLog> | null = null;
  #fileBytes = 0;
  /** The size of the entries before compression. */
  #textBytes = 0;
  readonly #discarded = new Set<string>();

  constructor(journal: OperationStore, operation: HistoryOperation) {
    this.#journal = journal;
    this.#operation = operation;
  }

  get operationId(): string {
    return this.#operation.operationId;
  }

  get nodes(): number {
    return this.#operation.nodes;
  }

  /**
   * Adds the operation to the undo journal's index, and opens the operation's file. `save` calls this method
   * automatically.
   *
   * @throws UsageError FileFailed if the index cannot be written.
   */
  open(): Promise<AppendOnlyLog> {
    this.#log ??= this.#journal.start(this.#operation).catch((error: unknown) => {
      this.#log = null;
      throw error;
    });
    return this.#log;
  }

  /** Replaces the operation's path. The final path of a sequential znode is known only after the create. */
  setPath(path: string): void {
    this.#operation = { ...this.#operation, path };
  }

  async save(images: readonly ZnodeBeforeImage[]): Promise<void> {
    if (images.length === 0) return;
    const log = await this.open();
    const lines = images.map((image) =>
      formatJournalEntry({ ...image, after: image.after ?? null }, this.#journal.base64),
    );
    const packed = await this.#journal.ownStore.pack(lines);
    await log.append(packed);

    let bytes = 0;
    for (const { data } of images) bytes += data?.length ?? 0;
    this.#textBytes += measureLines(lines);
    this.#fileBytes += measureLines(packed);
    this.#operation = { ...this.#operation, nodes: this.nodes + images.length, bytes: this.#operation.bytes + bytes };
  }

  discard(path: string, action: ZnodeBeforeImage['action']): void {
    if (this.#textBytes <= MAX_REWRITE_BYTES) this.#discarded.add(`${action} ${path}`);
  }

  async end(incomplete?: OperationOutcome['counts']): Promise<void> {
    const log = this.#log;
    if (log === null) return;
    this.#log = null;
    this.#operation = {
      ...this.#operation,
      state: 'done',
      ...(incomplete && { outcome: { counts: incomplete, isIncomplete: true } }),
    };
    if (this.#discarded.size > 0 && this.#textBytes <= MAX_REWRITE_BYTES) await this.#removeDiscarded(await log);
    await this.#journal.finish(await log, this.#operation, this.#fileBytes);
  }

  async #removeDiscarded(log: AppendOnlyLog): Promise<void> {
    const lines: string[] = [];
    let bytes = 0;
    try {
      for await (const line of this.#journal.ownStore.readLines(log)) {
        const { action, path, data } = parseJournalEntry(line, this.#journal.base64);
        if (this.#discarded.has(`${action} ${path}`)) continue;
        lines.push(line);
        bytes += data?.length ?? 0;
      }
      const packed = await this.#journal.ownStore.pack(lines);
      await log.replace(packed);
      this.#fileBytes = measureLines(packed);
    } catch (error) {
      // If the rewrite fails, the file is unchanged. The discarded entries then remain in it, which is harmless.
      if (error instanceof ZooError) return;
      throw error;
    }
    this.#operation = { ...this.#operation, nodes: lines.length, bytes };
  }
}
