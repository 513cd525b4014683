/**
 * Splits a filter into tokens. Tokenizing never fails, because an incomplete filter still needs highlighting and
 * autocompletion.
 */

export interface FilterToken {
  /** `unclosed` is a quoted string without a closing quote. `sign` is an operator or a parenthesis. */
  readonly kind: 'plain' | 'quoted' | 'unclosed' | 'sign';
  /** The text of the token without its quotes. */
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/**
 * Maps each opening quote to its closing quote. Curly quotes are included, because chat apps and Chinese input methods
 * produce them.
 */
const CLOSING_QUOTES: Readonly<Record<string, string>> = { '"': '"', "'": "'", '“': '”', '‘': '’' };
const OPERATOR = /[<>!]=|==|[<>=~()]/y;
/**
 * Matches a keyword that is directly followed by an operator, as in `size>1kB`. Other text, such as `port=2181`, stays
 * one token.
 */
const KEYWORD_BEFORE_OPERATOR =
  /(?:name|path|value|kind|size|children|age|owner|version)(?=[<>=~]|!=)|\$(?=[.[])(?:\[[^\]]*\]|[^\s()<>=~!])+/iy;
const PLAIN = /[^\s()]+/y;

function matchAt(pattern: RegExp, text: string, at: number): string | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0];
}

export function tokenizeFilter(text: string): FilterToken[] {
  const tokens: FilterToken[] = [];
  for (let start = 0; start < text.length;) {
    const closing = CLOSING_QUOTES[text.charAt(start)];
    const token =
      closing === undefined ? readUnquotedToken(text, start, tokens.at(-1)) : readQuotedToken(text, start, closing);
    if (token !== null) tokens.push(token);
    start = token?.end ?? start + 1;
  }
  return tokens;
}

function readUnquotedToken(text: string, start: number, previous: FilterToken | undefined): FilterToken | null {
  const sign = matchAt(OPERATOR, text, start);
  if (sign !== undefined) return { kind: 'sign', text: sign === '==' ? '=' : sign, start, end: start + sign.length };
  // The word after `name`, `path` or `value` is search text. For example, the filter `value version=2` searches for the
  // text `version=2`, and does not compare the version.
  const isSearchText =
    previous?.kind === 'plain' && /^(?:name|path|value)$/i.test(previous.text) && text[start] !== '$';
  const plain =
    (isSearchText ? undefined : matchAt(KEYWORD_BEFORE_OPERATOR, text, start)) ?? matchAt(PLAIN, text, start);
  return plain === undefined ? null : { kind: 'plain', text: plain, start, end: start + plain.length };
}

/**
 * A quote inside a quoted string is escaped by doubling it. Backslashes stay literal, for regular expressions and
 * Windows paths.
 */
function readQuotedToken(text: string, start: number, closing: string): FilterToken {
  let end = text.indexOf(closing, start + 1);
  while (end >= 0 && text[end + 1] === closing) end = text.indexOf(closing, end + 2);
  if (end < 0) return { kind: 'unclosed', text: text.slice(start + 1), start, end: text.length };
  return {
    kind: 'quoted',
    text: text.slice(start + 1, end).replaceAll(closing + closing, closing),
    start,
    end: end + 1,
  };
}

/** Quotes a text so that a filter reads it as one literal token. */
export const quoteFilterText = (text: string): string => `"${text.replaceAll('"', '""')}"`;

/** Quotes a text for use in a filter, unless it is already a valid single token. */
export const quoteFilterTextIfNeeded = (text: string): string =>
  /^[\p{L}\p{N}/_.*?-][\p{L}\p{N}/_.*?:%@-]*$/u.test(text) && !/^(?:like|contains)$/i.test(text)
    ? text
    : quoteFilterText(text);
