/**
 * The undo journal stores a copy of each znode (its before-image) on disk before the app overwrites or deletes it.
 * `save` resolves only once the copies are durable. An unreadable operation does not affect the others.
 *
 * The window and the commands record in separate stores, and each evicts only from its own (`retention.ts`). Both
 * list and undo the operations of all stores, and the jobs of commands, which have archives. A process holds the lock
 * of an operation while it records or undoes it, and no other process then undoes, evicts or clears it.
 */

import { jobMessages } from '#core/messages/jobs.ts';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import type { Clock } from '#core/base/clock.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import type { Logger } from '#core/base/logger.ts';
import type { Random } from '#core/base/random.ts';
import { getUndoId, isArchiveId, type HistoryOperation } from '../contract/history.ts';
import { findChange, mergeByTime, type HistoryChange } from '../core/changes.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import type { ArchivedChanges, ArchivedOperation } from '../contract/stored-changes.ts';
import type { HistoryFolder, HistoryLock } from '../../shared/service/ports.ts';
import type { AppendOnlyLog } from '#core/transfer/ports.ts';
import { createRandomId } from '../../shared/service/util/ids.ts';
import { formatJournalEntry, type IndexedEntry, type JournalEntry } from './journal-entry.ts';
import {
  findRunOffsets,
  findRuns,
  groupRuns,
  joinRuns,
  listRunIds,
  listUndoneIndexes,
  readJoinedLines,
  type RunLineDeps,
  type Runs,
} from './journal-runs.ts';
import { JournalStore } from './journal-store.ts';
import { markUndone } from './mark-undone.ts';
import { JournalOperationWriter } from './operation-writer.ts';
import {
  countSpareBytes,
  forecastEvictions,
  MAX_HISTORY_BYTES,
  selectEvictions,
  summarizeEvictions,
  type RetentionState,
} from './retention.ts';

export type { InProgressJournalOperation } from './operation-writer.ts';

type Operation = HistoryOperation;

/** In characters of the lines. */
const MAX_BATCH_LENGTH = 256 * 1024;

/** The metadata that is needed to begin an operation in the journal. */
export type NewHistoryOperationFields = Omit<Operation, 'operationId' | 'atMs' | 'nodes' | 'bytes' | 'state'>;

interface LocatedRuns {
  readonly store: JournalStore;
  readonly runs: Runs;
}

export interface UndoJournalDeps {
  /** The store in which this process records its operations. */
  readonly folder: HistoryFolder;
  /** The other stores. They are opened on first use, so that a command that only writes does not wait for them. */
  readonly listOtherFolders?: (() => Promise<readonly HistoryFolder[]>) | undefined;
  /** Opens the records of the commands' jobs. It is called on first use. */
  readonly openArchives?: (() => Promise<ArchivedChanges | undefined>) | undefined;
  /** The origin of this process's operations. The window has none. */
  readonly origin?: Operation['origin'];
  /** Set for a command. It evicts in batches, so that most writes need not read the index. */
  readonly isShortLived?: boolean | undefined;
  readonly hashData?: RunLineDeps['hashData'];
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly onChanged: (operation: Operation) => void;
  readonly onForgotten: (operationIds: readonly string[] | null) => void;
  /** Receives a notice for the user when a recent or partly undone operation is evicted. */
  readonly onEvicted?: ((notice: KeyedMessage) => void) | undefined;
  readonly bytesMax?: number | undefined;
  readonly oldBytesMax?: number | undefined;
}

export class UndoJournal {
  readonly #deps: UndoJournalDeps;
  readonly #own: JournalStore;
  #others: Promise<readonly JournalStore[]> | null = null;
  #archives: Promise<ArchivedChanges | undefined> | undefined;
  readonly #problems = new Map<JournalStore, ZooError>();
  readonly #recordingLocks = new Map<string, HistoryLock | null | undefined>();
  readonly #pinnedIds: string[] = [];

  constructor(deps: UndoJournalDeps) {
    this.#deps = deps;
    this.#own = new JournalStore({ ...deps, isOwn: true });
  }

