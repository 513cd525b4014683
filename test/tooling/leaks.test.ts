/**
 * Tests the password leak detector. Other tests expect the detector to find nothing. That result is meaningful only if
 * the detector can find real leaks.
 */

import { expect, test } from 'vitest';
import { findPasswordLeaks } from '../support/leaks.ts';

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
])('finds a password encoded as %s', (name, text) => {
  expect(findPasswordLeaks([PASSWORD, 'another'], [{ where: 'a file', bytes: Buffer.from(text) }])).toContain(
    `"${PASSWORD}" as ${name} in a file`,
  );
});

test('reports no leak in unrelated text', () => {
  expect(findPasswordLeaks([PASSWORD], [{ where: 'a file', bytes: Buffer.from('over the hill') }])).toStrictEqual([]);
});
