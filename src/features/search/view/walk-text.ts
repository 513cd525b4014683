/** Formats the progress of a search or a size analysis as one line. */

import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import type { WalkState } from './walk.ts';

export function walkText({ phase, counts: { nodes }, total, perSecond, waiting, endedAtMs }: WalkState): string {
  const { t, count } = useText();
  const { number, span, time } = useFormat();
  if (phase === 'done') return count('search.walk.done', nodes, { time: time(endedAtMs) });
  const far =
    total === null || total < nodes
      ? count('search.walk.read', nodes)
      : t('search.walk.readOf', { nodes: number(nodes), total: number(total) });
  if (phase !== 'running') return t(phase === 'paused' ? 'search.walk.paused' : 'search.walk.stopped', { far });
  if (waiting) return t('search.walk.waiting', { far });
  return total === null || total < nodes || perSecond === 0
    ? far
    : t('search.walk.toGo', { far, time: span(((total - nodes) * 1_000) / perSecond) });
}
