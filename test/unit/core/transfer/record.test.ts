import { expect, test } from 'vitest';
import type { Acl } from '#core/model/acl.ts';
import { compareNodeRecords, type NodeRecord } from '#core/transfer/record.ts';

const digestAcl = (id: string, perms = 31): readonly Acl[] => [{ perms, id: { scheme: 'digest', id } }];
const createRecord = (entries: readonly Acl[] | null, aclMasked: boolean): NodeRecord => ({
  path: 'a',
  kind: 'persistent',
  ttlMs: null,
  data: null,
  acl: entries,
  aclMasked,
  stat: null,
  changed: false,
});

test.each<[string, NodeRecord, NodeRecord, string[]]>([
  [
    'the same user, one side masked',
    createRecord(digestAcl('bob:x'), true),
    createRecord(digestAcl('bob:hash='), false),
    ['aclNotCompared'],
  ],
  ['another user', createRecord(digestAcl('bob:x'), true), createRecord(digestAcl('eve:hash='), false), ['acl']],
  [
    'the same user with other rights',
    createRecord(digestAcl('bob:x'), true),
    createRecord(digestAcl('bob:hash=', 1), false),
    ['acl'],
  ],
  ['both masked', createRecord(digestAcl('bob:x'), true), createRecord(digestAcl('bob:x'), true), ['aclNotCompared']],
  ['neither masked', createRecord(digestAcl('bob:one='), false), createRecord(digestAcl('bob:two='), false), ['acl']],
  ['one not known', createRecord(null, false), createRecord(digestAcl('bob:two='), false), ['aclNotCompared']],
])('comparing the ACLs of two records: %s', (_name, a, b, expected) => {
  const { differences, warnings = [] } = compareNodeRecords(a, b, { kinds: true, acl: true });
  expect([...differences, ...warnings]).toEqual(expected);
});
