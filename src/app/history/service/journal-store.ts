/**
 * One folder of the undo journal: a file for each operation, and an index. Any process may append to the index. Only
 * the processes that record their operations here rewrite it, or evict from it.
 */

import type { Logger } from '#core/base/logger.ts';
import { ZooError } from '#core/model/errors.ts';
import type { AppendOnlyLog } from '#core/transfer/ports.ts';
import type { HistoryFolder, SharedAppendLog } from '../../shared/service/ports.ts';
import { extendRoot } from '../core/changes.ts';
import { getUndoId, type HistoryOperation } from '../contract/history.ts';
import { parseJournalEntry, removeStoredPasswords, type JournalEntry } from './journal-entry.ts';
import {
  canSkipFullRead,
  HISTORY_INDEX_FILE,
  INDEX_VERSION,
  parseIndexLine,
  toEndLine,
  toLogFileName,
  type IndexLine,
} from './journal-index.ts';
import { isPackedLine, packLines, unpackLines } from './packed-lines.ts';

/** The index is compacted when it has more than this many lines per operation. */
const COMPACTION_LINES_PER_OPERATION = 8;
const MIN_LINES_FOR_COMPACTION = 1_000;
/** A `checked` line counts while it is this near the end of the index, which is fewer than 100 operations. */
const TAIL_BYTES = 24 * 1024;

export interface StoredOperation {
  operation: HistoryOperation;
  fileBytes: number;
  readonly undone: Set<number>;
}

export interface JournalStoreDeps {
  readonly folder: HistoryFolder;
  readonly logger: Logger;
  /** Whether this process records its operations here. */
  readonly isOwn: boolean;
  /** Whether the process may end after one write, for which reading a long index would take most of its time. */
  readonly isShortLived?: boolean | undefined;
}

/** The size of an operation that has no end in the index. */
type CountedSize = Pick<HistoryOperation, 'nodes' | 'bytes' | 'writtenRoot'> & { fileBytes: number };

export class JournalStore {
  readonly #deps: JournalStoreDeps;
  readonly #index: SharedAppendLog;
  #operations = new Map<string, StoredOperation>();
  readonly #uncleanedIds = new Set<string>();
  readonly #countedSizes = new Map<string, CountedSize>();
  readonly #openIds = new Set<string>();
  #indexLines = 0;
  #hasVersion = false;
  #isLoaded = false;
  #needsCheckedLine = false;
  #queue: Promise<unknown> = Promise.resolve();
  #revision = 0;

  constructor(deps: JournalStoreDeps) {
    this.#deps = deps;
    this.#index = deps.folder.log(HISTORY_INDEX_FILE);
  }

  /** The operations by ID, oldest first. */
  get operations(): ReadonlyMap<string, StoredOperation> {
    return this.#operations;
  }

  /** The operations that this process is recording. */
  get openIds(): ReadonlySet<string> {
    return this.#openIds;
  }

  /** Increases whenever the store has learned something from the disk. */
  get revision(): number {
    return this.#revision;
  }

  get locks(): HistoryFolder['locks'] {
    return this.#deps.folder.locks;
  }

