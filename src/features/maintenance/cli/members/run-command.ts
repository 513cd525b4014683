/** Runs `zooscope cluster add`, `remove`, `replace` and `promote`. */

import { createSessionError } from '#app/ensemble/cli/ensemble-connection.ts';
import { UsageError } from '#core/model/errors.ts';
import { cancellableSleep, throwIfCancelled } from '#core/tasks/cancel.ts';
import type { MemberChange, MemberChangePreview } from '../../contract/members.ts';
import { DEFAULT_SETTLE_MS } from '../../contract/restart-run.ts';
import { validateMemberChange } from '../../core/members/change.ts';
import { describeNoChange, type MemberChangeRequest, type PlannedStep } from '../../core/members/plan.ts';
import { memberMessages } from '../../core/members/messages.ts';
import { resolveCommandScope } from '../../core/command-scope.ts';
import { findCommandRisk } from '../../core/restart-command.ts';
import { createMaintenancePorts } from '../../node/maintenance-ports.ts';
import { lockMemberChange, type MemberChangeLock } from '../../service/members/lock-change.ts';
import { describePlan, readNextStep } from '../../service/members/read-plan.ts';
import { runMemberChange } from '../../service/members/run-change.ts';
import { confirmDisruption } from '../confirm.ts';
import { releaseMainSession } from '../run-can-stop.ts';
import type { ClusterCommandContext } from '../run-cluster.ts';
import { createStepExecutor, fillStepCommand, StepCommandError, waitForEarlierCommands } from './execute-step.ts';
import { createStepPrinter, printPreview, printResult, type ResultState } from './print.ts';

export interface MemberChangeOptions {
  readonly exec?: string;
  readonly stepTimeout?: number;
  readonly settle?: number;
  readonly reconfig: boolean;
  readonly dryRun?: true;
  readonly yes?: true;
}

const EXIT_CODES = { done: 0, dryRun: 0, failed: 1, refused: 3, pending: 4 } as const;
const EXIT_BUSY = 5;
const COMMAND_STEP_TIMEOUT_MS = 300_000;
const MANUAL_STEP_TIMEOUT_MS = 3_600_000;
const START_GRACE_MS = 120_000;
/** An interrupted run may have left an election in progress. */
const ELECTION_TIMEOUT_MS = 30_000;
const ELECTION_POLL_MS = 500;

export async function runMemberCommand(
  rawChange: MemberChange,
  options: MemberChangeOptions,
  context: ClusterCommandContext,
): Promise<number> {
  const { ensemble, probe, signal } = context;
  const change = validateArguments(rawChange, options);
  const request = { change, useRestarts: !options.reconfig };

  const connectionFailure = ensemble.isSessionEstablished ? null : createSessionError(ensemble).message;
  releaseMainSession(ensemble, probe);

  const first = await waitForMembers(context, request, options.stepTimeout ?? ELECTION_TIMEOUT_MS);
  if (connectionFailure !== null && isUnreachable(first)) return finish(context, 'failed', connectionFailure);

  const plan = await describePlan(probe, change, first, signal);
  const { next, preview } = plan;
  if (next.kind === 'done') return finish(context, 'done', describeNoChange(change, first).text, plan.clients);
  printPreview(context, plan);

  // A change on ZooKeeper 3.4 is refused because it cannot be verified, but its plan can still be shown.
  const isPlanOnly = preview !== null && next.message.key === memberMessages.unverifiable().key;
  if (options.dryRun && isPlanOnly) return finish(context, 'dryRun', next.message.text);
  if (next.kind === 'refused') return finish(context, 'refused', next.message.text);
  if (preview === null || (options.dryRun && next.kind === 'wait'))
    return finish(context, 'pending', next.message.text);

  const risk = checkStepCommand(context, options.exec, first, preview);
  if (risk !== null) return finish(context, 'refused', risk);

  if (options.dryRun) return finish(context, 'dryRun', 'Dry run: nothing was changed');
  if (!(await confirmChange(context, options))) return finish(context, 'failed', 'nothing was changed');
  return lockAndApplyChange(context, options, request, first, preview);
}

/**
 * Returns the change without the options that were not given.
 *
 * @throws UsageError if the change or the `--exec` command is invalid for every ensemble.
 */
function validateArguments(rawChange: MemberChange, { exec }: MemberChangeOptions): MemberChange {
  const given = Object.entries(rawChange).filter(([, value]) => value !== undefined);
  const change = Object.fromEntries(given) as MemberChange;
  const problem = validateMemberChange(change);
  if (problem !== null) throw new UsageError('InvalidParams', problem);

  // Filling in sample values reveals an invalid placeholder.
  if (exec !== undefined) fillStepCommand(exec, { id: 1n, host: 'host-0' }, 1, 'file');
  return change;
}

