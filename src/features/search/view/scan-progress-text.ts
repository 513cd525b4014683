/** Describes the progress of a search or a size analysis. */

import type { SubtreeScanCounters } from '#app/sources/contract/scan.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ScanProgressState } from './scan-controller.ts';

/** Lists the readable znodes that a scan could not examine, by cause. */
export const listSkippedZnodes = (counts: SubtreeScanCounters) =>
  (['ownerUnknown', 'hashHidden', 'unparsed', 'unopened'] as const).flatMap((cause) => {
    const znodes = counts[cause];
    return znodes === undefined ? [] : { cause, ...znodes };
  });

export function formatScanProgress({
  phase,
  counts: { nodes },
  total,
  perSecond,
  waiting,
  endedAtMs,
}: ScanProgressState): string {
  const { t, count } = useText();
  const { number, span, time } = useFormat();
  if (phase === 'done') return count('search.walk.done', nodes, { time: time(endedAtMs) });
  const progress =
    total === null || total < nodes
      ? count('search.walk.read', nodes)
      : t('search.walk.readOf', { nodes: number(nodes), total: number(total) });
  if (phase !== 'running')
    return t(phase === 'paused' ? 'search.walk.paused' : 'search.walk.stopped', { far: progress });
  if (waiting) return t('search.walk.waiting', { far: progress });
  return total === null || total < nodes || perSecond === 0
    ? progress
    : t('search.walk.toGo', { far: progress, time: span(((total - nodes) * 1_000) / perSecond) });
}
