/** Runs the demo clients of `zooscope demo`. They all run in this process, each with its own session. */

import { znodeExists } from '#core/client/znode-existence.ts';
import { CancelledError, UsageError } from '#core/model/errors.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { checkIfEnsembleIsProduction } from '#app/connections/cli/access/production-warning.ts';
import { startPrintingWaitStatus } from '#app/connections/cli/access/wait-reporter.ts';
import { createDemoClientDeps, runDemoClients } from '../../node/sample-clients.ts';
import type { DemoClientDeps } from '../../service/demo/client-loop.ts';
import { DEMO_QUEUE, DEMO_RATE_LIMIT_SETTING, DEMO_PARTICIPANTS } from '../../service/demo/fixtures.ts';
import { deleteDemoPlaceholderZnodes } from '../../service/demo/participant.ts';
import type { DemoCommand } from './command.ts';

const PRODUCTION_ADVICE = 'The demo changes znodes. To stop it, press Ctrl-C';

export interface RunDemoOptions {
  readonly command: DemoCommand;
  readonly dataDirectory: string;
  readonly stderr: (text: string) => void;
  readonly signal: AbortSignal;
}

/**
 * Runs the demo until the signal is aborted, and returns the exit code.
 *
 * @throws UsageError with code BadConnectString if the chroot does not exist.
 */
export async function runDemoCommand({
  command: { connect, exitWithParent },
  dataDirectory,
  stderr,
  signal,
}: RunDemoOptions): Promise<number> {
  (await checkIfEnsembleIsProduction(dataDirectory, { connect, advice: PRODUCTION_ADVICE }, stderr)).warn();
  const end = createCancelSource(signal);
  const stop = (): void => end.cancel();
  if (exitWithParent) process.stdin.on('end', stop).on('close', stop).on('error', stop).resume();
  const deps = createDemoClientDeps(connect, end.signal);
  try {
    await prepareDemoTree(deps, connect, stderr);
  } catch (error) {
    if (error instanceof CancelledError) return 0;
    throw error;
  }
  stderr(
    `Sample clients are running against ${connect}. To stop them, press Ctrl-C. They use the znodes ${[...new Set(DEMO_PARTICIPANTS.map(({ folder }) => folder)), DEMO_QUEUE.folder, DEMO_RATE_LIMIT_SETTING.path].join(', ')}.\n`,
  );
  await runDemoClients(deps);
  return 0;
}

/**
 * Waits until the client is connected, and prints any connection failures in the meantime. Then deletes the sample
 * tree's placeholder znodes, because the demo clients will create real znodes in their place.
 */
async function prepareDemoTree(
  { openClient, clock, signal }: DemoClientDeps,
  connect: string,
  stderr: (text: string) => void,
): Promise<void> {
  const client = openClient();
  client.stateChanges.on(({ state, reason }) => {
    if (state === 'connecting' && reason !== null) stderr(`${reason}; retrying\n`);
  });
  const stopReporting = startPrintingWaitStatus(
    client,
    () => null,
    clock,
    (line) => stderr(`${line}\n`),
  );
  try {
    await client.ready({ signal });
    if (!(await znodeExists(client, '/', { signal })))
      throw new UsageError(
        'BadConnectString',
        `the chroot znode ${client.chroot} of ${connect} does not exist. Create it first`,
      );
    await deleteDemoPlaceholderZnodes(client, DEMO_PARTICIPANTS);
  } finally {
    stopReporting();
    await client.close();
  }
}
