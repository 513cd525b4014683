/** Lists an ensemble's leader elections for the Cluster view. */

import type { ClusterStatus, ServerStatus } from '#app/ensemble/contract/cluster.ts';
import type { LeaderElection } from '../contract.ts';

export interface ElectionRow {
  /** Null for ClickHouse Keeper, and for elections that were stored without it. */
  readonly epoch: number | null;
  /** The address of the elected server, or an empty string if it is unknown. */
  readonly server: string;
  readonly atMs: number | null;
  readonly leaderlessMs: number | null;
  /** False for the current leader's election if monitoring did not see it. Its time then comes from the uptime. */
  readonly isObserved: boolean;
}

/** Adds the unobserved elections that were listed earlier, which a later election would otherwise displace. */
export function keepUnobservedElections(rows: readonly ElectionRow[], earlier: readonly ElectionRow[]): ElectionRow[] {
  const merged = [...rows];
  for (const row of earlier) {
    const { epoch, isObserved } = row;
    if (isObserved || epoch === null || merged.some((each) => each.epoch === epoch)) continue;
    const index = merged.findIndex((each) => (each.epoch ?? -1) < epoch);
    merged.splice(index < 0 ? merged.length : index, 0, row);
  }
  return merged;
}

/** Returns the current leader. While no leader responds, it returns the last report of the most recent one. */
export function findLatestLeader(status: ClusterStatus | null): ServerStatus | undefined {
  const isLeader = (server: ServerStatus | null): server is ServerStatus => server?.role === 'leader';
  const lastReports = (status?.history ?? []).map(({ lastReport }) => lastReport).filter(isLeader);
  return status?.servers.find(isLeader) ?? lastReports.sort((a, b) => b.atMs - a.atMs)[0];
}

/**
 * Returns the recorded elections, preceded by that of the leader if it is newer than the latest of them.
 *
 * @param recorded The elections that monitoring has seen, newest first.
 */
export function listElectionRows(recorded: readonly LeaderElection[], leader: ServerStatus | undefined): ElectionRow[] {
  const rows = recorded.map(({ epoch = null, server, atMs, leaderlessMs }): ElectionRow => {
    return { epoch, server, atMs, leaderlessMs, isObserved: true };
  });
  const [latest, ...earlier] = rows;
  if (leader === undefined) return rows;
  if (latest !== undefined && latest.epoch === leader.epoch && [leader.server, ''].includes(latest.server))
    return [{ ...latest, server: leader.server }, ...earlier];
  if ((latest?.atMs ?? 0) > leader.atMs) return rows;
  // Apache's server resets its uptime when its role changes, so a leader's uptime is the age of its epoch.
  const uptimeMs = leader.product === 'zookeeper' ? leader.figures?.['uptime'] : undefined;
  const atMs = uptimeMs === undefined ? null : leader.atMs - uptimeMs;
  return [{ epoch: leader.epoch, server: leader.server, atMs, leaderlessMs: null, isObserved: false }, ...rows];
}
