/**
 * Decides which events are signs of an incident. A healthy ensemble logs many exceptions when its servers start one
 * after another or are restarted, so most symptoms count only if nothing ordinary explains them.
 */

import { toTime } from '../events/log-event.ts';
import type { EventKind } from '../patterns.ts';
import {
  beganServing,
  findEvents,
  findNextPeriod,
  findPeriod,
  findServer,
  isServing,
  wasRunning,
  type StatePeriod,
  type Timeline,
  type TimelineEvent,
  type TimelineLane,
} from '../timeline/timeline.ts';
import { isDataLoss } from './data-loss.ts';
import { LINK_LOSSES } from './episode.ts';

/** An election takes less than a second, and a script stops the last servers of an ensemble within a few seconds. */
const SLOW_ELECTION_MS = 10_000;
/** For this long, a server that has stopped explains what its peers and clients log. */
const SHUTDOWN_GRACE_MS = 60_000;
/** Kubernetes publishes the name of a new pod only after a delay. */
const START_GRACE_MS = 120_000;
const RESTART_GRACE_MS = 300_000;
/** A stall of this length disconnects clients with common session timeouts, which the server's log does not show. */
const HARMFUL_STALL_MS = 5000;

/** A client repeats its failed request as soon as it has reconnected. */
const IMMEDIATE_DROP_MS = 250;

const MAX_STOPS = 12;

export const CONNECT_FAILURES = ['peer-refused', 'peer-timeout', 'peer-unresolved', 'peer-tls-failed'] as const;

type Condition = (event: TimelineEvent, timeline: Timeline) => boolean;

export const getDuration = (period: StatePeriod): number => period.end - period.first.at;

function findLookingPeriod({ lane, at }: TimelineEvent): StatePeriod | undefined {
  const period = findPeriod(lane, at);
  return period?.state === 'looking' && at <= period.end ? period : undefined;
}

/** Whether the other server's own log shows that it was running while this server failed to reach it. */
export function wasPeerRunning({ peer, at, until }: TimelineEvent, timeline: Timeline): boolean {
  const lane = findServer(timeline, peer);
  return lane !== undefined && lane.clock.samples > 0 && [at, until].some((time) => wasRunning(lane, time, 2000));
}

/** Whether the other server was heard from after an event. */
function hasPeerReturned({ lane, peer, at }: TimelineEvent, timeline: Timeline, before = Infinity): boolean {
  const other = findServer(timeline, peer);
  if (other !== undefined && beganServing(other, at, before)) return true;
  const isContact = (contact: TimelineEvent): boolean =>
    contact.peer === peer && contact.until > at && contact.until <= before;
  return (['vote', 'learner-syncing'] as const).some((kind) => lane.byKind.get(kind)?.some(isContact));
}

/** Returns the signs that another server's process had ended. SIGTERM and SIGKILL look the same to its peers. */
export function findPeerStops({ lane, at }: TimelineEvent, timeline: Timeline): TimelineEvent[] {
  return findEvents(lane, ['peer-closed', 'peer-refused'], at - SHUTDOWN_GRACE_MS, at + 1500)
    .slice(-MAX_STOPS)
    .filter((stop) => !wasPeerRunning(stop, timeline) && !hasPeerReturned(stop, timeline, at));
}

/** Whether the peer was seen to stop shortly before. Kubernetes then also removes its name. */
export const followsStop = ({ lane, peer, at }: TimelineEvent): boolean =>
  findEvents(lane, ['peer-closed'], at - RESTART_GRACE_MS, at + 1500).some((stop) => stop.peer === peer);

function isLongElection(period: StatePeriod): boolean {
  const duration = getDuration(period);
  if (period.previous === 'started') return period.outcome !== 'changed' && duration >= SHUTDOWN_GRACE_MS / 2;
  // A log that begins during an election may have lost the lines of the start.
  const mayBeStarting = period.previous === null && !LINK_LOSSES.some((kind) => kind === period.first.kind);
  if (mayBeStarting && period.outcome === 'changed') return duration >= START_GRACE_MS;
  return duration >= SLOW_ELECTION_MS;
}

const beginsLongElection: Condition = (event) => {
  const period = findLookingPeriod(event);
  return period?.first === event && isLongElection(period);
};

