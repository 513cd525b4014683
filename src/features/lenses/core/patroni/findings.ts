/**
 * Finds the problems of a Patroni cluster. A state that a restart or a switchover explains is reported only as info.
 */

import type { LensFinding } from '../../contract.ts';
import { asText } from '../kit/fields.ts';
import { joined, say, size, span, type Facts } from '../kit/phrases.ts';
import { findingsBy, type Subject } from '../kit/report.ts';
import { keepDestructiveStepsIf } from '../kit/steps.ts';
import type { Tree } from '../kit/tree.ts';
import { findLeader, isSyncStandby, listReplicas, type Cluster } from './cluster.ts';
import { createFindingTexts, type FindingCode } from './finding-texts.ts';
import { hasLasted, type Member } from './member.ts';
import { findBestCandidate, findObstacle, isCatchingUp } from './promotion.ts';
import { WORDS } from './texts.ts';

const plainFinding = findingsBy(createFindingTexts('{scope}'));
const citusFinding = findingsBy(createFindingTexts('{scope} --group {group}'));

export function findProblems(cluster: Cluster, tree: Tree): LensFinding[] {
  const { leader, failover, isPaused } = cluster;
  const at = asText(failover?.json['scheduled_at']);
  const to = asText(failover?.json['member']) || say(WORDS.anyReplica);
  const reportIf = (applies: boolean, code: FindingCode, path: string, facts?: Facts): LensFinding[] =>
    report(cluster, code, applies ? [{ name: '', path: tree.path(path) }] : [], facts);
  return [
    ...(leader === null ? explainMissingLeader(cluster, tree) : []),
    ...reportIf(leader?.session === null, 'persistentLeader', 'leader', { leader: leader?.text ?? '' }),
    ...(leader ? findMissingSyncStandby(cluster, tree) : []),
    ...reportIf(isPaused && leader !== null, 'paused', 'config'),
    ...(leader ? findMemberProblems(cluster) : []),
    ...reportIf(leader != null && isEveryReplicaBlocked(cluster), 'noSuccessor', 'members', listObstacles(cluster)),
    ...reportIf(at !== '', 'scheduled', 'failover', { at, to }),
  ];
}

function report(cluster: Cluster, code: FindingCode, subjects: readonly Subject[], facts?: Facts): LensFinding[] {
  const { scope, group, ttlMs } = cluster;
  const finding = group === null ? plainFinding : citusFinding;
  return finding(code, subjects, () => ({ scope, group: group ?? '', ttl: span(ttlMs), ...facts }));
}

const isEveryReplicaBlocked = (cluster: Cluster): boolean =>
  cluster.hasAllMembers &&
  listReplicas(cluster).every((member) => findObstacle(cluster, member)?.isTransient === false);

function listObstacles(cluster: Cluster): Facts {
  const replicas = listReplicas(cluster);
  const reasons = replicas.flatMap((member) => findObstacle(cluster, member)?.reason ?? []);
  return { reasons: replicas.length === 0 ? say(WORDS.noReplica) : joined(reasons, ['; ', '；']) };
}

function classifyMissingLeader(cluster: Cluster): FindingCode {
  const { members, hasAllMembers, initialize, failover, status, isPaused, ttlMs } = cluster;
  if (hasAllMembers && members.length === 0) return 'noMembers';
  const isEmpty = ({ json }: Member): boolean => json['role'] === 'uninitialized';
  const isIdle = hasAllMembers && members.every(({ state }) => state === 'stopped') && members.some(isEmpty);
  if (initialize?.text === '')
    return isIdle && hasLasted(initialize.ageMs, ttlMs) ? 'waitsForBootstrap' : 'bootstrapping';
  if (initialize === null && isIdle && members.some(({ ageMs }) => !hasLasted(ageMs, ttlMs))) return 'bootstrapping';
  if (initialize && isIdle) return 'waitsForBootstrap';
  const hasRunningMember = members.some(({ phase }) => phase === 'running');
  const isRequested =
    Boolean(failover?.json['member'] ?? failover?.json['leader']) &&
    failover?.json['scheduled_at'] == null &&
    !hasLasted(failover?.unchangedMs, ttlMs);
  if (isRequested && hasRunningMember) return 'electing';
  if (isPaused) return 'pausedWithoutLeader';
  if (isEveryReplicaBlocked(cluster)) return 'nobodyFit';
  // A leader that shuts down cleanly writes its position as its last action. A crashed leader has written nothing for
  // one ttl by the time its lock expires.
  return hasRunningMember && !hasLasted(status.unchangedMs, ttlMs) ? 'electing' : 'noLeader';
}

