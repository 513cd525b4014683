/** A program run to its end, with its time, its processor time and its peak memory. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { spawnTied } from '../../scripts/golden/launch.mjs';

const LOOK_MS = 20;
/** USER_HZ is 100 on every Linux. */
const MICROS_PER_TICK = 10_000;

/** The most memory that a process ever had resident. @param {number} pid */
function peakBytes(pid) {
  try {
    return Number(/VmHWM:\s+(\d+) kB/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) * 1024;
  } catch {
    return 0;
  }
}

/** The processor time of all its threads so far, in steps of 10 ms; 0 when it is gone. @param {number} pid */
export function cpuMicros(pid) {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
    return (Number(fields[11]) + Number(fields[12])) * MICROS_PER_TICK;
  } catch {
    return 0;
  }
}

/** @param {string} command @param {readonly string[]} args @returns {Promise<{ ms: number, peak: number, micros: number }>} @throws when it fails */
export async function measuredRun(command, args) {
  const beganMs = performance.now();
  const child = spawnTied(command, args, ['ignore', 'ignore', 'pipe']);
  let err = '';
  child.stderr?.setEncoding('utf8').on('data', (text) => (err = (err + text).slice(-4000)));
  let peak = 0;
  let micros = 0;
  const timer = setInterval(() => {
    peak = Math.max(peak, peakBytes(child.pid ?? 0));
    micros = Math.max(micros, cpuMicros(child.pid ?? 0));
  }, LOOK_MS);
  const [code] = await once(child, 'exit');
  clearInterval(timer);
  if (code !== 0) throw new Error(`${command} ${args.join(' ')} ended with ${code}:\n${err}`);
  return { ms: performance.now() - beganMs, peak, micros };
}
