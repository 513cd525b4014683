/**
 * Carries out a membership change. Every step is derived from a new observation and nothing is stored, so running the
 * same change again resumes it.
 */

import type { Clock } from '#core/base/clock.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';
import type { MemberStep, ServerStep } from '../../contract/members.ts';
import { getFinalStage, getLeaverId, toResumableChange } from '../../core/members/change.ts';
import {
  hasSameMembers,
  parseMemberConfiguration,
  type MemberConfiguration,
} from '../../core/members/configuration.ts';
import { memberMessages } from '../../core/members/messages.ts';
import type { ChangeInProgress, MemberChangeRequest, PlannedStep } from '../../core/members/plan.ts';
import { isServerStep, refusedStep, waitStep } from '../../core/members/state.ts';
import type { EnsembleProbe } from '../ensemble-probe.ts';
import { readNextStep } from './read-plan.ts';
import { sendStep } from './send-step.ts';

const FIRST_DELAY_MS = 250;
const MAX_DELAY_MS = 2_000;
/** For this long, a missing leader after a step is reported as an election, and not as a problem. */
const ELECTION_GRACE_MS = 30_000;

export interface MemberChangeRun extends MemberChangeRequest {
  /** The final membership lines that the user confirmed. */
  readonly configuration: string;
  /** How long to wait for one step. */
  readonly waitMs: number;
  /** How long to wait for a server that an interrupted run may have started, before starting it again. */
  readonly startGraceMs?: number;
  /** How long a server must stay synced after `execute`, so that its clients can reconnect before the next step. */
  readonly settleMs?: number;
  readonly signal: CancelSignal;
  /** Called before each step and after each observation that leads to none, so it can get the same step repeatedly. */
  report(step: MemberStep): void;
  /** Starts or restarts a server with a configuration. Without this function, the user does that. */
  readonly execute?: ((step: ServerStep, clientPort: number | null) => Promise<void>) | undefined;
}

/** Returns what is still missing after a step, or null when the step is verified. */
type StepVerifier = (progress: ChangeInProgress) => KeyedMessage | null;

/**
 * Runs steps until the change is done or refused, or a step takes too long.
 *
 * @returns The last observation and step. The change is incomplete unless the step is `done`.
 * @throws The errors of `execute`, and CancelledError.
 */
export async function runMemberChange(probe: EnsembleProbe, run: MemberChangeRun): Promise<PlannedStep> {
  return new MemberChangeRunner(probe, run).runSteps();
}

class MemberChangeRunner {
  readonly #probe: EnsembleProbe;
  readonly #run: MemberChangeRun;
  readonly #clock: Clock;
  readonly #confirmed: MemberConfiguration | null;
  /** Checks the step that this run took last. Null if there is none, or once it is verified. */
  #verify: StepVerifier | null = null;
  /** Identifies the last step other than waiting. Empty before the first one. */
  #lastAction = '';
  /** When that step was first taken, or else when the run began. The timeout counts from here. */
  #actionSinceMs: number;
  /** When the ensemble last had a leader, or this run last started a server. */
  #ledAtMs: number;

  constructor(probe: EnsembleProbe, run: MemberChangeRun) {
    this.#probe = probe;
    this.#run = run;
    this.#clock = probe.clock;
    this.#confirmed = parseMemberConfiguration(run.configuration);
    this.#actionSinceMs = this.#ledAtMs = this.#clock.monotonicMs();
  }

  async runSteps(): Promise<PlannedStep> {
    const run = this.#run;
    const change = this.#confirmed === null ? run.change : toResumableChange(run.change, this.#confirmed);
    const request = { ...run, change };

    for (let delayMs = FIRST_DELAY_MS; ; delayMs = Math.min(2 * delayMs, MAX_DELAY_MS)) {
      const planned = await readNextStep(this.#probe, request, run.signal);
      const next = this.#reviseStep(planned);
      if (next.kind === 'done' || next.kind === 'refused') return { ...planned, next };
      run.report(next);

      const action = next.kind === 'wait' ? this.#lastAction : describeAction(next);
      const isNewAction = action !== this.#lastAction;
      this.#lastAction = action;

      const failure = await this.#takeStep(next, planned, isNewAction);
      if (failure?.kind === 'refused') return { ...planned, next: failure };
      if (failure !== null) run.report(failure);

      if (isNewAction) {
        this.#actionSinceMs = this.#clock.monotonicMs();
        delayMs = FIRST_DELAY_MS;
      }
      if (this.#hasTimedOut(isNewAction)) return { ...planned, next: failure ?? next };
      await cancellableSleep(this.#clock, delayMs, run.signal);
    }
  }

  /** The plan rests on one observation. This corrects its step by what the run has done and seen before. */
  #reviseStep({ next, progress }: PlannedStep): MemberStep {
    let step = this.#allowForElection(next);
    if (progress !== null && step.kind !== 'refused') step = this.#checkProgress(progress) ?? step;
    return this.#allowForEarlierStart(step);
  }

  #allowForElection(step: MemberStep): MemberStep {
    const hasLeader = step.message.key !== memberMessages.noLeader().key;
    if (hasLeader) {
      this.#ledAtMs = this.#clock.monotonicMs();
      return step;
    }

    const mayBeElecting = this.#lastAction !== '' && this.#clock.monotonicMs() - this.#ledAtMs < ELECTION_GRACE_MS;
    return mayBeElecting ? waitStep(memberMessages.electing()) : step;
  }

  /** Refuses if the change no longer leads to the confirmed members, and waits if the last step is not verified yet. */
  #checkProgress(progress: ChangeInProgress): MemberStep | null {
    const missing = this.#verify?.(progress) ?? null;
    if (missing === null) this.#verify = null;

    const isAsConfirmed = this.#confirmed !== null && hasSameMembers(getFinalStage(progress.stages), this.#confirmed);
    if (!isAsConfirmed) return refusedStep(memberMessages.changedMeanwhile());
    return missing === null ? null : waitStep(missing);
  }

