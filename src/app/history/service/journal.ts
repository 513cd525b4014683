/**
 * The undo journal stores a copy of each znode (its before-image) on disk before the app overwrites or deletes it. It
 * has one file per operation, and an index. `save` resolves only once the copies are durable. An unreadable
 * operation does not affect the others. `retention.ts` decides which operations leave a full journal.
 */

import { jobMessages } from '#core/messages/jobs.ts';
import type { Clock } from '#core/base/clock.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import type { Logger } from '#core/base/logger.ts';
import type { Random } from '#core/base/random.ts';
import type { HistoryOperation } from '../contract/history.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import type { LogFolder } from '../../shared/service/ports.ts';
import type { AppendOnlyLog, Base64Codec } from '#core/transfer/ports.ts';
import { createRandomId } from '../../shared/service/util/ids.ts';
import { parseJournalEntry, removeStoredPasswords, type JournalEntry } from './journal-entry.ts';
import { parseIndexLine, toLogFileName, type IndexLine } from './journal-index.ts';
import { JournalOperationWriter } from './operation-writer.ts';
import {
  forecastEvictions,
  MAX_HISTORY_BYTES,
  selectEvictions,
  summarizeEvictions,
  type RetentionState,
} from './retention.ts';

export type { InProgressJournalOperation } from './operation-writer.ts';

export const HISTORY_INDEX_FILE = 'index.log';
/** The index is compacted when it has more than this many lines per operation. */
const COMPACTION_LINES_PER_OPERATION = 8;
const MIN_LINES_FOR_COMPACTION = 1_000;

type Operation = HistoryOperation;

/** The metadata that is needed to begin an operation in the journal. */
export type NewHistoryOperationFields = Omit<Operation, 'operationId' | 'atMs' | 'nodes' | 'bytes' | 'state'>;

interface IndexedOperation {
  operation: Operation;
  fileBytes: number;
  readonly undone: Set<number>;
}

export interface UndoJournalDeps {
  readonly folder: LogFolder;
  readonly base64: Base64Codec;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly onChanged: (operation: Operation) => void;
  readonly onForgotten: (operationIds: readonly string[] | null) => void;
  /** Receives a notice for the user when a recent or partly undone operation is evicted. */
  readonly onEvicted?: (notice: KeyedMessage) => void;
  readonly bytesMax?: number;
}

export class UndoJournal {
  readonly #deps: UndoJournalDeps;
  readonly #operations = new Map<string, IndexedOperation>();
  readonly #openOperationIds = new Set<string>();
  readonly #uncleanedIds = new Set<string>();
  readonly #pinnedIds: string[] = [];
  readonly #index: AppendOnlyLog;
  #indexLines = 0;
  #pendingLines = 0;
  #loading: Promise<void> | null = null;

  constructor(deps: UndoJournalDeps) {
    this.#deps = deps;
    this.#index = deps.folder.log(HISTORY_INDEX_FILE);
  }

