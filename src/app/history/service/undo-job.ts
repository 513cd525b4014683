/**
 * Undoes an operation as a job, and reports every entry that it could not restore. The job can be run again, and then
 * skips the entries that are already undone.
 */

import type { Clock } from '#core/base/clock.ts';
import { isAtomicOperation, type HistoryOperation } from '../contract/history.ts';
import { CancelledError, ZooError } from '#core/model/errors.ts';
import type { ParentAcl } from '#core/model/inherited-acl.ts';
import { findCommonAncestor, getParentPath, isInSubtree } from '#core/model/znode-path.ts';
import type { JobHandle, JobResult, JobNodeResult, JobProgress } from '#core/transfer/api.ts';
import type { TransferEnsembleConnection, JobSessionProvider } from '#core/transfer/endpoint.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import type { TransferPlatformUtils } from '#core/transfer/ports.ts';
import { CreateBatcher } from '#core/transfer/write/create-batcher.ts';
import { CreatedZnodeJournalWriter } from '#core/transfer/write/created-journal.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { UndoJournal, InProgressJournalOperation } from './journal.ts';
import { listGuardedAcls } from './later-values.ts';
import { MissingParentFinder } from './missing-parents.ts';
import { findMoveRoute, MoveCopies, type MoveLookup } from './move-route.ts';
import { findOnlyCopy } from './only-copies.ts';
import { holdsOriginal, keepCopy } from './predict-undo.ts';
import { createRestoredByUndoPredicate } from './restored-znodes.ts';
import { TemporaryUndoAcls } from './undo-acls.ts';
import { UndoCounterRestorer } from './undo-counters.ts';
import { createMissingParent, undoJournalEntry, type UndoContext } from './undo-node.ts';
import { loadBeforeImagesForUndo, planUndo, type PlannedUndoEntry, type UndoPlan } from './undo-plan.ts';
import { didUndoRestoreZnode, createUndoSuccessOutcome, type UndoOutcome } from './undo-rules.ts';
import { undoInTransaction } from './undo-transaction.ts';
import { ControllableJob, TransferJobRun } from '#core/transfer/run.ts';

export interface UndoJobRequest {
  readonly journal: UndoJournal;
  readonly operationId: string;
  /** The root of the subtree that the operation changed. The undo reports each znode's path relative to this root. */
  readonly path: string;
  /** The indexes of the entries to undo, or null for all entries. */
  readonly indexes: ReadonlySet<number> | null;
  readonly conflicts: 'leave' | 'overwrite';
  /** Whether the user accepts that only a part of an atomic operation is undone. */
  readonly allowsPartial: boolean;
  /** Whether the user accepts that a private value gets more readers. */
  readonly acceptsAcl?: boolean | undefined;
  /** See `CopyOptions.keepCounters`. */
  readonly keepCounters?: boolean | undefined;
  /** Forbids creating missing parents and undoing a transaction in steps. */
  readonly isStrict?: boolean;
  /** The undo is itself recorded in the journal. This journal operation stores the values that the undo overwrites. */
  readonly own: InProgressJournalOperation;
  readonly source: JobSessionProvider;
  readonly moves?: MoveLookup;
}

export interface UndoJobDeps {
  readonly clock: Clock;
  readonly tools: TransferPlatformUtils;
  readonly onItems: (items: readonly JobNodeResult[]) => void;
  readonly onProgress: (progress: JobProgress) => void;
  readonly observer?: UndoDetailsListener;
}

/**
 * Receives extra information during an undo: the plan, and the outcome for each created znode. The job's normal results
 * include neither.
 */
export interface UndoDetailsListener {
  onPlan(plan: UndoPlan): void;
  /**
   * Receives the undo outcome of each znode that the original operation created. The znode is also reported through
   * `onItems`.
   */
  onCreatedZnode(outcome: UndoOutcome): void;
}

/** Two batched creates count as one request, and other entries also wait for the disk. */
const ENTRIES_PER_WINDOW_SLOT = 3;
/** The limit for the recorded data of the entries in progress, which is copied into their requests. */
const MAX_RUNNING_BYTES = 16 * 1024 * 1024;
const JOB_OPTIONS = { dryRun: false, ephemerals: false, acl: true, nodesPerSecondMax: null };

