import { expect, test } from 'vitest';
import { extractFilterTexts, toFilterCandidate } from '#core/filter/candidate.ts';
import { evaluateFilter } from '#core/filter/matcher.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { createContainsPattern } from '#core/filter/text-pattern.ts';
import { maskSecretsInText } from '#core/values/secrets.ts';
import { unescapeValue } from '#core/filter/unescape.ts';
import { ORDINARY_VALUES } from '#test/support/ordinary-values.ts';

const PROPERTIES = ORDINARY_VALUES['/config/orders/stored.properties'];
const JSON_TEXT = ORDINARY_VALUES['/config/orders/app.json'];

test.each([
  [PROPERTIES, 'replica=db7:3306\ntitle=订单服务\n'],
  ['\\u8BA2\\ a=\\b\r\n', '订 a=b\r\n'],
  ['a=\\\\u8ba2 \\user \\: \\\n  b\\', 'a=\\u8ba2 \\user : \\\n  b\\'],
  ['["\\b\\n\\ud83d\\ude00"]', '["\b\n😀"]'],
  ['a=b', undefined],
  ['C:\\new', undefined],
  ['<a>\\u8ba2</a>', undefined],
])('the unescaped text of %j is %j', (stored, text) => {
  expect(unescapeValue(stored)?.text).toBe(text);
});

test.each([
  ['订单', '订单'],
  ['https://wiki.example/orders', 'https://wiki.example/orders'],
  ['"weight"', '\\"weight\\"'],
  ['weight', 'weight'],
])('the excerpt for %s highlights %s', (sought, shown) => {
  const value = unescapeValue(JSON_TEXT)!;
  const [text, { start, end }] = value.toExcerptSource(createContainsPattern(sought, false).find(value.text)!);
  expect(text.slice(start, end)).toBe(shown);
});

test.each([
  '{"password":"a\\"hunter2"}',
  '{"password":"a\\u0022hunter2"}',
  '{"token":"a\\\\","password":"hunter2"}',
  '{"rule":"{\\"password\\":\\"hunter2\\"}"}',
  '{"url":"redis:\\/\\/app:hunter2@cache1.example"}',
  'password=a\\nhunter2',
  '\\u5bc6\\u7801=hunter2',
  'url=jdbc\\:mysql\\://db7/a?password\\=hunter2',
])('the secret in an excerpt of %s is masked', (stored) => {
  const [text] = unescapeValue(stored)!.toExcerptSource({ start: 0, end: 1 });
  expect(maskSecretsInText(text)).not.toContain('hunter2');
});

test.each([
  ['value db7:3306', true],
  ['value "db7\\:3306"', true],
  ['value ~ "7:\\d+$"', true],
  ['not value db7:3306', false],
  ['value = "a=db7:3306"', true],
  ['value != "a=db7:3306"', false],
  ['value != other', true],
])('on escaped properties, the filter %s gives %s', (filter, expected) => {
  const node = { ...toFilterCandidate('/a', undefined), ...extractFilterTexts(Buffer.from('a=db7\\:3306')) };
  const context = { nowMs: 0, zoneMinutes: 0, sessionsOf: new Map() };
  expect(evaluateFilter(parseFilter(filter).filter!, node, context)).toBe(expected);
});

test('a value of a million backslashes is decoded', () => {
  const value = unescapeValue(`["${'\\'.repeat(1_000_000)}"]`)!;
  expect(value.toExcerptSource({ start: 2, end: 500_002 })[1]).toEqual({ start: 2, end: 1_000_002 });
});
