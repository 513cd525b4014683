/**
 * The undo journal stores znodes on disk before the app overwrites or deletes them. It has one file per operation and
 * an index of all operations. `keep` resolves only once the images would survive a power failure. When the journal is
 * full, the oldest operations are evicted, but never the newest one or one in progress. An unreadable operation does
 * not affect the others.
 */

import * as v from 'valibot';
import type { Clock } from '../../../core/base/clock.ts';
import type { Logger } from '../../../core/base/logger.ts';
import type { Random } from '../../../core/base/random.ts';
import { HistoryOperation } from '../../contract/history.ts';
import { UsageError, ZooError } from '../../../core/model/errors.ts';
import type { LogFolder } from '../ports.ts';
import type { AppendLog, Base64 } from '../../../core/transfer/ports.ts';
import { newId } from '../util/ids.ts';
import { parseEntry, type KeptImage } from './entry.ts';
import { OperationWriter } from './operation-writer.ts';

export type { OpenOperation } from './operation-writer.ts';

/**
 * The size limit for all operations together. Above it, the oldest operations are evicted, but never the newest one.
 */
export const HISTORY_BYTES_MAX = 200 * 1024 * 1024;
export const HISTORY_OPERATIONS_MAX = 5_000;
/**
 * Create operations beyond this number are evicted first, so that a script cannot push out the copies of deleted data.
 */
const PROTECTED_CREATES_MAX = 1_000;
export const HISTORY_INDEX = 'index.log';
/** The index is compacted when it has more than this many lines per operation. */
const INDEX_SLACK = 8;
const INDEX_LINES_MIN = 1_000;

type Operation = HistoryOperation;

/** The metadata that is needed to begin an operation in the journal. */
export type OperationFacts = Pick<
  Operation,
  'ensemble' | 'profileId' | 'kind' | 'path' | 'below' | 'renamedTo' | 'job'
>;

const IndexLine = v.union([
  v.object({ op: HistoryOperation }),
  v.object({ end: v.object({ operationId: v.string(), nodes: v.number(), bytes: v.number(), fileBytes: v.number() }) }),
  v.object({ undone: v.object({ operationId: v.string(), indexes: v.array(v.number()), whole: v.boolean() }) }),
  v.object({ forget: v.array(v.string()) }),
]);
type IndexLine = v.InferOutput<typeof IndexLine>;

interface Known {
  operation: Operation;
  fileBytes: number;
  readonly undone: Set<number>;
}

export interface JournalParts {
  readonly folder: LogFolder;
  readonly base64: Base64;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly onChanged: (operation: Operation) => void;
  readonly onForgotten: (operationIds: readonly string[] | null) => void;
  readonly bytesMax?: number;
}

export class Journal {
  readonly #parts: JournalParts;
  readonly #known = new Map<string, Known>();
  readonly #open = new Set<string>();
  readonly #index: AppendLog;
  #indexLines = 0;
  #linesUnderWay = 0;
  #loading: Promise<void> | null = null;

  constructor(parts: JournalParts) {
    this.#parts = parts;
    this.#index = parts.folder.log(HISTORY_INDEX);
  }

