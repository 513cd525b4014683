/** Causes that keep servers from finding or joining each other. */

import { isLoopbackEndpoint } from '#core/model/server-address.ts';
import {
  findEvents,
  findPeriod,
  findServer,
  isServing,
  wasRunning,
  type Timeline,
  type TimelineEvent,
} from '../timeline/timeline.ts';
import { hasReachedServer } from './client-inferences.ts';
import { LINK_LOSSES, namePeers, selectKinds, unique, type Episode, type Inference } from './episode.ts';
import { findPeerStops, followsStop, getDuration } from './triggers.ts';

export const inferDnsFailure: Inference = ({ triggers, timeline }) => {
  const evidence = selectKinds(triggers, 'peer-unresolved', 'unresolved', 'client-unresolved');
  if (evidence.length === 0) return null;
  const isProven = evidence.some(
    (event) =>
      measureFailureWhileListening(event, timeline) >= 3000 ||
      (event.kind === 'unresolved' &&
        findEvents(event.lane, ['listener-failed'], event.at, event.until + 30_000).length > 0),
  );
  const named = evidence.filter(({ peer }) => peer !== null);
  return {
    confidence: isProven ? 'high' : named.some(followsStop) ? 'low' : 'medium',
    evidence,
    servers: namePeers(timeline, named.length > 0 ? named : evidence),
  };
};

const findLastBinding = (lane: TimelineEvent['lane'] | undefined, at: number): TimelineEvent | undefined =>
  lane && findEvents(lane, ['election-bound'], -Infinity, at).at(-1);

/** Returns for how long connections failed while the peer's own log shows it listening. */
function measureFailureWhileListening({ peer, at, until }: TimelineEvent, timeline: Timeline): number {
  const lane = findServer(timeline, peer);
  const last = Math.min(until, lane?.end ?? until) - 500;
  const binding = findLastBinding(lane, last);
  if (binding === undefined || !wasRunning(binding.lane, last, 500)) return 0;
  return last - Math.max(at, binding.at);
}

export const inferLoopbackBinding: Inference = ({ triggers, timeline }) => {
  const failures = selectKinds(triggers, 'peer-refused').filter(({ detail }) => detail !== null);
  const getHost = (address: string | null): string | undefined => address?.replace(/:\d+$/, '');
  for (const failure of failures) {
    const binding = findLastBinding(findServer(timeline, failure.peer), failure.until);
    if (
      binding === undefined ||
      !isLoopbackEndpoint(binding.detail) ||
      getHost(binding.detail) === getHost(failure.detail)
    )
      continue;
    const confidence = isLoopbackEndpoint(failure.detail) ? 'low' : 'high';
    return { confidence, evidence: [binding, failure], servers: [binding.lane.name] };
  }
  for (const failure of failures) {
    const binding = findLastBinding(failure.lane, failure.until);
    if (binding !== undefined && isLoopbackEndpoint(binding.detail) && !isLoopbackEndpoint(failure.detail))
      return { confidence: 'medium', evidence: [binding, failure] };
  }
  return null;
};

export const inferUnreachablePort: Inference = ({ triggers, timeline }) => {
  // A connection that once worked and then broke is a partition or a stopped server.
  const hasBroken = selectKinds(triggers, ...LINK_LOSSES).length > 0;
  const failures = selectKinds(triggers, 'peer-refused', 'peer-timeout').filter((failure) => !followsStop(failure));
  const proven = failures.filter((failure) => measureFailureWhileListening(failure, timeline) >= 3000);
  if (proven.length > 0 && !hasBroken)
    return { confidence: 'high', evidence: proven, servers: namePeers(timeline, proven) };
  if (selectKinds(triggers, 'address-not-local').length > 0) return null;
  if (failures.length > 0) {
    const isBlocked = !hasBroken && failures.some(({ kind }) => kind === 'peer-timeout');
    return { confidence: isBlocked ? 'medium' : 'low', evidence: failures, servers: namePeers(timeline, failures) };
  }
  const joins = selectKinds(triggers, 'join-failed').filter(({ message }) =>
    /Failed connect|ConnectException/.test(message),
  );
  return joins.length > 0 ? { confidence: 'low', evidence: joins, servers: [] } : null;
};

