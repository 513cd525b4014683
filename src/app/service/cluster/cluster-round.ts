/** Polls the status of every server of a connection once. */

import type { Clock } from '../../../core/base/clock.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import type { ClusterStatus, ServerStatus } from '../../contract/cluster.ts';
import { ZooError } from '../../../core/model/errors.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import type { AskServer } from '../ports.ts';
import { unlessCancelled, withTimeout, type CancelSource } from '../../../core/tasks/cancel.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import { parseConfig } from './parse-config.ts';
import { matchByServerId, needsServerId, parseServerId } from './server-ids.ts';
import { askStatus, SERVER_TIMEOUT_MS, withFollowers, type RoundParts } from './server-round.ts';
import { compareReadings, hasRestarted } from './two-readings.ts';

const SERVERS_AT_ONCE_MAX = 16;

/** The state of a connection that is carried over from one poll to the next. */
export interface Kept {
  /** The four-letter commands that each server has refused, keyed by server address. */
  readonly refused: Map<string, Set<string>>;
  readonly cancel: CancelSource;
  /**
   * The servers whose last reported role was observer. This is remembered because an observer that has lost its leader
   * reports no role.
   */
  readonly observers: Set<string>;
  members: ClusterStatus['members'];
  /** The id that each server reported in `conf`, or null if its reply had none. */
  readonly serverIds: Map<string, bigint | null>;
  isKeeper: boolean;
  /** The connect string for which `members` was read. If it changes, the cached members belong to another ensemble. */
  connectString: string | null;
  /** The server statuses from the last poll. */
  servers: readonly ServerStatus[];
  /** A summary of each server's reachability and role in the last poll, used to detect changes. */
  picture: string;
}

/** The fields of a connection that a poll needs. The CLI can provide them too. */
export type RoundTarget = Pick<OpenConnection, 'id' | 'client' | 'servers' | 'config'> & {
  readonly profile: { readonly connectString: string };
};

/** Returns the initial state, before the first poll. */
export const nothingKept = (cancel: CancelSource): Kept => ({
  refused: new Map(),
  cancel,
  observers: new Set(),
  members: null,
  serverIds: new Map(),
  isKeeper: false,
  connectString: null,
  servers: [],
  picture: '',
});

/**
 * Queries all servers of a connection and returns the status of the ensemble.
 *
 * @param withMetrics If false, only checks which servers are up. The leader then gets one extra query if some member
 *   did not respond.
 * @throws CancelledError if the poll is cancelled.
 */
export async function askAll(
  parts: { readonly clock: Clock; readonly askServer: AskServer },
  connection: RoundTarget,
  kept: Kept,
  figures: boolean,
): Promise<ClusterStatus> {
  const { clock, askServer } = parts;
  const { client, id } = connection;
  const takesWrites = client.state === 'connected';
  const stands = takesWrites || client.state === 'connectedReadOnly';
  const current = stands && client.server !== null ? formatServer(client.server) : null;
  const { signal } = kept.cancel;
  const asking = connection.servers.map((server): RoundParts => {
    const name = formatServer(server);
    const refused = kept.refused.get(name) ?? new Set<string>();
    kept.refused.set(name, refused);
    return { clock, askServer, refused, current: name === current, figures, signal };
  });
  const [servers] = await Promise.all([
    mapPooled(connection.servers, SERVERS_AT_ONCE_MAX, signal, (server, index) =>
      askStatus(server, asking[index] as RoundParts),
    ),
    readMembers(connection, kept, clock),
  ]);
  for (const { server, role } of servers) {
    if (role === 'observer') kept.observers.add(server);
    else if (role !== null) kept.observers.delete(server);
  }
  if (servers.some(({ product }) => product !== undefined))
    kept.isKeeper = servers.some(({ product }) => product === 'keeper');
  else if (stands) kept.isKeeper = client.capabilities.product === 'keeper';
  if (!kept.isKeeper) await identifyServers(askServer, connection, kept, servers);
  const leader = servers.findIndex(({ role }) => role === 'leader');
  if (!figures && !kept.isKeeper && leader >= 0 && isInDoubt(servers, kept.members)) {
    const status = servers[leader];
    const address = connection.servers[leader];
    if (status !== undefined && address !== undefined)
      servers[leader] = await withFollowers(status, address, asking[leader] as RoundParts);
  }
  const compared = compareReadings(servers, kept.servers);
  for (const { server } of servers.filter((status) => hasRestarted(status, kept.servers)))
    for (const command of ['mntr', 'lgif']) kept.refused.get(server)?.delete(command);
  kept.servers = servers;
  return {
    connectionId: id,
    atMs: clock.wallMs(),
    servers: compared.map((status) => ({ ...status, observes: kept.observers.has(status.server) })),
    members: kept.members,
    takesWrites,
    ...(kept.isKeeper && { isKeeper: true }),
  };
}

