/** One run of the command line: reads it, does it, gives the exit code. */

import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { resolve } from 'node:path';
import type { Logger } from '../../core/base/logger.ts';
import { isSystemError } from '../../core/base/thrown.ts';
import { oneLine } from '../../core/model/visible-text.ts';
import { UsageError } from '../../core/model/errors.ts';
import { dataDirectory } from '../../platform/files/data-directory.ts';
import { appFiles, type AppFiles } from '../../app/node/app-files.ts';
import { logLevelOf, streamLogger } from '../../app/node/stream-logger.ts';
import { takePasswords, type Environment } from '../../app/cli/access/passwords.ts';
import { readCommandLine, type CliCommand } from './command-line.ts';
import { thisMachine } from '../../app/cli/machine.ts';
import { createArgumentMask } from '../../app/cli/mask-arguments.ts';
import { printer, processTerminal } from '../../app/cli/terminal.ts';

const EXIT_FAILED = 1;

/** The commands that connect to an ensemble as a client. */
type ClientCommand = Extract<CliCommand, { kind: 'sh' | 'transfer' | 'look' | 'monitoring' | 'lens' | 'search' }>;

interface CommandDeps {
  readonly dataDirectory: string;
  readonly logger: Logger;
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
}

const streams = {
  stdout: (text: string): void => void process.stdout.write(text),
  stderr: (text: string): void => void process.stderr.write(text),
};
const stdout = printer(streams.stdout);
const stderr = printer(streams.stderr);

/** @param argv without node and the script @returns the exit code, when everything has ended */
export async function runCli(argv: readonly string[]): Promise<number> {
  const files = appFiles(import.meta.dirname);
  const command = readCommandLine(argv, files.version, process.env);
  // The desktop app may need them, and hands them on to nobody.
  const passwords = command.kind === 'open' ? process.env : takePasswords(process.env);
  if (command.kind === 'end') {
    stdout(command.out);
    stderr(command.err);
    return command.exitCode;
  }
  if (command.kind === 'server') {
    // Its own signals, its own log: from here on this is that program.
    const { serverMain } = await import('../server/server-main.ts');
    return serverMain(command.argv);
  }
  try {
    return await runVerb(command, files, passwords);
  } catch (error) {
    if (!(error instanceof UsageError) && !isSystemError(error)) throw error;
    stderr(`zooscope: ${oneLine(error.message)}\n`);
    return EXIT_FAILED;
  }
}

/** Each verb is loaded when it is run. @param env with the passwords */
async function runVerb(
  command: Exclude<CliCommand, { kind: 'end' | 'server' }>,
  files: AppFiles,
  env: Environment,
): Promise<number> {
  const parts: CommandDeps = {
    dataDirectory: dataDirectory({ env: process.env, platform: process.platform, home: homedir() }),
    logger: streamLogger(stderr, logLevelOf(process.env['ZOOSCOPE_LOG'])),
    stdout,
    stderr,
  };
  switch (command.kind) {
    case 'sh':
    case 'transfer':
    case 'look':
    case 'monitoring':
    case 'lens':
    case 'search':
      return runClientCommand(command, parts, files, env);
    case 'dataDir':
      return (await import('../../features/data-dir/cli/run-data-dir.ts')).runDataDir({
        ...parts,
        command,
        stdout: process.stdout,
        signal: endSignal(),
      });
    case 'ensemble':
      return (await import('../../features/local-ensemble/cli/from-here.ts')).ensembleFromHere({
        ...parts,
        command,
        files,
        signal: endSignal(),
      });
    case 'connections':
      return (await import('../../app/cli/connections/run-connections.ts')).runConnections({
        ...parts,
        command,
        terminal: processTerminal(),
      });
    case 'lab':
      return (await import('../../features/lab/cli/run-lab.ts')).runLab({ ...parts, command, files, signal: endSignal() });
    case 'demo':
      return (await import('../../features/local-ensemble/cli/demo/run-demo.ts')).runDemo({ command, stderr, signal: endSignal() });
    case 'serve':
      return (await import('./serve.ts')).runServe({ ...parts, ...command, files, env, signal: endSignal() });
    case 'open':
      return (await import('./open.ts')).runOpen({
        ...parts,
        files,
        signal: endSignal(),
        machine: thisMachine(),
        ...fileOf(command.file),
      });
  }
}

async function runClientCommand(
  command: ClientCommand,
  parts: CommandDeps,
  files: AppFiles,
  env: Environment,
): Promise<number> {
  const reaching = () => ({ ...parts, env, terminal: processTerminal() });
  switch (command.kind) {
    case 'sh':
      return (await import('../../features/console/cli/run-sh.ts')).runSh({ ...reaching(), command, version: files.version });
    case 'transfer': {
      // The JSON report contains error messages. Exported data does not pass through this function.
      const mask = createArgumentMask(process.argv.slice(2));
      const report = { ...streams, stdout: (text: string) => streams.stdout(mask(text)) };
      return (await import('../../features/transfer/cli/from-here.ts')).transferFromHere({ ...parts, ...report, command, env });
    }
    case 'look':
      return (await import('../../features/sessions/cli/run-look.ts')).runLook({ ...reaching(), command, signal: endSignal() });
    case 'monitoring':
      return (await import('../../features/health/cli/run-monitoring.ts')).runMonitoring({
        ...reaching(),
        command,
        stdout: process.stdout,
        signal: endSignal(),
      });
    case 'lens':
      return (await import('../../features/lenses/cli/run-lens.ts')).runLens({ ...reaching(), command, signal: endSignal() });
    case 'search':
      return (await import('../../features/search/cli/run-search.ts')).runSearch({
        ...reaching(),
        command,
        stdout: process.stdout,
        signal: endSignal(),
      });
  }
}

/** @throws UsageError FileFailed: what is not there is told where it was typed, before anything opens */
function fileOf(typed: string | undefined): { readonly file?: string } {
  if (typed === undefined) return {};
  const file = resolve(typed);
  if (!existsSync(file)) throw new UsageError('FileFailed', `${typed}: there is no such file`);
  return { file };
}

/** Comes with the first signal to end; the second one ends the process at once. */
function endSignal(): AbortSignal {
  const abort = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(name, () => {
      if (abort.signal.aborted) process.exit(EXIT_FAILED);
      abort.abort();
    });
  }
  return abort.signal;
}
