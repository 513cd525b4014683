/** Words the points of the time strip. */

import { Camera, DatabaseBackup, FileDown, Layers, Pencil, ScrollText } from '@lucide/vue';
import type { Component } from 'vue';
import type { HistoryPoint } from '#app/history/contract/points.ts';
import { getBaseName } from '#app/jobs/view/job-display.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';

const { t, count } = useText();
const format = useFormat();

export const POINT_ICONS = {
  snapshot: Camera,
  export: FileDown,
  backup: DatabaseBackup,
  logs: ScrollText,
  own: Pencil,
};

function formatPointName({ kind, origin: { name } }: HistoryPoint): string {
  if (kind === 'snapshot' && name) return name;
  return kind === 'export' && name ? getBaseName(name) : t(`timeline.strip.kinds.${kind}`);
}

function formatRange(fromMs: number, toMs: number, formatTime: (atMs: number) => string): string {
  const from = formatTime(fromMs);
  const to = formatTime(toMs);
  return from === to ? from : t('timeline.strip.range', { from, to });
}

const getEndMs = ({ kind, atMs, untilMs = atMs }: HistoryPoint): number => (kind === 'logs' ? untilMs : atMs);

export const formatPoint = (point: HistoryPoint): string =>
  `${formatRange(point.atMs, getEndMs(point), format.dateTime)} · ${formatPointName(point)}`;

export interface StopText {
  readonly icon: Component;
  readonly name: string;
  readonly time: string;
  readonly title: string;
}

/** Describes a stop of the strip, which has one point or a group of them, oldest first. */
export function describeStop(points: readonly HistoryPoint[], nowMs: number): StopText {
  const first = points[0] as HistoryPoint;
  const endMs = Math.max(...points.map(getEndMs));
  const time = formatRange(first.atMs, endMs, (atMs) => format.shortTime(atMs, nowMs));
  const exactTime = formatRange(first.atMs, endMs, format.dateTime);

  if (points.length === 1) {
    const kind = t(`timeline.strip.kinds.${first.kind}`);
    const subject = t('timeline.strip.subject', { kind, path: formatZnodePath(first.path) });
    const title = [subject, first.origin.name, exactTime].filter(Boolean).join('\n');
    return { icon: POINT_ICONS[first.kind], name: formatPointName(first), time, title };
  }

  const kind = points.every((each) => each.kind === first.kind) ? first.kind : 'mixed';
  const name = count(`timeline.strip.groups.${kind}`, points.length);
  return { icon: kind === 'mixed' ? Layers : POINT_ICONS[kind], name, time, title: exactTime };
}
