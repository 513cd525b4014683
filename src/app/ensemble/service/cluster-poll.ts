/** Polls the status of every member of an ensemble once. */

import { formatServer } from '#core/client/connect-string.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import type { ClusterStatus, ServerStatus } from '../contract/cluster.ts';
import { withTimeout, type CancelSource } from '#core/tasks/cancel.ts';
import { mapServers } from '#core/tasks/pool.ts';
import { getServerId, getServerIdFromSession } from '../core/match-members.ts';
import { deriveMemberState, listUnidentifiedServers } from '../core/member-state.ts';
import { queryAdminServerMetrics, type ServerQueryDeps } from './queries/server-queries.ts';
import { EnsembleModel, listDistinctServers, type LocatedEnsemble, type ServerReply } from './ensemble-model.ts';
import { queryServerStatus, addMetrics, addSyncedFollowerCount, type StatusQueryDeps } from './server-status.ts';
import { SERVER_QUERY_TIMEOUT_MS } from './refused-commands.ts';
import { addLagAndRecentLatency } from './compare-polls.ts';

/** How long a poll that someone is watching waits for an AdminServer, in addition to its two round trips. */
const ADMIN_SERVER_WAIT_MS = 750;

/** The state of a connection that is carried over from one poll to the next. */
export interface ClusterPollState {
  readonly cancel: CancelSource;
  /**
   * The servers whose last reported role was observer. This is remembered because an observer that has lost its leader
   * reports no role.
   */
  readonly observers: Set<string>;
  /** The last known configuration of the ensemble. */
  config: string;
  /** The model of the last poll. It is used if the caller has none of its own. */
  model: EnsembleModel;
  /** Whether the next poll should look for unreached members again, even if that has failed recently. */
  retry: boolean;
  /** Whether a slow AdminServer may delay the polls. A poll that retries always waits for it. */
  readonly waitsForAdminServer: boolean;
  /** The servers with an AdminServer query in flight. It can outlast a poll. */
  readonly adminQueries: Set<string>;
  isKeeper: boolean;
  /** The last session that was seen on a server with a quorum. */
  writableSessionId?: bigint;
  /** The addresses of the servers in the last poll. */
  addresses: readonly ServerAddress[];
  /** The server statuses from the last poll. */
  servers: readonly ServerStatus[];
  /** A summary of each server's reachability and role in the last poll, used to detect changes. */
  availabilitySummary: string;
}

/** Returns the initial state, before the first poll. */
export const createClusterPollState = (cancel: CancelSource): ClusterPollState => ({
  cancel,
  observers: new Set(),
  config: '',
  model: new EnsembleModel(),
  retry: false,
  waitsForAdminServer: true,
  adminQueries: new Set(),
  isKeeper: false,
  addresses: [],
  servers: [],
  availabilitySummary: '',
});

/**
 * Queries all members and returns the status of the ensemble.
 *
 * @param withMetrics If false, only checks which servers are up. If a member does not respond, the leader is also asked
 *   for its follower count.
 * @throws CancelledError if the poll is cancelled.
 */
export async function pollAllServers(
  queries: ServerQueryDeps,
  { id, client }: { readonly id: string; readonly client: ZooKeeper },
  pollState: ClusterPollState,
  withMetrics: boolean,
): Promise<ClusterStatus> {
  const { clock, model = pollState.model } = queries;
  if (model !== pollState.model) {
    // A connection replaces its model if it may have reached another ensemble, which can have no member list at all.
    pollState.model = model;
    pollState.config = '';
    pollState.observers.clear();
  }

  const takesWrites = client.state === 'connected';
  const isConnected = takesWrites || client.state === 'connectedReadOnly';
  const current = isConnected && client.server !== null ? formatServer(client.server) : null;
  const { signal } = pollState.cancel;
  const getQueryDeps = (name: string): StatusQueryDeps => ({
    ...queries,
    current: name === current,
    figures: withMetrics,
    // Only the first poll keeps the user waiting.
    overlapsCommands: pollState.servers.length === 0,
    signal,
  });

  const { retry } = pollState;
  pollState.retry = false;
  const located = await model.locate({
    ...queries,
    retry,
    signal,
    query: async (address) =>
      identifyByOwnSession(await queryServerStatus(address, getQueryDeps(formatServer(address))), client, pollState),
    sessionConfig: readConfig(queries, pollState),
  });

  const distinct = listDistinctServers(located);
  const own = { ...queries, servers: distinct.map(({ address }) => address) };
  const needsCount = !withMetrics && mayHaveUnseenMembers(located);
  const currentId = located.servers.flatMap((each) => (each.status.current ? (getServerId(each) ?? []) : []))[0];
  const servers = await mapServers(distinct, signal, async (server) => {
    const { address, isGuess } = server;
    let status: ServerStatus = { ...server.status, ...(isGuess && { isGuess }) };
    if (getServerId(server) === currentId) status.current = true;
    if (stillUsesAdminServer(status, queries, pollState)) status.usesAdminServer = true;
    if (status.reach !== 'up' || status.product === 'keeper') return status;
    const isCounting = needsCount && status.role === 'leader';
    if (isCounting) status = await addSyncedFollowerCount(status, address, getQueryDeps(status.server));
    if (!(withMetrics || isCounting) || !status.refused.includes('mntr')) return status;
    const metrics = await readAdminMetrics(own, address, status, pollState, retry);
    return metrics === null ? status : { ...addMetrics(status, metrics), usesAdminServer: true };
  });

  for (const { server, role } of servers) {
    if (role === 'observer') pollState.observers.add(server);
    else if (role !== null) pollState.observers.delete(server);
  }
  if (servers.some(({ product }) => product !== undefined))
    pollState.isKeeper = servers.some(({ product }) => product === 'keeper');
  else if (isConnected) pollState.isKeeper = client.capabilities.product === 'keeper';

  const compared = addLagAndRecentLatency(servers, pollState.servers);
  pollState.servers = servers;
  pollState.addresses = own.servers;

  return {
    connectionId: id,
    atMs: clock.wallMs(),
    servers: compared.map((status) => ({ ...status, observes: pollState.observers.has(status.server) })),
    ...describeMembers(located),
    takesWrites: takesWrites && client.state === 'connected',
    ...(pollState.isKeeper && { isKeeper: true }),
  };
}