/**
 * An undo step can fail for one of these reasons because an ACL has not been restored yet. Such a step is retried after
 * the ACLs are restored.
 */
const ACL_DEPENDENT_REASONS = ['NoAuth', 'parentMissing', 'hasChildren', 'sourceNotRestored', 'exists'];

/** Returns the root of the subtree that contains every znode of an operation. */
export function findCommonRootOfOperation({ path, renamedTo }: HistoryOperation): string {
  return renamedTo === undefined ? path : findCommonAncestor([path, renamedTo]);
}

const canRunTogether = (entry: PlannedUndoEntry, other: PlannedUndoEntry | null): boolean =>
  entry.stage === other?.stage && entry.depth === other.depth && entry.isCopy === other.isCopy;

/** Creates an undo job. It does nothing until `run` is called. */
export function createUndoJob(request: UndoJobRequest, deps: UndoJobDeps): JobHandle {
  return new UndoJob(request, deps);
}

class UndoJob extends ControllableJob {
  readonly #request: UndoJobRequest;
  readonly #endpoint: TransferEnsembleConnection;
  readonly #observer: UndoDetailsListener | undefined;
  readonly #undone = new Set<number>();
  readonly #recorder: CreatedZnodeJournalWriter;
  #plan: UndoPlan | null = null;
  #undoneEarlier: ReadonlySet<number> = new Set();
  /** For each parent that was missing, whether it may exist now. */
  readonly #parents = new Map<string | null, Promise<boolean>>();
  readonly #missingOriginals = new Set<number>();
  /**
   * The undo first restores data and children, and then reverts these ACL changes. Finally, it retries the failed
   * entries in `#retries`.
   */
  readonly #deferredAcls = new Set<number>();
  readonly #retries = new Set<number>();
  readonly #pendingAcls = new Set<string>();
  readonly #laterValues = new Set<string>();
  /** Null once the counters have been restored. */
  #counters: UndoCounterRestorer | null = new UndoCounterRestorer();

  constructor(request: UndoJobRequest, { observer, ...deps }: UndoJobDeps) {
    super(new TransferJobRun('', JOB_OPTIONS, { ...deps, log: null, before: null }, false));
    this.#request = request;
    this.#observer = observer;
    this.#recorder = new CreatedZnodeJournalWriter(request.own, Infinity);
    this.#endpoint = this.jobRun.endpoint({ kind: 'live', source: request.source, path: request.path });
  }

  run(): Promise<JobResult> {
    return this.#request.journal.withPinned(this.#request.operationId, () => this.#run());
  }

  async #run(): Promise<JobResult> {
    const run = this.jobRun;
    const failures: ZooError[] = [];
    let state: JobResult['state'] = 'stopped';
    const noteFailure = (error: unknown): void => {
      if (!(error instanceof ZooError)) throw error;
      failures.push(error);
    };
    run.start();
    try {
      await this.#undoAll()
        .catch(noteFailure)
        .finally(() => this.#finishJournal().catch(noteFailure));
      state = failures.length === 0 ? 'done' : run.control.cancelled ? 'cancelled' : 'stopped';
    } finally {
      await run.close(state);
    }
    return {
      state,
      failure: failures[0] instanceof CancelledError ? null : (failures[0] ?? null),
      // An undo job cannot be resumed. The user starts it again from the History view, and the znodes that are already
      // restored are then reported as unchanged.
      resumable: false,
      progress: this.progress,
      zxidBefore: null,
      zxidAfter: null,
      changed: 0,
      counters: run.counters.summary,
      ...(run.denials.length > 0 && { denials: run.denials }),
    };
  }

