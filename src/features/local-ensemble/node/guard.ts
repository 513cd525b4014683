/**
 * Starts the guard, a second process that stops the servers if this process is killed or crashes. Every registered
 * server is stopped within a few seconds after this process exits, whatever the cause. The guard also locks the
 * servers' directory while any of them may be running, so that no other servers start on the same files.
 */

import { spawn, type ChildProcess } from 'node:child_process';
import { CLEANUP_PROCESS_READY_MESSAGE } from './guard-main.ts';

export interface GuardProcessCommandLine {
  /** The executable that runs JavaScript, normally `process.execPath`. */
  readonly command: string;
  /**
   * The arguments that make `command` call `runOrphanCleanupProcess`. The servers' directory and the process ids of the running
   * servers are appended to them.
   */
  readonly args: readonly string[];
  /** Additional environment variables. If `command` is Electron, they make it run as plain Node.js. */
  readonly env?: Readonly<Record<string, string>>;
}

export interface ServerProcessGuard {
  /**
   * Resolves to true if no other process runs servers in the directory. If servers from an earlier run are still
   * stopping, the promise waits for them to exit first.
   */
  readonly alone: Promise<boolean>;
  add(pid: number): void;
  /** Unregisters a process. Call this when the process has exited, because its id may be reused by another program. */
  remove(pid: number): void;
  /**
   * Tells the guard process to exit, and waits until it has exited. Before it exits, the guard process stops all
   * servers that are still registered.
   */
  release(): Promise<void>;
}

/** The maximum number of times that the guard process is started. It is started again whenever it has been killed. */
const MAX_GUARD_STARTS = 5;

/**
 * Starts a guard process for the servers in a directory.
 *
 * @param onLost Called if the guard process has died and could not be restarted.
 */
export function startProcessGuard(
  command: GuardProcessCommandLine,
  directory: string,
  onLost: () => void,
): ServerProcessGuard {
  const guard = new Guard(command, directory, onLost);
  guard.start();
  return guard;
}

/**
 * Returns a shell script that collects the process IDs until its input ends, and only then runs the guard. If the guard
 * cannot run, for example because the app has been uninstalled, the script signals the processes itself.
 *
 * @param argumentCount The number of arguments before the initial process IDs.
 */
function buildDormantGuardScript(argumentCount: number): string {
  const guard = Array.from({ length: argumentCount + 1 }, (_, index) => `"\${${index}}"`).join(' ');
  return `trap '' TERM INT HUP
pids=$(shift ${argumentCount}; echo "$@")
while read -r verb pid; do
  others=
  for each in $pids; do [ "$each" = "$pid" ] || others="$others $each"; done
  if [ "$verb" = add ]; then pids="$others $pid"; else pids=$others; fi
done
[ -z "$pids" ] || ${guard} $pids || { kill -TERM $pids; kill -CONT $pids; }`;
}

/**
 * Starts a guard that waits in a shell, which needs about 20 MB less than Node. It locks the directory only while it
 * stops the servers. Windows has no such shell, and gets an ordinary guard.
 */
export function startDormantProcessGuard(
  guard: GuardProcessCommandLine,
  directory: string,
  onLost: () => void,
): Omit<ServerProcessGuard, 'alone'> {
  if (process.platform === 'win32') return startProcessGuard(guard, directory, onLost);
  const args = ['-c', buildDormantGuardScript(guard.args.length + 1), guard.command, ...guard.args];
  return startProcessGuard({ ...guard, command: '/bin/sh', args }, directory, onLost);
}

class Guard implements ServerProcessGuard {
  readonly alone: Promise<boolean>;
  readonly #command: GuardProcessCommandLine;
  readonly #directory: string;
  readonly #onLost: () => void;
  readonly #pids = new Set<number>();
  #child: ChildProcess | null = null;
  #starts = 0;
  #released = false;
  #resolveHasLock: (alone: boolean) => void = () => undefined;

  constructor(command: GuardProcessCommandLine, directory: string, onLost: () => void) {
    this.#command = command;
    this.#directory = directory;
    this.#onLost = onLost;
    this.alone = new Promise((resolve) => {
      this.#resolveHasLock = resolve;
    });
  }

  start(): void {
    this.#starts++;
    const { command, args, env } = this.#command;
    // The guard process is detached so that it outlives this process. Otherwise a signal to this process group would
    // end it too, and on Windows so would the exit of this process. The process ids of the running servers are passed
    // as arguments, so that a restarted guard knows them immediately.
    const child = spawn(command, [...args, this.#directory, ...[...this.#pids].map(String)], {
      env: { ...process.env, ...env },
      stdio: ['pipe', 'pipe', 'ignore'],
      windowsHide: true,
      detached: true,
    });
    this.#child = child;
    let output = '';
    child.stdout?.setEncoding('utf8').on('data', (text: string) => {
      output += text;
      if (output.includes('\n')) this.#resolveHasLock(output.startsWith(CLEANUP_PROCESS_READY_MESSAGE));
    });
    child.stdin?.on('error', () => undefined);
    let hasExited = false;
    const handleExit = (): void => {
      if (hasExited) return;
      hasExited = true;
      this.#onExit();
    };
    child.once('error', handleExit).once('close', handleExit);
  }

  add(pid: number): void {
    this.#pids.add(pid);
    this.#writeLine(`add ${pid}`);
  }

  remove(pid: number): void {
    this.#pids.delete(pid);
    this.#writeLine(`remove ${pid}`);
  }

  async release(): Promise<void> {
    this.#released = true;
    const child = this.#child;
    if (child === null) return;
    const exited = new Promise<void>((resolve) => child.once('close', () => resolve()).once('error', () => resolve()));
    child.stdin?.end();
    await exited;
  }

  /** Sends a line to the guard. The line enters the pipe immediately, even if the guard has not started reading yet. */
  #writeLine(line: string): void {
    this.#child?.stdin?.write(`${line}\n`);
  }

  #onExit(): void {
    this.#child = null;
    this.#resolveHasLock(false);
    if (this.#released) return;
    if (this.#starts < MAX_GUARD_STARTS) this.start();
    else this.#onLost();
  }
}
