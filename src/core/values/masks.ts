/**
 * Decides what the window masks. Users edit beside and over a mask, so it covers a secret without its quotes or the
 * next setting. Text that leaves the window gets the more generous redaction of secrets.ts. The time must stay linear.
 */

import { createKeyContextReader } from './key-context.ts';
import { isIdentifierKey } from './key-identifiers.ts';
import { findValueEnd, matchEnd } from './named-values.ts';
import { CONTINUED_LINE } from './properties-secrets.ts';
import { DESCRIPTIVE_NAME, isBooleanText, isExemptName, isNeverSecret, isReadableValue } from './readable-settings.ts';
import { findSecretSpans, isSecretName, mergeSpans, replaceSpans, type SecretSpan } from './secrets.ts';
import type { FoundSecret } from './secret-spans.ts';
import { detectTextKind, type TextValueKind } from './text-kind.ts';

export { isBooleanText };

/**
 * Matches the text in triple, double, single or escaped quotes, or in a CDATA section, if the value ends with it. A shell
 * writes a single quote within single quotes as `'\''` or `'"'"'`.
 */
const ENCLOSED =
  /(?:("""|''')((?:(?!\1)[^]){0,65536})\1|"((?:[^"\\\n]|\\.){0,65536})"|'((?:[^'\n]|''|'\\''|'"'"'){0,65536})'|\\"((?:[^"\\\n]|\\\\\\.|\\[^"]){0,65536})\\"|<!\[CDATA\[((?:[^<]|<(?!!\[)){0,65536}?)\]\]>)(?![^\s,;})\]/<>"\\&])/dy;
/** Matches the name of a variable in a `.env` file or a shell, with its separator. */
const VARIABLE_LEAD = /^[A-Z\d_]+=$/;
/** Matches the quoted value of such a variable, if it has several lines. */
const ENCLOSED_LINES = /(?:"((?:[^"\\]|\\[^]){1,65536})"|'([^']{1,65536})')(?=[ \t]{0,200}$)/dmy;
/** Matches a quote that ends the surrounding string, as after `user=root&password=`. */
const CLOSING_QUOTE = /\\?["'](?=[,}\]]|\s?\/?>| \w+="|$)/my;
/** Matches a text that is only a query or a connection string, and captures its separator. */
const PARAMETER_LIST = /^(?![^\n]*\n\s*\S)\w+=[^&;]*([&;])[a-z][\w ]{2,40}=\w/i;
/** Matches the indentation before a name, with any comment sign or dash. */
const MARGIN = /(?:^|[\r\n])[ \t#!-]*$/;
/** Also matches the start of a key that the name ends, such as `ds[0]` before `.password`, or `"[` in YAML. */
const MARGIN_AND_KEY_START = /(?:^|[\r\n])[ \t#!-]*["']?[\w./[\]-]*$/;
/** Matches the start of a YAML map in braces, up to one of its keys. */
const OPEN_FLOW_MAP = /(?:^|[:-] )\{(?:[^{}\n]*,)? ?$/;
/** Matches another pair or option, which ends the value in a string such as `"DB_PASSWORD=a b"`. A password may have `&b=`. */
const NEXT_PAIR_IN_STRING = /\s-|\s[\w.-]{1,200}=|[,;][\w. -]{1,200}=|;(?=\\?")/;
/** Matches `${{ a.b }}`, `${a}` or `{a}`, whose spaces and braces do not end a value. */
const PLACEHOLDER = /\$\{\{[^}"\n]{1,200}\}\}|\$?\{[^}"\n]{1,200}\}/;
const BLOCK_HEADER = /[|>][+-]?\r?\n +|\s*/y;

/** Matches the start of a ClickHouse table's metadata, whose keys are columns. */
const CLICKHOUSE_METADATA = /^metadata format version: \d+$/m;
const CLICKHOUSE_KEY = /\n(?:primary|partition|sorting) $/;
const BARE_KEY = /(?:^|\.)key$/;
/** Matches a value of one line that is no map or list. */
const IDENTIFIER = /^[^[{\n][^\n]{0,400}$/;
/** Matches the text after a word in prose such as `AUTH <PASSWORD> before`, which no end tag follows. */
const PROSE_AFTER_TAG = /\s(?:[^<]{0,1000}\n *#|[^<]{0,65536}<(?![/!]))/y;
/** Matches an object or a list, but not a password such as `{cipher}abc`. */
const CONTAINER = /^(?:\{\s*\\?["']?[\p{L}\w.-]+\\?["']?\s*:[^]*\}|\[\s*(?:\\?["'{]|[^,\]]*,)[^]*\])$/u;
const CONTAINED_VALUE =
  /\\"((?:[^"\\]|\\\\\\.|\\[^"])*)\\"|"((?:[^"\\]|\\.)*)"|'([^']*)'|[^\s,:[\]{}](?:[^,:[\]{}\n]*[^\s,:[\]{}])?/dg;
/** Matches what may follow a secret on its line: another pair, or a comment. */
const POSSIBLE_END = /\s(?:[\w.-]{1,200} ?=|[;#]|\/\/)|[;&,][\w.-]{2,200}=/;

/** Whether the window masks the whole value of a setting. For a znode, use znode-secrets.ts. */
export const isMaskedName = (name: string): boolean =>
  isSecretName(name) && name.split('/').some((part) => isSecretName(part) && !isExemptName(part));

function findContainerEnd(text: string, start: number): number {
  let depth = 0;
  for (const { 0: token, index } of text.slice(start).matchAll(/"(?:[^"\\\n]|\\.){0,65536}"?|\\.|[[\]{}]/g)) {
    if ('[{'.includes(token)) depth++;
    else if (']}'.includes(token) && --depth === 0) return start + index + 1;
  }
  return text.length;
}

/**
 * What ends an unquoted value depends on the separator before its name.
 *
 * @param lead The name, with the separator after it.
 */
function listInlineEnds(before: string, lead: string): RegExp[] {
  // A password in a URL may contain `&`, so only a further `&name=` ends it.
  if (/(?:[?&\\]|&amp;)$/.test(before))
    return [/\s/, /(?:&amp;|\\u0026|[&;])[\w.-]{1,200}(?:\\?=|\\u003d)|,[\w:]{1,30}\/\/|[,\]}](?!\S)/];
  if (before.endsWith(';')) return [/\s(?![^;\n]{0,200};)/, /;/];
  if (before.endsWith('"') && /^[^"]*=$/.test(lead)) return [NEXT_PAIR_IN_STRING];
  return lead.endsWith(': ') && OPEN_FLOW_MAP.test(before) ? [/[,}]/] : [/[\s,;}]/];
}

/** Returns the pattern of an unquoted value within a line. */
function getInlinePattern(before: string, lead: string, kind: TextValueKind): RegExp {
  const ends = [/\\?"|'(?![^\s,;)\]}])|<\/|\]\]>|[\r\n]|$/, ...listInlineEnds(before, lead)];
  if (kind === 'json') ends.push(/(?<!\\)\\[nr]/);
  return new RegExp(String.raw`(?:${PLACEHOLDER.source})?[^]*?(?=${ends.map(({ source }) => source).join('|')})`, 'y');
}

function findEnclosedText(pattern: RegExp, text: string, start: number): SecretSpan | undefined {
  pattern.lastIndex = start;
  const range = pattern.exec(text)?.indices?.findLast(Boolean);
  return range && { start: range[0], end: range[1] };
}

function locateValue(text: string, kind: TextValueKind, nameStart: number, start: number): SecretSpan {
  const separator = nameStart === 0 ? PARAMETER_LIST.exec(text)?.[1] : undefined;
  const before = separator ?? text.slice(Math.max(0, nameStart - 200), nameStart);
  const lead = text.slice(nameStart, start);
  const hasLineKeys = kind === 'properties' || (kind === 'yaml' && lead.endsWith(': '));
  const margin = (hasLineKeys ? MARGIN_AND_KEY_START : MARGIN).exec(before)?.[0];

  const upTo = (pattern: RegExp) => ({ start, end: matchEnd(pattern, text, start) ?? start });
  const startsWith = (pattern: RegExp): boolean => upTo(pattern).end > start;
  const coverMore = () => ({ start: upTo(BLOCK_HEADER).end, end: findValueEnd(text, nameStart, start) ?? start });

  const enclosed =
    findEnclosedText(ENCLOSED, text, start) ??
    (VARIABLE_LEAD.test(lead) ? findEnclosedText(ENCLOSED_LINES, text, start) : undefined);
  if (text[start - 1] === '>' && kind !== 'xml' && startsWith(PROSE_AFTER_TAG)) return { start, end: start };
  if (text[start - 1] === '>' && !(enclosed && text[start] === '<')) return coverMore();
  if (enclosed) return enclosed;

  if (margin !== undefined && kind === 'properties') return upTo(/[#!]/.test(margin) ? /.*/y : CONTINUED_LINE);
  if (startsWith(/\[|\{\s*"/y)) return { start, end: findContainerEnd(text, start) };
  if (margin === undefined)
    return startsWith(/\\?["']/y) && !startsWith(CLOSING_QUOTE)
      ? coverMore()
      : upTo(getInlinePattern(before, lead, kind));
  if (startsWith(BLOCK_HEADER)) return coverMore();
  return upTo(kind === 'yaml' && lead.includes(':') ? /.*?(?= #|$)/my : /.*/y);
}

/**
 * Returns the ranges to mask, sorted and without overlaps.
 *
 * @param path The name or the path of the znode, if the text is its value.
 * @param skippedAliases See `MaskRules`.
 */
export function findMaskedSpans(text: string, path = '', skippedAliases?: ReadonlySet<number>): SecretSpan[] {
  let kind: TextValueKind | undefined;
  let isTableMetadata: boolean | undefined;
  /** The values of names such as `secrets.url`. They are searched further, because a secret in them may be longer. */
  const doubtful: SecretSpan[] = [];
  function locate(name: string, nameStart: number, valueStart: number): SecretSpan | null {
    const isTableKey = name === 'key' && CLICKHOUSE_KEY.test(text.slice(Math.max(0, nameStart - 20), nameStart));
    if (isTableKey && (isTableMetadata ??= CLICKHOUSE_METADATA.test(text))) return null;
    const isDoubtful = DESCRIPTIVE_NAME.test(name) && isMaskedName(name);
    if (isDoubtful && nameStart < (doubtful.at(-1)?.end ?? 0)) return null;
    const { start, end } = locateValue(text, (kind ??= detectTextKind(text)), nameStart, valueStart);
    const span = { start, end: start + text.slice(start, end).trimEnd().length };
    if (isDoubtful && span.end > start && !isNeverSecret(text.slice(start, span.end))) doubtful.push(span);
    return isDoubtful ? null : span;
  }

  const readKeyContext = createKeyContextReader(text);
  function isReadable({ start, end, name }: FoundSecret): boolean {
    const value = text.slice(start, end);
    if (isReadableValue(value, name)) return true;

    const isKey = name !== undefined && BARE_KEY.test(name) && !isSecretName(name.replace(BARE_KEY, ''));
    const context = isKey && IDENTIFIER.test(value) ? readKeyContext(start, end) : null;
    return context !== null && isIdentifierKey(value, context);
  }

  const spans = findSecretSpans(text, path, { locate, isExempt: isExemptName, isReadable, skippedAliases });
  return mergeSpans([...spans, ...doubtful]);
}

/** A mask covers too much rather than too little, but typing over it must not replace the rest of the line. */
function narrowUncertainSecret(text: string, mask: SecretSpan): SecretSpan {
  const secret = text.slice(mask.start, mask.end);
  const isEnclosed = mask.start === 0 || /["'>[]/.test(text.charAt(mask.start - 1));
  const possibleEnd = isEnclosed || /[\r\n]/.test(secret) ? -1 : secret.search(POSSIBLE_END);
  if (possibleEnd === -1) return mask;

  const [firstWord = ''] = secret.slice(0, possibleEnd).split(/\s/, 1);
  return { start: mask.start, end: mask.start + firstWord.length };
}

/**
 * Returns what a double-click in a mask selects: the secret, its first word if its end is uncertain, or one value if
 * the mask covers an object or a list.
 */
export function findValueInMask(text: string, mask: SecretSpan, offset: number): SecretSpan | undefined {
  const secret = text.slice(mask.start, mask.end);
  if (!CONTAINER.test(secret)) return narrowUncertainSecret(text, mask);
  for (const { index, indices, 0: token } of secret.matchAll(CONTAINED_VALUE)) {
    const [start = 0, end = 0] = indices?.findLast(Boolean) ?? [];
    const at = offset - mask.start - index;
    if (at >= 0 && at <= token.length) return { start: mask.start + start, end: mask.start + end };
  }
  return undefined;
}

export const maskText = (text: string, path = ''): string => replaceSpans(text, findMaskedSpans(text, path));
