/** Derives the next step of a membership change from one observation of the ensemble. */

import { deriveMemberState, isOutsideQuorum } from '#app/ensemble/core/member-state.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { formatAddress, isSameServer, WILDCARD_HOSTS, type HostPort } from '#core/model/server-address.ts';
import type { MemberChange, MemberChangePreview, MemberStep } from '../../contract/members.ts';
import { listObservedMembers } from '../observed-members.ts';
import type { EnsembleObservation, ObservedMember, ObservedServer } from '../observation.ts';
import { decideStopVerdict, describeFailedChecks } from '../stop-verdict.ts';
import { getLeaverId, listStages, parseJoiner, type ConfigurationStages } from './change.ts';
import {
  findMember,
  formatMemberConfiguration,
  formatMemberLine,
  parseMemberConfiguration,
  resolveWildcardHosts,
  type ConfiguredMember,
  type MemberConfiguration,
} from './configuration.ts';
import { memberMessages } from './messages.ts';
import { planReconfigStep } from './reconfig-planner.ts';
import { planRestartStep } from './restart-planner.ts';
import {
  keepOwnWildcard,
  refusedStep,
  waitStep,
  type MembershipState,
  type ServingServer,
  type StopGate,
} from './state.ts';

export interface MemberChangeRequest {
  readonly change: MemberChange;
  /** Whether to use restarts even if the configuration's version suggests that `reconfig` is enabled. */
  readonly useRestarts: boolean;
}

/** A change that is valid for the observed ensemble. */
export interface ChangeInProgress {
  readonly method: MemberChangePreview['method'];
  readonly change: MemberChange;
  readonly state: MembershipState;
  readonly stages: ConfigurationStages;
}

export interface PlannedStep {
  readonly observation: EnsembleObservation;
  readonly next: MemberStep;
  readonly progress: ChangeInProgress | null;
  /** The observed servers that are involved in the change, by ID. */
  readonly observed: ReadonlyMap<bigint, ObservedServer>;
}

export const planStep = ({ method, change, state, stages }: ChangeInProgress, gate: StopGate): MemberStep =>
  method === 'reconfig' ? planReconfigStep(state, change, stages) : planRestartStep(state, change, stages, gate);

/** @param joinerAddress The address at which the observation looked for the joiner. */
export function planFromObservation(
  observation: EnsembleObservation,
  { change, useRestarts }: MemberChangeRequest,
  joinerAddress: HostPort | undefined,
): PlannedStep {
  const joiner = parseJoiner(change);
  const members = listMembersWithJoiner(observation, joiner);
  const observed = mapInvolvedServers(observation, members, getLeaverId(change));
  const stop = (next: MemberStep): PlannedStep => ({ observation, next, progress: null, observed });

  const state = findObstacle(observation) ?? toMembershipState(observation, observed, getLeaverId(change));
  if ('kind' in state) return stop(state);

  const method = useRestarts || state.configuration.version === 0n ? 'restarts' : 'reconfig';
  const styled = method === 'restarts' ? followLineStyle(change, state.configuration) : change;
  const stages = listStages(state.configuration, styled);
  if ('key' in stages) return stop(refusedStep(stages));

  const conflict = joiner === null ? null : findJoinerConflict(observation, joiner, joinerAddress);
  if (conflict !== null) return stop(refusedStep(conflict));

  const progress = { method, change: styled, state, stages } as const;
  return { observation, next: chooseNextStep(observation, members, progress), progress, observed };
}

function listMembersWithJoiner(observation: EnsembleObservation, joiner: ConfiguredMember | null): ObservedMember[] {
  const isJoinerListed = observation.members?.some(({ id }) => id === joiner?.id) === true;
  const joinerLine = joiner === null || isJoinerListed ? '' : formatMemberLine(joiner);
  return listObservedMembers(`${observation.config ?? ''}\n${joinerLine}`, observation.servers) ?? [];
}

/** Maps IDs to the servers of the members, and to the leaver, which the configuration may no longer list. */
function mapInvolvedServers(
  observation: EnsembleObservation,
  members: readonly ObservedMember[],
  leaverId: bigint | null,
): Map<bigint, ObservedServer> {
  const observed = new Map(members.flatMap(({ id, server }) => (server === null ? [] : [[id, server] as const])));

  const leaver = observation.servers.find(({ id }) => id !== null && id === leaverId);
  if (leaver?.id != null) observed.set(leaver.id, leaver);
  return observed;
}

/** Omits the joiner's client port if the existing lines do. A port in the line can conflict with the one in zoo.cfg. */
function followLineStyle(change: MemberChange, { members }: MemberConfiguration): MemberChange {
  const omitsClientPort = members.every((each) => each.clientPart === '');
  return omitsClientPort && 'line' in change ? { ...change, line: change.line.replace(/;.*/s, '') } : change;
}

