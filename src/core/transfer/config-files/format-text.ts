/** Writes the text of configuration files. Both Zooscope and Spring read each value back unchanged. */

import { findJsonSyntaxProblem } from '../../values/json-text.ts';
import type { ConfigFormat } from '../../model/config-formats.ts';
import { toPropertyName } from './keys.ts';
import type { ConfigMap, ConfigValue, ExportedKey } from './nest-keys.ts';
import { classifyPlainScalar } from './spring-scalars.ts';

const INDENT = '  ';
const NON_ASCII = /[^ -~]/g;
/** YAML 1.1 forbids these characters, or reads them as line breaks. */
const UNPRINTABLE = /[\0-\t\v-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g;
const PLAIN_TEXT = /^(?:[\p{L}_/$][\p{L}\p{N} _./@${}:=?&,+*()[\]-]*|\d+[a-zA-Z]{1,2})$/u;
/** Other programs read a longer number as a double, and lose digits. */
const MAX_NUMBER_LENGTH = 15;
/** Matches the end of `hosts[0][1]`. */
const LIST_INDEXES = /(?:\[\d+\])+$/;
const PROPERTIES_ESCAPES: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\r': '\\r', '\f': '\\f' };

const escapeUnit = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
const quote = (text: string, isAscii: boolean): string =>
  JSON.stringify(text).replace(isAscii ? NON_ASCII : UNPRINTABLE, escapeUnit);
const isLiteral = (text: string): boolean =>
  text.length <= MAX_NUMBER_LENGTH && !text.includes('E') && classifyPlainScalar(text) === 'canonical';

/**
 * Whether the file quotes a name or a value that Spring would convert without the quotes, such as `0755` or `no`. A
 * znode does not record whether its text had quotes in the file that was imported.
 */
export function hasUnknownType(format: ConfigFormat, { path, value }: ExportedKey): boolean {
  const isConverted = (text: string): boolean => classifyPlainScalar(text) === 'converted';
  const hasConvertedValue = value !== null && isConverted(value);

  if (format === 'json') return hasConvertedValue && findJsonSyntaxProblem(value) === null;
  if (format === 'properties') return false;
  return hasConvertedValue || path.split('/').some((name) => isConverted(name.replace(LIST_INDEXES, '')));
}

/** The file is ASCII, because Spring reads it as Latin-1 and most editors as UTF-8. */
export function formatPropertiesFile(keys: readonly ExportedKey[]): string {
  const escape = (text: string, syntax: RegExp): string =>
    text.replace(syntax, '\\$&').replace(NON_ASCII, (unit) => PROPERTIES_ESCAPES[unit] ?? escapeUnit(unit));
  return keys
    .map(({ path, value }) => `${escape(toPropertyName(path), /[\\ =:]|^[#!]/g)}=${escape(value ?? '', /\\|^ /g)}\n`)
    .join('');
}

export function formatJsonFile(root: ConfigMap, isAscii: boolean): string {
  const format = (value: ConfigValue, indent: string): string => {
    if (value === null) return 'null';
    if (typeof value === 'string') return isLiteral(value) ? value : quote(value, isAscii);
    const inner = indent + INDENT;
    const items = Array.isArray(value)
      ? value.map((item) => format(item, inner))
      : [...value].map(([key, item]) => `${quote(key, isAscii)}: ${format(item, inner)}`);
    const body = items.length === 0 ? '' : `${items.map((item) => `\n${inner}${item}`).join(',')}\n${indent}`;
    return Array.isArray(value) ? `[${body}]` : `{${body}}`;
  };
  return `${format(root, '')}\n`;
}

export function formatYamlFile(root: ConfigMap, isAscii: boolean): string {
  const needsEscapes = (text: string): boolean => text.search(isAscii ? /[^\n -~]/ : UNPRINTABLE) >= 0;
  const formatString = (text: string): string =>
    PLAIN_TEXT.test(text) &&
    !/: |[: ]$|^[yn]$/i.test(text) &&
    !needsEscapes(text) &&
    classifyPlainScalar(text) === 'string'
      ? text
      : quote(text, isAscii);
  const formatScalar = (value: string | null, indent: string): string => {
    if (value === null) return 'null';
    if (isLiteral(value)) return value;
    const lines = value.replace(/\n$/, '');
    if (!lines.includes('\n') || /^\s|\s$| \n/.test(lines) || needsEscapes(value)) return formatString(value);
    return `${lines === value ? '|-' : '|'}\n${lines.replace(/^(?=.)/gm, indent)}`;
  };
  /** Returns the text without the indentation of its first line. */
  const format = (value: ConfigValue, indent: string): string => {
    if (value === null || typeof value === 'string') return formatScalar(value, indent);
    const inner = indent + INDENT;
    const items = Array.isArray(value)
      ? value.map((item) => `- ${format(item, inner)}`)
      : [...value].map(([key, item]) => {
          const gap = item === null || typeof item === 'string' ? ' ' : `\n${inner}`;
          return `${formatString(key)}:${gap}${format(item, inner)}`;
        });
    return items.join(`\n${indent}`);
  };
  return `${format(root, '') || '{}'}\n`;
}
