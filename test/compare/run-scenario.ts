/** Runs one scenario with one build, as a script would: without a terminal, and with a home of its own. */

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { createTemporaryDirectory, killChildOnExit, removeTemporaryDirectory } from '../support/process-guard.ts';
import type { ServerHandle } from '../support/server-process.ts';
import { expandCommandLine } from './command-line.ts';
import { measureCosts } from './costs.ts';
import type { ScenarioRun, StepRun } from './judge.ts';
import { MeteredLink } from './metered-link.ts';
import { OtherClient } from './other-client.ts';
import { findUndoIds, normalizeText, toJsonRecords, toTreeRecords } from './results.ts';
import type { Replacements, ResultRecord } from './results.ts';
import type { CommandStep, Interference, OtherWrite, Scenario } from './scenario.ts';
import { getRoot } from './servers.ts';
import { USER_CREDENTIALS } from './trees.ts';

export interface RunOptions {
  /** The script that runs `zooscope`. */
  readonly cli: string;
  readonly server: ServerHandle;
  /** Receives the commands and their unchanged output. */
  readonly logFile: string;
}

interface RunContext extends RunOptions {
  readonly folder: string;
  readonly link: MeteredLink;
  readonly otherClient: OtherClient;
  readonly variables: Readonly<Record<string, string>>;
  readonly replacements: Replacements;
  readonly undoIds: Map<number, readonly string[]>;
  readonly records: ResultRecord[];
  readonly steps: StepRun[];
}

interface CommandOutput {
  readonly exit: string;
  readonly stdout: string;
  readonly stderr: string;
}

/** This only ends a command that hangs. */
const COMMAND_TIMEOUT_MS = 180_000;
const SERVER_POLL_MS = 100;
/** A command cannot say that it has handled a signal, so its requests wait this long. */
const SIGNAL_DELAY_MS = 500;
const SERVER_EXIT_DELAY_MS = 2_000;