/** Usually only a server's own line has the wildcard address. A server that connects there may have a wrong myid. */
export const inferWildcardPeer: Inference = ({ triggers }) => {
  const evidence = selectKinds(triggers, 'peer-refused').filter(({ detail }) => detail?.startsWith('0.0.0.0:'));
  return evidence.length === 0 ? null : { confidence: 'low', evidence };
};

function findStops({ triggers, timeline }: Episode): TimelineEvent[] {
  const losses = selectKinds(triggers, 'leader-closed', 'quorum-lost', 'looking', 'peer-refused');
  const stops = losses.flatMap((loss) =>
    findPeerStops(loss, timeline).filter(({ peer }) => (loss.peer ?? peer) === peer),
  );
  return unique([...selectKinds(triggers, 'peer-closed'), ...selectKinds(stops, 'peer-closed')]);
}

/** A host that fails closes no connections. Its peers time out, and its own log continues with a start. */
function findSilentRestarts({ triggers, timeline }: Episode): TimelineEvent[] {
  const timeout = selectKinds(triggers, 'leader-timeout', 'learner-timeout')[0];
  if (timeout === undefined) return [];
  return timeline.servers.flatMap((lane) => {
    const period = findPeriod(lane, timeout.at);
    const isCounterpart = period?.state === (timeout.kind === 'leader-timeout' ? 'leading' : 'following');
    if (!isCounterpart || period.outcome !== 'restarted' || period.end >= timeout.at || lane.clock.samples === 0)
      return [];
    return findEvents(lane, ['started'], timeout.at, timeout.at + 900_000).slice(0, 1);
  });
}

export const inferStoppedServer: Inference = (episode) => {
  const { triggers, timeline } = episode;
  if (selectKinds(triggers, 'crashed').length > 0) return null;
  const restarts = findSilentRestarts(episode);
  if (restarts.length > 0) return { confidence: 'medium', evidence: restarts };
  const stops = findStops(episode);
  if (stops.length > 0) {
    const hasTimedOut = selectKinds(triggers, 'leader-timeout', 'learner-timeout').length > 0;
    // A log without INFO lines would not show that the server came back.
    const hasNoStates = stops.every(({ lane }) => lane.periods.length === 0);
    return {
      confidence: hasTimedOut || hasNoStates ? 'low' : 'medium',
      evidence: stops,
      servers: namePeers(timeline, stops),
    };
  }
  const refusals = selectKinds(triggers, 'client-refused').filter(
    (event) => /refused/i.test(event.message) && hasReachedServer(event),
  );
  const isClientsOnly = triggers.every(({ lane }) => lane.kind === 'client');
  // A server that accepts connections again, and then closes them, is running.
  const isStillRefusing = refusals.some(({ until }) =>
    selectKinds(triggers, 'client-closed').every((closed) => closed.until <= until),
  );
  return isStillRefusing && isClientsOnly ? { confidence: 'low', evidence: refusals, servers: [] } : null;
};

/** The leader gives up on a follower that has not loaded the snapshot within `initLimit`. */
export const inferSlowSync: Inference = ({ triggers }) => {
  const interrupted = selectKinds(triggers, 'sync-interrupted');
  if (interrupted.length === 0) return null;
  const timeouts = selectKinds(triggers, 'sync-timeout', 'learner-timeout');
  const isSlow = interrupted.some(({ lane, at, message }) => {
    const period = findPeriod(lane, at);
    return (
      message.includes('timed out') || (period !== undefined && isServing(period.state) && getDuration(period) >= 5000)
    );
  });
  return { confidence: isSlow || timeouts.length > 0 ? 'medium' : 'low', evidence: [...interrupted, ...timeouts] };
};

/** A follower does not log the rollover, but it enters the election with the last zxid of the epoch. */
export const inferRollover: Inference = ({ triggers, events }) => {
  const losses = selectKinds(triggers, 'leader-closed');
  const evidence = selectKinds(events, 'looking').filter(
    ({ detail, at }) =>
      /fffff[0-9a-f]{3}$/.test(detail ?? '') && losses.some((loss) => Math.abs(loss.at - at) < 10_000),
  );
  return evidence.length > 0 ? { confidence: 'medium', evidence, servers: [] } : null;
};
