/**
 * Finds the secrets that do not directly follow their name: those in a YAML map or an XML element below a secret name,
 * and those in a pair of `name` and `value` fields. The time must stay linear.
 */

export interface SecretSpan {
  readonly start: number;
  readonly end: number;
}

/** Whether a setting is a secret. `parent` is the dotted name of the secret that encloses it, if there is one. */
type SecretTest = (name: string, parent?: string) => boolean;

const MAX_NAME_LENGTH = 200;
/** Matches a quoted value, or a plain one up to a comment. */
const SCALAR = /"((?:[^"\\\n]|\\.){0,65536})"(?![^\s,}\]])|'((?:[^'\n]|''){0,65536})'(?![^\s,}\]])|(?!#).*?(?= #|$)/dmy;
/** Captures the indentation with any dashes and comment sign, the name if there is one, and the first character after. */
const YAML_LINE = /^( *(?:#+ *)?(?:- +){0,9})(?:(["']?)([\p{L}\w./ -]{1,200})\2:(?: +|$))?(?=(.?))/gmu;
/** Matches the line of a name whose value is only an anchor, a tag or a comment, so that its children follow. */
const NO_VALUE = /(?:[&!]\S* *){0,2}(?:#|$)/my;
/** Matches `name: X` with a following `value:`, as in Kubernetes, and the same in JSON. */
const NAME_AND_VALUE =
  /\b(?:name|key)"?: {0,9}["']?([\p{L}\w.-]{1,200})["']?,?\s{0,200}"?value"?: {0,9}(?:([\w.-]+)(?=,\s*"|\s*\})|)/dgiu;
/** Matches `export X=` in a shell, and `x[0]=` in properties. `x[a]=` before several words may be a log message. */
const ASSIGNMENT = /^(?:export +(\w+)=(?=[^\s"'])|([\p{L}\w.-]{1,200})\[(?=\d|\S+$)[\w.[\]-]{1,200} ?= *(?=\S)).+/gmu;
const XML_TOKEN =
  /<!\[CDATA\[([^]*?)(?:\]\]>|$)|<!--[^<]*?(?:-->|(?=<)|$)|<(\/?)([\p{L}\w:.-]{1,200})(?=[\s/>])((?:"[^"<]*"|'[^'<]*'|[^<>"']){0,65536})>|[^<]+/dgu;
const XML_NAME = /\s(?:name|key)=["']([^"']*)/;
const XML_VALUE = /\svalue=(["'])(.*?)\1/ds;

const joinNames = (parent: string | undefined, name: string): string =>
  parent === undefined ? name : `${parent}.${name}`.slice(0, MAX_NAME_LENGTH);

function trimSpan(text: string, start: number, end: number): SecretSpan {
  const value = text.slice(start, end);
  return { start: end - value.trimStart().length, end: start + value.trimEnd().length };
}

function locateScalar(text: string, at: number): SecretSpan {
  SCALAR.lastIndex = at;
  const [start, end] = SCALAR.exec(text)?.indices?.findLast(Boolean) ?? [at, at];
  return trimSpan(text, start, end);
}

function* findInYaml(text: string, isSecret: SecretTest): Generator<SecretSpan> {
  /** The secret names that enclose the line. The lines below one that has a value continue that value. */
  const parents: { indent: number; name: string; hasValue: boolean }[] = [];
  for (const { index, 0: lead, 1: margin = '', 3: name, 4: next } of text.matchAll(YAML_LINE)) {
    if (next === '' && name === undefined) continue;
    const isComment = margin.includes('#');
    const indent = isComment ? margin.indexOf('#') : margin.length;
    while (!isComment && indent <= (parents.at(-1)?.indent ?? -1)) parents.pop();
    const parent = parents.at(-1);
    const start = index + lead.length;
    if (parent?.hasValue && indent > parent.indent) {
      yield trimSpan(text, index, text.indexOf('\n', index) + 1 || text.length);
    } else if (name === undefined) {
      if (parent && !isComment) yield locateScalar(text, start);
    } else {
      NO_VALUE.lastIndex = start;
      const hasValue = !NO_VALUE.test(text);
      // A name with spaces may be prose.
      if (parent ? hasValue && !isSecret(name, parent.name) : name.includes(' ') || !isSecret(name)) continue;
      if (parent && hasValue && !/[|>]/.test(next ?? '')) yield locateScalar(text, start);
      if (!isComment) parents.push({ indent, name: joinNames(parent?.name, name), hasValue });
    }
  }
}

function* findInXml(text: string, isSecret: SecretTest): Generator<SecretSpan> {
  /** `name` is set within a secret. `label` is the text of the element's child `<name>`. */
  const open: { tag: string; name: string | undefined; isSecret: boolean; label?: string }[] = [];
  for (const { index, indices, 0: token, 2: slash, 3: tag, 4: attributes = '' } of text.matchAll(XML_TOKEN)) {
    const parent = open.at(-1);
    if (tag === undefined) {
      const [start, end] = indices?.[1] ?? [index, index + token.length];
      const element = open.at(-2);
      if (element && /(?:^|-)(?:name|key)$/.test(parent?.tag ?? '')) element.label = text.slice(start, end).trim();
      if (parent?.isSecret && !token.startsWith('<!--')) yield trimSpan(text, start, end);
    } else if (slash) {
      if (parent?.tag === tag) open.pop();
    } else {
      const label = XML_NAME.exec(attributes)?.[1] ?? (/(?:^|-)value$/.test(tag) ? parent?.label : undefined);
      const own = (label === undefined || isSecret(tag) ? tag : label).slice(-MAX_NAME_LENGTH);
      const name = parent?.name !== undefined || isSecret(own) ? joinNames(parent?.name, own) : undefined;
      const element = { tag, name, isSecret: name !== undefined && isSecret(own, parent?.name) };
      const [start, end] = XML_VALUE.exec(token)?.indices?.[2] ?? [0, 0];
      if (element.isSecret) yield { start: index + start, end: index + end };
      if (!attributes.endsWith('/')) open.push(element);
    }
  }
}

function* findInPairs(text: string, isSecret: SecretTest): Generator<SecretSpan> {
  let covered = 0;
  for (const { index, indices, 0: lead, 1: name = '' } of text.matchAll(NAME_AND_VALUE)) {
    if (index < covered || !isSecret(name)) continue;
    const literal = indices?.[2];
    const span = literal ? { start: literal[0], end: literal[1] } : locateScalar(text, index + lead.length);
    covered = span.end;
    yield span;
  }
  for (const { index, 0: line, 1: variable, 2: list = '' } of text.matchAll(ASSIGNMENT)) {
    const start = index + line.indexOf('=') + 1;
    if (isSecret(variable ?? list))
      yield variable ? locateScalar(text, start) : trimSpan(text, start, index + line.length);
  }
}

/** The ranges are not sorted, and may overlap. */
export const findNestedSecrets = (text: string, isSecret: SecretTest): SecretSpan[] =>
  [...(/^\s*</.test(text) ? findInXml : findInYaml)(text, isSecret), ...findInPairs(text, isSecret)].filter(
    ({ start, end }) => end > start,
  );
