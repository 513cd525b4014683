/** Combines what the servers and the znodes reveal about each session into a report. */

import type { IncompleteReasons } from '#core/model/completeness.ts';
import { ErrorCode, getServerErrorText } from '#core/model/error-code.ts';
import type { ClientSession, SessionsReport } from '../contract.ts';
import type { EnsembleClientsSnapshot } from './query-clients.ts';
import type { SessionWatches } from './watch-tally.ts';
import {
  indexConnectionsBySession,
  toSessionConnectionStatus,
  type ClientConnectionWithServer,
} from './find-sessions.ts';
import { suggestFourLetterWhitelistLine } from './whitelist-setting.ts';
import { guessClientNameFromPaths, guessClientName, type ClientIdentityHint } from './client-name.ts';

export const MAX_REPORTED_SESSIONS = 5_000;
const MAX_NODES_SHOWN = 5;

export interface EphemeralOwnership {
  readonly ephemerals: ReadonlyMap<bigint, readonly string[]>;
  /**
   * The subtrees that were scanned to find the ephemeral znodes. Null if no scan was needed, because the servers listed
   * all ephemeral znodes.
   */
  readonly scannedPaths: readonly string[] | null;
  readonly atMs: number;
  readonly incomplete: IncompleteReasons;
}

interface WatchList {
  readonly atMs: number;
  readonly found: ReadonlyMap<bigint, SessionWatches>;
  /** The client address of each session that was connected to a server before that server listed its watches. */
  readonly covered: ReadonlyMap<bigint, string>;
}

export interface SessionReportInputs {
  readonly round: EnsembleClientsSnapshot;
  readonly before: EnsembleClientsSnapshot | null;
  readonly owned: EphemeralOwnership | null;
  readonly watches: WatchList | null;
  readonly hints: ReadonlyMap<bigint, ClientIdentityHint>;
  /** The id of the app's own session. */
  readonly own: bigint;
  readonly chroot: string;
}

export function buildSessionsReport(inputs: SessionReportInputs): Omit<SessionsReport, 'connectionId' | 'isScanDue'> {
  const { round, owned, watches } = inputs;
  const connected = indexConnectionsBySession(round);
  const ids = new Set([...connected.keys(), ...(round.dump?.sessions ?? []), ...(owned?.ephemerals.keys() ?? [])]);
  // Without a list of connections, a client may be known only from its watches.
  if (round.dump?.sessions == null && round.gap === 'noList') for (const id of watches?.found.keys() ?? []) ids.add(id);
  const before = inputs.before === null ? null : indexConnectionsBySession(inputs.before);
  const sessions = [...ids]
    .map((session) => buildClientSessionSummary(session, inputs, connected, before))
    .sort(compareSessions);
  return {
    atMs: round.atMs,
    servers: round.servers.map(({ server, connections, watches: watchCount, listSource, refused }) => ({
      server,
      connections,
      watches: watchCount,
      listSource,
      refused: [...refused],
    })),
    countsAllConnections: round.listsAllMembers && round.servers.every(({ connections }) => connections !== null),
    sessions: sessions.slice(0, MAX_REPORTED_SESSIONS),
    more: Math.max(0, sessions.length - MAX_REPORTED_SESSIONS),
    nodesBy: owned === null ? null : owned.scannedPaths === null ? 'servers' : 'reading',
    scannedPaths: [...(owned?.scannedPaths ?? [])],
    scannedAtMs: owned?.scannedPaths == null ? null : owned.atMs,
    incomplete: owned?.incomplete ?? [{ kind: 'failed', cause: getServerErrorText(ErrorCode.ConnectionLoss) }],
    nodeCount: round.nodeCount,
    manyEphemerals: round.skippedDump?.ephemerals ?? null,
    gap: round.gap,
    // The session list is complete only if both `dump` and `cons` replied in full. Only `dump` lists disconnected
    // sessions, and only `cons` lists local sessions.
    listsAllSessions: round.gap === null && round.dump?.sessions != null && sessions.length <= MAX_REPORTED_SESSIONS,
    watchesAtMs: watches?.atMs ?? null,
    setting: suggestFourLetterWhitelistLine(round, false),
  };
}

/** Sorts disconnected sessions first, then by descending request rate. */
function compareSessions(one: ClientSession, other: ClientSession): number {
  const connectionRank = ({ connected }: ClientSession): number => (connected === false ? 0 : 1);
  const load = ({ perSecond, requests }: ClientSession): number => perSecond ?? requests ?? 0;
  return (
    connectionRank(one) - connectionRank(other) || load(other) - load(one) || (one.session < other.session ? -1 : 1)
  );
}

/** Collects everything that is known about one session, which may already have ended. */
export function buildClientSessionSummary(
  session: bigint,
  { round, before: previousSnapshot, owned, watches, hints, own }: SessionReportInputs,
  connected = indexConnectionsBySession(round),
  before = previousSnapshot === null ? null : indexConnectionsBySession(previousSnapshot),
): ClientSession {
  const connection = connected.get(session);
  const nodes = owned?.ephemerals.get(session) ?? [];
  const hint = hints.get(session);
  return {
    ...toSessionConnectionStatus(session, connection, round),
    who: guessClientName(nodes, hint),
    whoFromPath: guessClientNameFromPaths(nodes) !== null,
    hostFromData: hint?.machine ?? null,
    originServer: round.members.get(Number(BigInt.asUintN(64, session) >> 56n)) ?? null,
    sinceMs: connection?.sinceMs ?? null,
    lastOperation: connection?.lastOperation ?? null,
    requests: connection?.received ?? null,
    perSecond: computeRequestRate(before?.get(session), connection, previousSnapshot?.atMs ?? 0, round.atMs),
    timeoutMs: connection?.timeoutMs ?? round.dump?.timeoutMs.get(session) ?? null,
    // A scan may be partial or older than the session, so finding no ephemeral znode proves nothing. The count is then
    // unknown (null), and not 0.
    ephemerals: owned === null || (owned.scannedPaths !== null && nodes.length === 0) ? null : nodes.length,
    countsAllEphemerals: owned?.incomplete.length === 0 && (owned.scannedPaths === null || nodes.length > 0),
    nodes: nodes.slice(0, MAX_NODES_SHOWN),
    watches: countWatches(findSessionWatches(session, connection?.address, watches)),
    last: null,
    own: session === own,
  };
}

/**
 * Returns a session's watches at the time of the list, or null if they are unknown. A list omits the sessions without
 * watches, which proves something only for a connection that is older than the list.
 */
export function findSessionWatches(
  session: bigint,
  address: string | null | undefined,
  list: WatchList | null,
): SessionWatches | null {
  const isCovered = address != null && list?.covered.get(session) === address;
  return list?.found.get(session) ?? (isCovered ? { count: 0, isPartial: false, paths: [], subtrees: [] } : null);
}

const countWatches = (watches: SessionWatches | null): number | null =>
  watches === null || watches.isPartial ? null : watches.count;

/**
 * Returns the requests per second between two polls. Returns null if the client has reconnected, because the server's
 * request counter then restarts at zero.
 */
function computeRequestRate(
  before: ClientConnectionWithServer | undefined,
  now: ClientConnectionWithServer | undefined,
  beforeMs: number,
  nowMs: number,
): number | null {
  if (
    before?.received == null ||
    now?.received == null ||
    before.address !== now.address ||
    nowMs <= beforeMs ||
    now.received < before.received
  )
    return null;
  return ((now.received - before.received) * 1_000) / (nowMs - beforeMs);
}