function explainMissingLeader(cluster: Cluster, tree: Tree): LensFinding[] {
  const code = classifyMissingLeader(cluster);
  const best = findBestCandidate(cluster);
  const path = tree.path(code === 'waitsForBootstrap' ? 'initialize' : 'members');
  // A stopped member that still has its data may be about to start.
  const mayHaveData =
    code === 'waitsForBootstrap' && cluster.members.some(({ json }) => json['role'] !== 'uninitialized');
  const findings = report(cluster, code, [{ name: '', path, confidence: mayHaveData ? 'inferred' : undefined }], {
    ...listObstacles(cluster),
    last: asText(cluster.history?.at(-1)?.[4]) || say(WORDS.lastLeader),
    best: best?.name ?? '',
  });
  return keepDestructiveStepsIf(code !== 'nobodyFit' || best !== undefined, findings);
}

function findMissingSyncStandby(cluster: Cluster, tree: Tree): LensFinding[] {
  const { sync, hasAllMembers, ttlMs } = cluster;
  if (sync?.isStrict !== true || !hasAllMembers) return [];
  // Newer releases keep a dead standby in the sync znode, so its name there does not show that commits proceed.
  const connected = listReplicas(cluster).filter(
    ({ phase, isReplicating }) => phase === 'running' && isReplicating !== false,
  );
  if (connected.some((member) => isSyncStandby(cluster, member))) return [];
  // The leader is about to choose a new standby, or the replicas are about to follow a new leader.
  const isChanging = connected.length > 0 || isCatchingUpAfterPromotion(cluster);
  if (isChanging && !hasLasted(sync.unchangedMs, ttlMs)) return [];
  const confidence = connected.length > 0 ? 'inferred' : undefined;
  return report(cluster, 'noSyncStandby', [{ name: '', path: tree.path('sync'), confidence }]);
}

const isCatchingUpAfterPromotion = (cluster: Cluster): boolean =>
  !hasLasted(cluster.leader?.ageMs, cluster.ttlMs) && listReplicas(cluster).some(({ phase }) => phase === 'running');

function findMemberProblems(cluster: Cluster): LensFinding[] {
  const { leader, members, ttlMs } = cluster;
  const current = findLeader(cluster)?.timeline ?? 0;
  const reportMembers = (code: FindingCode, subjects: readonly Member[]): LensFinding[] => {
    const [first] = subjects;
    if (first === undefined) return [];
    const { state, lag = 0, timeline = 0 } = first;
    const facts = { state, lag: size(lag), timeline: String(timeline), current: String(current) };
    return keepDestructiveStepsIf(canReinitialize(cluster, first), report(cluster, code, subjects, facts));
  };
  const replicas = listReplicas(cluster).filter(({ phase, isPrimary }) => phase === 'running' && !isPrimary);
  const settled = replicas.filter((member) => !isCatchingUp(cluster, member));
  const lagging = settled.filter(({ isLagging }) => isLagging === true);
  // Just after a promotion, the previous leader's znode can still say that it is a primary.
  const isCurrent = ({ unchangedMs }: Member): boolean => hasLasted(leader?.ageMs, Math.min(ttlMs, unchangedMs ?? 0));
  const subjects: readonly (readonly [FindingCode, readonly Member[]])[] = [
    ['secondPrimary', listReplicas(cluster).filter((member) => member.isPrimary && isCurrent(member))],
    ['notRunning', members.filter(({ phase }) => phase === 'down')],
    ['oldTimeline', settled.filter(({ timeline = Infinity, isReplicating }) => timeline < current && !isReplicating)],
    ['lagging', lagging],
    ['restarting', members.filter(({ phase }) => phase === 'changing')],
    ['maybeLagging', replicas.filter((member) => member.isLagging !== false && !lagging.includes(member))],
    ['pendingRestart', members.filter(({ json }) => json['pending_restart'] === true)],
  ];
  return subjects.flatMap(([code, those]) => reportMembers(code, those));
}

/** `patronictl reinit` erases a replica. It is advised only if the replica is stuck and a running leader can be copied. */
function canReinitialize(cluster: Cluster, member: Member): boolean {
  const leader = findLeader(cluster);
  if (leader?.phase !== 'running' || member === leader || member.isPrimary) return false;
  if (member.state === 'start failed') return true;
  return member.phase === 'running' && member.isReplicating === false && (member.unchangedMs ?? 0) >= cluster.ttlMs;
}
