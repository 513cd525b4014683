/**
 * Replaces the secrets in a text. The masks alone decide what a secret is. The fields only say how to write the
 * placeholder, and let the masks see the names and values without their escapes. A text that parsed still parses.
 */

import { guessFieldSyntax, isLineOfSeveralPairs } from '../fields/guess-syntax.ts';
import {
  listAllFields,
  splitDottedKey,
  type Field,
  type FieldEntry,
  type FieldSyntax,
  type ScalarField,
} from '../fields/model.ts';
import { FIELD_PARSERS } from '../fields/parsers.ts';
import { findMaskedSpans, isMaskedName } from '../masks.ts';
import { SECRET_NAME_HINT } from '../secret-names.ts';
import type { SecretSpan } from '../secrets.ts';
import { applyTextSplices, type TextSplice } from '../text-splices.ts';
import { PLACEHOLDER } from './placeholder.ts';
import { keepsSyntax, listPlaceholders, type ParsedText } from './replace-spans.ts';

/** A string may hold another document, such as JSON in JSON. Below this depth, only its escaped text is searched. */
const MAX_EMBEDDING_DEPTH = 3;
const ESCAPE = /[\\&]/;

function parse(text: string, syntax: FieldSyntax): ParsedText | null {
  const roots = FIELD_PARSERS[syntax](text);
  return roots && { text, syntax, fields: listAllFields(roots) };
}

/**
 * Returns null if every replacement would break the text's syntax.
 *
 * @param name The name or the path of the znode.
 */
export function redactText(text: string, name = '', depth = 0): string | null {
  const masks = findMaskedSpans(text, name);
  // Parsing is slow, and finds more only behind an escape, or in a secret's name of unusual characters.
  const mayHideMore = ESCAPE.test(text) || SECRET_NAME_HINT.test(text);
  if (masks.length === 0 && !mayHideMore) return text;

  const syntax = guessFieldSyntax(text, name);
  if (masks.length === 0 && syntax === 'yaml' && !text.includes('\\')) return text;

  const original = parse(text, syntax);
  if (original === null)
    return applyTextSplices(text, listPlaceholders({ text, syntax: null, fields: [] }, masks, 'spans'));

  const decoded = depth < MAX_EMBEDDING_DEPTH ? replaceDecodedSecrets(original, name, depth) : original;
  if (decoded === null) return null;

  const hasSameMasks = decoded === original && !(syntax === 'yaml' && text.includes('&'));
  return replaceMasks(decoded, hasSameMasks ? masks : findMasks(decoded, name));
}

/** The masks only estimate where an anchored value ends, so they follow only the aliases in strings and comments. */
function findMasks({ text, fields }: ParsedText, name: string): SecretSpan[] {
  const parsedAliases = new Set(fields.filter(({ kind }) => kind === 'alias').map(({ range }) => range.start));
  return findMaskedSpans(text, name, parsedAliases);
}

/** Returns null if the changed text no longer parses. */
const reparse = (parsed: ParsedText, text: string): ParsedText | null =>
  text === parsed.text ? parsed : parsed.syntax && parse(text, parsed.syntax);

/** Returns null if the text would no longer parse. */
function replaceMasks(parsed: ParsedText, masks: readonly SecretSpan[]): string | null {
  for (const extent of ['spans', 'scalars'] as const) {
    const splices = listPlaceholders(parsed, masks, extent);
    const text = applyTextSplices(parsed.text, splices);
    if (keepsSyntax(parsed, splices) || reparse(parsed, text) !== null) return text;
  }
  return null;
}

function replaceDecodedSecrets(original: ParsedText, name: string, depth: number): ParsedText | null {
  const splices = listDecodedSecrets(original, depth);
  if (splices.length === 0) return original;

  // The other masks come first, because a splice may remove what identifies them, such as a PEM key's first line.
  const text = replaceMasks(original, excludeSpliced(findMasks(original, name), splices));
  const masked = text === null ? null : reparse(original, text);
  if (masked === null) return null;

  const remaining = masked === original ? splices : listDecodedSecrets(masked, depth);
  return reparse(masked, applyTextSplices(masked.text, remaining));
}

/** Returns the masks that no splice contains. Both must be sorted. */
function excludeSpliced(masks: readonly SecretSpan[], splices: readonly TextSplice[]): SecretSpan[] {
  let next = 0;
  return masks.filter(({ start, end }) => {
    while ((splices[next]?.end ?? Infinity) < end) next++;
    return start < (splices[next]?.start ?? Infinity);
  });
}

/** Finds the secrets that escapes or an unusual layout hide in the stored text. The window shows such a text decoded. */
function listDecodedSecrets({ text, syntax, fields }: ParsedText, depth: number): TextSplice[] {
  const hasEntries = syntax === 'json' || (syntax === 'properties' && !isLineOfSeveralPairs(text));
  const entries = hasEntries ? fields.flatMap((field) => (field.kind === 'map' ? field.entries : [])) : [];
  const secrets = new Set(entries.filter(isSecretEntry).map(({ value }) => value));

  const hasEscapes = ESCAPE.test(text);
  const mayHideSecret = (field: Field): field is ScalarField =>
    field.kind === 'scalar' && (secrets.has(field) || (hasEscapes && isEscaped(text, syntax, field)));

  return fields.filter(mayHideSecret).flatMap((field) => {
    const value = (secrets.has(field) ? null : redactText(field.value, '', depth + 1)) ?? PLACEHOLDER;
    return value === field.value ? [] : { ...field.range, text: formatScalar(value, syntax, field) };
  });
}

function isSecretEntry({ key, value }: FieldEntry): boolean {
  if (value.kind !== 'scalar' || value.type === 'null' || !isMaskedName(key)) return false;

  // Only its context says whether a bare `key` is a secret, and the masks have seen that.
  if (/(?:^|\.)key$/.test(key) && !isMaskedName(key.slice(0, -'key'.length))) return false;

  // The masks need a name of ordinary characters, which `password[prod]` is not.
  const lead = `{"${splitDottedKey(key.trim()).join('.').replace(/["\\]/g, '')}": "`;
  return findMaskedSpans(`${lead}${JSON.stringify(value.value).slice(1)}}`).some(({ start }) => start === lead.length);
}

const isEscaped = (text: string, syntax: FieldSyntax | null, { range, style }: ScalarField): boolean =>
  (syntax !== 'yaml' || style === 'double') &&
  text.slice(range.start, range.end).includes(syntax === 'xml' ? '&' : '\\');

const XML_ESCAPES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

function formatScalar(value: string, syntax: FieldSyntax | null, field: ScalarField): string {
  if (syntax === 'properties')
    return value.replace(/\\|^ |[^ -~]/g, (character) =>
      character === '\\' ? '\\\\' : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
  if (syntax !== 'xml') return JSON.stringify(value);

  const escaped = value.replace(/[&<>"]/g, (character) => XML_ESCAPES[character] ?? character);
  return field.style === 'plain' ? escaped : `"${escaped}"`;
}
