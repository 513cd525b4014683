import { expect, test } from 'vitest';
import { adviseOnX509Id } from '#core/model/x509-id.ts';

const ALICE = 'CN=alice,O=Zoo';
const REVERSED = 'O=Zoo,CN=alice';

test.each([
  ['subject=O = Zoo, CN = alice', [ALICE]],
  ['subject=O=Zoo, CN=alice', [ALICE]],
  ['subject= /O=Zoo/CN=alice', [ALICE]],
  ['CN = alice, O = Zoo', [REVERSED]],
  ['O=Zoo, CN=alice', [ALICE, REVERSED]],
  ['Owner: CN=alice, O=Zoo', [ALICE, REVERSED]],
  ['cn=alice ', ['CN=alice']],
  ['O = "Zoo, Inc.", CN = gr\\C3\\B6\\C3\\9Fe', ['CN=größe,O=Zoo\\, Inc.']],
  ['/O=Zoo, Inc./CN=alice', ['CN=alice,O=Zoo\\, Inc.']],
  ['CN = a, emailAddress = a@b', ['1.2.840.113549.1.9.1=#1603614062,CN=a']],
  ['CN = alice, title = Dr', []],
])('%j never matches, and may mean %j', (id, candidates) => {
  expect(adviseOnX509Id(id)).toEqual({ neverMatches: true, candidates });
});

// OpenSSL 3.0 and keytool printed these forms of real certificates. Java's X500Principal gave each certificate's ID.
test.each([
  ['subject=CN=alice,O=Zoo\\, Inc.,C=US', 'CN=alice,O=Zoo\\, Inc.,C=US'],
  ['subject=C=US, O=Zoo\\, Inc., CN=alice', 'CN=alice,O=Zoo\\, Inc.,C=US'],
  ['Owner: CN=alice, O="Zoo, Inc.", C=US', 'CN=alice,O=Zoo\\, Inc.,C=US'],
  ['subject=O=Zoo\\, Inc.,CN=alice', 'O=Zoo\\, Inc.,CN=alice'],
  ['subject=UID=7+CN=alice+OU=ops,O=Zoo,C=US', 'OU=ops+CN=alice+UID=7,O=Zoo,C=US'],
  ['subject=C = US, O = Zoo, OU = ops + CN = alice + UID = 7', 'OU=ops+CN=alice+UID=7,O=Zoo,C=US'],
  ['subject=C=US, O=Zoo, OU=ops + CN=alice + UID=7', 'OU=ops+CN=alice+UID=7,O=Zoo,C=US'],
  ['subject=/C=US/O=Zoo/OU=ops+CN=alice+UID=7', 'OU=ops+CN=alice+UID=7,O=Zoo,C=US'],
  ['Owner: OU=ops + CN=alice + UID=7, O=Zoo, C=US', 'OU=ops+CN=alice+UID=7,O=Zoo,C=US'],
])('the first offer for %j is the ID that Java compares', (printed, javaId) => {
  expect(adviseOnX509Id(printed)?.candidates[0]).toBe(javaId);
});

test('an ID that ends with its common name may be reversed', () => {
  expect(adviseOnX509Id(REVERSED)).toEqual({ neverMatches: false, candidates: [ALICE] });
});

test.each(['', 'CN', ALICE, 'CN=Alice Keeper,O=Zoo\\, Inc.', 'CN=a\\ ', 'CN=a+OU=b,O=Zoo', '2.5.4.12=#0c024472,CN=a'])(
  '%j gets no advice',
  (id) => expect(adviseOnX509Id(id)).toBeNull(),
);