  /**
   * Begins an operation. Only the write module may call this. Nothing is written to disk until its first znode is recorded.
   *
   * @throws UsageError FileFailed if the journal cannot be read, or AlreadyRunning if it resumes a job that is being
   *   undone. The caller must not overwrite anything in that case.
   */
  async beginOperation(info: NewHistoryOperationFields): Promise<JournalOperationWriter> {
    await (info.jobId === undefined ? this.#own.loadIfDue() : this.#own.load());
    const earlierRuns = info.jobId === undefined ? [] : this.#listRuns(info.jobId);
    await this.#throwIfBeingUndone(earlierRuns);

    const { origin, random, clock } = this.#deps;
    const writer = new JournalOperationWriter(this, {
      ...info,
      ...(info.undoes !== undefined && (await this.#inheritConnection(info, info.undoes))),
      ...(origin && { origin }),
      operationId: createRandomId(random),
      atMs: clock.wallMs(),
      nodes: 0,
      bytes: 0,
      state: 'kept',
    });
    // A resumed job may write before it records anything, and its earlier runs must not be undone meanwhile.
    if (earlierRuns.length > 0) await writer.open();
    return writer;
  }

  #listRuns(jobId: string): Operation[] {
    return [...this.#own.operations.values()].map(({ operation }) => operation).filter((run) => run.jobId === jobId);
  }

  async #throwIfBeingUndone(earlierRuns: readonly Operation[]): Promise<void> {
    const held = earlierRuns.length === 0 ? [] : ((await this.#own.locks?.listHeld()) ?? []);
    for (const run of earlierRuns) if (held.includes(getUndoId(run))) throw createRunningError(run);
  }

  /** An undo belongs to the connection of its original, whoever runs it. The route of a move names its sides by that ID. */
  async #inheritConnection(own: NewHistoryOperationFields, undoes: string): Promise<Partial<Operation>> {
    const original = await this.find(undoes);
    if (original === undefined) return {};
    const connectOptions = own.connectOptions ?? original.connectOptions;
    const { profileId, jobSide } = original;
    return { profileId, ...(connectOptions && { connectOptions }), ...(jobSide && { jobSide }) };
  }

  /** Takes in what other processes have written. Returns a number that increases whenever there was something. */
  async refresh(): Promise<number> {
    const stores = await this.#openStores((store) => store.refresh());
    return stores.reduce((sum, { revision }) => sum + revision, 0);
  }

  /** Why the stores of other processes are missing from the operations. */
  get problems(): readonly ZooError[] {
    return [...this.#problems.values()];
  }

  /** Returns the operations of all stores, newest first. */
  async operations(): Promise<readonly Operation[]> {
    const stores = await this.#openStores();
    return stores.map((store) => groupRuns(store).map(joinRuns).reverse()).reduce(mergeByTime);
  }

  /** Returns the current operations of all processes, including the jobs of commands, newest first. */
  async listAll(): Promise<readonly Operation[]> {
    await this.refresh();
    return mergeByTime(await this.operations(), (await (await this.openArchives())?.list()) ?? []);
  }

  /** Finds a change by the ID that commands print. It reads no other job's record. */
  async findChange(undoId: string): Promise<HistoryChange | undefined> {
    const archived = (await (await this.openArchives())?.findChange(undoId)) ?? [];
    if (archived.length > 0) return findChange(archived, undoId);
    await this.refresh();
    return findChange(await this.operations(), undoId);
  }

  openArchives(): Promise<ArchivedChanges | undefined> {
    return (this.#archives ??= Promise.resolve(this.#deps.openArchives?.()));
  }

  /** Returns the undo IDs of the entries that any process is recording or undoing. */
  async listRunning(): Promise<ReadonlySet<string>> {
    const running = new Set<string>();
    for (const store of await this.#openStores()) {
      const held = await store.listRunning();
      if (held.size === 0) continue;
      for (const id of held) running.add(id);
      for (const runs of groupRuns(store)) if (isRunning(runs, held)) running.add(getUndoId(runs[0].operation));
    }
    return running;
  }

  async bytesOnDisk(): Promise<number> {
    let bytes = 0;
    for (const store of await this.#openStores())
      for (const { fileBytes } of store.operations.values()) bytes += fileBytes;
    return bytes;
  }

  async find(operationId: string | undefined): Promise<Operation | undefined> {
    const archived = await this.#findArchived(operationId);
    if (archived !== undefined) return archived.operation;
    const located = await this.#locate(operationId);
    return located && joinRuns(located.runs);
  }

  /**
   * `undone` has the entries that a partial undo has restored. An archive does not remember them.
   *
   * @throws UsageError UnknownOperation if the journal does not have the operation.
   */
  async get(operationId: string): Promise<{ readonly operation: Operation; readonly undone: ReadonlySet<number> }> {
    const archived = await this.#findArchived(operationId);
    if (archived !== undefined) return { operation: archived.operation, undone: new Set() };

    const { store, runs } = await this.#require(operationId);
    if (runs.length === 1) return runs[0];

    const offsets = await findRunOffsets(store, runs);
    return { operation: joinRuns(runs), undone: listUndoneIndexes(runs, offsets) };
  }

  /**
   * Yields the entries of an operation in the order in which they were written, each with its line number. Damaged
   * lines are skipped.
   *
   * @throws UsageError UnknownOperation or FileFailed.
   */
  async *entries(operationId: string): AsyncGenerator<JournalEntry & { readonly index: number }> {
    for await (const batch of this.readEntries(operationId))
      for (const { index, image } of batch) if (image !== null) yield { ...image, index };
  }

  /**
   * Yields the entries of an operation in batches, by ascending index, whatever its stored form.
   *
   * @throws UsageError UnknownOperation, FileFailed, or BadExport for a damaged archive.
   */
  async *readEntries(
    operationId: string,
    isWanted: (index: number) => boolean = () => true,
  ): AsyncGenerator<readonly IndexedEntry[]> {
    const archived = await this.#findArchived(operationId);
    if (archived !== undefined) return yield* archived.readEntries(isWanted);

    let batch: IndexedEntry[] = [];
    let length = 0;
    let index = -1;
    for await (const line of this.lines(operationId)) {
      if (!isWanted(++index)) continue;
      batch.push({ index, image: this.parse(line, operationId) });
      if ((length += line.length) < MAX_BATCH_LENGTH) continue;
      yield batch;
      batch = [];
      length = 0;
    }
    if (batch.length > 0) yield batch;
  }

  /**
   * Yields the unparsed lines of an operation that has no archive.
   *
   * @throws UsageError UnknownOperation or FileFailed.
   */
  async *lines(operationId: string): AsyncGenerator<string> {
    const { store, runs } = await this.#require(operationId);
    const { hashData } = this.#deps;
    yield* readJoinedLines(store, runs, { hashData, format: formatJournalEntry });
  }

  /** Parses one line of an operation's file. Returns null if the line is damaged. */
  parse(line: string, operationId: string): JournalEntry | null {
    return this.#own.parse(line, operationId);
  }

  /**
   * Records that these entries have been undone.
   *
   * @param whole Whether the operation is now completely undone.
   */
  markUndone(operationId: string, indexes: readonly number[], whole: boolean): Promise<void> {
    return markUndone(this, operationId, indexes, whole);
  }

  /** Updates the state of one operation. Only `markUndone` calls this. */
  async setUndone(operationId: string, indexes: readonly number[], whole: boolean): Promise<void> {
    await this.#setArchivedState(operationId, whole ? 'undone' : 'partly');
    const located = await this.#locate(operationId);
    if (located === undefined) return;

    const { store, runs } = located;
    const offsets = await findRunOffsets(store, runs);
    for (const [at, runId] of listRunIds(runs).entries()) {
      const [start = 0, end = Infinity] = offsets.slice(at, at + 2);
      const inRun = indexes.filter((index) => index >= start && index < end).map((index) => index - start);
      await store.markUndone(runId, inRun, whole);
    }
    this.#reportChange(store, operationId);
  }

  /** Lets all entries of an operation be undone again. */
  async reopen(operationId: string, isPartlyUndone: boolean): Promise<void> {
    await this.#setArchivedState(operationId, isPartlyUndone ? 'partly' : 'done');
    const located = await this.#locate(operationId);
    if (located === undefined) return;

    for (const run of located.runs) await located.store.reopen(run, isPartlyUndone);
    this.#reportChange(located.store, operationId);
  }

  async #setArchivedState(operationId: string, state: 'done' | 'partly' | 'undone'): Promise<void> {
    const archived = await this.#findArchived(operationId);
    if (archived === undefined) return;
    await archived.setState(state);
    // A side without entries shares the state of the other one.
    const sides = await (await this.openArchives())?.findChange(getUndoId({ operationId }));
    for (const side of sides ?? []) this.#deps.onChanged(side);
  }

  /**
   * Permanently deletes operations, except those that any process is recording or undoing.
   *
   * @param operationIds The operations to delete, or null for all.
   */
  async forget(operationIds: readonly string[] | null): Promise<void> {
    await this.#own.load();
    const isOwnOnly = operationIds?.every((id) => this.#own.operations.has(id)) === true;
    const wanted = operationIds && new Set(operationIds);
    const forgotten: string[] = [];
    for (const store of isOwnOnly ? [this.#own] : await this.#openStores()) {
      const running = await store.listRunning();
      const ids = groupRuns(store)
        .filter((runs) => !isRunning(runs, running))
        .map(listRunIds)
        .filter((runIds) => wanted === null || runIds.some((id) => wanted.has(id)))
        .flat();
      await store.remove(ids);
      forgotten.push(...ids);
    }
    if (forgotten.length > 0) this.#deps.onForgotten(operationIds === null ? null : forgotten);
  }

  /**
   * Runs the undo of an operation, which no other process then undoes, evicts or clears.
   *
   * @param mayHaveWritten It is called after the work. If so, the unfinished job of a command can no longer be resumed.
   * @throws UsageError AlreadyRunning if a process is recording or undoing it.
   */
  async withPinned<T>(operationId: string, work: () => Promise<T>, mayHaveWritten = () => true): Promise<T> {
    const claim = await (await this.#findArchived(operationId))?.claim();
    if (claim === null) throw createRunningError({ operationId });
    if (claim !== undefined) return work().finally(() => claim.release(mayHaveWritten()));

    const locks: HistoryLock[] = [];
    this.#pinnedIds.push(operationId);
    try {
      const located = await this.#locate(operationId);
      if (located?.store.locks !== undefined) await this.#lockRuns(located.store, operationId, locks);
      return await work();
    } finally {
      this.#pinnedIds.splice(this.#pinnedIds.indexOf(operationId), 1);
      for (const lock of locks) await lock.release();
    }
  }

  async #lockRuns(store: JournalStore, operationId: string, locks: HistoryLock[]): Promise<void> {
    // The job may have been resumed since the store was read.
    await store.refresh();
    for (const { operation } of findRuns(store, operationId) ?? []) {
      const lock = await store.locks?.acquire(getUndoId(operation));
      if (lock == null) throw createRunningError({ operationId });
      locks.push(lock);
    }
    await this.refresh();
  }

  /** Returns warnings if an operation of this size will not fit or will evict others. An undo passes its original. */
  async forecast(bytes: number, undoes?: string): Promise<KeyedMessage[]> {
    await this.#own.load();
    return forecastEvictions(this.#getRetentionState(undoes === undefined ? [] : [undoes]), bytes);
  }

  /** Adds an operation to the index and returns its log file. Only JournalOperationWriter calls this. */
  async start(operation: Operation): Promise<AppendOnlyLog> {
    const { operationId } = operation;
    const lock = await this.#own.locks?.acquire(getUndoId(operation));
    await this.#own.open(operation).catch(async (error: unknown) => {
      await lock?.release();
      throw error;
    });
    this.#recordingLocks.set(operationId, lock);
    return this.#own.log(operationId);
  }

  /**
   * Records the end of an operation. Only JournalOperationWriter calls this. A disk error is only logged, as the saved
   * znodes are already on disk.
   */
  async finish(log: AppendOnlyLog, operation: Operation, fileBytes: number): Promise<void> {
    const { operationId, nodes } = operation;
    try {
      await log.close();
      await this.#own.close(operation, fileBytes).finally(async () => {
        await this.#recordingLocks.get(operationId)?.release();
        this.#recordingLocks.delete(operationId);
        this.#reportChange(this.#own, operationId);
      });
      await (nodes === 0 ? this.#drop([operation]) : this.#evictIfDue(operationId));
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      this.#deps.logger.log('warn', 'cannot write the result of an operation to the undo history', {
        reason: error.message,
      });
    }
  }

  get ownStore(): JournalStore {
    return this.#own;
  }

  get logger(): Logger {
    return this.#deps.logger;
  }

  get hashData(): RunLineDeps['hashData'] {
    return this.#deps.hashData;
  }

  /** Returns the stores that can be read. The failure of another process's store must not disable this one's undo. */
  async #openStores(open = (store: JournalStore) => store.load()): Promise<JournalStore[]> {
    await open(this.#own);
    this.#others ??= Promise.resolve(this.#deps.listOtherFolders?.() ?? []).then((folders) =>
      folders.map((folder) => new JournalStore({ ...this.#deps, folder, isOwn: false })),
    );

    const stores = [this.#own];
    for (const store of await this.#others) {
      try {
        await open(store);
        this.#problems.delete(store);
        stores.push(store);
      } catch (error) {
        if (!(error instanceof ZooError)) throw error;
        this.#problems.set(store, error);
      }
    }
    return stores;
  }

  async #findArchived(operationId: string | undefined): Promise<ArchivedOperation | undefined> {
    if (operationId === undefined || !isArchiveId(operationId)) return undefined;
    return (await this.openArchives())?.find(operationId);
  }

  async #locate(operationId: string | undefined): Promise<LocatedRuns | undefined> {
    if (operationId === undefined) return undefined;
    // Only a job has other runs, so a command finds its own edit without the index.
    const known = this.#own.operations.get(operationId);
    if (known === undefined || known.operation.jobId !== undefined) await this.#own.load();
    for (const store of this.#own.operations.has(operationId) ? [this.#own] : await this.#openStores()) {
      const runs = findRuns(store, operationId);
      if (runs !== undefined) return { store, runs };
    }
    return undefined;
  }

  async #require(operationId: string): Promise<LocatedRuns> {
    const located = await this.#locate(operationId);
    if (located === undefined) throw new UsageError('UnknownOperation', jobMessages.unknownOperation());
    return located;
  }

  #reportChange(store: JournalStore, operationId: string): void {
    const runs = findRuns(store, operationId);
    if (runs !== undefined) this.#deps.onChanged(joinRuns(runs));
  }

  #getRetentionState(alsoPinned: readonly string[]): RetentionState {
    const { clock, bytesMax: maxBytes = MAX_HISTORY_BYTES, oldBytesMax: maxOldBytes } = this.#deps;
    const pinnedIds = new Set([...this.#own.openIds, ...this.#pinnedIds, ...alsoPinned]);
    return { operations: [...this.#own.operations.values()], pinnedIds, nowMs: clock.wallMs(), maxBytes, maxOldBytes };
  }

  async #evictIfDue(endedId: string): Promise<void> {
    if (!(await this.#own.loadIfDue())) return;
    await this.#evictAfter(endedId);
    await this.#own.writeCheckedLine(countSpareBytes(this.#getRetentionState([])));
  }

  /** The operation that has just ended stays, however large it is. The user is most likely to want to undo that one. */
  async #evictAfter(endedId: string): Promise<void> {
    if (selectEvictions(this.#getRetentionState([endedId])).length === 0) return;

    const running = await this.#own.listRunning();
    const runningIds = [...this.#own.operations.keys()].filter((operationId) =>
      running.has(getUndoId({ operationId })),
    );
    const evictions = selectEvictions(this.#getRetentionState([endedId, ...runningIds]));
    // Notify first, because the removal can fail after it has taken the operations out of the index.
    if (evictions.some(({ needsNotice }) => needsNotice))
      this.#deps.onEvicted?.(jobMessages.historyEvicted(summarizeEvictions(evictions)));
    await this.#drop(evictions.map(({ operation }) => operation));
  }

  /** Removes single runs from this process's store. The other runs of their jobs stay. */
  async #drop(operations: readonly Operation[]): Promise<void> {
    if (operations.length === 0) return;
    const ids = operations.map(({ operationId }) => operationId);
    await this.#own.remove(ids);
    this.#deps.onForgotten(ids);

    const jobIds = new Set(operations.flatMap(({ jobId }) => jobId ?? []));
    if (jobIds.size === 0) return;
    for (const runs of groupRuns(this.#own))
      if (jobIds.has(runs[0].operation.jobId ?? '')) this.#deps.onChanged(joinRuns(runs));
  }
}

export const createRunningError = (operation: Pick<Operation, 'operationId'>): UsageError =>
  new UsageError('AlreadyRunning', storedFileMessages.changeRunning({ id: getUndoId(operation) }));

const isRunning = (runs: Runs, running: ReadonlySet<string>): boolean =>
  runs.some(({ operation }) => running.has(getUndoId(operation)));
