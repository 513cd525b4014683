/**
 * Undoes an operation as a job, and reports every entry that it could not restore. The job can be run again, and then
 * skips the entries that are already undone.
 */

import type { ParentAcl } from '#core/model/inherited-acl.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import type { JobHandle, JobResult } from '#core/transfer/api.ts';
import { CreateBatcher } from '#core/transfer/write/create-batcher.ts';
import { CreatedZnodeJournalWriter } from '#core/transfer/write/created-journal.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { InProgressJournalOperation } from './journal.ts';
import { findMoveRoute } from './move-route.ts';
import { holdsOriginal, keepZnode } from './predict-undo.ts';
import { isCheckedAsWhole, isInTransaction } from './refused-transaction.ts';
import { noteSubstituteAcl, withSubstituteAcl } from './substitute-acls.ts';
import { UndoCounterRestorer } from './undo-counters.ts';
import { findConfirmedDenials } from './undo-denials.ts';
import { createMissingParent, undoJournalEntry, type UndoContext } from './undo-node.ts';
import { undoEntries } from './undo-pipeline.ts';
import type { EntryFilter, PlannedUndoEntry } from './undo-plan.ts';
import { RemovalBatcher } from './undo-removals.ts';
import {
  createUndoSuccessOutcome,
  didUndoRestoreZnode,
  isUncounted,
  keepsCreatedZnodes,
  type UndoOutcome,
} from './undo-rules.ts';
import { UndoRun, type UndoJobDeps, type UndoRunRequest } from './undo-run.ts';
import type { PlannedUndo } from './undo-setup.ts';
import { undoInTransaction } from './undo-transaction.ts';

export interface UndoJobRequest extends UndoRunRequest {
  /** Forbids creating missing parents and undoing a transaction in steps. */
  readonly isStrict?: boolean;
  /** The undo is itself recorded in the journal. This journal operation stores the values that the undo overwrites. */
  readonly own: InProgressJournalOperation;
}

type JobContext = UndoContext & { readonly undo: PlannedUndo };

/**
 * An undo step can fail for one of these reasons because an ACL has not been restored yet. Such a step is retried after
 * the ACLs are restored.
 */
const ACL_DEPENDENT_REASONS = ['NoAuth', 'parentMissing', 'hasChildren', 'sourceNotRestored', 'writesFailed', 'exists'];

/** Creates an undo job. It does nothing until `run` is called. */
export const createUndoJob = (request: UndoJobRequest, deps: UndoJobDeps): JobHandle => new UndoJob(request, deps);

class UndoJob extends UndoRun<UndoJobRequest> {
  readonly #recorder = new CreatedZnodeJournalWriter(this.request.own, Infinity);
  #undo: PlannedUndo | null = null;
  /** Has a 1 at the index of each entry that this run has restored. */
  #undone = new Uint8Array(0);
  #mayHaveWritten = false;
  /** For each parent that was missing, whether it may exist now. */
  readonly #parents = new Map<string | null, Promise<boolean>>();
  readonly #missingOriginals = new Set<number>();
  /** The entries whose last attempt keeps the created znodes, also those that wait for a retry. */
  readonly #failedWrites = new Set<number>();
  #hasSkipped = false;
  #hasReachedEnd = false;
  /**
   * The undo first restores data and children, and then reverts the ACL changes at these indexes and paths. Finally, it
   * retries the failed entries in `#retries`.
   */
  readonly #deferredAcls = new Map<number, string>();
  #retries = new Set<number>();
  /** The znodes whose current ACL has denied a write. */
  readonly #denyingPaths = new Set<string | null>();
  readonly #pendingAcls = new Set<string>();
  readonly #laterValues = new Set<string>();
  /** Null once the counters have been restored. */
  #counters: UndoCounterRestorer | null = new UndoCounterRestorer();
  #lacksCounters = false;

