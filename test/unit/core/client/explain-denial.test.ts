import { expect, test } from 'vitest';
import { DeniedWrites, describeDenial, explainDenials, type DenialSession } from '#core/client/explain-denial.ts';
import type { SessionIdentities } from '#core/model/acl-rights.ts';
import { parseAcl } from '#core/model/acl.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';

const ADDRESS = { scheme: 'ip', id: '10.0.0.7' };
const ANN = { own: [{ scheme: 'digest', id: 'ann:OWNHASH' }], reported: [ADDRESS, { scheme: 'digest', id: 'ann' }] };
const WRITE = { action: 'setData', path: '/a/b' } as const;

const explain = (acl: string, identities: SessionIdentities = ANN) =>
  describeDenial(
    WRITE,
    acl.split(' ').map((entry) => parseAcl(entry)!),
    identities,
  )?.text.text;

test('names only the entries with the permission, without hashes or tokens, and the session', () => {
  expect(explain('world:anyone:r sasl:reader:r digest:bob:HASH:w token:SECRET:w ip:10.1.0.0/16:w')).toBe(
    'The ACL of /a/b grants WRITE only to digest:bob, token:…, ip:10.1.0.0/16. This session is identified as ip:10.0.0.7, digest:ann. An ip entry requires a connection from a matching address.',
  );
});

test('names the subject of a certificate, and only the first five entries', () => {
  expect(explain('x509:CN=orders:w')).toMatch(/only to x509:CN=orders\..*TLS client certificate/);
  expect(explain([...'abcdefg'].map((user) => `sasl:${user}:w`).join(' '))).toContain('sasl:e and 2 more.');
});

test('blames the password only if the same user has the permission', () => {
  expect(explain('digest:ann:x:w')).toContain('The password of digest:ann does not match');
  expect(explain('digest:ann:x:r sasl:ann:w')).not.toContain('password');
});

test('says that no entry has the permission, and that an old server reports no identities', () => {
  expect(explain('world:anyone:r', { own: [], reported: null })).toMatch(/WRITE to no client.*does not report/);
});

test('says nothing if the ACL allows the write by now', () => {
  expect(explain('digest:ann:OWNHASH:w')).toBeUndefined();
});

test('many denials need at most three reads, and an unreadable ACL explains nothing', async () => {
  const denied = new DeniedWrites();
  for (let at = 0; at < 50; at++) denied.add({ action: 'delete', path: `/a/${at}` });
  for (let at = 0; at < 50; at++) denied.add({ action: 'setData', path: `/b/${at}` });
  const paths: string[] = [];
  const getACL = (path: string) => {
    paths.push(path);
    return path === '/a'
      ? Promise.resolve({ acl: [parseAcl('sasl:indexer:d')] })
      : Promise.reject(new KeeperError(ErrorCode.NoAuth, path));
  };
  const client = { getACL } as unknown as DenialSession['client'];
  const session = { client, clock: nodeJsClock, signal: new AbortController().signal, identities: ANN };
  const denials = await explainDenials(session, denied.all);
  expect(paths).toEqual(['/a', '/b/0', '/b/1']);
  expect(denials.map(({ text }) => text.text)).toEqual([
    expect.stringContaining('/a grants DELETE only to sasl:indexer.'),
  ]);
});
