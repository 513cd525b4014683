/** The small clients of `zooscope demo`: all of them in this process, each with a session of its own. */

import { silentLogger } from '../../../../core/base/logger.ts';
import { onCancel } from '../../../../core/base/signal.ts';
import { connectZooKeeper } from '../../../../core/client/connect-zookeeper.ts';
import { isThere } from '../../../../core/client/presence.ts';
import { direct } from '../../../../app/contract/access.ts';
import { CancelledError, UsageError } from '../../../../core/model/errors.ts';
import { nodeClock } from '../../../../platform/runtime/node-clock.ts';
import { nodeRandom } from '../../../../platform/runtime/node-random.ts';
import { installNodeText } from '../../../../platform/runtime/node-text.ts';
import { nodeWays } from '../../../../platform/routes/node-way.ts';
import { createCancel } from '../../../../core/tasks/cancel.ts';
import { tellWaiting } from '../../../../app/cli/access/waiting.ts';
import { QUEUE, SETTING, STANDING } from './cast.ts';
import type { DemoCommand } from './command.ts';
import { consumeOnce, produceOnce, tuneOnce } from './errands.ts';
import { live, type World } from './live.ts';
import { standOnce, takeOver } from './standing.ts';

export interface DemoOptions {
  readonly command: DemoCommand;
  readonly stderr: (text: string) => void;
  readonly signal: AbortSignal;
}

/** Survives an election; whoever is killed is gone soon. */
const SESSION_TIMEOUT_MS = 15_000;
/** For goodbyes to servers that may be gone. */
const CLOSE_WITHIN_MS = 2_000;

/** Runs until the signal comes. @returns the exit code @throws UsageError BadConnectString where the chroot is not there */
export async function runDemo({ command: { connect, exitWithParent }, stderr, signal }: DemoOptions): Promise<number> {
  installNodeText();
  const end = createCancel(signal);
  const stop = (): void => end.cancel();
  if (exitWithParent) process.stdin.on('end', stop).on('close', stop).on('error', stop).resume();
  const { transport } = nodeWays({ random: nodeRandom })({ name: connect, access: direct(), secrets: {} });
  const world: World = {
    openClient: () =>
      connectZooKeeper({
        connectString: connect,
        sessionTimeoutMs: SESSION_TIMEOUT_MS,
        transport,
        clock: nodeClock,
        random: nodeRandom,
        logger: silentLogger,
      }),
    clock: nodeClock,
    random: nodeRandom,
    signal: end.signal,
  };
  try {
    await prepare(world, connect, stderr);
  } catch (error) {
    if (error instanceof CancelledError) return 0;
    throw error;
  }
  stderr(
    `Small clients live at ${connect} until this ends: look at ${[...new Set(STANDING.map(({ folder }) => folder)), QUEUE.folder, SETTING.path].join(', ')}.\n`,
  );
  const lives = [
    ...STANDING.map((who) => live(world, (hand) => standOnce(hand, who))),
    ...[tuneOnce, produceOnce, consumeOnce].map((errand) => live(world, errand)),
  ];
  const ended = new Promise<void>((resolve) => onCancel(end.signal, () => setTimeout(resolve, CLOSE_WITHIN_MS)));
  await Promise.race([Promise.all(lives), ended]);
  return 0;
}

/** Waits for the servers, saying why they are not reached, and makes room. */
async function prepare(
  { openClient, clock, signal }: World,
  connect: string,
  stderr: (text: string) => void,
): Promise<void> {
  const client = openClient();
  client.stateChanges.on(({ state, reason }) => {
    if (state === 'connecting' && reason !== null) stderr(`${reason}; trying again\n`);
  });
  const stopTelling = tellWaiting(
    client,
    () => null,
    clock,
    (line) => stderr(`${line}\n`),
  );
  try {
    await client.ready({ signal });
    if (!(await isThere(client, '/', { signal })))
      throw new UsageError(
        'BadConnectString',
        `there is no node ${client.chroot} for ${connect} to begin at: create it first`,
      );
    await takeOver(client, STANDING);
  } finally {
    stopTelling();
    await client.close();
  }
}
