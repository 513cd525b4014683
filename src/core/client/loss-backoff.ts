/**
 * Decides how a connection reads after it was lost during large reads. They may have exhausted that server's heap, and
 * could then take the quorum. Most losses are restarts or network faults, though, so large reads only slow down, and
 * pause on further evidence. Both end by themselves. No timer outlives a session: the next read checks what has ended.
 */

import type { Clock } from '../base/clock.ts';
import { Emitter } from '../base/emitter.ts';
import type { MessageText } from '../base/keyed-message.ts';
import { jobMessages } from '../messages/jobs.ts';
import { cancellableSleep } from '../tasks/cancel.ts';
import type { ServerLiveness } from './four-letter.ts';

const PROBE_INTERVAL_MS = 1_000;
const RECHECK_INTERVAL_MS = 10_000;
/** Once the lost servers have been back this long, reads return to full speed. After the second time, they are forgotten. */
export const FULL_SPEED_AFTER_MS = 60_000;
export const FORGET_AFTER_MS = 600_000;
/** A server that stays away this long has probably been retired. */
export const RETIRED_AFTER_MS = 3_600_000;
export const FIRST_PAUSE_MS = 600_000;
const MAX_PAUSE_MS = 86_400_000;
/** A balancer hides which server went down. A rolling restart of five servers explains this many losses. */
export const MAX_UNEXPLAINED_LOSSES = 5;

/** A connection that was lost during large reads. */
export interface LargeReadLoss {
  readonly server: string;
  /** The session's other servers. */
  readonly others: readonly string[];
  /** The wall-clock times of the loss and of the start of that connection, in milliseconds. */
  readonly atMs: number;
  readonly connectedAtMs: number;
  /** The wide parent that was being listed, if any. No smaller request can replace that one. */
  readonly wideParent: string | null;
  /** Whether the values may have entered the server's response cache, because its version is unknown. */
  readonly mayBeCached: boolean;
  /** Never rejects. */
  probe(server: string): Promise<ServerLiveness>;
  hasSessionEnded(): boolean;
}

export interface LargeReadPause {
  readonly loss: LargeReadLoss;
  readonly reason: MessageText;
  readonly durationMs: number;
  /** The wall-clock time at which it ends. */
  readonly untilMs: number;
}

/** `unexplained` means that the address still serves. It may be a balancer, behind which a server went down. */
type LossCause = 'link' | 'election' | 'serverDown' | 'unexplained';

const isRunning = (liveness: ServerLiveness): boolean => liveness === 'serving' || liveness === 'notServing';

