/**
 * Decides what the window masks. Users edit beside and over a mask, so it covers a secret without its quotes or the
 * next setting. Text that leaves the window gets the more generous redaction of secrets.ts. The time must stay linear.
 */

import { findSecretSpans, findValueEnd, isSecretName, matchEnd, replaceSpans, type SecretSpan } from './secrets.ts';
import { detectTextKind, type TextValueKind } from './text-kind.ts';

/** A name such as `token-uri` or `tokenTtl` describes a secret, but does not hold it. */
const DESCRIPTIVE_NAME =
  /(?:[\W_](?:ttl|ur[il]|timeout|service)|Ttl|Ur[il]|Timeout|Service|TTL|UR[IL]|TIMEOUT|SERVICE)$/;
/** Matches the text in double, single or escaped quotes, or in a CDATA section, if the value ends with it. */
const ENCLOSED =
  /(?:"((?:[^"\\\n]|\\.){0,65536})"|'((?:[^'\n]|''){0,65536})'|\\"((?:[^"\\\n]|\\\\\\.|\\[^"]){0,65536})\\"|<!\[CDATA\[([^<]*?)\]\]>)(?![^\s,;})\]/<>"\\&])/dy;
const CONTINUED_LINE = /(?:[^\\\r\n]|\\\r\n|\\[^]){0,65536}.*/y;
/** Matches a quote that ends the surrounding string, as after `user=root&password=`. */
const CLOSING_QUOTE = /\\?["'](?=[,}\]]|\s?\/?>| \w+="|$)/my;
/** Matches a text that is only a query or a connection string, and captures its separator. */
const PARAMETER_LIST = /^(?![^\n]*\n\s*\S)\w+=[^&;]*([&;])[a-z][\w ]{2,40}=\w/i;
const BLOCK_HEADER = /[|>][+-]?\r?\n +|\s*/y;

/** In `db.password.order-service`, the service only says whose password it is. */
const isDescriptive = (name: string): boolean =>
  DESCRIPTIVE_NAME.test(name) && !(/\.[^.]+service$/i.test(name) && isSecretName(name.slice(0, name.lastIndexOf('.'))));

/** Whether the window masks the whole value of a setting or a path. */
export const isMaskedName = (name: string): boolean =>
  name.split('/').some((part) => !isDescriptive(part) && isSecretName(part));

function findContainerEnd(text: string, start: number): number {
  let depth = 0;
  for (const { 0: token, index } of text.slice(start).matchAll(/"(?:[^"\\\n]|\\.){0,65536}"?|\\.|[[\]{}]/g)) {
    if ('[{'.includes(token)) depth++;
    else if (']}'.includes(token) && --depth === 0) return start + index + 1;
  }
  return text.length;
}

/** Returns the pattern of an unquoted value within a line. What ends it depends on the separator before its name. */
function getInlinePattern(before: string, kind: TextValueKind): RegExp {
  const ends = [
    /\\?"|'(?![^\s,;)\]}])|<\/|\]\]>|[\r\n]|$/,
    before.endsWith(';') && !before.endsWith('&amp;') ? /\s(?![^;\n]{0,200};)/ : /\s/,
  ];
  if (kind === 'json') ends.push(/(?<!\\)\\[nr]/);
  // A password in a URL may contain `&`, so only a further `&name=` ends it.
  if (/(?:[?&\\]|&amp;)$/.test(before))
    ends.push(/(?:&amp;|\\u0026|[&;])[\w.-]{1,200}(?:\\?=|\\u003d)|,[\w:]{1,30}\/\/|[,\]}](?!\S)/);
  else ends.push(before.endsWith(';') ? /;/ : /[,;}]/);
  return new RegExp(String.raw`(?:\$?\{[^}"\n]{1,200}\})?[^]*?(?=${ends.map(({ source }) => source).join('|')})`, 'y');
}

function locateValue(text: string, kind: TextValueKind, nameStart: number, start: number): SecretSpan {
  const separator = nameStart === 0 ? PARAMETER_LIST.exec(text)?.[1] : undefined;
  const before = separator ?? text.slice(Math.max(0, nameStart - 200), nameStart);
  const margin = /(?:^|\n)[ \t#!-]*$/.exec(before)?.[0];
  const upTo = (pattern: RegExp) => ({ start, end: matchEnd(pattern, text, start) ?? start });
  const startsWith = (pattern: RegExp): boolean => upTo(pattern).end > start;
  const coverMore = () => ({ start: upTo(BLOCK_HEADER).end, end: findValueEnd(text, nameStart, start) ?? start });
  ENCLOSED.lastIndex = start;
  const enclosed = ENCLOSED.exec(text)?.indices?.findLast(Boolean);
  if (text[start - 1] === '>' && !(enclosed && text[start] === '<')) return coverMore();
  if (enclosed) return { start: enclosed[0], end: enclosed[1] };
  if (margin !== undefined && kind === 'properties') return upTo(/[#!]/.test(margin) ? /.*/y : CONTINUED_LINE);
  if (startsWith(/\[|\{\s*"/y)) return { start, end: findContainerEnd(text, start) };
  if (margin === undefined)
    return startsWith(/\\?["']/y) && !startsWith(CLOSING_QUOTE) ? coverMore() : upTo(getInlinePattern(before, kind));
  if (startsWith(BLOCK_HEADER)) return coverMore();
  return upTo(kind === 'yaml' && text.slice(nameStart, start).includes(':') ? /.*?(?= #|$)/my : /.*/y);
}

/** Returns the ranges to mask, sorted and without overlaps. */
export function findMaskedSpans(text: string): SecretSpan[] {
  let kind: TextValueKind | undefined;
  return findSecretSpans(text, (name, nameStart, valueStart) => {
    if (isDescriptive(name)) return null;
    const { start, end } = locateValue(text, (kind ??= detectTextKind(text)), nameStart, valueStart);
    return { start, end: start + text.slice(start, end).trimEnd().length };
  });
}

export const maskText = (text: string): string => replaceSpans(text, findMaskedSpans(text));
