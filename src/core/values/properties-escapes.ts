/**
 * Decodes the `\uXXXX` escapes of a Java properties text for reading, and converts an edit of the decoded text back.
 * Text that the user did not edit keeps its stored spelling.
 */

import { detectTextKind } from './text-kind.ts';

/** One character of the decoded text, and how it is spelled in the stored text. */
interface Token {
  readonly shown: string;
  readonly stored: string;
}

/** Matches an escaped backslash, an escaped surrogate pair, or another escape. */
const ESCAPE = /\\\\|\\u[dD][89abAB][\da-fA-F]{2}\\u[dD][c-fC-F][\da-fA-F]{2}|\\u[\da-fA-F]{4}/g;
const ESCAPE_OR_CHARACTER = new RegExp(`${ESCAPE.source}|[^]`, 'gu');
/** ASCII characters stay escaped because they may be syntax, and invisible characters because they could not be seen. */
const KEEP_ESCAPED = /[\p{ASCII}\p{C}\p{Z}\p{Default_Ignorable_Code_Point}]/u;

function decodeEscape(escape: string): string {
  if (!escape.startsWith('\\u')) return escape;
  const units = escape.split('\\u').slice(1);
  const character = String.fromCharCode(...units.map((hex) => Number.parseInt(hex, 16)));
  return KEEP_ESCAPED.test(character) ? escape : character;
}

export const decodePropertiesEscapes = (text: string): string => text.replace(ESCAPE, decodeEscape);

/** Decodes the escapes if the text is in the properties format. Any other text is returned unchanged. */
export const decodeEscapesIfProperties = (text: string): string =>
  text.includes('\\u') && detectTextKind(text) === 'properties' ? decodePropertiesEscapes(text) : text;

const toLiteralTokens = (text: string): Token[] => Array.from(text, (shown) => ({ shown, stored: shown }));

function tokenize(text: string): Token[] {
  return (text.match(ESCAPE_OR_CHARACTER) ?? []).flatMap((stored) => {
    const shown = decodeEscape(stored);
    return shown === stored ? toLiteralTokens(stored) : [{ shown, stored }];
  });
}

/** Splits a list of characters or tokens after each line break. */
function splitLines<Item>(items: readonly Item[], isLineBreak: (item: Item) => boolean): Item[][] {
  const lines: Item[][] = [[]];
  for (const item of items) {
    lines.at(-1)?.push(item);
    if (isLineBreak(item)) lines.push([]);
  }
  return lines;
}

/** Returns a function that spells a character as the original text does. A new non-ASCII character is escaped. */
function createSpeller(original: readonly Token[]): (shown: string) => Token {
  const known = new Map(original.map((token) => [token.shown, token]));
  const usesUpperCase = original.some(({ shown, stored }) => shown !== stored && /[A-F]/.test(stored));
  const escapeUnit = (unit: string): string => {
    const hex = unit.charCodeAt(0).toString(16).padStart(4, '0');
    return `\\u${usesUpperCase ? hex.toUpperCase() : hex}`;
  };
  return (shown) => known.get(shown) ?? { shown, stored: shown.replace(/[\u0080-\uffff]/g, escapeUnit) };
}

/** Spells the edited range. It can contain unchanged lines, because the user may have edited several places. */
function spellRange(edited: readonly string[], replaced: readonly Token[], spell: (shown: string) => Token): Token[] {
  const originalLines = new Map<string, Token[][]>();
  for (const line of splitLines(replaced, ({ shown }) => shown === '\n')) {
    const text = line.map(({ shown }) => shown).join('');
    if (!originalLines.has(text)) originalLines.set(text, []);
    originalLines.get(text)?.push(line);
  }
  return splitLines(edited, (shown) => shown === '\n').flatMap(
    (line) => originalLines.get(line.join(''))?.shift() ?? line.map(spell),
  );
}

/**
 * Returns the text to store after the user has edited the decoded text.
 *
 * @param original The stored text before the first edit.
 */
export function encodePropertiesEdit(original: string, edited: string): string {
  const before = tokenize(original);
  const after = Array.from(edited);
  const limit = Math.min(before.length, after.length);
  let head = 0;
  while (head < limit && before[head]?.shown === after[head]) head++;
  let tail = 0;
  while (tail < limit - head && before.at(-1 - tail)?.shown === after.at(-1 - tail)) tail++;
  const tokens = [
    ...before.slice(0, head),
    ...spellRange(
      after.slice(head, after.length - tail),
      before.slice(head, before.length - tail),
      createSpeller(before),
    ),
    ...before.slice(before.length - tail),
  ];
  let followsBackslash = false;
  return tokens
    .map(({ shown, stored }) => {
      // After a single backslash, an escape would be read as an escaped backslash followed by `uXXXX`.
      const text = followsBackslash ? shown : stored;
      followsBackslash = shown === '\\' && !followsBackslash;
      return text;
    })
    .join('');
}
