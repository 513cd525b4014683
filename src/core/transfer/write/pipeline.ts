/**
 * Pipelines the writes of a plan. ZooKeeper executes a session's requests in order, so a child's create can directly
 * follow its parent's. Steps are settled in plan order. After a connection loss, every uncertain write is checked, and
 * repeated if necessary, before anything new is sent.
 */

import { invariant } from '../../base/invariant.ts';
import { CancelledError, ConnectionLostError, type ZooError } from '../../model/errors.ts';
import { isPassing, isWeather, type Endpoint } from '../endpoint.ts';
import { isAtOrBelow, parentOf } from '../order.ts';
import { pause } from '../../tasks/cancel.ts';
import { mapPooled } from '../../tasks/pool.ts';
import type { CreateGroups } from './create-groups.ts';
import { existsError } from './decide.ts';
import type { Look, Note, Step, WriteStep } from './plan.ts';
import { perform, requestBytes, type Outcome } from './step.ts';

/** The maximum number of unsettled steps, including finished ones that wait for earlier steps. */
const STEPS_MAX = 2_048;
const BYTES_MAX = 4 * 1024 * 1024;
/** After this many recovery rounds without progress, one of our own requests is probably closing the connection. */
const ROUNDS_MAX = 8;
/** How often a znode is read again after conflicting writes by other clients. */
const LOOKS_MAX = 6;
const LOOKS_AT_ONCE = 32;
/**
 * A session's requests run in order, so a request that closes the connection is always the first one that was not
 * applied. After being that request this many times, it is sent alone. If it keeps losing the connection when alone, it
 * fails.
 */
const BLAMED_MAX = 3;
const LOST_ALONE_MAX = 3;
/** The delay after a server reports that it is busy. It grows with each round. */
const BUSY_PAUSE_MS = 200;

interface Running {
  readonly step: Step;
  sent: boolean;
  outcome: Outcome | null;
  looks: number;
  /** Whether a reply for this step was lost. */
  lost: boolean;
  /** Whether the step's data or its ACL has been written, but not both. */
  partial?: boolean;
  /**
   * Connection losses while this step was in flight: all recent ones (`losses`), those where it was the first unapplied
   * request (`blamed`), and those where it was the only request (`lossesAlone`).
   */
  losses: number;
  blamed: number;
  lossesAlone: number;
  alone: boolean;
}

export interface PipelineHooks {
  /** Called when a znode is complete. */
  settled(step: Step & { readonly kind: 'note' | 'write' }, note: Note): void;
  /**
   * Called with the final outcome of a write.
   *
   * @param maybeApplied Whether all or part of the write may have been applied, even if it was refused.
   */
  answered(step: WriteStep, outcome: Outcome, maybeApplied: boolean): void;
  /** Called for a znode that was not written because an ancestor failed. */
  suppressed(step: WriteStep): void;
  /** Called when all steps before a checkpoint step are complete. */
  reached(step: Step & { readonly kind: 'mark' }): void;
  /**
   * Called before retrying writes to znodes that have changed since planning. Resolves when their new state is durably
   * recorded.
   */
  touching(looks: readonly { readonly step: WriteStep; readonly look: Look }[]): Promise<void>;
}

export class Pipeline {
  readonly #endpoint: Endpoint;
  readonly #hooks: PipelineHooks;
  readonly #groups: CreateGroups | null;
  #running: Running[] = [];
  #first = 0;
  #bytes = 0;
  #sent = 0;
  #troubled = false;
  #rounds = 0;
  #ends: { readonly error: unknown } | null = null;
  /** The path of a failed znode whose subtree is being skipped. */
  #blocked: string | null = null;
  #wake: (() => void)[] = [];
  /**
   * The state of each step that has a follow-up step for the same znode. The next map holds the follow-ups that are
   * waiting for such a step.
   */
  readonly #leaders = new Map<string, 'open' | 'done' | 'refused'>();
  readonly #followers = new Map<string, Running>();

  /** @param batcher Null sends a separate request for each znode. */
  constructor(endpoint: Endpoint, hooks: PipelineHooks, groups: CreateGroups | null) {
    this.#endpoint = endpoint;
    this.#hooks = hooks;
    this.#groups = groups;
  }

  /** Adds the next step, and waits for room if necessary. Throws if the job cannot continue. */
  async push(step: Step): Promise<void> {
    while (!this.offer(step)) await this.#makeRoom();
  }

