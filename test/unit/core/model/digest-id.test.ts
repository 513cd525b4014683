import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { isHashedDigestId } from '#core/model/digest-id.ts';

const hash = (algorithm: string, encoding: 'base64' | 'hex' = 'base64'): string =>
  createHash(algorithm).update('ann:hunter2').digest(encoding);

test.each(['md5', 'sha1', 'sha224', 'sha256', 'sha384', 'sha512', 'sha512-224', 'sha3-256', 'ripemd160'])(
  'a hash of %s is accepted',
  (algorithm) => expect(isHashedDigestId(`ann:${hash(algorithm)}`)).toBe(true),
);

test.each([
  ['a password', 'ann:hunter2'],
  ['a password as long as a hash', `ann:${'Hunter2'.repeat(4)}`],
  ['no hash', 'ann'],
  ['a hash without its user', hash('sha1')],
  ['a hash without its padding', `ann:${hash('sha1').slice(0, -1)}`],
  ['hexadecimal SHA-1', `ann:${hash('sha1', 'hex')}`],
  ['hexadecimal SHA-256', `ann:${hash('sha256', 'hex')}`],
  ['a third part', `ann:${hash('sha1')}:r`],
])('an ID with %s is rejected', (_name, id) => expect(isHashedDigestId(id)).toBe(false));
