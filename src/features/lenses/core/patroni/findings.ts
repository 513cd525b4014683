/**
 * Finds the problems of a Patroni cluster. If a restart or a switchover can explain an unusual state, the finding has
 * only the severity "info".
 */

import { formatByteSize } from '#core/base/units.ts';
import { joinMessages } from '#core/base/keyed-message.ts';
import type { LensFinding } from '../../contract.ts';
import { asStringOrEmpty } from '../kit/fields.ts';
import { renderLensTemplate, formatLocalizedDuration, type LensTemplateParams } from '../kit/phrases.ts';
import { createLensFindingFactory, type LensFindingSubject } from '../kit/report.ts';
import { keepDestructiveStepsIf } from '../kit/steps.ts';
import type { LensTree } from '../kit/tree.ts';
import { findPatroniLeader, isPatroniSyncStandby, listPatroniReplicas, type PatroniClusterState } from './cluster.ts';
import { createPatroniFindingTexts, type PatroniFindingCode } from './finding-texts.ts';
import { hasLastedAtLeast, type PatroniMember } from './member.ts';
import { findBestPromotionCandidate, findPromotionObstacle, isPatroniReplicaCatchingUp } from './promotion.ts';
import { PATRONI_LABELS } from './texts.ts';

const createPlainFindings = createLensFindingFactory(createPatroniFindingTexts('{scope}'));
const createCitusFindings = createLensFindingFactory(createPatroniFindingTexts('{scope} --group {group}'));

