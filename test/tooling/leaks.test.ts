/** A search that finds nothing proves something only if it finds what is there. */

import { expect, test } from 'vitest';
import { leaksIn } from '../support/leaks.ts';

const PASSWORD = 'über "the" hill & away';

test.each<readonly [string, string]>([
  ['text', `x${PASSWORD}y`],
  ['JSON', JSON.stringify({ password: PASSWORD })],
  ['part of a URL', `http://h/?p=${encodeURIComponent(PASSWORD)}`],
  ['form data', new URLSearchParams({ p: PASSWORD }).toString()],
  ['hex', Buffer.from(`ann:${PASSWORD}`).toString('hex')],
  ...['', 'a', 'ab', 'ann:'].map(
    (before) => ['base64', Buffer.from(`${before}${PASSWORD}!`).toString('base64')] as const,
  ),
])('finds it as %s', (name, text) => {
  expect(leaksIn([PASSWORD, 'another'], [{ where: 'a file', bytes: Buffer.from(text) }])).toContain(
    `"${PASSWORD}" as ${name} in a file`,
  );
});

test('finds nothing where there is nothing', () => {
  expect(leaksIn([PASSWORD], [{ where: 'a file', bytes: Buffer.from('over the hill') }])).toStrictEqual([]);
});
