/** Runs a program to completion and measures its wall time, CPU time and peak memory. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { spawnTrackedProcess } from '../../scripts/golden/launch.mjs';

const SAMPLE_INTERVAL_MS = 20;
/** The length of a CPU clock tick in /proc. Linux reports 100 ticks per second (USER_HZ) on all systems. */
const MICROS_PER_TICK = 10_000;

/**
 * Returns the peak resident memory of a process in bytes.
 * @param {number} pid
 */
export function readPeakBytes(pid) {
  try {
    return Number(/VmHWM:\s+(\d+) kB/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) * 1024;
  } catch {
    return 0;
  }
}

/**
 * Returns the CPU time of all threads of a process, with a resolution of 10 ms. Returns 0 if the process has exited.
 * @param {number} pid
 */
export function readCpuMicros(pid) {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
    return (Number(fields[11]) + Number(fields[12])) * MICROS_PER_TICK;
  } catch {
    return 0;
  }
}

/**
 * @param {string} command
 * @param {readonly string[]} args
 * @param {{ stdout?: number, signal?: AbortSignal, exitCode?: number }} [options] `stdout` is a file descriptor. The
 *   signal kills the program.
 * @returns {Promise<{ ms: number, peak: number, micros: number }>}
 * @throws Error if the program exits with a code other than `exitCode`.
 */
export async function runProgramAndMeasureUsage(command, args, { stdout, signal, exitCode = 0 } = {}) {
  const beganMs = performance.now();
  const child = spawnTrackedProcess(command, args, ['ignore', stdout ?? 'ignore', 'pipe']);
  signal?.addEventListener('abort', () => child.kill('SIGKILL'));
  let err = '';
  child.stderr?.setEncoding('utf8').on('data', (text) => (err = (err + text).slice(-4000)));
  let peak = 0;
  let micros = 0;
  const timer = setInterval(() => {
    peak = Math.max(peak, readPeakBytes(child.pid ?? 0));
    micros = Math.max(micros, readCpuMicros(child.pid ?? 0));
  }, SAMPLE_INTERVAL_MS);
  const [code] = await once(child, 'exit');
  clearInterval(timer);
  if (code !== exitCode) throw new Error(`${command} ${args.join(' ')} ended with ${code}:\n${err}`);
  return { ms: performance.now() - beganMs, peak, micros };
}
