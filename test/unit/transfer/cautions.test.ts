/** What an export says of the secrets that it holds. */

import { expect, test } from 'vitest';
import { cautionWords } from '../../../src/core/model/caution-words.ts';
import { Cautions } from '../../../src/core/transfer/cautions.ts';
import type { NodeRecord } from '../../../src/core/transfer/record.ts';

test.each([
  ['a', { key: 'secrets', paths: '/app/a' }],
  ['abcde', { key: 'secrets', paths: '/app/a, /app/b, /app/c, /app/d, /app/e' }],
  ['abcdefg', { key: 'moreSecrets', paths: '/app/a, /app/b, /app/c, /app/d, /app/e' }],
])('of the nodes %s at most five are named', (names, words) => {
  const cautions = new Cautions();
  const node = (path: string, value: string) => ({ path, data: new TextEncoder().encode(value) }) as NodeRecord;
  cautions.exported('/app', node('', 'port=1'));
  for (const name of names) cautions.exported('/app', node(name, 'password=x'));
  expect(cautions.end().map(cautionWords)).toEqual([words]);
});
