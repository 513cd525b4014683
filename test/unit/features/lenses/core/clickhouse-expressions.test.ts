import { expect, test } from 'vitest';
import { normalizeExpression } from '#features/lenses/core/clickhouse/expressions.ts';

// ClickHouse 26.5 and 26.12 wrote the first five pairs for the same CREATE TABLE.
test.each([
  ['(d + toIntervalDay(30))', 'd + toIntervalDay(30)'],
  [
    "(d + toIntervalDay(30)) WHERE (s = '(x) y'), (d + toIntervalDay(3)) RECOMPRESS CODEC(ZSTD(1))",
    "d + toIntervalDay(30) WHERE s = '(x) y', d + toIntervalDay(3) RECOMPRESS CODEC(ZSTD(1))",
  ],
  ['(d) + (toIntervalDay(30)) GROUP BY (a) SET b = (max(b))', 'd + toIntervalDay(30) GROUP BY a SET b = max(b)'],
  [
    'i (a + b) TYPE minmax GRANULARITY 1, j (a, b) TYPE minmax GRANULARITY 1, k (a) TYPE set(10) GRANULARITY 1',
    'i a + b TYPE minmax GRANULARITY 1, j (a, b) TYPE minmax GRANULARITY 1, k a TYPE set(10) GRANULARITY 1',
  ],
  ['p (SELECT (a + 1), sum(b) GROUP BY (a + 1))', 'p (SELECT a + 1, sum(b) GROUP BY a + 1)'],
  ['d SET b = (b + 1)', 'd SET b = b + 1'],
  ['f((a + b), (`c`)) * (-1)', 'f(a+b, c) * -1'],
  ['a * ((b + c))', 'a * (b + c)'],
])('%s is another spelling of %s', (one, other) => {
  expect(normalizeExpression(one)).toBe(normalizeExpression(other));
});

test.each([
  ['(d + toIntervalDay(30))', 'd + toIntervalDay(7)'],
  ['(a + b) * c', 'a + (b * c)'],
  ['a - (b - c)', '(a - b) - c'],
  ['a * ((b + c))', 'a * b + c'],
  ['(a OR b) AND c', 'a OR (b AND c)'],
  ['(NOT a) = b', 'NOT (a = b)'],
  ['f((a, b))', 'f(a, b)'],
  ['f(a) + b', 'f(a + b)'],
  ["s = '(x)'", "s = 'x'"],
])('%s differs from %s', (one, other) => {
  expect(normalizeExpression(one)).not.toBe(normalizeExpression(other));
});
