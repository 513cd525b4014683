/**
 * Pipelines a plan's writes. ZooKeeper runs a session's requests in order, so a child's create can directly follow its
 * parent's. Steps complete in plan order. After a connection loss, each write without a reply is checked and, if
 * needed, resent before anything new is sent.
 */

import { invariant } from '../../base/invariant.ts';
import { MAX_WINDOW_BYTES, MAX_WINDOW_REQUESTS } from '../../client/send-window.ts';
import { CancelledError, ConnectionLostError, type ZooError } from '../../model/errors.ts';
import { isRetryableError, isConnectionFailure, type TransferEnsembleConnection } from '../endpoint.ts';
import { isInRelativeSubtree, getRelativeParent } from '../../model/relative-path.ts';
import { cancellableSleep } from '../../tasks/cancel.ts';
import { planAclRollback, rollBackAcl } from './acl-rollback.ts';
import { createConflictError } from './decide.ts';
import { isLostReply, markSuspect, mayBeApplied, type PendingStep } from './pending-step.ts';
import type { ZnodeRereadResult, NodeWriteReport, WriteBatcher, WritePlanStep, WriteStep } from './plan.ts';
import { performNodeWrite, computeWriteRequestBytes, toPartialFailure, type JobWriteOutcome } from './perform-write.ts';

/** The maximum number of queued steps, including finished ones that wait for earlier steps. */
const MAX_PENDING_STEPS = 4 * MAX_WINDOW_REQUESTS;
/**
 * The job fails after this many retry rounds without progress. One of its requests is then probably closing the
 * connection.
 */
const MAX_RECOVERY_ROUNDS = 8;
/** The maximum number of times that a znode is read again after conflicting writes by other clients. */
const MAX_RECHECKS = 6;
/**
 * Each connection loss is blamed on the first unapplied request. A request that is blamed this many times is sent
 * alone. If the connection is still lost repeatedly, the request fails.
 */
const MAX_TIMES_SUSPECTED = 3;
const MAX_ISOLATED_LOSSES = 3;
/** The delay after a server reports that it is busy. It grows with each retry. */
const BUSY_BACKOFF_MS = 200;

export interface WritePipelineHooks {
  /** Called with a znode's final result. */
  onSettled(step: WritePlanStep & { readonly kind: 'note' | 'write' }, note: NodeWriteReport): void;
  /**
   * Called with the final outcome of a write.
   *
   * @param maybeApplied Whether all or part of the write may have been applied, even if it was refused.
   */
  onFinalOutcome(step: WriteStep, outcome: JobWriteOutcome, maybeApplied: boolean): void;
  /** Called after `onFinalOutcome` if the job ends without knowing whether the write was applied. */
  onUnknownOutcome(step: WriteStep): void;
  /** Called for a znode that was not written because an ancestor failed. */
  onSuppressed(step: WriteStep): void;
  /** Called when all steps before a checkpoint step are complete. */
  onCheckpoint(step: WritePlanStep & { readonly kind: 'mark' }): void;
  /**
   * Called before writes are retried on znodes that changed after planning. Resolves when the znodes' new state is on
   * disk.
   */
  onBeforeRetry(rechecks: readonly { readonly step: WriteStep; readonly look: ZnodeRereadResult }[]): Promise<void>;
}

export class WritePipeline {
  readonly #endpoint: TransferEnsembleConnection;
  readonly #hooks: WritePipelineHooks;
  readonly #batcher: WriteBatcher | null;
  #pending: PendingStep[] = [];
  #first = 0;
  #bytes = 0;
  #inFlight = 0;
  #needsRecovery = false;
  /** Whether a settled write was withdrawn. A resumed job must start before it, so no later checkpoint is saved. */
  #hasWithdrawn = false;
  #rounds = 0;
  #fatal: { readonly error: unknown } | null = null;
  /** The path of a failed znode whose subtree is being skipped. */
  #blockedPath: string | null = null;
  #wake: (() => void)[] = [];
  /** For each znode with two steps, the state of the first step, by relative path. */
  readonly #firstSteps = new Map<string, 'open' | 'done' | 'refused'>();
  readonly #waitingFollowUps = new Map<string, PendingStep>();

  /** @param batcher If null, each znode gets its own request. */
  constructor(endpoint: TransferEnsembleConnection, hooks: WritePipelineHooks, batcher: WriteBatcher | null) {
    this.#endpoint = endpoint;
    this.#hooks = hooks;
    this.#batcher = batcher;
  }

