/** Runs the commands that users configure: alert commands, backup hooks, editors, `ensemble --exec` and lab programs. */

import { spawn, type StdioOptions } from 'node:child_process';
import type { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { onCancel, type CancelSignal } from '../../core/base/signal.ts';
import { getLoginVariables, waitForLoginEnvironment } from './login-environment.ts';
import { ProcessTree } from './process-tree.ts';
import { prepareSpawnArguments } from './windows-command.ts';

/** How long a command may take to exit after SIGTERM, before it is killed. */
const STOP_GRACE_MS = 2_000;
const STOP_POLL_MS = 100;
/** How long to wait for the rest of the output after the exit, because a background process may hold the pipe open. */
export const OUTPUT_DRAIN_MS = 500;
const MAX_STDERR_LENGTH = 200;
const MAX_LINE_LENGTH = 65_536;

/** A command line for the system's shell, or a program and its arguments, which no shell interprets. */
export type UserCommand = string | readonly string[];

export interface UserCommandOptions {
  /**
   * `terminal` shares all standard streams, and `stderr` writes the output to this process's standard error. `tail` keeps
   * only the end of standard error, for the outcome. A function receives each line, cut to a maximum length.
   */
  readonly output: 'terminal' | 'stderr' | 'tail' | ((line: string) => void);
  /** Is added to this process's environment. */
  readonly env: Readonly<Record<string, string>>;
  readonly cwd?: string;
  readonly input?: string;
}

export type UserCommandOutcome =
  | { readonly kind: 'exited'; readonly code: number; readonly stderr: string }
  | { readonly kind: 'killed'; readonly signal: NodeJS.Signals; readonly stderr: string }
  | { readonly kind: 'notStarted'; readonly error: NodeJS.ErrnoException };

export interface RunningUserCommand {
  /** Is undefined if the command could not be started. */
  readonly pid: number | undefined;
  readonly tree: ProcessTree;
  readonly ended: Promise<UserCommandOutcome>;
  /** Resolves when the command's background processes have closed its output too. */
  readonly closed: Promise<void>;
}

const exitHandlers = new Set<() => void>();
const runExitHandlers = (): void => exitHandlers.forEach((handler) => handler());

/**
 * A command in its own process group gets no signal from the terminal, and no timeout applies after this process exits.
 *
 * @returns A function that withdraws the request.
 */
export function killAtExit(tree: ProcessTree): () => void {
  const kill = (): void => tree.kill('SIGKILL');
  if (exitHandlers.add(kill).size === 1) process.on('exit', runExitHandlers);
  return () => {
    if (exitHandlers.delete(kill) && exitHandlers.size === 0) process.off('exit', runExitHandlers);
  };
}

function readLines(stream: Readable | null, onLine: (line: string) => void): void {
  let rest = '';
  let endedWithReturn = false;
  stream?.setEncoding('utf8').on('data', (text: string) => {
    const lines = (rest + (endedWithReturn ? text.replace(/^\n/, '') : text)).split(/\r\n?|\n/);
    endedWithReturn = text.endsWith('\r');
    rest = (lines.pop() ?? '').slice(0, MAX_LINE_LENGTH);
    for (const line of lines) onLine(line.slice(0, MAX_LINE_LENGTH));
  });
  stream?.once('end', () => rest !== '' && onLine(rest));
}

interface SpawnOptions extends Pick<UserCommandOptions, 'env' | 'cwd'> {
  /** `bytes` is the mode of `runUserFilter`. */
  readonly output: UserCommandOptions['output'] | 'bytes';
  readonly input?: string | Uint8Array;
}

export function spawnUserCommand(
  command: UserCommand,
  { output, env: added, cwd = process.cwd(), input }: SpawnOptions,
) {
  const env = { ...getLoginVariables(), ...process.env, ...added };
  const stdin = input === undefined ? 'ignore' : 'pipe';
  const modes: Record<string, StdioOptions> = {
    terminal: 'inherit',
    stderr: [stdin, 2, 2],
    tail: [stdin, 'ignore', 'pipe'],
    bytes: 'pipe',
  };
  const stdio: StdioOptions | undefined = typeof output === 'string' ? modes[output] : [stdin, 'pipe', 'pipe'];
  const isBackground = output !== 'terminal';
  const options = {
    cwd,
    env,
    stdio,
    detached: isBackground && process.platform !== 'win32',
    windowsHide: isBackground,
  };
  if (typeof command === 'string') return spawn(command, { ...options, shell: true });
  const plan = prepareSpawnArguments(command[0] ?? '', command.slice(1), { platform: process.platform, cwd, env });
  return spawn(plan.command, plan.args, { ...options, ...plan.options });
}

/** Starts a command that the caller controls. @throws UsageError BadArguments, see `prepareSpawnArguments`. */
export function startUserCommand(command: UserCommand, options: UserCommandOptions): RunningUserCommand {
  const { output, input } = options;
  const child = spawnUserCommand(command, options);
  const tree = new ProcessTree(child);
  let stderr = '';
  if (typeof output === 'function') for (const stream of [child.stdout, child.stderr]) readLines(stream, output);
  else
    child.stderr
      ?.setEncoding('utf8')
      .on('data', (text: string) => (stderr = (stderr + text).slice(-MAX_STDERR_LENGTH)));
  // The command does not have to read its input.
  child.stdin?.on('error', () => undefined).end(input);
  const closed = new Promise<void>((resolve) => child.once('close', () => resolve()));
  const ended = new Promise<UserCommandOutcome>((resolve) => {
    child.on('error', (error) => resolve({ kind: 'notStarted', error }));
    child.once('exit', (code, signal) => {
      const finish = (): void => {
        clearTimeout(timer);
        if (output === 'tail') child.stderr?.destroy();
        resolve(signal === null ? { kind: 'exited', code: code ?? 0, stderr } : { kind: 'killed', signal, stderr });
      };
      const timer = setTimeout(finish, OUTPUT_DRAIN_MS);
      void closed.then(finish);
    });
  });
  // A command on the terminal, such as an editor with unsaved text, is left to the user.
  if (output !== 'terminal') void ended.then(killAtExit(tree));
  return { pid: child.pid, tree, ended, closed };
}

/**
 * Runs a command to its end. After the timeout or a cancellation, it ends the command with all its descendants, and
 * returns `stopped`. The background processes of a command that exits by itself keep running.
 */
export async function runUserCommand(
  command: UserCommand,
  options: UserCommandOptions & { readonly timeoutMs?: number; readonly signal?: CancelSignal },
): Promise<UserCommandOutcome | { readonly kind: 'stopped' }> {
  const { timeoutMs, signal } = options;
  await waitForLoginEnvironment();
  if (signal?.aborted === true) return { kind: 'stopped' };

  const { tree, ended } = startUserCommand(command, options);
  let stop = (): void => undefined;
  const stopped = new Promise<null>((resolve) => (stop = () => resolve(null)));
  const timer = timeoutMs === undefined ? undefined : setTimeout(stop, timeoutMs);
  const stopListening = onCancel(signal, stop);

  const outcome = await Promise.race([ended, stopped]);
  clearTimeout(timer);
  stopListening();
  if (outcome !== null) return outcome;

  // The shell may exit before its descendants, and this process before the grace time is over.
  const release = killAtExit(tree);
  tree.kill('SIGTERM', 'SIGCONT');
  const deadlineMs = performance.now() + STOP_GRACE_MS;
  while (tree.isAlive && performance.now() < deadlineMs) await sleep(STOP_POLL_MS);
  tree.kill('SIGKILL');
  release();
  return { kind: 'stopped' };
}
