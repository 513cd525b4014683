/**
 * What process a number means now. Numbers are given anew: whoever wrote one down has to be able to tell whether it
 * still means the same process. In: a number. Out: when it was started and by what command; null for none.
 */

import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { systemCode } from '../../core/base/thrown.ts';
import { locateSystemProgram } from './windows-command.ts';

export interface ProcessFacts {
  /** The same for the whole life of a process, also across exec, and never the same for another of this number. */
  readonly started: string;
  /** With its arguments. */
  readonly command: string;
  /** SIGSTOP has come and SIGCONT has not. */
  readonly paused: boolean;
}

/** The system did not say whether a process exists. This never means that the process has ended. */
export class ProcessQueryError extends Error {
  override readonly name = 'ProcessQueryError';
}

/** The first start of PowerShell after a boot can take many seconds. */
const ASK_WITHIN_MS = 15_000;
/** stat, the time of the start, the command. */
const PS_LINE = /^\s*(\S+)\s+(\S+\s+\S+\s+\d+\s+[\d:]+\s+\d+)\s+(\S[^]*)$/;

/**
 * Asks the system.
 *
 * @param platform process.platform
 * @returns null if there is no such process, or if it has ended and its parent has not collected it yet
 * @throws ProcessQueryError
 */
export async function processFacts(pid: number, platform: string = process.platform): Promise<ProcessFacts | null> {
  // 0 and below are whole groups to the system.
  if (!Number.isSafeInteger(pid) || pid < 2) return null;
  if (platform === 'linux') return fromProc(pid);
  if (!processExists(pid)) return null;
  return platform === 'win32' ? fromPowerShell(pid) : fromPs(pid);
}

/** Whether any process has this id. Unlike `processFacts`, it starts no program, so it can be polled. */
export function processExists(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return systemCode(error) === 'EPERM';
  }
}

async function fromProc(pid: number): Promise<ProcessFacts | null> {
  try {
    const [boot, stat, line] = await Promise.all([
      readFile('/proc/sys/kernel/random/boot_id', 'utf8'),
      readFile(`/proc/${pid}/stat`, 'utf8'),
      readFile(`/proc/${pid}/cmdline`, 'utf8'),
    ]);
    // proc(5): the name in parentheses may hold anything; state is the field behind it, starttime the 20th from there.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [state = ''] = fields;
    const ticks = fields[19];
    if (ticks === undefined || /^[ZXx]/.test(state)) return null;
    return {
      started: `${boot.trim()} ${ticks}`,
      command: line.replaceAll('\0', ' ').trimEnd(),
      paused: /^[Tt]/.test(state),
    };
  } catch {
    return null;
  }
}

async function fromPs(pid: number): Promise<ProcessFacts | null> {
  // Dates must be in English, but in the plain C locale ps escapes every character that is not ASCII.
  const env = { LC_ALL: '', LC_TIME: 'C', LC_CTYPE: process.platform === 'darwin' ? 'en_US.UTF-8' : 'C.UTF-8' };
  const output = await readOutput('ps', ['-ww', '-o', 'stat=,lstart=,command=', '-p', String(pid)], env);
  const [, state = '', started, command] = PS_LINE.exec(output) ?? [];
  if (started === undefined || command === undefined) return confirmEnded(pid, 'ps');
  if (state.startsWith('Z')) return null;
  return { started: started.replace(/\s+/g, ' '), command: command.trimEnd(), paused: state.startsWith('T') };
}

/**
 * Prints the command line as UTF-16 code units, because PowerShell encodes text in the console's code page. It uses
 * only what the constrained language mode of managed computers allows.
 */
export const createPowerShellQuery = (pid: number): string =>
  `$p = Get-CimInstance Win32_Process -Filter 'ProcessId=${pid}'; ` +
  `if ($p) { $p.CreationDate.ToFileTimeUtc(); [int[]][char[]]$p.CommandLine -join ',' }`;

async function fromPowerShell(pid: number): Promise<ProcessFacts | null> {
  const program = locateSystemProgram('WindowsPowerShell\\v1.0\\powershell.exe', process.env);
  const output = await readOutput(program, ['-NoProfile', '-NonInteractive', '-Command', createPowerShellQuery(pid)]);
  const [, started, units] = /^(\d+)\r?\n([\d,]*)\s*$/.exec(output.replace(/^\uFEFF/, '')) ?? [];
  if (started === undefined) return confirmEnded(pid, 'PowerShell');
  const command = (units?.match(/\d+/g) ?? []).map((unit) => String.fromCharCode(Number(unit))).join('');
  return { started, command, paused: false };
}

function confirmEnded(pid: number, program: string): null {
  if (processExists(pid)) throw new ProcessQueryError(`${program} gave no information about process ${pid}`);
  return null;
}

/** @returns an empty string if the program fails or times out */
async function readOutput(command: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<string> {
  const options = { env: { ...process.env, ...env }, timeout: ASK_WITHIN_MS, windowsHide: true };
  return new Promise<string>((resolve) => {
    // When a policy blocks the program, execFile throws instead of calling back.
    execFile(command, args, options, (error, stdout) => resolve(error === null ? stdout : ''));
  }).catch(() => '');
}
