/** The figures beside the names of views, from whatever was read last: nothing is read for their sake. Pure. */

import { isWithin } from '../../../core/model/zpath.ts';
import type { CoordinationReport } from '../../coordination/view/store.ts';
import type { OverviewFacts } from './store.ts';
import { groupOf } from '../../coordination/view/locks/lock-rows.ts';

/** 0: none, or not known. */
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

/** What was read only in part gives no figure. */
export function viewCounts(
  { inhabitants, atMs }: OverviewFacts,
  report: Pick<CoordinationReport, 'found' | 'more' | 'atMs'> | null,
): ViewCounts {
  if (report !== null && !report.more && report.atMs >= atMs) return countsOf(report.found);
  const known = inhabitants ?? [];
  const folders = known.filter((one) => one.kind === 'locks');
  // The overview reads fewer places: what lies elsewhere has not gone for that.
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
