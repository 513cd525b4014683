/**
 * Replaces the secrets in a text. The masks alone decide what a secret is. The fields only say how to write the
 * placeholder, and let the masks see the names and values without their escapes. A text that parsed still parses.
 */

import { guessFieldSyntax, isLineOfSeveralPairs } from '../fields/guess-syntax.ts';
import { listAllFields, type FieldEntry, type FieldSyntax, type ScalarField } from '../fields/model.ts';
import { FIELD_PARSERS } from '../fields/parsers.ts';
import { findMaskedSpans, isMaskedName } from '../masks.ts';
import { applyTextSplices, type TextSplice } from '../text-splices.ts';
import { PLACEHOLDER } from './placeholder.ts';
import { replaceMaskedSpans, type ParsedText } from './replace-spans.ts';

/** A string may hold another document, such as JSON in JSON. Below this depth, only its escaped text is searched. */
const MAX_EMBEDDING_DEPTH = 3;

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
  const syntax = guessFieldSyntax(text, name);
  // Any plain text counts as YAML, whose parser is slow.
  if (syntax === 'yaml' && !text.includes('\\') && findMaskedSpans(text).length === 0) return text;

  const original = parse(text, syntax);
  if (original === null) return replaceMaskedSpans({ text, syntax: null, fields: [] }, 'spans');

  const splices = depth < MAX_EMBEDDING_DEPTH ? listDecodedSecrets(original, depth) : [];
  const parsed = splices.length === 0 ? original : parse(applyTextSplices(text, splices), syntax);
  if (parsed === null) return null;

  for (const extent of ['spans', 'scalars'] as const) {
    const redacted = replaceMaskedSpans(parsed, extent);
    if (redacted === parsed.text || parse(redacted, syntax) !== null) return redacted;
  }
  return null;
}

/** Finds the secrets that escapes or an unusual layout hide in the stored text. The window shows such a text decoded. */
function listDecodedSecrets({ text, syntax, fields }: ParsedText, depth: number): TextSplice[] {
  const hasEntries = syntax === 'json' || (syntax === 'properties' && !isLineOfSeveralPairs(text));
  const entries = hasEntries ? fields.flatMap((field) => (field.kind === 'map' ? field.entries : [])) : [];
  const secrets = new Set(entries.filter(isSecretEntry).map(({ value }) => value));

  return fields.flatMap((field) => {
    if (field.kind !== 'scalar' || !(secrets.has(field) || isEscaped(text, syntax, field))) return [];

    const value = (secrets.has(field) ? null : redactText(field.value, '', depth + 1)) ?? PLACEHOLDER;
    return value === field.value ? [] : { ...field.range, text: formatScalar(value, syntax, field) };
  });
}

function isSecretEntry({ key, value }: FieldEntry): boolean {
  if (value.kind !== 'scalar' || value.type === 'null' || !isMaskedName(key)) return false;

  const lead = `{${JSON.stringify(key)}: "`;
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
