/**
 * Queries every server for its client connections. Also sends `dump` to the leader to get the sessions and ephemeral
 * znodes. If that reply would be large, `dump` is sent only when the caller forces it.
 *
 * A session that is missing from all connection lists counts as disconnected only if all these lists are complete.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import type { ClusterMember, ServerStatus } from '#app/ensemble/contract/cluster.ts';
import type { IncompleteConnectionListReason, ServerConnectionSummary } from '../contract.ts';
import { SERVER_TRAITS } from '#core/model/capabilities.ts';
import { mapWithConcurrency } from '#core/tasks/pool.ts';
import { isRefused } from '#app/ensemble/core/match-members.ts';
import { parseReportNumber, parseMntr, parseSrvr, type SrvrReport } from '#app/ensemble/service/parse-srvr.ts';
import { listDistinctServers } from '#app/ensemble/service/ensemble-model.ts';
import { locateServers } from '#app/ensemble/service/locate-servers.ts';
import {
  queryAdminServer,
  queryFourLetterCommand,
  withLocatedServers,
  type ServerQueryDeps,
} from '#app/ensemble/service/queries/server-queries.ts';
import { getRefusedCommands } from '#app/ensemble/service/refused-commands.ts';
import { listClientConnections, UNAVAILABLE_CONNECTION_LIST, type ClientConnectionList } from './list-connections.ts';
import { parseAdminDumpEphemerals } from '#app/ensemble/service/queries/parse-admin.ts';
import { parseSessionDump, type SessionDump } from './parse-dump.ts';
import { parseWatchSummary } from './parse-watches.ts';

export const MAX_CONCURRENT_SERVER_QUERIES = 16;
/** With more ephemeral znodes and sessions than this, `dump` puts a noticeable load on a busy leader. */
const MAX_DUMP_LINES = 20_000;
/** A `dump` that a view repeats must fit in the budget for automatic reads, with lines of about 150 bytes. */
const MAX_AUTOMATIC_DUMP_LINES = 10_000;
/** In a larger tree, the owners of ephemeral znodes are found only at the user's request, unless few are known to exist. */
export const MAX_AUTOMATIC_SCAN_NODES = 50_000;

/** Who wants `dump`: a view by itself, a command, or a user who has accepted a reply of any size. */
export type DumpRequest = 'automatic' | 'requested' | 'forced';

export type ServerClientList = ServerConnectionSummary & ClientConnectionList;

export interface EnsembleClientsSnapshot {
  readonly atMs: number;
  readonly servers: readonly ServerClientList[];
  readonly dump: SessionDump | null;
  /** Set if `dump` was skipped because its reply may be large. `ephemerals` is null if the leader does not count them. */
  readonly skippedDump: { readonly ephemerals: number | null } | null;
  /** The number of znodes in the ensemble, or null if no server reports it. */
  readonly nodeCount: number | null;
  /**
   * The reason why the connection lists are incomplete, or null if they are complete. If they are incomplete, a session
   * that is missing from them may still be connected.
   */
  readonly gap: IncompleteConnectionListReason | null;
  /** Whether the queried servers are known to be the whole ensemble. */
  readonly listsAllMembers: boolean;
  /**
   * Maps each server id, which is the top byte of a session id, to its server. Empty if session ids do not contain a
   * server id.
   */
  readonly members: ReadonlyMap<number, string>;
}

interface ServerState {
  readonly address: ServerAddress;
  readonly report: SrvrReport | null;
}

type ServerReply = ServerClientList & ServerState;

/**
 * Collects the connections, sessions and ephemeral znodes of an ensemble.
 *
 * @throws CancelledError if `signal` aborts.
 */
