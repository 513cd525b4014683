/** Tests the detection of `CHANGEME` in the place of another secret. */

import { expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { replacesSecretWithChangeMe } from '#core/values/redaction/change-me.ts';

const replaces = (path: string, before: string, after: string): boolean =>
  replacesSecretWithChangeMe(path, encodeUtf8(after), encodeUtf8(before));

const yaml = (db: string, mail?: string): string =>
  `db:\n  password: ${db}\n${mail === undefined ? '' : `mail:\n  password: ${mail}\n`}`;

test.each(['CHANGEME', 'changeme', 'ChangeMe', 'CHANGE-ME', 'change_me', 'change me', '<CHANGE_ME>', '"changeme!"'])(
  '%s over a password is found',
  (word) => expect(replaces('/app.yml', yaml('real'), yaml(word))).toBe(true),
);

test.each([
  ['a whole value', '/db/password', 'real', 'CHANGEME\n'],
  ['properties', '/a.properties', 'a=1\ndb.password=real\n', 'a=2\ndb.password=CHANGEME\n'],
  ['JSON', '/a.json', '{"apiToken":"real"}', '{"apiToken":"CHANGEME"}'],
  ['XML', '/a.xml', '<db><password>real</password></db>', '<db><password>CHANGEME</password></db>'],
  ['a URL', '/a.yml', 'url: mysql://app:real@db/shop\n', 'url: mysql://app:CHANGEME@db/shop\n'],
  ['one of two equal secrets', '/a.yml', yaml('real', 'real'), yaml('real', 'CHANGEME')],
  ['a swap with another setting', '/a.yml', yaml('real', 'CHANGEME'), yaml('CHANGEME', 'real')],
  ['another spelling that is a real default', '/a.yml', yaml('changeme'), yaml('CHANGEME')],
  ['a file with an anchor', '/a.yml', `x: &x 1\n${yaml('real')}`, `x: &x 1\n${yaml('CHANGEME')}`],
])('the placeholder is found in %s', (_name, path, before, after) => {
  expect(replaces(path, before, after)).toBe(true);
});

test('the placeholder over a binary secret is found', () => {
  const key = Uint8Array.of(0xff, 0, 0xfe, 1, 0x80);
  expect(replacesSecretWithChangeMe('/secrets/key', encodeUtf8('CHANGEME'), key)).toBe(true);
});

test.each([
  ['a new secret', '/a.yml', yaml('real'), yaml('other')],
  ['a reference', '/a.yml', yaml('real'), yaml(`\${DB_PASSWORD}`)],
  ['a reference with a default', '/a.yml', yaml('real'), yaml(`\${DB_PASSWORD:changeme}`)],
  ['a password that contains the word', '/a.yml', yaml('real'), yaml('exchangeMe7')],
  ['the placeholder over a reference', '/a.yml', yaml(`\${DB_PASSWORD}`), yaml('CHANGEME')],
  ['the placeholder over an empty value', '/db/password', '', 'CHANGEME'],
  ['a default that the target has too', '/a.yml', yaml('changeme', 'real'), yaml('changeme', 'other')],
  ['a new setting beside a changed secret', '/a.yml', yaml('real'), yaml('other', 'CHANGEME')],
  ['a setting that is no secret', '/a.yml', 'host: db-7\n', 'host: CHANGEME\n'],
  ['a znode that is no secret', '/db/host', 'db-7', 'CHANGEME'],
])('%s is no hazard', (_name, path, before, after) => {
  expect(replaces(path, before, after)).toBe(false);
});
