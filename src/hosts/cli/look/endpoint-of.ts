/** The session of the command as an end of a transfer; whoever opened it closes it. */

import type { CancelSignal } from '../../../base/signal.ts';
import type { ZooKeeper } from '../../../client/api.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { parseSrvr } from '../../../services/cluster/parse-srvr.ts';
import { isAtLeast } from '../../../services/connections/server-version.ts';
import { Endpoint } from '../../../transfer/endpoint.ts';
import type { OneEnsemble } from './one-ensemble.ts';

const VERSION_TIMEOUT_MS = 3_000;

export function endpointOf(
  { connect, client, asking, requestBytesMax, past }: OneEnsemble,
  signal: CancelSignal,
): Endpoint {
  const hasVersion = async ({ server }: ZooKeeper, minor: number): Promise<boolean> => {
    if (server === null) return false;
    const text = await asking.ask(server, 'srvr', { timeoutMs: VERSION_TIMEOUT_MS });
    return isAtLeast(parseSrvr(text)?.version ?? null, 3, minor);
  };
  return new Endpoint(
    {
      name: connect,
      requestBytesMax,
      identities: [],
      open: () => Promise.resolve(client),
      close: () => Promise.resolve(),
      multiRead: async (session) => past !== undefined || hasVersion(session, 6),
      supportsWhoAmI: async (session) => past === undefined && hasVersion(session, 7),
    },
    nodeClock,
    signal,
  );
}
