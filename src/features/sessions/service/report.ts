/** Combines what the servers and the znodes reveal about each session into a report. */

import type { ClientSession, SessionsReport } from '../contract.ts';
import type { ClientsRound } from './ask-clients.ts';
import type { WatchList } from './ask-watches.ts';
import { connectionsBySession, placeOf, type Connected } from './find-sessions.ts';
import { settingFor } from './setting.ts';
import { guessNameFromPaths, whoOf, type Saying } from './who-of.ts';

export const SESSIONS_MAX = 5_000;
const NODES_SHOWN = 5;

export interface Owned {
  readonly ephemerals: ReadonlyMap<bigint, readonly string[]>;
  /** The subtrees that were scanned for ephemeral znodes, or null if the servers listed all of them. */
  readonly looked: readonly string[] | null;
}

export interface Seen {
  readonly round: ClientsRound;
  readonly before: ClientsRound | null;
  readonly owned: Owned | null;
  readonly watches: (WatchList<ReadonlyMap<bigint, readonly string[]>> & { readonly atMs: number }) | null;
  readonly sayings: ReadonlyMap<bigint, Saying>;
  /** The id of the app's own session. */
  readonly own: bigint;
  readonly chroot: string;
}

export function reportOf(seen: Seen): Omit<SessionsReport, 'connectionId'> {
  const { round, owned, watches } = seen;
  const connected = connectionsBySession(round);
  const ids = new Set([...connected.keys(), ...(round.dump?.sessions ?? []), ...(owned?.ephemerals.keys() ?? [])]);
  const before = seen.before === null ? null : connectionsBySession(seen.before);
  const sessions = [...ids].map((session) => sessionOf(session, seen, connected, before)).sort(inOrder);
  return {
    atMs: round.atMs,
    servers: round.servers.map(({ server, connections, watches: kept, toldBy, refused }) => ({
      server,
      connections,
      watches: kept,
      toldBy,
      refused: [...refused],
    })),
    sessions: sessions.slice(0, SESSIONS_MAX),
    more: Math.max(0, sessions.length - SESSIONS_MAX),
    nodesBy: owned === null ? null : owned.looked === null ? 'servers' : 'reading',
    looked: [...(owned?.looked ?? [])],
    dumpLeft: round.dumpLeft,
    gap: round.gap,
    // Only `dump` lists disconnected sessions, and only `cons` lists local sessions.
    listsAllSessions: round.gap === null && round.dump?.sessions != null && sessions.length <= SESSIONS_MAX,
    watchesAtMs: watches?.atMs ?? null,
    setting: settingFor(round, false),
  };
}

/** Sorts disconnected sessions first, then by descending request rate. */
function inOrder(one: ClientSession, other: ClientSession): number {
  const gone = ({ connected }: ClientSession): number => (connected === false ? 0 : 1);
  const load = ({ perSecond, requests }: ClientSession): number => perSecond ?? requests ?? 0;
  return gone(one) - gone(other) || load(other) - load(one) || (one.session < other.session ? -1 : 1);
}

/** Collects everything that is known about one session, which may already have ended. */
export function sessionOf(
  session: bigint,
  { round, before: earlier, owned, watches, sayings, own }: Seen,
  connected = connectionsBySession(round),
  before = earlier === null ? null : connectionsBySession(earlier),
): ClientSession {
  const at = connected.get(session);
  const nodes = owned?.ephemerals.get(session) ?? [];
  const saying = sayings.get(session);
  return {
    ...placeOf(session, at, round),
    who: whoOf(nodes, saying),
    whoFromPath: guessNameFromPaths(nodes) !== null,
    says: saying?.machine ?? null,
    beganOn: round.members.get(Number(BigInt.asUintN(64, session) >> 56n)) ?? null,
    sinceMs: at?.sinceMs ?? null,
    lastOperation: at?.lastOperation ?? null,
    requests: at?.received ?? null,
    perSecond: rateOf(before?.get(session), at, earlier?.atMs ?? 0, round.atMs),
    timeoutMs: at?.timeoutMs ?? round.dump?.timeoutMs.get(session) ?? null,
    // Finding no znode in a part of the tree does not mean that the session has none.
    ephemerals: owned === null || (owned.looked !== null && nodes.length === 0) ? null : nodes.length,
    countsAllEphemerals: owned?.looked === null,
    nodes: nodes.slice(0, NODES_SHOWN),
    watches: findWatchedPaths(session, at, watches)?.length ?? null,
    last: null,
    own: session === own,
  };
}

/** Returns null unless the server that the session is connected to has listed its watches. */
export function findWatchedPaths(
  session: bigint,
  connection: Connected | undefined,
  watches: Seen['watches'],
): readonly string[] | null {
  const isListed = connection !== undefined && watches?.servers.has(connection.server) === true;
  return watches?.found.get(session) ?? (isListed ? [] : null);
}

/**
 * Returns the requests per second between two polls. Returns null if the client has reconnected, because a new
 * connection counts from zero.
 */
function rateOf(
  before: Connected | undefined,
  now: Connected | undefined,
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
