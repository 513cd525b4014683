/** Shows JSON as its application reads it. The result cannot be converted back. */

import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { formatJson, visitJsonTokens } from '#core/values/json-text.ts';

export const hasJsonEscapes = (text: string): boolean =>
  /\\u[\da-f]{4}|\\\/|"[[{](?:[[{ ]|\\[rnt]){0,40}\\"/i.test(text);

function decodeStrings(text: string): string | null {
  const tokens: string[] = [];
  const fault = visitJsonTokens(text, ({ kind, start, end }) =>
    tokens.push(kind === 'string' ? JSON.stringify(JSON.parse(text.slice(start, end))) : text.slice(start, end)),
  );
  const expand = (token: string, at: number): string =>
    (/^"[[{]/.test(token) && tokens[at + 1] !== ':' && decodeStrings(JSON.parse(token) as string)) || token;
  return fault === null ? tokens.map(expand).join('') : null;
}

/** Formats JSON with its escapes decoded, and the JSON inside its strings expanded. Returns null if it is invalid. */
export const decodeJson = (text: string): string | null =>
  formatJson(escapeControlCharacters(decodeStrings(text) ?? ''));
