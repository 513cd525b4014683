/** Runs the demo clients of `zooscope demo`. They all run in this process, each with its own session. */

import { silentLogger } from '../../../../core/base/logger.ts';
import { onCancel } from '../../../../core/base/signal.ts';
import { connectZooKeeper } from '../../../../core/client/connect-zookeeper.ts';
import { znodeExists } from '../../../../core/client/znode-existence.ts';
import { createPlainTcpAccessSettings } from '../../../../app/contract/access.ts';
import { CancelledError, UsageError } from '../../../../core/model/errors.ts';
import { nodeJsClock } from '../../../../platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '../../../../platform/runtime/node-random.ts';
import { installNodeUtf8Codec } from '../../../../platform/runtime/node-text.ts';
import { createNodeJsRouteFactory } from '../../../../platform/routes/node-route.ts';
import { createCancelSource } from '../../../../core/tasks/cancel.ts';
import { startPrintingWaitStatus } from '../../../../app/cli/access/wait-reporter.ts';
import { DEMO_QUEUE, DEMO_RATE_LIMIT_SETTING, DEMO_PARTICIPANTS } from './fixtures.ts';
import type { DemoCommand } from './command.ts';
import { dequeueDemoJob, enqueueDemoJob, updateDemoSetting } from './tasks.ts';
import { runDemoClient, type DemoClientDeps } from './client-loop.ts';
import { runDemoParticipantCycle, deleteDemoPlaceholderZnodes } from './participant.ts';

export interface RunDemoOptions {
  readonly command: DemoCommand;
  readonly stderr: (text: string) => void;
  readonly signal: AbortSignal;
}

/**
 * The session timeout is long enough to survive a leader election. It is also short enough that the znodes of a killed
 * client disappear soon.
 */
const SESSION_TIMEOUT_MS = 15_000;
/** The time allowed for closing the sessions. It is limited because the servers may already be gone. */
const CLOSE_TIMEOUT_MS = 2_000;

/**
 * Runs the demo until the signal is aborted, and returns the exit code.
 *
 * @throws UsageError with code BadConnectString if the chroot does not exist.
 */
export async function runDemoCommand({
  command: { connect, exitWithParent },
  stderr,
  signal,
}: RunDemoOptions): Promise<number> {
  installNodeUtf8Codec();
  const end = createCancelSource(signal);
  const stop = (): void => end.cancel();
  if (exitWithParent) process.stdin.on('end', stop).on('close', stop).on('error', stop).resume();
  const { transport } = createNodeJsRouteFactory({ random: cryptoRandomGenerator })({
    name: connect,
    access: createPlainTcpAccessSettings(),
    secrets: {},
  });
  const deps: DemoClientDeps = {
    openClient: () =>
      connectZooKeeper({
        connectString: connect,
        sessionTimeoutMs: SESSION_TIMEOUT_MS,
        transport,
        clock: nodeJsClock,
        random: cryptoRandomGenerator,
        logger: silentLogger,
      }),
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    signal: end.signal,
  };
  try {
    await prepareDemoTree(deps, connect, stderr);
  } catch (error) {
    if (error instanceof CancelledError) return 0;
    throw error;
  }
  stderr(
    `Sample clients are running against ${connect}. To stop them, press Ctrl-C. They use the znodes ${[...new Set(DEMO_PARTICIPANTS.map(({ folder }) => folder)), DEMO_QUEUE.folder, DEMO_RATE_LIMIT_SETTING.path].join(', ')}.\n`,
  );
  const clientRuns = [
    ...DEMO_PARTICIPANTS.map((participant) =>
      runDemoClient(deps, (context) => runDemoParticipantCycle(context, participant)),
    ),
    ...[updateDemoSetting, enqueueDemoJob, dequeueDemoJob].map((task) => runDemoClient(deps, task)),
  ];
  const closeTimeout = new Promise<void>((resolve) =>
    onCancel(end.signal, () => setTimeout(resolve, CLOSE_TIMEOUT_MS)),
  );
  await Promise.race([Promise.all(clientRuns), closeTimeout]);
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
