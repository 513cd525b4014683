/** Runs the user's command that gives one server a configuration and restarts it. */

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { quoteFileArgument } from '#app/shared/cli/shell-quoting.ts';
import { getErrorMessage } from '#core/base/error-info.ts';
import { WILDCARD_HOSTS } from '#core/model/server-address.ts';
import { cancellableSleep, throwIfCancelled } from '#core/tasks/cancel.ts';
import type { ServerStep } from '../../contract/members.ts';
import { resolveCommandScope } from '../../core/command-scope.ts';
import { fillRestartCommand } from '../../core/restart-command.ts';
import { restartMessages } from '../../core/restart-messages.ts';
import type { MemberChangeLock } from '../../service/members/lock-change.ts';
import { createProgressTimer } from '../../service/wait-until.ts';
import type { ClusterCommandContext } from '../run-cluster.ts';

const POLL_MS = 200;

/** The commands of a run are numbered, so that the next run can find the last one. */
const toToken = (index: number): string => `member-step-${index}`;

export class StepCommandError extends Error {}

/** @throws UsageError if a placeholder is unknown or has no safe value. */
export function fillStepCommand(
  template: string,
  { id, host }: Pick<ServerStep, 'id' | 'host'>,
  port: number | null,
  file: string,
): string {
  // A command that connects to 0.0.0.0 would restart a server on this machine.
  const target = { serverId: String(id), host: WILDCARD_HOSTS.has(host) ? '' : host, port };
  return fillRestartCommand(template, target, new Map([['config', quoteFileArgument(file)]]));
}

/**
 * Waits for the command of an interrupted run, which may yet stop a server.
 *
 * @returns Whether the last command of that run may have succeeded, so that its server may still be starting.
 * @throws StepCommandError if it does not end in time.
 */
export async function waitForEarlierCommands(
  { probe: { clock }, signal, printMessage }: ClusterCommandContext,
  { runners }: MemberChangeLock,
  timeoutMs: number,
): Promise<boolean> {
  const deadlineMs = clock.monotonicMs() + timeoutMs;
  for (const runner of runners) {
    let pid = await runner.findRunning();
    if (pid !== null) printMessage(`waiting for the command of an earlier run (process ${pid})`);
    for (; pid !== null; pid = await runner.findRunning()) {
      if (clock.monotonicMs() >= deadlineMs) throw new StepCommandError(restartMessages.commandStillRuns({ pid }).text);
      await cancellableSleep(clock, POLL_MS, signal);
    }
  }
  let mayHaveSucceeded = false;
  for (let index = 0; ; index++) {
    const status = await runners[0].readStatus(toToken(index));
    if (status.state === 'neverStarted') return mayHaveSucceeded;
    mayHaveSucceeded = status.state !== 'exited' || status.exitCode === 0;
  }
}

/** Returns a function that runs the command for one step, and throws StepCommandError unless it exits with 0. */
export function createStepExecutor(
  context: ClusterCommandContext,
  { runners: [runner] }: MemberChangeLock,
  template: string,
  timeoutMs: number,
) {
  let count = 0;
  return async (step: ServerStep, port: number | null): Promise<void> => {
    const { probe, signal, stderr, printMessage } = context;
    const name = `server ${step.id}`;
    const failToStart = (error: unknown): never => {
      throwIfCancelled(signal);
      throw new StepCommandError(restartMessages.cannotStart({ name, reason: getErrorMessage(error) }).text);
    };

    const scope = resolveCommandScope(template, { host: step.host, port }, probe);
    if (count === 0) await runner.clear();
    const token = toToken(count++);

    // The file remains if this process is interrupted, because the command keeps running and may still read it.
    const directory = await mkdtemp(join(tmpdir(), 'zooscope-members-')).catch(failToStart);
    const file = join(directory, 'members.cfg');
    await writeFile(file, `${step.configuration}\n`).catch(failToStart);
    await runner
      .start(token, fillStepCommand(template, step, port, file), scope, { ...probe.login, signal })
      .catch(failToStart);

    const deadlineMs = probe.clock.monotonicMs() + timeoutMs;
    const reportProgress = createProgressTimer(probe.clock);
    let status = await runner.readStatus(token);
    for (; status.state === 'running'; status = await runner.readStatus(token)) {
      if (probe.clock.monotonicMs() >= deadlineMs)
        throw new StepCommandError(restartMessages.commandTimedOut({ name, seconds: timeoutMs / 1000 }).text);
      await reportProgress((seconds) => printMessage(`still waiting for the command for ${name} (${seconds} s)`));
      await cancellableSleep(probe.clock, POLL_MS, signal);
    }

    await rm(directory, { recursive: true, force: true }).catch(() => undefined);
    // If the exit code was not recorded, the verification of the step decides.
    if (status.state !== 'exited' || status.exitCode === 0) return;
    if (status.output !== '') stderr(`${status.output.trimEnd().replace(/^/gm, '  | ')}\n`);
    throw new StepCommandError(restartMessages.commandFailed({ name, code: status.exitCode }).text);
  };
}
