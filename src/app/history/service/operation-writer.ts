/** Writes the entries of one operation to that operation's file in the undo journal. */

import type { HistoryOperation, OperationOutcome } from '../contract/history.ts';
import { ZooError } from '#core/model/errors.ts';
import type { ZnodeBeforeImage, UndoBeforeImageStore } from '#core/transfer/api.ts';
import type { AppendOnlyLog } from '#core/transfer/ports.ts';
import { extendRoot } from '../core/changes.ts';
import { FailedZnodeList, type ZnodeResult } from '../core/failed-znodes.ts';
import { formatJournalEntry, parseJournalEntry } from './journal-entry.ts';
import type { JournalStore } from './journal-store.ts';

/** The characters of entries that a rewrite holds in memory. */
const REWRITE_BATCH_LENGTH = 1024 * 1024;

/** A journal operation that is still recording. Each entry is a before-image: the state of a znode before a write. */
export interface InProgressJournalOperation extends UndoBeforeImageStore {
  readonly operationId: string;
  /** The number of znodes recorded so far. */
  readonly nodes: number;
  /** Adds the operation to the index before its first entry, so that it is listed even after a crash. */
  open?(): Promise<unknown>;
  /**
   * Marks a journal entry for removal. The entry is removed when the operation ends. Call this if the write did not
   * happen, so that no undo reverts it. Saving the same write again removes the mark.
   */
  discard(path: string, action: ZnodeBeforeImage['action']): void;
  /** Takes the result of a znode, so that an incomplete operation names those that have failed. */
  noteResult?(result: ZnodeResult): void;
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
  readonly ownStore: Pick<JournalStore, 'pack' | 'readLines' | 'rewrite' | 'markUndoIncomplete'>;
  start(operation: HistoryOperation): Promise<AppendOnlyLog>;
  finish(log: AppendOnlyLog, operation: HistoryOperation, fileBytes: number): Promise<void>;
}

const measureLines = (lines: readonly string[]): number => lines.reduce((sum, line) => sum + line.length + 1, 0);

const toWriteKey = ({ action, path }: Pick<ZnodeBeforeImage, 'action' | 'path'>): string => `${action} ${path}`;

interface OperationSize {
  nodes: number;
  bytes: number;
  fileBytes: number;
  writtenRoot?: string;
}

export class JournalOperationWriter implements InProgressJournalOperation {
  readonly #journal: OperationStore;
  #operation: HistoryOperation;
  #log: Promise<AppendOnlyLog> | null = null;
  #fileBytes = 0;
  readonly #discarded = new Set<string>();
  readonly #failures = new FailedZnodeList();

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
    if (this.#discarded.size > 0) for (const image of images) this.#discarded.delete(toWriteKey(image));

    const log = await this.open();
    const lines = images.map((image) => formatJournalEntry({ ...image, after: image.after ?? null }));
    const packed = await this.#journal.ownStore.pack(lines);
    await log.append(packed);

    let { bytes, writtenRoot } = this.#operation;
    for (const { data, path } of images) {
      bytes += data?.length ?? 0;
      writtenRoot = extendRoot(writtenRoot, path);
    }
    this.#fileBytes += measureLines(packed);
    this.#operation = { ...this.#operation, nodes: this.nodes + images.length, bytes, writtenRoot };
  }

  discard(path: string, action: ZnodeBeforeImage['action']): void {
    this.#discarded.add(toWriteKey({ path, action }));
  }

  noteResult(result: ZnodeResult): void {
    this.#failures.add(result);
  }

  async end(incomplete?: OperationOutcome['counts']): Promise<void> {
    await this.#close(incomplete);

    // An empty operation is not retained, so the earlier side of the same undo must show the failure.
    const { kind, jobId, nodes } = this.#operation;
    if (incomplete !== undefined && nodes === 0 && kind === 'undo' && jobId !== undefined)
      await this.#journal.ownStore.markUndoIncomplete(jobId);
  }

  async #close(incomplete: OperationOutcome['counts']): Promise<void> {
    const log = this.#log;
    if (log === null) return;
    this.#log = null;
    const failures = this.#failures.summarize();
    this.#operation = {
      ...this.#operation,
      state: 'done',
      ...(incomplete && { outcome: { counts: incomplete, isIncomplete: true, ...(failures && { failures }) } }),
    };
    if (this.#discarded.size > 0) await this.#removeDiscarded(await log);
    await this.#journal.finish(await log, this.#operation, this.#fileBytes);
  }

  async #removeDiscarded(log: AppendOnlyLog): Promise<void> {
    const size: OperationSize = { nodes: 0, bytes: 0, fileBytes: 0 };
    try {
      await log.close();
      await this.#journal.ownStore.rewrite(this.operationId, this.#packRemaining(log, size));
    } catch (error) {
      // If the rewrite fails, the file is unchanged. The discarded entries then count as writes with an unknown outcome.
      if (error instanceof ZooError) return;
      throw error;
    }
    const { fileBytes, ...remaining } = size;
    this.#fileBytes = fileBytes;
    this.#operation = { ...this.#operation, ...remaining };
  }

  /** Yields the lines of the file without the discarded entries, and adds them to `size`. */
  async *#packRemaining(log: AppendOnlyLog, size: OperationSize): AsyncGenerator<string> {
    const { ownStore } = this.#journal;
    const batch: string[] = [];
    let length = 0;
    const packBatch = async (): Promise<string[]> => {
      const packed = await ownStore.pack(batch.splice(0));
      size.fileBytes += measureLines(packed);
      length = 0;
      return packed;
    };

    for await (const line of ownStore.readLines(log)) {
      const entry = parseJournalEntry(line);
      if (this.#discarded.has(toWriteKey(entry))) continue;

      size.nodes++;
      size.writtenRoot = extendRoot(size.writtenRoot, entry.path);
      size.bytes += entry.data?.length ?? 0;
      batch.push(line);
      length += line.length;
      if (length >= REWRITE_BATCH_LENGTH) yield* await packBatch();
    }
    yield* await packBatch();
  }
}
