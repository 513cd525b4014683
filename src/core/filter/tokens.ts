/** The text of a filter in pieces. It never fails: a filter is drawn and completed while it is half typed. */

export interface Token {
  /** `unclosed`: quoted, up to the end of the text. */
  readonly kind: 'plain' | 'quoted' | 'unclosed' | 'sign';
  /** Without its quotes. */
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/** Chats and Chinese keyboards make quotes curly. */
const CLOSING: Readonly<Record<string, string>> = { '"': '"', "'": "'", '“': '”', '‘': '’' };
const SIGN = /[<>!]=|==|[<>=~()]/y;
/** A sign ends these without a blank, as in `size>1kB`; other text keeps its signs, as `port=2181` does. */
const BEFORE_SIGN =
  /(?:name|path|value|kind|size|children|age|owner|version)(?=[<>=~]|!=)|\$(?=[.[])(?:\[[^\]]*\]|[^\s()<>=~!])+/iy;
const PLAIN = /[^\s()]+/y;

function foundAt(pattern: RegExp, text: string, at: number): string | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0];
}

export function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  for (let start = 0; start < text.length;) {
    const closing = CLOSING[text.charAt(start)];
    const token = closing === undefined ? unquotedAt(text, start, tokens.at(-1)) : quotedAt(text, start, closing);
    if (token !== null) tokens.push(token);
    start = token?.end ?? start + 1;
  }
  return tokens;
}

function unquotedAt(text: string, start: number, before: Token | undefined): Token | null {
  const sign = foundAt(SIGN, text, start);
  if (sign !== undefined) return { kind: 'sign', text: sign === '==' ? '=' : sign, start, end: start + sign.length };
  // In `value version=2` the second word is what is looked for.
  const isSought = before?.kind === 'plain' && /^(?:name|path|value)$/i.test(before.text) && text[start] !== '$';
  const plain = (isSought ? undefined : foundAt(BEFORE_SIGN, text, start)) ?? foundAt(PLAIN, text, start);
  return plain === undefined ? null : { kind: 'plain', text: plain, start, end: start + plain.length };
}

/** A quote within quotes is doubled, so that backslashes are left to expressions and paths of Windows. */
function quotedAt(text: string, start: number, closing: string): Token {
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

/** Any text as one token that means it to the letter. */
export const quoted = (text: string): string => `"${text.replaceAll('"', '""')}"`;

/** The same without quotes where it needs none. */
export const asToken = (text: string): string =>
  /^[\p{L}\p{N}/_.*?-][\p{L}\p{N}/_.*?:%@-]*$/u.test(text) && !/^(?:like|contains)$/i.test(text) ? text : quoted(text);
