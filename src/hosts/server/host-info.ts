/** Provides information about this machine and process for four-letter commands such as `envi`. */

import { readdirSync, readFileSync } from 'node:fs';
import { arch, freemem, homedir, hostname, release, tmpdir, totalmem, type, userInfo } from 'node:os';
import type { HostMachineInspector } from '../../server/environment.ts';

const MIB = 1024 * 1024;

export const nodeJsHostInfo: HostMachineInspector = {
  environment: () => [
    ['host.name', hostname()],
    // Tools that parse Apache's `envi` output expect this key.
    ['java.version', `none (Node.js ${process.versions.node})`],
    ['node.version', process.version],
    ['node.home', process.execPath],
    ['os.name', type()],
    ['os.arch', arch()],
    ['os.version', release()],
    ['user.name', getUserName()],
    ['user.home', homedir()],
    ['user.dir', process.cwd()],
    ['java.io.tmpdir', tmpdir()],
    ['os.memory.free', `${Math.floor(freemem() / MIB)}MB`],
    ['os.memory.max', `${Math.floor(totalmem() / MIB)}MB`],
    ['os.memory.total', `${Math.floor(process.memoryUsage.rss() / MIB)}MB`],
  ],
  openFiles: countOpenFiles,
  formatDate,
};

/** Returns the user name, or the numeric user ID if the user has no entry in passwd, as in some containers. */
function getUserName(): string {
  try {
    return userInfo().username;
  } catch {
    return String(process.getuid?.() ?? '');
  }
}

/**
 * Returns the number of open file descriptors and their limit on Linux. Returns null on other systems, where this would
 * require starting a program.
 */
function countOpenFiles(): { readonly open: number; readonly max: number } | null {
  try {
    const max = /^Max open files\s+(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1];
    return max === undefined ? null : { open: readdirSync('/proc/self/fd').length, max: Number(max) };
  } catch {
    return null;
  }
}

/** Formats a time like Java's Date.toString, for example `Sat Nov 21 00:56:05 UTC 2026`. */
function formatDate(wallMs: number): string {
  const date = new Date(wallMs);
  const [day, month, dayOfMonth, year, time] = date.toString().split(' ');
  const zone = new Intl.DateTimeFormat('en-US', { timeZoneName: 'short' }).formatToParts(date);
  const name = zone.find((part) => part.type === 'timeZoneName')?.value ?? 'UTC';
  return `${day} ${month} ${dayOfMonth} ${time} ${name} ${year}`;
}
