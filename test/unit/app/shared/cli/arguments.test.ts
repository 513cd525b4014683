import { expect, test } from 'vitest';
import { createIntegerParser } from '#app/shared/cli/arguments.ts';

test.each([
  ['1', 1],
  ['007', 7],
  ['9', 9],
])('an integer option accepts %s within its limits', (text, value) => {
  expect(createIntegerParser(1, 9)(text)).toBe(value);
});

test.each(['', '0', '10', '-1', '+1', '1.0', '1e0', '0x1', ' 1'])('an integer option rejects "%s"', (text) => {
  expect(() => createIntegerParser(1, 9)(text)).toThrow('The value must be an integer from 1 to 9.');
});

test('an integer option without an upper limit accepts a number of any length', () => {
  expect(createIntegerParser(1)('9'.repeat(400))).toBe(Number.MAX_SAFE_INTEGER);
  expect(() => createIntegerParser(1)('0')).toThrow('The value must be an integer of at least 1.');
});
