/** Decides which comments and line breaks after its last value belong to a map or a list without brackets. */

import type { Field } from '../model.ts';

const BLANK = /\s*(?:#[^\r\n]*\s*)*/y;
const REST_OF_LINE = /[ \t]*(?:#[^\r\n]*)?(?:\r?\n)?/y;
/** Matches the next comment after any empty lines, and captures its indentation. */
const NEXT_COMMENT = /(?:[ \t]*\r?\n)*( *)[ \t]*#[^\r\n]*(?:\r?\n)?/y;

/** Returns the offset after the match of a sticky pattern, or `from` if it does not match there. */
export function skip(pattern: RegExp, text: string, from: number): number {
  pattern.lastIndex = from;
  return pattern.test(text) ? pattern.lastIndex : from;
}

/** Skips whitespace and comments. */
export const skipBlank = (text: string, from: number): number => skip(BLANK, text, from);

/** In YAML, a carriage return ends a line even without a line feed. */
export function findLineStart(text: string, at: number): number {
  let start = at;
  while (start > 0 && text[start - 1] !== '\n' && text[start - 1] !== '\r') start--;
  return start;
}

const getColumn = (text: string, at: number): number => at - findLineStart(text, at);

/** @param start The offset of the collection. */
export function findBlockEnd(text: string, start: number, last: Field): number {
  const { end } = last.range;
  const next = skipBlank(text, end);
  const hasComment = text.slice(end, next).includes('#');

  if (last.kind === 'scalar' && (last.style === 'literal' || last.style === 'folded')) return end;
  if (last.range.start === end) return hasComment ? next : end;
  if (last.kind === 'scalar' || last.kind === 'alias' || last.isFlow) {
    const lineEnd = skip(REST_OF_LINE, text, end);
    return hasComment ? skipIndentedComments(text, lineEnd, getColumn(text, start)) : lineEnd;
  }

  if (!hasComment) return end;
  const column = Math.max(1, getColumn(text, last.range.start));
  const lines = text.slice(end, next).split('\n');
  return lines.some((line) => line.indexOf('#') >= column) ? next : end;
}

function skipIndentedComments(text: string, from: number, column: number): number {
  let end = from;
  NEXT_COMMENT.lastIndex = from;
  while ((NEXT_COMMENT.exec(text)?.[1]?.length ?? 0) > column) end = NEXT_COMMENT.lastIndex;
  return end;
}