  /**
   * Begins an operation. Nothing is written to disk until its first znode is recorded.
   *
   * @throws UsageError FileFailed if the journal cannot be read. The caller must not overwrite anything in that case.
   */
  async begin(facts: OperationFacts): Promise<OperationWriter> {
    await this.#load();
    return new OperationWriter(this, {
      ...facts,
      operationId: newId(this.#parts.random),
      atMs: this.#parts.clock.wallMs(),
      nodes: 0,
      bytes: 0,
      state: 'kept',
    });
  }

  /** Returns all operations, newest first. */
  async operations(): Promise<readonly Operation[]> {
    await this.#load();
    return [...this.#known.values()].map(({ operation }) => operation).reverse();
  }

  async bytesOnDisk(): Promise<number> {
    await this.#load();
    let bytes = 0;
    for (const { fileBytes } of this.#known.values()) bytes += fileBytes;
    return bytes;
  }

  /** @throws UsageError UnknownOperation if the journal does not have the operation. */
  async get(operationId: string): Promise<{ readonly operation: Operation; readonly undone: ReadonlySet<number> }> {
    await this.#load();
    const known = this.#known.get(operationId);
    if (known === undefined) throw new UsageError('UnknownOperation', 'History does not have this operation any more');
    return known;
  }

  /**
   * Yields the entries of an operation in the order in which they were written, each with its line number. Damaged
   * lines are skipped.
   *
   * @throws UsageError UnknownOperation or FileFailed.
   */
  async *entries(operationId: string): AsyncGenerator<KeptImage & { readonly index: number }> {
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
      if (!this.#open.has(operationId)) await log.close();
    }
  }

  /**
   * Records that these entries have been undone.
   *
   * @param whole Whether the operation is now completely undone.
   */
  async markUndone(operationId: string, indexes: readonly number[], whole: boolean): Promise<void> {
    const known = this.#known.get(operationId);
    if (known === undefined) return;
    for (const index of indexes) known.undone.add(index);
    known.operation = { ...known.operation, state: whole ? 'undone' : 'partly' };
    await this.#write({ undone: { operationId, indexes: [...indexes], whole } });
    this.#parts.onChanged(known.operation);
  }

  /**
   * Permanently deletes operations, except those in progress.
   *
   * @param operationIds The operations to delete, or null for all.
   */
  async forget(operationIds: readonly string[] | null): Promise<void> {
    await this.#load();
    const ids = (operationIds ?? [...this.#known.keys()]).filter((id) => this.#known.has(id) && !this.#open.has(id));
    if (ids.length === 0) return;
    await this.#write({ forget: ids });
    for (const id of ids) await this.#parts.folder.remove(fileOf(id));
    this.#parts.onForgotten(operationIds === null ? null : ids);
  }

  /** Adds an operation to the index and returns its log file. Only OperationWriter calls this. */
  async start(operation: Operation): Promise<AppendLog> {
    this.#open.add(operation.operationId);
    await this.#write({ op: toStored(operation) }).catch((error: unknown) => {
      this.#open.delete(operation.operationId);
      throw error;
    });
    return this.#log(operation.operationId);
  }

  /**
   * Records the end of an operation. Only OperationWriter calls this. A disk error is only logged, because the images
   * are already durable.
   */
  async finish(log: AppendLog, operation: Operation, fileBytes: number): Promise<void> {
    const { operationId, nodes, bytes } = operation;
    const pathChanged = this.#known.get(operationId)?.operation.path !== operation.path;
    this.#open.delete(operationId);
    this.#known.set(operationId, { operation, fileBytes, undone: new Set() });
    this.#parts.onChanged(operation);
    try {
      await log.close();
      if (pathChanged) await this.#write({ op: toStored(operation) });
      await this.#write({ end: { operationId, nodes, bytes, fileBytes } });
      await (nodes === 0 ? this.forget([operationId]) : this.#makeRoom());
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      this.#parts.logger.log('warn', 'the end of an operation could not be written to History', {
        reason: error.message,
      });
    }
  }

  get logger(): Logger {
    return this.#parts.logger;
  }

  get base64(): Base64 {
    return this.#parts.base64;
  }

  #log(operationId: string): AppendLog {
    return this.#parts.folder.log(fileOf(operationId));
  }

  #load(): Promise<void> {
    this.#loading ??= this.#read().catch((error: unknown) => {
      this.#loading = null;
      throw error;
    });
    return this.#loading;
  }

  async #read(): Promise<void> {
    this.#known.clear();
    this.#indexLines = 0;
    for await (const text of this.#index.read()) {
      this.#indexLines++;
      const line = parseIndex(text);
      if (line === null) this.#parts.logger.log('warn', 'a line of the history index cannot be read');
      else this.#take(line);
    }
    for (const [operationId, known] of this.#known)
      if (known.operation.state === 'kept') await this.#tryRecount(operationId, known);
  }

  /** Errors are only logged, because one unreadable operation must not disable the whole journal. */
  async #tryRecount(operationId: string, known: Known): Promise<void> {
    try {
      await this.#recount(operationId, known);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      this.#parts.logger.log('warn', 'an operation of History cannot be read', { operationId, reason: error.message });
    }
  }

  /** @returns null if the line is damaged. */
  parse(line: string, operationId: string): KeptImage | null {
    try {
      return parseEntry(line, this.#parts.base64);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      this.#parts.logger.log('warn', 'a line of an operation of History cannot be read', { operationId });
      return null;
    }
  }

  /**
   * Counts the entries of an operation that was interrupted when the app exited. Whether its writes were applied is
   * unknown.
   */
  async #recount(operationId: string, known: Known): Promise<void> {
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
    known.operation = { ...known.operation, nodes, bytes };
    known.fileBytes = fileBytes;
  }

  #take(line: IndexLine): void {
    if ('op' in line) {
      this.#known.set(line.op.operationId, { operation: fromStored(line.op), fileBytes: 0, undone: new Set() });
    } else if ('end' in line) {
      const known = this.#known.get(line.end.operationId);
      if (known === undefined) return;
      const { nodes, bytes, fileBytes } = line.end;
      known.operation = { ...known.operation, nodes, bytes, state: 'done' };
      known.fileBytes = fileBytes;
    } else if ('undone' in line) {
      const known = this.#known.get(line.undone.operationId);
      if (known === undefined) return;
      for (const index of line.undone.indexes) known.undone.add(index);
      known.operation = { ...known.operation, state: line.undone.whole ? 'undone' : 'partly' };
    } else {
      for (const id of line.forget) this.#known.delete(id);
    }
  }

  /**
   * Appends a line to the index. Compaction rewrites the index from memory, so it runs only when no append is pending.
   */
  async #write(line: IndexLine): Promise<void> {
    this.#indexLines++;
    this.#linesUnderWay++;
    try {
      await this.#index.append([JSON.stringify(line)]);
      this.#take(line);
    } finally {
      this.#linesUnderWay--;
    }
    if (this.#linesUnderWay === 0 && this.#indexLines > Math.max(INDEX_LINES_MIN, this.#known.size * INDEX_SLACK))
      await this.#compact();
  }

  async #compact(): Promise<void> {
    const lines: IndexLine[] = [];
    for (const [operationId, { operation, fileBytes, undone }] of this.#known) {
      lines.push({ op: toStored(operation) });
      const { nodes, bytes, state } = operation;
      if (state !== 'kept') lines.push({ end: { operationId, nodes, bytes, fileBytes } });
      if (undone.size > 0) lines.push({ undone: { operationId, indexes: [...undone], whole: state === 'undone' } });
    }
    this.#indexLines = lines.length;
    try {
      await this.#index.replace(lines.map((line) => JSON.stringify(line)));
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      // The long index is still complete, so the write that triggered the compaction must not fail.
      this.#parts.logger.log('warn', 'the history index could not be compacted', { reason: error.message });
    }
  }

  async #makeRoom(): Promise<void> {
    const { bytesMax = HISTORY_BYTES_MAX } = this.#parts;
    const excess = this.#known.size - HISTORY_OPERATIONS_MAX;
    if (excess > 0) {
      const creates = [...this.#known].filter(([, { operation }]) => operation.kind === 'create').map(([id]) => id);
      await this.forget(creates.slice(0, -PROTECTED_CREATES_MAX).slice(0, excess));
    }
    let bytes = await this.bytesOnDisk();
    const gone: string[] = [];
    // Never evict the newest operation, however large it is. The user is most likely to want to undo that one.
    for (const [id, { fileBytes }] of [...this.#known].slice(0, -1)) {
      if (bytes <= bytesMax && this.#known.size - gone.length <= HISTORY_OPERATIONS_MAX) break;
      if (this.#open.has(id)) continue;
      gone.push(id);
      bytes -= fileBytes;
    }
    if (gone.length > 0) await this.forget(gone);
  }
}

/** Older releases skip index lines of an unknown kind, so a create is stored as a transfer job, which they can undo. */
const toStored = (operation: Operation): Operation =>
  operation.kind === 'create' ? { ...operation, kind: 'transfer', job: 'create' } : operation;

function fromStored(stored: Operation): Operation {
  const { job, ...operation } = stored;
  return job === 'create' ? { ...operation, kind: 'create' } : stored;
}

const fileOf = (operationId: string): string => `${operationId}.log`;

function parseIndex(text: string): IndexLine | null {
  try {
    const parsed = v.safeParse(IndexLine, JSON.parse(text));
    return parsed.success ? parsed.output : null;
  } catch {
    return null;
  }
}
