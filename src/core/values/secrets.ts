/**
 * Detects text that looks like a secret, and redacts it generously, for logs and other text that leaves the app.
 * masks.ts narrows that for the window. Detection must take linear time.
 */

import { findInlineSecrets, findMatches } from './inline-secrets.ts';
import { ADDAUTH_PASSWORD, createLoginTest, LOGIN_HINT } from './logins.ts';
import { findNestedSecrets } from './nested-secrets.ts';
import { findInPropertiesFile } from './properties-secrets.ts';
import { isPropertiesName } from './properties-text.ts';
import type { FoundSecret, SecretSpan } from './secret-spans.ts';

export type { SecretSpan };

export const SECRET_MASK = '••••••';

/** Counts the masks in a text, including those that JSON or a properties file has escaped. */
export const countSecretMasks = (text: string): number => text.match(/(?:•|\\u2022){6}/g)?.length ?? 0;

/** Matches words that indicate a secret, also as the suffix of a longer word such as `dbpassword` or `keystorepass`. */
const SECRET_NAME_PATTERN =
  /(passwords?|passwd|pwd|^psw|passphrase|secrets?|tokens?|credentials?|(api|private|access|secret|encryption|signing)key|^(db|key|admin|root|\w{0,8}store|require)?pass|^pw|密码|密钥)\d{0,3}$/;

/**
 * Whether a name, or any segment of a path, indicates a secret value. `key` counts only as the last word, as in
 * `signing.key`.
 */
export function isSecretName(name: string): boolean {
  if (!SECRET_HINT.test(name)) return false;

  return name.split('/').some((part) => {
    const words = part
      .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
      .toLowerCase()
      .split(/[^\p{L}\p{N}]+/u)
      .filter((word) => word !== '');
    return words.some((word) => SECRET_NAME_PATTERN.test(word)) || words.at(-1) === 'key' || words.at(-1) === 'keys';
  });
}

