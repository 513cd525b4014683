/**
 * Runs the demo clients that use a local ensemble's sample znodes. They run in a `zooscope demo` child process, which
 * exits when its standard input closes.
 */

import { spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import type { SampleClientsProcess } from '../service/ports.ts';

/**
 * How long to wait for the demo process to exit before killing it. It exceeds the time that the demo allows for closing
 * its sessions.
 */
const STOP_TIMEOUT_MS = 4_000;
/**
 * The delay before the demo clients start. It leaves the CPU to the app's window, which is connecting to the new
 * servers at the same time.
 */
const START_DELAY_MS = 600;

/**
 * Starts the demo clients after a short delay.
 *
 * @param cliEntry The path of the built `zooscope` script.
 * @param env The variables that make Electron run as plain Node.
 */
export function startSampleClients(
  cliEntry: string,
  env: Readonly<Record<string, string>>,
  connectString: string,
): SampleClientsProcess {
  let started: SampleClientsProcess | undefined;
  const timer = setTimeout(() => (started = spawnClients(cliEntry, env, connectString)), START_DELAY_MS).unref();
  return {
    async stop() {
      clearTimeout(timer);
      await started?.stop();
    },
  };
}

function spawnClients(
  cliEntry: string,
  env: Readonly<Record<string, string>>,
  connectString: string,
): SampleClientsProcess {
  const child = spawn(process.execPath, [cliEntry, 'demo', '--exit-with-parent', connectString], {
    env: { ...process.env, ...env },
    stdio: ['pipe', 'ignore', 'ignore'],
    windowsHide: true,
  });
  const exited = new Promise<void>((resolve) => child.once('exit', () => resolve()).once('error', () => resolve()));
  child.stdin.on('error', () => undefined);
  // The child must not keep the app alive. It exits by itself when the app does.
  child.unref();
  (child.stdin as Socket).unref();
  return {
    async stop() {
      // Close standard input instead of sending a signal. On Windows a signal kills the process, and its ephemeral
      // znodes would remain until the sessions expire.
      child.stdin.end();
      const timer = setTimeout(() => child.kill('SIGKILL'), STOP_TIMEOUT_MS);
      child.ref();
      await exited;
      clearTimeout(timer);
    },
  };
}
