/** Computes the Overview's totals. Servers that are not online are excluded. */

import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import { isServingInEnsemble } from '#app/ensemble/core/match-members.ts';
import { findReferenceServer, type ServerRow } from '#app/ensemble/core/server-rows.ts';
import { countConnectedSessions } from './store.ts';

export const TOTAL_NAMES = ['znodes', 'dataBytes', 'sessions', 'watches', 'requests', 'outstanding'] as const;
export type EnsembleTotals = Readonly<Record<(typeof TOTAL_NAMES)[number], number | null>>;

/** Whether a total is only a lower bound, because a member that has not reported its part may still serve clients. */
export function isTotalPartial(name: keyof EnsembleTotals, rows: readonly ServerRow[]): boolean {
  if (name === 'znodes' || name === 'dataBytes') return false;
  const hasUnknownPeers = rows.length === 1 && rows.some(({ latest }) => isServingInEnsemble(latest));
  return hasUnknownPeers || rows.some(({ isLive, state }) => !isLive && state !== 'down' && state !== 'noQuorum');
}

/** Returns a reply for the values that all members share. Any reply through a balancer has them too. */
export const findReferenceReply = (
  rows: readonly ServerRow[],
  balancerReplies: readonly ServerStatus[],
): ServerStatus | undefined =>
  findReferenceServer(rows)?.latest ??
  balancerReplies.find(({ role }) => role === 'leader') ??
  balancerReplies.find(({ reach }) => reach === 'up');

/** A sum is null unless every online server reports its part, because a partial sum would look like the total. */
export function computeEnsembleTotals(
  rows: readonly ServerRow[],
  balancerReplies: readonly ServerStatus[] = [],
): EnsembleTotals {
  const live = rows.filter(({ isLive }) => isLive);
  const sum = (read: (row: ServerRow) => number | null): number | null => {
    const values = live.flatMap((row) => read(row) ?? []);
    return values.length === 0 || values.length < live.length ? null : values.reduce((total, value) => total + value);
  };
  // Every server holds the whole tree, so its size comes from one server.
  const reference = findReferenceReply(rows, balancerReplies);
  return {
    znodes: reference?.nodeCount ?? null,
    dataBytes: reference?.dataBytes ?? live.flatMap(({ latest }) => latest.dataBytes ?? [])[0] ?? null,
    sessions: countConnectedSessions(live.map(({ latest }) => latest)),
    watches: sum(({ latest }) => latest.watchCount),
    requests: sum(({ requestsPerSecond }) => requestsPerSecond),
    outstanding: sum(({ latest }) => latest.outstanding),
  };
}
