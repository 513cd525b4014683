/** Finds the secrets in a znode named `*.properties`. Its text alone may look like YAML, or like prose. */

import { trimSpan, type FoundSecret, type SecretTest } from './secret-spans.ts';

/** Matches the rest of a line, with the lines that continue it after a backslash. */
export const CONTINUED_LINE = /(?:[^\\\r\n]|\\\r\n|\\[^]){0,65536}.*/y;
/** Captures the key and the value of an unindented `key=value`, `key: value` or `key value`. */
const PROPERTY = new RegExp(
  String.raw`^(?![#!<{["'])((?:[^\s=:\\]|\\.){1,200})(?:[ \t\f]*[=:]|[ \t\f])(${CONTINUED_LINE.source})`,
  'gm',
);
const QUOTED = /^(?:"[^"]*"|'[^']*')$/;
const FINAL_INDEX = /\[\d+\]$/;

/** For Java, a value has no comment: the password in `password: first #1` includes the `#1`. */
export function* findInPropertiesFile(text: string, isSecret: SecretTest): Generator<FoundSecret> {
  for (const { index, 0: line, 1: name = '', 2: value = '' } of text.matchAll(PROPERTY)) {
    if (value.trim() === '' || !isSecret(name.replace(FINAL_INDEX, ''))) continue;

    const { start, end } = trimSpan(text, index + line.length - value.length, index + line.length);
    yield QUOTED.test(value.trim()) ? { start: start + 1, end: end - 1, name } : { start, end, name };
  }
}
