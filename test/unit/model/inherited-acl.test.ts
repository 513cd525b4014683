import { describe, expect, it } from 'vitest';
import { widensAccess } from '../../../src/model/acl-comparison.ts';
import { formatAcl, isMasked, parseAcl, type Acl, type Id } from '../../../src/model/acl.ts';
import { inheritAcl, inheritParentAcl, type InheritedAcl } from '../../../src/model/inherited-acl.ts';

const BOB: Id = { scheme: 'digest', id: 'bob:HASH' };
const LOCAL: Id = { scheme: 'ip', id: '127.0.0.1' };
const OPEN = 'world:anyone:cdrwa';

const parse = (text: string): Acl[] => text.split(',').map((entry) => parseAcl(entry) as Acl);

function format(result: InheritedAcl): string {
  if (result.kind === 'known') return result.acl.map(formatAcl).join(',');
  return `${result.kind} ${result.fallback?.map(formatAcl).join(',') ?? 'none'}`;
}

describe('inheritAcl', () => {
  it.each([
    ['copies a readable ACL', 'digest:al:H:cdrwa,world:anyone:r', 'digest:al:H:cdrwa,world:anyone:r'],
    ['unmasks the only entry that lets the session read', 'digest:bob:x:r', 'digest:bob:HASH:r'],
    ['unmasks the only entry that lets it create', 'world:anyone:r,digest:bob:x:c', 'world:anyone:r,digest:bob:HASH:c'],
    ['does not trust a user name', 'world:anyone:cr,digest:bob:x:cr', 'masked world:anyone:cr,digest:bob:HASH:cr'],
    ['does not guess the hash of another user', 'digest:al:x:cdrwa,digest:bob:x:cr', 'masked digest:bob:HASH:cr'],
  ])('%s', (_title, ancestor, expected) => {
    expect(format(inheritAcl(parse(ancestor), [BOB]))).toBe(expected);
  });

  it('does not choose between two passwords of the same user', () => {
    expect(inheritAcl(parse('digest:bob:x:cr'), [BOB, { scheme: 'digest', id: 'bob:OTHER' }]).kind).toBe('masked');
  });

  it('offers only the logins of the session if the ACL is unreadable', () => {
    expect(format(inheritAcl(null, [BOB, LOCAL]))).toBe('unreadable digest:bob:HASH:cdrwa');
    expect(format(inheritAcl(null, [LOCAL]))).toBe('unreadable none');
  });
});

describe('inheritParentAcl', () => {
  it.each([
    ['keeps the protection of the ancestor', 'digest:bob:HASH:cdrwa', OPEN, [BOB], 'digest:bob:HASH:cdrwa'],
    ['protects the parents of a protected znode', OPEN, 'auth::cdrwa', [BOB], 'digest:bob:HASH:cdrwa'],
    ['keeps the access of the session', OPEN, 'world:anyone:r', [BOB], 'world:anyone:r,digest:bob:HASH:cdrwa'],
    ['uses the ancestor if the session has no login', OPEN, 'world:anyone:r', [LOCAL], OPEN],
    ['restricts to an IP range that has the session', OPEN, 'ip:127.0.0.0/8:cdrwa', [LOCAL], 'ip:127.0.0.0/8:cdrwa'],
    ['leaves an unknown login to the server', OPEN, 'auth::cdrwa', [], 'auth::cdrwa'],
    ['needs no hash that is not requested', 'digest:al:x:a,digest:bob:x:cr', 'auth::r', [BOB], 'digest:bob:HASH:cr'],
  ])('%s', (_title, ancestor, requested, identities, expected) => {
    expect(format(inheritParentAcl(parse(ancestor), parse(requested), identities))).toBe(expected);
  });

  it('never returns an ACL that is empty, masked or more open than the ancestor', () => {
    const ids = ['world:anyone', 'digest:bob:HASH', 'digest:al:H', 'ip:127.0.0.0/8'];
    const entries = ids.flatMap((id) => ['r', 'cr', 'cdrwa'].map((perms) => `${id}:${perms}`));
    const acls = entries.flatMap((first, index) => entries.slice(index).map((second) => parse(`${first},${second}`)));
    for (const ancestor of acls) {
      for (const requested of acls) {
        const result = inheritParentAcl(ancestor, requested, [BOB, LOCAL]);
        const acl = result.kind === 'known' ? result.acl : [];
        expect(acl.length > 0 && !isMasked(acl) && !widensAccess(ancestor, acl)).toBe(true);
      }
    }
  });
});
