/**
 * Finds the secrets that do not directly follow their name: those in a YAML map, an XML element or an INI section with a
 * secret name, and those in a pair of `name` and `value` fields. The time must stay linear.
 */

import { CONTINUED_LINE } from './properties-secrets.ts';
import {
  joinNames,
  locateScalar,
  matchAt,
  MAX_NAME_LENGTH,
  trimSpan,
  type FoundSecret,
  type HintedName,
  type SecretSpan,
  type SecretTest,
} from './secret-spans.ts';
import { findInYaml } from './yaml-secrets.ts';

/** Matches a further line of a YAML item, such as `type: string` or a comment. */
const OTHER_YAML_FIELD = /[ \t]{0,200}\r?\n {0,200}(?:#|(?!(?:name|key|value):)\w{1,50}: \S).{0,1000}(?!.)/;
const OTHER_JSON_FIELD = /\s{0,200}"(?!(?:name|key|value)")\w{1,50}": ?(?:"(?:[^"\\\n]|\\.){0,1000}"|[\w.-]{1,50}),/;
/** Captures the field that precedes the `X` in `name: X`. */
const AFTER_NAME_FIELD = /(?<=("?\b(?:name|key)"?: {0,9}["']?))/iy;
const AFTER_NAME_PROPERTY = /(?<=(?:name|key) ?[=:][ \t]{0,9})/y;
/** Matches the `X` of `name: X` with a following `value:`, as in Kubernetes, and the same in JSON. Other fields may lie between. */
const NAME_AND_VALUE = new RegExp(
  String.raw`([\p{L}\w.-]{1,200})["']?(?:,| +#.{0,200}(?!.))?` +
    `(?:${OTHER_YAML_FIELD.source}|${OTHER_JSON_FIELD.source}){0,8}` +
    String.raw`\s{0,200}"?value"?: {0,9}(?:([\w.-]+)(?=,\s*"|\s*\})|)`,
  'diuy',
);
/** Captures what precedes `name`, `key` or `value` in the key of a property, that word, and the property's value. */
const PAIRED_PROPERTY = new RegExp(
  String.raw`^[ \t#]{0,200}((?:[^\s=:]{1,200}\.)?)(name|key|value)(?: ?=|(?<=\.\w+):)(${CONTINUED_LINE.source})`,
  'gm',
);
/** Captures the indentation and the lines of a YAML block. */
const BLOCK = /[|>][+-]?\d?(?: +#.{0,200})?\r?\n( +)(\S.*(?:(?:\r?\n){1,9}\1.*){0,10000})/dy;
/** Matches `export X=` or `set X=` in a shell, and `x[0]=` in properties. `x[a]=` before several words may be a log message. */
const ASSIGNMENT =
  /^(?:(?:export|set) +(\w+)=(?=[^\s"'])|([\p{L}\w.-]{1,200})\[(?=\d|\S+$)[\w.[\]-]{1,200} ?= *(?=\S)).+/gmu;
/** These are much faster to search for than the patterns that need them. */
const ASSIGNMENT_HINT = /export |set |\][\w.-]{0,200} ?=/;
const INI_SECTION_HINT = /\][ \t]{0,200}(?:[#;]|$)/m;
const PROPERTY_PAIR_HINT = /value ?=|\.value:/;
const XML_TOKEN =
  /<!\[CDATA\[([^]*?)(?:\]\]>|$)|<!--[^<]*?(?:-->|(?=<)|$)|<(\/?)([\p{L}\w:.-]{1,200})(?=[\s/>])((?:"[^"<]*"|'[^'<]*'|[^<>"']){0,65536})>|[^<]+/dgu;
const XML_NAME = /\s(?:name|key) ?= ?["']([^"']*)/;
const XML_VALUE = /\svalue=(["'])(.*?)\1/ds;
const XML_NAME_TAG = /(?:^|-)(?:name|key)$/;
const XML_VALUE_TAG = /(?:^|-)value$/;
/** Matches the start of a `value` field, or of a `name` field with a value. */
const VALUE_OR_NAME = /\b(?:(value)"?: {0,9}|(?:name|key)"?: {0,9}["']?[\w.\u0080-\uffff-])/gi;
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

function* findValuesAfterNames(text: string, labels: readonly HintedName[]): Generator<FoundSecret> {
  let covered = 0;
  for (const { name, nameStart } of labels) {
    const match = nameStart < covered ? null : matchAt(NAME_AND_VALUE, text, nameStart);
    if (match === null) continue;

    const { index, indices, 0: lead } = match;
    const literal = indices?.[2];
    const span = literal ? { start: literal[0], end: literal[1] } : locateBlockOrScalar(text, index + lead.length);
    covered = span.end;
    // A range that includes a further pair must not be exempted by the first name.
    yield { ...span, name: /\bvalue"?:/i.test(text.slice(span.start, span.end)) ? undefined : name };
  }
}

function* findValuesBeforeNames(text: string, labels: readonly HintedName[]): Generator<FoundSecret> {
  let searched = 0;
  for (const { name, nameStart } of labels) {
    const fieldStart = nameStart - (matchAt(AFTER_NAME_FIELD, text, nameStart)?.[1]?.length ?? 0);
    const previous = [...text.slice(searched, fieldStart).matchAll(VALUE_OR_NAME)].at(-1);
    const valueStart = previous?.[1] === undefined ? null : searched + previous.index + previous[0].length;
    searched = nameStart;

    const span = valueStart === null ? null : locateOnlyValue(text.slice(valueStart, fieldStart));
    if (valueStart !== null && span !== null)
      yield { start: valueStart + span.start, end: valueStart + span.end, name };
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

/** Pairs `env[0].name=DB_PASSWORD` with `env[0].value=`, wherever these lines are. */
function* findInPropertyPairs(text: string, isSecret: SecretTest): Generator<FoundSecret> {
  const fields = [...text.matchAll(PAIRED_PROPERTY)];
  const names = new Map<string, string>();
  for (const { 1: prefix = '', 2: field, 3: value = '' } of fields) {
    const name = value.trim().slice(0, MAX_NAME_LENGTH);
    if (field !== 'value' && isSecret(name)) names.set(prefix, name);
  }

  for (const { index, 0: line, 1: prefix = '', 2: field, 3: value = '' } of fields) {
    const name = field === 'value' ? names.get(prefix) : undefined;
    if (name !== undefined) yield { ...trimSpan(text, index + line.length - value.length, index + line.length), name };
  }
}

const isXml = (text: string): boolean => /^\s*</.test(text);

/** Finds the values whose name is in an attribute or in another field. */
export function* findIndirectValues(
  text: string,
  names: readonly HintedName[],
  isSecret: SecretTest,
): Generator<FoundSecret> {
  if (isXml(text)) yield* findInXml(text, isSecret);

  const follows =
    (field: RegExp) =>
    ({ name, nameStart }: HintedName) =>
      matchAt(field, text, nameStart) !== null && isSecret(name);
  if (names.some(follows(AFTER_NAME_PROPERTY)) && PROPERTY_PAIR_HINT.test(text))
    yield* findInPropertyPairs(text, isSecret);

  const labels = names.filter(follows(AFTER_NAME_FIELD));
  yield* findValuesAfterNames(text, labels);
  yield* findValuesBeforeNames(text, labels);
}

/**
 * The ranges are not sorted, and may overlap or be empty.
 *
 * @param names All words of the text that suggest a secret.
 */
export function* findNestedSecrets(
  text: string,
  names: readonly HintedName[],
  isSecret: SecretTest,
): Generator<FoundSecret> {
  if (names.length === 0) return;

  if (!isXml(text)) yield* findInYaml(text, isSecret);
  yield* findIndirectValues(text, names, isSecret);
  if (ASSIGNMENT_HINT.test(text)) yield* findInAssignments(text, isSecret);
  if (INI_SECTION_HINT.test(text)) yield* findInIniSections(text, isSecret);
}
