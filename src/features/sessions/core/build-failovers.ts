/** Works out what each failover of a local ensemble did to its clients. */

import type { AppliedWrite } from '#core/model/connection-history.ts';
import type { SessionWatch } from '#core/model/session-timeline.ts';
import {
  groupOutages,
  isInterruptedBy,
  mergeSessionHistories,
  RESUME_MS,
  type DatedOutage,
  type NumberedHistory,
  type ServerSpan,
  type SessionHistory,
} from './ensemble-history.ts';
import { END_OUTCOMES, type Failover, type FailoverClient } from '#core/model/failover.ts';

/** A client opens its new session within this time after the expiry, or after the servers have returned. */
const MAX_SUCCESSOR_DELAY_MS = 30_000;
const MAX_STALL_MS = 6_000;

/** A session that has lost a connection in a failover. */
interface Interruption {
  readonly history: SessionHistory;
  readonly outage: DatedOutage;
  readonly lost: ServerSpan;
  /** The first later connection that the same failover did not end too. */
  readonly next: ServerSpan | undefined;
}

function findInterruption(history: SessionHistory, group: readonly DatedOutage[]): Interruption | null {
  const findOutage = (span: ServerSpan) => group.find((outage) => isInterruptedBy(span, outage));
  for (const lost of history.spans) {
    const outage = findOutage(lost);
    // A killed server may not have saved that the session had just ended.
    if (outage === undefined || (history.end?.atMs ?? Infinity) < outage.fromMs) continue;
    const next = history.spans.find((span) => span.sinceMs > lost.sinceMs && findOutage(span) === undefined);
    return { history, outage, lost, next };
  }
  return null;
}

/** Whether the client still used its connection after the server had resumed. */
function hasOutlastedPause({ outage, lost, next, history }: Interruption, nowMs: number): boolean {
  if (outage.cause !== 'paused' || outage.untilMs === null) return false;
  const endedAtMs = Math.min(lost.untilMs ?? nowMs, next?.sinceMs ?? nowMs, history.end?.atMs ?? nowMs);
  return endedAtMs > outage.untilMs + RESUME_MS;
}

/** The server reports a data watch as an existence watch while its znode is missing. */
const toWatchKey = ({ kind, path }: SessionWatch): string => `${kind === 'exists' ? 'data' : kind} ${path}`;

function findDroppedWatches({ watches: held }: ServerSpan, next: ServerSpan | undefined): SessionWatch[] | null {
  if (held === null) return null;
  if (next === undefined || held.length === 0) return [...held];
  if (next.watches === null) return null;

  const current = new Set(next.watches.map(toWatchKey));
  const missing = held.filter((watch) => !current.has(toWatchKey(watch)));
  if (missing.length === 0) return [];
  if (next.spentPaths === null) return null;

  const spent = new Set(next.spentPaths);
  return missing.filter(({ path }) => !spent.has(path));
}

function findLostReplies({ history, lost, next }: Interruption): AppliedWrite[] {
  const reconnects = history.spans.filter(
    ({ sinceMs }) => sinceMs > lost.sinceMs && sinceMs <= (next?.sinceMs ?? Infinity),
  );
  const writes = [...lost.lostWrites, ...reconnects.flatMap(({ missedWrites = [] }) => missedWrites)];
  const byZxid = new Map(writes.map((write) => [write.zxid, write]));

  // A client that has had no reply since an earlier failover still misses those of that one.
  for (const { zxid } of lost.missedWrites ?? []) byZxid.delete(zxid);
  return [...byZxid.values()].sort((a, b) => Number(a.zxid - b.zxid));
}

const getHost = ({ address }: ServerSpan): string => address.replace(/:\d+$/, '');

/**
 * The protocol does not link two sessions. The successor is the first new one from the same host with the same timeout.
 * Curator gives up by itself, so it may be older than the expiry.
 */
function findSuccessor(
  { history, outage, lost }: Interruption,
  sessions: readonly SessionHistory[],
  taken: ReadonlySet<bigint>,
): SessionHistory | undefined {
  const latestMs = Math.max(history.end?.atMs ?? 0, outage.untilMs ?? 0) + MAX_SUCCESSOR_DELAY_MS;
  const earliestMs = outage.timing === 'unknown' ? outage.fromMs : outage.fromMs + lost.timeoutMs / 2;
  const isCandidate = ({ session, isZooscope, spans: [first] }: SessionHistory): boolean =>
    first?.isReconnect === false &&
    !isZooscope &&
    !taken.has(session) &&
    first.sinceMs > earliestMs &&
    first.sinceMs < latestMs &&
    first.timeoutMs === lost.timeoutMs &&
    getHost(first) === getHost(lost);

  const held = new Set(lost.watches?.map(toWatchKey));
  const countShared = ({ spans }: SessionHistory): number =>
    spans[0]?.watches?.filter((watch) => held.has(toWatchKey(watch))).length ?? 0;
  return sessions
    .filter(isCandidate)
    .sort((a, b) => countShared(b) - countShared(a) || (a.spans[0]?.sinceMs ?? 0) - (b.spans[0]?.sinceMs ?? 0))[0];
}

type ClientResult = Pick<FailoverClient, 'outcome'> & Partial<FailoverClient>;

function describeEnd({ history: { end }, lost }: Interruption, successor: SessionHistory | undefined): ClientResult {
  if (end === null) return { outcome: 'waiting' };
  return {
    outcome: END_OUTCOMES[end.reason],
    settledAtMs: end.atMs,
    lostEphemerals: end.ephemerals,
    omittedEphemerals: end.omitted,
    droppedWatches: findDroppedWatches(lost, successor?.spans[0]),
    successor: successor === undefined ? null : { session: successor.session, confidence: 'inferred' },
  };
}

