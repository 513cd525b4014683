/** Defines the context in which a CLI command runs: output streams, environment, logger and data directory. */

import { homedir } from 'node:os';
import type { Logger } from '#core/base/logger.ts';
import { resolveAppDataDirectory } from '#platform/files/data-directory.ts';
import type { AppFilePaths } from '../node/app-files.ts';
import { parseLogLevel, createStreamLogger } from '../node/stream-logger.ts';
import { createErrorReporter, type ErrorReporter } from './report-error.ts';
import { createControlCharEscapingPrinter, createProcessTerminal, type Terminal } from './terminal.ts';

export const EXIT_FAILED = 1;

export type EnvironmentVariables = Readonly<Record<string, string | undefined>>;

interface CommandDeps {
  readonly dataDirectory: string;
  readonly logger: Logger;
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
  readonly reportError: ErrorReporter;
}

export interface CliRunContext {
  readonly deps: CommandDeps;
  readonly files: AppFilePaths;
  /**
   * A copy of the original environment. It still includes the password variables, which have been removed from
   * `process.env`.
   */
  readonly env: EnvironmentVariables;
}

export const rawOutputWriters = {
  stdout: (text: string): void => void process.stdout.write(text),
  stderr: (text: string): void => void process.stderr.write(text),
};
export const stdout = createControlCharEscapingPrinter(rawOutputWriters.stdout);
export const stderr = createControlCharEscapingPrinter(rawOutputWriters.stderr);

/** @param maskMessage Hides secrets in the text for standard error. */
export function createCliRunContext(
  files: AppFilePaths,
  env: EnvironmentVariables,
  json = false,
  maskMessage = (text: string): string => text,
): CliRunContext {
  const printMessage = (text: string): void => stderr(maskMessage(text));
  const deps: CommandDeps = {
    dataDirectory: resolveAppDataDirectory({ env: process.env, platform: process.platform, home: homedir() }),
    logger: createStreamLogger(printMessage, parseLogLevel(process.env['ZOOSCOPE_LOG'])),
    stdout,
    stderr: printMessage,
    reportError: createErrorReporter({ stdout, stderr: printMessage }, json, process.argv.slice(2)),
  };
  return { deps, files, env };
}

interface ClientCommandDeps extends CommandDeps {
  readonly env: EnvironmentVariables;
  readonly terminal: Terminal;
}

/**
 * Creates the dependencies of a command that connects to an ensemble. The environment variables and the terminal are
 * included, because the command reads passwords from them.
 */
export const createClientCommandDeps = ({ deps, env }: CliRunContext): ClientCommandDeps => ({
  ...deps,
  env,
  terminal: createProcessTerminal(),
});

/**
 * Returns an AbortSignal that is aborted by the first SIGINT, SIGTERM or SIGHUP. If the process receives one of these
 * again, it exits immediately.
 */
export function createTerminationSignal(): AbortSignal {
  const abort = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(name, () => {
      if (abort.signal.aborted) process.exit(EXIT_FAILED);
      abort.abort();
    });
  }
  return abort.signal;
}
