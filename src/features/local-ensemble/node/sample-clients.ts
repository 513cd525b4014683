/**
 * Runs the demo clients that use a local ensemble's sample znodes, each with its own session. The app runs them in its
 * own process, because another process would need about 30 MB.
 */

import { getErrorMessage } from '#core/base/error-info.ts';
import { silentLogger, type Logger } from '#core/base/logger.ts';
import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { cancellableSleep, createCancelSource } from '#core/tasks/cancel.ts';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import { createNodeJsRouteFactory } from '#platform/routes/node-route.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { runDemoClient, type DemoClientDeps } from '../service/demo/client-loop.ts';
import { DEMO_PARTICIPANTS } from '../service/demo/fixtures.ts';
import { deleteDemoPlaceholderZnodes, runDemoParticipantCycle } from '../service/demo/participant.ts';
import { dequeueDemoJob, enqueueDemoJob, updateDemoSetting } from '../service/demo/tasks.ts';
import type { SampleClients } from '../service/ports.ts';

/** A shorter session timeout would mean more pings, which are most of the work of an idle ensemble. */
const SESSION_TIMEOUT_MS = 30_000;
/** The time allowed for closing the sessions. It is limited because the servers may already be gone. */
const CLOSE_TIMEOUT_MS = 2_000;
/**
 * The delay before the demo clients start. It leaves the CPU to the app's window, which is connecting to the new
 * servers at the same time.
 */
const START_DELAY_MS = 600;

/** @param dir The directory of the local ensemble, if the clients may use only its servers. */
export function createDemoClientDeps(connectString: string, signal: CancelSignal, dir?: string): DemoClientDeps {
  const runtime = { clock: nodeJsClock, random: cryptoRandomGenerator };
  const { transport } = createNodeJsRouteFactory({ random: runtime.random })({
    name: connectString,
    access: createPlainTcpAccessSettings(),
    secrets: {},
    localEnsembleDirectory: dir,
  });
  const options = { ...runtime, connectString, sessionTimeoutMs: SESSION_TIMEOUT_MS, transport, logger: silentLogger };
  return { ...runtime, signal, openClient: () => connectZooKeeper(options) };
}

/** Runs all demo clients until the signal is aborted, and resolves when their sessions are closed. */
export async function runDemoClients(deps: DemoClientDeps): Promise<void> {
  const runs = [
    ...DEMO_PARTICIPANTS.map((participant) =>
      runDemoClient(deps, (context) => runDemoParticipantCycle(context, participant)),
    ),
    ...[updateDemoSetting, enqueueDemoJob, dequeueDemoJob].map((task) => runDemoClient(deps, task)),
  ];
  const closeTimeout = new Promise<void>((resolve) =>
    onCancel(deps.signal, () => void setTimeout(resolve, CLOSE_TIMEOUT_MS).unref()),
  );
  await Promise.race([Promise.all(runs), closeTimeout]);
}

/** Starts the demo clients after a short delay. A failure stops them, and is only logged. */
export function startSampleClients(connectString: string, dir: string, logger: Logger): SampleClients {
  const end = createCancelSource();
  const ended = prepareAndRun(connectString, dir, end.signal).catch((error: unknown) => {
    if (!end.signal.aborted) logger.log('warn', `the sample clients have stopped: ${getErrorMessage(error)}`);
    end.cancel();
  });
  return {
    async stop() {
      end.cancel();
      await ended;
    },
  };
}

async function prepareAndRun(connectString: string, dir: string, signal: CancelSignal): Promise<void> {
  await cancellableSleep(nodeJsClock, START_DELAY_MS, signal);
  const deps = createDemoClientDeps(connectString, signal, dir);
  const client = deps.openClient();
  // Closing the client also ends its outstanding requests, so paused servers cannot delay `stop` for long.
  const stopListening = onCancel(signal, () => void client.close());
  try {
    await client.ready({ signal });
    await deleteDemoPlaceholderZnodes(client, DEMO_PARTICIPANTS);
  } finally {
    stopListening();
    await client.close();
  }
  await runDemoClients(deps);
}
