/**
 * An app that macOS starts from Finder or the Dock has only the system directories on its PATH. This adds the PATH of
 * the user's login shell, so that programs from Homebrew, such as kubectl and SSH proxy commands, are found.
 */

import { spawn } from 'node:child_process';
import { basename } from 'node:path';
import type { Logger } from '../../core/base/logger.ts';
import { getErrorMessage } from '../../core/base/error-info.ts';

export interface LoginShellPathOptions {
  readonly platform: string;
  /** The environment whose PATH is changed. */
  readonly env: Record<string, string | undefined>;
  readonly logger: Logger;
  readonly timeoutMs?: number;
}

type ShellResult = { readonly path: string } | { readonly problem: string };

const TIMEOUT_MS = 5_000;
const MAX_OUTPUT_LENGTH = 65_536;
/** Homebrew's directories on Apple silicon and on Intel. They are used if the shell does not report its PATH. */
const FALLBACK_PATH = '/opt/homebrew/bin:/usr/local/bin';
/** The shell prints this marker on the line before the PATH, because its startup files may print other text. */
const MARKER = 'zooscope-login-path';
const PATH_PATTERN = new RegExp(`${MARKER}\\n(.*)\\n`);

let pending: Promise<void> = Promise.resolve();

/**
 * Starts to read the login shell's PATH in the background, and then merges it into `env`. This happens only on macOS,
 * and only if the app was not started from a terminal.
 */
export function startImportingLoginShellPath({
  platform,
  env,
  logger,
  timeoutMs = TIMEOUT_MS,
}: LoginShellPathOptions): void {
  if (platform !== 'darwin' || env['TERM'] !== undefined) return;
  const shell = env['SHELL'] || '/bin/zsh';
  pending = readLoginPath(shell, env, timeoutMs).then((result) => {
    if ('path' in result) {
      env['PATH'] = mergePaths(result.path, env['PATH']);
    } else {
      env['PATH'] = mergePaths(env['PATH'], FALLBACK_PATH);
      logger.log('warn', `cannot read PATH from the login shell ${shell}: ${result.problem}. Using ${env['PATH']}`);
    }
  });
}

/** Resolves when PATH is final. Wait for this before starting a program that the user installed. Never rejects. */
export function waitForLoginShellPath(): Promise<void> {
  return pending;
}

/**
 * Joins PATH values and removes duplicates. Relative entries are dropped, because they would depend on the app's
 * working directory, which the user did not choose.
 */
function mergePaths(...paths: readonly (string | undefined)[]): string {
  const directories = paths.flatMap((path = '') => path.split(':')).filter((entry) => entry.startsWith('/'));
  return [...new Set(directories)].join(':');
}

function readLoginPath(shell: string, env: LoginShellPathOptions['env'], timeoutMs: number): Promise<ShellResult> {
  return new Promise<ShellResult>((resolve) => {
    // Use an interactive shell (-i), because many users set PATH in .zshrc, which only an interactive shell reads. Omit
    // -l for csh, which does not allow -l together with other options.
    const flags = basename(shell).endsWith('csh') ? ['-i'] : ['-i', '-l'];
    const child = spawn(shell, [...flags, '-c', `echo ${MARKER}; /usr/bin/printenv PATH`], {
      env,
      stdio: ['ignore', 'pipe', 'ignore'],
      detached: true,
    });
    const timer = setTimeout(() => {
      resolve({ problem: `no response within ${timeoutMs} ms` });
      child.stdout.destroy();
      killProcessGroup(child.pid);
    }, timeoutMs);
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      output = (output + text).slice(-MAX_OUTPUT_LENGTH);
      const path = PATH_PATTERN.exec(output)?.[1];
      if (path === undefined) return;
      resolve({ path });
      // Close the pipe now. The shell's startup files may have started a daemon, such as ssh-agent, that would keep the
      // pipe open.
      child.stdout.destroy();
    });
    child.once('error', (error) => resolve({ problem: error.message }));
    child.once('close', (code) => {
      clearTimeout(timer);
      resolve({ problem: `the shell exited with code ${code}` });
    });
  }).catch((error: unknown) => ({ problem: getErrorMessage(error) }));
}

function killProcessGroup(pid: number | undefined): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  } catch {
    // The shell and its children have already exited.
  }
}
