/** Runs `zooscope cluster restart`. */

import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { EXIT_FAILED } from '#app/shared/cli/run-context.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import {
  DEFAULT_SETTLE_MS,
  DEFAULT_STEP_TIMEOUT_MS,
  isRunFinished,
  type RestartLogEntry,
  type RestartRun,
  type RestartSettings,
  type RestartStep,
} from '../contract/restart-run.ts';
import { fillRestartCommand, findCommandRisk, isCommandAmbiguous } from '../core/restart-command.ts';
import { restartMessages } from '../core/restart-messages.ts';
import { listMembersToRestart, listOfflineObserverIds, planRestart } from '../core/restart-plan.ts';
import { decideStopVerdict, describeFailedChecks } from '../core/stop-verdict.ts';
import { createMaintenancePorts } from '../node/maintenance-ports.ts';
import { areServersLocal, restartLocalServer } from '../service/local-restart.ts';
import type { MaintenanceFolder } from '../service/ports.ts';
import { openRestartFolder } from '../service/restart-service.ts';
import { RestartError } from '../service/restart-step.ts';
import { loadRestartRun, observeMembers, type ObservationWithMembers } from '../service/restart-store.ts';
import {
  applySettings,
  checkCommandScopes,
  createRestartRun,
  discardEarlierCommands,
  lockEnsemble,
  RollingRestart,
} from '../service/rolling-restart.ts';
import { confirmDisruption } from './confirm.ts';
import { releaseMainSession, VERDICT_EXIT_CODES } from './run-can-stop.ts';
import { toJsonServerId, type ClusterCommandContext } from './run-cluster.ts';

const EXIT_BUSY = 5;
const FAILURE_EXIT_CODES = { ...VERDICT_EXIT_CODES, restartFailed: EXIT_FAILED };
/** An older run is resumed only on request, because the servers that it restarted may need a restart again by now. */
const AUTO_RESUME_WITHIN_MS = 3_600_000;

export interface RestartOptions {
  readonly exec?: string;
  readonly skipOfflineObservers?: boolean;
  readonly manual?: true;
  readonly stepTimeout?: number;
  readonly settle?: number;
  readonly dryRun?: true;
  readonly resume?: true;
  readonly restart?: true;
  readonly yes?: true;
}

export async function runRestart(options: RestartOptions, context: ClusterCommandContext): Promise<number> {
  const { ensemble, probe, signal, json, stdout, printMessage } = context;
  releaseMainSession(ensemble, probe);
  if (!options.dryRun) await confirmDisruption(context, 'This restarts every server.', options.yes === true);
  const ports = createMaintenancePorts(context.dataDirectory);
  let lock: { release(): Promise<void> } | undefined;
  try {
    const observation = await observeMembers(probe, signal);
    const folder = await openRestartFolder(ports, observation, ensemble.access, ensemble.profile?.access);
    if (!options.dryRun) lock = await lockEnsemble(folder);
    const isLocal = await areServersLocal(ports, planRestart(observation.members), ensemble.access);
    const offline = listOfflineObserverIds(observation.members).join(', ');
    // This precedes the planning, which fails if such an observer was not found.
    if (offline !== '')
      printMessage(
        `observers that are offline or were not found: ${offline}. ${options.skipOfflineObservers ? 'They are skipped' : 'The option --skip-offline-observers leaves them out'}`,
      );
    const run = await selectRun(options, observation, folder, isLocal);
    checkCommandScopes(run, probe);
    if (run.settings.method === 'command' && isCommandAmbiguous(run.settings.command, run.steps))
      printMessage(`warning: ${restartMessages.ambiguousCommand().text}`);
    if (options.dryRun) return printDryRun(context, run, observation);
    if (run.log.length === 0) await discardEarlierCommands(folder);
    printPlan(context, run.steps, run.settings);
    const onChange = (entry: RestartLogEntry | null): void => {
      if (entry !== null) printLogEntry(context, run, entry);
    };
    const restartLocal = restartLocalServer.bind(null, ports);
    await new RollingRestart({ probe, folder, signal, restartLocal, onChange }, run).execute();
    return printResult(context, run);
  } catch (error) {
    const isBusy = error instanceof UsageError && error.code === 'MaintenanceBusy';
    if (!isBusy && !(error instanceof RestartError)) throw error;
    if (json) stdout(toJsonOutputLine({ type: 'result', state: 'failed', restarted: [], error: error.message }));
    printMessage(error.message);
    return error instanceof RestartError ? FAILURE_EXIT_CODES[error.failure.kind] : EXIT_BUSY;
  } finally {
    await lock?.release();
  }
}

/** Returns the unfinished run if it is to be resumed, and otherwise a new one. */
async function selectRun(
  options: RestartOptions,
  observation: ObservationWithMembers,
  folder: MaintenanceFolder,
  isLocal: boolean,
): Promise<RestartRun> {
  const last = options.restart ? null : await loadRestartRun(folder, observation);
  const unfinished = last === null || isRunFinished(last) ? null : last;
  const settings = resolveSettings(options, options.resume ? unfinished?.settings : undefined, isLocal);

  if (unfinished === null) {
    if (options.resume) throw new UsageError('MaintenanceRefused', restartMessages.nothingToResume());
    return createRestartRun(observation, settings);
  }

  if (options.resume || resumesAutomatically(unfinished, settings, observation.atMs)) {
    applySettings(unfinished, settings);
    return unfinished;
  }

  // Nothing is lost by replacing a run that has finished no step and is not in the middle of one.
  const hasProgress = unfinished.steps.some(({ phase, attempt }) => phase === 'done' || attempt?.hasFailed === false);
  if (!hasProgress) return createRestartRun(observation, settings);
  throw new UsageError(
    'MaintenanceRefused',
    `the rolling restart that began at ${new Date(unfinished.startedAtMs).toISOString()} is unfinished. Add --resume to continue it, or --restart to start over`,
  );
}

