/** What a command receives from the process that runs it. */

import { homedir } from 'node:os';
import type { Logger } from '../../core/base/logger.ts';
import { dataDirectory } from '../../platform/files/data-directory.ts';
import type { AppFiles } from '../node/app-files.ts';
import { logLevelOf, streamLogger } from '../node/stream-logger.ts';
import type { Environment } from './access/passwords.ts';
import { printer, processTerminal, type Terminal } from './terminal.ts';

export const EXIT_FAILED = 1;

interface CommandDeps {
  readonly dataDirectory: string;
  readonly logger: Logger;
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
}

export interface RunContext {
  readonly deps: CommandDeps;
  readonly files: AppFiles;
  /** The environment including its passwords, which have been removed from `process.env`. */
  readonly env: Environment;
}

export const streams = {
  stdout: (text: string): void => void process.stdout.write(text),
  stderr: (text: string): void => void process.stderr.write(text),
};
export const stdout = printer(streams.stdout);
export const stderr = printer(streams.stderr);

export function createRunContext(files: AppFiles, env: Environment): RunContext {
  const deps: CommandDeps = {
    dataDirectory: dataDirectory({ env: process.env, platform: process.platform, home: homedir() }),
    logger: streamLogger(stderr, logLevelOf(process.env['ZOOSCOPE_LOG'])),
    stdout,
    stderr,
  };
  return { deps, files, env };
}

interface ClientDeps extends CommandDeps {
  readonly env: Environment;
  readonly terminal: Terminal;
}

/** The dependencies of a command that connects to an ensemble, and may therefore need passwords or prompt for them. */
export const createClientDeps = ({ deps, env }: RunContext): ClientDeps => ({
  ...deps,
  env,
  terminal: processTerminal(),
});

/**
 * Returns a signal that is aborted by the first SIGINT, SIGTERM or SIGHUP. A second one exits the process immediately.
 */
export function endSignal(): AbortSignal {
  const abort = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(name, () => {
      if (abort.signal.aborted) process.exit(EXIT_FAILED);
      abort.abort();
    });
  }
  return abort.signal;
}
