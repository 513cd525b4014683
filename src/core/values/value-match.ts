/**
 * Identifies a search match in a value, so that an editor can find it again. An offset would not do, because the editor
 * may indent the value, or show its escapes differently.
 */

import type { SourceRange } from './fields/model.ts';

export interface ValueMatch {
  readonly text: string;
  /** How often the text occurs in the value before this match. */
  readonly occurrence: number;
}

/** Matches an escape that stands for one character, such as `\u00e9` or `\/`. */
const ESCAPE = /\\u([\da-fA-F]{4})|\\([/:=#!])/g;

const decodeEscapes = (text: string): string =>
  text.replace(ESCAPE, (_escape, hex: string | undefined, sign: string) =>
    hex === undefined ? sign : String.fromCharCode(parseInt(hex, 16)),
  );

/** Returns a pattern for one UTF-16 code unit, as itself or as an escape. */
function toUnitPattern(unit: string): string {
  const hex = unit.charCodeAt(0).toString(16).padStart(4, '0');
  const anyCaseHex = hex.replace(/[a-f]/g, (digit) => `[${digit}${digit.toUpperCase()}]`);
  const backslash = '/:=#!'.includes(unit) ? '\\\\?' : '';
  return `(?:${backslash}\\u${hex}|\\\\u${anyCaseHex})`;
}

/** Lists where `sought` occurs in `text`. Whitespace is ignored, unless `sought` has nothing else. */
function* listOccurrences(text: string, sought: string): Generator<SourceRange> {
  if (sought === '') return;

  const visibleUnits = decodeEscapes(sought).match(/\S/g);
  const source = visibleUnits?.map(toUnitPattern).join('\\s*') ?? sought.split('').map(toUnitPattern).join('');
  for (const { index, 0: found } of text.matchAll(new RegExp(source, 'g')))
    yield { start: index, end: index + found.length };
}

/** Returns the `occurrence` of the match at a range of the text. */
export function countEarlierOccurrences(text: string, { start, end }: SourceRange): number {
  let count = 0;
  for (const _ of listOccurrences(text.slice(0, start), text.slice(start, end))) count++;
  return count;
}

/** Finds a match in a text. A text that has lost some occurrences since the search yields its last one. */
export function findValueMatch(text: string, match: ValueMatch): SourceRange | null {
  let last: SourceRange | null = null;
  let count = 0;
  for (last of listOccurrences(text, match.text)) if (count++ === match.occurrence) break;
  return last;
}
