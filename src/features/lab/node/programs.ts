/** The programs that a script of the lab starts: without a shell, each in a process group of its own. */

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { UsageError } from '../../../core/model/errors.ts';
import type { Program, StartProgram } from '../service/stage-ports.ts';
import { killChild, planSpawn } from '../../../platform/processes/windows-command.ts';

const SIGNALS = { kill: ['SIGKILL'], stop: ['SIGTERM', 'SIGCONT'], pause: ['SIGSTOP'], resume: ['SIGCONT'] } as const;
const ON_WINDOWS = process.platform === 'win32';
/** For the last lines of one that has ended, whose children may keep its output open. */
const LAST_LINES_MS = 500;

function send(child: ChildProcess, what: keyof typeof SIGNALS): void {
  // The script's step has already refused to pause or resume a program on Windows.
  if (ON_WINDOWS) return killChild(child, 'SIGKILL');
  try {
    for (const signal of SIGNALS[what]) process.kill(-(child.pid as number), signal);
  } catch {
    // It has ended in this moment.
  }
}

/** @param cwd where they run @param guard told of each process, and of its end */
export function programStarter(
  cwd: string,
  guard: { add(pid: number): void; remove(pid: number): void },
): StartProgram {
  return async (argv, connectString, onLine): Promise<Program> => {
    const [command = '', ...args] = argv.map((word) =>
      word.replace(/\$ZOOKEEPER_CONNECT\b|\$\{ZOOKEEPER_CONNECT\}/g, connectString),
    );
    if (command === '') throw new UsageError('LabStepFailed', 'the program has no name');
    const env = { ...process.env, ZOOKEEPER_CONNECT: connectString };
    const plan = planSpawn(command, args, { platform: process.platform, cwd, env });
    const child = spawn(plan.command, plan.args, {
      ...plan.options,
      cwd,
      detached: !ON_WINDOWS,
      windowsHide: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    await once(child, 'spawn').catch(({ code }: NodeJS.ErrnoException) => {
      throw new UsageError(
        'LabStepFailed',
        `${command} cannot be started in ${cwd}: ${code === 'ENOENT' ? 'there is no such program' : String(code)}`,
      );
    });
    const pid = child.pid as number;
    guard.add(pid);
    for (const input of [child.stdout, child.stderr]) createInterface({ input }).on('line', onLine);
    let gone = false;
    const program = {
      exit: null as Program['exit'],
      signal: (what: keyof typeof SIGNALS) => (gone ? undefined : send(child, what)),
    };
    child.once('exit', (code, signal) => {
      guard.remove(pid);
      setTimeout(() => (program.exit = code ?? signal), LAST_LINES_MS).unref();
    });
    child.once('close', (code, signal) => {
      if (!ON_WINDOWS) send(child, 'kill');
      gone = true;
      program.exit = code ?? signal;
    });
    return program;
  };
}
