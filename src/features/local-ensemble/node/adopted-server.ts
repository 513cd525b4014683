/**
 * Monitors, stops and kills a server that an earlier run of the app left running. That server is not a child of this
 * process. Process ids are reused, so before sending a signal this module verifies that the id still belongs to the
 * server.
 */

import { dirname, join } from 'node:path';
import { getErrorText } from '#core/base/keyed-message.ts';
import { askLockHolderToStop } from '#platform/files/instance-lock.ts';
import {
  ProcessFailedError,
  assertPauseSupported,
  SERVER_STOP_TIMEOUT_MS,
  logServerExit,
  readLogTail,
  type ServerProcessExit,
  type ServerProcess,
} from '#platform/processes/server-process.ts';
import { processExists, ProcessQueryError } from '#platform/processes/process-info.ts';
import { localEnsembleErrors } from '../core/messages.ts';
import { isRecordedServerRunning, type RunningServerProcess } from '#platform/server/process-record.ts';

/** How often to check whether the server has exited. */
const MONITOR_INTERVAL_MS = 250;
const STOP_POLL_INTERVAL_MS = 20;

export interface RunningServerFilePaths {
  readonly configFile: string;
  readonly logFile: string;
}

/**
 * Takes control of a server that is already running.
 *
 * @param onExit Called once when the server has exited, including after `stop()`. The exit code and the signal are
 *   unknown.
 */
export function takeControlOfRunningServer(
  { configFile, logFile }: RunningServerFilePaths,
  identity: RunningServerProcess,
  onExit: (exit: ServerProcessExit) => void,
  platform: string = process.platform,
): ServerProcess {
  const { pid } = identity;
  let hasExited = false;
  let isStopping = false;
  const markExited = (): void => {
    if (hasExited) return;
    hasExited = true;
    clearInterval(monitorTimer);
    const logTail = readLogTail(logFile);
    logServerExit(logFile, isStopping, 'exit code unknown');
    onExit({ code: null, signal: null, logTail });
  };
  const checkExited = async (): Promise<boolean> => {
    // On Linux, verify that the process id still belongs to this server. Other systems would need to start a helper
    // program on every poll for that, so there only check that the id exists.
    if (
      !hasExited &&
      !(platform === 'linux' ? await isRecordedServerRunning(configFile, identity, platform) : processExists(pid))
    )
      markExited();
    return hasExited;
  };
  const monitorTimer = setInterval(() => void checkExited(), MONITOR_INTERVAL_MS);
  monitorTimer.unref();
  const waitForExit = async (timeoutMs: number): Promise<void> => {
    const deadline = performance.now() + timeoutMs;
    while (!(await checkExited()) && performance.now() < deadline)
      await new Promise((resolve) => setTimeout(resolve, STOP_POLL_INTERVAL_MS));
  };
  const send = async (...signals: readonly NodeJS.Signals[]): Promise<void> => {
    try {
      if (hasExited || !(await isRecordedServerRunning(configFile, identity, platform))) return markExited();
      for (const signal of signals) sendSignal(pid, signal);
    } catch (error) {
      if (!(error instanceof ProcessQueryError)) throw error;
      const isEnding = signals.includes('SIGTERM') || signals.includes('SIGKILL');
      if (isEnding && (await requestStop(configFile))) await waitForExit(SERVER_STOP_TIMEOUT_MS);
      if (!hasExited) throw new ProcessFailedError(localEnsembleErrors.signalNotSent({ cause: getErrorText(error) }));
    }
  };
  const kill = async (): Promise<void> => {
    isStopping = false;
    await send('SIGKILL');
    await waitForExit(SERVER_STOP_TIMEOUT_MS);
    if (!hasExited) throw new ProcessFailedError(localEnsembleErrors.processStuck({ pid }));
  };
  return {
    pid,
    async stop() {
      isStopping = true;
      // A paused process handles SIGTERM only after it resumes.
      await send('SIGTERM', ...(platform === 'win32' ? [] : (['SIGCONT'] as const)));
      await waitForExit(SERVER_STOP_TIMEOUT_MS);
      if (!hasExited) await kill();
    },
    kill,
    async pause() {
      assertPauseSupported(platform);
      await send('SIGSTOP');
    },
    resume: () => send('SIGCONT'),
  };
}

/**
 * Asks an embedded server to stop. The request is sent to whichever process holds the lock on the server's data
 * directory, so no process id is needed.
 */
function requestStop(configFile: string): Promise<boolean> {
  return new Promise((resolve) => {
    // Give up after a timeout, in case the server hangs and never replies.
    setTimeout(() => resolve(false), SERVER_STOP_TIMEOUT_MS).unref();
    askLockHolderToStop(join(dirname(configFile), 'data')).then(
      (result) => resolve(result !== 'free'),
      () => resolve(false),
    );
  });
}

function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // Ignore the error, which means that the process has already exited.
  }
}