/** Matches the colon of JSON whose value begins on the next line. */
const COLON_BEFORE_NEXT_LINE = /"\s{0,200}: ?\r?\n\s{0,200}(?=[[{]|"(?![^"\n]{0,200}":))/;
/** Matches `=`, `": `, `\":` inside a string, or `]=` after a key in brackets. */
const SEPARATOR = /\]?\\?["']?[ \t]{0,200}[=:：][ \t]{0,200}/;
/** Matches what follows the name in `<a>`, `a</name><value>` and `"a" value=`. */
const XML_SEPARATOR = String.raw`<\/name>\s{0,200}<value>|" value=|(?<=<\1)>`;
/** Captures a name, and matches the syntax before its value. */
const NAME_BEFORE_VALUE = new RegExp(
  String.raw`(?<![\p{L}\w.-])([\p{L}\w.-]{1,200})(?:${XML_SEPARATOR}|\\u003d|${COLON_BEFORE_NEXT_LINE.source}|${SEPARATOR.source})`,
  'gu',
);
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

/** What the window's masks do differently from redaction. */
export interface MaskRules {
  /** Returns the secret in the value of a secret name. */
  readonly locate: (name: string, nameStart: number, start: number) => SecretSpan | null;
  /** Says that a dotted name is no secret, although it has a word such as `token`. */
  readonly isExempt: (name: string) => boolean;
  /** Says that a value is no secret, although its name or its position suggests one. */
  readonly isReadable: (found: FoundSecret) => boolean;
}

/**
 * Returns the ranges of the secrets in a text, sorted and without overlaps. Without `rules`, they are for redaction.
 *
 * @param path The name or the path of the znode, if the text is its value.
 */
export function findSecretSpans(text: string, path = '', rules?: MaskRules): SecretSpan[] {
  const logins = LOGIN_HINT.test(text)
    ? [...findNamedValues(text, createLoginTest(text), rules), ...findMatches(text, ADDAUTH_PASSWORD)]
    : [];
  if (!SECRET_HINT.test(text)) return mergeSpans(logins);

  const isSecret = (name: string, parent?: string): boolean =>
    parent === undefined ? isSecretName(name) && !rules?.isExempt(name) : !rules?.isExempt(`${parent}.${name}`);
  const named = findNamedValues(text, (name) => isSecret(name), rules);
  const properties = isPropertiesName(path) ? findInPropertiesFile(text, isSecret) : [];
  const others = [...findNestedSecrets(text, isSecret), ...properties, ...findInlineSecrets(text, isSecret)]
    .filter((found) => found.end > found.start && !rules?.isReadable(found))
    .map(({ start, end }) => ({ start, end }));

  return mergeSpans([...named, ...others, ...logins]);
}

/** Finds the values that directly follow a name which `isWanted` accepts. */
function findNamedValues(
  text: string,
  isWanted: (name: string, nameStart: number, valueStart: number) => boolean,
  rules: MaskRules | undefined,
): SecretSpan[] {
  const spans: SecretSpan[] = [];
  let readableEnd = 0;

  for (const { index, 0: lead, 1: name = '' } of text.matchAll(NAME_BEFORE_VALUE)) {
    const start = index + lead.length;
    if (index < (spans.at(-1)?.end ?? 0) || !isWanted(name, index, start)) continue;

    const span = rules ? rules.locate(name, index, start) : { start, end: findValueEnd(text, index, start) ?? start };
    if (span === null || span.end <= span.start) continue;

    // A readable value is searched for secrets. Nothing in it is exempt again, which keeps the time linear.
    if (index >= readableEnd && rules?.isReadable({ ...span, name })) readableEnd = span.end;
    else spans.push(span);
  }

  return spans;
}

export function mergeSpans(unsorted: SecretSpan[]): SecretSpan[] {
  const spans: SecretSpan[] = [];
  for (const span of unsorted.sort((a, b) => a.start - b.start)) {
    const last = spans.at(-1);
    if (last === undefined || span.start >= last.end) spans.push(span);
    else spans[spans.length - 1] = { start: last.start, end: Math.max(last.end, span.end) };
  }
  return spans;
}

/**
 * A fast pre-check for words such as `pass` or `token`. A text without any of them has no detectable secret, so most
 * texts need no further scan.
 */
const SECRET_HINT = /pass|ps?w|secret|token|credential|key|密|@|%40|authorization|masterauth/i;

/** Whether a znode appears to hold a secret, judging by its name or its data. */
export const nodeContainsSecret = (name: string, text: string): boolean =>
  (text !== '' && isSecretName(name)) || findSecretSpans(text, name).length > 0;

const ENCODED_PARAMETER = /(?<=%3F|%26)([\w.-]{1,200})%3D[^/]*?(?=%26|\/|$)/gi;
const ENCODED_PASSWORD = /(%3A%2F%2F[\w.-]{0,200}%3A)(?:(?!%2F|%3F)[^/]){1,600}(?=%40)/gi;

/** Masks the passwords and tokens in a path whose segments are percent-encoded URLs, as Dubbo's are. */
export function maskSecretsInPath(path: string): string {
  return path
    .replace(ENCODED_PASSWORD, `$1${SECRET_MASK}`)
    .replace(ENCODED_PARAMETER, (whole, name: string) => (isSecretName(name) ? `${name}%3D${SECRET_MASK}` : whole));
}

/** Masks the secrets in a text, such as the `x` in `db.password=x` or `"apiToken": "x"`. */
export const maskSecretsInText = (text: string, path = ''): string => replaceSpans(text, findSecretSpans(text, path));

/** Masks the secrets in the value of the znode at `path`. The lines keep their positions, also within a secret. */
export function maskSecretsInLines(path: string, lines: readonly string[]): string[] {
  if (isSecretName(path)) return lines.map(() => SECRET_MASK);
  const text = lines.join('\n');
  return replaceSpans(text, findSecretSpans(text, path), (secret) => secret.replace(/[^\n]+/g, SECRET_MASK)).split(
    '\n',
  );
}

export function replaceSpans(
  text: string,
  spans: readonly SecretSpan[],
  replace = (_secret: string) => SECRET_MASK,
): string {
  return (
    spans
      .map(({ start, end }, at) => text.slice(spans[at - 1]?.end ?? 0, start) + replace(text.slice(start, end)))
      .join('') + text.slice(spans.at(-1)?.end ?? 0)
  );
}