/** Prints the result, and returns its exit code. */
function finish(
  context: ClusterCommandContext,
  state: ResultState,
  message: string,
  clients?: Parameters<typeof printResult>[3],
): number {
  printResult(context, state, message, clients);
  return EXIT_CODES[state];
}

/** @returns The exit code. */
async function lockAndApplyChange(
  context: ClusterCommandContext,
  options: MemberChangeOptions,
  request: MemberChangeRequest,
  first: PlannedStep,
  preview: MemberChangePreview,
): Promise<number> {
  const { ensemble, probe, signal } = context;
  let lock: MemberChangeLock | undefined;
  try {
    const ports = createMaintenancePorts(context.dataDirectory);
    lock = await lockMemberChange(ports, first.observation, preview.configuration, ensemble.access);

    // A server that was found in the configuration must still be found after it has been removed from there.
    const servers = [...[...first.observed.values()].map(({ address }) => address), ...probe.servers];
    const last = await applyChange({ ...context, probe: { ...probe, servers } }, options, lock, request, preview);

    const { kind, message } = last.next;
    if (kind === 'done') {
      const { clients } = await describePlan(probe, request.change, last, signal);
      return finish(context, 'done', message.text, clients);
    }
    if (kind === 'refused') return finish(context, 'refused', message.text);
    return finish(context, 'pending', `timed out: ${message.text}. To continue the change, run the command again`);
  } catch (error) {
    const isBusy = error instanceof UsageError && error.code === 'MaintenanceBusy';
    if (!isBusy && !(error instanceof StepCommandError)) throw error;

    const exitCode = finish(context, 'failed', error.message);
    return isBusy ? EXIT_BUSY : exitCode;
  } finally {
    await lock?.release();
  }
}

/**
 * Returns why the `--exec` command must not restart servers now, or null.
 *
 * @throws UsageError if it cannot be run for one of the servers, or restarts them without the new configuration.
 */
function checkStepCommand(
  { probe }: ClusterCommandContext,
  exec: string | undefined,
  { observation, observed }: PlannedStep,
  { method }: MemberChangePreview,
): string | null {
  if (exec === undefined) return null;
  for (const { address } of observed.values()) resolveCommandScope(exec, address, probe);

  if (method !== 'restarts') return null;
  if (exec.includes('{config}')) return findCommandRisk(exec, observation.members ?? [])?.text ?? null;
  throw new UsageError('InvalidParams', 'each server needs a new configuration, so --exec must use the file {config}');
}

const isUnreachable = ({ observation }: PlannedStep): boolean =>
  observation.servers.every(({ status }) => status.reach === 'down');

async function waitForMembers(
  { probe, signal }: ClusterCommandContext,
  request: MemberChangeRequest,
  timeoutMs: number,
): Promise<PlannedStep> {
  const deadlineMs = probe.clock.monotonicMs() + Math.min(timeoutMs, ELECTION_TIMEOUT_MS);
  for (;;) {
    const planned = await readNextStep(probe, request, signal);
    const isSettled = planned.progress !== null || planned.next.kind !== 'wait' || isUnreachable(planned);
    if (isSettled || probe.clock.monotonicMs() >= deadlineMs) return planned;
    await cancellableSleep(probe.clock, ELECTION_POLL_MS, signal);
  }
}

/** @throws UsageError if the connection is read-only, or a confirmation is needed but cannot be asked for. */
async function confirmChange(context: ClusterCommandContext, { yes }: MemberChangeOptions): Promise<boolean> {
  const { ensemble, terminal, signal } = context;
  await confirmDisruption(context, 'This changes the members of the ensemble.', yes === true);
  if (yes || ensemble.profile?.environment === 'production') return true;
  if (!terminal.isTty) throw new UsageError('InvalidParams', 'nothing was changed. Add --yes to apply this change');
  const reply = await terminal.prompt('Apply this change? [y/N] ', signal);
  throwIfCancelled(signal);
  return /^y(es)?$/i.test(reply?.trim() ?? '');
}

async function applyChange(
  context: ClusterCommandContext,
  { exec, stepTimeout, settle = DEFAULT_SETTLE_MS }: MemberChangeOptions,
  lock: MemberChangeLock,
  request: MemberChangeRequest,
  { configuration }: MemberChangePreview,
): Promise<PlannedStep> {
  const waitMs = stepTimeout ?? (exec === undefined ? MANUAL_STEP_TIMEOUT_MS : COMMAND_STEP_TIMEOUT_MS);
  const mayBeStarting = await waitForEarlierCommands(context, lock, waitMs);
  return runMemberChange(context.probe, {
    ...request,
    configuration,
    waitMs,
    settleMs: settle,
    startGraceMs: mayBeStarting ? Math.min(START_GRACE_MS, waitMs / 2) : 0,
    signal: context.signal,
    report: createStepPrinter(context),
    execute: exec === undefined ? undefined : createStepExecutor(context, lock, exec, waitMs),
  });
}