  /** Adds the next step, and waits for room if necessary. Throws if the job cannot continue. */
  async push(step: WritePlanStep): Promise<void> {
    while (!this.tryPush(step)) await this.#makeRoom();
  }

  /** Adds the next step if there is room now, and returns whether it was added. Throws if the job cannot continue. */
  tryPush(step: WritePlanStep): boolean {
    if (step.kind === 'write' && !this.#hasRoom(step)) return false;
    if (this.#fatal !== null) throw this.#fatal.error;
    const pending: PendingStep = {
      step,
      sent: false,
      outcome: null,
      rereads: 0,
      lost: false,
      losses: 0,
      blamed: 0,
      lossesAlone: 0,
      alone: false,
    };
    this.#pending.push(pending);
    if (step.kind === 'write') this.#begin(pending, step);
    else this.#advance();
    return true;
  }

  #begin(pending: PendingStep, step: WriteStep): void {
    if (step.leads) this.#firstSteps.set(step.relative, 'open');
    const firstStepState = step.second ? this.#firstSteps.get(step.relative) : undefined;
    if (firstStepState === 'open') {
      this.#waitingFollowUps.set(step.relative, pending);
    } else if (firstStepState === 'refused' || this.#isBlocked(step)) {
      this.#advance();
    } else {
      this.#bytes += step.bytes;
      this.#send(pending, step);
    }
    if (step.second && firstStepState !== 'open') this.#firstSteps.delete(step.relative);
  }

  /** Sends a znode's second step if the first step succeeded, and otherwise drops it. */
  #resolveFollowUp(step: WriteStep, done: boolean): void {
    const followUp = this.#waitingFollowUps.get(step.relative);
    if (followUp === undefined) {
      this.#firstSteps.set(step.relative, done ? 'done' : 'refused');
      return;
    }
    this.#waitingFollowUps.delete(step.relative);
    this.#firstSteps.delete(step.relative);
    if (done && this.#needsRecovery) {
      // Earlier steps must be resent first, so let `#recover` send this follow-up.
      followUp.sent = true;
      followUp.outcome = NOT_SENT;
    } else if (done) this.#send(followUp, followUp.step as WriteStep);
    // If the first step was refused, the second is never sent, and is later reported as skipped.
  }

