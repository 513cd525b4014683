/** Proposes source texts for the new value of a scalar, the most similar to the old one first. The caller checks them. */

import { findJsonSyntaxProblem } from '../json-text.ts';
import type { ScalarField } from './model.ts';
import { detectPlainScalarType } from './plain-scalars.ts';
import type { SettingsSyntax } from './read-settings.ts';

/** Matches what YAML allows only as an escape, or what YAML 1.1 reads as a line break. */
const YAML_UNPRINTABLE = /[\0-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g;
/** Matches a string for SnakeYAML that other parsers read as a date, a number or a boolean, or that Maven replaces. */
const DOUBTFUL_PLAIN_STRING = /^(?:\d{4}-\d\d?-\d\d?(?:$|[Tt ])|0o[0-7]+$|[-+]?0\d*[89]\d*$|(?:[yYnN=]|<<)$|@)/;
/** Captures the indentation digit of a block scalar's header, its comment, the line break and the indentation. */
const BLOCK_START = /^[|>][+-]?(\d?)[+-]?([^\r\n]*)(\r?\n|$)(?:[ \t]*\r?\n)*( *)/;
const PROPERTY_ESCAPES: Readonly<Record<string, string>> = { '\n': 'n', '\r': 'r', '\t': 't', '\f': 'f' };

export function listScalarSpellings(syntax: SettingsSyntax, text: string, old: ScalarField, value: string): string[] {
  switch (syntax) {
    case 'json':
      return [spellJson(old, value)];
    case 'properties':
      return spellProperty(text, value);
    case 'yaml':
      return spellYaml(text, old, value);
  }
}

const escapeCodeUnit = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

function spellJson(old: ScalarField, value: string): string {
  const isLiteral = /^[\w.+-]+$/.test(value) && findJsonSyntaxProblem(value) === null;
  return old.type !== 'string' && isLiteral ? value : JSON.stringify(value);
}

/** As in the editor, characters that are not ASCII are escaped only in a text that has such escapes. */
function spellProperty(text: string, value: string): string[] {
  const escaped = value
    .replace(/[\\\n\r\t\f]|^ /g, (char) => `\\${PROPERTY_ESCAPES[char] ?? char}`)
    .replace(/\\u[\da-f]{4}/i.test(text) ? /[^ -~]/g : /[\0-\x1f\x7f]/g, escapeCodeUnit);

  // The second spelling is for a key that has no equals sign yet.
  return [escaped, `=${escaped}`];
}

function spellYaml(text: string, old: ScalarField, value: string): string[] {
  const { start, end } = old.range;
  const doubleQuoted = JSON.stringify(value).replace(YAML_UNPRINTABLE, escapeCodeUnit);
  const isPrintable = value.search(YAML_UNPRINTABLE) === -1;

  const hasTypeTag = old.tag !== undefined && old.type !== 'string';
  if (hasTypeTag && detectPlainScalarType(value) !== old.type) return [];
  if (old.style === 'literal' || old.style === 'folded') {
    return spellBlock(text.slice(start, end), isPrintable ? value : null, doubleQuoted);
  }

  const spellings = [doubleQuoted];
  if (isPrintable && !value.includes('\n')) {
    if (old.style === 'single') spellings.unshift(`'${value.replaceAll("'", "''")}'`);
    if (old.style === 'plain' && canStayPlain(old, value)) spellings.unshift(value);
  }
  if (start < end) return spellings;

  // An empty value may touch its colon or its comment.
  const before = /[ \t]/.test(text.charAt(start - 1)) ? '' : ' ';
  const after = text[end] === '#' ? ' ' : '';
  return spellings.map((spelling) => before + spelling + after);
}

/** A string must stay a string. Any other type may become what the new value looks like. */
function canStayPlain(old: ScalarField, value: string): boolean {
  if (value === '' || value.includes('\t')) return false;
  if (DOUBTFUL_PLAIN_STRING.test(value) && !DOUBTFUL_PLAIN_STRING.test(old.value)) return false;
  return old.type !== 'string' || old.tag !== undefined || detectPlainScalarType(value) === 'string';
}

/** @param value Null if a block cannot hold the value. */
function spellBlock(source: string, value: string | null, doubleQuoted: string): string[] {
  const [, digit = '', comment = '', lineBreak = '', indentation = ''] = BLOCK_START.exec(source) ?? [];
  const ending = /\r?\n\s*$/.exec(source.slice(source.trimEnd().length))?.[0] ?? '';
  const quoted = doubleQuoted + comment + ending;
  if (value === null || value.trim() === '') return [quoted];

  const lines = value.replace(/\n$/, '').split('\n');
  const body = lines.map((line) => (line === '' ? '' : indentation + line)).join(lineBreak);
  const header = digit + chooseChomping(value) + comment + lineBreak;

  // A folded block would join the lines of the value.
  const indicator = source.startsWith('>') && lines.length === 1 ? '>' : '|';
  return [indicator + header + body + ending, quoted];
}

function chooseChomping(value: string): string {
  if (value.endsWith('\n\n')) return '+';
  return value.endsWith('\n') ? '' : '-';
}