/** Describes the problem if another server replies at the joiner's address. */
function findJoinerConflict(
  observation: EnsembleObservation,
  joiner: ConfiguredMember,
  joinerAddress: HostPort | undefined,
): KeyedMessage | null {
  const occupant = observation.servers.find(({ address }) => joinerAddress && isSameServer(address, joinerAddress));
  if (occupant === undefined || !isOtherServer(occupant, joiner.id)) return null;

  const address = formatAddress(occupant.address);
  const owner = observation.members?.find(({ id, server }) => id === occupant.id && server?.config === occupant.config);
  if (owner === undefined) return memberMessages.foreignJoiner({ id: String(joiner.id), address });
  return memberMessages.memberAddress({ id: String(owner.id), address });
}

function chooseNextStep(
  observation: EnsembleObservation,
  members: readonly ObservedMember[],
  progress: ChangeInProgress,
): MemberStep {
  const { method, state } = progress;
  if (isZooKeeper34(observation)) return refusedStep(memberMessages.unverifiable());

  // A member in an unknown state may be running, so it must not be restarted as if it were down.
  const unknown = members.find(({ id, state: sync }) => sync === 'unknown' && findMember(state.configuration, id));
  if (method === 'restarts' && unknown !== undefined)
    return waitStep(memberMessages.stateUnknown({ id: String(unknown.id) }));

  return keepOwnWildcard(planStep(progress, createStopGate(observation)), state);
}

/** Describes a change that was already done when it was first planned. The ID to remove may then be mistyped. */
export function describeNoChange(change: MemberChange, { next, observed, observation }: PlannedStep): KeyedMessage {
  if (change.kind !== 'remove' || observed.has(change.id)) return next.message;
  const members = (observation.members ?? []).map(({ id }) => id).join(', ');
  return memberMessages.nothingToRemove({ id: String(change.id), members });
}

const isOtherServer = ({ id, status }: ObservedServer, expectedId: bigint): boolean =>
  status.role === 'standalone' || (id !== null && id !== expectedId);

const isZooKeeper34 = ({ leaders }: EnsembleObservation): boolean =>
  leaders[0]?.status.version?.startsWith('3.4.') === true;

function findObstacle(observation: EnsembleObservation): MemberStep | null {
  const { servers, leaders, isStable, config } = observation;
  if (servers.some(({ status }) => status.product === 'keeper')) return refusedStep(memberMessages.keeper());
  if (leaders.length === 0 && servers[0]?.status.role === 'standalone') return refusedStep(memberMessages.standalone());
  if (leaders.length !== 1 || !isStable) return waitStep(memberMessages.noLeader());
  return config === null && isZooKeeper34(observation) ? refusedStep(memberMessages.unverifiable()) : null;
}

function toMembershipState(
  observation: EnsembleObservation,
  observed: ReadonlyMap<bigint, ObservedServer>,
  leaverId: bigint | null,
): MembershipState | MemberStep {
  const servers = new Map<bigint, ServingServer>();
  for (const [id, { status, state, config }] of observed) {
    const { role } = status;
    if (role !== 'leader' && role !== 'follower' && role !== 'observer') continue;
    const configuration = parseMemberConfiguration((isZooKeeper34(observation) ? observation.config : config) ?? '');
    if (configuration !== null) servers.set(id, { role, isSynced: state === 'synced', configuration });
    // A server that is cut off from the leader grants no session. That must not block its own removal.
    else if (id !== leaverId || state === 'synced')
      return waitStep(memberMessages.membersUnknown({ server: status.server }));
  }
  const all = [...servers.values()].map(({ configuration }) => configuration);
  const wildcardMembers = [...servers]
    .flatMap(([id, { configuration }]) => findMember(configuration, id) ?? [])
    .filter(({ host }) => WILDCARD_HOSTS.has(host));
  for (const [id, server] of servers)
    servers.set(id, { ...server, configuration: resolveWildcardHosts(server.configuration, all) });
  const [leaderId, leader] = [...servers].find(([, { role }]) => role === 'leader') ?? [];
  if (leaderId === undefined || leader === undefined)
    return waitStep(memberMessages.membersUnknown({ server: observation.leaders[0]?.status.server ?? '' }));
  const leaderless = new Set(
    [...observed].filter(([, { status }]) => isOutsideQuorum(deriveMemberState(status))).map(([id]) => id),
  );
  return {
    servers,
    leaderless,
    wildcardMembers,
    leaderId,
    leaderZxid: observation.leaderZxid ?? 0n,
    configuration: leader.configuration,
  };
}

/** Applies the checks of `cluster can-stop` to the members of one stage. */
const createStopGate =
  (observation: EnsembleObservation): StopGate =>
  (id, configuration, absent) => {
    const members = (listObservedMembers(formatMemberConfiguration(configuration), observation.servers) ?? []).filter(
      (member) => member.id === id || !absent.includes(member.id),
    );
    const { verdict, checks } = decideStopVerdict({ ...observation, members }, id, { allowDifferentMembers: true });
    return verdict === 'safe' ? null : describeFailedChecks(checks);
  };
