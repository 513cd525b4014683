/** Finds the ephemeral znodes that closing a session would delete, so that the user can be warned first. */

import type { SessionCloseImpact } from '../contract/connections.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { ZooError } from '#core/model/errors.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { Clock } from '#core/base/clock.ts';
import { withTimeout } from '#core/tasks/cancel.ts';
import { summarizeEphemeralPaths } from './connection-cache.ts';
import type { ActiveEnsembleConnection } from './open-connection.ts';

/**
 * The time allowed for listing the ephemeral znodes. It is short because the user is waiting to close the connection.
 */
const TIMEOUT_MS = 2_000;

/**
 * Summarizes the session's ephemeral znodes, which it lists with getEphemerals. If the server does not support that
 * request or does not reply, the summary covers only the ephemeral znodes that this app is known to have created.
 */
export async function summarizeSessionEphemerals(
  clock: Clock,
  connection: ActiveEnsembleConnection,
  signal: CancelSignal,
): Promise<SessionCloseImpact['ephemerals']> {
  const { client, notes, ended } = connection;
  if (ended) return { count: 0, first: [] };
  const created = notes.ephemerals.keys();
  const isConnected = client.state === 'connected' || client.state === 'connectedReadOnly';
  const query = (timeoutSignal: CancelSignal): Promise<readonly string[]> =>
    queryEphemerals(connection, created, timeoutSignal);
  const paths = isConnected
    ? await withTimeout(clock, TIMEOUT_MS, signal, query, created).catch((error: unknown) =>
        fallBackToCreated(error, created),
      )
    : created;
  return summarizeEphemeralPaths(paths);
}

function fallBackToCreated(error: unknown, created: readonly string[]): readonly string[] {
  if (error instanceof ZooError && error.category !== 'cancelled') return created;
  throw error;
}

async function queryEphemerals(
  connection: ActiveEnsembleConnection,
  created: readonly string[],
  signal: CancelSignal,
): Promise<readonly string[]> {
  const { client } = connection;
  const { features } = await client.identifyServer();
  if (features.getEphemerals === 'yes') return client.getEphemerals('/', { signal });
  const found = await Promise.all(
    created.map(async (path) => ({ path, stat: await getStatIfReadable(client, path, { signal }) })),
  );
  // An undefined stat means that the znode exists but cannot be read. This app created the znode, so assume that this
  // session owns it.
  return found
    .filter(({ stat }) => stat === undefined || stat?.ephemeralOwner === client.sessionId)
    .map(({ path }) => path);
}
