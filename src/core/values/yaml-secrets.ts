/** Finds the secrets below a secret name in YAML. It reads lines instead of parsing, because the text may be broken. */

import { SECRET_NAME_HINT } from './secret-names.ts';
import {
  joinNames,
  locateScalar,
  matchAt,
  trimSpan,
  type FoundSecret,
  type SecretSpan,
  type SecretTest,
} from './secret-spans.ts';

/** Captures the indentation with any dashes and comment sign, the name if there is one, and the first character after. */
const YAML_LINE = /^( *(?:#+ *)?(?:- +){0,9})(?:(["']?)([\p{L}\w./ -]{1,200})\2:(?: +|$))?(?=(.?))/gmu;
/** Matches the line of a name whose value is only an anchor, a tag or a comment, so that its children follow. */
const NO_VALUE = /(?:[&!]\S* *){0,2}(?:#|$)/my;
const REST_OF_LINE = /.*/y;
/** Matches the name of a setting that is commonly beside a password, and is never its old value. */
const NEIGHBOUR_NAME =
  /(?:host|port|ur[il]|address|user(?:name)?|type|driver|class-?name|database|protocol|algorithm|enabled?|timeout|pool|size|location|path|mode|active|idle|wait|allow|deny)$/i;
const COMMENT_SIGN = /#+ ?/;
/** Captures the name in `*shared`. */
const ALIAS = /(?<![^\s[,])\*([\w.-]+)/g;
/** Captures the name in `&shared `, and includes a tag after it. */
const ANCHOR = /(?<![^\s[,])&([\w.-]+)(?!\S) *(?:!\S* *)?/g;
/** Matches the anchor and the tag before a value. */
const PROPERTIES = /^(?:[&!]\S* *){0,2}/;
/** Matches what may end or nest a value between brackets or braces, and the quoted text in which that does not count. */
const FLOW_TOKEN = /(?<![^\s[{,:])(?:"(?:[^"\\\r\n]|\\.){0,65536}"?|'[^'\r\n]*'?)|[[\]{},\r\n]/g;
/** Matches at the start of a line if the previous one ends with a bracket, a brace or a comma. */
const AFTER_OPEN_LINE = /(?<=[[{,] *\r?\n)/y;
/** Matches a line such as `<<: *defaults` or `<<: [*a, *b]`. */
const MERGE = /^<<: \[?\*[\w.*, -]+\]?$/;
/** The longest chain of aliases that is followed. Each link takes one pass over the text. */
const MAX_ALIAS_DEPTH = 8;

interface YamlLine {
  readonly start: number;
  readonly valueStart: number;
  readonly name: string | undefined;
  readonly hasValue: boolean;
  /** Whether the value is a `|` or `>`, so that its text is on the following lines. */
  readonly startsBlock: boolean;
  readonly isListItem: boolean;
  /** The indentation, including dashes. A comment has the one that it would have without its sign. */
  readonly indent: number;
  /** The indentation, without dashes. */
  readonly column: number;
  /** The column of the `#` that starts the line, or null if the line is not a comment. */
  readonly commentColumn: number | null;
}

/** A secret name that encloses the following lines. If it has a value, the more indented lines continue that value. */
interface Parent {
  readonly indent: number;
  /** The dotted name, starting at the outermost secret. */
  readonly name: string;
  readonly hasValue: boolean;
  /** Set for an anchor without a name, as in `- &shared`. A line that starts further left ends its value. */
  readonly minColumn?: number;
}

/** @param hint Matches a part of every secret name. */
export function* findInYaml(text: string, isSecret: SecretTest, hint = SECRET_NAME_HINT): Generator<FoundSecret> {
  const parents: Parent[] = [];
  let comments: YamlLine[] = [];

  for (const line of readLines(text, hint, () => parents.length + comments.length === 0)) {
    if (line.commentColumn !== null) {
      comments.push(line);
      continue;
    }

    if (comments.length > 0) yield* findInComments(text, comments, parents, line, isSecret);
    comments = [];

    closeParents(parents, line.indent);
    if (parents.at(-1)?.hasValue) yield locateWholeLine(text, line);
    else yield* visitSetting(text, line, parents, isSecret);
  }

  yield* findInComments(text, comments, parents, undefined, isSecret);
}

/** In `password: *shared`, the secret is the value that has the anchor, whatever its own name. It may hold more aliases. */
export function* findAnchoredSecrets(
  text: string,
  secrets: readonly SecretSpan[],
  skippedAliases?: ReadonlySet<number>,
): Generator<FoundSecret> {
  let found = secrets;
  for (let depth = 0; depth < MAX_ALIAS_DEPTH; depth++) {
    const aliases = found.flatMap(({ start, end }) =>
      [...text.slice(start, end).matchAll(ALIAS)].filter(({ index }) => !skippedAliases?.has(start + index)),
    );
    if (aliases.length === 0) return;

    found = [...findAnchoredValues(text, new Set(aliases.map(([, name = '']) => name)))];
    // A merge only names other maps.
    yield* found.filter(({ start, end }) => !MERGE.test(text.slice(start, end)));
  }
}

function* findAnchoredValues(text: string, names: ReadonlySet<string>): Generator<FoundSecret> {
  const parents: Parent[] = [];
  let maskedEnd = 0;

  for (const line of readLines(text, /&/, () => parents.length === 0)) {
    if (line.commentColumn !== null) continue;

    closeAnchoredParents(parents, line);
    if (parents.at(-1)?.hasValue) yield locateWholeLine(text, line);
    else if (parents.length > 0) yield* visitSetting(text, line, parents, () => true);
    else yield* visitAnchors(line);
  }

  /** Yields the line's values that have one of the anchors. */
  function* visitAnchors(line: YamlLine): Generator<SecretSpan> {
    const value = matchAt(REST_OF_LINE, text, line.valueStart)?.[0] ?? '';
    const propertiesLength = PROPERTIES.exec(value)?.[0].length ?? 0;

    for (const { index, 0: anchor, 1: name = '' } of value.matchAll(ANCHOR)) {
      const start = line.valueStart + index + anchor.length;
      if (!names.has(name) || start < maskedEnd) continue;

      if (index < propertiesLength && !continuesFlow(text, line)) {
        parents.push(toAnchoredParent(text, line, name, start));
        if (line.hasValue && !startsBlockAt(text, start)) yield locateScalar(text, start);
        return;
      }

      const span = locateFlowValue(text, start);
      maskedEnd = span.end;
      yield span;
    }
  }
}

function closeAnchoredParents(parents: Parent[], { column, indent }: YamlLine): void {
  if (column < (parents[0]?.minColumn ?? 0)) parents.length = 0;

  // The dashes of `- - item` do not make it a continuation of the previous value.
  const last = parents.at(-1);
  if (last?.hasValue && column <= last.indent) parents.pop();
  closeParents(parents, indent);
}

const startsBlockAt = (text: string, position: number): boolean => /[|>]/.test(text.charAt(position));

/** Below `- &shared`, the value has the same indentation as its anchor. */
function toAnchoredParent(text: string, line: YamlLine, name: string, valueStart: number): Parent {
  const { indent, hasValue } = line;
  const isAlone = line.name === undefined && (!hasValue || startsBlockAt(text, valueStart));
  return isAlone ? { indent: indent - 1, name, hasValue, minColumn: indent } : { indent, name, hasValue };
}

/** Whether the line is inside brackets or braces that an earlier line has opened, and ends with their punctuation. */
function continuesFlow(text: string, { start, valueStart }: YamlLine): boolean {
  if (matchAt(AFTER_OPEN_LINE, text, start) === null) return false;
  return /[[\]{},]/.test(text.charAt(locateScalar(text, valueStart).end - 1));
}

/** Locates a value between brackets or braces. Only a nested list or map may continue on the next line. */
function locateFlowValue(text: string, start: number): SecretSpan {
  if (/["']/.test(text.charAt(start))) return locateScalar(text, start);

  let depth = 0;
  for (const { 0: token, index } of text.slice(start).matchAll(FLOW_TOKEN)) {
    if ('[{'.includes(token)) depth++;
    else if (depth === 0 && ',]}\r\n'.includes(token)) return trimSpan(text, start, start + index);
    else if (']}'.includes(token)) depth--;
  }
  return trimSpan(text, start, text.length);
}

/** Skips empty lines. While `isIdle`, only a secret name matters, so it also skips the lines without a hint. */
function* readLines(text: string, hint: RegExp, isIdle: () => boolean): Generator<YamlLine> {
  const hints = new RegExp(hint, 'gi');
  const lines = new RegExp(YAML_LINE);

  for (let position = 0; ;) {
    hints.lastIndex = position;
    const hinted = isIdle() ? hints.exec(text)?.index : position;
    if (hinted === undefined) return;

    lines.lastIndex = findLineStart(text, hinted, position);
    const match = lines.exec(text);
    if (match === null) return;

    const { index, 0: lead, 1: margin = '', 3: name, 4: next } = match;
    REST_OF_LINE.lastIndex = index;
    position = index + (REST_OF_LINE.exec(text)?.[0].length ?? 0) + 1;
    if (next === '' && name === undefined) continue;

    const valueStart = index + lead.length;
    NO_VALUE.lastIndex = valueStart;
    yield {
      start: index,
      valueStart,
      name,
      hasValue: !NO_VALUE.test(text),
      startsBlock: next === '|' || next === '>',
      isListItem: margin.includes('-'),
      indent: margin.replace(COMMENT_SIGN, '').length,
      column: margin.length - margin.trimStart().length,
      commentColumn: margin.includes('#') ? margin.indexOf('#') : null,
    };
  }
}

function findLineStart(text: string, from: number, limit: number): number {
  let start = from;
  while (start > limit && text[start - 1] !== '\n' && text[start - 1] !== '\r') start--;
  return start;
}

function closeParents(parents: Parent[], indent: number, keptCount = 0): void {
  while (parents.length > keptCount && indent <= (parents.at(-1)?.indent ?? -1)) parents.pop();
}

const locateWholeLine = (text: string, { start }: YamlLine): FoundSecret =>
  trimSpan(text, start, text.indexOf('\n', start) + 1 || text.length);

/** Yields the line's value if it is below a secret, and adds a secret name to `parents`. */
function* visitSetting(text: string, line: YamlLine, parents: Parent[], isSecret: SecretTest): Generator<FoundSecret> {
  const { name, indent, hasValue } = line;
  const parent = parents.at(-1);
  if (name === undefined) {
    if (parent) yield locateScalar(text, line.valueStart);
    return;
  }

  // A name with spaces may be prose.
  const isOrdinary = parent ? hasValue && !isSecret(name, parent.name) : name.includes(' ') || !isSecret(name);
  if (isOrdinary) return;

  const dottedName = joinNames(parent?.name, name);
  if (parent && hasValue && !line.startsBlock) yield { ...locateScalar(text, line.valueStart), name: dottedName };
  parents.push({ indent, name: dottedName, hasValue });
}

/**
 * Searches consecutive comments. A commented-out setting belongs to a secret map if it is indented below the map's name,
 * or if the map continues on `nextLine`.
 */
function* findInComments(
  text: string,
  comments: readonly YamlLine[],
  parents: readonly Parent[],
  nextLine: YamlLine | undefined,
  isSecret: SecretTest,
): Generator<FoundSecret> {
  const previous = parents.at(-1);
  let followsSecret = true;
  const maps = parents.filter(({ hasValue }) => !hasValue);
  const continuedCount = maps.filter(({ indent }) => indent < (nextLine?.indent ?? 0)).length;

  for (const line of comments) {
    const continuesValue = previous?.hasValue === true && (line.commentColumn ?? 0) > previous.indent;
    if (continuesValue) {
      yield locateWholeLine(text, line);
    } else if (line.name !== undefined || line.isListItem) {
      closeParents(maps, line.indent, continuedCount);
      yield* visitSetting(text, line, maps, isSecret);
      if (maps.at(-1)?.hasValue) maps.pop();

      // A comment directly after a secret may hold its old value, whatever its indentation.
      followsSecret &&= !NEIGHBOUR_NAME.test(line.name ?? '');
      if (previous && followsSecret) yield* visitSetting(text, line, [previous], isSecret);
    }
  }
}