  async #undoAll(): Promise<void> {
    const { journal, operationId, indexes, path, conflicts, source, own, keepCounters } = this.#request;
    const { operation, undone } = await journal.get(operationId);
    const copies = await MoveCopies.find(journal, operation, this.#request.moves);
    const plan = await planUndo(journal, operationId, indexes, { copies });
    this.#plan = plan;
    this.#observer?.onPlan(plan);
    this.#undoneEarlier = new Set(undone);
    if (indexes === null && plan.damaged > 0) this.#reportDamage(plan.damaged);

    this.jobRun.begin('running', plan.entries.length);
    await this.#endpoint.prepare();
    if (keepCounters === undefined && this.#endpoint.capabilities.cversionCountsChildren)
      plan.counterSteps.assertWithinLimit();

    const context: UndoContext = {
      endpoint: this.#endpoint,
      creates: new CreateBatcher(this.#endpoint),
      tools: this.jobRun.deps.tools,
      identities: source.identities,
      conflicts,
      contentPending: false,
      acceptsAcl: this.#request.acceptsAcl,
      pendingAcls: this.#pendingAcls,
      laterValues: this.#laterValues,
      recorder: this.#recorder,
      own,
      wasRestored: createRestoredByUndoPredicate(journal, operationId, path),
      parents: new MissingParentFinder(journal, operationId, source.identities),
      temporaryAcls: await TemporaryUndoAcls.prepare(plan, () => this.#endpoint.readIdentities()),
      hasOnlyCopies: copies !== null && (await this.#hasOnlyCopies(copies, plan)),
      isMove: (await findMoveRoute(journal, operation, this.#request.moves)) !== undefined,
      keepCounters,
      guardedAcls: await listGuardedAcls(journal, operation, plan),
      startZxid: await this.#endpoint.getSyncedZxid(path),
    };

    const isAtomic = indexes === null && plan.damaged === 0 && isAtomicOperation(operation);
    if (isAtomic && (await this.#undoAtomically(context, plan))) return this.#restoreCounters(context);

    await this.#undoStepwise(context, plan).finally(() => this.#setFinalAcls(context, plan));
  }

  async #undoStepwise(context: UndoContext, plan: UndoPlan): Promise<void> {
    const contentPending = plan.entries.some(({ stage }) => stage !== 'restoreAcl');
    const removals = plan.entries.filter(({ stage }) => stage === 'removeCreated');
    await this.#undoEntries(
      { ...context, contentPending },
      plan.entries.slice(0, plan.entries.length - removals.length),
    );
    // The copies keep their counters until the originals have them again, unless some originals are still to come.
    if (this.#retries.size === 0) await this.#restoreCounters(context);
    await this.#undoEntries({ ...context, contentPending }, removals);
    for (const postponed of [this.#deferredAcls, this.#retries]) {
      const entries = plan.entries.filter(({ index }) => postponed.has(index));
      await this.#undoEntries(context, entries);
    }
    await this.#restoreCounters(context);
  }

  /** A znode that keeps its temporary ACL is not undone yet, so the next run repairs it. */
  async #setFinalAcls({ temporaryAcls }: UndoContext, { restrictedParents }: UndoPlan): Promise<void> {
    for (const path of await temporaryAcls.finish(this.#endpoint)) {
      this.#undone.delete(restrictedParents.get(path) ?? -1);
      const outcome = {
        action: 'fail',
        reason: 'aclNotSet',
        message: 'it still has a temporary ACL. Undo again',
      } as const;
      this.#reportZnode(this.#toReportedPath(path), outcome);
    }
  }

  #hasOnlyCopies(copies: MoveCopies, { entries }: UndoPlan): Promise<boolean> {
    const { journal, conflicts, moves: lookup } = this.#request;
    const { signal } = this.#endpoint;
    const pending = entries.filter(({ index }) => !this.#undoneEarlier.has(index));
    const { tools } = this.jobRun.deps;
    const check = { journal, copies, lookup, tools, conflicts, pending, checked: pending, signal };
    return this.#endpoint.read(async (client) => (await findOnlyCopy(check, client)) !== null);
  }

  async #restoreCounters(context: UndoContext): Promise<void> {
    const counters = this.#counters;
    this.#counters = null;
    const { source, path } = this.#request;
    await counters?.restore(this.jobRun, context, { kind: 'live', source, path });
  }

  /** Returns false if the entries must be undone separately. */
  async #undoAtomically(context: UndoContext, { entries }: UndoPlan): Promise<boolean> {
    if (entries.some(({ image }) => image === null)) return false;
    const steps = await undoInTransaction(context, {
      entries: entries.filter(({ index }) => !this.#undoneEarlier.has(index)),
      allowsPartial: this.#request.allowsPartial,
      isStrict: this.#request.isStrict === true,
      createParents: (parents) => this.#createParents(context, parents),
    });
    if (steps === null) return false;
    for (const entry of entries) if (this.#undoneEarlier.has(entry.index)) await this.#undoEntry(context, entry);
    for (const { planned, entry, outcome } of steps) this.#reportEntry(planned, entry, outcome);
    return true;
  }

  async #createParents(context: UndoContext, parents: readonly ParentAcl[]): Promise<void> {
    const outcome = { action: 'create', reason: 'emptyParent', message: null } as const;
    for (const parent of parents) {
      if (!(await createMissingParent(context, parent))) continue;
      this.#reportZnode(this.#toReportedPath(parent.path), outcome);
    }
  }

  async #undoWithParents(context: UndoContext, entry: JournalEntry): Promise<UndoOutcome | 'defer'> {
    const outcome = await undoJournalEntry(context, entry);
    if (outcome === 'defer' || outcome.reason !== 'parentMissing' || this.#request.isStrict === true) return outcome;
    const createAll = async (): Promise<boolean> => {
      const missing = await this.#endpoint.read((client) => context.parents.find(client, entry, this.#endpoint.signal));
      await this.#createParents(context, missing ?? []);
      return missing !== null;
    };
    const parent = getParentPath(entry.path);
    if (!this.#parents.has(parent)) this.#parents.set(parent, createAll());
    return (await this.#parents.get(parent)) === true ? undoJournalEntry(context, entry) : outcome;
  }

  /**
   * Undoes the journal entries in the planned order. Consecutive entries with the same `stage` and the same depth in
   * the tree run concurrently.
   */
  async #undoEntries(context: UndoContext, entries: readonly PlannedUndoEntry[]): Promise<void> {
    const { journal, operationId } = this.#request;
    const failures: unknown[] = [];
    let previous: PlannedUndoEntry | null = null;
    let running = 0;
    let runningBytes = 0;
    let wake: (() => void) | undefined;

    const waitUntil = async (isReady: () => boolean): Promise<void> => {
      while (!isReady()) await new Promise<void>((resolve) => (wake = resolve));
    };
    const endpoint = this.#endpoint;
    const hasRoom = (): boolean =>
      running < ENTRIES_PER_WINDOW_SLOT * endpoint.scheduler.window && runningBytes < MAX_RUNNING_BYTES;

    const start = async (entry: PlannedUndoEntry): Promise<void> => {
      running++;
      runningBytes += entry.bytes;
      try {
        await this.#undoEntry(context, entry);
      } catch (error) {
        failures.push(error);
      }
      running--;
      runningBytes -= entry.bytes;
      wake?.();
    };

    try {
      for await (const loaded of loadBeforeImagesForUndo(journal, operationId, entries)) {
        // Each `await` ends the current batch of creates, so this loop waits only when it must.
        for (const entry of loaded) {
          if (!canRunTogether(entry, previous)) await waitUntil(() => running === 0);
          previous = entry;
          this.#recorder.throwFailure();
          if (!hasRoom()) await waitUntil(hasRoom);
          if (!endpoint.scheduler.hasRoom) await endpoint.scheduler.waitForRoom();
          if (!this.jobRun.canStepImmediately()) await this.jobRun.step();
          if (failures.length > 0) throw failures[0];
          void start(entry);
        }
      }
    } finally {
      // Writes in flight must be counted even if the job is cancelled.
      await waitUntil(() => running === 0);
    }
    if (failures.length > 0) throw failures[0];
  }

  async #undoEntry(context: UndoContext, entry: PlannedUndoEntry): Promise<void> {
    const { image } = entry;
    if (image === null) {
      this.#missingOriginals.add(entry.index);
      return this.#reportDamage(1);
    }
    if (this.#undoneEarlier.has(entry.index)) return this.#reportEntry(entry, image, createUndoSuccessOutcome('same'));

    const isOriginalMissing = this.#missingOriginals.size > 0 || (this.#plan?.damaged ?? 0) > 0;
    const kept = entry.isCopy ? keepCopy(context, isOriginalMissing) : null;
    const outcome = kept ?? (await this.#undoWithParents(context, image));
    this.#trackOutcome(entry, image, outcome);
    if (outcome === 'defer') return void this.#deferredAcls.add(entry.index);

    const mayRetry = context.contentPending && this.#deferredAcls.size > 0 && entry.stage !== 'restoreAcl';
    if (mayRetry && ACL_DEPENDENT_REASONS.includes(outcome.reason ?? '')) this.#retries.add(entry.index);
    else this.#reportEntry(entry, image, outcome);
  }

  /** Notes what the decisions about later entries depend on. */
  #trackOutcome(entry: PlannedUndoEntry, image: JournalEntry, outcome: UndoOutcome | 'defer'): void {
    const isDeferred = outcome === 'defer';
    if (image.action === 'setAcl') this.#pendingAcls[isDeferred ? 'add' : 'delete'](image.path);
    if (image.action === 'setData' && !isDeferred && outcome.reason === 'changed') this.#laterValues.add(image.path);

    if (!holdsOriginal(entry, image)) return;
    if (!isDeferred && didUndoRestoreZnode(outcome)) this.#missingOriginals.delete(entry.index);
    else this.#missingOriginals.add(entry.index);
  }

  #reportDamage(entries: number): void {
    const message = `the undo history has ${entries} corrupt ${entries === 1 ? 'entry' : 'entries'} for this change`;
    this.#reportZnode('', { action: 'fail', reason: 'HistoryDamaged', message });
  }

  /** Reports an outcome that belongs to no entry. */
  #reportZnode(path: string, outcome: Pick<UndoOutcome, 'action' | 'reason' | 'message'>): void {
    this.jobRun.report.add({ path, differences: [], kind: 'persistent', dataLength: 0, ...outcome });
  }

  #reportEntry({ index }: PlannedUndoEntry, entry: JournalEntry, { denied, ...outcome }: UndoOutcome): void {
    if (denied !== undefined) this.jobRun.noteDenial(this.#endpoint, denied);
    const { path, action, kind, data } = entry;
    const isEarlier = this.#undoneEarlier.has(index);
    if (action === 'delete') this.#noteCounter(entry, outcome, isEarlier);
    const relative = this.#toReportedPath(path);
    const dataLength = data?.length ?? 0;
    this.jobRun.report.add({ path: relative, differences: [], kind, dataLength, ...outcome });
    if (action === 'create') this.#observer?.onCreatedZnode(outcome);
    if (didUndoRestoreZnode(outcome) && !isEarlier) this.#undone.add(index);
    this.jobRun.count(relative, dataLength);
  }

  #noteCounter(entry: JournalEntry, outcome: UndoOutcome, isEarlier: boolean): void {
    if (isEarlier) this.#counters?.add(entry, 'earlier');
    else if (outcome.action === 'create') this.#counters?.add(entry, 'created');
    else if (outcome.reason === 'NoAuth') this.#counters?.addDenied(entry);
    else if (didUndoRestoreZnode(outcome) || outcome.reason === 'exists') this.#counters?.add(entry, 'existing');
  }

  #toReportedPath(path: string): string {
    const { path: top } = this.#request;
    return isInSubtree(path, top) ? toRelativePath(top, path) : path;
  }

  async #finishJournal(): Promise<void> {
    const { journal, operationId } = this.#request;
    const undone = new Set([...this.#undoneEarlier, ...this.#undone]);
    const isComplete = this.#plan?.damaged === 0 && this.#plan.required.every((index) => undone.has(index));
    try {
      if (this.#undone.size > 0 || isComplete) await journal.markUndone(operationId, [...this.#undone], isComplete);
    } finally {
      await this.#recorder.flush().finally(() => this.#request.own.end());
    }
  }
}
