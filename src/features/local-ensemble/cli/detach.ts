/**
 * `zooscope ensemble --detach`: the launcher works in a process of its own, and tells the one that was typed what to
 * print until the ensemble works. Afterwards nothing that was opened for the typed command is held, so that
 * `$(zooscope ensemble --detach)` returns.
 */

import { spawn } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { harmless } from '../../../core/model/visible-text.ts';
import { runAsNodeEnv } from '../../../platform/processes/run-as-node.ts';

type Line = { readonly out: string } | { readonly err: string };

export interface Output {
  readonly stdout: (line: string) => void;
  readonly stderr: (line: string) => void;
}

/** Set for the process that goes on. */
const MARK = 'ZOOSCOPE_ENSEMBLE_DETACHED';
const LOG_NAME = 'launcher.log';

/**
 * In the process that goes on: what it prints goes to the one that was typed, and later to a file of the directory.
 *
 * @returns null in any other process
 */
export function detachedOutput(directory: string): Output | null {
  if (process.env[MARK] === undefined || process.send === undefined) return null;
  // The servers are to know nothing of it.
  delete process.env[MARK];
  const send = (line: Line): void => void process.send?.(line, undefined, undefined, () => undefined);
  return {
    stdout(line) {
      send({ out: line });
      // The ensemble works: whoever typed the command has what they wanted.
      process.disconnect?.();
    },
    stderr(line) {
      if (process.connected) send({ err: line });
      else appendFileSync(join(directory, LOG_NAME), harmless(`${new Date().toISOString()} ${line}`), { mode: 0o600 });
    },
  };
}

/**
 * Starts this very command once more, in the background.
 *
 * @returns 0 when the ensemble works, else the exit code of the launcher, which has said why
 */
export function detach({ stdout, stderr }: Output, signal: AbortSignal): Promise<number> {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, process.argv.slice(1), {
      detached: true,
      windowsHide: true,
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      env: { ...process.env, ...runAsNodeEnv(), [MARK]: '1' },
    });
    const stop = (): void => void child.kill('SIGTERM');
    signal.addEventListener('abort', stop, { once: true });
    let works = false;
    child.on('message', (line: Line) => {
      if ('err' in line) return stderr(line.err);
      stdout(line.out);
      works = true;
    });
    child.once('error', (error) => {
      stderr(`zooscope: ${error.message}\n`);
      resolve(1);
    });
    child.once('disconnect', () => {
      if (!works) return;
      child.unref();
      resolve(0);
    });
    child.once('exit', (code) => resolve(works ? 0 : (code ?? 1)));
  });
}
