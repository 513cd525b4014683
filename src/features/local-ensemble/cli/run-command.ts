/** `zooscope ensemble --exec`: somebody's own command, such as their tests, on the ensemble that was started for it. */

import { spawn } from 'node:child_process';
import { killChild } from '../../../platform/processes/windows-command.ts';
import { signalExitCode } from '../../../app/node/exit-codes.ts';

/** Where the command finds the ensemble. */
const CONNECT_VARIABLE = 'ZOOKEEPER_CONNECT';
/** What a shell gives when there is no such command. */
const EXIT_NOT_FOUND = 127;

/**
 * Runs a line of the shell, whose input and output are ours.
 *
 * @returns its exit code, as a shell would give it
 */
export function runCommand(line: string, connectString: string): Promise<number> {
  return new Promise((resolve) => {
    const child = spawn(line, {
      shell: true,
      stdio: 'inherit',
      env: { ...process.env, [CONNECT_VARIABLE]: connectString },
    });
    // A terminal tells SIGINT to the command as well; these two come to this process alone.
    const passed = (['SIGTERM', 'SIGHUP'] as const).map((name) => [name, (): void => killChild(child, name)] as const);
    for (const [name, pass] of passed) process.on(name, pass);
    const end = (code: number): void => {
      for (const [name, pass] of passed) process.off(name, pass);
      resolve(code);
    };
    child.once('error', () => end(EXIT_NOT_FOUND));
    child.once('exit', (code, signal) => end(signal === null ? (code ?? EXIT_NOT_FOUND) : signalExitCode(signal)));
  });
}
