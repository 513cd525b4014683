/** Tests the texts, notes and rows of a diff. */

import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { decodeJson } from '#app/values/view/decode-json.ts';
import { buildDiffRows, MAX_DIFF_ROWS } from '#app/values/view/diff-rows.ts';
import { findHiddenSpans } from '#app/values/view/hidden-secrets.ts';
import { computeValueDifference, mapPair } from '#app/values/view/value-difference.ts';
import { LARGE_VALUES } from '#test/support/mid-size-site.ts';
import { ORDINARY_VALUES } from '#test/support/ordinary-values.ts';

type Value = string | Uint8Array | null;
const compare = (before: Value, after: Value, isEditable = false) =>
  computeValueDifference({
    values: mapPair([before, after], (value) => (typeof value === 'string' ? Buffer.from(value) : value)),
    isEditable,
  });

/** Returns the right side of each row, with the changed words between « and ». */
function listNewLines(before: Value, after: Value): string[] {
  const sides = mapPair(compare(before, after).texts, (text) => ({
    text,
    secrets: findHiddenSpans(text, { isWholeValue: false }),
  }));
  return buildDiffRows(sides).map((row) =>
    typeof row === 'string'
      ? row
      : (row[1]?.parts.map(({ text, changed }) => (changed ? `«${text}»` : text)).join('') ?? ''),
  );
}

test.each<[Value, Value, string[]]>([
  ['a=1', 'a=2', []],
  ['a=1', 'a=1', ['identical']],
  ['a=1', gzipSync('a=1'), ['onlyEncoding']],
  ['a\nb', 'a\r\nb', ['lineEnding']],
  ['\ufeffa', 'a', ['bomRemoved']],
  ['a\r\nb\n', 'a\nb\r\n', ['lineEnding']],
  [null, '{"a":1}', ['formatted']],
  ['{"a":1}', '{"a":2}', ['formatted']],
  ['{"a":1}', '{"a":2}\n', ['spacing']],
  ['{"a":1}', '{"a": 1}', []],
  ['{"a":1}', '{\n  "a": 1\n}', []],
  ['{"a":1}', '{"a"：1}', []],
])('the diff of %j and %j has the notes %j', (before, after, keys) => {
  expect(compare(before, after).notes.map(({ key }) => key)).toEqual(keys);
});

test('an editable side is formatted only if its layout can be restored', () => {
  const { texts, restoreLayout } = compare('{"a": 1}', '{"a": [2, 3]}\n', true);
  expect(restoreLayout?.(texts[1].replace('3', '4'))).toBe('{"a": [2, 4]}\n');
  expect(compare('{"a": 1}', '{ "a": 2}', true).texts[1]).toBe('{ "a": 2}');
});

test('a large binary value is compared from its first difference', () => {
  const old = new Uint8Array(300_000).fill(0xfe, 0, 1);
  const { texts, notes } = compare(old, old.with(0x40002, 0xff));
  expect(notes).toEqual([{ key: 'firstDifference', at: 0x40002 }, { key: 'partial' }]);
  expect(texts[1]).toMatch(/^00040000 {2}00 00 ff /);
});

test('the rows omit distant lines, and say if there are too many', () => {
  expect(listNewLines([...'abcdefghijk'].join('\n'), [...'abcXefghijkl'].join('\n')).join(' ')).toBe(
    'b c «X» e f skipped j k l',
  );
  expect(listNewLines(null, 'x\n'.repeat(5_000)).slice(MAX_DIFF_ROWS)).toEqual(['more']);
});

test('a diff that gives up says so and marks nothing, but one of many new lines is exact', () => {
  const lines = Array.from({ length: 3_000 }, (_, at) => `line ${at}`);
  expect(listNewLines(lines.join('\n'), lines.toReversed().join('\n')).slice(0, 2)).toEqual(['unmarked', 'line 2999']);
  expect(listNewLines('line 0', lines.join('\n'))).not.toContain('unmarked');
});

test.each([
  [ORDINARY_VALUES['/config/token-service/application.yml'], '8080', '9090', '  port: «9090»   # behind the gateway'],
  [ORDINARY_VALUES['/config/orders/db-crlf.properties'], 'k3Yp', 'k3Yq', 'password=«••••••»&ssl=true'],
  [ORDINARY_VALUES['/config/orders/assignment'], '"17":[3', '"17":[4', '"17": [«4»,1,2]'],
  [ORDINARY_VALUES['/config/orders/hosts'], 'app119', 'new', ',«new».example'],
  [LARGE_VALUES['/config/gateway/routes-eu.json']!, 'eu2849', 'new', 'http://«new».example'],
  ['{"a":1}', ':', ': ', '{"a":« »1}'],
  ['max=20', '20', '20 ', 'max=20« »'],
])('a change is marked in a few short rows without secrets (%#)', (text, old, next, expected) => {
  const shown = listNewLines(text, text.replace(old, next)).join('\n');
  expect(shown).toContain(expected);
  expect(shown).not.toMatch(/k3Y|c#d/);
  expect(shown.length).toBeLessThan(300);
});

test('one change among many in a long line is marked', () => {
  const hosts = ORDINARY_VALUES['/config/orders/hosts'];
  expect(listNewLines(hosts, hosts.replaceAll('8080', '9090').replace('app60', 'typo'))[0]).toContain('«typo»');
});

test('decoded JSON has plain characters, expanded strings and exact numbers', () => {
  expect(decodeJson(ORDINARY_VALUES['/config/orders/app.json'])).toMatch(
    /"订单".*9007199254740993.*"rule": \{\n {4}"weight": 1\.0\n.*https:\/\/wiki/s,
  );
  expect(decodeJson('{"{}":"[a\\u202e"}')).toBe('{\n  "{}": "[a\\u202e"\n}');
});
