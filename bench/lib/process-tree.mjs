/** Lists the descendants of this process by reading Linux's /proc. */
import { readdirSync, readFileSync } from 'node:fs';

/** The length of a CPU clock tick in /proc. Linux reports 100 ticks per second (USER_HZ) on all systems. */
const TICK_MS = 10;

/**
 * The ids of processes that are not descendants. They are skipped in later scans.
 * @type {Set<number>}
 */
const unrelatedPids = new Set();

/**
 * @returns {{ pid: number, command: string, cpuMs: number }[]} The descendant processes, each with the CPU time it has
 *   used so far.
 */
export function listDescendantProcesses() {
  const ownPids = new Set([process.pid]);
  const found = [];
  for (const pid of readdirSync('/proc')
    .map(Number)
    .filter((each) => each > 0 && !unrelatedPids.has(each))) {
    try {
      const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
        .replace(/^.*\) /s, '')
        .split(' ')
        .map(Number);
      const parent = fields[1] ?? 0;
      const user = fields[11] ?? 0;
      const system = fields[12] ?? 0;
      if (ownPids.has(parent)) {
        ownPids.add(pid);
        found.push({
          pid,
          command: readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' '),
          cpuMs: (user + system) * TICK_MS,
        });
      } else unrelatedPids.add(pid);
    } catch {
      // The process exited during the scan.
    }
  }
  return found;
}