  run(): Promise<JobResult> {
    const { journal, operationId } = this.request;
    const work = () =>
      this.runSteps(
        () => this.#undoAll(),
        () => this.#finishJournal(),
      );
    return journal.withPinned(operationId, work, () => this.#mayHaveWritten);
  }

  async #undoAll(): Promise<void> {
    const undo = await this.plan();
    const { operation, plan } = undo;
    this.#undone = new Uint8Array(plan.length);
    const context = await this.#createContext(undo);
    // A recreation is recorded only after its reply. If this run is killed before that, the next one must know of it.
    if (plan.summary.recreatesZnodes) await this.request.own.open?.();
    this.#undo = undo;
    this.#mayHaveWritten = true;

    try {
      if (isCheckedAsWhole(undo) && (await this.#undoAtomically(context))) await this.#restoreCounters(context);
      else await this.#undoStepwise(context);
    } finally {
      await this.#setFinalAcls(context);
    }

    // If the source of a move has nothing to undo, its target decides whether the job can still be resumed.
    const isEmptySource = plan.length === 0 && operation.route !== undefined && undo.copies === null;
    const { leave, fail } = this.jobRun.report.counts;
    this.#mayHaveWritten = this.#hasWritten() || this.request.own.nodes > 0 || (leave + fail === 0 && !isEmptySource);
    this.#hasReachedEnd = true;
  }

  #hasWritten(): boolean {
    const { create, change, remove } = this.jobRun.report.counts;
    return create + change + remove > 0;
  }

  async #createContext(undo: PlannedUndo): Promise<JobContext> {
    const { journal, own, keepCounters, moves, path } = this.request;
    const { endpoint } = this;
    let followsKilledUndo: Promise<boolean> | undefined;
    return {
      ...(await this.check(undo, await this.#findRestoredSourceId())),
      undo,
      endpoint,
      creates: new CreateBatcher(endpoint),
      removals: new RemovalBatcher(endpoint),
      pendingAcls: this.#pendingAcls,
      laterValues: this.#laterValues,
      recorder: this.#recorder,
      own,
      isMove: (await findMoveRoute(journal, undo.operation, moves)) !== undefined,
      keepCounters,
      followsKilledUndo: () => (followsKilledUndo ??= this.#followsKilledUndo()),
      startZxid: await endpoint.getSyncedZxid(path),
    };
  }

  async #followsKilledUndo(): Promise<boolean> {
    const { journal, operationId, own } = this.request;
    await journal.refresh();
    return (await journal.operations()).some(
      (other) => other.undoes === operationId && other.state === 'kept' && other.operationId !== own.operationId,
    );
  }

  /** The earlier side proves its originals only if this undo has just restored or found every one of them. */
  async #findRestoredSourceId(): Promise<string | undefined> {
    const { journal, earlierSide } = this.request;
    // Only the journal remembers the entries that an earlier undo has restored, and skips them.
    if (earlierSide === undefined || (earlierSide.state === 'partly' && earlierSide.archive === undefined))
      return undefined;
    const { operation } = await journal.get(earlierSide.operationId);
    return operation.state === 'undone' ? operation.operationId : undefined;
  }

  async #undoStepwise(context: JobContext): Promise<void> {
    const contentPending = context.undo.plan.count((_index, { stage }) => stage !== 'restoreAcl') > 0;
    await this.#undoEntries({ ...context, contentPending }, (_index, { stage }) => stage !== 'removeCreated');
    await this.#retryDeniedWrites(context);
    // The copies keep their counters until the originals have them again, unless some originals are still to come.
    if (this.#retries.size === 0) await this.#restoreCounters(context);
    await this.#undoEntries({ ...context, contentPending }, (_index, { stage }) => stage === 'removeCreated');

    for (const postponed of [this.#deferredAcls, this.#retries])
      if (postponed.size > 0) await this.#undoEntries(context, (index) => postponed.has(index));
    await this.#restoreCounters(context);
  }

  /** The created znodes wait for these writes, and the other deferred ACLs may forbid removing them afterwards. */
  async #retryDeniedWrites(context: JobContext): Promise<void> {
    const needed = new Map([...this.#deferredAcls].filter(([, path]) => this.#denyingPaths.has(path)));
    if (needed.size === 0) return;

    for (const index of needed.keys()) this.#deferredAcls.delete(index);
    await this.#undoEntries(context, (index) => needed.has(index));

    const retries = this.#retries;
    this.#retries = new Set();
    await this.#undoEntries({ ...context, contentPending: true }, (index) => retries.has(index));
  }

  #undoEntries(context: JobContext, filter: EntryFilter): Promise<void> {
    const pipeline = {
      run: this.jobRun,
      endpoint: this.endpoint,
      throwFailure: () => this.#recorder.throwFailure(),
      undoEntry: (entry: PlannedUndoEntry) => this.#undoEntry(context, entry),
    };
    return undoEntries(pipeline, context.undo.plan.read(filter));
  }

  /** A znode that keeps its temporary ACL is not undone yet, so the next run repairs it. */
  async #setFinalAcls({ temporaryAcls, undo }: JobContext): Promise<void> {
    for (const path of await temporaryAcls.finish(this.endpoint)) {
      const index = undo.plan.restrictedParents.get(path);
      if (index !== undefined) this.#undone[index] = 0;
      const message = 'it still has a temporary ACL. Undo again, with a login that has ADMIN permission there';
      this.reportZnode(path, { action: 'fail', reason: 'aclNotSet', message });
    }
  }

  /** If this ends early, the znodes with counters are not undone yet, so the next run continues with them. */
  async #restoreCounters(context: UndoContext): Promise<void> {
    const { source, path } = this.request;
    const counters = this.#counters;
    this.#counters = null;
    await counters?.restore(this.jobRun, context, { kind: 'live', source, path }).catch((error: unknown) => {
      const indexes = counters.listIndexes();
      for (const index of indexes) this.#undone[index] = 0;
      this.#lacksCounters = indexes.length > 0;
      throw error;
    });
  }

  /** Returns false if the entries must be undone separately. */
  async #undoAtomically(context: JobContext): Promise<boolean> {
    const { plan, isPending } = context.undo;
    const { temporaryAcls } = context;
    const pending = await plan.load(isPending);
    const { steps, atomicity } = await undoInTransaction(context, {
      entries: pending.filter(({ image }) => isInTransaction(image)),
      allowsPartial: this.request.allowsPartial,
      isStrict: this.request.isStrict === true,
      createParents: (parents) => this.#createParents(context, parents),
      findDenied: (refused) => findConfirmedDenials(this.endpoint, { plan, temporaryAcls }, refused),
    });
    this.jobRun.atomicity = atomicity;
    if (steps === null) return false;

    for (const entry of await plan.load((index) => !isPending(index))) await this.#undoEntry(context, entry);
    for (const { planned, outcome } of steps) this.#finishEntry(context, planned, outcome);

    const createdParents = atomicity === 'atomic' ? pending.filter(({ image }) => !isInTransaction(image)) : [];
    for (const entry of createdParents) await this.#undoEntry(context, entry);
    return true;
  }

