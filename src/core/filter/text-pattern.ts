/**
 * Provides the text patterns that filters use. Matching must take linear time, so globs and regular expressions run on
 * RE2. In JavaScript's own engine, a pattern such as `(a+)+$` would block the app until all its sessions expired.
 */

import { unescapeDisplayText } from '../model/display-escape.ts';
import { runSlicedTaskWithoutPausing, type TimeSlicedTask } from '../tasks/time-slicer.ts';
import { Expression } from './expression.ts';
import { globToRegexSource } from './regex-source.ts';

export interface TextRange {
  readonly start: number;
  readonly end: number;
}

export interface TextPattern {
  readonly how: 'contains' | 'equals' | 'differs' | 'glob' | 'expression';
  /** The pattern as the user typed it. */
  readonly text: string;
  /** Set for a glob and a regular expression. */
  readonly expression?: Expression;
  /** Returns the first match, or null if there is none. For a text that may be long, use `findFirstInSteps`. */
  find(text: string): TextRange | null;
}

const toFullRange = (text: string, matches: boolean): TextRange | null =>
  matches ? { start: 0, end: text.length } : null;

export function createContainsPattern(text: string, ignoreCase: boolean): TextPattern {
  const literal = new RegExp(RegExp.escape(text), ignoreCase ? 'iu' : 'u');
  return {
    how: 'contains',
    text,
    find(within) {
      const found = literal.exec(within);
      return found && { start: found.index, end: found.index + found[0].length };
    },
  };
}

export const createEqualsPattern = (text: string): TextPattern => ({
  how: 'equals',
  text,
  find: (other) => toFullRange(other, other === text),
});
export const createNotEqualsPattern = (text: string): TextPattern => ({
  how: 'differs',
  text,
  find: (other) => toFullRange(other, other !== text),
});

/** Returns the first match of a pattern, or null if there is none. */
export function* findFirstInSteps(pattern: TextPattern, text: string): TimeSlicedTask<TextRange | null> {
  if (pattern.expression === undefined) return pattern.find(text);
  let range: TextRange | null = null;
  yield* pattern.expression.findInSteps(text, 0, ([start = 0, end = 0]) => {
    range = { start, end };
    return false;
  });
  return range;
}

/** Creates a pattern from a regular expression. Returns null if the text is not valid RE2 syntax. */
export function createRegexPattern(text: string): TextPattern | null {
  const expression = Expression.compile(text);
  if (expression === null) return null;
  const find = (within: string): TextRange | null => runSlicedTaskWithoutPausing(findFirstInSteps(pattern, within));
  const pattern: TextPattern = { how: 'expression', text, expression, find };
  return pattern;
}

/**
 * Decodes the `\uXXXX` escapes in a glob. The UI displays special characters in znode names with these escapes. A
 * decoded backslash is doubled, so that it does not escape the next character of the glob.
 */
export function decodeUnicodeEscapesInGlob(typed: string): string {
  return typed.replace(/\\u[\da-f]{4}|\\[^]/gi, (piece) => {
    const character = unescapeDisplayText(piece);
    return character === '\\' ? '\\\\' : character;
  });
}

/**
 * Creates a shell-style glob that must match the whole text. It supports `*`, `?`, `[a-z]`, `[!a-z]` and `{json,yaml}`.
 *
 * @param isPath If true, `*` matches within one path segment and `**` across segments. A pattern without a leading
 *   slash may then start at any depth.
 * @returns Null if a character range is reversed, such as `[z-a]`.
 */
export function createGlobPattern(text: string, ignoreCase: boolean, isPath: boolean): TextPattern | null {
  const source = globToRegexSource(text, isPath);
  const expression = Expression.compile(isPath && !text.startsWith('/') ? `.*/${source}` : source, { ignoreCase });
  return expression && { how: 'glob', text, expression, find: (other) => toFullRange(other, expression.test(other)) };
}
