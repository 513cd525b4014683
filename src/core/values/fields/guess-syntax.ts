/** Decides in which syntax the fields of a value are read. */

import { isPropertiesName, readPropertyLines } from '../properties-text.ts';
import { detectTextKind } from '../text-kind.ts';
import type { FieldSyntax } from './model.ts';

/** Captures the separator after a key of any characters, as in `名称 = shop`. A quoted key is YAML's. */
const PROPERTY_SEPARATOR = /^(?!["'])(?:[^\s=:\\]|\\.){1,1000}\s*(=|:\s|:$|:)/;
/** Matches the start of JSON, of an INI section, of a YAML list item or of a YAML document. */
const STRUCTURE_START = /^(?:[[{]|\/[/*]|-(?:--)?(?:\s|$))/;
/** Matches a further pair in a value, such as ` port=` or `;User Id=`. In `cn=a,dc=b`, the comma separates none. */
const FURTHER_PAIR = /[\s;&][\p{L}_][\p{L}\w.-]{0,200} ?=|^[^=,]*,[\p{L}_][\p{L}\w.-]{0,200}=/u;
const URL_VALUE = /^(?:jdbc\\?:|[a-z][\w+.:\\-]{0,100}:\/\/)\S*$/i;
/** Each matches a single value that has pairs of its own: a URL, an address with a query, a JAAS entry. */
const VALUES_WITH_PAIRS = [
  URL_VALUE,
  /^[\w.:\\,-]{0,1000}\/[\w./-]{0,1000}\?[^\s;,]*$/,
  /^[\w.]{1,200}LoginModule\s+(?:required|requisite|sufficient|optional)\s[^;]*;$/,
];
const SQL_START = /^(?:select\s.{0,1000}\sfrom|update\s+\S+\s+set|delete\s+from|insert\s+into)\s/i;
/** Matches the start of a condition or an assignment in SQL, such as ` where id=`. */
const SQL_COMPARISON = /\s(?:where|and|or|not|on|when|having|set)\s{1,200}[\w.]{1,200} ?=/gi;
/** Matches padded Base64. With one `=`, it needs a digit, `+` or `/`, which a key such as `allowedHostnameList` lacks. */
const BASE64_TOKEN = /^(?:[\w+/-]{14,}==|(?=.*[\d+/])[\w+/-]{19,}=)$/;

/**
 * Returns the only syntax in which the text may have fields. Parsing it shows whether it does.
 *
 * @param name The name or the path of the znode.
 */
export function guessFieldSyntax(text: string, name = ''): FieldSyntax {
  const kind = detectTextKind(text);
  if (kind === 'json' || kind === 'xml') return kind;
  if (isPropertiesName(name) && isFlat(text)) return 'properties';
  return kind === 'text' ? guessUnusualSyntax(text) : kind;
}

function listEntryLines(text: string): { readonly text: string; readonly isIndented: boolean }[] {
  const lines = text.split(/\r\n|\n|\r/);
  return Array.from(readPropertyLines(text))
    .filter(({ isComment }) => !isComment)
    .map((entry) => ({ text: entry.text, isIndented: /^[ \t]/.test(lines[entry.line - 1] ?? '') }));
}

const isFlat = (text: string): boolean =>
  listEntryLines(text).every((line) => !line.isIndented && !STRUCTURE_START.test(line.text));

/** Covers what the editor takes for text, such as one `key: value` line, or keys that are not ASCII. */
function guessUnusualSyntax(text: string): FieldSyntax {
  // YAML would accept `{host=a}` and JSON with a comment, but with other keys than they have.
  if (/^\s*(?:[[{]|\/[/*])/.test(text)) return 'json';

  let equalsCount = 0;
  let yamlCount = 0;
  for (const line of listEntryLines(text)) {
    const separator = PROPERTY_SEPARATOR.exec(line.text)?.[1];
    const isYamlPair = separator?.startsWith(':') === true && (separator !== ':' || line.text.endsWith(':'));
    const isNested = line.isIndented && (isYamlPair || yamlCount > 0);
    if (separator === undefined || isNested) return 'yaml';

    if (separator === '=') equalsCount++;
    if (isYamlPair) yamlCount++;
  }

  const isStrayEqualsSign = equalsCount === 1 && yamlCount > 1;
  return equalsCount === 0 || isStrayEqualsSign ? 'yaml' : 'properties';
}

/** Whether the whole text is a token or a hash in Base64, which Java would read as the key of a property. */
export function isBase64Token(text: string): boolean {
  const token = text.trim();
  return token.length % 4 === 0 && BASE64_TOKEN.test(token);
}

/** Whether the whole text is a line such as `host=a port=1`, which Java would read as one property. */
export function isLineOfSeveralPairs(text: string): boolean {
  const value = /^[^\s=:]+ ?= ?([^\r\n]*)$/.exec(text.trim())?.[1];
  if (value === undefined || VALUES_WITH_PAIRS.some((each) => each.test(value))) return false;

  return FURTHER_PAIR.test(SQL_START.test(value) ? value.replace(SQL_COMPARISON, ' ') : value);
}
