/**
 * Runs child processes that listen on a port of 127.0.0.1.
 *
 * Unless `outlives` is set, a child must end when the parent process ends. If the parent exits normally, it kills the
 * child. If the parent is killed, the child detects that through the end of its standard input.
 */

import { spawn, type ChildProcess } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { appendFileSync, closeSync, openSync, readSync, fstatSync, statSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { dirname } from 'node:path';
import { KeyedError, type MessageText } from '../../core/base/keyed-message.ts';
import { rotateLog } from '../files/rotate-log.ts';
import { checkCanListen } from '../network/listen-exclusively.ts';
import { noteServerExit } from '../server/recording-files.ts';

const LOOPBACK = '127.0.0.1';
const LISTEN_TIMEOUT_MS = 20_000;
const POLL_INTERVAL_MS = 25;
/** How long a server gets to exit after SIGTERM before it is killed. */
export const SERVER_STOP_TIMEOUT_MS = 8_000;
const TAIL_BYTES = 4_096;
const MAX_ROTATED_LOG_BYTES = 2_000_000;
/** The JVM exits with this code after SIGTERM. */
const EXIT_TERMINATED = 143;
const OWNER_ONLY = 0o600;
const MIN_PORT = 20_000;
const MAX_PORT = 31_999;
const MAX_PORT_ATTEMPTS = 40;

export interface ServerSpawnOptions {
  readonly command: string;
  readonly args: readonly string[];
  /** Extra environment variables for the server. The server also inherits the environment of the current process. */
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd: string;
  /** The file that receives standard output and standard error. It is rotated at each start. */
  readonly logFile: string;
  /** The port on which the server will listen. */
  readonly port: number;
  /** How long the server may take to start listening, in milliseconds. The default is 20,000. */
  readonly listenWithinMs?: number;
  /** Starts the server in its own process group, so that signals from the terminal, such as Ctrl+C, do not reach it. */
  readonly ownGroup?: boolean;
  /**
   * Lets the server keep running after its parent process exits. The parent does not wait for the server before
   * exiting.
   */
  readonly outlives?: boolean;
}

export interface ServerProcessExit {
  readonly code: number | null;
  readonly signal: string | null;
  readonly logTail: string;
}

export interface ServerProcess {
  readonly pid: number;
  /** Sends SIGTERM, and SIGKILL after a timeout. Resolves when the process has exited. Idempotent. */
  stop(): Promise<void>;
  /** Sends SIGKILL and resolves when the process has exited. Idempotent. */
  kill(): Promise<void>;
  /**
   * Suspends the process with SIGSTOP. Its connections stay open.
   *
   * @throws ProcessFailedError on Windows, which has no such signal.
   */
  pause(): Promise<void>;
  /** Resumes a paused process with SIGCONT. */
  resume(): Promise<void>;
}

/** A server process that has just been spawned and may not be listening yet. `pid` is 0 if spawning failed. */
export interface SpawnedServerProcess extends ServerProcess {
  /**
   * Resolves when the server's port accepts connections. Call it only once.
   *
   * @throws ProcessFailedError if the process exits or the timeout elapses first.
   */
  waitUntilListening(): Promise<void>;
  /** Writes a line to the standard input of the process. */
  writeLine(line: string): void;
}

/**
 * Thrown if a child process exits or times out before its port accepts connections. The message ends with the last
 * output of the process.
 */
export class ProcessFailedError extends KeyedError {
  override readonly name = 'ProcessFailedError';
  readonly code = 'ProcessFailed';
  /** The exit status of the child process. It is null if the child is still running, or if the parent stopped it. */
  readonly exit: ServerProcessExit | null;

  constructor(message: MessageText, exit: ServerProcessExit | null = null) {
    super(message);
    this.exit = exit;
  }
}

const children = new Set<ChildProcess>();

/**
 * Starts a server and waits until its port accepts connections.
 *
 * @param onExit Called once when the process exits, including after `stop()` and after a failed start.
 * @throws ProcessFailedError if the server does not start.
 */
export async function startServerAndWaitForPort(
  server: ServerSpawnOptions,
  onExit: (exit: ServerProcessExit) => void,
): Promise<ServerProcess> {
  const started = spawnServerProcess(server, onExit);
  await started.waitUntilListening();
  return started;
}

/**
 * Spawns a server without waiting for it to listen.
 *
 * @param onExit Called once when the process exits, including after `stop()` and if spawning fails.
 */
export function spawnServerProcess(
  server: ServerSpawnOptions,
  onExit: (exit: ServerProcessExit) => void,
): SpawnedServerProcess {
  const child = launch(server);
  let exitInfo: ServerProcessExit | null = null;
  const exited = new Promise<void>((resolve) => {
    const recordExit = (code: number | null, signal: string | null, note = ''): void => {
      if (exitInfo !== null) return;
      children.delete(child);
      exitInfo = {
        code,
        signal,
        logTail: [readLogTail(server.logFile), note].filter((part) => part !== '').join('\n'),
      };
      const isClean = code === 0 || code === EXIT_TERMINATED || signal === 'SIGTERM';
      if (!isClean) noteServerExit(dirname(server.logFile));
      logServerExit(server.logFile, isClean, signal ?? `exit code ${code ?? 'unknown'}`);
      onExit(exitInfo);
      resolve();
    };
    child.once('exit', (code, signal) => recordExit(code, signal));
    child.once('error', (error) => recordExit(null, null, error.message));
  });
  const stop = async (): Promise<void> => {
    child.kill('SIGTERM');
    // A paused process handles SIGTERM only after it resumes.
    if (process.platform !== 'win32') child.kill('SIGCONT');
    const timer = setTimeout(() => child.kill('SIGKILL'), SERVER_STOP_TIMEOUT_MS);
    await exited;
    clearTimeout(timer);
  };
  const kill = async (): Promise<void> => {
    child.kill('SIGKILL');
    await exited;
  };
  const pause = async (): Promise<void> => {
    assertPauseSupported(process.platform);
    child.kill('SIGSTOP');
  };
  const resume = async (): Promise<void> => void child.kill('SIGCONT');
  const waitUntilListening = async (): Promise<void> => {
    const timeoutMs = server.listenWithinMs ?? LISTEN_TIMEOUT_MS;
    const deadline = performance.now() + timeoutMs;
    while (!(await isLoopbackPortOpen(server.port))) {
      const exit = exitInfo as ServerProcessExit | null;
      if (exit !== null)
        throw createProcessError(
          `the process exited with ${exit.signal ?? `code ${exit.code ?? '?'}`}`,
          exit.logTail,
          exit,
        );
      if (performance.now() > deadline) {
        await stop();
        throw createProcessError(
          `port ${server.port} did not accept connections within ${timeoutMs} ms`,
          readLogTail(server.logFile),
        );
      }
      await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
    }
  };
  const writeLine = (line: string): void => void child.stdin?.write(`${line}\n`);
  return { pid: child.pid ?? 0, stop, kill, pause, resume, waitUntilListening, writeLine };
}

/**
 * Checks that the platform can pause a process.
 *
 * @throws ProcessFailedError on Windows.
 */
export function assertPauseSupported(platform: string): void {
  if (platform === 'win32') throw new ProcessFailedError('Windows cannot pause a process');
}

/**
 * Returns a free port on 127.0.0.1. If the preferred port is in use, a random port is picked. That port is below the
 * operating system's ephemeral range, so it is likely to be free at the next start too.
 *
 * @param preferred The port to try first, or 0 for no preference.
 */
export async function findFreeLoopbackPort(preferred: number): Promise<number> {
  if (preferred !== 0 && (await tryListen(preferred)) !== null) return preferred;
  for (let attempts = 0; attempts < MAX_PORT_ATTEMPTS; attempts++) {
    const port = randomInt(MIN_PORT, MAX_PORT + 1);
    if ((await tryListen(port)) !== null) return port;
  }
  return (await tryListen(0)) ?? 0;
}

/**
 * Appends the end of a process to its log, for `zooscope diagnose`. A killed server cannot log that itself. Read the
 * log's tail first, so that it has only the server's own output.
 */
export function logServerExit(logFile: string, isClean: boolean, status: string): void {
  const entry = isClean
    ? 'info: the server process stopped normally'
    : `error: the server process exited unexpectedly (${status})`;
  try {
    appendFileSync(logFile, `${new Date().toISOString()} zooscope: ${entry}\n`, { mode: OWNER_ONLY });
  } catch {
    // The exit must still be reported if the disk is full or the directory is gone.
  }
}

/** Keeps the log of the previous run, which may explain why the server has to be started again. */
function keepPreviousLog(logFile: string): void {
  try {
    const { size } = statSync(logFile);
    if (size > 0) rotateLog(logFile);
    const previous = `${logFile}.1`;
    if (size > MAX_ROTATED_LOG_BYTES) writeFileSync(previous, `${readLogTail(previous, MAX_ROTATED_LOG_BYTES)}\n`);
  } catch {
    // There is no log yet, or another program has it open on Windows. Neither may prevent the start.
  }
}

function launch({ command, args, env, cwd, logFile, ownGroup, outlives }: ServerSpawnOptions): ChildProcess {
  keepPreviousLog(logFile);
  const output = openSync(logFile, 'w', OWNER_ONLY);
  try {
    // Standard input is a pipe, so that the child sees end-of-file when this process is gone.
    const child = spawn(command, args, {
      cwd,
      env: { ...process.env, ...env },
      stdio: ['pipe', output, output],
      windowsHide: true,
      // On Windows, a child that is not detached is killed when its parent exits. Detaching the child does not open a
      // console window.
      detached: ownGroup === true || outlives === true,
    });
    child.stdin?.on('error', () => undefined);
    if (outlives === true) {
      child.unref();
      (child.stdin as Socket | null)?.unref();
      return child;
    }
    if (children.size === 0) process.once('exit', killChildren);
    children.add(child);
    return child;
  } finally {
    closeSync(output);
  }
}

function killChildren(): void {
  for (const child of children) child.kill('SIGKILL');
}

/** Returns whether a port on 127.0.0.1 accepts connections. */
export function isLoopbackPortOpen(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host: LOOPBACK, port });
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', () => resolve(false));
  });
}

function tryListen(port: number): Promise<number | null> {
  return checkCanListen({ host: LOOPBACK, port }).catch(() => null);
}

/**
 * Returns the end of a log file, starting at a line boundary if possible. Returns an empty string if the file cannot be
 * read.
 */
export function readLogTail(file: string, maxBytes = TAIL_BYTES): string {
  try {
    const handle = openSync(file, 'r');
    try {
      const { size } = fstatSync(handle);
      const bytes = new Uint8Array(Math.min(size, maxBytes));
      const read = readSync(handle, bytes, 0, bytes.length, size - bytes.length);
      const text = new TextDecoder().decode(bytes.subarray(0, read));
      return (size > maxBytes ? text.slice(text.indexOf('\n') + 1) : text).trimEnd();
    } finally {
      closeSync(handle);
    }
  } catch {
    return '';
  }
}

function createProcessError(message: string, tail: string, exit: ServerProcessExit | null = null): ProcessFailedError {
  return new ProcessFailedError(tail === '' ? message : `${message}: ${tail}`, exit);
}
