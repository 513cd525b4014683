/** Filters a session's timeline. An event is shown with all its rows, and a gap is always shown. */

import { isFailedRequest, type SessionEvent } from '#core/model/session-timeline.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { TimelineEntry, TimelineRow } from './timeline-rows.ts';
import { describeRow } from './timeline-text.ts';

export const TIMELINE_SCOPES = ['all', 'failed', 'watches'] as const;
export type TimelineScope = (typeof TIMELINE_SCOPES)[number];

const searchTexts = new WeakMap<TimelineEntry, string>();

export const isFailedEvent = (event: SessionEvent): boolean =>
  event.kind === 'watchFired' ? event.isDenied === true : isFailedRequest(event);

/** A lost connection or session also explains why a watch did not fire. */
const concernsWatches = (event: SessionEvent): boolean =>
  event.kind !== 'request' || event.watch !== undefined || event.op.includes('Watch');

function toSearchText(row: TimelineRow): string {
  const { name, path = '', message, result, watch, detail } = describeRow(row);
  return [name, formatZnodePath(path), message, result, watch, detail].join('\n');
}

function getSearchText(entry: TimelineEntry): string {
  let text = searchTexts.get(entry);
  if (text === undefined) {
    text = entry.rows.map(toSearchText).join('\n').toLowerCase();
    searchTexts.set(entry, text);
  }
  return text;
}

/** @param filterText Words that must all occur. As in a browser's network panel, `-word` must not occur. */
export function filterTimeline(
  entries: readonly TimelineEntry[],
  scope: TimelineScope,
  filterText: string,
): readonly TimelineEntry[] {
  const words = filterText.toLowerCase().split(/\s+/).filter(Boolean);
  const required = words.filter((word) => !word.startsWith('-'));
  const excluded = words.filter((word) => word.startsWith('-') && word !== '-').map((word) => word.slice(1));
  const isInScope = { all: () => true, failed: isFailedEvent, watches: concernsWatches }[scope];

  return entries.filter((entry) => {
    if (entry.event.kind === 'gap') return true;
    const contains = (word: string): boolean => getSearchText(entry).includes(word);
    return isInScope(entry.event) && required.every(contains) && !excluded.some(contains);
  });
}
