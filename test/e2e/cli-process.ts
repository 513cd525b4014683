/** Runs the `zooscope` command as a child process. The launcher builds the app first if necessary. */

import { join } from 'node:path';
import { spawn, type ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { killChildOnExit } from '../support/process-guard.ts';

/** The path of the launcher. Set ZOOSCOPE_CLI to test another one. */
export const CLI_LAUNCHER_PATH =
  process.env['ZOOSCOPE_CLI'] ?? fileURLToPath(new URL('../../bin/zooscope.js', import.meta.url));

export interface CliProcess {
  readonly child: ChildProcess;
  readonly out: () => string;
  /** Returns stderr so far, without the line that the launcher prints when it rebuilds the app. */
  readonly err: () => string;
  /** Resolves with the exit code, or with the signal that ended the process. */
  readonly ended: Promise<number | string>;
}

/**
 * Starts the `zooscope` command with `home` as its data directory. DISPLAY and WAYLAND_DISPLAY are removed from its
 * environment, unless `env` sets them.
 */
export function spawnCli(
  home: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  program = CLI_LAUNCHER_PATH,
): CliProcess {
  const { DISPLAY: _display, WAYLAND_DISPLAY: _wayland, ...rest } = process.env;
  const child = spawn(process.execPath, [program, ...args], {
    env: { ...rest, ZOOSCOPE_HOME: home, ZOOSCOPE_EXPORTS: join(home, 'exports'), ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  killChildOnExit(child);
  let out = '';
  let err = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    out += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    err += text;
  });
  const ended = new Promise<number | string>((resolve) => {
    child.once('close', (code, signal) => resolve(code ?? signal ?? 'gone'));
  });
  return { child, out: () => out, err: () => err.replace(/^zooscope: building the app.*\n/, ''), ended };
}

/** Extracts the URL that `zooscope serve` or `zooscope open` prints. */
export function parsePrintedUrl(text: string): string | undefined {
  return /^Zooscope: (http:\/\/\S+)$/m.exec(text)?.[1];
}