/** Sends `conf` to the servers that match no member by address. Each is queried once, and again after a restart. */
async function identifyServers(
  askServer: AskServer,
  connection: RoundTarget,
  kept: Kept,
  statuses: readonly ServerStatus[],
): Promise<void> {
  const { members, serverIds } = kept;
  const { signal } = kept.cancel;
  if (members === null) return;
  await mapPooled(connection.servers, SERVERS_AT_ONCE_MAX, signal, async (address, index) => {
    const status = statuses[index];
    if (status === undefined) return;
    if (hasRestarted(status, kept.servers)) serverIds.delete(status.server);
    if (serverIds.has(status.server) || !needsServerId(members, status.server, status.role)) return;
    try {
      const conf = await askServer(address, 'conf', { timeoutMs: SERVER_TIMEOUT_MS, signal });
      serverIds.set(status.server, parseServerId(conf));
    } catch (error) {
      unlessCancelled(error);
    }
  });
  kept.members = matchByServerId(members, serverIds);
}

/** Whether members that did not respond to this poll could still be up. The leader knows how many followers it has. */
function isInDoubt(servers: readonly ServerStatus[], members: ClusterStatus['members']): boolean {
  return (
    servers.some(({ reach }) => reach !== 'up') || (members?.filter(({ votes }) => votes).length ?? 0) > servers.length
  );
}

/**
 * Stores the reachability and roles from this poll.
 *
 * @returns true if they differ from the previous poll.
 */
export function hasMoved(kept: Kept, { servers, takesWrites }: ClusterStatus): boolean {
  const picture = [takesWrites, ...servers.map(({ reach, role, failure }) => `${reach} ${role} ${failure?.code}`)].join(
    ', ',
  );
  const moved = kept.picture !== '' && kept.picture !== picture;
  kept.picture = picture;
  return moved;
}

/**
 * Updates the members from the ensemble configuration. This sends no request, because the connection already watches
 * the configuration. The members are retained if the session is lost.
 */
async function readMembers(connection: RoundTarget, kept: Kept, clock: Clock): Promise<void> {
  const config = await withTimeout(clock, SERVER_TIMEOUT_MS, kept.cancel.signal, () => connection.config(), null);
  const { connectString } = connection.profile;
  if (connectString !== kept.connectString) {
    kept.connectString = connectString;
    kept.members = null;
    kept.isKeeper = false;
    kept.observers.clear();
    kept.serverIds.clear();
  }
  if (config !== null && config !== '') kept.members = parseConfig(config, connection.servers);
}

/**
 * Wraps `ask` so that each four-letter command is recorded in the connection's request log, which must list every
 * request that the app sends.
 */
export function noted(ask: AskServer, connection: OpenConnection, clock: Clock): AskServer {
  return async (server, word, options) => {
    const base = {
      xid: 0,
      operation: word,
      path: null,
      bytesOut: word.length,
      zxid: null,
      server,
      atMs: clock.wallMs(),
    };
    const startedMs = clock.monotonicMs();
    try {
      const text = await ask(server, word, { ...options, transport: connection.transport });
      connection.logRequest({
        ...base,
        bytesIn: text.length,
        latencyMs: clock.monotonicMs() - startedMs,
        err: 0,
        failure: null,
      });
      return text;
    } catch (error) {
      connection.logRequest({
        ...base,
        bytesIn: 0,
        latencyMs: null,
        err: null,
        failure: error instanceof ZooError ? error.code : 'Lost',
      });
      throw error;
    }
  };
}
