/**
 * Decides how a connection reads after it was lost during large reads. They may have exhausted that server's heap, and
 * could then take the quorum. A client cannot tell that from a restart or a network fault, so these rules limit what
 * the next attempt can cost:
 *
 * - Large bulk reads are sent one at a time.
 * - If a heavy request was in flight, heavy requests wait until the ensemble can spare a server.
 * - A heavy path that keeps being lost is held (`held-paths.ts`).
 * - Too many losses of any kind stop the job, and pause large unattended reads.
 */

import type { Clock } from '../base/clock.ts';
import { Emitter } from '../base/emitter.ts';
import type { KeyedMessage, MessageText } from '../base/keyed-message.ts';
import { MS_PER_MINUTE } from '../base/units.ts';
import { clientMessages } from '../messages/client.ts';
import { jobMessages } from '../messages/jobs.ts';
import { isWideParent } from '../model/read-cost.ts';
import { cancellableSleep } from '../tasks/cancel.ts';
import type { ServerLiveness } from './probe-server.ts';
import { HeldPaths, type ReadRestriction } from './held-paths.ts';
import {
  FIRST_PAUSE_MS,
  FORGET_AFTER_MS,
  isSameOutage,
  MAX_PAUSE_MS,
  type LargeReadLoss,
  type SizedRead,
} from './large-read-loss.ts';
import { FIRST_PROBE_MS, RecoveryMonitor } from './recovery-monitor.ts';

const WAITING_PROBE_INTERVAL_MS = 2_000;
const PROBE_INTERVAL_MS = 10_000;
/** Heavy requests continue once the ensemble has been able to spare a server for this long, and full speed after the second time. */
const SETTLE_MS = 4_000;
export const FULL_SPEED_AFTER_MS = 60_000;
/** One address may be a balancer, which still serves while a server behind it restarts. */
export const ONE_ADDRESS_WAIT_MS = 60_000;
/** A job gives up its wait after this time, and unattended work raises its alert. */
export const MAX_WAIT_MS = 600_000;
/** A server that stays away this long has probably been retired. */
export const RETIRED_AFTER_MS = 3_600_000;
/** A rolling restart of five servers explains one loss fewer than this. */
export const MAX_LOSSES = 6;
const MAX_LOSSES_WITH_CACHE = 2;

interface SpareServerWait extends ReadRestriction {
  readonly sinceMs: number;
  readonly earliestEndMs: number;
  /** Cached replies would fill the next server at any speed, so then every large read waits. */
  readonly includesLarge: boolean;
}

export interface LargeReadPause extends ReadRestriction {
  readonly durationMs: number;
  /** The wall-clock time at which it ends. */
  readonly untilMs: number;
}

export interface ReadRefusal {
  readonly reason: KeyedMessage;
  /** False for a held path. */
  readonly mayWait: boolean;
}

const isRunning = (liveness: ServerLiveness): boolean => liveness !== 'closed' && liveness !== 'silent';

