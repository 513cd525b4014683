/**
 * Implements `zooscope ensemble --detach`. The launcher, which is the process that runs the servers, starts in the
 * background. It sends its output to the foreground command until the ensemble is ready. It does not inherit that
 * command's streams, so that `$(zooscope ensemble --detach)` returns.
 */

import { spawn } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { getRunAsNodeEnv } from '#platform/processes/run-as-node.ts';
import type { CommandError, ErrorReporter } from '#app/shared/cli/report-error.ts';

type OutputMessage = { readonly out: string } | { readonly err: string } | { readonly error: CommandError };

export interface EnsembleLauncherOutput {
  readonly stdout: (line: string) => void;
  readonly stderr: (line: string) => void;
  readonly reportError: ErrorReporter;
}

/**
 * This environment variable is set in the background process, so that the process knows it was started by `--detach`.
 */
const DETACHED_ENV_VARIABLE = 'ZOOSCOPE_ENSEMBLE_DETACHED';
const LOG_NAME = 'launcher.log';

/**
 * Creates the stdout and stderr writers of the background process that runs the servers. Lines are sent to the
 * foreground command until it exits. Later lines are appended to launcher.log in the ensemble's directory.
 *
 * @returns Null if the current process is not that background process.
 */
export function createDetachedLauncherOutput(directory: string): EnsembleLauncherOutput | null {
  if (process.env[DETACHED_ENV_VARIABLE] === undefined || process.send === undefined) return null;
  // The server processes must not inherit the variable.
  delete process.env[DETACHED_ENV_VARIABLE];
  const send = (line: OutputMessage): void => void process.send?.(line, undefined, undefined, () => undefined);
  return {
    stdout(line) {
      send({ out: line });
      // The launcher prints to standard output only when the ensemble is ready. Disconnect now, so that the foreground
      // command can exit.
      process.disconnect?.();
    },
    reportError: ({ code, message }) => send({ error: { code, message } }),
    stderr(line) {
      if (process.connected) send({ err: line });
      else
        appendFileSync(join(directory, LOG_NAME), escapeControlCharacters(`${new Date().toISOString()} ${line}`), {
          mode: 0o600,
        });
    },
  };
}

/**
 * Runs the current command line again in a background process.
 *
 * @param logins The environment variables with the logins that the background process needs.
 * @returns 0 once the ensemble is ready. If the background process fails, it prints the reason, and its exit code is
 *   returned.
 */
export function spawnDetachedLauncher(
  { stdout, stderr, reportError }: EnsembleLauncherOutput,
  logins: Readonly<Record<string, string>>,
  signal: AbortSignal,
): Promise<number> {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, process.argv.slice(1), {
      detached: true,
      windowsHide: true,
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      env: { ...process.env, ...logins, ...getRunAsNodeEnv(), [DETACHED_ENV_VARIABLE]: '1' },
    });
    const stop = (): void => void child.kill('SIGTERM');
    signal.addEventListener('abort', stop, { once: true });
    let isReady = false;
    child.on('message', (line: OutputMessage) => {
      if ('err' in line) return stderr(line.err);
      if ('error' in line) return reportError(line.error);
      stdout(line.out);
      isReady = true;
    });
    child.once('error', (error) => {
      reportError(error);
      resolve(1);
    });
    child.once('disconnect', () => {
      if (!isReady) return;
      child.unref();
      resolve(0);
    });
    child.once('exit', (code) => resolve(isReady ? 0 : (code ?? 1)));
  });
}
