/** Filters and counts the rows of the Watch events list. */

import type { EventFeedEntry } from '../../../contract/watches.ts';
import { decodeWatchedValue, sliceMasked, toMaskableText, type MaskingMode } from './value-text.ts';

/** Of a decompressed value, the filter sees only this many characters, or the stored size if that is larger. */
const MIN_SEARCHED_LENGTH = 4_096;

export const WATCH_EVENT_TYPES = ['NodeCreated', 'NodeDataChanged', 'NodeDeleted'] as const;
/** The entries that can be listed in addition to the events of the user's watches. */
export const EXTRA_EVENT_SOURCES = ['app', 'session', 'write'] as const;
export type ExtraEventSource = (typeof EXTRA_EVENT_SOURCES)[number];

export interface WatchEventFilter {
  readonly text: string;
  readonly type: 'all' | (typeof WATCH_EVENT_TYPES)[number];
  readonly sources: readonly ExtraEventSource[];
}

export const DEFAULT_WATCH_EVENT_FILTER: WatchEventFilter = { text: '', type: 'all', sources: [] };

const searchTexts = new WeakMap<Uint8Array, { readonly mode: MaskingMode; readonly text: string }>();

/** The filter searches the masked text, so that it cannot be used to guess a hidden secret. */
function getSearchText(data: Uint8Array, mode: MaskingMode): string {
  const cached = searchTexts.get(data);
  if (cached?.mode === mode) return cached.text;
  const source = toMaskableText(decodeWatchedValue(data) ?? '', mode);
  const text = sliceMasked(source, 0, Math.max(MIN_SEARCHED_LENGTH, data.length)).toLowerCase();
  searchTexts.set(data, { mode, text });
  return text;
}

export function isFromSelectedSource({ kind, watchId }: EventFeedEntry, sources: readonly ExtraEventSource[]): boolean {
  if (kind === 'gap' || watchId !== null) return true;
  return sources.includes(kind === 'watch' ? 'app' : kind);
}

/** @param lowerCaseText The text to find in the path or in either value. */
export function containsText(
  { path, before, after }: EventFeedEntry,
  lowerCaseText: string,
  getMaskingMode: (path: string) => MaskingMode,
): boolean {
  if (lowerCaseText === '' || path?.toLowerCase().includes(lowerCaseText)) return true;
  if (path === null || (!before && !after)) return false;
  const mode = getMaskingMode(path);
  return [before, after].some((data) => data && getSearchText(data, mode).includes(lowerCaseText));
}
