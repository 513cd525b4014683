/**
 * Finds the secrets that do not directly follow their name: those in a YAML map, an XML element or an INI section with a
 * secret name, and those in a pair of `name` and `value` fields. The time must stay linear.
 */

import {
  joinNames,
  locateScalar,
  MAX_NAME_LENGTH,
  trimSpan,
  type FoundSecret,
  type SecretSpan,
  type SecretTest,
} from './secret-spans.ts';
import { findInYaml } from './yaml-secrets.ts';

/** Matches a further line of a YAML item, such as `type: string` or a comment. */
const OTHER_YAML_FIELD = /[ \t]{0,200}\r?\n {0,200}(?:#|(?!(?:name|key|value):)\w{1,50}: \S).{0,1000}(?!.)/;
const OTHER_JSON_FIELD = /\s{0,200}"(?!(?:name|key|value)")\w{1,50}": ?(?:"(?:[^"\\\n]|\\.){0,1000}"|[\w.-]{1,50}),/;
/** Matches `name: X` with a following `value:`, as in Kubernetes, and the same in JSON. Other fields may lie between. */
const NAME_AND_VALUE = new RegExp(
  String.raw`\b(?:name|key)"?: {0,9}["']?([\p{L}\w.-]{1,200})["']?(?:,| +#.{0,200}(?!.))?` +
    `(?:${OTHER_YAML_FIELD.source}|${OTHER_JSON_FIELD.source}){0,8}` +
    String.raw`\s{0,200}"?value"?: {0,9}(?:([\w.-]+)(?=,\s*"|\s*\})|)`,
  'dgiu',
);
/** Most texts have no `value` field, and this is much faster to search for than a pair. */
const VALUE_FIELD_HINT = /value"?:/i;
/** Captures the indentation and the lines of a YAML block. */
const BLOCK = /[|>][+-]?\d?(?: +#.{0,200})?\r?\n( +)(\S.*(?:(?:\r?\n){1,9}\1.*){0,10000})/dy;
/** Matches `export X=` or `set X=` in a shell, and `x[0]=` in properties. `x[a]=` before several words may be a log message. */
const ASSIGNMENT =
  /^(?:(?:export|set) +(\w+)=(?=[^\s"'])|([\p{L}\w.-]{1,200})\[(?=\d|\S+$)[\w.[\]-]{1,200} ?= *(?=\S)).+/gmu;
const XML_TOKEN =
  /<!\[CDATA\[([^]*?)(?:\]\]>|$)|<!--[^<]*?(?:-->|(?=<)|$)|<(\/?)([\p{L}\w:.-]{1,200})(?=[\s/>])((?:"[^"<]*"|'[^'<]*'|[^<>"']){0,65536})>|[^<]+/dgu;
const XML_NAME = /\s(?:name|key) ?= ?["']([^"']*)/;
const XML_VALUE = /\svalue=(["'])(.*?)\1/ds;
const XML_NAME_TAG = /(?:^|-)(?:name|key)$/;
const XML_VALUE_TAG = /(?:^|-)value$/;
/** Matches the start of a `value` field, or a `name` field with its value. */
const VALUE_OR_NAME = /\bvalue"?: {0,9}|"?\b(?:name|key)"?: {0,9}["']?([\p{L}\w.-]{1,200})/giu;
/** Matches the header of a YAML block, with the indentation of its first line. */
const BLOCK_HEADER = /^[|>][+-]?\r?\n +/;
/** Matches `[secrets]`, and TOML's `[[secrets]]`. */
const INI_SECTION = /^[ \t]{0,200}\[\[?([^[\]\r\n]{1,200})\]\]?[ \t]*(?:[#;].*)?$/gm;
/** Matches a setting up to its value, even if it is commented out, or else the indentation of a continued value. */
const INI_LINE = /^(?:[ \t#;]{0,200}["']?([\p{L}\w./@-]{1,200})["']?[ \t]{0,200}[=:][ \t]*|[ \t]+(?![\s#;]))(.*)/gmu;

interface XmlElement {
  readonly tag: string;
  /** The dotted name, if the element is within a secret. */
  readonly name: string | undefined;
  /** The name of the setting whose value is the element's text. */
  readonly settingName: string | undefined;
  readonly isSecret: boolean;
  readonly hasNameAttribute: boolean;
  /** The text of the element's child `<name>`. */
  label?: string;
  /** The text of a child `<value>` that precedes the `<name>`. */
  earlyValue?: SecretSpan | undefined;
}

function openXmlElement(
  tag: string,
  attributes: string,
  parent: XmlElement | undefined,
  isSecret: SecretTest,
): XmlElement {
  const nameAttribute = XML_NAME.exec(attributes)?.[1];
  const label = nameAttribute ?? (XML_VALUE_TAG.test(tag) ? parent?.label : undefined);
  const own = (label === undefined || isSecret(tag) ? tag : label).slice(-MAX_NAME_LENGTH);
  const name = parent?.name !== undefined || isSecret(own) ? joinNames(parent?.name, own) : undefined;

  // In Spring's `<property name="a"><value>`, the value is that of `a`.
  const isValueOfParent = own === 'value' && parent?.hasNameAttribute === true;
  return {
    tag,
    name,
    settingName: isValueOfParent ? parent.name : name,
    isSecret: name !== undefined && isSecret(own, parent?.name),
    hasNameAttribute: nameAttribute !== undefined,
  };
}

/** Records the text of a `<name>` or a `<value>` in the element around both. Yields a value that precedes a secret name. */
function* pairXmlText(
  text: string,
  span: SecretSpan,
  tag: string,
  pair: XmlElement,
  isSecret: SecretTest,
): Generator<FoundSecret> {
  if (XML_VALUE_TAG.test(tag) && pair.label === undefined && span.end > span.start) pair.earlyValue = span;
  if (!XML_NAME_TAG.test(tag)) return;

  pair.label = text.slice(span.start, span.end);
  const name = pair.label.slice(-MAX_NAME_LENGTH);
  if (pair.earlyValue && isSecret(name)) yield { ...pair.earlyValue, name };
}

function* findInXml(text: string, isSecret: SecretTest): Generator<FoundSecret> {
  const open: XmlElement[] = [];

  for (const { index, indices, 0: token, 2: slash, 3: tag, 4: attributes = '' } of text.matchAll(XML_TOKEN)) {
    const parent = open.at(-1);
    if (tag === undefined) {
      const span = trimSpan(text, ...(indices?.[1] ?? [index, index + token.length]));
      const pair = open.at(-2);
      if (parent && pair) yield* pairXmlText(text, span, parent.tag, pair, isSecret);
      if (parent?.isSecret && !token.startsWith('<!--')) yield { ...span, name: parent.settingName };
    } else if (slash) {
      if (parent?.tag === tag) open.pop();
    } else {
      const element = openXmlElement(tag, attributes, parent, isSecret);
      const [start, end] = XML_VALUE.exec(token)?.indices?.[2] ?? [0, 0];
      if (element.isSecret) yield { start: index + start, end: index + end, name: element.name };
      if (!attributes.endsWith('/')) open.push(element);
    }
  }
}

function locateBlockOrScalar(text: string, at: number): SecretSpan {
  BLOCK.lastIndex = at;
  const lines = BLOCK.exec(text)?.indices?.[2];
  return lines ? trimSpan(text, ...lines) : locateScalar(text, at);
}

function* findValuesAfterNames(text: string, isSecret: SecretTest): Generator<FoundSecret> {
  let covered = 0;
  for (const { index, indices, 0: lead, 1: name = '' } of text.matchAll(NAME_AND_VALUE)) {
    if (index < covered || !isSecret(name)) continue;

    const literal = indices?.[2];
    const span = literal ? { start: literal[0], end: literal[1] } : locateBlockOrScalar(text, index + lead.length);
    covered = span.end;
    // A range that includes a further pair must not be exempted by the first name.
    yield { ...span, name: /\bvalue"?:/i.test(text.slice(span.start, span.end)) ? undefined : name };
  }
}

function* findValuesBeforeNames(text: string, isSecret: SecretTest): Generator<FoundSecret> {
  let valueStart: number | undefined;
  for (const { index, 0: field, 1: name } of text.matchAll(VALUE_OR_NAME)) {
    if (name !== undefined && valueStart !== undefined && isSecret(name)) {
      const span = locateOnlyValue(text.slice(valueStart, index));
      if (span) yield { start: valueStart + span.start, end: valueStart + span.end, name };
    }
    valueStart = name === undefined ? index + field.length : undefined;
  }
}

/** Returns the value in the text between `value:` and `name:`, or null if the name belongs to another item. */
function locateOnlyValue(between: string): SecretSpan | null {
  const value = between.trimEnd().replace(/,$/, '');
  const startsNextItem = value.endsWith('{') || value.slice(value.lastIndexOf('\n') + 1).trim() === '-';
  if (startsNextItem) return null;

  const header = BLOCK_HEADER.exec(value)?.[0];
  if (header !== undefined) return { start: header.length, end: value.length };
  return value.includes('\n') ? null : locateScalar(value, 0);
}

function* findInAssignments(text: string, isSecret: SecretTest): Generator<FoundSecret> {
  for (const { index, 0: line, 1: variable, 2: list = '' } of text.matchAll(ASSIGNMENT)) {
    if (!isSecret(variable ?? list)) continue;

    const start = index + line.indexOf('=') + 1;
    yield variable ? { ...locateScalar(text, start), name: variable } : trimSpan(text, start, index + line.length);
  }
}

function* findInIniSections(text: string, isSecret: SecretTest): Generator<FoundSecret> {
  const headers = [...text.matchAll(INI_SECTION)];

  for (const [at, { index, 0: header, 1: section = '' }] of headers.entries()) {
    // A line such as `["a", "token"]` is a list.
    if (/^["']|,/.test(section) || !isSecret(section)) continue;

    const bodyStart = index + header.length;
    const body = text.slice(bodyStart, headers[at + 1]?.index);
    for (const { index: lineStart, 0: line, 1: name, 2: value = '' } of body.matchAll(INI_LINE)) {
      if (name !== undefined && !isSecret(name, section)) continue;

      const end = bodyStart + lineStart + line.length;
      const start = end - value.length;
      // Not every INI dialect has comments after a value, so a `#` does not end an unquoted one.
      const span = /^["']/.test(value) ? locateScalar(text, start) : trimSpan(text, start, end);
      yield { ...span, name: name && joinNames(section, name) };
    }
  }
}

/** The ranges are not sorted, and may overlap. */
export function findNestedSecrets(text: string, isSecret: SecretTest): FoundSecret[] {
  const mayHavePairs = VALUE_FIELD_HINT.test(text);
  return [
    ...(/^\s*</.test(text) ? findInXml(text, isSecret) : findInYaml(text, isSecret)),
    ...(mayHavePairs ? findValuesAfterNames(text, isSecret) : []),
    ...(mayHavePairs ? findValuesBeforeNames(text, isSecret) : []),
    ...findInAssignments(text, isSecret),
    ...findInIniSections(text, isSecret),
  ].filter(({ start, end }) => end > start);
}
