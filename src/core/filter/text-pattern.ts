/**
 * What is looked for in a text. Must hold: the time grows with the text alone. That is why patterns and expressions run on
 * RE2: one `(a+)+$` in JavaScript's own engine would hold the app until all its sessions have expired.
 */

import { RE2JS } from 're2js';
import { readVisible } from '../model/visible-text.ts';

export interface Span {
  readonly start: number;
  readonly end: number;
}

export interface TextPattern {
  readonly how: 'contains' | 'equals' | 'differs' | 'glob' | 'expression';
  /** As it was typed. */
  readonly text: string;
  /** The first place that fits. */
  find(text: string): Span | null;
}

/** A text as the expression that matches it. */
export const escaped = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
const whole = (text: string, fits: boolean): Span | null => (fits ? { start: 0, end: text.length } : null);

export function containing(text: string, anyCase: boolean): TextPattern {
  const literal = new RegExp(escaped(text), anyCase ? 'iu' : 'u');
  return {
    how: 'contains',
    text,
    find(within) {
      const found = literal.exec(within);
      return found && { start: found.index, end: found.index + found[0].length };
    },
  };
}

export const equalTo = (text: string): TextPattern => ({
  how: 'equals',
  text,
  find: (other) => whole(other, other === text),
});
export const otherThan = (text: string): TextPattern => ({
  how: 'differs',
  text,
  find: (other) => whole(other, other !== text),
});

/** @returns null when it is no expression of RE2. `^` and `$` are the ends of lines */
export function compileExpression(text: string, flags = RE2JS.MULTILINE): RE2JS | null {
  try {
    return RE2JS.compile(text, flags);
  } catch {
    return null;
  }
}

/** @returns null as compileExpression */
export function matching(text: string): TextPattern | null {
  const expression = compileExpression(text);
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

/** Reads the `\uXXXX` escapes of a displayed name in a glob. An escaped backslash must not escape what follows it. */
export function readVisibleGlob(typed: string): string {
  return typed.replace(/\\u[\da-f]{4}|\\[^]/gi, (piece) => {
    const character = readVisible(piece);
    return character === '\\' ? '\\\\' : character;
  });
}

/**
 * A pattern of the shell for the whole text: `*`, `?`, `[a-z]`, `[!a-z]`, `{json,yaml}`.
 *
 * @param ofPath `*` stays within one name, `**` goes through any number; one that does not begin at the root may begin anywhere
 * @returns null for a range that runs backwards
 */
export function glob(text: string, anyCase: boolean, ofPath: boolean): TextPattern | null {
  const one = ofPath ? '[^/]' : '.';
  const wild: Readonly<Record<string, string>> = { '/**/': '/(?:.*/)?', '**': '.*', '*': `${one}*`, '?': one };
  const sourceOf = (part: string): string =>
    part.replace(/\/\*\*\/|\*\*|\{[^{},]*,[^{}]*\}|\[[!^]?[^\]]+\]|\\?[^]/gu, (piece) => {
      if (piece.length > 2 && piece.startsWith('{'))
        return `(?:${piece.slice(1, -1).split(',').map(sourceOf).join('|')})`;
      if (piece.length > 2 && piece.startsWith('['))
        return `[${piece.slice(1, -1).replace(/^!/, '^').replace(/[\\[]/g, '\\$&')}]`;
      return wild[piece] ?? escaped(piece.length > 1 && piece.startsWith('\\') ? piece.slice(1) : piece);
    });
  const source = sourceOf(text);
  const expression = compileExpression(
    ofPath && !text.startsWith('/') ? `.*/${source}` : source,
    RE2JS.DOTALL | (anyCase ? RE2JS.CASE_INSENSITIVE : 0),
  );
  return expression && { how: 'glob', text, find: (other) => whole(other, expression.testExact(other)) };
}