  /** Waits for a server that an interrupted run may have started already. */
  #allowForEarlierStart(step: MemberStep): MemberStep {
    if (step.kind !== 'start' || this.#lastAction !== '') return step;

    const mayBeStarting = this.#clock.monotonicMs() - this.#actionSinceMs < (this.#run.startGraceMs ?? 0);
    return mayBeStarting ? waitStep(memberMessages.notServing({ id: String(step.id) })) : step;
  }

  /**
   * Runs a server's command or sends a request to the leader. Other steps, and those left to the user, need nothing.
   *
   * @returns The step that replaces a failed request, or null.
   */
  async #takeStep(
    step: MemberStep,
    { progress, observed }: PlannedStep,
    isNewAction: boolean,
  ): Promise<MemberStep | null> {
    const { execute, settleMs = 0, signal } = this.#run;

    if (isServerStep(step) && execute !== undefined) {
      // A server that fails again after it was verified is not restarted in a loop.
      if (isNewAction) await execute(step, observed.get(step.id)?.address.port ?? null);
      this.#verify = addSettleTime(createServerVerifier(step), this.#clock, settleMs);
      this.#ledAtMs = this.#clock.monotonicMs();
      return null;
    }

    const isRequest = step.kind === 'reconfig' || step.kind === 'commit';
    if (!isRequest || progress === null) return null;
    const leader = observed.get(progress.state.leaderId)?.address;
    if (leader === undefined) return null;

    const failure = await sendStep(this.#probe, leader, step, signal);
    this.#verify = createReconfigVerifier(progress);
    return failure;
  }

  #hasTimedOut(isNewAction: boolean): boolean {
    const { waitMs, settleMs = 0 } = this.#run;
    const isVerifying = this.#verify !== null;
    const limitMs = isVerifying ? waitMs + settleMs : waitMs;
    const isOverLimit = this.#clock.monotonicMs() - this.#actionSinceMs >= limitMs;

    // What this run has just done is observed at least once, however short the wait is.
    const hasJustActed = isNewAction && isVerifying;
    return isOverLimit && !hasJustActed;
  }
}

/** Identifies a step. The restart of a server and the start that completes it are the same action. */
export function describeAction(step: MemberStep): string {
  if (!isServerStep(step)) return step.kind === 'reconfig' ? `reconfig ${step.configuration}` : step.kind;
  return `${step.kind === 'moveLeader' ? step.kind : 'start'} ${step.id} ${step.configuration}`;
}

/** Requires a step to stay verified under one leader for `settleMs`. */
function addSettleTime(verify: StepVerifier, clock: Clock, settleMs: number): StepVerifier {
  let passing: { sinceMs: number; epoch: bigint } | null = null;
  return (progress) => {
    const missing = verify(progress);
    const epoch = progress.state.leaderZxid >> 32n;
    if (missing !== null || passing?.epoch !== epoch) passing = null;
    if (missing !== null) return missing;
    passing ??= { sinceMs: clock.monotonicMs(), epoch };
    return clock.monotonicMs() - passing.sinceMs >= settleMs ? null : memberMessages.settling();
  };
}

const createServerVerifier =
  (step: ServerStep): StepVerifier =>
  ({ method, state }) => {
    const server = state.servers.get(step.id);
    const id = String(step.id);
    if (server === undefined) return memberMessages.notServing({ id });
    const expected = parseMemberConfiguration(step.configuration);
    // With `reconfig`, a joiner adopts the ensemble's configuration when it syncs.
    if (method === 'restarts' && (expected === null || !hasSameMembers(server.configuration, expected)))
      return memberMessages.notApplied({ id });
    if (step.kind === 'moveLeader' && server.role === 'leader') return memberMessages.stillLeader({ id });
    return server.isSynced ? null : memberMessages.notSynced({ id });
  };

/** Every remaining server that was synced before a `reconfig` must be synced after it. */
const createReconfigVerifier =
  ({ state: before, change }: ChangeInProgress): StepVerifier =>
  ({ state }) => {
    const [id] =
      [...before.servers].find(
        ([each, { isSynced }]) => isSynced && each !== getLeaverId(change) && !state.servers.get(each)?.isSynced,
      ) ?? [];
    return id === undefined ? null : memberMessages.notApplied({ id: String(id) });
  };