export class LossBackoff {
  readonly changes = new Emitter<'slowed' | 'paused' | 'resumed'>();
  /** The wide parents whose lists may have brought a server down. Only the user can allow them again. */
  readonly lostLists = new Map<string, LargeReadLoss>();
  /** While this is set, large bulk reads are sent one at a time. */
  loss: LargeReadLoss | null = null;
  /** While this is set, large reads are sent only for the user's clicks and new jobs. */
  pause: LargeReadPause | null = null;
  readonly #clock: Clock;
  readonly #stops = new WeakMap<LargeReadLoss, Promise<MessageText | null>>();
  /** The pause that each loss calls for. If one turns out to be unnecessary, the others still apply. */
  readonly #pauses = new Map<LargeReadLoss, LargeReadPause>();
  readonly #away = new Map<string, LargeReadLoss>();
  /** A list whose loss has another likely cause is repeated once. */
  readonly #doubtedLists = new Set<string>();
  #evidence: { readonly loss: LargeReadLoss; readonly cause: LossCause }[] = [];
  #endedPause: LargeReadPause | null = null;
  #undecided = 0;
  #wholeSinceMs = 0;
  #recheckAtMs = 0;
  #harmlessListLossAtMs = -Infinity;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  record(loss: LargeReadLoss): void {
    const { server, wideParent } = loss;
    this.update();
    const wasSlow = this.loss !== null;
    this.loss = loss;
    if (wideParent !== null) {
      this.lostLists.set(wideParent, loss);
      this.#startPause(loss, jobMessages.lostDuringList({ server, path: wideParent }));
    } else if (loss.mayBeCached) this.#startPause(loss, jobMessages.lostServerSilent({ server }));
    else if (!wasSlow) this.changes.emit('slowed');
    const mayStop = this.pause !== null || this.#undecided + this.#evidence.length > 0;
    this.#undecided++;
    const stop = this.#decide(loss).finally(() => {
      this.#undecided--;
      this.#wholeSinceMs = this.#clock.wallMs();
    });
    if (mayStop) this.#stops.set(loss, stop);
  }

  /** Resolves with the reason why the job that had this loss must stop, or with null. It waits while the link is down. */
  async findStop(loss: LargeReadLoss): Promise<MessageText | null> {
    return this.#stops.get(loss) ?? null;
  }

  /** Ends whatever has lasted long enough. */
  update(): void {
    if (this.loss === null && this.#evidence.length === 0) return;
    const nowMs = this.#clock.wallMs();
    if (this.pause !== null || this.#away.size > 0 || this.#undecided > 0) this.#wholeSinceMs = nowMs;
    if (nowMs - this.#wholeSinceMs >= FULL_SPEED_AFTER_MS) this.loss = null;
    if (nowMs - this.#wholeSinceMs >= FORGET_AFTER_MS) this.#evidence = [];
    if (nowMs >= this.#recheckAtMs) void this.#recheckAway();
    if (this.pause === null || nowMs < this.pause.untilMs) return;
    this.#endedPause = this.pause;
    this.#endPause();
  }

  /** Starts the next, longer pause, because unattended work still needs one of the lost lists. */
  repeatPause(reason: MessageText): void {
    for (const loss of this.lostLists.values()) this.#startPause(loss, reason);
  }

  /** The user has checked the servers. */
  reset(): void {
    this.lostLists.clear();
    this.#doubtedLists.clear();
    this.#away.clear();
    this.#evidence = [];
    this.loss = this.#endedPause = null;
    this.#endPause();
  }

  async #decide(loss: LargeReadLoss): Promise<MessageText | null> {
    const { server, wideParent } = loss;
    const cause = await this.#findCause(loss);
    // With one address, a server that pauses for garbage collection looks like both of these.
    const hasOthers = loss.others.length > 0;
    const isHarmless = hasOthers && (cause === 'link' || cause === 'election');
    const reason = isHarmless ? null : await this.#addEvidence(loss, cause);
    if (wideParent !== null) {
      const mayBeDown = cause === 'serverDown' || (cause === 'unexplained' && !hasOthers);
      if (isHarmless || (!mayBeDown && !this.#doubtedLists.has(wideParent))) this.lostLists.delete(wideParent);
      if (!isHarmless) this.#doubtedLists.add(wideParent);
      const list = { server, path: wideParent };
      if (!isHarmless) return this.#explainPause(loss, jobMessages.lostDuringList(list));
      const nowMs = this.#clock.wallMs();
      // A flapping link must not make unattended work repeat the list in a loop.
      const isRepeated = nowMs - this.#harmlessListLossAtMs < FORGET_AFTER_MS;
      this.#harmlessListLossAtMs = nowMs;
      if (!isRepeated) this.#liftPause(loss);
      const describe = cause === 'link' ? jobMessages.linkDownDuringList : jobMessages.electionDuringList;
      return this.#explainPause(loss, describe(list));
    }
    if (reason !== null) {
      this.#startPause(loss, reason);
      return reason;
    }
    // Cached replies would fill the next server at any speed, so they wait for this one.
    while (loss.mayBeCached && this.#away.has(server)) {
      if (loss.hasSessionEnded() || this.pause === null) return this.pause?.reason ?? null;
      await cancellableSleep(this.#clock, PROBE_INTERVAL_MS, undefined);
      await this.#recheckAway();
    }
    this.#liftPause(loss);
    return null;
  }

  async #findCause(loss: LargeReadLoss): Promise<LossCause> {
    for (let wasLinkDown = false; ; wasLinkDown = true) {
      // A server that is running out of memory may still answer at first.
      await cancellableSleep(this.#clock, PROBE_INTERVAL_MS, undefined);
      const [first, others] = await Promise.all([
        loss.probe(loss.server),
        Promise.all(loss.others.map((other) => loss.probe(other))),
      ]);
      const isLinkUp = others.some(isRunning);
      // The link may have returned between two of the probes.
      const own =
        isLinkUp && !isRunning(first) && (wasLinkDown || first === 'silent') ? await loss.probe(loss.server) : first;
      const isElection = own === 'notServing' && !others.includes('serving');
      if (isRunning(own)) return wasLinkDown ? 'link' : isElection ? 'election' : 'unexplained';
      // Only a closed tunnel makes several servers refuse at the same moment.
      if (isLinkUp || (own === 'closed' && loss.others.every((other) => this.#away.has(other)))) return 'serverDown';
      if (loss.hasSessionEnded()) return 'link';
      // A job that gives up before the link returns reports the reason for the pause.
      if (!wasLinkDown && loss.wideParent !== null && loss.others.length > 0)
        this.#explainPause(loss, jobMessages.linkDownDuringList({ server: loss.server, path: loss.wideParent }));
    }
  }

  /** Returns the reason for a pause, if there is enough evidence now. */
  async #addEvidence(loss: LargeReadLoss, cause: LossCause): Promise<MessageText | null> {
    const { server } = loss;
    await this.#recheckAway();
    // Each session on a server reports the same outage.
    const earlier = this.#evidence.filter(
      (each) => each.loss.server !== server || each.loss.atMs <= loss.connectedAtMs,
    );
    this.#evidence = [...earlier, { loss, cause }];
    const other = [...this.#away.keys()].find((name) => name !== server);
    if (cause === 'serverDown') this.#away.set(server, loss);
    if (cause === 'serverDown' && other !== undefined) return jobMessages.lostSecondServer({ server, other });
    const repeats = earlier.filter((each) => each.loss.server === server && each.cause === cause).length;
    const hasFilledCaches = loss.mayBeCached && cause !== 'link' && earlier.some((each) => each.cause !== 'link');
    const isRepeated = hasFilledCaches || repeats >= (cause === 'serverDown' ? 1 : MAX_UNEXPLAINED_LOSSES);
    return isRepeated ? jobMessages.lostAgain({ server }) : null;
  }

  async #recheckAway(): Promise<void> {
    const nowMs = this.#clock.wallMs();
    this.#recheckAtMs = nowMs + RECHECK_INTERVAL_MS;
    await Promise.all(
      Array.from(this.#away, async ([server, loss]) => {
        // It does not serve during the election that the next step of a rolling restart causes.
        const isBack = nowMs - loss.atMs >= RETIRED_AFTER_MS || isRunning(await loss.probe(server));
        if (isBack && this.#away.get(server) === loss) this.#away.delete(server);
      }),
    );
  }

  #startPause(loss: LargeReadLoss, reason: MessageText): void {
    const nowMs = this.#clock.wallMs();
    const ended = this.#endedPause;
    const isRepeated = ended !== null && nowMs - ended.untilMs < MAX_PAUSE_MS;
    const durationMs = isRepeated ? Math.min(2 * ended.durationMs, MAX_PAUSE_MS) : FIRST_PAUSE_MS;
    const pause = { loss, reason, durationMs, untilMs: nowMs + durationMs };
    this.#pauses.set(loss, pause);
    if (this.pause !== null && this.pause.loss !== loss && loss.wideParent === null) return;
    this.loss = loss;
    this.#applyPause(pause);
  }

  #applyPause(pause: LargeReadPause): void {
    this.pause = pause;
    this.changes.emit('paused');
  }

  /** Replaces the reason for the pause of a loss, if it still has one, and returns the new reason. */
  #explainPause(loss: LargeReadLoss, reason: MessageText): MessageText {
    const pause = this.#pauses.get(loss);
    if (pause !== undefined) this.#pauses.set(loss, { ...pause, reason });
    if (this.pause?.loss === loss) this.#applyPause({ ...this.pause, reason });
    return reason;
  }

  #liftPause(loss: LargeReadLoss): void {
    this.#pauses.delete(loss);
    if (this.pause?.loss !== loss) return;
    const other = [...this.#pauses.values()].at(-1);
    if (other === undefined) this.#endPause();
    else this.#applyPause(other);
  }

  #endPause(): void {
    this.#pauses.clear();
    this.pause = null;
    this.changes.emit('resumed');
  }
}
