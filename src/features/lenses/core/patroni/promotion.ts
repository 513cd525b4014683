/** Determines which replicas Patroni could promote (`Ha.is_healthiest_node`). */

import type { Phrase } from '../../contract.ts';
import { say, size, type Words } from '../kit/phrases.ts';
import { isSyncStandby, listReplicas, type Cluster } from './cluster.ts';
import { hasLasted, type Member } from './member.ts';
import { OBSTACLES } from './texts.ts';

export interface Obstacle {
  readonly reason: Phrase;
  /** Whether a restart or a switchover explains the obstacle, so that it should disappear without intervention. */
  readonly isTransient: boolean;
}

/** Returns why Patroni would not promote this replica, or null if the znodes show no reason. */
export function findObstacle(cluster: Cluster, member: Member): Obstacle | null {
  const { leader, sync, ttlMs, minTimeline, maxLagBytes } = cluster;
  const { name, state, phase, lag = 0, timeline = Infinity } = member;
  // A live leader rewrites the sync znode when standbys come and go.
  const isSyncChanging = leader != null && !hasLasted(sync?.unchangedMs, ttlMs);
  const checks: readonly (readonly [applies: boolean, words: Words, isTransient: boolean])[] = [
    [member.isNoFailover, OBSTACLES.tag, false],
    [phase !== 'running', OBSTACLES.state, phase === 'changing'],
    [!satisfiesSyncMode(cluster, member), sync?.quorum == null ? OBSTACLES.notSync : OBSTACLES.quorum, isSyncChanging],
    [member.isLagging === true, OBSTACLES.lag, leader != null && isCatchingUp(cluster, member)],
    [timeline < minTimeline, OBSTACLES.timeline, leader != null && !hasLasted(leader.ageMs, ttlMs)],
  ];
  const check = checks.find(([applies]) => applies);
  if (check === undefined) return null;
  const [, words, isTransient] = check;
  return { reason: say(words, { name, state, lag: size(lag), maxLag: size(maxLagBytes) }), isTransient };
}

/** Whether a replica has not yet had the time to catch up after its own start or after a change of leader. */
export function isCatchingUp({ leader, ttlMs }: Cluster, member: Member): boolean {
  const isReconnecting = member.isReplicating === false && !hasLasted(member.unchangedMs, ttlMs);
  return isReconnecting || !hasLasted(member.ageMs, ttlMs) || !hasLasted(leader?.ageMs, ttlMs);
}

function satisfiesSyncMode(cluster: Cluster, candidate: Member): boolean {
  const { sync } = cluster;
  if (sync === null || candidate.name.toLowerCase() === sync.leader) return true;
  if (sync.quorum === null) return isSyncStandby(cluster, candidate);
  // In quorum mode any replica may win, provided that it can compare its position with enough voters.
  const voters = listReplicas(cluster).filter(
    (member) =>
      member.phase !== 'down' &&
      !member.isNoFailover &&
      (isSyncStandby(cluster, member) || member.name.toLowerCase() === sync.leader),
  );
  return voters.length > sync.quorum;
}

/**
 * The replica whose manual promotion loses the fewest transactions. Patroni promotes a named candidate without
 * comparing it with the others. Positions on different timelines are not comparable, so the timeline comes first.
 */
export function findBestCandidate(cluster: Cluster): Member | undefined {
  const candidates = listReplicas(cluster).filter(({ phase, isNoFailover }) => phase === 'running' && !isNoFailover);
  if (candidates.some(({ position }) => position === undefined)) return undefined;
  const hasTimelines = candidates.every(({ timeline }) => timeline !== undefined);
  const compareTimelines = (a: Member, b: Member): number => (hasTimelines ? (b.timeline ?? 0) - (a.timeline ?? 0) : 0);
  return candidates.sort((a, b) => compareTimelines(a, b) || (b.position ?? 0) - (a.position ?? 0))[0];
}
