/** Parses the directive list of DIGEST-MD5 (RFC 2831 section 7.1), such as `name=value,name="quoted \"value\""`. */

const WHITESPACE = /[ \t\r\n]/;
/** The characters that are allowed in a name or an unquoted value (RFC 2616). */
const TOKEN = /[^\x00-\x20\x7f()<>@,;:\\"/[\]?={}]/;

/**
 * Parses the directives of a challenge or a response.
 *
 * @param text The token, with one character per byte.
 * @returns The directives by name, or null if the text is malformed or repeats a directive.
 */
export function parseDigestDirectives(text: string): ReadonlyMap<string, string> | null {
  const out = new Map<string, string>();
  let at = 0;
  const skip = (pattern: RegExp): void => {
    while (at < text.length && pattern.test(text[at] as string)) at++;
  };
  while (true) {
    skip(/[ \t\r\n,]/);
    if (at === text.length) return out;
    const nameStart = at;
    skip(TOKEN);
    const name = text.slice(nameStart, at).toLowerCase();
    skip(WHITESPACE);
    if (name === '' || text[at] !== '=' || out.has(name)) return null;
    at++;
    skip(WHITESPACE);
    const value = text[at] === '"' ? readQuoted(text, at) : readToken(text, at);
    if (value === null) return null;
    out.set(name, value.value);
    at = value.end;
    skip(WHITESPACE);
    if (at < text.length && text[at] !== ',') return null;
  }
}

interface ParsedValue {
  readonly value: string;
  readonly end: number;
}

function readToken(text: string, start: number): ParsedValue {
  let end = start;
  while (end < text.length && TOKEN.test(text[end] as string)) end++;
  return { value: text.slice(start, end), end };
}

function readQuoted(text: string, start: number): ParsedValue | null {
  let value = '';
  for (let at = start + 1; at < text.length; at++) {
    const char = text[at] as string;
    if (char === '"') return { value, end: at + 1 };
    if (char === '\\') at++;
    value += text[at] ?? '';
  }
  return null;
}
