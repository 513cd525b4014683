/** Restarts one server: checks that it can be stopped, has it restarted, and confirms that it has caught up. */

import { getErrorText, KeyedError, type KeyedMessage } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { cancellableSleep, createCancelSource, throwIfCancelled } from '#core/tasks/cancel.ts';
import type { RestartAttempt, RestartRun, RestartSettings, RestartStep } from '../contract/restart-run.ts';
import { resolveCommandScope } from '../core/command-scope.ts';
import type { EnsembleObservation } from '../core/observation.ts';
import { fillRestartCommand, findCommandRisk } from '../core/restart-command.ts';
import {
  checkAfterRestart,
  createBaseline,
  describeWait,
  isPortClosed,
  judgeRestart,
  mayHideRestart,
  type PortQuery,
  type RestartEvidence,
} from '../core/restart-evidence.ts';
import { restartMessages } from '../core/restart-messages.ts';
import { decideStopVerdict, describeFailedChecks } from '../core/stop-verdict.ts';
import type { EnsembleProbe } from './ensemble-probe.ts';
import { observeEnsemble } from './observe-ensemble.ts';
import type { RestartCommandRunner } from './ports.ts';
import { querySrvr } from './server-inspector.ts';
import { createProgressTimer } from './wait-until.ts';

const COMMAND_POLL_MS = 100;
const PORT_POLL_MS = 200;
const OBSERVE_INTERVAL_MS = 1_000;
/** A command may return before the restart begins, as `systemctl --no-block` does. */
const RESTART_GRACE_MS = 15_000;
/** How long the other servers may need, after an election, once the restarted one has caught up. */
const OTHERS_GRACE_MS = 30_000;

export interface RestartStepContext {
  readonly probe: EnsembleProbe;
  readonly settings: RestartSettings;
  readonly commands: RestartCommandRunner;
  /** Restarts a server for the method `local`. */
  readonly restartLocal: (step: RestartStep) => Promise<void>;
  readonly signal: CancelSignal;
  /** Stores the step durably, together with the log message if there is one. */
  readonly record: (step: RestartStep, message?: KeyedMessage) => Promise<void>;
}

export class RestartError extends KeyedError {
  readonly failure: NonNullable<RestartRun['failure']>;

  constructor(kind: NonNullable<RestartRun['failure']>['kind'], message: KeyedMessage) {
    super(message);
    this.failure = { kind, message };
  }
}

/**
 * Runs a step that has no attempt yet, and updates it in place.
 *
 * @param observation A current observation, on which the checks before the restart are based.
 * @throws RestartError if a check or the command fails.
 * @throws CancelledError if the signal is aborted. A command that has begun keeps running.
 */
export async function runRestartStep(
  context: RestartStepContext,
  step: RestartStep,
  observation: EnsembleObservation,
): Promise<void> {
  const { probe, settings, record } = context;
  const { name, serverId } = step;
  const { verdict, checks } = decideStopVerdict(observation, BigInt(serverId));
  const members = observation.members ?? [];
  const member = members.find(({ id }) => String(id) === serverId);

  Object.assign(step, { phase: 'checking', preChecks: checks, postChecks: [], startedAtMs: probe.clock.wallMs() });
  if (verdict !== 'safe' || member === undefined) {
    const reason = describeFailedChecks(checks);
    throw new RestartError(
      verdict === 'unsafe' ? verdict : 'unknown',
      restartMessages.preChecksFailed({ name, reason }),
    );
  }
  const risk = settings.method === 'command' ? findCommandRisk(settings.command, members) : null;
  if (risk !== null) throw new RestartError('unsafe', risk);

  const attempt: RestartAttempt = {
    token: `${serverId}-${Math.round(probe.clock.wallMs())}`,
    command: settings.method === 'command' ? fillRestartCommand(settings.command, step) : null,
    baseline: createBaseline(member, members),
    sawDown: false,
    exitCode: null,
    commandMs: null,
    output: '',
    deadlineAtMs: null,
    hasFailed: false,
  };
  throwIfCancelled(context.signal);
  Object.assign(step, { phase: 'restarting', attempt });
  await record(step, restartMessages.logPreChecksPassed());

  await new AttemptMonitor(context, step, attempt).start();
}