/** Whether the server stayed without a leader while it could not reach a peer. */
function isStuck(period: StatePeriod, isPeerRunning: boolean): boolean {
  const duration = getDuration(period);
  if (isLongElection(period)) return true;
  if (period.outcome === 'changed') return isPeerRunning && duration >= START_GRACE_MS;
  if (isServing(period.previous)) return isPeerRunning && duration >= 3000;
  return period.outcome === 'open' || duration >= SLOW_ELECTION_MS;
}

/** Whether a server without a log was the leader, and was the only one to stop after the quorum had formed. */
const isOnlyLeaderStop: Condition = ({ lane, peer, at }, { servers }) => {
  const served = findEvents(lane, ['routine-warning']).filter(({ detail }) => detail !== null);
  return (
    servers.length >= 2 &&
    served.some((event) => event.until > at) &&
    findEvents(lane, ['leader-closed'], at - 1500, at + 1500).length > 0 &&
    servers.every((server) => findEvents(server, ['peer-closed'], served[0]?.at).every((stop) => stop.peer === peer))
  );
};

/** Whether the peer failed to reach this server at the same time, or logged nothing more while this server carried on. */
const isConfirmedByPeerLog: Condition = (event, timeline) => {
  const { lane, at, until } = event;
  const peer = findServer(timeline, event.peer);
  if (peer === undefined) return followsStop(event) && isOnlyLeaderStop(event, timeline);
  const hasCarriedOn = lane.end - at >= SLOW_ELECTION_MS || findEvents(lane, ['routine-warning'], at).length > 0;
  if (followsStop(event) && peer.end < at && hasCarriedOn) return true;
  return findEvents(peer, CONNECT_FAILURES).some((other) => {
    if (other.peer !== lane.serverId) return false;
    // The side that still has a quorum stops trying, and a server that had been stopped would not try at all.
    const isCutOff = followsStop(event) && followsStop(other) && Math.abs(other.at - at) < 1500;
    return (isCutOff ? until - at : Math.min(until, other.until) - Math.max(at, other.at)) >= 5000;
  });
};

const isHarmfulConnectFailure: Condition = (event, timeline) => {
  const { lane, kind, at, until } = event;
  const hasStopped = followsStop(event);
  if (lane.periods.length === 0) {
    if (lane.isWarningLog && isConfirmedByPeerLog(event, timeline)) return true;
    // Without INFO lines, only the end of the retries shows that the problem was solved.
    const lastLine = Math.max(lane.end, ...(hasStopped ? timeline.servers.map(({ end }) => end) : []));
    if (lastLine - until > (hasStopped ? Math.max(5000, until - at) : START_GRACE_MS)) return false;
    const limitMs = kind === 'peer-refused' || hasStopped ? SHUTDOWN_GRACE_MS : SLOW_ELECTION_MS;
    return lane.isFragment || until - at >= limitMs;
  }
  const period = findLookingPeriod(event);
  if (period !== undefined && isStuck(period, wasPeerRunning(event, timeline))) return true;
  if (hasPeerReturned(event, timeline)) return false;
  // A server that stops during a handshake resets that one connection.
  const mayHaveStopped = kind === 'peer-refused' || (kind === 'peer-tls-failed' && event.count === 1);
  return lane.end - at >= RESTART_GRACE_MS || !(mayHaveStopped || hasStopped);
};

const isNearReconfig: Condition = ({ at }, { servers }) =>
  servers.some((lane) => findEvents(lane, ['reconfigured'], at - 10_000, at + RESTART_GRACE_MS).length > 0);

const isRepeated: Condition = ({ lane, kind, at, count }) =>
  lane.isFragment || count >= 3 || findEvents(lane, [kind], at - 60_000, at + 60_000).length >= 3;

/** Without INFO lines: whether a follower left the quorum, and did not repeat the warning of its previous start. */
const lacksStartWarning: Condition = ({ peer, at }, timeline) => {
  const warnings = findServer(timeline, peer)?.byKind.get('routine-warning') ?? [];
  return (
    warnings.some(({ detail }) => detail === null) &&
    warnings.every(({ until }) => until < at) &&
    timeline.servers.some((lane) => findEvents(lane, ['learner-closed'], at - 1500, at + 1500).length > 0)
  );
};

/**
 * Whether a server stopped and stayed away while the others carried on. In a rolling restart it comes back, and in a
 * shutdown of the ensemble the last server sees another one stop.
 */