export async function queryEnsembleClients(
  listed: ServerQueryDeps,
  request: DumpRequest,
  signal?: CancelSignal,
): Promise<EnsembleClientsSnapshot> {
  const located = await locateServers(listed, signal);
  const distinct = listDistinctServers(located);
  const context = { ...listed, servers: distinct.map(({ address }) => address) };
  const mapServers = <T>(query: (server: (typeof distinct)[number]) => Promise<T>): Promise<T[]> =>
    mapWithConcurrency(distinct, MAX_CONCURRENT_SERVER_QUERIES, signal, query);
  const lists = await mapServers(({ address, status }) => queryServerClients(context, address, status, signal));
  // `dump` must follow the lists. A session that ends between them would otherwise appear to be disconnected.
  const [{ dump, skippedDump }, watchCounts] = await Promise.all([
    queryDump(context, lists.find(isLeader), request, signal),
    mapServers(async ({ address, status }) => {
      const wchs = isSilent(status) ? null : await queryFourLetterCommand(context, address, 'wchs', signal);
      return wchs === null ? null : parseWatchSummary(wchs)?.watches;
    }),
  ]);
  const first = lists.map((list, index): ServerReply => {
    const refused = [...getRefusedCommands(context, list.address)].filter((word) => word !== 'admin');
    return { ...list, watches: watchCounts[index] ?? null, refused };
  });
  const members =
    located.members?.map((member) => ({ ...member, server: member.server?.status.server ?? null })) ?? null;
  const mustRecheck = findIncompleteListReason(first, members) === null && hasUnlistedSession(first, dump);
  const servers = mustRecheck ? await listAgain(context, first, signal) : first;
  return {
    atMs: context.clock.wallMs(),
    servers,
    dump,
    skippedDump,
    nodeCount: first.find(({ report }) => report?.nodeCount != null)?.report?.nodeCount ?? null,
    gap: findIncompleteListReason(servers, members),
    listsAllMembers: findMissingMemberReason(servers, members) === null,
    members: mapServerIds(servers, members),
  };
}

/**
 * Requests only the leader's `dump`. Returns null if it is unavailable or would be large.
 *
 * @throws CancelledError if `signal` aborts.
 */
export async function fetchSessionDump(
  listed: ServerQueryDeps,
  request: DumpRequest,
  signal?: CancelSignal,
): Promise<SessionDump | null> {
  const { servers } = await locateServers(listed, signal);
  const leader = servers.map(({ address, status }) => ({ address, report: toSrvrReport(status) })).find(isLeader);
  return (await queryDump(withLocatedServers(listed), leader, request, signal)).dump;
}

const toSrvrReport = (status: ServerStatus): SrvrReport | null =>
  status.reach === 'up' ? { ...status, product: status.product === 'keeper' ? 'keeper' : 'zookeeper' } : null;

const isLeader = ({ report }: ServerState): boolean => report?.role === 'leader' || report?.role === 'standalone';
const areStandalone = (servers: readonly ServerState[]): boolean =>
  servers.length > 0 && servers.every(({ report }) => report?.role === 'standalone');

function findIncompleteListReason(
  servers: readonly ServerReply[],
  members: readonly ClusterMember[] | null,
): IncompleteConnectionListReason | null {
  if (servers.some(({ gap }) => gap === 'noList')) return 'noList';
  return findMissingMemberReason(servers, members) ?? servers.find(({ gap }) => gap !== null)?.gap ?? null;
}

function findMissingMemberReason(
  servers: readonly ServerState[],
  members: readonly ClusterMember[] | null,
): IncompleteConnectionListReason | null {
  if (members === null) return areStandalone(servers) ? null : 'membersUnknown';
  return members.some(({ server }) => server === null) ? 'membersMissing' : null;
}

function mapServerIds(servers: readonly ServerReply[], members: readonly ClusterMember[] | null): Map<number, string> {
  if (servers.some(({ report }) => report !== null && !SERVER_TRAITS[report.product].sessionIdHasServerId))
    return new Map();
  const [only, ...others] = servers;
  // A standalone server puts the server id 1 into its session ids (ZooKeeperServer.createSessionTracker).
  if (only !== undefined && others.length === 0 && areStandalone(servers)) return new Map([[1, only.server]]);
  return new Map((members ?? []).flatMap(({ id, server }) => (server === null ? [] : [[Number(id), server] as const])));
}

function hasUnlistedSession(servers: readonly ServerReply[], dump: SessionDump | null): boolean {
  const listed = new Set(servers.flatMap(({ clients }) => clients.map(({ session }) => session)));
  return [...(dump?.sessions ?? [])].some((session) => !listed.has(session));
}