function toClient(interruption: Interruption, result: ClientResult): FailoverClient {
  const { history, outage, lost } = interruption;
  const { settledAtMs = null } = result;
  const isTimed = settledAtMs !== null && outage.timing !== 'unknown';
  return {
    session: history.session,
    address: lost.address,
    fromServer: lost.server,
    toServer: null,
    lostAtMs: outage.atMs,
    disconnectedMs: isTimed ? Math.max(0, Math.round(settledAtMs - outage.atMs)) : null,
    settledAtMs,
    lostEphemerals: [],
    omittedEphemerals: 0,
    droppedWatches: null,
    lostReplies: findLostReplies(interruption),
    successor: null,
    ...result,
  };
}

function describeClients(
  group: readonly DatedOutage[],
  sessions: readonly SessionHistory[],
  nowMs: number,
): FailoverClient[] {
  const successors = new Set<bigint>();
  const describe = (interruption: Interruption): ClientResult => {
    const { history, lost, next } = interruption;
    if (hasOutlastedPause(interruption, nowMs))
      return { outcome: 'connected', toServer: lost.server, disconnectedMs: 0, droppedWatches: [] };
    if (next !== undefined) {
      const droppedWatches = findDroppedWatches(lost, next);
      return { outcome: 'reconnected', toServer: next.server, settledAtMs: next.sinceMs, droppedWatches };
    }

    const mayHaveSuccessor = history.end !== null && history.end.reason !== 'closed';
    const successor = mayHaveSuccessor ? findSuccessor(interruption, sessions, successors) : undefined;
    if (successor !== undefined) successors.add(successor.session);
    return describeEnd(interruption, successor);
  };

  return sessions
    .filter(({ isZooscope }) => !isZooscope)
    .flatMap((history) => findInterruption(history, group) ?? [])
    .sort((a, b) => a.lost.sinceMs - b.lost.sinceMs)
    .map((interruption) => toClient(interruption, describe(interruption)));
}

/** The election that ends a lost quorum belongs to the failover that lost it, so a restarted winner counts there. */
function findElection(
  group: readonly DatedOutage[],
  all: readonly DatedOutage[],
  serverCount: number,
): Failover['election'] {
  const [first] = group;
  const leaderless = group.filter(({ cause }) => cause === 'notServing');
  const isRestart = new Set(group.map(({ server }) => server)).size === serverCount;
  if (first === undefined || (leaderless.length === 0 && !isRestart)) return null;

  const servedAtMs = Math.min(...(isRestart ? group : leaderless).map(({ untilMs }) => untilMs ?? Infinity));
  const won = all.find(
    ({ electedEpoch, untilMs }) => electedEpoch !== null && Math.abs((untilMs ?? 0) - servedAtMs) < RESUME_MS,
  );
  if (won?.electedEpoch == null || won.untilMs === null || won.untilMs < first.atMs) return null;
  return { epoch: won.electedEpoch, leader: won.server, leaderlessMs: Math.round(won.untilMs - first.atMs) };
}

/** Whether the whole ensemble was stopped without clients, or a busy machine has stalled a server without harm. */
function isUneventful({ clients }: Failover, group: readonly DatedOutage[], serverCount: number): boolean {
  if (clients.some(({ outcome }) => outcome !== 'connected')) return false;
  const isStall = ({ timing, fromMs, untilMs }: DatedOutage): boolean =>
    timing === 'approximate' && (untilMs ?? Infinity) - fromMs < MAX_STALL_MS;
  return group.every(isStall) || group.filter(({ cause }) => cause === 'stopped').length >= serverCount;
}

/**
 * Returns the failovers, the latest first.
 *
 * @param serverCount The number of servers, including any without a history.
 */
export function buildFailovers(histories: readonly NumberedHistory[], serverCount: number, nowMs: number): Failover[] {
  const sessions = mergeSessionHistories(histories);
  const groups = groupOutages(histories, sessions, nowMs);
  const outages = groups.flat();

  const failovers = groups.map((group): Failover => {
    const { atMs, server, fromMs } = group[0] as DatedOutage;
    return {
      id: `${server}-${Math.floor(fromMs)}`,
      atMs,
      isEstimate: group.some(({ timing }) => timing !== 'exact'),
      lostServers: group.flatMap(({ server, cause }) => (cause === 'notServing' ? [] : [{ server, cause }])),
      waitingServers: group
        .filter((each) => each.cause === 'notServing' && each.untilMs === null)
        .map((each) => each.server),
      election: findElection(group, outages, serverCount),
      clients: describeClients(group, sessions, nowMs),
      isComplete: histories.length === serverCount && histories.every((each) => each.forgottenUntilMs < fromMs),
    };
  });
  return failovers.filter((failover, at) => !isUneventful(failover, groups[at] ?? [], serverCount)).reverse();
}

/** Returns the sessions whose watches the reports need: the interrupted ones, and any that may succeed an ended one. */
export function listSessionsToDetail(histories: readonly NumberedHistory[]): bigint[] {
  const sessions = mergeSessionHistories(histories).filter(({ isZooscope }) => !isZooscope);
  const wasInterrupted = ({ spans }: SessionHistory): boolean => spans.some(({ isInterrupted }) => isInterrupted);
  const expiredTimeouts = new Set(
    sessions
      .filter((each) => wasInterrupted(each) && each.end !== null && each.end.reason !== 'closed')
      .map(({ spans }) => spans.at(-1)?.timeoutMs),
  );
  return sessions
    .filter((each) => wasInterrupted(each) || each.spans.some(({ timeoutMs }) => expiredTimeouts.has(timeoutMs)))
    .map(({ session }) => session);
}
