import { expect, test } from 'vitest';
import { readCommandLine } from '../../../../src/hosts/cli/command-line.ts';

test.each([
  [
    ['--value', 'a "b" or c', '--size', '+1kB'],
    ['value "a ""b"" or c"', 'size >1kB', ''],
  ],
  [['value', 'two words', 'size > 5'], ['value "two words" size > 5']],
])('find %j quotes literal text in the filter', (words, filters) => {
  expect(readCommandLine(['find', 'zk1', '/a', ...words], '0')).toMatchObject({ path: '/a', task: { filters } });
});

test('a saved connection replaces the connect string', () => {
  expect(readCommandLine(['du', '/a', '--connection', 'orders'], '0')).toMatchObject({
    path: '/a',
    at: { access: { connection: 'orders' } },
  });
});
