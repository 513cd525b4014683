/** Decides the order of a rolling restart. */

import { listQuorumAddresses } from '#app/ensemble/core/match-members.ts';
import type { RestartSettings, RestartStep } from '../contract/restart-run.ts';
import { formatMemberName, isLeader, type EnsembleObservation, type ObservedMember } from './observation.ts';

const ROLE_ORDER: readonly RestartStep['role'][] = ['offline', 'behind', 'observer', 'follower', 'leader'];

function getRole(member: ObservedMember): RestartStep['role'] {
  if (isLeader(member)) return 'leader';
  if (member.state !== 'synced') return member.state === 'behind' ? 'behind' : 'offline';
  return member.votes ? 'follower' : 'observer';
}

export function createRestartStep(member: ObservedMember, members: readonly ObservedMember[]): RestartStep {
  return {
    serverId: String(member.id),
    name: formatMemberName(member, members),
    host: member.host,
    port: member.server?.address.port ?? null,
    role: getRole(member),
    phase: 'pending',
    preChecks: [],
    postChecks: [],
    attempt: null,
    startedAtMs: null,
    endedAtMs: null,
  };
}

export type RestartPlanOptions = Pick<RestartSettings, 'skipOfflineObservers'>;

const isOfflineObserver = (member: ObservedMember): boolean => !member.votes && getRole(member) === 'offline';

/** Returns the myids of the observers that are offline or not found. */
export const listOfflineObserverIds = (members: readonly ObservedMember[]): string[] =>
  members.filter(isOfflineObserver).map(({ id }) => String(id));

/** Returns the members that a run with these settings must restart. */
export function listMembersToRestart(
  members: readonly ObservedMember[],
  { skipOfflineObservers }: RestartPlanOptions,
): ObservedMember[] {
  return members.filter((member) => skipOfflineObservers !== true || !isOfflineObserver(member));
}

/** Returns the finished steps, and then one step for each other member: offline servers first, and the leader last. */
export function planRestart(members: readonly ObservedMember[], earlier: readonly RestartStep[] = []): RestartStep[] {
  const done = earlier.filter(({ phase }) => phase === 'done');
  const pending = members
    .map((member) => createRestartStep(member, members))
    .filter(({ serverId }) => done.every((step) => step.serverId !== serverId))
    .sort((a, b) => ROLE_ORDER.indexOf(a.role) - ROLE_ORDER.indexOf(b.role));
  return [...done, ...pending];
}

/**
 * Returns a text that identifies an ensemble, however the connection string spells its servers: the quorum addresses
 * of the members. A server may list its own host as 0.0.0.0, so the lists of all servers are merged.
 */
export function getEnsembleIdentity({ config, servers, members }: EnsembleObservation): string {
  const addresses = [config, ...servers.map((server) => server.config)].flatMap(listQuorumAddresses).sort();
  return (members ?? []).map(({ id }) => addresses.find((address) => address.startsWith(`${id}=`))).join();
}
