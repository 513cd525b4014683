/**
 * Provides the text patterns that filters use. Matching must take linear time, so globs and regular expressions run on
 * RE2. In JavaScript's own engine, a pattern such as `(a+)+$` would block the app until all its sessions expired.
 */

import { RE2JS } from 're2js';
import { unescapeDisplayText } from '../model/display-escape.ts';

export interface TextRange {
  readonly start: number;
  readonly end: number;
}

export interface TextPattern {
  readonly how: 'contains' | 'equals' | 'differs' | 'glob' | 'expression';
  /** The pattern as the user typed it. */
  readonly text: string;
  /** Returns the first match, or null if there is none. */
  find(text: string): TextRange | null;
}

/** Escapes a text so that a regular expression matches it literally. */
export const escapeRegExp = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
const toFullRange = (text: string, matches: boolean): TextRange | null =>
  matches ? { start: 0, end: text.length } : null;

export function createContainsPattern(text: string, ignoreCase: boolean): TextPattern {
  const literal = new RegExp(escapeRegExp(text), ignoreCase ? 'iu' : 'u');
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

/**
 * Compiles a regular expression with RE2. By default, `^` and `$` match at line boundaries.
 *
 * @returns Null if the text is not valid RE2 syntax.
 */
export function compileRe2Regex(text: string, flags = RE2JS.MULTILINE): RE2JS | null {
  try {
    return RE2JS.compile(text, flags);
  } catch {
    return null;
  }
}

/** Creates a pattern from a regular expression. Returns null if the text is not valid RE2 syntax. */
export function createRegexPattern(text: string): TextPattern | null {
  const expression = compileRe2Regex(text);
  return (
    expression && {
      how: 'expression',
      text,
      find(within) {
        const matcher = expression.test(within) ? expression.matcher(within) : null;
        return matcher?.find() === true ? { start: matcher.start(), end: matcher.end() } : null;
      },
    }
  );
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
  const one = isPath ? '[^/]' : '.';
  const wildcards: Readonly<Record<string, string>> = { '/**/': '/(?:.*/)?', '**': '.*', '*': `${one}*`, '?': one };
  const toRegexSource = (part: string): string =>
    part.replace(/\/\*\*\/|\*\*|\{[^{},]*,[^{}]*\}|\[[!^]?[^\]]+\]|\\?[^]/gu, (piece) => {
      if (piece.length > 2 && piece.startsWith('{'))
        return `(?:${piece.slice(1, -1).split(',').map(toRegexSource).join('|')})`;
      if (piece.length > 2 && piece.startsWith('['))
        return `[${piece.slice(1, -1).replace(/^!/, '^').replace(/[\\[]/g, '\\$&')}]`;
      return wildcards[piece] ?? escapeRegExp(piece.length > 1 && piece.startsWith('\\') ? piece.slice(1) : piece);
    });
  const source = toRegexSource(text);
  const expression = compileRe2Regex(
    isPath && !text.startsWith('/') ? `.*/${source}` : source,
    RE2JS.DOTALL | (ignoreCase ? RE2JS.CASE_INSENSITIVE : 0),
  );
  return expression && { how: 'glob', text, find: (other) => toFullRange(other, expression.testExact(other)) };
}
