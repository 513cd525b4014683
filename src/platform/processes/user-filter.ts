/** Passes bytes through a user's command, within limits on time, output and concurrency. */

import type { ChildProcess } from 'node:child_process';
import type { FilterOutcome, FilterRequest } from '../../app/shared/service/filter-ports.ts';
import { concatBytes } from '../../core/base/bytes.ts';
import { onCancel } from '../../core/base/signal.ts';
import { decodeUtf8 } from '../../core/base/utf8.ts';
import { getLoginVariables, waitForLoginEnvironment } from './login-environment.ts';
import { ProcessTree } from './process-tree.ts';
import { killAtExit, OUTPUT_DRAIN_MS, spawnUserCommand } from './user-command.ts';

/** The limit applies to each command line, so that one that hangs does not delay the others. */
export const MAX_CONCURRENT_RUNS = 4;
const MAX_STDERR_BYTES = 2_000;

export interface UserFilterOptions extends Omit<FilterRequest, 'path'> {
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
}

type StopReason = 'timedOut' | 'overflowed' | 'cancelled';

/** The runs of each command line, in order of arrival. The first ones are running, and the rest wait. */
const queues = new Map<string, (() => void)[]>();

function joinQueue(commandLine: string): { readonly turn: Promise<null>; readonly leave: () => void } {
  const queue = queues.get(commandLine) ?? [];
  queues.set(commandLine, queue);
  let admit = (): void => undefined;
  const turn = new Promise<null>((resolve) => (admit = () => resolve(null)));
  if (queue.push(admit) <= MAX_CONCURRENT_RUNS) admit();
  const leave = (): void => {
    queue.splice(queue.indexOf(admit), 1);
    queue[MAX_CONCURRENT_RUNS - 1]?.();
    if (queue.length === 0) queues.delete(commandLine);
  };
  return { turn, leave };
}

/** The cause of a failure is at the start of a stack trace, but at the end of a log. */
function shortenStderr(bytes: Uint8Array): string {
  if (bytes.length <= MAX_STDERR_BYTES) return decodeUtf8(bytes);
  const half = MAX_STDERR_BYTES / 2;
  return `${decodeUtf8(bytes, 0, half)}\n…\n${decodeUtf8(bytes, bytes.length - half)}`;
}

async function collectOutput(
  child: ChildProcess,
  { input, maxOutputBytes }: UserFilterOptions,
  stopped: Promise<StopReason>,
): Promise<FilterOutcome> {
  const chunks = { stdout: [] as Uint8Array[], stderr: [] as Uint8Array[] };
  const readStderr = (): string => shortenStderr(concatBytes(chunks.stderr));
  let drainTimer: NodeJS.Timeout | undefined;
  const outcome = await new Promise<FilterOutcome>((resolve) => {
    const stop = (kind: StopReason): void => resolve({ kind, stderr: readStderr() });
    void stopped.then(stop);
    let size = 0;
    for (const name of ['stdout', 'stderr'] as const)
      child[name]?.on('data', (chunk: Uint8Array) => {
        size += chunk.length;
        if (size > maxOutputBytes) stop('overflowed');
        else chunks[name].push(chunk);
      });
    // The command does not have to read its input.
    child.stdin?.on('error', () => undefined).end(input);
    child.on('error', (error) => resolve({ kind: 'notStarted', error, stderr: '' }));
    child.once('exit', (code, signal) => {
      const finish = (): void => {
        const stderr = readStderr();
        if (signal !== null) resolve({ kind: 'killed', signal, stderr });
        else resolve({ kind: 'exited', code: code ?? 0, stdout: concatBytes(chunks.stdout), stderr });
      };
      const drain = (): void => void (drainTimer = setTimeout(finish, OUTPUT_DRAIN_MS).unref());
      child.once('close', finish);
      // A value is complete only at the end of standard output. An agent that the command started may keep standard
      // error open.
      if (code !== 0 || child.stdout?.readableEnded === true) drain();
      else child.stdout?.once('end', drain);
    });
  });
  clearTimeout(drainTimer);
  return outcome;
}

async function runInTurn(
  commandLine: string,
  options: UserFilterOptions,
  stopped: Promise<StopReason>,
): Promise<FilterOutcome> {
  // Python would otherwise use the Windows code page for pipes, and garble text in a way that survives a round trip.
  const PYTHONUTF8 = process.env['PYTHONUTF8'] ?? getLoginVariables()['PYTHONUTF8'] ?? '1';
  let child: ChildProcess;
  try {
    child = spawnUserCommand(commandLine, { ...options, env: { PYTHONUTF8, ...options.env }, output: 'bytes' });
  } catch (error) {
    return { kind: 'notStarted', error, stderr: '' };
  }
  const tree = new ProcessTree(child);
  const release = killAtExit(tree);
  const outcome = await collectOutput(child, options, stopped);
  // A filter has no state to save, so it gets no grace time.
  if (outcome.kind !== 'exited') tree.kill('SIGKILL');
  for (const stream of [child.stdin, child.stdout, child.stderr]) stream?.destroy();
  release();
  return outcome;
}

/** Runs a shell command to its end. At a limit or a cancellation, it kills the command with all its descendants. */
export async function runUserFilter(commandLine: string, options: UserFilterOptions): Promise<FilterOutcome> {
  await waitForLoginEnvironment();
  let stop: (reason: StopReason) => void = () => undefined;
  const stopped = new Promise<StopReason>((resolve) => (stop = resolve));
  const timer = setTimeout(stop, options.timeoutMs, 'timedOut');
  const stopListening = onCancel(options.signal, () => stop('cancelled'));
  const { turn, leave } = joinQueue(commandLine);
  try {
    const kind = await Promise.race([stopped, turn]);
    return kind === null ? await runInTurn(commandLine, options, stopped) : { kind, stderr: '' };
  } finally {
    leave();
    clearTimeout(timer);
    stopListening();
  }
}