function prepareFolder({ files = {}, hasUnwritableHome }: Scenario): string {
  const folder = createTemporaryDirectory('zooscope-compare-');
  for (const name of ['tmp', 'work']) mkdirSync(join(folder, name));
  // Permissions would not stop root, but nothing can be created below a file.
  if (hasUnwritableHome === true) writeFileSync(join(folder, 'home'), '');
  else mkdirSync(join(folder, 'home'));

  for (const [name, text] of Object.entries(files)) {
    const file = join(folder, 'work', name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  return folder;
}

function startCommand({ cli, folder }: RunContext, step: CommandStep, args: readonly string[]) {
  const env = {
    PATH: process.env['PATH'],
    HOME: join(folder, 'home'),
    TMPDIR: join(folder, 'tmp'),
    TZ: 'UTC',
    ZOOSCOPE_HOME: join(folder, 'home', 'zooscope'),
    ZOOSCOPE_KEYCHAIN: 'no',
    ZOOSCOPE_CONTAINER: 'no',
    ZOOSCOPE_AUTH: step.isAnonymous === true ? '' : `digest:${USER_CREDENTIALS}`,
  };
  const child = spawn(process.execPath, [cli, ...args], {
    cwd: join(folder, 'work'),
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: COMMAND_TIMEOUT_MS,
    killSignal: 'SIGKILL',
  });
  killChildOnExit(child);
  return child;
}

async function waitForCommand(
  { server, logFile }: RunContext,
  child: ReturnType<typeof startCommand>,
): Promise<CommandOutput> {
  // The command would wait for a dead server until its own timeout.
  const poll = setInterval(() => server.running || child.kill('SIGKILL'), SERVER_POLL_MS);
  const [stdout, stderr] = await Promise.all([readText(child.stdout), readText(child.stderr), once(child, 'close')]);
  clearInterval(poll);

  const exit = String(child.exitCode ?? 'killed');
  appendFileSync(logFile, `$ zooscope ${child.spawnargs.slice(2).join(' ')}\n${stdout}${stderr}exit ${exit}\n\n`);
  return { exit, stdout, stderr };
}

async function writeAsOtherClient(context: RunContext, name: string, writes: readonly OtherWrite[]): Promise<void> {
  const errors: number[] = [];
  for (const write of writes) errors.push(await context.otherClient.write(write));
  context.records.push({ kind: `${name}.otherClient`, subject: String(writes[0]), fields: { errors: errors.join() } });
}

function recordOutput(context: RunContext, name: string, step: CommandStep, outputs: readonly CommandOutput[]): void {
  const { output = 'json', ignoredFields } = step;
  const read = (stream: 'stdout' | 'stderr'): string =>
    normalizeText(outputs.map((one) => one[stream]).join(''), context.replacements);

  if (output === 'text') context.records.push({ kind: name, subject: 'stdout', fields: { text: read('stdout') } });
  if (output !== 'json') return;

  // The console's commands print their errors as JSON on standard error.
  const lines = `${read('stdout')}\n${read('stderr')}`;
  for (const record of toJsonRecords(name, lines, ignoredFields)) context.records.push(record);
}

async function runCommandStep(context: RunContext, number: number, step: CommandStep): Promise<void> {
  const { link, otherClient } = context;
  const name = `step${number}`;
  const line = (step.output ?? 'json') === 'json' ? step.run.replace(/^\S+/, '$& --json') : step.run;
  const outputs: CommandOutput[] = [];
  let child: ChildProcess | undefined;

  const runCommands = async (): Promise<void> => {
    for (const args of expandCommandLine(line, context.variables, context.undoIds)) {
      const started = startCommand(context, step, args);
      child = started;
      outputs.push(await waitForCommand(context, started));
    }
  };
  const interfere = async (action: Interference['action']): Promise<void> => {
    if (action === 'cutLink') return void link.proxy.cut();
    if (action !== 'pressCtrlC') return writeAsOtherClient(context, name, action);
    child?.kill('SIGINT');
    await delay(SIGNAL_DELAY_MS);
  };

  const eventsBefore = otherClient.events;
  const { exchanges, missed } = await link.record(runCommands, step.during ?? [], interfere);
  // If the server has died, the costs so far still count. `runSteps` then ends the scenario.
  await otherClient.sync().catch(() => undefined);

  const exit = [...new Set(outputs.map((output) => output.exit))].join() || 'no ID';
  const costs = measureCosts(exchanges, otherClient.events - eventsBefore);
  context.steps.push({ name, command: step.run.split(' ', 1).join(), exit, costs });
  context.records.push({ kind: name, subject: '', fields: { exit, missedInterferences: String(missed) } });
  context.undoIds.set(number, findUndoIds(outputs.map(({ stdout, stderr }) => stdout + stderr).join('')));
  recordOutput(context, name, step, outputs);
}

async function runSteps(context: RunContext, { steps, isReadOnly }: Scenario): Promise<void> {
  for (const [index, step] of steps.entries()) {
    if (typeof step === 'string') await runCommandStep(context, index + 1, { run: step });
    else if ('run' in step) await runCommandStep(context, index + 1, step);
    else await writeAsOtherClient(context, `step${index + 1}`, step.otherClient);

    // This fails if the server has died, and keeps the other client's own events out of the next step.
    await context.otherClient.sync();
  }

  if (isReadOnly !== true) context.records.push(...toTreeRecords(await context.otherClient.readTree()));
}

export async function runScenario(scenario: Scenario, options: RunOptions): Promise<ScenarioRun> {
  const { server } = options;
  const root = getRoot(scenario);
  await using otherClient = await OtherClient.open(server, root);
  await using link = await MeteredLink.open(server);
  await using goneMember = await startFaultProxy({ port: server.clientPort });
  await goneMember.reset();

  const folder = prepareFolder(scenario);
  const addresses = { $ZK: link.proxy.connectString, $GONE: goneMember.connectString };
  const context: RunContext = {
    ...options,
    folder,
    link,
    otherClient,
    variables: { ...addresses, $ROOT: root },
    replacements: [
      [addresses.$ZK, '$ZK'],
      [addresses.$GONE, '$GONE'],
      [server.connectString, '$SERVER'],
      [join(folder, 'home'), '$HOME'],
      [join(folder, 'tmp'), '$HOME'],
      [join(folder, 'work'), '.'],
    ],
    undoIds: new Map(),
    records: [],
    steps: [],
  };

  try {
    await runSteps(context, scenario);
  } catch (error) {
    // A server's connections close shortly before its exit is reported.
    if (server.running) await delay(SERVER_EXIT_DELAY_MS);
    if (server.running) throw new Error(`${scenario.name} could not be run: ${String(error)}`, { cause: error });
    appendFileSync(options.logFile, `The server died. The end of its log:\n${server.log().slice(-1_000)}\n`);
  } finally {
    removeTemporaryDirectory(folder);
  }
  return { hasServerSurvived: server.running, steps: context.steps, records: context.records };
}