export function findPatroniProblems(cluster: PatroniClusterState, tree: LensTree): LensFinding[] {
  const { leader, failover, isPaused } = cluster;
  const at = asStringOrEmpty(failover?.json['scheduled_at']);
  const to = asStringOrEmpty(failover?.json['member']) || renderLensTemplate(PATRONI_LABELS.anyReplica);
  const reportIf = (
    applies: boolean,
    code: PatroniFindingCode,
    path: string,
    facts?: LensTemplateParams,
  ): LensFinding[] => report(cluster, code, applies ? [{ name: '', path: tree.path(path) }] : [], facts);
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

function report(
  cluster: PatroniClusterState,
  code: PatroniFindingCode,
  subjects: readonly LensFindingSubject[],
  facts?: LensTemplateParams,
): LensFinding[] {
  const { scope, group, ttlMs } = cluster;
  const createFindings = group === null ? createPlainFindings : createCitusFindings;
  return createFindings(code, subjects, () => ({
    scope,
    group: group ?? '',
    ttl: formatLocalizedDuration(ttlMs),
    ...facts,
  }));
}

const isEveryReplicaBlocked = (cluster: PatroniClusterState): boolean =>
  cluster.hasAllMembers &&
  listPatroniReplicas(cluster).every((member) => findPromotionObstacle(cluster, member)?.isTransient === false);

function listObstacles(cluster: PatroniClusterState): LensTemplateParams {
  const replicas = listPatroniReplicas(cluster);
  const reasons = replicas.flatMap((member) => findPromotionObstacle(cluster, member)?.reason ?? []);
  return {
    reasons: replicas.length === 0 ? renderLensTemplate(PATRONI_LABELS.noReplica) : joinMessages('semicolon', reasons),
  };
}

function classifyMissingLeader(cluster: PatroniClusterState): PatroniFindingCode {
  const { members, hasAllMembers, status, isPaused, ttlMs } = cluster;
  if (hasAllMembers && members.length === 0) return 'noMembers';

  const bootstrapState = classifyBootstrap(cluster);
  if (bootstrapState !== null) return bootstrapState;

  const hasRunningMember = members.some(({ phase }) => phase === 'running');
  if (isFailoverJustRequested(cluster) && hasRunningMember) return 'electing';
  if (isPaused) return 'pausedWithoutLeader';
  if (isEveryReplicaBlocked(cluster)) return 'nobodyFit';

  // A leader writes its WAL position to the status znode just before a clean shutdown. So a recently written status
  // means that a normal handover is in progress. After a crash, the status is already at least `ttlMs` old when the
  // leader lock expires.
  return hasRunningMember && !hasLastedAtLeast(status.unchangedMs, ttlMs) ? 'electing' : 'noLeader';
}

/** Returns whether a bootstrap is in progress or the members wait for one in vain. Null if neither applies. */
function classifyBootstrap(cluster: PatroniClusterState): 'bootstrapping' | 'waitsForBootstrap' | null {
  const { members, hasAllMembers, initialize, ttlMs } = cluster;
  const isEmpty = ({ json }: PatroniMember): boolean => json['role'] === 'uninitialized';
  const isIdle = hasAllMembers && members.every(({ state }) => state === 'stopped') && members.some(isEmpty);

  // A member creates the initialize znode empty, and fills it when its bootstrap has succeeded.
  if (initialize?.text === '')
    return isIdle && hasLastedAtLeast(initialize.ageMs, ttlMs) ? 'waitsForBootstrap' : 'bootstrapping';
  if (!isIdle) return null;
  if (initialize) return 'waitsForBootstrap';

  const hasNewMember = members.some(({ ageMs }) => !hasLastedAtLeast(ageMs, ttlMs));
  return initialize === null && hasNewMember ? 'bootstrapping' : null;
}

/** Whether an immediate failover or switchover was requested less than one TTL ago. */
function isFailoverJustRequested({ failover, ttlMs }: PatroniClusterState): boolean {
  const namesMember = Boolean(failover?.json['member'] ?? failover?.json['leader']);
  const isScheduled = failover?.json['scheduled_at'] != null;
  return namesMember && !isScheduled && !hasLastedAtLeast(failover?.unchangedMs, ttlMs);
}

function explainMissingLeader(cluster: PatroniClusterState, tree: LensTree): LensFinding[] {
  const code = classifyMissingLeader(cluster);
  const best = findBestPromotionCandidate(cluster);
  const path = tree.path(code === 'waitsForBootstrap' ? 'initialize' : 'members');
  // A stopped member that still has its data may be about to start, so that no bootstrap is needed. In that case, the
  // finding is only "inferred".
  const mayHaveData =
    code === 'waitsForBootstrap' && cluster.members.some(({ json }) => json['role'] !== 'uninitialized');
  const findings = report(cluster, code, [{ name: '', path, confidence: mayHaveData ? 'inferred' : undefined }], {
    ...listObstacles(cluster),
    last: asStringOrEmpty(cluster.history?.at(-1)?.[4]) || renderLensTemplate(PATRONI_LABELS.lastLeader),
    best: best?.name ?? '',
  });
  return keepDestructiveStepsIf(code !== 'nobodyFit' || best !== undefined, findings);
}

function findMissingSyncStandby(cluster: PatroniClusterState, tree: LensTree): LensFinding[] {
  const { sync, hasAllMembers, ttlMs } = cluster;
  if (sync?.isStrict !== true || !hasAllMembers) return [];
  // Newer Patroni releases keep the name of a dead standby in the sync znode. So a name in that znode does not prove
  // that commits can proceed. Check that the standby is also running and replicating.
  const connected = listPatroniReplicas(cluster).filter(
    ({ phase, isReplicating }) => phase === 'running' && isReplicating !== false,
  );
  if (connected.some((member) => isPatroniSyncStandby(cluster, member))) return [];
  // Report nothing during a short transition: the leader may be about to choose a new standby, or the replicas may be
  // about to follow a new leader.
  const isChanging = connected.length > 0 || isCatchingUpAfterPromotion(cluster);
  if (isChanging && !hasLastedAtLeast(sync.unchangedMs, ttlMs)) return [];
  const confidence = connected.length > 0 ? 'inferred' : undefined;
  return report(cluster, 'noSyncStandby', [{ name: '', path: tree.path('sync'), confidence }]);
}

const isCatchingUpAfterPromotion = (cluster: PatroniClusterState): boolean =>
  !hasLastedAtLeast(cluster.leader?.ageMs, cluster.ttlMs) &&
  listPatroniReplicas(cluster).some(({ phase }) => phase === 'running');

function findMemberProblems(cluster: PatroniClusterState): LensFinding[] {
  const { leader, members, ttlMs } = cluster;
  const current = findPatroniLeader(cluster)?.timeline ?? 0;
  const reportMembers = (code: PatroniFindingCode, subjects: readonly PatroniMember[]): LensFinding[] => {
    const [first] = subjects;
    if (first === undefined) return [];
    const { state, lag = 0, timeline = 0 } = first;
    const facts = { state, lag: formatByteSize(lag), timeline: String(timeline), current: String(current) };
    return keepDestructiveStepsIf(canReinitialize(cluster, first), report(cluster, code, subjects, facts));
  };
  const replicas = listPatroniReplicas(cluster).filter(({ phase, isPrimary }) => phase === 'running' && !isPrimary);
  const settled = replicas.filter((member) => !isPatroniReplicaCatchingUp(cluster, member));
  const lagging = settled.filter(({ isLagging }) => isLagging === true);
  // Just after a promotion, the previous leader's member znode can still say that it is a primary. Trust that znode
  // only if it was written after the promotion, or if the promotion is at least `ttlMs` old.
  const isCurrent = ({ unchangedMs }: PatroniMember): boolean =>
    hasLastedAtLeast(leader?.ageMs, Math.min(ttlMs, unchangedMs ?? 0));
  const subjects: readonly (readonly [PatroniFindingCode, readonly PatroniMember[]])[] = [
    ['secondPrimary', listPatroniReplicas(cluster).filter((member) => member.isPrimary && isCurrent(member))],
    ['notRunning', members.filter(({ phase }) => phase === 'down')],
    ['oldTimeline', settled.filter(({ timeline = Infinity, isReplicating }) => timeline < current && !isReplicating)],
    ['lagging', lagging],
    ['restarting', members.filter(({ phase }) => phase === 'changing')],
    ['maybeLagging', replicas.filter((member) => member.isLagging !== false && !lagging.includes(member))],
    ['pendingRestart', members.filter(({ json }) => json['pending_restart'] === true)],
  ];
  return subjects.flatMap(([code, affected]) => reportMembers(code, affected));
}

/**
 * Returns whether to advise `patronictl reinit`, which erases a replica. The replica must be stuck, and a running
 * leader must be available to copy from.
 */
function canReinitialize(cluster: PatroniClusterState, member: PatroniMember): boolean {
  const leader = findPatroniLeader(cluster);
  if (leader?.phase !== 'running' || member === leader || member.isPrimary) return false;
  if (member.state === 'start failed') return true;
  return member.phase === 'running' && member.isReplicating === false && (member.unchangedMs ?? 0) >= cluster.ttlMs;
}