/** @param inherited The settings of the run that `--resume` continues. The options override them. */
function resolveSettings(
  options: RestartOptions,
  inherited: RestartSettings | undefined,
  isLocal: boolean,
): RestartSettings {
  return {
    method: chooseMethod(options, inherited?.method, isLocal),
    command: options.exec ?? inherited?.command ?? '',
    stepTimeoutMs: options.stepTimeout ?? inherited?.stepTimeoutMs ?? DEFAULT_STEP_TIMEOUT_MS,
    settleMs: options.settle ?? inherited?.settleMs ?? DEFAULT_SETTLE_MS,
    confirmLeader: false,
    ...((options.skipOfflineObservers ?? inherited?.skipOfflineObservers) === true && { skipOfflineObservers: true }),
  };
}

function chooseMethod(
  options: RestartOptions,
  inherited: RestartSettings['method'] | undefined,
  isLocal: boolean,
): RestartSettings['method'] {
  if (options.exec !== undefined) return 'command';
  if (options.manual === true) return 'manual';
  if (inherited === 'command' || inherited === 'manual') return inherited;
  return isLocal ? 'local' : 'manual';
}

/** Repeating the command of a recent run continues that run, even without `--resume`. */
function resumesAutomatically(unfinished: RestartRun, { method, command }: RestartSettings, nowMs: number): boolean {
  const isRecent = nowMs - unfinished.updatedAtMs < AUTO_RESUME_WITHIN_MS;
  return isRecent && unfinished.settings.method === method && unfinished.settings.command === command;
}

const toJsonId = ({ serverId }: RestartStep): number | string => toJsonServerId(BigInt(serverId));

function printPlan(
  { json, stdout }: ClusterCommandContext,
  steps: readonly RestartStep[],
  settings: RestartSettings,
): void {
  const { method, command } = settings;
  const rows = steps.map((step) => ({
    id: toJsonId(step),
    server: step.name,
    role: step.role,
    isDone: step.phase === 'done',
    command: method === 'command' && step.phase !== 'done' ? fillRestartCommand(command, step) : null,
  }));
  if (json) return stdout(toJsonOutputLine({ type: 'plan', method, steps: rows }));
  const cells = rows.map(({ id, server, role, isDone, command: filled }, index) =>
    [index + 1, id, server, role, isDone ? 'done' : (filled ?? (method === 'local' ? 'by Zooscope' : 'by hand'))].map(
      (cell) => toSingleLine(String(cell)),
    ),
  );
  stdout(`${formatTextTable(['Step', 'myid', 'Server', 'State', 'Restart'], cells)}\n`);
}

function printDryRun(context: ClusterCommandContext, run: RestartRun, observation: ObservationWithMembers): number {
  const steps = planRestart(listMembersToRestart(observation.members, run.settings), run.steps);
  printPlan(context, steps, run.settings);
  const next = steps.find(({ phase }) => phase !== 'done');
  const result = next === undefined ? null : decideStopVerdict(observation, BigInt(next.serverId));
  const { method, command } = run.settings;
  const risk =
    method === 'command' && result?.verdict === 'safe' ? findCommandRisk(command, observation.members) : null;
  const verdict = risk === null ? (result?.verdict ?? 'safe') : 'unsafe';
  const error = result === null || verdict === 'safe' ? null : (risk ?? describeFailedChecks(result.checks)).text;
  const outcome = error === null ? 'The next step passes its checks.' : `The next step would be refused: ${error}.`;
  context.stdout(
    context.json
      ? toJsonOutputLine({ type: 'result', state: 'dryRun', restarted: [], error })
      : `Dry run: nothing was restarted. ${toSingleLine(outcome)}\n`,
  );
  return VERDICT_EXIT_CODES[verdict];
}

function printLogEntry({ json, stdout }: ClusterCommandContext, run: RestartRun, entry: RestartLogEntry): void {
  const { atMs, server, message } = entry;
  const step = run.steps.find(({ name }) => name === server);
  if (json) {
    const event = message.key.replace(/^.*\.(?:log)?(.)/, (_match, first: string) => first.toLowerCase());
    const time = new Date(atMs).toISOString();
    stdout(toJsonOutputLine({ type: 'log', time, id: step ? toJsonId(step) : null, event, message: message.text }));
  } else if (message !== run.failure?.message) {
    const time = new Date(atMs).toTimeString().slice(0, 8);
    stdout(`${time}  ${toSingleLine(server === '' ? message.text : `${server}: ${message.text}`)}\n`);
  }
}

function printResult({ json, stdout, stderr, printMessage }: ClusterCommandContext, run: RestartRun): number {
  const { state, steps, failure } = run;
  const restarted = steps.filter(({ phase }) => phase === 'done').map(toJsonId);
  if (json) stdout(toJsonOutputLine({ type: 'result', state, restarted, error: failure?.message.text ?? null }));
  if (state === 'done') return 0;
  const output = steps.find(({ attempt }) => attempt?.hasFailed)?.attempt?.output ?? '';
  if (output !== '') stderr(`${output.replace(/^/gm, '  | ')}\n`);
  if (failure !== null) printMessage(failure.message.text);
  printMessage(`${restarted.length} of ${steps.length} servers are done. To continue, run the command with --resume`);
  return FAILURE_EXIT_CODES[failure?.kind ?? 'restartFailed'];
}
