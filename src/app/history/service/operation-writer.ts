/** Writes the entries of one operation to that operation's file in the undo journal. */

import type { HistoryOperation } from '../contract/history.ts';
import { ZooError } from '#core/model/errors.ts';
import type { ZnodeBeforeImage, UndoBeforeImageStore } from '#core/transfer/api.ts';
import type { AppendOnlyLog, Base64Codec } from '#core/transfer/ports.ts';
import { formatJournalEntry, parseJournalEntry } from './journal-entry.ts';

/**
 * Discarded entries are removed from a journal file only if the file is at most this large. The removal loads the whole
 * file into memory.
 */
const MAX_REWRITE_BYTES = 32 * 1024 * 1024;

/** A journal operation that is still recording. Each entry is a before-image: the state of a znode before a write. */
export interface InProgressJournalOperation extends UndoBeforeImageStore {
  readonly operationId: string;
  /** The number of znodes recorded so far. */
  readonly nodes: number;
  /**
   * Marks a journal entry for removal. The entry is removed when the operation ends. Call this if the write did not
   * happen, so that the History tab does not list the znode as changed.
   */
  discard(path: string, action: ZnodeBeforeImage['action']): void;
  /**
   * Ends the operation. An operation without entries is not retained. Repeated calls do nothing, and the promise never
   * rejects.
   */
  end(): Promise<void>;
}

/** The undo journal's methods that are needed to write one operation. */
interface OperationStore {
  readonly base64: Base64Codec;
  start(operation: HistoryOperation): Promise<AppendOnlyLog>;
  finish(log: AppendOnlyLog, operation: HistoryOperation, fileBytes: number): Promise<void>;
}

export class JournalOperationWriter implements InProgressJournalOperation {
  readonly #journal: OperationStore;
  #operation: HistoryOperation;
  #log: Promise<AppendOnlyLog> | null = null;
  #fileBytes = 0;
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
    await log.append(lines);
    let bytes = 0;
    for (const { data } of images) bytes += data?.length ?? 0;
    for (const line of lines) this.#fileBytes += line.length + 1;
    this.#operation = { ...this.#operation, nodes: this.nodes + images.length, bytes: this.#operation.bytes + bytes };
  }

  discard(path: string, action: ZnodeBeforeImage['action']): void {
    if (this.#fileBytes <= MAX_REWRITE_BYTES) this.#discarded.add(`${action} ${path}`);
  }

  async end(): Promise<void> {
    const log = this.#log;
    if (log === null) return;
    this.#log = null;
    this.#operation = { ...this.#operation, state: 'done' };
    if (this.#discarded.size > 0 && this.#fileBytes <= MAX_REWRITE_BYTES) await this.#removeDiscarded(await log);
    await this.#journal.finish(await log, this.#operation, this.#fileBytes);
  }

  async #removeDiscarded(log: AppendOnlyLog): Promise<void> {
    const lines: string[] = [];
    let bytes = 0;
    try {
      for await (const line of log.read()) {
        const { action, path, data } = parseJournalEntry(line, this.#journal.base64);
        if (this.#discarded.has(`${action} ${path}`)) continue;
        lines.push(line);
        bytes += data?.length ?? 0;
      }
      await log.replace(lines);
    } catch (error) {
      // If the rewrite fails, the file is unchanged. The discarded entries then remain in it, which is harmless.
      if (error instanceof ZooError) return;
      throw error;
    }
    this.#fileBytes = lines.reduce((sum, line) => sum + line.length + 1, 0);
    this.#operation = { ...this.#operation, nodes: lines.length, bytes };
  }
}