const hasPeerVanished: Condition = (stop, timeline) => {
  if (hasPeerReturned(stop, timeline) || wasPeerRunning(stop, timeline) || isNearReconfig(stop, timeline)) return false;
  if (stop.kind === 'peer-closed' && stop.lane.periods.length > 0 && stop.lane.end - stop.at >= RESTART_GRACE_MS)
    return true;
  const others = timeline.servers.filter(({ serverId }) => serverId !== stop.peer);
  const carriesOn = (lane: TimelineLane): boolean =>
    lane.end >= stop.at - 1000 &&
    (lane.isWarningLog ? lacksStartWarning(stop, timeline) : isServing(lane.periods.at(-1)?.state ?? null)) &&
    findEvents(lane, ['peer-closed', 'started', 'stopped'], stop.at - 1000).every(({ peer }) => peer === stop.peer);
  const hasRestarted = findServer(timeline, stop.peer)
    ?.byKind.get('started')
    ?.some(({ at }) => at > stop.at);
  return !hasRestarted && others.length >= 2 && others.every(carriesOn);
};

const hasLeaderVanished: Condition = (event, timeline) =>
  findPeerStops(event, timeline).some((stop) => Math.abs(stop.at - event.at) < 1500 && hasPeerVanished(stop, timeline));

/** Without INFO lines, a follower's warning about its first zxid shows that it was a member. */
const wasMember: Condition = ({ lane, at }) =>
  findEvents(lane, ['following', 'leading', 'observing'], -Infinity, at).length > 0 ||
  findEvents(lane, ['routine-warning'], -Infinity, at).some(({ detail }) => detail !== null);

/** Whether another server stopped normally at that time. In a shutdown, this one can end before it notices that. */
const isNearNormalStop: Condition = ({ lane, at }, { servers }) =>
  servers.some((other) => other !== lane && findEvents(other, ['stopped'], at - 1500, at + 1500).length > 0);

const isUnexplainedLoss: Condition = (event, timeline) =>
  beginsLongElection(event, timeline) ||
  (findPeerStops(event, timeline).length === 0 &&
    !isNearNormalStop(event, timeline) &&
    !isNearReconfig(event, timeline));

/** A failed attempt to join a leader is normal when the vote changes, so it counts only if it repeats or persists. */
const isLastingJoinFailure: Condition = (event, timeline) =>
  isRepeated(event, timeline) || (!beganServing(event.lane, event.at) && findPeerStops(event, timeline).length === 0);

const isHarmfulStall: Condition = ({ lane, kind, at, value }, { servers }) => {
  const duration = value ?? 0;
  if (lane.kind === 'client') return false;
  if (duration >= HARMFUL_STALL_MS) return true;
  // One brief stall among many ordinary lines is not what an excerpt is about.
  if (lane.isFragment && (duration >= 2000 || findEvents(lane, [kind]).length * 5 >= lane.lines)) return true;
  const expiries = servers.flatMap((server) => findEvents(server, ['session-expired'], at - duration, at + 3000));
  return expiries.some((expiry) => duration >= ((expiry.value ?? Infinity) * 2) / 3);
};

const provesSession = ({ kind, session }: TimelineEvent): boolean =>
  kind === 'client-suspended' || (session !== null && session !== '0');

/** Clients lose their connection at every restart of a server, and may start before the servers do. */
const isLastingDisconnection: Condition = (event, { servers }) => {
  const period = findPeriod(event.lane, event.at);
  if (period?.state !== 'disconnected') return event.lane.isFragment;
  // Without INFO lines, a client's log shows that it had a session, but not that it reconnected.
  const hasOnlyLosses =
    !event.lane.byKind.has('client-connected') && servers.filter(({ isFragment }) => !isFragment).length > 1;
  if (hasOnlyLosses && event.lane.events.some(provesSession))
    return event.kind !== 'client-closed' && event.until - event.at >= SHUTDOWN_GRACE_MS;
  if (period.previous !== 'connected') return period.outcome === 'open';
  // The servers' logs tell better than the client's whether they were shut down.
  const isUnresolved = period.outcome === 'open' && servers.length === 0;
  return getDuration(period) >= (isUnresolved ? 5000 : SHUTDOWN_GRACE_MS);
};

const followsConnection = ({ lane, at }: TimelineEvent): boolean =>
  findEvents(lane, ['client-connected'], at - IMMEDIATE_DROP_MS, at).length > 0;

/** Whether a server keeps closing a client's connection right after it has accepted the session. */
export function isDroppedAgain(event: TimelineEvent): boolean {
  const { lane, at } = event;
  if (toTime(at) === null || event.session === null || !followsConnection(event)) return false;
  const drops = findEvents(lane, ['client-closed'], at - 30_000, at).filter(({ session }) => session === event.session);
  // An excerpt may end after the second loss. In a shutdown of the ensemble, refused connections follow.
  return drops.filter(followsConnection).length >= 3 || (drops.length >= 2 && lane.events.at(-1) === event);
}

