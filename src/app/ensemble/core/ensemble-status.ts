/**
 * Derives the status of an ensemble. Views, alerts and CLI commands all describe servers from this status instead of
 * the raw replies, so that they cannot disagree.
 */

import type { EnsemblePollResult, MemberState } from '#core/model/ensemble-poll.ts';
import { assessEnsembleHealth, type EnsembleHealth } from '#core/model/ensemble-health.ts';
import type { ClusterStatus } from '../contract/cluster.ts';
import { deriveMemberState } from './member-state.ts';
import { toEnsemblePollResult } from './poll-result.ts';

export interface EnsembleStatus {
  readonly health: EnsembleHealth;
  /** `unknown` includes a server without a leader, if the members that do not reply could have one. */
  readonly quorum: 'present' | 'lost' | 'unknown';
  /** The state of each server, keyed by `host:port`. */
  readonly states: ReadonlyMap<string, MemberState>;
  /** The server that reports itself as the leader. */
  readonly leader: string | null;
  /** The number of observers that are serving. `health` counts only voters. */
  readonly observers: number;
}

export function deriveEnsembleStatus(poll: EnsemblePollResult): EnsembleStatus {
  const health = assessEnsembleHealth(poll);
  const inSync = health.notes.find(({ kind }) => kind === 'unseen')?.servers ?? [];
  // A failed tunnel or proxy refuses, closes or ignores connections just as a failed server does.
  const mayBeOwnLink = health.verdict === 'none' && !poll.isLocal;
  const serving = poll.servers.filter(({ state }) => state === 'up');
  const isServing = serving.length > 0 || ['seen', 'atLeast', 'member'].includes(health.verdict);
  return {
    health,
    quorum: isQuorumLost(health) ? 'lost' : isServing ? 'present' : 'unknown',
    // A server may refuse this client's connections while the leader reports it as synchronized. Such a server is
    // unreachable, but not down.
    states: new Map(
      poll.servers.map(({ server, state }) => [
        server,
        mayBeOwnLink || (state === 'down' && inSync.includes(server)) ? 'unreachable' : state,
      ]),
    ),
    leader: serving.find(({ role }) => role === 'leader')?.server ?? null,
    observers: serving.filter(({ role }) => role === 'observer').length,
  };
}

/** Returns whether enough members have been observed to say that the ensemble has no leader. */
export const isQuorumLost = ({ verdict }: EnsembleHealth): boolean => verdict === 'electing' || verdict === 'stopped';

/** Returns whether some servers respond, but none of them has a leader. Other members may still have one. */
export const isEnsembleLeaderless = ({ verdict }: EnsembleHealth): boolean =>
  ['electing', 'stopped', 'singleLeaderless', 'singleReadOnly', 'adrift'].includes(verdict);

/** Returns whether no server responds. Either all are down, or this computer's link to them has failed. */
export const isEnsembleUnreachable = ({ verdict }: EnsembleHealth): boolean =>
  ['none', 'singleDown', 'singleHangs'].includes(verdict);

/** Dates the period in which no quorum has been seen, given a poll and the one before it. */
export function dateOutage(status: ClusterStatus, before: ClusterStatus | null): Pick<ClusterStatus, 'outage'> {
  if (deriveEnsembleStatus(toEnsemblePollResult(status, undefined)).quorum === 'present') return {};
  return { outage: before?.outage ?? { sinceMs: status.atMs, lastServingAtMs: before && findLastServingMs(before) } };
}

/** A poll ends only after its slowest server has timed out, which can be long after the others have replied. */
function findLastServingMs({ atMs, servers }: ClusterStatus): number {
  const replyTimes = servers.filter((server) => deriveMemberState(server) === 'up').map((server) => server.atMs);
  return replyTimes.length === 0 ? atMs : Math.max(...replyTimes);
}
