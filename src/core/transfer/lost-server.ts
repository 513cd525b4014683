/**
 * Decides whether a job continues after it has lost its connection during large reads. Those reads may have exhausted
 * the server's heap. Repeating them on the next server could then take the ensemble's quorum.
 */

import type { Clock } from '../base/clock.ts';
import type { CancelSignal } from '../base/signal.ts';
import type { LargeReadLoss, ReadPolicy } from '../client/read-policy.ts';
import { jobMessages } from '../messages/jobs.ts';
import { UsageError } from '../model/errors.ts';
import { cancellableSleep } from '../tasks/cancel.ts';

const PROBE_INTERVAL_MS = 1_000;
/** A second loss within this time shows that reading more gently has not helped. */
const REPEATED_LOSS_MS = 600_000;
const MAX_REPEAT_PAUSE_MS = 86_400_000;

export interface LostServerWait {
  readonly clock: Clock;
  readonly signal: CancelSignal;
  readonly timeoutMs: number;
  /** The job's previous loss. */
  readonly earlier: LargeReadLoss | null;
}

/**
 * Resolves once the lost server answers again. The scheduler then sends large reads one at a time.
 *
 * @throws UsageError Unreachable, after which a job can be resumed, or CancelledError.
 */
export async function waitForLostServer(
  loss: LargeReadLoss,
  { clock, signal, timeoutMs, earlier }: LostServerWait,
): Promise<void> {
  const { server, wideParent } = loss;
  if (wideParent !== null)
    throw new UsageError('Unreachable', jobMessages.lostDuringList({ server, path: wideParent }));
  if (earlier !== null && loss.atMs - earlier.atMs < REPEATED_LOSS_MS)
    throw new UsageError('Unreachable', jobMessages.lostAgain({ server }));
  const deadlineMs = clock.monotonicMs() + timeoutMs;
  do {
    // A server that is running out of memory may still answer at first.
    await cancellableSleep(clock, PROBE_INTERVAL_MS, signal);
    if (await loss.isServerBack()) return;
  } while (clock.monotonicMs() < deadlineMs);
  throw new UsageError('Unreachable', jobMessages.lostServerSilent({ server }));
}

/**
 * Carries a loss from one run of an unattended job to the next, which has a new connection. Giving up for ever would end
 * the backups after one network fault, so the job is repeated gently, after a pause that doubles with each further loss.
 */
export class RepeatedJobGuard {
  readonly #clock: Clock;
  #policy: ReadPolicy | null = null;
  #stop: { readonly loss: LargeReadLoss; readonly error: unknown; readonly pauseMs: number } | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Call this with the policy of each run, before it reads. */
  attach(policy: ReadPolicy): void {
    this.#policy = policy;
    if (this.#stop !== null && policy.loss === null) policy.setLoss(this.#stop.loss);
  }

  /** Repeats the error of a run that lost a server, until the pause has passed and that server answers again. */
  async run(job: () => Promise<void>): Promise<void> {
    const stop = this.#stop;
    if (stop !== null && (this.#clock.wallMs() < stop.loss.atMs + stop.pauseMs || !(await stop.loss.isServerBack())))
      throw stop.error;
    try {
      await job();
      this.#stop = null;
    } catch (error) {
      const loss = this.#policy?.loss ?? null;
      const pauseMs = stop === null ? REPEATED_LOSS_MS : Math.min(2 * stop.pauseMs, MAX_REPEAT_PAUSE_MS);
      if (loss !== null && loss !== stop?.loss) this.#stop = { loss, error, pauseMs };
      throw error;
    } finally {
      this.#policy = null;
    }
  }
}
