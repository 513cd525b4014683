/** Decodes the backslash escapes of JSON and Java properties for a filter, in linear time. */

import { unescapeProperty } from '../values/properties-text.ts';
import { detectTextKind } from '../values/text-kind.ts';
import type { TextRange } from './text-pattern.ts';

/** Each match stands for one UTF-16 code unit. */
const ESCAPE = /\\(?:u[\da-fA-F]{4}|[^u\r\n])/g;
/** An excerpt keeps these characters escaped, because a secret that contains one would be masked only up to it. */
const DELIMITER = /["\\\s\p{Cc}]/u;

export interface UnescapedValue {
  readonly text: string;
  /** Returns the text to take an excerpt from, and the position in it of a range of `text`. */
  toExcerptSource(range: TextRange): [text: string, range: TextRange];
}

/** Returns null if the text has no backslash, or is neither JSON nor properties. */
export function unescapeValue(stored: string): UnescapedValue | null {
  // Properties are not detected if a key contains an escape.
  const kind = stored.includes('\\') ? detectTextKind(stored.replace(ESCAPE, '_')) : null;
  if (kind !== 'json' && kind !== 'properties') return null;
  // JSON's other escapes mean the same in properties.
  const decode = (escape: string): string =>
    kind === 'json' && escape === '\\b' ? '\b' : (unescapeProperty(escape) ?? escape);
  return {
    text: stored.replace(ESCAPE, decode),
    toExcerptSource({ start, end }) {
      const range = { start, end };
      let removed = 0;
      const text = stored.replace(ESCAPE, (escape, at: number) => {
        const character = decode(escape);
        const shown = DELIMITER.test(character) ? escape : character;
        if (at - removed < start) range.start += shown.length - 1;
        if (at - removed < end) range.end += shown.length - 1;
        removed += escape.length - 1;
        return shown;
      });
      return [text, range];
    },
  };
}
