/** Decides from an observation whether a server can be stopped without losing the quorum. */

import { deriveMemberState, isOutsideQuorum } from '#app/ensemble/core/member-state.ts';
import { isServingInEnsemble } from '#app/ensemble/core/match-members.ts';
import { parseEnsembleConfig } from '#app/ensemble/core/parse-config.ts';
import { joinMessages, type KeyedMessage, type MessageText } from '#core/base/keyed-message.ts';
import type { MaintenanceCheck, StopVerdict } from '../contract/stop-verdict.ts';
import { checkMessages } from './check-messages.ts';
import {
  createQuorumVerifier,
  formatMemberName,
  isLeader,
  type EnsembleObservation,
  type ObservedMember,
  type ObservedServer,
  type QuorumMember,
} from './observation.ts';
import { listObservedMembers } from './observed-members.ts';

export interface StopVerdictOptions {
  /**
   * Whether the servers may have different member lists, as they do during a change without `reconfig`. The remaining
   * servers must then form a quorum under each of the lists.
   */
  readonly allowDifferentMembers?: boolean;
}

type CheckResult = readonly [state: MaintenanceCheck['state'], detail: KeyedMessage | null];

export function decideStopVerdict(
  reported: EnsembleObservation,
  serverId: bigint,
  { allowDifferentMembers = false }: StopVerdictOptions = {},
): StopVerdict {
  // If the leader's list is current, stopping a server is unsafe. If it is outdated, the followers' list decides.
  const assumed = allowDifferentMembers ? null : assumeOldLeaderConfig(reported);
  const doubt = assumed === null ? {} : { membersAgree: ['unknown', checkMessages.leaderListInDoubt()] as const };

  const observation = assumed ?? reported;
  const { members } = observation;
  const target = members?.find(({ id }) => id === serverId);

  const conclude = (results: Partial<Record<MaintenanceCheck['name'], CheckResult>>): StopVerdict => {
    const checks = Object.entries<CheckResult>({ ...results, ...doubt } as Record<string, CheckResult>).map(
      ([name, [state, detail]]) => ({
        name: name as MaintenanceCheck['name'],
        state,
        detail,
      }),
    );
    const has = (wanted: MaintenanceCheck['state']): boolean => checks.some(({ state }) => state === wanted);
    const verdict = has('failed') ? 'unsafe' : has('unknown') ? 'unknown' : 'safe';
    return { serverId, verdict, isLeader: target !== undefined && isLeader(target), checks };
  };

  if (members === null) return conclude(checkWithoutMembers(observation));
  if (target === undefined)
    return conclude({ membersAgree: ['unknown', describeNonMember(observation, members, serverId)] });

  const others = members.filter((member) => member !== target);
  // The ensemble does not depend on an observer or on a server that is already offline. Other failures must not block
  // its restart, or an ensemble with two failed servers could never be repaired.
  const isDispensable = !target.votes || target.state === 'offline';
  const otherVoters = others.filter(({ votes }) => votes);
  return conclude({
    votersSynced: waiveIf(isDispensable, checkSynced(otherVoters, members)),
    oneLeader: checkLeader(observation, members),
    membersAgree: waiveIf(allowDifferentMembers, checkAgreement(observation, members)),
    quorumHolds: checkQuorum(observation, members, serverId),
  });
}

/**
 * Returns the observation with the followers' member list in place of the leader's, if only the leader's differs and it
 * may be outdated. Otherwise returns null.
 */
function assumeOldLeaderConfig(observation: EnsembleObservation): EnsembleObservation | null {
  const leader = observation.servers.find(({ mayHaveOldConfig }) => mayHaveOldConfig === true);
  const followers = observation.servers.filter(({ config, status }) => config !== null && status.role !== 'leader');
  const config = followers[0]?.config;
  if (leader === undefined || config == null) return null;
  const summarize = (server: ObservedServer): string => summarizeMembers(getOwnMembers(server) ?? []);
  const summaries = new Set(followers.map(summarize));
  if (summaries.size > 1 || summaries.has(summarize(leader))) return null;
  const servers = observation.servers.map((each) => (each.mayHaveOldConfig === true ? { ...each, config } : each));
  return { ...observation, servers, config, members: listObservedMembers(config, servers) };
}

/** Describes the checks that did not pass. */
export const describeFailedChecks = (checks: readonly MaintenanceCheck[]): KeyedMessage =>
  joinMessages(
    'semicolon',
    checks
      .filter(({ state }) => state !== 'passed' && state !== 'waived')
      .map(({ name, detail }) => detail ?? checkMessages[name]()),
  );

function describeNonMember(
  observation: EnsembleObservation,
  members: readonly ObservedMember[],
  serverId: bigint,
): KeyedMessage {
  const notMember = checkMessages.notMember({ id: String(serverId), ids: members.map(({ id }) => id).join(', ') });
  // During a change without `reconfig`, some members may still count on a server that others do not list.
  const isSettled = [checkLeader, checkAgreement].every((check) => check(observation, members)[0] === 'passed');
  return isSettled ? joinMessages('sentence', [notMember, checkMessages.outsideQuorum()]) : notMember;
}

