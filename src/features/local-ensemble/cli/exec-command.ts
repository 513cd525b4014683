/**
 * Implements `zooscope ensemble --exec`, which runs a user's command, such as a test suite, against the ensemble that
 * was started for it.
 */

import { startUserCommand } from '#platform/processes/user-command.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { getExitCodeForSignal } from '#app/shared/node/exit-codes.ts';
import { pickLoginVariables } from './logins.ts';

/** The environment variable that passes the connect string to the command. */
const CONNECT_VARIABLE = 'ZOOKEEPER_CONNECT';
/** The exit code that shells use for "command not found". */
const EXIT_NOT_FOUND = 127;

/**
 * Runs a shell command line that inherits this process's standard streams.
 *
 * @param env The environment with which Zooscope was started.
 * @returns The command's exit code, as a shell would report it.
 */
export async function runShellCommandWithConnectString(
  commandLine: string,
  connectString: string,
  env: EnvironmentVariables,
): Promise<number> {
  const { tree, ended } = startUserCommand(commandLine, {
    output: 'terminal',
    env: { ...pickLoginVariables(env), [CONNECT_VARIABLE]: connectString },
  });
  // SIGINT needs no forwarding, because the terminal sends it to the command too.
  const forward = (signal: NodeJS.Signals): void => tree.kill(signal);
  process.on('SIGTERM', forward).on('SIGHUP', forward);
  const outcome = await ended;
  process.off('SIGTERM', forward).off('SIGHUP', forward);
  if (outcome.kind === 'notStarted') return EXIT_NOT_FOUND;
  return outcome.kind === 'killed' ? getExitCodeForSignal(outcome.signal) : outcome.code;
}
