/**
 * Ensures that the processes and temporary directories of a test are removed, even if the test process is killed.
 *
 * A small guard process reads a pipe from the test process. When the pipe closes for any reason, the guard kills the
 * registered processes (SIGKILL also ends a stopped one) and removes the directories. On a normal exit, an exit hook
 * does the same sooner.
 */

import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const GUARD_SCRIPT = `
const { rmSync } = require('node:fs')
for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => {})
const pids = new Set(), dirs = new Set()
let rest = ''
process.stdin.on('data', (chunk) => {
  const lines = (rest + chunk).split('\\n')
  rest = lines.pop()
  for (const line of lines) {
    const [verb, kind, value] = JSON.parse(line)
    const set = kind === 'pid' ? pids : dirs
    if (verb === 'add') set.add(value); else set.delete(value)
  }
})
const finish = () => {
  for (const pid of pids) { try { process.kill(pid, 'SIGKILL') } catch {} }
  setTimeout(() => {
    for (const dir of dirs) rmSync(dir, { recursive: true, force: true, maxRetries: 5 })
    process.exit(0)
  }, pids.size > 0 ? 200 : 0)
}
process.stdin.on('end', finish)
process.stdin.on('error', finish)
`;

const pids = new Set<number>();
const directories = new Set<string>();
let guard: ChildProcess | undefined;

/** Creates a temporary directory that is removed at the latest when this process exits. */
export function createTemporaryDirectory(prefix = 'zooscope-test-'): string {
  // The system's path contains a symbolic link on macOS, and may contain a short name such as RUNNER~1 on Windows.
  const directory = mkdtempSync(join(realpathSync.native(tmpdir()), prefix));
  directories.add(directory);
  notifyGuard('add', 'dir', directory);
  return directory;
}

/** Immediately removes a directory that `createTemporaryDirectory` created. */
export function removeTemporaryDirectory(directory: string): void {
  rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  directories.delete(directory);
  notifyGuard('remove', 'dir', directory);
}

/** Ensures that the child process is killed when this process exits. */
export function killChildOnExit(child: ChildProcess): void {
  const pid = child.pid;
  if (pid === undefined) return;
  pids.add(pid);
  notifyGuard('add', 'pid', pid);
  child.once('exit', () => {
    pids.delete(pid);
    notifyGuard('remove', 'pid', pid);
  });
}

/**
 * Ensures that a process that is not a child of this one is killed when this process exits.
 *
 * @returns A function that unregisters the process. Call it after the process has exited.
 */
export function killPidOnExit(pid: number): () => void {
  pids.add(pid);
  notifyGuard('add', 'pid', pid);
  return () => {
    pids.delete(pid);
    notifyGuard('remove', 'pid', pid);
  };
}

function notifyGuard(verb: 'add' | 'remove', kind: 'pid' | 'dir', value: number | string): void {
  guard ??= startGuard();
  guard.stdin?.write(`${JSON.stringify([verb, kind, value])}\n`);
}

function startGuard(): ChildProcess {
  // Start the guard process detached. Otherwise Ctrl-C in the test run would also end the guard before it has cleaned
  // up.
  const child = spawn(process.execPath, ['-e', GUARD_SCRIPT], { stdio: ['pipe', 'ignore', 'ignore'], detached: true });
  child.unref();
  child.stdin?.on('error', () => {});
  const pipe = child.stdin as unknown as { unref?: () => void } | null;
  pipe?.unref?.();
  process.once('exit', killAllNow);
  return child;
}

function killAllNow(): void {
  for (const pid of pids) {
    try {
      process.kill(pid, 'SIGKILL');
    } catch {
      // The process has already exited.
    }
  }
  for (const directory of directories) rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
}
