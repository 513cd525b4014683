/** How far a search or a measuring is, in a line. */

import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import type { WalkState } from './walk.ts';

export function walkText({ phase, counts: { nodes }, total, perSecond, waiting, endedAtMs }: WalkState): string {
  const { t, count } = useText();
  const { number, span, time } = useFormat();
  if (phase === 'done') return count('walk.done', nodes, { time: time(endedAtMs) });
  const far =
    total === null || total < nodes
      ? count('walk.read', nodes)
      : t('walk.readOf', { nodes: number(nodes), total: number(total) });
  if (phase !== 'running') return t(phase === 'paused' ? 'walk.paused' : 'walk.stopped', { far });
  if (waiting) return t('walk.waiting', { far });
  return total === null || total < nodes || perSecond === 0
    ? far
    : t('walk.toGo', { far, time: span(((total - nodes) * 1_000) / perSecond) });
}
