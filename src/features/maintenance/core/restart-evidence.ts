/** Decides whether a server has really restarted, using only what `srvr` and a session reveal. */

import { isServingInEnsemble } from '#app/ensemble/core/match-members.ts';
import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { formatHexId, parseHexId } from '#core/model/zxid.ts';
import type { RestartAttempt, RestartBaseline } from '../contract/restart-run.ts';
import type { MaintenanceCheck } from '../contract/stop-verdict.ts';
import { checkMessages } from './check-messages.ts';
import { isLeader, type EnsembleObservation, type ObservedMember, type ObservedServer } from './observation.ts';
import { restartMessages } from './restart-messages.ts';
import { checkSynced } from './stop-verdict.ts';

/**
 * A server derives its first session ID from its clock in milliseconds, shifted by 16 bits, and then counts up. So IDs
 * that are further apart than this were issued by different runs of the server.
 */
const MIN_SESSION_ID_JUMP = 1n << 22n;

/**
 * - `unchanged`: the server has been serving without interruption.
 * - `unproven`: it began to serve again, but an election or the end of a pause would look the same.
 * - `rejoined`: it lost and regained its leader, but its client port stayed open.
 * - `down`, `starting`: it is not serving, and its client port is closed or open.
 */
export type RestartEvidence = 'restarted' | 'unchanged' | 'unproven' | 'rejoined' | 'down' | 'starting';

/** Behind a proxy or a forwarded port, a closed port shows as a connection that ends without a reply. */
export const isPortClosed = ({ reach, silence }: ServerStatus): boolean => reach === 'down' || silence === 'closed';

/** A server cannot stop and start again in less time than this. */
const MIN_RESTART_MS = 300;

/** One query of a server's client port. `received` is the server's packet count, or null if the reply had none. */
export interface PortQuery extends Pick<ServerStatus, 'received' | 'silence'> {
  readonly elapsedMs: number;
}

/**
 * Returns whether a server may have restarted during one unusually slow query, such as one that had to reopen a tunnel.
 * A route that is always slow does not count. Neither does a server that was only paused: it times out first, or it
 * continues its packet count.
 */
export const mayHideRestart = (previous: PortQuery, current: PortQuery): boolean =>
  current.elapsedMs - previous.elapsedMs >= MIN_RESTART_MS &&
  current.silence !== 'timeout' &&
  (current.received ?? 0) < (previous.received ?? 0);

export function createBaseline(member: ObservedMember, members: readonly ObservedMember[]): RestartBaseline {
  const { status, sessionId = null } = member.server ?? {};
  const notServing = status === undefined || isPortClosed(status) ? 'down' : 'listening';
  return {
    state: isLeader(member) ? 'leader' : status !== undefined && isServingInEnsemble(status) ? 'learner' : notServing,
    sessionId: sessionId === null ? null : formatHexId(sessionId),
    received: status?.received ?? null,
    epoch: members.find(isLeader)?.server?.status.epoch ?? null,
    syncedIds: members.filter(({ id, state }) => id !== member.id && state === 'synced').map(({ id }) => String(id)),
  };
}

/**
 * @param watch `complete` if the client port was polled for the whole attempt, so that a restart would have been seen.
 *   `failed` if the attempt has failed before, so that a change in the meantime may have any cause.
 */
export function judgeRestart(
  { baseline, sawDown }: Pick<RestartAttempt, 'baseline' | 'sawDown'>,
  server: ObservedServer | null,
  { leaders }: EnsembleObservation,
  watch: 'complete' | 'interrupted' | 'failed',
): RestartEvidence {
  if (server === null || isPortClosed(server.status)) return 'down';
  if (!isServingInEnsemble(server.status)) return 'starting';
  if (baseline.state === 'down') return 'restarted';
  if (baseline.state === 'listening') return sawDown || watch === 'interrupted' ? 'restarted' : 'unproven';

  const hasNewCounters = hasResetCounters(baseline, server);
  if (hasNewCounters === null) return 'starting';
  // Under load, the packet count can pass its old value. It is the only counter if the server granted no session.
  if (!hasNewCounters) return sawDown && baseline.sessionId === null ? 'restarted' : 'unchanged';
  if (sawDown || (baseline.state === 'leader' && watch !== 'failed')) return 'restarted';

  // An election resets the counters of every server.
  const [leader] = leaders;
  if (leader === undefined) return 'starting';
  if (leader.status.epoch !== baseline.epoch) return 'unproven';
  return watch === 'complete' ? 'rejoined' : 'restarted';
}

/** Returns null if the counter that the baseline has is not available at the moment. */
function hasResetCounters(baseline: RestartBaseline, { sessionId, status }: ObservedServer): boolean | null {
  const before = parseHexId(baseline.sessionId ?? '');
  if (before === null) return (status.received ?? Infinity) < (baseline.received ?? 0);
  if (sessionId === null) return null;
  return sessionId <= before || sessionId - before > MIN_SESSION_ID_JUMP + BigInt(status.received ?? 0);
}

/** Returns the checks after a restart. A check that has not passed yet is `pending`. */
export function checkAfterRestart(
  baseline: RestartBaseline,
  evidence: RestartEvidence,
  member: ObservedMember | undefined,
  { members, leaders, isStable }: EnsembleObservation,
): MaintenanceCheck[] {
  const isRestarted = evidence === 'restarted';
  const others = (members ?? []).filter(({ id }) => baseline.syncedIds.includes(String(id)));
  const [othersState, othersDetail] = checkSynced(others, members ?? []);
  const hasLeader = leaders.length === 1 && isStable;
  const toCheck = (name: MaintenanceCheck['name'], passes: boolean, detail: MaintenanceCheck['detail'] = null) => ({
    name,
    state: passes ? ('passed' as const) : ('pending' as const),
    detail,
  });
  return [
    toCheck('restarted', isRestarted),
    toCheck('serving', isRestarted && member?.state !== 'offline'),
    toCheck('caughtUp', isRestarted && member?.state === 'synced'),
    toCheck(
      'ensembleHealthy',
      isRestarted && hasLeader && othersState === 'passed',
      hasLeader ? othersDetail : checkMessages.noLeader(),
    ),
  ];
}

/** Describes what a step is waiting for, given the first check after the restart that has not passed. */
export function describeWait(
  evidence: RestartEvidence,
  pending: MaintenanceCheck | undefined,
  seconds: number,
): KeyedMessage {
  if (pending === undefined) return restartMessages.logAwaitingSettle({ seconds });
  if (evidence === 'unchanged') return restartMessages.logAwaitingRestart({ seconds });
  if (evidence !== 'restarted') return restartMessages.logAwaitingStart({ seconds });
  return restartMessages[pending.name === 'ensembleHealthy' ? 'logAwaitingOthers' : 'logAwaitingSync']({ seconds });
}