  /** Adds the next step if there is room now, and returns whether it was added. Throws if the job cannot continue. */
  offer(step: Step): boolean {
    if (step.kind === 'write' && !this.#hasRoom(step)) return false;
    if (this.#ends !== null) throw this.#ends.error;
    const running: Running = {
      step,
      sent: false,
      outcome: null,
      looks: 0,
      lost: false,
      losses: 0,
      blamed: 0,
      lossesAlone: 0,
      alone: false,
    };
    this.#running.push(running);
    if (step.kind === 'write') this.#begin(running, step);
    else this.#advance();
    return true;
  }

  #begin(running: Running, step: WriteStep): void {
    if (step.leads) this.#leaders.set(step.relative, 'open');
    const leader = step.second ? this.#leaders.get(step.relative) : undefined;
    if (leader === 'open') {
      this.#followers.set(step.relative, running);
    } else if (leader === 'refused' || this.#isBlocked(step)) {
      this.#advance();
    } else {
      this.#bytes += step.bytes;
      this.#send(running, step);
    }
    if (step.second && leader !== 'open') this.#leaders.delete(step.relative);
  }

  /** Sends a step's follow-up if the step succeeded, and drops the follow-up if it was refused. */
  #led(step: WriteStep, done: boolean): void {
    const follower = this.#followers.get(step.relative);
    if (follower === undefined) {
      this.#leaders.set(step.relative, done ? 'done' : 'refused');
      return;
    }
    this.#followers.delete(step.relative);
    this.#leaders.delete(step.relative);
    if (done && this.#troubled) {
      // Earlier steps must be resent first, so leave this one to the recovery.
      follower.sent = true;
      follower.outcome = HELD;
    } else if (done) this.#send(follower, follower.step as WriteStep);
    // If the first step was refused, the follow-up stays unsent and is suppressed when its turn comes.
  }

