/** Computes the counts shown next to view names from data that is already loaded. It never sends a request. */

import { isWithin } from '../../../core/model/zpath.ts';
import type { CoordinationReport } from '../../coordination/view/store.ts';
import type { OverviewFacts } from './store.ts';
import { groupOf } from '../../coordination/view/locks/lock-rows.ts';

/** The numbers of held locks, waiting clients and services. Zero means none or unknown. */
export interface ViewCounts {
  readonly held: number;
  readonly waiting: number;
  readonly services: number;
}

const sum = (figures: readonly number[]): number => figures.reduce((a, b) => a + b, 0);

function countsOf(found: CoordinationReport['found']): ViewCounts {
  const held = found.filter((one) => groupOf(one) === 'locks' && one.holdersTotal > 0);
  return {
    held: held.length,
    waiting: sum(held.map(({ waitingTotal }) => waitingTotal)),
    services: found.filter(({ kind }) => kind === 'service').length,
  };
}

/**
 * Uses the coordination report if it is complete and at least as recent as the overview, and otherwise the overview.
 * Incomplete data gives a count of 0.
 */
export function viewCounts(
  { inhabitants, atMs }: OverviewFacts,
  report: Pick<CoordinationReport, 'found' | 'more' | 'atMs'> | null,
): ViewCounts {
  if (report !== null && !report.more && report.atMs >= atMs) return countsOf(report.found);
  const known = inhabitants ?? [];
  const folders = known.filter((one) => one.kind === 'locks');
  // The overview scans fewer paths, so keep the report's results for the paths that it does not cover.
  const elsewhere = countsOf(
    (report?.more === false ? report.found : []).filter(({ path }) => !known.some((one) => isWithin(path, one.path))),
  );
  return {
    held: folders.some(({ held }) => held === null) ? 0 : elsewhere.held + sum(folders.map(({ held }) => held ?? 0)),
    waiting: folders.some(({ held, locks }) => held !== locks.length)
      ? 0
      : elsewhere.waiting + sum(folders.flatMap(({ locks }) => locks.map(({ waiting }) => waiting))),
    services:
      elsewhere.services + sum(known.map((one) => (one.kind === 'services' ? one.services.length + one.more : 0))),
  };
}