/**
 * Lists the connections a second time. This is needed if a session appears in `dump` but in no connection list. Such a
 * session may have connected, or moved to another server, after the first query.
 */
function listAgain(
  context: ServerQueryDeps,
  servers: readonly ServerReply[],
  signal: CancelSignal | undefined,
): Promise<ServerReply[]> {
  return mapWithConcurrency(servers, MAX_CONCURRENT_SERVER_QUERIES, signal, async (server) => {
    const report = parseSrvr((await queryFourLetterCommand(context, server.address, 'srvr', signal)) ?? '');
    const { clients, gap } =
      report === null
        ? UNAVAILABLE_CONNECTION_LIST
        : await listClientConnections(context, server.address, report, signal);
    const listed = new Set(server.clients.map(({ session }) => session));
    const added = clients.filter(({ session }) => session !== null && !listed.has(session));
    return { ...server, clients: [...server.clients, ...added], gap };
  });
}

/**
 * A server that did not reply to `srvr` in time gets no more commands. Each would wait just as long, and would delay the
 * view that needs the result, such as the list of lock holders.
 */
const isSilent = (status: ServerStatus): boolean =>
  status.silence === 'timeout' || (status.reach === 'down' && !isRefused(status));

async function queryServerClients(
  context: ServerQueryDeps,
  address: ServerAddress,
  status: ServerStatus,
  signal: CancelSignal | undefined,
): Promise<Omit<ServerReply, 'watches' | 'refused'>> {
  const report = isSilent(status) ? null : toSrvrReport(status);
  const list = isSilent(status)
    ? UNAVAILABLE_CONNECTION_LIST
    : await listClientConnections(context, address, report, signal);
  return { ...list, server: status.server, address, report, connections: report?.connections ?? null };
}

async function queryDump(
  context: ServerQueryDeps,
  leader: ServerState | undefined,
  request: DumpRequest,
  signal: CancelSignal | undefined,
): Promise<Pick<EnsembleClientsSnapshot, 'dump' | 'skippedDump'>> {
  if (leader?.report == null) return { dump: null, skippedDump: null };
  const { address, report } = leader;
  const skippedDump = request === 'forced' ? null : await checkDumpSize(context, address, report, request, signal);
  if (skippedDump !== null) return { dump: null, skippedDump };
  const text = await queryFourLetterCommand(context, address, 'dump', signal);
  if (text !== null) return { dump: parseSessionDump(text, context.clock.wallMs()), skippedDump: null };
  const fields = await queryAdminServer(context, address, 'dump', signal);
  if (fields?.['session_id_to_ephemeral_paths'] == null) return { dump: null, skippedDump: null };
  const dump = {
    sessions: null,
    expiresAtMs: new Map(),
    timeoutMs: new Map(),
    ephemerals: parseAdminDumpEphemerals(fields),
  };
  return { dump, skippedDump: null };
}

/**
 * Returns null unless the reply to `dump` may be large. A small tree cannot have many ephemeral znodes. For a large
 * tree, the numbers of ephemeral znodes and sessions are read with `mntr`, which Apache's default whitelist lacks.
 */
async function checkDumpSize(
  context: ServerQueryDeps,
  server: ServerAddress,
  { nodeCount }: SrvrReport,
  request: DumpRequest,
  signal: CancelSignal | undefined,
): Promise<EnsembleClientsSnapshot['skippedDump']> {
  const maxLines = request === 'automatic' ? MAX_AUTOMATIC_DUMP_LINES : MAX_DUMP_LINES;
  if (nodeCount !== null && nodeCount <= maxLines) return null;
  const mntr = parseMntr((await queryFourLetterCommand(context, server, 'mntr', signal)) ?? '');
  const [ephemerals, sessions] = ['ephemerals_count', 'global_sessions'].map((key) => parseReportNumber(mntr.get(key)));
  if (ephemerals != null) return ephemerals + (sessions ?? 0) > maxLines ? { ephemerals } : null;
  return request === 'requested' && (nodeCount ?? Infinity) <= MAX_AUTOMATIC_SCAN_NODES ? null : { ephemerals: null };
}
