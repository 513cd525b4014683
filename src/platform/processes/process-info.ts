/**
 * Looks up the start time and the command line of a process. The operating system reuses process ids. So code that has
 * stored a process id uses these two values to check that the id still refers to the same process.
 */

import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { locateWindowsSystemProgram } from './windows-command.ts';

export interface ProcessInfo {
  /**
   * The start time of the process, as a string that is only meant for comparison. It stays the same for the life of the
   * process, even across exec. Another process with the same id has a different value.
   */
  readonly started: string;
  /** The command line, including the arguments. */
  readonly command: string;
  /** Whether the process has received SIGSTOP and no SIGCONT since. */
  readonly paused: boolean;
}

/** Thrown if the query for a process fails. This error does not mean that the process has exited. */
export class ProcessQueryError extends Error {
  override readonly name = 'ProcessQueryError';
}

/**
 * The timeout for `ps` and PowerShell. It is long because the first start of PowerShell after a boot can take many
 * seconds.
 */
const QUERY_TIMEOUT_MS = 15_000;
/** Matches a line of `ps` output with the state, the start time and the command. */
const PS_LINE = /^\s*(\S+)\s+(\S+\s+\S+\s+\d+\s+[\d:]+\s+\d+)\s+(\S[^]*)$/;

/**
 * Queries the operating system for a process.
 *
 * @param platform The value of `process.platform`.
 * @returns Null if there is no such process, or if it is a zombie.
 * @throws ProcessQueryError if the process exists but cannot be inspected.
 */
export async function queryProcessInfo(pid: number, platform: string = process.platform): Promise<ProcessInfo | null> {
  // Reject ids below 2. `kill` treats 0 and negative ids as process groups.
  if (!Number.isSafeInteger(pid) || pid < 2) return null;
  if (platform === 'linux') return queryProcFs(pid);
  if (!processExists(pid)) return null;
  return platform === 'win32' ? queryPowerShell(pid) : queryPs(pid);
}

/** Returns whether any process has this id. Unlike `queryProcessInfo`, it starts no program, so it can be polled. */
export function processExists(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return getSystemErrorCode(error) === 'EPERM';
  }
}

async function queryProcFs(pid: number): Promise<ProcessInfo | null> {
  try {
    const [boot, stat, commandLine] = await Promise.all([
      readFile('/proc/sys/kernel/random/boot_id', 'utf8'),
      readFile(`/proc/${pid}/stat`, 'utf8'),
      readFile(`/proc/${pid}/cmdline`, 'utf8'),
    ]);
    // See proc(5). The name in parentheses may contain any character. The state is the first field after it, and
    // starttime is the 20th.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [state = ''] = fields;
    const ticks = fields[19];
    if (ticks === undefined || /^[ZXx]/.test(state)) return null;
    return {
      started: `${boot.trim()} ${ticks}`,
      command: commandLine.replaceAll('\0', ' ').trimEnd(),
      paused: /^[Tt]/.test(state),
    };
  } catch {
    return null;
  }
}

async function queryPs(pid: number): Promise<ProcessInfo | null> {
  // LC_TIME=C makes ps print dates in English. LC_CTYPE must be UTF-8, because in the C locale ps escapes all non-ASCII
  // characters. The time zone is fixed, because the system's can change while the process runs.
  const env = {
    TZ: 'UTC0',
    LC_ALL: '',
    LC_TIME: 'C',
    LC_CTYPE: process.platform === 'darwin' ? 'en_US.UTF-8' : 'C.UTF-8',
  };
  const output = await readOutput('ps', ['-ww', '-o', 'stat=,lstart=,command=', '-p', String(pid)], env);
  const [, state = '', started, command] = PS_LINE.exec(output) ?? [];
  if (started === undefined || command === undefined) return confirmEnded(pid, 'ps');
  if (state.startsWith('Z')) return null;
  return { started: `${started.replace(/\s+/g, ' ')} UTC`, command: command.trimEnd(), paused: state.startsWith('T') };
}

/**
 * Returns a PowerShell script that prints the start time and the command line of a process. The command line is printed
 * as numbers (UTF-16 code units), because PowerShell would convert text to the console's code page. The script also
 * works in PowerShell's Constrained Language mode, which managed computers use.
 */
export const createPowerShellProcessQuery = (pid: number): string =>
  `$p = Get-CimInstance Win32_Process -Filter 'ProcessId=${pid}'; ` +
  `if ($p) { $p.CreationDate.ToFileTimeUtc(); [int[]][char[]]$p.CommandLine -join ',' }`;

async function queryPowerShell(pid: number): Promise<ProcessInfo | null> {
  const program = locateWindowsSystemProgram('WindowsPowerShell\\v1.0\\powershell.exe', process.env);
  const output = await readOutput(program, [
    '-NoProfile',
    '-NonInteractive',
    '-Command',
    createPowerShellProcessQuery(pid),
  ]);
  const [, started, units] = /^(\d+)\r?\n([\d,]*)\s*$/.exec(output.replace(/^\uFEFF/, '')) ?? [];
  if (started === undefined) return confirmEnded(pid, 'PowerShell');
  const command = (units?.match(/\d+/g) ?? []).map((unit) => String.fromCharCode(Number(unit))).join('');
  return { started, command, paused: false };
}

function confirmEnded(pid: number, program: string): null {
  if (processExists(pid)) throw new ProcessQueryError(`${program} returned no information about process ${pid}`);
  return null;
}

/** Runs a program and returns its standard output, or an empty string if it fails or times out. */
async function readOutput(command: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<string> {
  const options = { env: { ...process.env, ...env }, timeout: QUERY_TIMEOUT_MS, windowsHide: true };
  return new Promise<string>((resolve) => {
    // If a system policy blocks the program, execFile throws instead of calling its callback. The `catch` below handles
    // that case.
    execFile(command, args, options, (error, stdout) => resolve(error === null ? stdout : ''));
  }).catch(() => '');
}
