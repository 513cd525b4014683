/**
 * Searches the paths and values of watch events. This is separate from event-filter.ts, so that the page does not load
 * the value decoders at startup.
 */

import { formatZnodePath } from '#core/values/readable-names.ts';
import type { EventFeedEntry } from '../contract/watches.ts';
import { sliceMasked } from '#core/values/maskable-text.ts';
import { decodeWatchedValue, toMaskableText, type MaskingMode } from './value-text.ts';

/** Of a decompressed value, the filter sees only this many characters, or the stored size if that is larger. */
const MIN_SEARCHED_LENGTH = 4_096;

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

/** @param lowerCaseText The text to find in the path or in either value. */
export function containsText(
  { path, before, after }: EventFeedEntry,
  lowerCaseText: string,
  getMaskingMode: (path: string) => MaskingMode,
): boolean {
  if (lowerCaseText === '' || path?.toLowerCase().includes(lowerCaseText)) return true;
  if (path?.includes('%') && formatZnodePath(path).toLowerCase().includes(lowerCaseText)) return true;
  if (path === null || (!before && !after)) return false;
  const mode = getMaskingMode(path);
  return [before, after].some((data) => data && getSearchText(data, mode).includes(lowerCaseText));
}
