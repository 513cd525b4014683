/** Runs the servers and tools of a product as child processes, each with a log file. */

import { execFile, spawn, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import { killChildOnExit, createTemporaryDirectory } from '../../support/process-guard.ts';

const LOG_FOLDER = resolve('out/product-logs');
/**
 * JVM options that favor a fast start over peak performance. The test JVMs run only briefly, and share a small number
 * of CPU cores.
 */
export const FAST_START_JVM_OPTIONS = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData', '-Xmx512m'];

export interface ThirdPartyProductProcess {
  readonly pid: number;
  readonly isRunning: boolean;
  readLog(): string;
  /** Writes one line to the standard input of the process. */
  send(line: string): void;
  /** Waits until the log matches the pattern. Rejects early if the process exits. */
  waitForLog(pattern: RegExp): Promise<void>;
  /** Sends the signal and waits for the process to exit. SIGTERM is a clean shutdown, and SIGKILL simulates a crash. */
  stop(signal?: 'SIGTERM' | 'SIGKILL'): Promise<void>;
}

/**
 * Polls until `check` returns a truthy value. If `check` throws, polling continues, and the last error becomes the
 * cause of the timeout error.
 */
export async function waitFor<T>(
  what: string,
  check: () => T | Promise<T>,
  timeoutMs = 300_000,
): Promise<NonNullable<T>> {
  const deadline = Date.now() + timeoutMs;
  let cause: unknown;
  while (Date.now() < deadline) {
    try {
      const result = await check();
      if (result) return result;
    } catch (error) {
      cause = error;
    }
    await delay(500);
  }
  throw new Error(`Timed out waiting for ${what}. The logs are in ${LOG_FOLDER}.`, { cause });
}

/** Starts a server. Its output replaces out/product-logs/NAME.log. */
export function startProcess(
  name: string,
  command: string,
  args: readonly string[],
  options: SpawnOptions = {},
): ThirdPartyProductProcess {
  mkdirSync(LOG_FOLDER, { recursive: true });
  const logFile = join(LOG_FOLDER, `${name}.log`);
  const log = openSync(logFile, 'w');
  const child = spawn(command, args, { ...options, stdio: ['pipe', log, log] });
  closeSync(log);
  killChildOnExit(child);
  // Ignore write errors, which occur if the process has exited. The caller notices the exit when it waits for the
  // result.
  child.stdin?.on('error', () => undefined);
  const isRunning = (): boolean => child.exitCode === null && child.signalCode === null;
  const readLog = (): string => readFileSync(logFile, 'utf8');
  return {
    pid: child.pid ?? 0,
    get isRunning() {
      return isRunning();
    },
    readLog,
    send: (line) => void child.stdin?.write(`${line}\n`),
    async waitForLog(pattern) {
      await waitFor(`${name} to log ${pattern}`, () => !isRunning() || pattern.test(readLog()));
      if (!pattern.test(readLog())) throw new Error(`${name} exited:\n${readLog().slice(-3_000)}`);
    },
    async stop(signal = 'SIGTERM') {
      if (!isRunning()) return;
      const exited = once(child, 'exit');
      child.kill(signal);
      await exited;
    },
  };
}

/**
 * Starts a Java server.
 *
 * @param args The JVM options, followed by the main class and its arguments.
 */
export function startJava(
  name: string,
  classpath: string,
  args: readonly string[],
  options: SpawnOptions = {},
): ThirdPartyProductProcess {
  return startProcess(name, 'java', [...FAST_START_JVM_OPTIONS, '-cp', classpath, ...args], options);
}

/** Runs a Java tool to completion and returns its standard output. Rejects if the exit code is not 0. */
export async function runJava(classpath: string, args: readonly string[]): Promise<string> {
  const options = { maxBuffer: 64e6, timeout: 300_000 };
  return (await promisify(execFile)('java', [...FAST_START_JVM_OPTIONS, '-cp', classpath, ...args], options)).stdout;
}

/** Compiles Java source files, and returns the folder to add to the classpath. */
export async function compileJava(classpath: string, sources: readonly string[]): Promise<string> {
  const folder = createTemporaryDirectory();
  const jvmOptions = FAST_START_JVM_OPTIONS.map((option) => `-J${option}`);
  await promisify(execFile)('javac', [...jvmOptions, '-proc:none', '-cp', classpath, '-d', folder, ...sources]);
  return folder;
}
