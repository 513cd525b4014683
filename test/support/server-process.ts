/**
 * Runs one Apache or embedded server as a child process from a standard zoo.cfg. The server counts as ready when `srvr`
 * reports a mode. A launcher builds the command line, so this module is independent of the server implementation. No
 * process or temporary directory may outlive the test.
 */

import { spawn, type ChildProcess } from 'node:child_process';
import { closeSync, openSync, readFileSync, existsSync } from 'node:fs';
import { once } from 'node:events';
import { pauseProcess } from './pause-process.ts';
import { killChildOnExit } from './process-guard.ts';
import { sendFourLetterCommand } from './raw-client.ts';

/** Turns a configuration file and `-Dname=value` properties into a command line. */
export type ServerLaunchCommandBuilder = (configFile: string, jvm: readonly string[]) => ServerLaunchCommand;

export interface ServerLaunchCommand {
  readonly command: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

export interface ServerStartOptions {
  /**
   * Whether starting waits until the server serves clients. The default is true. Pass false for a server without a
   * quorum, which never serves.
   */
  readonly waitServing?: boolean;
  readonly timeoutMs?: number;
}

/** A server implementation (Apache or embedded) and its launcher. */
export interface ServerEngine {
  readonly kind: 'apache' | 'embedded';
  readonly launcher: ServerLaunchCommandBuilder;
}

/** Controls one server process in a test. */
export interface ServerHandle {
  readonly id: number;
  readonly kind: ServerEngine['kind'];
  readonly host: string;
  readonly clientPort: number;
  /** The `host:port` address of this server only. */
  readonly connectString: string;
  readonly dataDir: string;
  readonly configFile: string;
  /** The process id, or undefined while the server is not running. */
  readonly pid: number | undefined;
  readonly running: boolean;
  start(options?: ServerStartOptions): Promise<void>;
  /** Sends SIGTERM, and then SIGKILL if the server does not exit in time. Also works on a paused server. */
  stop(): Promise<void>;
  /** Sends SIGKILL, so the server neither shuts down cleanly nor flushes its data. */
  kill(): Promise<void>;
  /** Sends SIGSTOP, so the connections stay open but get no replies. Resolves when the process has actually stopped. */
  pause(): Promise<void>;
  /** Resumes a paused server with SIGCONT. */
  resume(): void;
  /** Stops the server if it is running, and starts it with the same data, configuration and ports. */
  restart(options?: ServerStartOptions): Promise<void>;
  /**
   * Makes the next start use this implementation, with the same data and configuration.
   *
   * @throws Error if the server is running.
   */
  switchEngine(engine: ServerEngine): void;
  /** Returns everything that the server has printed. */
  log(): string;
  /** Sends a four-letter command and returns the reply. */
  fourLetterWord(command: string, timeoutMs?: number): Promise<string>;
  /**
   * Returns `standalone`, `leader`, `follower`, `observer` or `read-only`, or undefined if the server is not serving.
   */
  mode(): Promise<string | undefined>;
  /**
   * Resolves when the server serves clients. On a timeout or exit, rejects with an error that includes the end of the
   * server's log.
   */
  waitServing(timeoutMs?: number): Promise<void>;
}

export interface ServerProcessSpec extends ServerEngine {
  readonly id: number;
  readonly clientPort: number;
  readonly dataDir: string;
  readonly configFile: string;
  readonly logFile: string;
  /** The loopback address on which the server listens. The default is 127.0.0.1. */
  readonly host?: string;
  readonly jvm: readonly string[];
  /** Called when the process has started or exited. */
  readonly onRunningChange?: ((running: boolean) => void) | undefined;
}

const START_TIMEOUT_MS = 40_000;
const STOP_TIMEOUT_MS = 8_000;
const MIN_POLL_MS = 25;
const MAX_POLL_MS = 100;

/** Returns a handle for a server, without starting it. */
export function createServerProcess(spec: ServerProcessSpec): ServerHandle {
  const { host = '127.0.0.1' } = spec;
  let child: ChildProcess | undefined;
  let engine: ServerEngine = spec;
  const isAlive = (): boolean => child !== undefined && child.exitCode === null && child.signalCode === null;
  const log = (): string => (existsSync(spec.logFile) ? readFileSync(spec.logFile, 'utf8') : '');

  const failure = (problem: string): Error => {
    // Our own probes would displace everything else.
    const lines = log().split('\n');
    const tail = lines
      .filter((line) => !line.includes('Processing srvr command'))
      .slice(-40)
      .join('\n');
    return new Error(
      `${engine.kind} server ${spec.id} (${host}:${spec.clientPort}) ${problem}. The end of its log:\n${tail}`,
    );
  };
  const end = async (signal: NodeJS.Signals): Promise<void> => {
    const ending = child;
    if (ending === undefined || !isAlive()) return;
    const exit = once(ending, 'exit');
    ending.kill(signal);
    // A paused process handles SIGTERM only after it is resumed. SIGKILL takes effect immediately.
    if (signal !== 'SIGKILL') ending.kill('SIGCONT');
    const timer = setTimeout(() => ending.kill('SIGKILL'), STOP_TIMEOUT_MS);
    await exit;
    clearTimeout(timer);
  };
  const runningPid = (signal: NodeJS.Signals): number => {
    if (child?.pid === undefined || !isAlive()) throw failure(`is not running, cannot send ${signal}`);
    return child.pid;
  };

  const handle: ServerHandle = {
    id: spec.id,
    get kind() {
      return engine.kind;
    },
    host,
    clientPort: spec.clientPort,
    connectString: `${host}:${spec.clientPort}`,
    dataDir: spec.dataDir,
    configFile: spec.configFile,
    get pid() {
      return isAlive() ? child?.pid : undefined;
    },
    get running() {
      return isAlive();
    },
    async start(options = {}) {
      if (isAlive()) throw failure('is already running');
      child = launch({ ...spec, ...engine });
      await once(child, 'spawn');
      killChildOnExit(child);
      spec.onRunningChange?.(true);
      child.once('exit', () => spec.onRunningChange?.(false));
      if (options.waitServing !== false) await handle.waitServing(options.timeoutMs);
    },
    stop: () => end('SIGTERM'),
    kill: () => end('SIGKILL'),
    pause: async () => pauseProcess(runningPid('SIGSTOP')),
    resume: () => void process.kill(runningPid('SIGCONT'), 'SIGCONT'),
    async restart(options) {
      await handle.stop();
      await handle.start(options);
    },
    switchEngine(next) {
      if (isAlive()) throw failure('is running, and cannot change its engine');
      engine = next;
    },
    log,
    fourLetterWord: (command, timeoutMs) => sendFourLetterCommand(host, spec.clientPort, command, timeoutMs),
    async mode() {
      try {
        return /^Mode: (\S+)/m.exec(await sendFourLetterCommand(host, spec.clientPort, 'srvr', 1_000))?.[1];
      } catch {
        return undefined;
      }
    },
    async waitServing(timeoutMs = START_TIMEOUT_MS) {
      const startedAt = Date.now();
      while (Date.now() < startedAt + timeoutMs) {
        if (!isAlive())
          throw failure(`ended with ${child?.exitCode ?? child?.signalCode ?? 'no process'} before it served`);
        if ((await handle.mode()) !== undefined) return;
        // Each probe costs the server CPU time, so a slow start is probed less often.
        const pollMs = Math.min(MAX_POLL_MS, MIN_POLL_MS + (Date.now() - startedAt) / 10);
        await new Promise((resolve) => setTimeout(resolve, pollMs));
      }
      throw failure(`did not serve within ${timeoutMs} ms`);
    },
  };
  return handle;
}

function launch(spec: ServerProcessSpec): ChildProcess {
  const { command, args, env } = spec.launcher(spec.configFile, spec.jvm);
  const output = openSync(spec.logFile, 'a');
  try {
    return spawn(command, args, { stdio: ['ignore', output, output], env: { ...process.env, ...env } });
  } finally {
    closeSync(output);
  }
}
