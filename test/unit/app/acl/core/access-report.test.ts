import { expect, test } from 'vitest';
import { AccessReportBuilder, type AccessReportScope } from '#app/acl/core/access-report-builder.ts';
import { filterReportByUser, usesNoAcls } from '#app/acl/core/access-rights.ts';
import { parseAcl, type Acl } from '#core/model/acl.ts';
import type { ZnodeRecordOrSkippedEntry } from '#core/transfer/source.ts';

const OPEN = 'world:anyone:cdrwa';
const PRIVATE = 'sasl:ops:cdrwa';

function toEntry(text: string): ZnodeRecordOrSkippedEntry {
  if (text === 'unreadable') return { path: '', kind: 'persistent', left: 'unreadable', message: null };
  const acl = text.split(',').map((entry) => parseAcl(entry) as Acl);
  const data = Uint8Array.of(1);
  return { path: '', kind: 'persistent', acl, aclMasked: false, ttlMs: null, data, stat: null, changed: false };
}

function build(tree: Record<string, string>, parent: AccessReportScope['parent'] = toEntry(OPEN)) {
  const builder = new AccessReportBuilder({ path: '/a', parent, isPartial: false, isSystem: false });
  for (const [path, acl] of Object.entries(tree)) builder.add(path, toEntry(acl));
  return builder.finish();
}

test('a group counts all its znodes, and names the topmost ones', () => {
  const { groups } = build({ '/a': OPEN, '/a/b': OPEN, '/a/c': PRIVATE, '/a/c/d': OPEN });
  expect(groups.map(({ count, topmost }) => [count, topmost.paths])).toEqual([
    [3, ['/a', '/a/c/d']],
    [1, ['/a/c']],
  ]);
});

test('two passwords of a user are numbered, and hidden hashes are one group', () => {
  const ids = { '/a': 'one', '/a/b': 'two', '/a/c': 'x', '/a/d': 'x' };
  const { groups } = build(Object.fromEntries(Object.entries(ids).map(([path, id]) => [path, `digest:ann:${id}:r`])));
  expect(groups.map(({ acl, count, hashesHidden }) => [acl, count, hashesHidden])).toEqual([
    [[{ user: 'digest:ann', perms: 'r' }], 1, false],
    [[{ user: 'digest:ann', perms: 'r', password: 2 }], 1, false],
    [[{ user: 'digest:ann', perms: 'r' }], 2, true],
  ]);
});

test('an unreadable descendant makes a deletion unknown', () => {
  const root = `${PRIVATE},world:anyone:dr`;
  expect(build({ '/a': root, '/a/b': root }).findings.deletable.paths).toEqual(['/a', '/a/b']);
  expect(build({ '/a': root, '/a/b': 'unreadable' })).toMatchObject({
    findings: { deletable: { count: 0 } },
    incomplete: [{ kind: 'denied', count: 1, path: '/a/b' }],
  });
});

test('an unknown parent makes the report incomplete only if a finding depends on it', () => {
  const unknown = [{ kind: 'missing', part: 'parent' }];
  expect(build({ '/a': OPEN }, 'outside').incomplete).toEqual(unknown);
  expect(build({ '/a': PRIVATE }, toEntry('unreadable')).incomplete).toEqual(unknown);
  expect(build({ '/a': PRIVATE, '/a/b': PRIVATE }, 'outside').incomplete).toEqual([]);
  expect(build({ '/a': OPEN }, null).incomplete).toEqual([]);
});

test('a readable secret and a missing ADMIN are notes', () => {
  const readable = 'world:anyone:r';
  expect(build({ '/a': readable, '/a/password': readable, '/a/token': PRIVATE })).toMatchObject({
    findings: { exposed: { count: 0 }, deletable: { count: 0 } },
    notes: { readableSecrets: { paths: ['/a/password'] }, withoutAdmin: { paths: ['/a', '/a/password'] } },
  });
});

test('only a wholly open subtree without a finding uses no ACLs', () => {
  expect(usesNoAcls(build({ '/a': OPEN, '/a/password': OPEN }))).toBe(true);
  expect(usesNoAcls(build({ '/a': OPEN }, toEntry(PRIVATE)))).toBe(false);
  expect(usesNoAcls(build({ '/a': OPEN, '/a/b': 'unreadable' }))).toBe(false);
});

test.each([
  ['ops', ['cdrwa']],
  ['digest:ops', []],
  ['10.1.2.3', ['r']],
  ['ip:10.1.0.0/16', ['r']],
  ['192.168.0.1', []],
])('the filter by %s keeps the groups with the permissions %j', (user, expected) => {
  const { groups } = filterReportByUser(build({ '/a': 'sasl:ops:a', '/a/b': 'ip:10.0.0.0/8:r' }), user);
  expect(groups.map(({ userPerms }) => userPerms)).toEqual(expected);
});

test('beyond the limits, findings are still counted and the report is incomplete', () => {
  const children = Array.from({ length: 5_001 }, (_, at) => [`/a/n${at}`, `sasl:user${at}:a`] as const);
  const { groups, findings, incomplete } = build({ '/a': OPEN, ...Object.fromEntries(children) });
  expect([groups.length, findings.deletable.count, findings.deletable.paths.length]).toEqual([5_000, 5_001, 1_000]);
  expect(incomplete).toMatchObject([{ kind: 'limit', max: 5_000 }]);
});