  /** Waits until all steps are settled. Throws if the job cannot continue. */
  async drain(): Promise<void> {
    while (this.#length > 0 && this.#fatal === null) await this.#makeRoom();
    if (this.#fatal !== null) throw this.#fatal.error;
    if (this.#hasWithdrawn) throw new CancelledError();
  }

  /** Waits for all outstanding replies, whatever their outcome. */
  async waitForReplies(): Promise<void> {
    while (this.#inFlight > 0) await this.#waitForChange();
  }

  /** When the job ends early, reports the writes that were sent but not completed. Call `waitForReplies` first. */
  abandon(): void {
    for (const pending of this.#pending.splice(this.#first)) {
      const { step, outcome } = pending;
      if (step.kind !== 'write' || outcome === null) continue;

      this.#hooks.onFinalOutcome(step, outcome, mayBeApplied(pending));
      if (outcome.kind === 'done') this.#reportDone(step, outcome);
      else if (mayBeApplied(pending)) this.#hooks.onUnknownOutcome(step);
    }
  }

  get #length(): number {
    return this.#pending.length - this.#first;
  }

  #hasRoom(step: WriteStep): boolean {
    if (this.#fatal !== null) return true;
    if (this.#needsRecovery || this.#endpoint.ready === null || !this.#endpoint.scheduler.hasRoom) return false;
    if (this.#batcher?.hasRoom === false) return false;
    return this.#length < MAX_PENDING_STEPS && (this.#bytes === 0 || this.#bytes + step.bytes <= MAX_WINDOW_BYTES);
  }

  async #makeRoom(): Promise<void> {
    try {
      if (this.#needsRecovery) await this.#recover();
      else if (this.#endpoint.ready === null) await this.#endpoint.client();
      else if (!this.#endpoint.scheduler.hasRoom) await this.#endpoint.scheduler.waitForRoom();
      else await this.#waitForChange();
    } catch (error) {
      this.#fatal ??= { error };
    }
  }

  #waitForChange(): Promise<void> {
    return new Promise((resolve) => this.#wake.push(resolve));
  }

  #isBlocked(step: WriteStep): boolean {
    return this.#blockedPath !== null && isInRelativeSubtree(step.relative, this.#blockedPath);
  }

  #send(pending: PendingStep, step: WriteStep): void {
    // Send retries singly, to identify a request that makes the server close the connection.
    const performed =
      pending.sent || this.#batcher === null
        ? performNodeWrite(this.#endpoint, step.path, step.act, step.czxid, pending.partial)
        : this.#batcher.perform(step);
    pending.sent = true;
    this.#track(pending, step, performed);
  }

  #track(pending: PendingStep, step: WriteStep, performed: Promise<JobWriteOutcome>): void {
    this.#inFlight++;
    void performed.then((outcome) => {
      this.#inFlight--;
      if ('partial' in outcome && outcome.partial) {
        pending.partial = true;
        if (outcome.kind === 'refused') pending.rollback = planAclRollback(step.act, step.czxid);
      }
      this.#setOutcome(pending, step, outcome);
      if (outcome.kind === 'again') this.#needsRecovery = true;
      if (outcome.kind === 'again' && isConnectionFailure(outcome.error) && !outcome.error.retrySafe) pending.losses++;
      if (outcome.kind === 'ends') this.#fatal ??= outcome;
      this.#advance();
      const wake = this.#wake;
      this.#wake = [];
      for (const resolve of wake) resolve();
    });
  }

  /** If the data is refused although the ACL has been set, the step ends only after the ACL's rollback. */
  #setOutcome(pending: PendingStep, step: WriteStep, outcome: JobWriteOutcome): void {
    const { rollback } = pending;
    if (outcome.kind !== 'refused' || rollback == null) {
      pending.outcome = outcome;
      return;
    }
    pending.outcome = null;
    pending.rollback = null;
    const performed = rollBackAcl(this.#endpoint, step.path, rollback).then((isRestored) => {
      pending.partial = !isRestored;
      return { ...outcome, partial: false };
    });
    this.#track(pending, step, performed);
  }

  /** Reports and removes the finished steps at the queue's front. */
  #advance(): void {
    while (this.#length > 0) {
      const pending = this.#pending[this.#first] as PendingStep;
      if (!this.#settleFirst(pending)) return;
      this.#first++;
      this.#rounds = 0;
      if (this.#first < 1_024) continue;
      this.#pending = this.#pending.slice(this.#first);
      this.#first = 0;
    }
  }

  /** @returns False if the step must wait. */
  #settleFirst(pending: PendingStep): boolean {
    const { step, sent, outcome } = pending;
    if (step.kind === 'mark') {
      if (!this.#hasWithdrawn) this.#hooks.onCheckpoint(step);
    } else if (step.kind === 'note') this.#hooks.onSettled(step, step.note);
    else if (!sent) {
      if (this.#waitingFollowUps.get(step.relative) === pending) return false;
      this.#suppress(step);
    } else {
      const blocked = this.#isBlocked(step);
      if (outcome === null || outcome.kind === 'ends' || (outcome.kind === 'again' && !blocked)) return false;
      this.#bytes -= step.bytes;
      this.#hooks.onFinalOutcome(step, outcome, mayBeApplied(pending));
      this.#hasWithdrawn ||= outcome.kind === 'withdrawn';
      if (outcome.kind === 'withdrawn' && step.leads) this.#resolveFollowUp(step, false);
      else if (blocked && outcome.kind !== 'done') this.#suppress(step);
      else if (outcome.kind === 'refused' && pending.partial) this.#settleWrite(step, toPartialFailure(outcome));
      else if (outcome.kind === 'done' || outcome.kind === 'refused') this.#settleWrite(step, outcome);
    }
    return true;
  }

  #suppress(step: WriteStep): void {
    if (step.leads) this.#resolveFollowUp(step, false);
    this.#hooks.onSuppressed(step);
  }

  #settleWrite(step: WriteStep, outcome: Extract<JobWriteOutcome, { kind: 'done' | 'refused' }>): void {
    const { note } = step;
    if (step.leads) this.#resolveFollowUp(step, outcome.kind === 'done');
    if (outcome.kind === 'done') return this.#reportDone(step, outcome);

    // If the parent is missing, the siblings would fail too. Skip the parent's subtree to report the error only once.
    if (outcome.blocks)
      this.#blockedPath =
        step.act.kind === 'create' && outcome.reason === 'NoNode'
          ? (getRelativeParent(step.relative) ?? '')
          : step.relative;
    this.#hooks.onSettled(step, { ...note, action: outcome.action, reason: outcome.reason, message: outcome.message });
  }

  #reportDone(step: WriteStep, { reason, message }: Extract<JobWriteOutcome, { kind: 'done' }>): void {
    const { note } = step;
    this.#hooks.onSettled(step, { ...note, reason: reason ?? note.reason, message: message ?? note.message });
  }

  /**
   * Waits for all outstanding replies, reads each znode whose write is uncertain, and then resends the necessary writes
   * in order.
   */
  async #recover(): Promise<void> {
    await this.waitForReplies();
    if (this.#fatal !== null) return;

    const lost = this.#pending.slice(this.#first).filter(({ outcome }) => outcome?.kind === 'again');
    const [first] = lost;
    // A step that reads before it writes is never blamed, but a later request can close the connection before its write.
    const open = first !== undefined && Math.max(first.blamed, this.#rounds) >= MAX_TIMES_SUSPECTED ? [first] : lost;
    this.#needsRecovery = open.length < lost.length;
    if (open.length === 0) return;

    const last = open
      .map(({ outcome }) => (outcome?.kind === 'again' ? outcome.error : null))
      .find((error) => error !== null) as ZooError;
    if (++this.#rounds > MAX_RECOVERY_ROUNDS) throw last;
    if (this.#endpoint.signal.aborted && this.#endpoint.ready === null) throw new CancelledError();
    if (isRetryableError(last) && !isConnectionFailure(last))
      await cancellableSleep(this.#endpoint.clock, BUSY_BACKOFF_MS * this.#rounds, this.#endpoint.signal);

    // Sync first, because the new server may lag behind the one that received the write.
    await this.#endpoint.read((client) => client.sync('/'));
    const rechecks = await this.#endpoint.scheduler.map(open, undefined, async (pending) => {
      const step = pending.step as WriteStep;
      if (pending.outcome === NOT_SENT)
        return {
          running: pending,
          step,
          look: { outcome: null, act: step.act, note: step.note, now: null, stops: null },
        };
      // Connection failures have their own limits, so they do not count as rechecks.
      if (pending.outcome?.kind === 'again' && !isConnectionFailure(pending.outcome.error)) pending.rereads++;
      pending.lost ||= isLostReply(pending.outcome);
      return { running: pending, step, look: await step.recheck(pending.lost) };
    });

    await this.#hooks.onBeforeRetry(rechecks);
    markSuspect(
      rechecks.find(({ running: pending, look: recheck }) => pending.outcome !== NOT_SENT && recheck.outcome === null)
        ?.running,
      lost.length === 1 || open.length < lost.length,
    );
    for (const { running: pending, step, look: recheck } of rechecks) this.#applyRecheck(pending, step, recheck);
    this.#advance();
  }

  #applyRecheck(pending: PendingStep, step: WriteStep, recheck: ZnodeRereadResult): void {
    // If none of this step's requests was applied, another client has made the same change.
    if (recheck.half !== undefined && mayBeApplied(pending)) {
      pending.partial = true;
      pending.rollback = recheck.half.rollback;
    }
    if (recheck.outcome !== null) {
      this.#setOutcome(pending, step, recheck.outcome);
    } else if (pending.lossesAlone >= MAX_ISOLATED_LOSSES) {
      this.#setOutcome(pending, step, createConnectionKillerOutcome(step));
    } else if (pending.rereads > MAX_RECHECKS) {
      const message = 'the write failed repeatedly, because the znode kept changing';
      const blocks = step.act.kind === 'create';
      this.#setOutcome(pending, step, { kind: 'refused', action: 'fail', reason: 'changed', message, blocks });
    } else {
      invariant(recheck.act !== null, `the recheck of ${step.path} returned neither an outcome nor an operation`);
      pending.outcome = null;
      step.act = recheck.act;
      step.note = recheck.note;
      if (recheck.now?.stat != null) step.czxid = recheck.now.stat.czxid;
      this.#send(pending, step);
    }
    if (recheck.stops !== null) this.#fatal ??= { error: createConflictError(step.path, recheck.stops) };
  }
}

/** The outcome of a step that was held back during recovery and has not been sent yet. */
const NOT_SENT: JobWriteOutcome = {
  kind: 'again',
  error: new ConnectionLostError('the request has not been sent yet', false),
};

function createConnectionKillerOutcome({ path, act }: WriteStep): JobWriteOutcome {
  const message = `the connection was lost each time this request was sent. The request (${computeWriteRequestBytes(path, act)} bytes) may exceed the servers' jute.maxbuffer`;
  return { kind: 'refused', action: 'fail', reason: 'ConnectionLoss', message, blocks: act.kind === 'create' };
}