  /**
   * Begins an operation. Only the write module may call this. Nothing is written to disk until its first znode is recorded.
   *
   * @throws UsageError FileFailed if the journal cannot be read. The caller must not overwrite anything in that case.
   */
  async beginOperation(info: NewHistoryOperationFields): Promise<JournalOperationWriter> {
    await this.#load();
    return new JournalOperationWriter(this, {
      ...info,
      operationId: createRandomId(this.#deps.random),
      atMs: this.#deps.clock.wallMs(),
      nodes: 0,
      bytes: 0,
      state: 'kept',
    });
  }

  /** Returns all operations, newest first. */
  async operations(): Promise<readonly Operation[]> {
    await this.#load();
    return [...this.#operations.values()].map(({ operation }) => operation).reverse();
  }

  async bytesOnDisk(): Promise<number> {
    await this.#load();
    let bytes = 0;
    for (const { fileBytes } of this.#operations.values()) bytes += fileBytes;
    return bytes;
  }

  /** @throws UsageError UnknownOperation if the journal does not have the operation. */
  async get(operationId: string): Promise<{ readonly operation: Operation; readonly undone: ReadonlySet<number> }> {
    await this.#load();
    const indexed = this.#operations.get(operationId);
    if (indexed === undefined) throw new UsageError('UnknownOperation', jobMessages.unknownOperation());
    return indexed;
  }

  /**
   * Yields the entries of an operation in the order in which they were written, each with its line number. Damaged
   * lines are skipped.
   *
   * @throws UsageError UnknownOperation or FileFailed.
   */
  async *entries(operationId: string): AsyncGenerator<JournalEntry & { readonly index: number }> {
    let index = 0;
    for await (const line of this.lines(operationId)) {
      const image = this.parse(line, operationId);
      if (image !== null) yield { ...image, index };
      index++;
    }
  }

  /**
   * Yields the unparsed lines of an operation.
   *
   * @throws UsageError UnknownOperation or FileFailed.
   */
  async *lines(operationId: string): AsyncGenerator<string> {
    await this.get(operationId);
    const log = this.#log(operationId);
    try {
      yield* log.read();
    } finally {
      if (!this.#openOperationIds.has(operationId)) await log.close();
    }
  }

  /**
   * Records that these entries have been undone.
   *
   * @param whole Whether the operation is now completely undone.
   */
  async markUndone(operationId: string, indexes: readonly number[], whole: boolean): Promise<void> {
    const indexed = this.#operations.get(operationId);
    if (indexed === undefined) return;
    for (const index of indexes) indexed.undone.add(index);
    indexed.operation = { ...indexed.operation, state: whole ? 'undone' : 'partly' };
    await this.#write({ undone: { operationId, indexes: [...indexes], whole } });
    this.#deps.onChanged(indexed.operation);
    const original = this.#operations.get(indexed.operation.undoes ?? '');
    if (original !== undefined) await this.#markRedone(original, operationId, whole);
  }

  /** Reopens an operation whose undo has been undone, so that all its entries can be undone again. */
  async #markRedone({ operation, fileBytes }: IndexedOperation, undoId: string, whole: boolean): Promise<void> {
    const { operationId, nodes, bytes } = operation;
    const isStillUndone = [...this.#operations.values()].some(
      ({ operation: other }) =>
        other.undoes === operationId && other.operationId !== undoId && other.state !== 'undone',
    );
    await this.#write({ op: operation, clean: !this.#uncleanedIds.has(operationId) });
    await this.#write({ end: { operationId, nodes, bytes, fileBytes } });
    if (!whole || isStillUndone) await this.#write({ undone: { operationId, indexes: [], whole: false } });
    const reopened = this.#operations.get(operationId)?.operation;
    if (reopened !== undefined) this.#deps.onChanged(reopened);
    // An undo that is in effect again has undone its own original again. It has an entry for each znode that it wrote.
    const original = this.#operations.get(operation.undoes ?? '')?.operation;
    if (original !== undefined) await this.markUndone(original.operationId, [], whole && nodes >= original.nodes);
  }

  /**
   * Permanently deletes operations, except those in progress.
   *
   * @param operationIds The operations to delete, or null for all.
   */
  async forget(operationIds: readonly string[] | null): Promise<void> {
    await this.#load();
    const ids = (operationIds ?? [...this.#operations.keys()]).filter(
      (id) => this.#operations.has(id) && !this.#openOperationIds.has(id),
    );
    if (ids.length === 0) return;
    await this.#write({ forget: ids });
    for (const id of ids) await this.#deps.folder.remove(toLogFileName(id));
    this.#deps.onForgotten(operationIds === null ? null : ids);
  }

  /** Protects an operation from eviction while `work` runs. */
  withPinned<T>(operationId: string, work: () => Promise<T>): Promise<T> {
    this.#pinnedIds.push(operationId);
    return work().finally(() => this.#pinnedIds.splice(this.#pinnedIds.indexOf(operationId), 1));
  }

  /** Returns warnings if an operation of this size will not fit or will evict others. An undo passes its original. */
  async forecast(bytes: number, undoes?: string): Promise<KeyedMessage[]> {
    await this.#load();
    return forecastEvictions(this.#getRetentionState(undoes === undefined ? [] : [undoes]), bytes);
  }

  /** Adds an operation to the index and returns its log file. Only JournalOperationWriter calls this. */
  async start(operation: Operation): Promise<AppendOnlyLog> {
    this.#openOperationIds.add(operation.operationId);
    await this.#write({ op: operation, clean: true }).catch((error: unknown) => {
      this.#openOperationIds.delete(operation.operationId);
      throw error;
    });
    return this.#log(operation.operationId);
  }

  /**
   * Records the end of an operation. Only JournalOperationWriter calls this. A disk error is only logged, as the saved
   * znodes are already on disk.
   */
  async finish(log: AppendOnlyLog, operation: Operation, fileBytes: number): Promise<void> {
    const { operationId, nodes, bytes } = operation;
    const pathChanged = this.#operations.get(operationId)?.operation.path !== operation.path;
    this.#openOperationIds.delete(operationId);
    this.#operations.set(operationId, { operation, fileBytes, undone: new Set() });
    this.#deps.onChanged(operation);
    try {
      await log.close();
      if (pathChanged) await this.#write({ op: operation, clean: true });
      await this.#write({ end: { operationId, nodes, bytes, fileBytes } });
      await (nodes === 0 ? this.forget([operationId]) : this.#evictAfter(operationId));
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      this.#deps.logger.log('warn', 'cannot write the result of an operation to the undo history', {
        reason: error.message,
      });
    }
  }

  get logger(): Logger {
    return this.#deps.logger;
  }

  get base64(): Base64Codec {
    return this.#deps.base64;
  }

  #log(operationId: string): AppendOnlyLog {
    return this.#deps.folder.log(toLogFileName(operationId));
  }

  #load(): Promise<void> {
    this.#loading ??= this.#read().catch((error: unknown) => {
      this.#loading = null;
      throw error;
    });
    return this.#loading;
  }

  async #read(): Promise<void> {
    this.#operations.clear();
    this.#indexLines = 0;
    for await (const text of this.#index.read()) {
      this.#indexLines++;
      const line = parseIndexLine(text);
      if (line === null) this.#deps.logger.log('warn', 'skipping an unreadable line in the undo history index');
      else this.#applyIndexLine(line);
    }
    const cleaned: string[] = [];
    for (const [operationId, indexed] of this.#operations) {
      if (this.#uncleanedIds.has(operationId))
        await this.#logFailure(operationId, async () => {
          const log = this.#log(operationId);
          await removeStoredPasswords(log, this.base64).finally(() => log.close());
          cleaned.push(operationId);
        });
      if (indexed.operation.state === 'kept')
        await this.#logFailure(operationId, () => this.#recount(operationId, indexed));
    }
    // If this fails, the next start checks the operations again.
    if (cleaned.length > 0) await this.#write({ cleaned }).catch(() => undefined);
  }

  /** The errors of one operation are only logged, so that the rest of the journal stays usable. */
  async #logFailure(operationId: string, work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      this.#deps.logger.log('warn', 'cannot read an operation in the undo history', {
        operationId,
        reason: error.message,
      });
    }
  }

  /** Parses one line of an operation's file. Returns null if the line is damaged. */
  parse(line: string, operationId: string): JournalEntry | null {
    try {
      return parseJournalEntry(line, this.#deps.base64);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      this.#deps.logger.log('warn', 'skipping an unreadable entry in the undo history', { operationId });
      return null;
    }
  }

  /**
   * Counts the entries of an operation that the app's exit interrupted. Its writes may or may not have been applied.
   */
  async #recount(operationId: string, indexed: IndexedOperation): Promise<void> {
    const log = this.#log(operationId);
    let nodes = 0;
    let bytes = 0;
    let fileBytes = 0;
    for await (const line of log.read()) {
      fileBytes += line.length + 1;
      const image = this.parse(line, operationId);
      if (image === null) continue;
      nodes++;
      bytes += image.data?.length ?? 0;
    }
    await log.close();
    indexed.operation = { ...indexed.operation, nodes, bytes };
    indexed.fileBytes = fileBytes;
  }

  #applyIndexLine(line: IndexLine): void {
    if ('cleaned' in line) {
      for (const id of line.cleaned) this.#uncleanedIds.delete(id);
    } else if ('op' in line) {
      if (line.clean !== true && line.op.kind !== 'delete') this.#uncleanedIds.add(line.op.operationId);
      this.#operations.set(line.op.operationId, { operation: line.op, fileBytes: 0, undone: new Set() });
    } else if ('end' in line) {
      const indexed = this.#operations.get(line.end.operationId);
      if (indexed === undefined) return;
      const { nodes, bytes, fileBytes } = line.end;
      indexed.operation = { ...indexed.operation, nodes, bytes, state: 'done' };
      indexed.fileBytes = fileBytes;
    } else if ('undone' in line) {
      const indexed = this.#operations.get(line.undone.operationId);
      if (indexed === undefined) return;
      for (const index of line.undone.indexes) indexed.undone.add(index);
      indexed.operation = { ...indexed.operation, state: line.undone.whole ? 'undone' : 'partly' };
    } else {
      for (const id of line.forget) this.#operations.delete(id);
    }
  }

  /**
   * Appends a line to the index. Compacts the index only if no append is pending, as compaction rewrites it from
   * memory.
   */
  async #write(line: IndexLine): Promise<void> {
    this.#indexLines++;
    this.#pendingLines++;
    try {
      await this.#index.append([JSON.stringify(line)]);
      this.#applyIndexLine(line);
    } finally {
      this.#pendingLines--;
    }
    if (
      this.#pendingLines === 0 &&
      this.#indexLines > Math.max(MIN_LINES_FOR_COMPACTION, this.#operations.size * COMPACTION_LINES_PER_OPERATION)
    )
      await this.#compact();
  }

  async #compact(): Promise<void> {
    const lines: IndexLine[] = [];
    for (const [operationId, { operation, fileBytes, undone }] of this.#operations) {
      lines.push({ op: operation, clean: !this.#uncleanedIds.has(operationId) });
      const { nodes, bytes, state } = operation;
      if (state !== 'kept') lines.push({ end: { operationId, nodes, bytes, fileBytes } });
      if (state === 'undone' || state === 'partly')
        lines.push({ undone: { operationId, indexes: [...undone], whole: state === 'undone' } });
    }
    this.#indexLines = lines.length;
    try {
      await this.#index.replace(lines.map((line) => JSON.stringify(line)));
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      // The uncompacted index is still complete, so the write that triggered the compaction must not fail.
      this.#deps.logger.log('warn', 'cannot compact the undo history index', { reason: error.message });
    }
  }

  #getRetentionState(alsoPinned: readonly string[]): RetentionState {
    const { clock, bytesMax = MAX_HISTORY_BYTES } = this.#deps;
    const pinnedIds = new Set([...this.#openOperationIds, ...this.#pinnedIds, ...alsoPinned]);
    return { operations: [...this.#operations.values()], pinnedIds, nowMs: clock.wallMs(), maxBytes: bytesMax };
  }

  /** The operation that has just ended stays, however large it is. The user is most likely to want to undo that one. */
  async #evictAfter(endedId: string): Promise<void> {
    const evictions = selectEvictions(this.#getRetentionState([endedId]));
    // Notify first, because `forget` can fail after it has removed the operations from the index.
    if (evictions.some(({ needsNotice }) => needsNotice))
      this.#deps.onEvicted?.(jobMessages.historyEvicted(summarizeEvictions(evictions)));
    await this.forget(evictions.map(({ operation }) => operation.operationId));
  }
}
