/** Joins the elections that monitoring has seen with the failovers that a local ensemble has recorded. */

import type { Failover } from '#core/model/failover.ts';
import type { ElectionRow } from './elections.ts';

export interface ClusterEventRow {
  readonly key: string;
  readonly election: ElectionRow | null;
  readonly failover: Failover | null;
}

/** Returns the rows, newest first. An election whose time is unknown is the oldest. */
export function joinFailovers(elections: readonly ElectionRow[], failovers: readonly Failover[]): ClusterEventRow[] {
  const rows = elections.map((election, at) => ({ key: `election-${at}`, election, failover: null }));
  if (failovers.length === 0) return rows;

  const recordedEpochs = new Set(failovers.map(({ election }) => election?.epoch));
  const getTime = ({ election, failover }: ClusterEventRow): number => failover?.atMs ?? election?.atMs ?? 0;
  return [
    ...failovers.map((failover) => ({ key: failover.id, election: null, failover })),
    ...rows.filter(({ election }) => election.epoch === null || !recordedEpochs.has(election.epoch)),
  ].sort((a, b) => getTime(b) - getTime(a));
}
