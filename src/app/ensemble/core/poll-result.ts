/**
 * Builds the `EnsemblePollResult` from which an ensemble's health is assessed. The input is either a polled cluster
 * status or the process states of a local ensemble.
 */

import type { ClusterStatus } from '../contract/cluster.ts';
import type {
  MemberState,
  ConfiguredEnsembleMember,
  EnsemblePollResult,
  ServerProbeResult,
} from '#core/model/ensemble-poll.ts';
import type { QuorumGroupConfig } from '#core/model/quorum.ts';
import { deriveMemberState, listUnidentifiedServers } from './member-state.ts';

/** A server that this app runs. The app knows the state of its process without querying it. */
export interface ManagedServerStatus {
  readonly id: number;
  readonly observer: boolean;
  readonly state: 'stopped' | 'starting' | 'running' | 'paused' | 'killed' | 'failed';
  readonly clientPort: number;
  readonly role: ServerProbeResult['role'];
}

export interface ManagedEnsembleStatus {
  readonly name: string;
  /** The ID of the saved connection for this local ensemble. */
  readonly profileId: string;
  readonly state: 'stopped' | 'starting' | 'running' | 'noQuorum' | 'failed';
  readonly servers: readonly ManagedServerStatus[];
}

/** Returns whether the user has stopped, killed or paused a server. One that ends for another reason is `failed`. */
export const isHaltedByUser = ({ state }: Pick<ManagedServerStatus, 'state'>): boolean =>
  state === 'stopped' || state === 'killed' || state === 'paused';

/** Returns whether the user has halted some of the servers, and none has crashed. */
export const isOutageDeliberate = (servers: readonly Pick<ManagedServerStatus, 'state'>[]): boolean =>
  servers.some(isHaltedByUser) && servers.every(({ state }) => state !== 'failed');

/**
 * Converts a polled cluster status to an `EnsemblePollResult`.
 *
 * @param localEnsemble The ensemble's process states, if this app runs the ensemble. They override the poll, because
 *   they show a server's exit sooner.
 */
export function toEnsemblePollResult(
  poll: Omit<ClusterStatus, 'connectionId'>,
  localEnsemble: ManagedEnsembleStatus | undefined,
): EnsemblePollResult {
  const { servers, members, takesWrites } = poll;
  const getLocalState = (address: string): MemberState | null => {
    const server = localEnsemble?.servers.find((each) => getLocalAddress(each) === address);
    return server === undefined || server.state === 'running' ? null : classifyLocalServer(server);
  };
  return {
    servers: servers.map((status): ServerProbeResult => {
      const localState = getLocalState(status.server);
      const isObserver =
        status.observes || (members?.some((member) => !member.votes && member.server === status.server) ?? false);
      if (localState !== null)
        return { server: status.server, state: localState, role: null, isObserver, inSync: null };
      const { syncedFollowers, role } = status;
      // For a local ensemble, ignore the leader's count of synced followers. The user can pause a local follower, and
      // the leader keeps counting that follower for a while.
      const hasReliableCount = role === 'leader' && syncedFollowers !== null && localEnsemble === undefined;
      return {
        server: status.server,
        state: deriveMemberState(status, servers),
        role,
        isObserver,
        inSync: hasReliableCount ? syncedFollowers + 1 : null,
      };
    }),
    unidentified: listUnidentifiedServers(poll),
    members: members?.map(({ id, votes, server }) => ({ id, votes, server })) ?? null,
    grouping: getQuorumGroups(members),
    takesWrites,
    isLocal: localEnsemble !== undefined,
  };
}

/**
 * Builds a poll result from the process states of a local ensemble. It is used when no open connection is polling the
 * ensemble. Returns null if none of the servers is running.
 */
export function toLocalEnsemblePollResult({ servers }: ManagedEnsembleStatus): EnsemblePollResult | null {
  if (!servers.some(({ state }) => state === 'running' || state === 'paused')) return null;
  return {
    servers: servers.map((server): ServerProbeResult => ({
      server: getLocalAddress(server),
      state: classifyLocalServer(server),
      role: server.role,
      isObserver: server.observer,
      inSync: null,
    })),
    members:
      servers.length === 1
        ? null
        : servers.map((server): ConfiguredEnsembleMember => ({
            id: BigInt(server.id),
            votes: !server.observer,
            server: getLocalAddress(server),
          })),
    grouping: null,
    takesWrites: false,
    isLocal: true,
  };
}

/** Returns the myid of each server whose address is known. A local ensemble's are known even while it is stopped. */
export const mapMemberIds = (
  members: ClusterStatus['members'],
  localEnsemble: ManagedEnsembleStatus | undefined,
): ReadonlyMap<string, bigint> =>
  new Map([
    ...(members ?? []).flatMap(({ server, id }) => (server === null ? [] : [[server, id] as const])),
    ...(localEnsemble?.servers ?? []).map((server) => [getLocalAddress(server), BigInt(server.id)] as const),
  ]);

const getLocalAddress = ({ clientPort }: ManagedServerStatus): string => `127.0.0.1:${clientPort}`;

function classifyLocalServer({ state, role }: ManagedServerStatus): MemberState {
  if (state === 'paused') return 'unresponsive';
  if (state !== 'running') return 'down';
  return role === null ? 'noQuorum' : role === 'read-only' ? 'readOnly' : 'up';
}

/**
 * Returns the groups and weights of a hierarchical quorum, or null if there are no groups. Weights have no effect
 * without groups.
 */
function getQuorumGroups(members: ClusterStatus['members']): QuorumGroupConfig | null {
  const groups = new Map<bigint, bigint[]>();
  for (const { id, group } of members ?? []) {
    if (group !== null) groups.set(group, [...(groups.get(group) ?? []), id]);
  }
  return groups.size === 0 ? null : { groups, weights: new Map(members?.map(({ id, weight }) => [id, weight])) };
}