  /** Reads the index, unless it has been read. */
  async load(): Promise<void> {
    if (!this.#isLoaded) await this.#enqueue(async () => (this.#isLoaded ? undefined : this.#read()));
  }

  /**
   * Reads the index before a write, unless another command has done so recently. In that case `operations` has only
   * those of this process, and nothing may be evicted.
   *
   * @returns Whether the index has been read.
   */
  async loadIfDue(): Promise<boolean> {
    if (this.#isLoaded) return true;

    // A short index has no tail, and is always read whole.
    const tail = this.#deps.isShortLived ? await this.#index.readTail?.(TAIL_BYTES) : null;
    if (tail != null) {
      if (canSkipFullRead(tail)) return false;
      this.#needsCheckedLine = true;
    }

    await this.load();
    return true;
  }

  /** Spares the next commands from reading the index, if this one had to. Call it after the evictions. */
  async writeCheckedLine(spareBytes: number): Promise<void> {
    if (!this.#needsCheckedLine) return;
    this.#needsCheckedLine = false;
    if (spareBytes > 0) await this.#write({ forget: [], checked: { version: INDEX_VERSION, spareBytes } });
  }

  /** Takes in what other processes have written, and counts the operations whose process has died. */
  refresh(): Promise<void> {
    return this.#enqueue(async () => ((await this.#isOutdated()) ? this.#read() : this.#countInterrupted()));
  }

  log(operationId: string): AppendOnlyLog {
    return this.#deps.folder.log(toLogFileName(operationId));
  }

  /** Replaces the file of an operation whose log is closed. */
  rewrite(operationId: string, lines: AsyncIterable<string>): Promise<void> {
    return this.#deps.folder.rewrite(toLogFileName(operationId), lines);
  }

  /** Yields one line for each entry in an operation's file. */
  readLines(log: AppendOnlyLog): AsyncIterable<string> {
    return unpackLines(log.read(), this.#deps.folder.compressor);
  }

  /** Returns the lines that store these entries. */
  async pack(lines: readonly string[]): Promise<string[]> {
    const packed = await packLines(lines, this.#deps.folder.compressor);
    if (!this.#hasVersion && packed.some(isPackedLine)) await this.#write({ version: INDEX_VERSION });
    return packed;
  }

  /** Parses one line of an operation's file. Returns null if the line is damaged. */
  parse(line: string, operationId: string): JournalEntry | null {
    try {
      return parseJournalEntry(line);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      this.#deps.logger.log('warn', 'skipping an unreadable entry in the undo history', { operationId });
      return null;
    }
  }

  async open(operation: HistoryOperation): Promise<void> {
    this.#openIds.add(operation.operationId);
    await this.#write({ op: operation, clean: true }).catch((error: unknown) => {
      this.#openIds.delete(operation.operationId);
      throw error;
    });
  }

  /** Ends an operation in memory, so that it can be undone even if the disk fails. The result ends it on disk. */
  close(operation: HistoryOperation, fileBytes: number): Promise<void> {
    const { operationId } = operation;
    const hasNewPath = this.#operations.get(operationId)?.operation.path !== operation.path;
    this.#openIds.delete(operationId);
    this.#operations.set(operationId, { operation: this.#withOrigin(operation), fileBytes, undone: new Set() });
    return this.#write(...(hasNewPath ? [{ op: operation, clean: true }] : []), toEndLine(operation, fileBytes));
  }

  markUndone(operationId: string, indexes: readonly number[], whole: boolean): Promise<void> {
    const line = { undone: { operationId, indexes: [...indexes], whole } };
    // The znodes are restored, even if the disk fails now.
    this.#applyIndexLine(line);
    return this.#write(line);
  }

  /** Marks the sides that an undo has already finished. A failure is only logged. */
  async markUndoIncomplete(jobId: string): Promise<void> {
    const sides = [...this.#operations.values()].filter(
      ({ operation }) => operation.jobId === jobId && operation.state === 'done' && operation.outcome === undefined,
    );
    for (const { operation, fileBytes } of sides) {
      const incomplete = { ...operation, outcome: { isIncomplete: true } };
      await this.#logFailure(operation.operationId, () => this.close(incomplete, fileBytes));
    }
  }

  /** Lets all entries of an operation be undone again. */
  reopen({ operation, fileBytes }: StoredOperation, isPartlyUndone: boolean): Promise<void> {
    const { operationId } = operation;
    return this.#write(
      { op: operation, clean: !this.#uncleanedIds.has(operationId) },
      toEndLine(operation, fileBytes),
      ...(isPartlyUndone ? [{ undone: { operationId, indexes: [], whole: false } }] : []),
    );
  }

  async remove(operationIds: readonly string[]): Promise<void> {
    if (operationIds.length === 0) return;
    await this.#write({ forget: [...operationIds] });
    for (const id of operationIds) await this.#deps.folder.remove(toLogFileName(id));
  }

  /** Returns the undo IDs of the entries that any process is recording or undoing. */
  async listRunning(): Promise<ReadonlySet<string>> {
    const open = [...this.#openIds].map((operationId) => getUndoId({ operationId }));
    return new Set([...open, ...((await this.locks?.listHeld()) ?? [])]);
  }

  async #isOutdated(): Promise<boolean> {
    return !this.#isLoaded || (await this.#index.isOutdated?.()) === true;
  }

  /** Reading, appending and compacting take turns, so that memory always matches a state of the index. */
  #enqueue(work: () => Promise<void>): Promise<void> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => undefined);
    return result;
  }

  async #read(): Promise<void> {
    this.#isLoaded = false;
    const lines: IndexLine[] = [];
    for await (const text of this.#index.read()) {
      const line = parseIndexLine(text);
      if (line === null) this.#deps.logger.log('warn', 'skipping an unreadable line in the undo history index');
      else lines.push(line);
    }

    this.#operations = new Map();
    this.#hasVersion = false;
    this.#indexLines = lines.length;
    for (const line of lines) this.#applyIndexLine(line);
    this.#revision++;

    if (this.#deps.isOwn) await this.#removePasswords();
    await this.#countInterrupted();
    this.#isLoaded = true;
  }

  async #removePasswords(): Promise<void> {
    const cleaned: string[] = [];
    for (const operationId of this.#uncleanedIds) {
      if (!this.#operations.has(operationId)) continue;
      await this.#logFailure(operationId, async () => {
        const log = this.log(operationId);
        await removeStoredPasswords(log).finally(() => log.close());
        cleaned.push(operationId);
      });
    }
    // If this fails, the next start checks the operations again.
    if (cleaned.length > 0) await this.#append([{ cleaned }]).catch(() => undefined);
  }

  /** Counts the entries of the operations whose process has died. Their writes may or may not have been applied. */
  async #countInterrupted(): Promise<void> {
    // An undo changes the state of such an operation, but does not record its size.
    const unended = [...this.#operations.values()].filter(
      ({ operation: { state }, fileBytes }) => state === 'kept' || (state !== 'done' && fileBytes === 0),
    );
    if (unended.length === 0) return;

    const running = await this.listRunning();
    for (const stored of unended) {
      const { operationId } = stored.operation;
      if (!this.#countedSizes.has(operationId) && !running.has(getUndoId(stored.operation)))
        await this.#logFailure(operationId, () => this.#count(operationId));

      const size = this.#countedSizes.get(operationId);
      if (size === undefined) continue;
      const { fileBytes, ...counted } = size;
      stored.operation = { ...stored.operation, ...counted };
      stored.fileBytes = fileBytes;
    }
  }

  async #count(operationId: string): Promise<void> {
    const log = this.log(operationId);
    const size: CountedSize = { nodes: 0, bytes: 0, fileBytes: 0 };
    for await (const line of log.read()) size.fileBytes += line.length + 1;
    for await (const line of this.readLines(log)) {
      const image = this.parse(line, operationId);
      if (image === null) continue;
      size.nodes++;
      size.writtenRoot = extendRoot(size.writtenRoot, image.path);
      size.bytes += image.data?.length ?? 0;
    }
    await log.close();
    this.#countedSizes.set(operationId, size);
    this.#revision++;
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

  #withOrigin(operation: HistoryOperation): HistoryOperation {
    const { origin } = this.#deps.folder;
    return origin === undefined ? operation : { origin, ...operation };
  }

