/**
 * Pauses a process reliably. After SIGSTOP a process keeps running briefly, because the kernel stops each thread only
 * when it next schedules that thread.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { queryProcessInfo } from '../../src/platform/processes/process-info.ts';

const POLL_MS = 2;
const TIMEOUT_MS = 10_000;

/** Sends SIGSTOP, and waits until all threads of the process have stopped. */
export async function pauseProcess(pid: number): Promise<void> {
  process.kill(pid, 'SIGSTOP');
  const deadline = Date.now() + TIMEOUT_MS;
  while (!(await isPaused(pid))) {
    if (Date.now() > deadline) throw new Error(`process ${pid} does not stop`);
    await delay(POLL_MS);
  }
}

async function isPaused(pid: number): Promise<boolean> {
  const threads = `/proc/${pid}/task`;
  if (!existsSync(threads)) return (await queryProcessInfo(pid))?.paused === true;
  // In a thread's stat file, the state follows the parenthesized name. `T` or `t` means stopped (see proc(5)).
  return readdirSync(threads).every((thread) => /^[^]*\) [Tt]/.test(readThreadStat(`${threads}/${thread}/stat`)));
}

/** Reads the stat file of a thread. A thread that has exited in the meantime is reported as stopped. */
function readThreadStat(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return ') T';
  }
}
