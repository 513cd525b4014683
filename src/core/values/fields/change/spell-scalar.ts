/** Proposes source texts for the new value of a scalar, the most similar to the old one first. The caller checks them. */

import { findJsonSyntaxProblem } from '../../json-text.ts';
import type { ScalarField } from '../model.ts';
import { detectPlainScalarType, isPlainInteger } from '../plain-scalars.ts';
import type { TypedValue } from './field-change.ts';
import type { Layout } from './layout.ts';

/** Matches what YAML allows only as an escape, or what YAML 1.1 reads as a line break. */
const YAML_UNPRINTABLE = /[\0-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g;
/** Matches a string for SnakeYAML that other parsers read as a date, a number or a boolean, or that Maven replaces. */
const DOUBTFUL_PLAIN_STRING = /^(?:\d{4}-\d\d?-\d\d?(?:$|[Tt ])|0o[0-7]+$|[-+]?0\d*[89]\d*$|[yYnN]$|@)/;
/** Matches what parsers fail to load without quotes: YAML's special keys, and a float without digits, such as `._`. */
const UNLOADABLE_PLAIN = /^(?:<<|=|[-+]?\._+(?:[eE][-+]?\d+)?)$/;
/** Captures the indentation digit of a block scalar's header, its comment, the line break and the indentation. */
const BLOCK_START = /^[|>][+-]?(\d?)[+-]?([^\r\n]*)(\r?\n|$)(?:[ \t]*\r?\n)*( *)/;
const PROPERTY_ESCAPES: Readonly<Record<string, string>> = { '\n': 'n', '\r': 'r', '\t': 't', '\f': 'f' };
/** Matches a start, an end or a part for which YAML would not read an unquoted text as it is. */
const UNSAFE_PLAIN = /^[\s,[\]{}#&*!|>'"%`]|^[-?:](?:\s|$)|[\s:]$|: | #|[\t\r\n]|^$/;
/** Matches a number or a boolean that applications print as it is written. */
const CANONICAL = /^(?:0|-?[1-9]\d*|-?(?:0|[1-9]\d{0,6})\.(?:0|\d{0,7}[1-9])|true|false|null|~)$/;
/** Each matches a notation in which YAML 1.1 reads a surprising value: `0644` is 420, `12:30` is 750, `NO` is false. */
const SURPRISING_NOTATIONS = { octal: /^[-+]?0[\d_]+$/, base60: /:/, word: /^(?:yes|no|on|off)$/i };

/** @param old Undefined for a new field. */
export function listScalarSpellings(
  layout: Layout,
  old: ScalarField | undefined,
  value: TypedValue,
  inBrackets: boolean,
): string[] {
  switch (layout.syntax) {
    case 'json':
      return [spellJson(old, value)];
    case 'properties':
      return [escapeProperty(value.text, layout.escapesUnicode)];
    case 'yaml':
      return spellYaml(layout.text, old, value, inBrackets);
  }
}

const escapeCodeUnit = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

function spellJson(old: ScalarField | undefined, { text, isString }: TypedValue): string {
  const isLiteral = /^[\w.+-]+$/.test(text) && findJsonSyntaxProblem(text) === null;
  return old?.type !== 'string' && !isString && isLiteral ? text : JSON.stringify(text);
}

export const escapeProperty = (text: string, escapesUnicode: boolean): string =>
  text
    .replace(/[\\\n\r\t\f]|^ /g, (char) => `\\${PROPERTY_ESCAPES[char] ?? char}`)
    .replace(escapesUnicode ? /[^ -~]/g : /[\0-\x1f\x7f]/g, escapeCodeUnit);

export const quoteYaml = (text: string): string => JSON.stringify(text).replace(YAML_UNPRINTABLE, escapeCodeUnit);

/** In brackets, SnakeYAML ends an unquoted text at `?`, and its older releases also at `:`. */
export const isSafeInBrackets = (text: string): boolean => !/[,[\]{}?:]/.test(text);

/** @param spelling The key as another text writes it. */
export function spellYamlKey(name: string, spelling: string | undefined, inBrackets: boolean): string {
  const isPlainName = /^[\p{L}_][\p{L}\w./-]*$/u.test(name) && detectPlainScalarType(name) === 'string';
  if (spelling === undefined) return isPlainName ? name : quoteYaml(name);
  return !inBrackets || spelling !== name || isSafeInBrackets(name) ? spelling : quoteYaml(name);
}

/** Whether SnakeYAML would fail to load the text with the tag that the field has, such as `!!int`. */
export function violatesTypeTag({ tag, type }: ScalarField, text: string): boolean {
  if (tag === undefined || type === 'string') return false;
  if (detectPlainScalarType(text) !== type || UNLOADABLE_PLAIN.test(text)) return true;

  if (tag.endsWith(':int')) return !isPlainInteger(text);
  return tag.endsWith(':float') && /^[-+]?0[xb]/.test(text);
}

/**
 * Whether YAML would read another value than the user probably means, and quotes would change the field's type. A
 * notation that the field has already, such as that of a file mode, is intended.
 */
export function isMisreadOver(old: ScalarField, { text, isString }: TypedValue): boolean {
  const type = detectPlainScalarType(text);
  if (isString || type === 'string' || old.type === 'string' || old.type === 'null') return false;
  if (type === 'boolean' && old.type === 'boolean') return false;

  const isZero = /^[-+]?0+$/.test(text);
  return !isZero && Object.values(SURPRISING_NOTATIONS).some((each) => each.test(text) && !each.test(old.value));
}

function spellYaml(source: string, old: ScalarField | undefined, value: TypedValue, inBrackets: boolean): string[] {
  const { text } = value;
  const isPrintable = text.search(YAML_UNPRINTABLE) === -1;
  if (old?.style === 'literal' || old?.style === 'folded') {
    return spellBlock(source.slice(old.range.start, old.range.end), isPrintable ? text : null, quoteYaml(text));
  }

  const spellings = [quoteYaml(text)];
  if (isPrintable && !text.includes('\n')) {
    if (old?.style === 'single') spellings.unshift(`'${text.replaceAll("'", "''")}'`);
    else if (old?.style !== 'double' && canStayPlain(old, value, inBrackets)) spellings.unshift(text);
  }
  if (old === undefined || old.range.start < old.range.end) return spellings;

  // An empty value may touch its colon or its comment.
  const before = /[ \t]/.test(source.charAt(old.range.start - 1)) ? '' : ' ';
  const after = source[old.range.end] === '#' ? ' ' : '';
  return spellings.map((spelling) => before + spelling + after);
}

/** A string must stay a string. A number or a boolean may become what the new value looks like. */
function canStayPlain(old: ScalarField | undefined, { text, isString }: TypedValue, inBrackets: boolean): boolean {
  if (UNSAFE_PLAIN.test(text) || UNLOADABLE_PLAIN.test(text)) return false;
  if (DOUBTFUL_PLAIN_STRING.test(text) && !DOUBTFUL_PLAIN_STRING.test(old?.value ?? '')) return false;
  if (detectPlainScalarType(text) === 'string') return !inBrackets || isSafeInBrackets(text);

  if (old?.type === 'string') return old.tag !== undefined && (!inBrackets || isSafeInBrackets(text));
  // An empty field has no type that says what `0.50` or `NO` means, so only quotes keep it as it was typed.
  const isEmpty = old === undefined || old.type === 'null';
  return !isString && (!isEmpty || CANONICAL.test(text));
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
