import { expect, test } from 'vitest';
import { parseCliArguments } from '#test/support/command-line.ts';

test.each([
  [
    ['--value', 'a "b" or c', '--size', '+1kB'],
    ['value "a ""b"" or c"', 'size >1kB', ''],
  ],
  [['value', 'two words', 'size > 5'], ['value "two words" size > 5']],
])('find %j quotes literal text in the filter', (args, filters) => {
  expect(parseCliArguments(['find', 'zk1', '/a', ...args], '0')).toMatchObject({ path: '/a', task: { filters } });
});

test('a saved connection replaces the connect string', () => {
  expect(parseCliArguments(['du', '/a', '--connection', 'orders'], '0')).toMatchObject({
    path: '/a',
    at: { access: { connection: 'orders' } },
  });
});