export class LossBackoff {
  readonly changes = new Emitter<'slowed' | 'waiting' | 'paused' | 'resumed'>();
  readonly recovery: RecoveryMonitor;
  /** While this is set, large bulk reads are sent one at a time. */
  loss: LargeReadLoss | null = null;
  /** While this is set, no heavy request is sent. */
  wait: SpareServerWait | null = null;
  /** While this is set, large reads are sent only for the user's clicks and new jobs. */
  pause: LargeReadPause | null = null;
  readonly #clock: Clock;
  readonly #paths: HeldPaths;
  readonly #stops = new WeakMap<LargeReadLoss, MessageText>();
  #lossCount = 0;
  #countedLoss: LargeReadLoss | null = null;
  #endedPause: LargeReadPause | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#paths = new HeldPaths(clock);
    this.recovery = new RecoveryMonitor(clock, {
      getIntervalMs: () => (this.isWaitRecent ? WAITING_PROBE_INTERVAL_MS : PROBE_INTERVAL_MS),
      onProbed: () => this.#onProbed(),
    });
  }

  /** What to tell the user, if any reads are withheld. */
  get restriction(): ReadRestriction | null {
    return this.#countedLoss && (this.#paths.latest ?? this.pause ?? this.wait);
  }

  /** Whether heavy requests are waiting, and not yet for so long that anyone needs to act. */
  get isWaitRecent(): boolean {
    return this.wait !== null && this.#clock.wallMs() - this.wait.sinceMs < MAX_WAIT_MS;
  }

  record(loss: LargeReadLoss): void {
    this.update();
    const wasSlow = this.loss !== null;
    this.loss = loss;
    this.recovery.start(loss);
    for (const read of loss.heavyReads) this.#paths.recordLoss(read, loss);
    if (!isSameOutage(this.#countedLoss, loss)) this.#lossCount++;
    this.#countedLoss = loss;
    if (this.#lossCount >= (loss.mayBeCached ? MAX_LOSSES_WITH_CACHE : MAX_LOSSES)) {
      const reason = jobMessages.lostAgain({ server: loss.server });
      this.#stops.set(loss, reason);
      this.#startPause({ loss, reason });
    }
    if (loss.heavyReads.length > 0 || loss.mayBeCached) this.#startWait(loss);
    else if (!wasSlow) this.changes.emit('slowed');
    const wideList = loss.heavyReads.find(({ size }) => isWideParent(size.childCount));
    if (wideList !== undefined) void this.#checkWideList(wideList, loss);
  }

  recordReply(read: SizedRead): void {
    if (this.#paths.recordReply(read)) this.changes.emit('resumed');
  }

  /** Returns the reason why the job that had this loss must stop, or null. */
  findStop(loss: LargeReadLoss): MessageText | null {
    return this.#stops.get(loss) ?? null;
  }

  /** Returns why a large read must not be sent now, whoever asks for it. Only some of the reasons are worth a wait. */
  findRefusal(read: SizedRead): ReadRefusal | null {
    const hold = this.#paths.findHold(read);
    if (hold !== null) return { reason: hold.reason, mayWait: false };
    const { wait } = this;
    if (wait === null || !(read.size.isHeavy || wait.includesLarge)) return null;
    const { server, heavyReads } = wait.loss;
    const path = heavyReads[0]?.path ?? read.path ?? '';
    const overdue = clientMessages.noSpareServer({ server, path, minutes: MAX_WAIT_MS / MS_PER_MINUTE });
    return { reason: this.isWaitRecent ? wait.reason : overdue, mayWait: true };
  }

  /** Ends whatever has lasted long enough. */
  update(): void {
    if (this.#countedLoss === null) return;
    const nowMs = this.#clock.wallMs();
    const hasPauseEnded = this.pause !== null && nowMs >= this.pause.untilMs;
    if (hasPauseEnded) [this.#endedPause, this.pause] = [this.pause, null];
    const recoveredAtMs = this.recovery.sinceMs ?? this.#countedLoss.atMs + RETIRED_AFTER_MS;
    const calmMs = this.pause !== null ? 0 : nowMs - Math.max(recoveredAtMs, this.#endedPause?.untilMs ?? 0);
    if (this.wait === null && calmMs >= FULL_SPEED_AFTER_MS) {
      this.loss = null;
      this.recovery.stop();
      if (calmMs >= FORGET_AFTER_MS) this.#lossCount = 0;
    }
    if (this.#paths.endPauses() || hasPauseEnded) this.changes.emit('resumed');
  }

  /** Starts the next pause if a path is held. Work that needs it would otherwise read everything before it in a loop. */
  pauseIfHeld(): void {
    const hold = this.#paths.latest;
    if (hold !== null && this.pause === null) this.#startPause(hold);
  }

  /** The user has checked the servers. */
  reset(): void {
    this.#paths.clear();
    this.recovery.stop();
    this.#lossCount = 0;
    this.loss = this.wait = this.pause = this.#endedPause = this.#countedLoss = null;
    this.changes.emit('resumed');
  }

  #startWait(loss: LargeReadLoss): void {
    const { server, others, atMs, mayBeCached } = loss;
    const hasOneAddress = others.length === 0;
    this.wait = {
      loss,
      reason: (hasOneAddress ? clientMessages.waitingForAddress : clientMessages.waitingForSpareServer)({ server }),
      sinceMs: atMs,
      earliestEndMs: atMs + (hasOneAddress ? ONE_ADDRESS_WAIT_MS : 0),
      includesLarge: mayBeCached || this.wait?.includesLarge === true,
    };
    this.changes.emit('waiting');
  }

  #onProbed(): void {
    const nowMs = this.#clock.wallMs();
    const settledAtMs = (this.recovery.sinceMs ?? Infinity) + SETTLE_MS;
    if (this.wait !== null && nowMs >= Math.max(settledAtMs, this.wait.earliestEndMs)) {
      this.wait = null;
      this.changes.emit('resumed');
    }
    this.update();
  }

  /** A wide list gets no second attempt, unless its server is evidently alive or the whole link was down. */
  async #checkWideList(list: SizedRead, loss: LargeReadLoss): Promise<void> {
    await cancellableSleep(this.#clock, FIRST_PROBE_MS);
    const [own, ...others] = await Promise.all([loss.probe(loss.server), ...loss.others.map((it) => loss.probe(it))]);
    const mayBeDown = others.length === 0 ? own !== 'silent' : !isRunning(own) && others.some(isRunning);
    if (!mayBeDown || this.loss === null) return;
    this.#paths.recordLoss(list, loss, true);
    this.changes.emit('paused');
  }

  #startPause({ loss, reason }: ReadRestriction): void {
    const nowMs = this.#clock.wallMs();
    const ended = this.#endedPause;
    const isRepeated = ended !== null && nowMs - ended.untilMs < MAX_PAUSE_MS;
    const durationMs = isRepeated ? Math.min(2 * ended.durationMs, MAX_PAUSE_MS) : FIRST_PAUSE_MS;
    this.pause = { loss, reason, durationMs, untilMs: nowMs + durationMs };
    this.changes.emit('paused');
  }
}