/**
 * Continues a step whose attempt was interrupted or has failed. It never restarts the server itself.
 *
 * @returns false if the server has not restarted and nothing is restarting it. The step is then pending again.
 * @throws The same errors as `runRestartStep`.
 */
export async function resumeRestartStep(context: RestartStepContext, step: RestartStep): Promise<boolean> {
  if (step.attempt !== null && (await new AttemptMonitor(context, step, step.attempt).resume())) return true;
  Object.assign(step, { phase: 'pending', attempt: null, postChecks: [] });
  await context.record(step, restartMessages.logRetry());
  return false;
}

class AttemptMonitor {
  readonly #context: RestartStepContext;
  readonly #step: RestartStep;
  readonly #attempt: RestartAttempt;
  #watch: Parameters<typeof judgeRestart>[3] = 'complete';
  #portPoll = Promise.resolve();
  #wasUnsafe = false;

  constructor(context: RestartStepContext, step: RestartStep, attempt: RestartAttempt) {
    this.#context = context;
    this.#step = step;
    this.#attempt = attempt;
  }

  start(): Promise<void> {
    return this.#whileWatchingPort(async () => {
      const { clock } = this.#context.probe;
      const startedMs = clock.monotonicMs();
      await this.#trigger();
      if (this.#attempt.command !== null) await this.#waitForCommand();
      this.#attempt.commandMs = clock.monotonicMs() - startedMs;
      this.#requireSuccess();
      await this.#verify();
    });
  }

  resume(): Promise<boolean> {
    const attempt = this.#attempt;
    const { hasFailed } = attempt;
    attempt.hasFailed = false;
    this.#watch = hasFailed || (attempt.exitCode ?? 0) !== 0 ? 'failed' : 'interrupted';
    return this.#whileWatchingPort(async () => {
      const { commands, settings } = this.#context;
      if (attempt.command !== null && attempt.exitCode === null) {
        const { state } = await commands.readStatus(attempt.token);
        if (state === 'neverStarted') return false;
        if (state === 'running') await this.#record(restartMessages.logWaitForCommand());
        await this.#waitForCommand();
        this.#requireSuccess();
      } else if (hasFailed) return this.#verifyIfRestarting(0);
      if (attempt.exitCode === null)
        return this.#verifyIfRestarting(settings.method === 'manual' ? 0 : RESTART_GRACE_MS);
      await this.#verify();
      return true;
    });
  }

  /** Waits up to `waitMs` for a sign of a restart, and verifies the restart if there is one. */
  async #verifyIfRestarting(waitMs: number): Promise<boolean> {
    const { probe, settings, signal } = this.#context;
    const deadlineMs = probe.clock.monotonicMs() + waitMs;
    for (;;) {
      const { evidence } = await this.#observe();
      const wasServing = this.#attempt.baseline.state !== 'listening' || this.#attempt.sawDown;
      const isInProgress = evidence === 'down' ? settings.method === 'manual' : evidence === 'starting' && wasServing;
      if (evidence === 'restarted' || isInProgress) break;
      if (probe.clock.monotonicMs() >= deadlineMs) return false;
      await cancellableSleep(probe.clock, OBSERVE_INTERVAL_MS, signal);
    }
    await this.#verify();
    return true;
  }

  async #trigger(): Promise<void> {
    const { probe, settings, commands, restartLocal, signal } = this.#context;
    const { token, command } = this.#attempt;
    const { name, serverId: id } = this.#step;
    if (settings.method === 'manual') return this.#record(restartMessages.logRestartByHand({ id }));
    const scope = command === null ? undefined : resolveCommandScope(settings.command, this.#step, probe);
    if (scope !== undefined)
      await this.#record(restartMessages.logScope({ context: scope.context, namespace: scope.namespace }));
    await this.#record(
      command === null ? restartMessages.logRestartLocal() : restartMessages.logRunCommand({ command }),
    );
    try {
      await (command === null
        ? restartLocal(this.#step)
        : commands.start(token, command, scope, { ...probe.login, signal }));
    } catch (error) {
      throwIfCancelled(signal);
      throw new RestartError('restartFailed', restartMessages.cannotStart({ name, reason: getErrorText(error) }));
    }
    // The owner of a local server has seen its process exit, which can be too brief for the polling to notice.
    if (command === null) this.#attempt.sawDown = true;
  }

  async #waitForCommand(): Promise<void> {
    const { probe, commands, settings, signal } = this.#context;
    const deadlineMs = probe.clock.monotonicMs() + settings.stepTimeoutMs;
    const reportProgress = createProgressTimer(probe.clock);
    for (;;) {
      const status = await commands.readStatus(this.#attempt.token);
      if (status.state === 'exited') {
        Object.assign(this.#attempt, { exitCode: status.exitCode, output: status.output });
        return this.#record(restartMessages.logCommandEnded({ code: status.exitCode }));
      }
      if (status.state !== 'running') return;
      if (probe.clock.monotonicMs() >= deadlineMs) {
        const seconds = Math.round(settings.stepTimeoutMs / 1000);
        throw new RestartError('restartFailed', restartMessages.commandTimedOut({ name: this.#step.name, seconds }));
      }
      await reportProgress((seconds) => this.#record(restartMessages.logAwaitingCommand({ seconds })));
      await cancellableSleep(probe.clock, COMMAND_POLL_MS, signal);
    }
  }

  #requireSuccess(): void {
    const code = this.#attempt.exitCode ?? 0;
    if (code !== 0)
      throw new RestartError('restartFailed', restartMessages.commandFailed({ name: this.#step.name, code }));
  }

  async #observe() {
    const observation = await observeEnsemble(this.#context.probe, this.#context.signal);
    const member = observation.members?.find(({ id }) => String(id) === this.#step.serverId);
    // During an election, no server reports the members. The server is then found by its address.
    const server =
      member?.server ??
      observation.servers.find(({ address }) => address.host === this.#step.host && address.port === this.#step.port);
    const judge = (): RestartEvidence => judgeRestart(this.#attempt, server ?? null, observation, this.#watch);
    // The query of the port that is in flight can still reveal that the port was closed.
    if (judge() === 'rejoined') await this.#portPoll;
    let evidence = server === undefined && observation.members === null ? 'starting' : judge();
    if (evidence === 'rejoined' && member !== undefined) {
      // Only a later reset of the counters can be a restart, also after the run has been resumed.
      const { sessionId, received } = createBaseline(member, []);
      Object.assign(this.#attempt.baseline, { sessionId, received });
      evidence = 'unchanged';
    }
    return { observation, evidence, checks: checkAfterRestart(this.#attempt.baseline, evidence, member, observation) };
  }

  /** Waits until the server has restarted, and until all checks have passed for the settle time. */
  async #verify(): Promise<void> {
    const { probe, settings, signal } = this.#context;
    const { clock } = probe;
    const step = this.#step;
    const startedMs = clock.monotonicMs();
    this.#attempt.deadlineAtMs = clock.wallMs() + settings.stepTimeoutMs;
    let passingSinceMs: number | null = null;
    let caughtUpSinceMs: number | null = null;
    const reportProgress = createProgressTimer(clock);
    for (;;) {
      const { observation, evidence, checks } = await this.#observe();
      const nowMs = clock.monotonicMs();
      const isNewRestart = evidence === 'restarted' && step.postChecks[0]?.state !== 'passed';
      if (settings.method !== 'manual' || evidence !== 'unchanged') step.phase = 'verifying';
      step.postChecks = checks;
      await this.#record(isNewRestart ? restartMessages.logRestarted() : undefined);
      const pending = checks.filter(({ state }) => state !== 'passed');
      passingSinceMs = pending.length === 0 ? (passingSinceMs ?? nowMs) : null;
      if (passingSinceMs !== null && nowMs - passingSinceMs >= settings.settleMs) break;
      caughtUpSinceMs = pending.length === 1 ? (caughtUpSinceMs ?? nowMs) : null;
      const isLate =
        nowMs - startedMs >= settings.stepTimeoutMs || nowMs - (caughtUpSinceMs ?? nowMs) >= OTHERS_GRACE_MS;
      const { name } = step;
      if (evidence === 'unproven') throw new RestartError('restartFailed', restartMessages.unproven({ name }));
      if (evidence === 'unchanged') this.#checkWhileUnchanged(observation, isLate, nowMs - startedMs);
      if (isLate && pending.length > 0) {
        const reason = describeFailedChecks(pending.slice(0, 1));
        throw new RestartError('restartFailed', restartMessages.postChecksFailed({ name, reason }));
      }
      await reportProgress((seconds) => this.#record(describeWait(evidence, pending[0], seconds)));
      await cancellableSleep(clock, OBSERVE_INTERVAL_MS, signal);
    }
    Object.assign(step, { phase: 'done', endedAtMs: clock.wallMs() });
    await this.#record(restartMessages.logPostChecksPassed());
  }

  /** Fails if the restart is overdue, or if the user who is about to restart the server must no longer do so. */
  #checkWhileUnchanged(observation: EnsembleObservation, isLate: boolean, waitedMs: number): void {
    const { name, serverId } = this.#step;
    const isManual = this.#context.settings.method === 'manual';
    if (isLate || (!isManual && waitedMs >= RESTART_GRACE_MS))
      throw new RestartError('restartFailed', restartMessages.notRestarted({ name }));
    const { verdict, checks } = decideStopVerdict(observation, BigInt(serverId));
    // One observation is not enough: a leader that is being stopped can look unchanged after its followers have left.
    if (isManual && verdict === 'unsafe' && this.#wasUnsafe)
      throw new RestartError('unsafe', restartMessages.noLongerSafe({ name, reason: describeFailedChecks(checks) }));
    this.#wasUnsafe = verdict === 'unsafe';
  }

  async #whileWatchingPort<T>(work: () => Promise<T>): Promise<T> {
    const watch = createCancelSource(this.#context.signal);
    const watching = this.#watchPort(watch.signal).catch(() => undefined);
    try {
      return await work();
    } catch (error) {
      if (error instanceof RestartError) {
        this.#attempt.hasFailed = true;
        const failed = this.#step.postChecks.find(({ state }) => state === 'pending');
        if (failed !== undefined) failed.state = 'failed';
      }
      throw error;
    } finally {
      watch.cancel();
      watch.release();
      await watching;
    }
  }

  /** Polls the client port until it is closed. A server keeps that port open during an election. */
  async #watchPort(signal: CancelSignal): Promise<void> {
    const { probe } = this.#context;
    const { host, port } = this.#step;
    if (port === null || this.#attempt.baseline.state === 'down') return;
    let previous: PortQuery = { received: this.#attempt.baseline.received, elapsedMs: 0 };
    const poll = async (): Promise<void> => {
      const startedMs = probe.clock.monotonicMs();
      const status = await querySrvr(probe, { host, port }, signal);
      this.#attempt.sawDown ||= isPortClosed(status);
      const current = { ...status, elapsedMs: probe.clock.monotonicMs() - startedMs };
      if (this.#watch === 'complete' && mayHideRestart(previous, current)) this.#watch = 'interrupted';
      previous = current;
      if (isPortClosed(status)) await this.#record(restartMessages.logDown());
    };
    while (!this.#attempt.sawDown) {
      await (this.#portPoll = poll());
      await cancellableSleep(probe.clock, PORT_POLL_MS, signal);
    }
  }

  #record(message?: KeyedMessage): Promise<void> {
    return this.#context.record(this.#step, message);
  }
}
