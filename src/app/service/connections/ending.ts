/** What ends with a session: asked before it is closed or replaced. */

import type { SessionEnding } from '../../contract/connections.ts';
import { statIfShown } from '../../../core/client/presence.ts';
import { ZooError } from '../../../core/model/errors.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import type { Clock } from '../../../core/base/clock.ts';
import { withTimeout } from '../../../core/tasks/cancel.ts';
import { briefOf } from './notes.ts';
import type { OpenConnection } from './open-connection.ts';

/** Somebody wants to close something: an answer that takes longer is not waited for. */
const TIMEOUT_MS = 2_000;

/** The ephemeral nodes of a session, as the server lists them; else those that were created here and are there still. */
export async function ephemeralsOf(
  clock: Clock,
  connection: OpenConnection,
  signal: CancelSignal,
): Promise<SessionEnding['ephemerals']> {
  const { client, notes, ended } = connection;
  if (ended) return { count: 0, first: [] };
  const created = notes.ephemerals.keys();
  const answering = client.state === 'connected' || client.state === 'connectedReadOnly';
  const ask = (own: CancelSignal): Promise<readonly string[]> => listed(connection, created, own);
  const paths = answering
    ? await withTimeout(clock, TIMEOUT_MS, signal, ask, created).catch((error: unknown) => known(error, created))
    : created;
  return briefOf(paths);
}

function known(error: unknown, created: readonly string[]): readonly string[] {
  if (error instanceof ZooError && error.kind !== 'cancelled') return created;
  throw error;
}

async function listed(
  connection: OpenConnection,
  created: readonly string[],
  signal: CancelSignal,
): Promise<readonly string[]> {
  const { client } = connection;
  const { features } = await client.identifyServer();
  if (features.getEphemerals === 'yes') return client.getEphemerals('/', { signal });
  const found = await Promise.all(
    created.map(async (path) => ({ path, stat: await statIfShown(client, path, { signal }) })),
  );
  // One that does not show its owner was made here, and is there still.
  return found
    .filter(({ stat }) => stat === undefined || stat?.ephemeralOwner === client.sessionId)
    .map(({ path }) => path);
}
