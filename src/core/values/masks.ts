/**
 * Decides what the window masks. Users edit beside and over a mask, so it covers a secret without its quotes or the
 * next setting. Text that leaves the window gets the more generous redaction of secrets.ts. The time must stay linear.
 */

import { findSecretSpans, findValueEnd, isSecretName, matchEnd, replaceSpans, type SecretSpan } from './secrets.ts';
import { detectTextKind, type TextValueKind } from './text-kind.ts';

/** A name such as `token-uri` or `tokenTtl` describes a secret, but does not hold it. */
const DESCRIPTIVE_NAME = /(?:ttl|ur[il]|timeout|service)$/i;
/** Matches the text in double, single or escaped quotes, or in a CDATA section, if the value ends with it. */
const ENCLOSED =
  /(?:"((?:[^"\\\n]|\\.){0,65536})"|'((?:[^'\n]|''){0,65536})'|\\"((?:[^"\\\n]|\\\\\\.|\\[^"]){0,65536})\\"|<!\[CDATA\[([^<]*?)\]\]>)(?![^\s,;})\]/<>"\\&])/dy;
/** A password may contain `&`, so only a further `&name=` ends it. */
const PARAMETER = /\S*?(?=(?:&amp;|[&;])[\w.-]{1,200}\\?=|\\?"|'(?![^\s,;)\]}])|<\/|\]\]>|\s|$)/y;
const CONTINUED_LINE = /(?:.*\\\r?\n){0,10000}.*/y;
const BLOCK_HEADER = /[|>][+-]?\r?\n +|\s*/y;

/** Whether the window masks the whole value of a setting or a path. */
export const isMaskedName = (name: string): boolean =>
  name.split('/').some((part) => !DESCRIPTIVE_NAME.test(part) && isSecretName(part));

function findContainerEnd(text: string, start: number): number {
  let depth = 0;
  for (const { 0: token, index } of text.slice(start).matchAll(/"(?:[^"\\\n]|\\.){0,65536}"?|\\.|[[\]{}]/g)) {
    if ('[{'.includes(token)) depth++;
    else if (']}'.includes(token) && --depth === 0) return start + index + 1;
  }
  return text.length;
}

function locateValue(text: string, kind: TextValueKind, nameStart: number, start: number): SecretSpan {
  const before = text.slice(Math.max(0, nameStart - 200), nameStart);
  const startsLine = /(?:^|\n)[ \t#!-]*$/.test(before);
  const upTo = (pattern: RegExp) => ({ start, end: matchEnd(pattern, text, start) ?? start });
  const isProperty = startsLine && kind === 'properties';
  ENCLOSED.lastIndex = start;
  const enclosed = ENCLOSED.exec(text)?.indices?.findLast(Boolean);
  if (enclosed) return { start: enclosed[0], end: enclosed[1] };
  if (isProperty) return upTo(CONTINUED_LINE);
  if (upTo(/\[|\{\s*"/y).end > start) return { start, end: findContainerEnd(text, start) };
  if (text[start - 1] !== '>') {
    if (upTo(/\\?["']/y).end > start) return upTo(/.*/y);
    if (/[?&;]$/.test(before)) return upTo(PARAMETER);
    if (startsLine && upTo(BLOCK_HEADER).end === start) return upTo(kind === 'yaml' ? /.*?(?= #|$)/my : CONTINUED_LINE);
  }
  return { start: upTo(BLOCK_HEADER).end, end: findValueEnd(text, nameStart, start) ?? start };
}

/** Returns the ranges to mask, sorted and without overlaps. */
export function findMaskedSpans(text: string): SecretSpan[] {
  let kind: TextValueKind | undefined;
  return findSecretSpans(text, (name, nameStart, valueStart) => {
    if (DESCRIPTIVE_NAME.test(name)) return null;
    const { start, end } = locateValue(text, (kind ??= detectTextKind(text)), nameStart, valueStart);
    return { start, end: start + text.slice(start, end).trimEnd().length };
  });
}

export const maskText = (text: string): string => replaceSpans(text, findMaskedSpans(text));