  /** Waits until all steps are settled. Throws if the job cannot continue. */
  async drain(): Promise<void> {
    while (this.#length > 0 && this.#ends === null) await this.#makeRoom();
    if (this.#ends !== null) throw this.#ends.error;
  }

  /** Waits for all outstanding replies, whatever their outcome. */
  async settle(): Promise<void> {
    while (this.#sent > 0) await this.#changed();
  }

  /** Reports the writes that were sent but will never be settled, because the job ends. Call `waitForReplies` first. */
  abandon(): void {
    for (const running of this.#running.splice(this.#first)) {
      const { step, outcome } = running;
      if (step.kind === 'write' && outcome !== null) this.#hooks.answered(step, outcome, mayBeApplied(running));
    }
  }

  get #length(): number {
    return this.#running.length - this.#first;
  }

  #hasRoom(step: WriteStep): boolean {
    if (this.#ends !== null) return true;
    if (this.#troubled || this.#endpoint.ready === null || !this.#endpoint.pace.hasRoom) return false;
    return this.#length < STEPS_MAX && (this.#bytes === 0 || this.#bytes + step.bytes <= BYTES_MAX);
  }

  async #makeRoom(): Promise<void> {
    try {
      if (this.#troubled) await this.#recover();
      else if (this.#endpoint.ready === null) await this.#endpoint.client();
      else if (!this.#endpoint.pace.hasRoom) await this.#endpoint.pace.room();
      else await this.#changed();
    } catch (error) {
      this.#ends ??= { error };
    }
  }

  #changed(): Promise<void> {
    return new Promise((resolve) => this.#wake.push(resolve));
  }

  #isBlocked(step: WriteStep): boolean {
    return this.#blocked !== null && isAtOrBelow(step.relative, this.#blocked);
  }

  #send(running: Running, step: WriteStep): void {
    this.#sent++;
    // Retries are never batched, so that a request that closes the connection can be identified.
    const performed =
      running.sent || this.#groups === null
        ? perform(this.#endpoint, step.path, step.act, step.czxid)
        : this.#groups.perform(step);
    running.sent = true;
    void performed.then((outcome) => {
      this.#sent--;
      running.outcome = outcome;
      if ('partial' in outcome) running.partial = true;
      if (outcome.kind === 'again') this.#troubled = true;
      if (outcome.kind === 'again' && isWeather(outcome.error) && !outcome.error.retrySafe) running.losses++;
      if (outcome.kind === 'ends') this.#ends ??= outcome;
      this.#advance();
      const wake = this.#wake;
      this.#wake = [];
      for (const resolve of wake) resolve();
    });
  }

  /** Settles the finished steps at the front of the queue, in order. */
  #advance(): void {
    while (this.#length > 0) {
      const running = this.#running[this.#first] as Running;
      if (!this.#settleFirst(running)) return;
      this.#first++;
      this.#rounds = 0;
      if (this.#first < 1_024) continue;
      this.#running = this.#running.slice(this.#first);
      this.#first = 0;
    }
  }

  /** @returns Whether the step was settled. */
  #settleFirst(running: Running): boolean {
    const { step, sent, outcome } = running;
    if (step.kind === 'mark') this.#hooks.reached(step);
    else if (step.kind === 'note') this.#hooks.settled(step, step.note);
    else if (!sent) {
      if (this.#followers.get(step.relative) === running) return false;
      this.#refuse(step);
    } else {
      const blocked = this.#isBlocked(step);
      if (outcome === null || outcome.kind === 'ends' || (outcome.kind === 'again' && !blocked)) return false;
      this.#bytes -= step.bytes;
      this.#hooks.answered(step, outcome, mayBeApplied(running));
      if (blocked && outcome.kind !== 'done') this.#refuse(step);
      else if (outcome.kind === 'done' || outcome.kind === 'refused') this.#settleWrite(step, outcome);
    }
    return true;
  }

  #refuse(step: WriteStep): void {
    if (step.leads) this.#led(step, false);
    this.#hooks.suppressed(step);
  }

  #settleWrite(step: WriteStep, outcome: Extract<Outcome, { kind: 'done' | 'refused' }>): void {
    const { note } = step;
    if (step.leads) this.#led(step, outcome.kind === 'done');
    if (outcome.kind === 'done') {
      const reason = outcome.reason ?? note.reason;
      this.#hooks.settled(step, { ...note, reason, message: outcome.message ?? note.message });
      return;
    }
    // If the parent is missing, all its other children would fail the same way. Block the parent, so that this is
    // reported only once.
    if (outcome.blocks)
      this.#blocked =
        step.act.kind === 'create' && outcome.reason === 'NoNode' ? (parentOf(step.relative) ?? '') : step.relative;
    this.#hooks.settled(step, { ...note, action: outcome.action, reason: outcome.reason, message: outcome.message });
  }

  /**
   * Waits for all outstanding replies, reads each znode whose write is uncertain, and then resends the necessary writes
   * in order.
   */
  async #recover(): Promise<void> {
    await this.settle();
    if (this.#ends !== null) return;
    const lost = this.#running.slice(this.#first).filter(({ outcome }) => outcome?.kind === 'again');
    const [first] = lost;
    const open = first !== undefined && first.blamed >= BLAMED_MAX ? [first] : lost;
    this.#troubled = open.length < lost.length;
    if (open.length === 0) return;
    const last = open
      .map(({ outcome }) => (outcome?.kind === 'again' ? outcome.error : null))
      .find((error) => error !== null) as ZooError;
    if (++this.#rounds > ROUNDS_MAX) throw last;
    if (this.#endpoint.signal.aborted && this.#endpoint.ready === null) throw new CancelledError();
    if (isPassing(last) && !isWeather(last))
      await pause(this.#endpoint.clock, BUSY_PAUSE_MS * this.#rounds, this.#endpoint.signal);
    // The new server may lag behind the one that received the write.
    await this.#endpoint.read('write', (client) => client.sync('/'));
    const looks = await mapPooled(open, LOOKS_AT_ONCE, undefined, async (running) => {
      const step = running.step as WriteStep;
      if (running.outcome === HELD)
        return { running, step, look: { outcome: null, act: step.act, note: step.note, now: null, stops: null } };
      // Connection failures have their own limits, so they do not count as rechecks.
      if (running.outcome?.kind === 'again' && !isWeather(running.outcome.error)) running.looks++;
      running.lost ||=
        running.outcome?.kind === 'again' && isPassing(running.outcome.error) && !running.outcome.error.retrySafe;
      return { running, step, look: await step.look(running.lost) };
    });
    await this.#hooks.touching(looks);
    blame(
      looks.find(({ running, look }) => running.outcome !== HELD && look.outcome === null)?.running,
      lost.length === 1 || open.length < lost.length,
    );
    for (const { running, step, look } of looks) this.#goOn(running, step, look);
    this.#advance();
  }

  #goOn(running: Running, step: WriteStep, look: Look): void {
    if (look.outcome !== null) {
      running.outcome = look.outcome;
    } else if (running.lossesAlone >= LOST_ALONE_MAX) {
      running.outcome = endsConnection(step);
    } else if (running.looks > LOOKS_MAX) {
      const message = 'it changed again and again while it was written';
      running.outcome = {
        kind: 'refused',
        action: 'fail',
        reason: 'changed',
        message,
        blocks: step.act.kind === 'create',
      };
    } else {
      invariant(look.act !== null, `nothing to do for ${step.path}, and not done`);
      running.outcome = null;
      step.act = look.act;
      step.note = look.note;
      if (look.now?.stat != null) step.czxid = look.now.stat.czxid;
      this.#send(running, step);
    }
    if (look.stops !== null) this.#ends ??= { error: existsError(step.path, look.stops) };
  }
}

/** The outcome of a step that was held back during recovery and has not been sent yet. */
const HELD: Outcome = { kind: 'again', error: new ConnectionLostError('not sent yet', false) };

function mayBeApplied({ lost, partial = false, outcome }: Running): boolean {
  return lost || partial || (outcome?.kind === 'again' && isPassing(outcome.error) && !outcome.error.retrySafe);
}

/**
 * Charges a connection loss to the first request that was not applied.
 *
 * @param alone Whether that request will now be sent alone.
 */
function blame(first: Running | undefined, alone: boolean): void {
  if (first === undefined) return;
  if (first.losses > 0) {
    first.blamed++;
    if (first.alone) first.lossesAlone++;
  }
  first.losses = 0;
  first.alone = alone;
}

function endsConnection({ path, act }: WriteStep): Outcome {
  const message = `the connection ended each time that it was sent (${requestBytes(path, act)} bytes): it may be over the servers' jute.maxbuffer`;
  return { kind: 'refused', action: 'fail', reason: 'ConnectionLoss', message, blocks: act.kind === 'create' };
}
