/**
 * A server that an earlier start of the app left running: watched, stopped and killed although it is nobody's child here.
 * Must hold: no signal goes to a process that is not, at that moment, the one that was written down.
 */

import { dirname, join } from 'node:path';
import { askHolderToStop } from '../../../platform/files/instance-lock.ts';
import {
  ProcessFailedError,
  refusePauseOn,
  STOP_WITHIN_MS,
  tailOf,
  type ProcessExit,
  type ServerProcess,
} from '../../../platform/processes/node-processes.ts';
import { processExists, ProcessQueryError } from '../../../platform/processes/process-facts.ts';
import { isRunning, type FoundServer } from './running-record.ts';

/** How soon its end is noticed. */
const WATCH_MS = 250;
const POLL_MS = 20;

export interface FoundServerFiles {
  readonly configFile: string;
  readonly logFile: string;
}

/**
 * Takes it up.
 *
 * @param onExit called once when it is gone, also after stop(); how it ended nobody can tell
 */
export function takeUpServer(
  { configFile, logFile }: FoundServerFiles,
  found: FoundServer,
  onExit: (exit: ProcessExit) => void,
  platform: string = process.platform,
): ServerProcess {
  const { pid } = found;
  let over = false;
  const end = (): void => {
    if (over) return;
    over = true;
    clearInterval(watch);
    onExit({ code: null, signal: null, logTail: tailOf(logFile) });
  };
  const look = async (): Promise<boolean> => {
    // Outside Linux, checking the identity starts a program, which is too expensive to poll.
    if (!over && !(platform === 'linux' ? await isRunning(configFile, found, platform) : processExists(pid))) end();
    return over;
  };
  const watch = setInterval(() => void look(), WATCH_MS);
  watch.unref();
  const untilGone = async (withinMs: number): Promise<void> => {
    const deadline = performance.now() + withinMs;
    while (!(await look()) && performance.now() < deadline)
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  };
  const send = async (...signals: readonly NodeJS.Signals[]): Promise<void> => {
    try {
      if (over || !(await isRunning(configFile, found, platform))) return end();
      for (const signal of signals) sendSignal(pid, signal);
    } catch (error) {
      if (!(error instanceof ProcessQueryError)) throw error;
      const isEnding = signals.includes('SIGTERM') || signals.includes('SIGKILL');
      if (isEnding && (await requestStop(configFile))) await untilGone(STOP_WITHIN_MS);
      if (!over)
        throw new ProcessFailedError(`${error.message}, so no signal was sent. Try again, or end it yourself.`);
    }
  };
  const kill = async (): Promise<void> => {
    await send('SIGKILL');
    await untilGone(STOP_WITHIN_MS);
    if (!over) throw new ProcessFailedError(`process ${pid} does not end`);
  };
  return {
    pid,
    async stop() {
      // One that was paused hears it only when it goes on.
      await send('SIGTERM', ...(platform === 'win32' ? [] : (['SIGCONT'] as const)));
      await untilGone(STOP_WITHIN_MS);
      if (!over) await kill();
    },
    kill,
    async pause() {
      refusePauseOn(platform);
      await send('SIGSTOP');
    },
    resume: () => send('SIGCONT'),
  };
}

/** An embedded server also stops on a request to the lock of its data directory, which needs no process id. */
function requestStop(configFile: string): Promise<boolean> {
  return new Promise((resolve) => {
    // A server that hangs never replies.
    setTimeout(() => resolve(false), STOP_WITHIN_MS).unref();
    askHolderToStop(join(dirname(configFile), 'data')).then(
      (result) => resolve(result !== 'free'),
      () => resolve(false),
    );
  });
}

function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // It has ended in this moment.
  }
}