/** An application whose session is connected has these errors on its connections to other services. */
const isRepeatedTlsFailure: Condition = (event, timeline) =>
  findPeriod(event.lane, event.at)?.state !== 'connected' && isRepeated(event, timeline);

const isLastingNameFailure: Condition = (event, timeline) => {
  const { lane, at, until } = event;
  if (lane.kind === 'client') return isLastingDisconnection(event, timeline);
  if (lane.isFragment || findEvents(lane, ['listener-failed', 'fatal'], at, until + 30_000).length > 0) return true;
  const period = findLookingPeriod(event) ?? findNextPeriod(lane, at);
  return period?.state === 'looking' && period.first.at - at < 10_000 && isStuck(period, false);
};

/** A follower that lags by a few transactions refuses a client briefly, which is part of the protocol. */
const isClientFarAhead: Condition = (event, timeline) => {
  const [seen = 0n, last = 0n] = (event.detail?.match(/0x[0-9a-f]+/g) ?? []).map(BigInt);
  return isRepeated(event, timeline) || last === 0n || seen >> 32n > (last >> 32n) + 1n;
};

/** An application may expect an occasional error reply, but then does not log it as an error. */
const isUnhandled: Condition = (event, timeline) =>
  event.level === 'ERROR' || event.level === 'FATAL' || isRepeated(event, timeline);

const isFragment: Condition = ({ lane }) => lane.isFragment;
const isUnexplainedInFragment: Condition = (event, timeline) =>
  timeline.servers.every(({ isFragment }) => isFragment) && findPeerStops(event, timeline).length === 0;
const always: Condition = () => true;

/** The kinds that count only under a condition, and the symptoms, which no cause states. */
export const TRIGGER_CONDITIONS: Partial<Record<EventKind, Condition>> = {
  looking: beginsLongElection,
  'election-waiting': (event, timeline) =>
    beginsLongElection(event, timeline) || (event.lane.isFragment && !event.lane.byKind.has('started')),
  'leader-timeout': always,
  'learner-timeout': always,
  'leader-closed': (event, timeline) => isUnexplainedLoss(event, timeline) || hasLeaderVanished(event, timeline),
  'quorum-lost': isUnexplainedLoss,
  'learner-closed': isUnexplainedInFragment,
  'join-failed': isLastingJoinFailure,
  'sync-interrupted': isLastingJoinFailure,
  'sync-timeout': (event, timeline) => findPeerStops(event, timeline).length === 0,
  'peer-closed': hasPeerVanished,
  standalone: wasMember,
  'peer-refused': isHarmfulConnectFailure,
  'peer-timeout': isHarmfulConnectFailure,
  'peer-unresolved': isHarmfulConnectFailure,
  'peer-tls-failed': isHarmfulConnectFailure,
  unresolved: isLastingNameFailure,
  'unknown-member': (event, timeline) => !isNearReconfig(event, timeline),
  'not-serving': isUnexplainedInFragment,
  'listener-failed': always,
  fatal: always,
  'slow-fsync': isHarmfulStall,
  pause: isHarmfulStall,
  'file-skipped': isFragment,
  'empty-start': isDataLoss,
  'client-ahead': isClientFarAhead,
  'client-tls-mismatch': isRepeatedTlsFailure,
  'peer-tls-mismatch': isRepeatedTlsFailure,
  // A connection that a server has opened to a member is never a probe, so one failure is enough.
  'bad-certificate': (event, timeline) =>
    isRepeatedTlsFailure(event, timeline) || findEvents(event.lane, ['peer-tls-failed'], event.at, event.at).length > 0,
  'unsupported-request': isUnhandled,
  'acl-denied': isUnhandled,
  'session-rejected': ({ lane, session }, { servers }) =>
    lane.isFragment ||
    servers.some((server) => server.byKind.get('session-expired')?.some((expiry) => expiry.session === session)),
  'client-timeout': always,
  'client-expired': always,
  'client-gave-up': always,
  'client-stalled': isFragment,
  'client-call-failed': isFragment,
  'client-closed': (event, timeline) => isLastingDisconnection(event, timeline) || isDroppedAgain(event),
  'client-refused': isLastingDisconnection,
  'client-unresolved': isLastingDisconnection,
};
