/**
 * Validates the ids of x509 ACLs. It accepts exactly what Java's X500Principal(String) accepts, including its quirks
 * (X500Name.parseDN, RDN and AVA in sun.security.x509, as observed on Java 17). Names are only validated, not parsed,
 * because ids are compared as strings.
 */

import { readDerElement } from '#core/base/der.ts';

const KEYWORDS: ReadonlySet<string> = new Set([
  'CN',
  'C',
  'L',
  'S',
  'ST',
  'O',
  'OU',
  'T',
  'IP',
  'STREET',
  'DC',
  'DNQUALIFIER',
  'DNQ',
  'SURNAME',
  'GIVENNAME',
  'INITIALS',
  'GENERATION',
  'EMAIL',
  'EMAILADDRESS',
  'UID',
  'SERIALNUMBER',
]);
const OID = /^(?:[01]\.(?:0*[0-3]?\d)|2\.\d+)(?:\.\d+)*$/;
/** The characters that may follow a backslash, in addition to a pair of hex digits. */
const ESCAPABLE = ',=\n+<>#;\\" ';
/** The characters that may follow a backslash inside quotes. */
const ESCAPABLE_IN_QUOTES = ',=\n+<>#;\\"';
const MUST_BE_ESCAPED = ',+<>;"';
const VALUE_TERMINATORS = ',+;';
const HEX = /^[0-9a-fA-F]$/;

/** Returns whether Java accepts the text as a distinguished name. */
export function isDistinguishedName(text: string): boolean {
  if (text === '') return true;
  return split(text, (char) => char === ',' || char === ';', isEscapedSeparator).every(isRelativeName);
}

function isRelativeName(text: string): boolean {
  return split(
    text,
    (char) => char === '+',
    (all, at) => at === 0 || all[at - 1] === '\\',
  ).every(isAttribute);
}

/** Splits the text at separators that are neither escaped nor quoted. */
function split(
  text: string,
  separates: (char: string) => boolean,
  escaped: (text: string, at: number, searched: number) => boolean,
): string[] {
  const out: string[] = [];
  let start = 0;
  let searched = 0;
  let quotes = 0;
  for (let at = 0; at < text.length; at++) {
    if (!separates(text.charAt(at))) continue;
    quotes += countQuotes(text, searched, at);
    if (quotes !== 1 && !escaped(text, at, searched)) {
      out.push(text.slice(start, at));
      start = at + 1;
      quotes = 0;
    }
    searched = at + 1;
  }
  return [...out, text.slice(start)];
}

/**
 * Counts the unescaped quotes in a range. A quote counts as escaped whenever the previous character is a backslash,
 * even if that backslash is itself escaped.
 */
function countQuotes(text: string, from: number, to: number): number {
  let count = 0;
  for (let at = from; at < to; at++) {
    if (text[at] === '"' && (at === from || text[at - 1] !== '\\')) count++;
  }
  return count;
}

/**
 * Returns whether the separator at `at` is escaped. It is if exactly one backslash precedes it. If several do, it is
 * escaped only if the total number of backslashes since the previous separator is odd.
 */
function isEscapedSeparator(text: string, at: number, searched: number): boolean {
  if (at < 1 || text[at - 1] !== '\\') return false;
  if (at === 1 || text[at - 2] !== '\\') return true;
  return [...text.slice(searched, at)].filter((char) => char === '\\').length % 2 === 1;
}

function isAttribute(text: string): boolean {
  const equals = text.indexOf('=');
  if (equals < 0 || !isAttributeType(text.slice(0, equals))) return false;
  const value = text.slice(equals + 1).replace(/^[ \n]+/, '');
  if (value.startsWith('#')) return isHexValue(value.slice(1));
  return value.startsWith('"') ? isValidQuotedValue(value) : isValidPlainValue(value);
}

function isAttributeType(text: string): boolean {
  const keyword = text.toUpperCase().trim();
  return KEYWORDS.has(keyword) || OID.test(keyword.startsWith('OID.') ? keyword.slice(4) : keyword);
}

function isHexValue(text: string): boolean {
  const [, digits = '', rest = ''] = /^([0-9a-fA-F]*)([ \n]*)/.exec(text) ?? [];
  const next = text.charAt(digits.length + rest.length);
  if (digits === '' || digits.length % 2 === 1 || (next !== '' && !VALUE_TERMINATORS.includes(next))) return false;
  const bytes = Uint8Array.fromHex(digits);
  return readDerElement(bytes)?.bytes.length === bytes.length;
}

/** Returns the length of the escape sequence that starts at `at`, or 0 if it is invalid. */
function escapeLength(text: string, at: number, allowed: string): number {
  const next = text.charAt(at + 1);
  if (next === '') return 0;
  if (HEX.test(next)) return HEX.test(text.charAt(at + 2)) ? 3 : 0;
  return allowed.includes(next) ? 2 : 0;
}

function isValidQuotedValue(text: string): boolean {
  let at = 1;
  while (at < text.length && text[at] !== '"') {
    const length = text[at] === '\\' ? escapeLength(text, at, ESCAPABLE_IN_QUOTES) : 1;
    if (length === 0) return false;
    at += length;
  }
  return at < text.length && /^[ \n]*$/.test(text.slice(at + 1));
}

/**
 * Checks the syntax of an unquoted attribute value. The check stops at the first separator, and ignores the rest of the
 * text.
 */
function isValidPlainValue(text: string): boolean {
  let at = 0;
  while (at < text.length && (at === 0 || !VALUE_TERMINATORS.includes(text.charAt(at)))) {
    const char = text.charAt(at);
    const length = char === '\\' ? escapeLength(text, at, ESCAPABLE) : 1;
    if (length === 0 || (char !== '\\' && MUST_BE_ESCAPED.includes(char))) return false;
    at += length;
  }
  return true;
}
