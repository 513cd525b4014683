/**
 * Servers of a directory that no launcher runs: started by hand, as docs/ensemble.md says, by `zooscope server` or by
 * Apache's scripts. Each tells by the word `conf` where its data are.
 */

import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { fourLetterWord } from '../../../core/client/four-letter.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { isLocked } from '../../../platform/files/instance-lock.ts';
import { LOOPBACK, type ServerPlace } from '../node/layout.ts';
import { isPortFree } from '../node/ports.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { nodeRandom } from '../../../platform/runtime/node-random.ts';
import { nodeTransport } from '../../../platform/network/node-transport.ts';
import { quoteFileName } from '../../../app/cli/shell-quoting.ts';

const ASK_WITHIN_MS = 1_000;
const OF_ENSEMBLE = /^(.+)[\\/]server-\d+[\\/]data$/;

/**
 * Says which servers run already, and whose the client ports are that somebody has.
 *
 * @throws UsageError AlreadyRunning, PortTaken; a port that no ZooKeeper has is left to `checkPorts`
 */
export async function checkServersByHand(directory: string, places: readonly ServerPlace[]): Promise<void> {
  for (const { id, clientPort, dataDir } of places) {
    const server = await serverOn(clientPort);
    if (server?.dataDir === dataDir || (existsSync(dataDir) && (await isLocked(dataDir)))) {
      throw new UsageError(
        'AlreadyRunning',
        `server ${id} runs already: it was started by hand. ${stopCommand(directory)} ends it`,
      );
    }
    if (server === null || server.dataDir === null) continue;
    const ensemble = OF_ENSEMBLE.exec(server.dataDir)?.[1];
    const end = ensemble === undefined ? '' : `, or end that ensemble with ${stopCommand(ensemble)}`;
    throw new UsageError(
      'PortTaken',
      `client port ${clientPort} of server ${id} is taken by the ZooKeeper server with its data in ${server.dataDir}: choose others with --client-port${end}`,
    );
  }
}

/** Those that run, whoever started them. One that has lost its quorum does not tell whose it is, and counts. */
export async function serversThatRun(places: readonly ServerPlace[]): Promise<readonly ServerPlace[]> {
  const found = await Promise.all(places.map(({ clientPort }) => serverOn(clientPort)));
  return places.filter(({ dataDir }, index) => {
    const server = found[index] ?? null;
    return server !== null && (server.dataDir === null || server.dataDir === dataDir);
  });
}

/** As it is typed. */
export const stopCommand = (directory: string): string => `zooscope ensemble --stop --dir ${quoteFileName(directory)}`;

/** @returns null when no ZooKeeper server is there; without its dataDir when it has no quorum, and so says nothing */
async function serverOn(port: number): Promise<{ readonly dataDir: string | null } | null> {
  if (await isPortFree(port)) return null;
  const transport = nodeTransport({ random: nodeRandom });
  const answer = await fourLetterWord(transport, nodeClock, { host: LOOPBACK, port }, 'conf', {
    timeoutMs: ASK_WITHIN_MS,
  }).catch(() => '');
  const data = /^dataDir=(.+)$/m.exec(answer)?.[1];
  if (data !== undefined) return { dataDir: dirname(data) };
  return answer.includes('not currently serving requests') ? { dataDir: null } : null;
}