  async #createParents(context: UndoContext, parents: readonly ParentAcl[]): Promise<void> {
    for (const parent of parents) if (await createMissingParent(context, parent)) this.reportCreatedParent(parent.path);
  }

  async #undoWithParents(context: UndoContext, entry: JournalEntry): Promise<UndoOutcome | 'defer'> {
    const outcome = await undoJournalEntry(context, entry);
    if (outcome === 'defer' || outcome.reason !== 'parentMissing' || this.request.isStrict === true) return outcome;
    const createAll = async (): Promise<boolean> => {
      const missing = await this.endpoint.read((client) => context.parents.find(client, entry, this.endpoint.signal));
      await this.#createParents(context, missing ?? []);
      return missing !== null;
    };
    const parent = getParentPath(entry.path);
    if (!this.#parents.has(parent)) this.#parents.set(parent, createAll());
    return (await this.#parents.get(parent)) === true ? undoJournalEntry(context, entry) : outcome;
  }

  async #undoEntry(context: JobContext, entry: PlannedUndoEntry): Promise<void> {
    const { index, image, stage } = entry;
    const { plan, isPending } = context.undo;
    if (!isPending(index)) return this.#finishEntry(context, entry, createUndoSuccessOutcome('same'));

    const isOriginalMissing = this.#missingOriginals.size > 0 || plan.damaged > 0;
    const kept = keepZnode(context, entry, { isOriginalMissing, hasFailedWrites: this.#failedWrites.size > 0 });
    const outcome = kept ?? (await this.#undoWithParents(context, withSubstituteAcl(context.substituteLogin, image)));
    await context.temporaryAcls.takeOver(this.endpoint, image);
    this.#trackOutcome(entry, outcome);
    if (outcome === 'defer') return void this.#deferredAcls.set(index, image.path);

    const mayRetry = context.contentPending && this.#deferredAcls.size > 0 && stage !== 'restoreAcl';
    if (mayRetry && ACL_DEPENDENT_REASONS.includes(outcome.reason ?? '')) this.#retries.add(index);
    else this.#finishEntry(context, entry, noteSubstituteAcl(outcome, image));
  }

  /** Notes what the decisions about later entries depend on. */
  #trackOutcome(entry: PlannedUndoEntry, outcome: UndoOutcome | 'defer'): void {
    const { index, image } = entry;
    const isDeferred = outcome === 'defer';
    if (image.action === 'setAcl') this.#pendingAcls[isDeferred ? 'add' : 'delete'](image.path);
    if (image.action === 'setData' && !isDeferred && outcome.reason === 'changed') this.#laterValues.add(image.path);

    const hasFailed = !isDeferred && !isUncounted(image, outcome) && keepsCreatedZnodes(image, outcome);
    this.#failedWrites[hasFailed ? 'add' : 'delete'](index);
    if (hasFailed && outcome.reason === 'NoAuth')
      this.#denyingPaths.add(outcome.denied?.action === 'create' ? getParentPath(image.path) : image.path);

    if (!holdsOriginal(entry)) return;
    if (!isDeferred && didUndoRestoreZnode(outcome)) this.#missingOriginals.delete(index);
    else this.#missingOriginals.add(index);
  }

  #finishEntry(context: JobContext, { index, image }: PlannedUndoEntry, outcome: UndoOutcome): void {
    // The history does not show which entries of an archive are undone, so nothing suggests that such a znode is back.
    const isFinal = outcome.reason === 'ephemeral' && context.undo.operation.archive !== undefined;
    const isIgnored = isUncounted(image, outcome);
    if (context.undo.isPending(index) && (didUndoRestoreZnode(outcome) || isFinal || isIgnored))
      this.#undone[index] = 1;

    // A match that exists is not reported, but a killed undo may have recreated it without its counters.
    const mayLackCounters = image.action === 'delete' && (!isIgnored || image.isMatch === true);
    if (mayLackCounters) this.#noteCounter(context.undo, index, image, outcome);
    if (isIgnored) return;

    this.#hasSkipped ||= outcome.action === 'leave' && outcome.reason !== 'ephemeral';
    this.reportEntry(image, context.temporaryAcls.noteRepair(image, outcome));
  }

  /** A znode that is already restored, or is overwritten, may be from an earlier undo, even if that has not marked it. */
  #noteCounter({ isPending }: PlannedUndo, index: number, entry: JournalEntry, outcome: UndoOutcome): void {
    if (!isPending(index) || outcome.action === 'same' || outcome.action === 'change')
      this.#counters?.add(index, entry, 'earlier');
    else if (outcome.action === 'create') this.#counters?.add(index, entry, 'created');
    else if (outcome.reason === 'NoAuth') this.#counters?.addDenied(entry);
    else if (outcome.reason === 'exists') this.#counters?.add(index, entry, 'existing');
  }

  async #finishJournal(): Promise<void> {
    try {
      if (this.#undo !== null) await this.#markUndone(this.#undo);
    } finally {
      const { counts } = this.jobRun.report;
      const isComplete = this.#hasReachedEnd && !this.#hasSkipped && counts.fail === 0;
      await this.#recorder.flush().finally(() => this.request.own.end(isComplete ? undefined : { ...counts }));
    }
  }

  async #markUndone({ operation, plan, isPending }: PlannedUndo): Promise<void> {
    const { journal, operationId } = this.request;
    const isUndone = (index: number): boolean => this.#undone[index] === 1 || !isPending(index);
    const isUnfinished = this.#lacksCounters || operation.archive?.isPartial === true;
    if (!isUnfinished && plan.isComplete(isUndone)) return journal.markUndone(operationId, [], true);

    const indexes: number[] = [];
    this.#undone.forEach((flag, index) => flag === 1 && indexes.push(index));
    // An archive does not remember its undone entries, so only a write makes it partly undone.
    const hasProgress = this.#hasWritten() || (operation.archive === undefined && indexes.length > 0);
    if (hasProgress) await journal.markUndone(operationId, indexes, false);
  }
}
