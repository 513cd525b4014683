/** Combines a poll, its history and the ensemble's status into the values that Overview and Cluster show. */

import type { ClusterStatus, ServerStatus } from '../contract/cluster.ts';
import { splitAddress } from '#core/model/server-address.ts';
import { createEmptyStatus } from './empty-status.ts';
import type { MemberState } from '#core/model/ensemble-poll.ts';
import { isReadable, listUnidentifiedServers } from './member-state.ts';
import { getShortServerName } from './server-names.ts';

export interface ServerRow {
  /** The server's `host:port`, or `server.ID` for a member that is not reachable from here. */
  readonly address: string;
  readonly name: string;
  /** Null if the server could not be matched to a member of the configuration. */
  readonly myid: bigint | null;
  readonly state: MemberState;
  /** The result of the latest poll, which may be a failure. */
  readonly latest: ServerStatus;
  /** The newest values that the server reported, or null if it has never reported any. */
  readonly values: ServerStatus | null;
  /** Whether `values` are current. Other values are shown greyed and dated, and are excluded from totals. */
  readonly isLive: boolean;
  /**
   * Set if the server reports a zxid of an earlier epoch while the leader's epoch has no transaction yet. The zxids
   * then say nothing about lag, so only the leader's `zk_synced_followers` can confirm that the server is synced.
   */
  readonly newEpochSync: 'synced' | 'unconfirmed' | null;
  readonly latenciesMs: readonly number[];
  readonly requestsPerSecond: number | null;
  /** Set for a member that was not found. Its state is `pending`, unless a faulty server is at its guessed address. */
  readonly unreached?: NonNullable<ClusterStatus['unreached']>[number];
}

/** Returns the name that stands for a member's address while it has none. */
export const getMemberPlaceholder = (id: bigint): string => `server.${id}`;

/** @param states The state of each server, from the ensemble's status. */
export function buildServerRows(status: ClusterStatus, states: ReadonlyMap<string, MemberState>): ServerRow[] {
  const addresses = status.servers.map(({ server }) => server);
  const live = status.servers.filter(({ server, reach }) => reach === 'up' && isReadable(states.get(server)));
  const rows = status.servers.map((latest): ServerRow => {
    const address = latest.server;
    const history = status.history?.find(({ server }) => server === address);
    const isLive = live.includes(latest);
    return {
      address,
      name: getShortServerName(address, addresses),
      myid: status.members?.find(({ server }) => server === address)?.id ?? null,
      state: states.get(address) ?? 'pending',
      latest,
      values: latest.reach === 'up' ? latest : (history?.lastReport ?? null),
      isLive,
      newEpochSync: isLive ? getNewEpochSync(latest, live) : null,
      latenciesMs: history?.latenciesMs ?? [],
      requestsPerSecond: isLive ? (history?.requestsPerSecond ?? null) : null,
    };
  });
  rows.push(...buildUnreachedRows(status));
  return rows.some(({ myid }) => myid === null) ? rows : rows.sort((a, b) => Number((a.myid ?? 0n) - (b.myid ?? 0n)));
}

function buildUnreachedRows(status: ClusterStatus): ServerRow[] {
  const { servers, unreached = [], atMs } = status;
  const guessed = listUnidentifiedServers(status).filter(({ via }) => via === 'guess');
  return unreached.map((member) => {
    const address = getMemberPlaceholder(member.id);
    const { host } = member;
    const others = [
      ...servers.map(({ server }) => server),
      ...unreached.flatMap((each) => (each === member ? [] : each.host)),
    ];
    const isHostShared = others.some((other) => (splitAddress(other)?.host ?? other) === host);
    return {
      address,
      name: host === '' || isHostShared ? address : getShortServerName(host, others),
      myid: member.id,
      state: guessed.find(({ server }) => server === member.attempt?.server)?.state ?? 'pending',
      latest: createEmptyStatus(address, false, atMs),
      values: null,
      isLive: false,
      newEpochSync: null,
      latenciesMs: [],
      requestsPerSecond: null,
      unreached: member,
    };
  });
}

function getNewEpochSync({ role, epoch }: ServerStatus, live: readonly ServerStatus[]): ServerRow['newEpochSync'] {
  const [leader, secondLeader] = live.filter((server) => server.role === 'leader');
  if (role !== 'follower' && role !== 'observer') return null;
  if (leader?.counter !== 0 || leader.epoch === null || epoch === null || epoch >= leader.epoch) return null;
  // The leader reports a count, not names. The count confirms a follower only if it covers all responding followers.
  const followers = live.filter((server) => server.role === 'follower').length;
  const isCounted = role === 'follower' && secondLeader === undefined && (leader.syncedFollowers ?? 0) >= followers;
  return isCounted ? 'synced' : 'unconfirmed';
}

/**
 * Returns the newest zxid that the online servers or the session have seen, or null if there is none.
 *
 * @param sessionZxid The zxid of the session's latest reply, which can be newer than the last poll.
 */
export function findLatestZxid(rows: readonly ServerRow[], sessionZxid: bigint): bigint | null {
  const polled = rows.flatMap(({ isLive, latest: { zxid } }) => (isLive && zxid !== null ? [zxid] : []));
  return polled.length === 0 ? null : polled.reduce((max, zxid) => (zxid > max ? zxid : max), sessionZxid);
}

/** Returns whether the ensemble has one leader, and the Cluster view shows every other server online without any lag. */
export function areAllInSync(rows: readonly ServerRow[]): boolean {
  const isSynced = ({ isLive, latest, newEpochSync }: ServerRow): boolean =>
    isLive && (newEpochSync === null ? latest.lag === 0 : newEpochSync === 'synced');
  const others = rows.filter(({ isLive, latest }) => !isLive || latest.role !== 'leader');
  return others.length > 0 && others.length === rows.length - 1 && others.every(isSynced);
}

/** Returns the server whose values represent the ensemble: the leader, or else the first server that is online. */
export function findReferenceServer(rows: readonly ServerRow[]): ServerRow | undefined {
  const live = rows.filter(({ isLive }) => isLive);
  return live.find(({ latest }) => latest.role === 'leader') ?? live[0];
}

/** Returns whether the connection is known to lead to a server in standalone mode, which has no other members. */
export function isStandalone(status: Pick<ClusterStatus, 'history'> | null): boolean {
  const roles = (status?.history ?? []).flatMap(({ lastReport }) => lastReport?.role ?? []);
  return roles.length > 0 && roles.every((role) => role === 'standalone');
}