  #applyIndexLine(line: IndexLine): void {
    if ('version' in line) {
      this.#hasVersion = true;
    } else if ('cleaned' in line) {
      for (const id of line.cleaned) this.#uncleanedIds.delete(id);
    } else if ('op' in line) {
      const operation = this.#withOrigin(line.op);
      if (line.clean !== true && operation.kind !== 'delete') this.#uncleanedIds.add(operation.operationId);
      this.#operations.set(operation.operationId, { operation, fileBytes: 0, undone: new Set() });
    } else if ('end' in line) {
      const stored = this.#operations.get(line.end.operationId);
      if (stored === undefined) return;
      const { fileBytes, ...ended } = line.end;
      stored.operation = { ...stored.operation, ...ended, state: 'done' };
      stored.fileBytes = fileBytes;
    } else if ('undone' in line) {
      const stored = this.#operations.get(line.undone.operationId);
      if (stored === undefined) return;
      for (const index of line.undone.indexes) stored.undone.add(index);
      stored.operation = { ...stored.operation, state: line.undone.whole ? 'undone' : 'partly' };
    } else {
      for (const id of line.forget) this.#operations.delete(id);
    }
  }

  #write(...lines: IndexLine[]): Promise<void> {
    return this.#enqueue(async () => {
      await this.#append(lines);
      const maxLines = Math.max(MIN_LINES_FOR_COMPACTION, this.#operations.size * COMPACTION_LINES_PER_OPERATION);
      if (this.#deps.isOwn && this.#indexLines > maxLines) await this.#compact();
    });
  }

  async #append(lines: readonly IndexLine[]): Promise<void> {
    await this.#index.append(lines.map((line) => JSON.stringify(line)));
    this.#indexLines += lines.length;
    for (const line of lines) this.#applyIndexLine(line);
  }

  async #compact(): Promise<void> {
    try {
      if (await this.#isOutdated()) await this.#read();
      const lines = [...this.#operations.values()].flatMap((stored) => this.#toIndexLines(stored));
      if (this.#hasVersion) lines.unshift({ version: INDEX_VERSION });
      this.#indexLines = lines.length;
      await this.#index.replace(lines.map((line) => JSON.stringify(line)));
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      // The uncompacted index is still complete, so the write that triggered the compaction must not fail.
      this.#deps.logger.log('warn', 'cannot compact the undo history index', { reason: error.message });
    }
  }

  #toIndexLines({ operation, fileBytes, undone }: StoredOperation): IndexLine[] {
    const { operationId, state } = operation;
    const lines: IndexLine[] = [{ op: operation, clean: !this.#uncleanedIds.has(operationId) }];
    if (state !== 'kept') lines.push(toEndLine(operation, fileBytes));
    if (state === 'undone' || state === 'partly')
      lines.push({ undone: { operationId, indexes: [...undone], whole: state === 'undone' } });
    return lines;
  }
}
