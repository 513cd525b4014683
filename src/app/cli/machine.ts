/** What the commands need of the machine that they run on, so that tests can stand in for it. */

import { spawn } from 'node:child_process';
import { delimiter, isAbsolute, join } from 'node:path';
import { isExecutable } from '../../platform/files/executable.ts';

/** How a program ended; `code` is null when it could not be started or a signal ended it. */
export interface ProgramEnd {
  readonly code: number | null;
  readonly signal: string | null;
  readonly ranMs: number;
}

export interface RunOptions {
  /** `quiet`: prints nothing. `shared`: prints where we print. */
  readonly output: 'quiet' | 'shared';
  /** Receives the standard error of a quiet program. */
  readonly onStderr?: (text: string) => void;
  /** Variables to add to its environment. */
  readonly env?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal;
  /** Variables of our own that it is started without. */
  readonly without?: readonly string[];
}

export interface Machine {
  /** process.platform */
  readonly platform: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The program, absolute, if it can be run. @param name a word looked for on PATH, or an absolute path */
  find(name: string): string | null;
  /** Runs it to its end. */
  run(command: string, args: readonly string[], options: RunOptions): Promise<ProgramEnd>;
  /** Starts it and forgets it. @returns false when it could not be started */
  start(command: string, args: readonly string[]): Promise<boolean>;
}

/** This machine. */
export function thisMachine(): Machine {
  const { platform, env } = process;
  return {
    platform,
    env,
    find: (name) => candidates(name, platform, env).find(isExecutable) ?? null,
    run,
    start,
  };
}

/** Whether a window can be shown. */
export function hasDisplay({ platform, env }: Pick<Machine, 'platform' | 'env'>): boolean {
  if (platform === 'darwin' || platform === 'win32') return true;
  return [env['DISPLAY'], env['WAYLAND_DISPLAY']].some((name) => name !== undefined && name !== '');
}

function candidates(name: string, platform: string, env: Machine['env']): string[] {
  if (isAbsolute(name)) return [name];
  const file = platform === 'win32' ? `${name}.exe` : name;
  return (env['PATH'] ?? '')
    .split(delimiter)
    .filter(isAbsolute)
    .map((folder) => join(folder, file));
}

function run(
  command: string,
  args: readonly string[],
  { output, onStderr, env: addedEnv, signal, without = [] }: RunOptions,
): Promise<ProgramEnd> {
  return new Promise((resolve) => {
    const began = performance.now();
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !without.includes(name)));
    const child = spawn(command, args, {
      env: { ...env, ...addedEnv },
      stdio: output === 'quiet' ? ['ignore', 'ignore', onStderr === undefined ? 'ignore' : 'pipe'] : 'inherit',
      windowsHide: output === 'quiet',
    });
    const stop = (): void => void child.kill('SIGTERM');
    child.stderr?.setEncoding('utf8').on('data', (text: string) => onStderr?.(text));
    const end = (code: number | null, name: string | null): void => {
      signal?.removeEventListener('abort', stop);
      resolve({ code, signal: name, ranMs: performance.now() - began });
    };
    signal?.addEventListener('abort', stop);
    if (signal?.aborted) stop();
    child.once('error', () => end(null, null));
    child.once('close', end);
  });
}

function start(command: string, args: readonly string[]): Promise<boolean> {
  return new Promise((resolve) => {
    const child = spawn(command, args, { stdio: 'ignore', detached: true });
    child.once('error', () => resolve(false));
    child.once('spawn', () => {
      child.unref();
      resolve(true);
    });
  });
}
