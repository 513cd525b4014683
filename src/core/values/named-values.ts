/** Finds the names that may be a secret's, and the values that directly follow them. The time must stay linear. */

import { LOGIN_NAME_HINT } from './logins.ts';
import { SECRET_NAME_HINT } from './secret-names.ts';
import { MAX_NAME_LENGTH, type HintedName } from './secret-spans.ts';

/** A name, and the position of its value. */
export interface NamedValue extends HintedName {
  readonly start: number;
}

/** Matches the colon of JSON whose value begins on the next line. */
const COLON_BEFORE_NEXT_LINE = /"\s{0,200}: ?\r?\n\s{0,200}(?=[[{]|"(?![^"\n]{0,200}":))/;
/** Matches `=`, `": `, `\":` inside a string, or `]=` after a key in brackets. */
const SEPARATOR = /\]?\\?["']?[ \t]{0,200}[=:：][ \t]{0,200}/;
/** Matches what follows the name in `<a>`, `a</name><value>` and `"a" value=`. */
const XML_SEPARATOR = String.raw`<\/name>\s{0,200}<value>|" value=|(?<=<\1)>`;
/** Captures a name, and matches the syntax before its value. */
const NAME_BEFORE_VALUE = new RegExp(
  String.raw`(?<![\p{L}\w.-])([\p{L}\w.-]{1,${MAX_NAME_LENGTH}})(?:${XML_SEPARATOR}|\\u003d|${COLON_BEFORE_NEXT_LINE.source}|${SEPARATOR.source})`,
  'uy',
);
/** Matches the rest of a name, and captures the part before it. */
const REST_OF_NAME = new RegExp(String.raw`(?<=([\p{L}\w.-]{0,${MAX_NAME_LENGTH}}))[\p{L}\w.-]+`, 'uy');
export const NAME_HINT = new RegExp(`${SECRET_NAME_HINT.source}|${LOGIN_NAME_HINT.source}`, 'i');

/** Lists the names that have a hint. Most names have none, and are never looked at. */
export function listHintedNames(text: string, hint = NAME_HINT): HintedName[] {
  const found: HintedName[] = [];
  const hints = new RegExp(hint, 'gi');

  for (let match = hints.exec(text); match !== null; match = hints.exec(text)) {
    REST_OF_NAME.lastIndex = match.index;
    const [rest = '', before = ''] = REST_OF_NAME.exec(text) ?? [];
    hints.lastIndex = Math.max(hints.lastIndex, REST_OF_NAME.lastIndex);
    found.push({ name: (before + rest).slice(-MAX_NAME_LENGTH), nameStart: match.index - before.length });
  }

  return found;
}

/** Returns those of the names that a separator and a value follow. */
export function listNamedValues(text: string, names: readonly HintedName[]): NamedValue[] {
  return names.flatMap(({ name, nameStart }) => {
    const start = matchEnd(NAME_BEFORE_VALUE, text, nameStart);
    return start === null ? [] : { name, nameStart, start };
  });
}

const QUOTED =
  /("""|''')(?:(?!\1)[^]){0,65536}\1|"(?:[^"\\\n]|\\.){0,65536}"?|'[^'\n]*(?:(?:'\\''|'"'"')[^'\n]*){0,100}'?|\\"[^"\n]*"?|\[[^\]]*\]?|\{\s*"[^}]*\}?/y;
const IN_ELEMENT = /\s*(?:<!\[CDATA\[.*|[^<\s][^<]*)/y;
const REST_OF_LINE = /\S.*/y;
const WORD = /(?:\{\w+\})?[^\s,;}"]+/y;

export function matchEnd(pattern: RegExp, text: string, start: number): number | null {
  pattern.lastIndex = start;
  return pattern.test(text) ? pattern.lastIndex : null;
}

/**
 * Returns the index at which the value of a `name=value` pair ends. If the name is at the start of a line, as in
 * properties files and YAML, the value may contain spaces.
 */
export function findValueEnd(text: string, nameStart: number, start: number): number | null {
  if (text[start - 1] === '>') return matchEnd(IN_ELEMENT, text, start);
  let margin = nameStart;
  while (text[margin - 1] === ' ' || text[margin - 1] === '\t') margin--;
  if (margin > 0 && text[margin - 1] !== '\n') return matchEnd(QUOTED, text, start) ?? matchEnd(WORD, text, start);
  const yamlBlock = new RegExp(`[|>][+-]?(?:\\r?\\n {${nameStart - margin + 1}}.*){1,10000}`, 'y');
  return matchEnd(QUOTED, text, start) ?? matchEnd(yamlBlock, text, start) ?? matchEnd(REST_OF_LINE, text, start);
}