/**
 * A server in read-only mode grants no ordinary session that would reveal its myid. Without one, an address that the
 * configuration does not name would be listed beside all members. The connection's own session there has the myid.
 */
function identifyByOwnSession(status: ServerStatus, client: ZooKeeper, pollState: ClusterPollState): ServerReply {
  if (client.state === 'connected') pollState.writableSessionId = client.sessionId;
  // A session that has moved here from the quorum has the myid of its first server.
  const isGrantedHere = client.state === 'connectedReadOnly' && client.sessionId !== pollState.writableSessionId;
  if (!status.current || !isGrantedHere || deriveMemberState(status) !== 'readOnly') return { status };
  return { status, id: getServerIdFromSession(client.sessionId, pollState.config) };
}

/** Whether the last poll used the server's AdminServer. A query that times out does not change that. */
function stillUsesAdminServer(status: ServerStatus, queries: ServerQueryDeps, { servers }: ClusterPollState): boolean {
  const isUnavailable = status.reach === 'up' && queries.refused.get(status.server)?.has('admin') === true;
  const before = servers.find(({ server }) => server === status.server);
  return before?.usesAdminServer === true && status.refused.includes('mntr') && !isUnavailable;
}

/**
 * Reads a server's metrics from its AdminServer. A firewall can make that query last until its timeout, which must not
 * delay the news of a failed server. The query then continues in the background, and marks the port as unavailable.
 */
async function readAdminMetrics(
  queries: ServerQueryDeps,
  address: ServerAddress,
  { server, roundTripMs }: ServerStatus,
  { adminQueries, waitsForAdminServer, cancel: { signal } }: ClusterPollState,
  retry: boolean,
): Promise<Map<string, string> | null> {
  if (waitsForAdminServer || retry) return queryAdminServerMetrics(queries, address, signal);
  // The reply to the query of an earlier poll would be outdated.
  if (adminQueries.has(server)) return null;
  const query = (): Promise<Map<string, string> | null> => {
    adminQueries.add(server);
    return queryAdminServerMetrics(queries, address, signal).finally(() => adminQueries.delete(server));
  };
  return withTimeout(queries.clock, ADMIN_SERVER_WAIT_MS + 2 * (roundTripMs ?? 0), signal, query, null);
}

/**
 * Returns the ensemble's configuration. An open connection sends no request for it, because it watches that znode. If
 * the session is lost, the previous text is kept.
 */
async function readConfig({ clock, config }: ServerQueryDeps, pollState: ClusterPollState): Promise<string> {
  const text = await withTimeout(clock, SERVER_QUERY_TIMEOUT_MS, pollState.cancel.signal, () => config(), '');
  if (text !== '') pollState.config = text;
  return pollState.config;
}

function describeMembers({
  members,
  attempts,
  balancers,
  balancerReplies,
}: LocatedEnsemble<ServerReply>): Pick<ClusterStatus, 'members' | 'unreached' | 'balancers' | 'balancerReplies'> {
  const unreached = (members ?? [])
    .filter(({ server, isPresumedOffline }) => server === null && !isPresumedOffline)
    .map(({ id, host }) => ({ id, host, attempt: attempts.get(id) ?? null }));
  return {
    members:
      members?.map(({ id, votes, server, group, weight }) => {
        return { id, votes, server: server?.status.server ?? null, group, weight };
      }) ?? null,
    ...(unreached.length > 0 && { unreached }),
    ...(balancers.length > 0 && { balancers: [...balancers] }),
    ...(balancerReplies.length > 0 && { balancerReplies: [...balancerReplies] }),
  };
}

/**
 * Returns whether this poll failed to reach some voting members. Such members may still be running. The leader's
 * follower count shows whether they are.
 */
const mayHaveUnseenMembers = ({ servers, members }: LocatedEnsemble<ServerReply>): boolean =>
  servers.some(({ status }) => status.reach !== 'up') ||
  (members?.filter(({ votes }) => votes).length ?? 0) > servers.length;

/**
 * Stores the reachability and roles from this poll.
 *
 * @returns true if they differ from the previous poll.
 */
export function updateAvailabilitySummary(pollState: ClusterPollState, status: ClusterStatus): boolean {
  const summary = [
    status.takesWrites,
    ...status.servers.map((server) => `${deriveMemberState(server)} ${server.role}`),
    ...listUnidentifiedServers(status)
      .map(({ state }) => state)
      .sort(),
  ].join(', ');
  const hasChanged = pollState.availabilitySummary !== '' && pollState.availabilitySummary !== summary;
  pollState.availabilitySummary = summary;
  return hasChanged;
}
