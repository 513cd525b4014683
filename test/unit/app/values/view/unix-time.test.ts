import { expect, test } from 'vitest';
import { findUnixTimeAt } from '#app/values/view/editor/unix-time.ts';

test.each([
  ['"timestamp":"1798000000000"', 'milliseconds'],
  ['created_at = 1798000000.25', 'seconds'],
  ['daily_backup_1798000000.zip', 'seconds'],
])('%s has a time in %s', (line, unit) => {
  expect(findUnixTimeAt(line, 15)).toMatchObject({ start: 13, unit, atMs: 1_798_000_000_000 });
  expect(findUnixTimeAt(line, 5)).toBeNull();
});

test.each([
  '0000000017',
  '13800138000',
  '9999999999',
  '2147483647',
  '1073741824',
  '1000000000',
  '0.1798000000',
  'a1798000000',
  '17980000000001234',
])('%s is no plausible time', (line) => {
  expect(findUnixTimeAt(line, 5)).toBeNull();
});
