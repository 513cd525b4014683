/** The small clients of a sample tree as a process: `zooscope demo`, which ends when its standard input does. */

import { spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import type { SampleClients } from '../service/ports.ts';

/** Longer than they take to say goodbye to servers that are gone. */
const STOP_WITHIN_MS = 4_000;
/** The window that waited for the same servers has the processors first. */
const START_AFTER_MS = 600;

/**
 * Starts them in a moment.
 *
 * @param cliEntry the built `zooscope` command
 * @param env what makes this program a plain Node, where it is Electron
 */
export function startSampleClients(
  cliEntry: string,
  env: Readonly<Record<string, string>>,
  connectString: string,
): SampleClients {
  let started: SampleClients | undefined;
  const timer = setTimeout(() => (started = spawnClients(cliEntry, env, connectString)), START_AFTER_MS).unref();
  return {
    async stop() {
      clearTimeout(timer);
      await started?.stop();
    },
  };
}

function spawnClients(cliEntry: string, env: Readonly<Record<string, string>>, connectString: string): SampleClients {
  const child = spawn(process.execPath, [cliEntry, 'demo', '--exit-with-parent', connectString], {
    env: { ...process.env, ...env },
    stdio: ['pipe', 'ignore', 'ignore'],
    windowsHide: true,
  });
  const gone = new Promise<void>((resolve) => child.once('exit', () => resolve()).once('error', () => resolve()));
  child.stdin.on('error', () => undefined);
  // The app does not wait for them at its end, which is theirs.
  child.unref();
  (child.stdin as Socket).unref();
  return {
    async stop() {
      // No signal: on Windows that would be a kill, and what they hold would stay for as long as a session lasts.
      child.stdin.end();
      const timer = setTimeout(() => child.kill('SIGKILL'), STOP_WITHIN_MS);
      child.ref();
      await gone;
      clearTimeout(timer);
    },
  };
}
