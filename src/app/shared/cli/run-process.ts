/** Runs a CLI command as the main program, and then ends the process with the command's exit code. */

import { setMaxListeners } from 'node:events';
import { clearRunAsNodeEnv } from '#platform/processes/run-as-node.ts';
import { monitorStdoutWriteErrors } from '../node/standard-output.ts';
import { maskPasswordsInStream } from './mask-arguments.ts';
import { flushOutput } from './output-gate.ts';
import { detectUnreadableConsole } from './unreadable-console.ts';
import { protectStdoutFromPowerShell } from './windows-pipes.ts';

/** Each request in flight listens to its command's abort signal. By default, Node warns about a leak above 10. */
const MAX_SIGNAL_LISTENERS = 1_000;

/**
 * @param run Receives the arguments and returns the exit code. If it throws, the process ends with an unhandled
 *   rejection.
 */
export function runCliAndExit(run: (argv: readonly string[]) => Promise<number>): void {
  clearRunAsNodeEnv();
  setMaxListeners(MAX_SIGNAL_LISTENERS);
  const argv = process.argv.slice(2);
  const finish = monitorStdoutWriteErrors();
  protectStdoutFromPowerShell();
  maskPasswordsInStream(process.stderr, argv);
  const explainFailure = detectUnreadableConsole();
  // If the event loop drains before the command ends, the process must not report success.
  process.exitCode = 1;
  void run(argv).then(async (exitCode) => {
    if (exitCode !== 0) explainFailure();
    // Flush standard output, and then exit explicitly. Otherwise open handles could keep the process alive after the
    // command has finished.
    await flushOutput(process.stdout);
    process.exit(await finish(exitCode));
  });
}