const waiveIf = (isWaived: boolean, [state, detail]: CheckResult): CheckResult => [
  isWaived && state !== 'passed' ? 'waived' : state,
  detail,
];

const describeFailure = (server: ObservedServer | undefined): MessageText =>
  server?.status.failure?.messageKeyed ?? server?.status.failure?.message ?? '';

function checkWithoutMembers({ servers }: EnsembleObservation): Partial<Record<MaintenanceCheck['name'], CheckResult>> {
  const roles = servers.flatMap(({ status }) => status.role ?? []);
  if (roles.length > 0 && roles.every((role) => role === 'standalone'))
    return { quorumHolds: ['failed', checkMessages.standalone()] };
  if (roles.some((role) => role !== 'read-only')) return { membersAgree: ['unknown', checkMessages.membersUnknown()] };
  if (servers.some(({ status }) => isOutsideQuorum(deriveMemberState(status))))
    return { oneLeader: ['failed', servers.length > 1 ? checkMessages.noLeader() : checkMessages.leaderNotFound()] };
  return { oneLeader: ['unknown', checkMessages.noServer({ reason: describeFailure(servers[0]) })] };
}

/** Checks that each of `checked` has caught up with the leader. */
export function checkSynced(checked: readonly ObservedMember[], members: readonly ObservedMember[]): CheckResult {
  const unsynced = checked.filter(({ state }) => state !== 'synced');
  if (unsynced.length === 0) return ['passed', checkMessages.count({ count: checked.length, total: checked.length })];
  const details = unsynced.map((member) => {
    const { id, state, server } = member;
    const name = formatMemberName(member, members);
    if (state === 'offline' || state === 'behind') return checkMessages[state]({ name });
    if (server !== null && isServingInEnsemble(server.status)) return checkMessages.notCompared({ name });
    return server === null
      ? checkMessages.noAddress({ id: String(id) })
      : checkMessages.noStatus({ name, reason: describeFailure(server) });
  });
  return [
    unsynced.every(({ state }) => state === 'unknown') ? 'unknown' : 'failed',
    joinMessages('semicolon', details),
  ];
}

function checkLeader({ leaders, isStable }: EnsembleObservation, members: readonly ObservedMember[]): CheckResult {
  if (!isStable) return ['unknown', checkMessages.changed()];
  if (leaders.length > 1)
    return ['failed', checkMessages.severalLeaders({ names: leaders.map(({ status }) => status.server).join(', ') })];
  const leader = members.find(isLeader);
  if (leader !== undefined) return ['passed', checkMessages.name({ name: formatMemberName(leader, members) })];
  if (members.some(({ state }) => state === 'unknown')) return ['unknown', checkMessages.leaderNotFound()];
  return ['failed', checkMessages.noLeader()];
}

/** Hosts are not compared, because each server may list its own address as 0.0.0.0. */
const summarizeMembers = (members: readonly QuorumMember[]): string =>
  members
    .map(({ id, votes, group, weight }) => `${id} ${votes} ${group} ${weight}`)
    .sort()
    .join();

const getOwnMembers = ({ config }: ObservedServer): QuorumMember[] | null => parseEnsembleConfig(config ?? '', []);

function checkAgreement({ servers }: EnsembleObservation, members: readonly ObservedMember[]): CheckResult {
  const expected = summarizeMembers(members);
  // A removed server keeps running, and its old member list does not matter.
  const different = servers
    .filter(({ id }) => id === null || members.some((member) => member.id === id))
    .find((server) => summarizeMembers(getOwnMembers(server) ?? members) !== expected);
  if (different !== undefined) return ['failed', checkMessages.membersDiffer({ name: different.status.server })];
  const count = members.filter(({ server }) => server?.config != null).length;
  return ['passed', count === 0 ? null : checkMessages.count({ count, total: count })];
}

function checkQuorum(
  { servers }: EnsembleObservation,
  members: readonly ObservedMember[],
  serverId: bigint,
): CheckResult {
  const lists = [
    members,
    ...members.flatMap(({ server }) => (server === null ? [] : [getOwnMembers(server) ?? members])),
  ];
  const listRemaining = (states: readonly string[]): Set<bigint> => {
    const candidates = [...members, ...servers].filter(({ id, state }) => id !== serverId && states.includes(state));
    return new Set(candidates.flatMap(({ id }) => id ?? []));
  };
  const holds = (ids: Set<bigint>): boolean => lists.every((list) => createQuorumVerifier(list).hasQuorum(ids));
  const synced = listRemaining(['synced']);
  const voters = members.filter(({ votes }) => votes);
  const counts = { count: voters.filter(({ id }) => synced.has(id)).length, total: voters.length };
  if (holds(synced)) return ['passed', checkMessages.count(counts)];
  if (holds(listRemaining(['synced', 'unknown']))) return ['unknown', checkMessages.count(counts)];
  return ['failed', checkMessages.noQuorum(counts)];
}
