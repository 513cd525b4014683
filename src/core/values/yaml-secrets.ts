/** Finds the secrets below a secret name in YAML. It reads lines instead of parsing, because the text may be broken. */

import { joinNames, locateScalar, trimSpan, type FoundSecret, type SecretTest } from './secret-spans.ts';

/** Captures the indentation with any dashes and comment sign, the name if there is one, and the first character after. */
const YAML_LINE = /^( *(?:#+ *)?(?:- +){0,9})(?:(["']?)([\p{L}\w./ -]{1,200})\2:(?: +|$))?(?=(.?))/gmu;
/** Matches the line of a name whose value is only an anchor, a tag or a comment, so that its children follow. */
const NO_VALUE = /(?:[&!]\S* *){0,2}(?:#|$)/my;
const COMMENT_SIGN = /#+ ?/;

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
  /** The column of the `#` that starts the line, or null if the line is not a comment. */
  readonly commentColumn: number | null;
}

/** A secret name that encloses the following lines. If it has a value, the more indented lines continue that value. */
interface Parent {
  readonly indent: number;
  /** The dotted name, starting at the outermost secret. */
  readonly name: string;
  readonly hasValue: boolean;
}

export function* findInYaml(text: string, isSecret: SecretTest): Generator<FoundSecret> {
  const parents: Parent[] = [];
  let comments: YamlLine[] = [];

  for (const line of readLines(text)) {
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

/** Skips empty lines. */
function* readLines(text: string): Generator<YamlLine> {
  for (const { index, 0: lead, 1: margin = '', 3: name, 4: next } of text.matchAll(YAML_LINE)) {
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
      commentColumn: margin.includes('#') ? margin.indexOf('#') : null,
    };
  }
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
      if (previous) yield* visitSetting(text, line, [previous], isSecret);
    }
  }
}
