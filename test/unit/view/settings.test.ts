/** The table of settings and its change set: what is hidden, what differs, and what waits for a decision. */

import { expect, test } from 'vitest';
import type { Setting } from '../../../src/features/configuration/contract.ts';
import { isSecret, withoutSecrets } from '../../../src/core/values/secrets.ts';
import { lineOf, matching, rowsOf } from '../../../src/features/configuration/view/setting-rows.ts';
import { samePathIn } from '../../../src/features/configuration/view/same-path.ts';
import {
  reconciled,
  withEdit,
  withMine,
  type SettingEdits,
  type SettingNow,
} from '../../../src/features/configuration/view/setting-edits.ts';
import { valueOf } from './fake-api.ts';

const bytes = (text: string): Uint8Array<ArrayBuffer> => new TextEncoder().encode(text);
const now = (text: string, version: number): SettingNow => valueOf(text, version);
const setting = (path: string, text: string): Setting => ({
  path,
  stat: valueOf(text, 1).stat,
  value: { kind: 'read', data: bytes(text) },
});

test('names tell what is a secret, by whole words', () => {
  const secrets = ['db/password', 'apiKey', 'signing.key', 'AUTH_TOKEN', 'secrets/mail', 'dbPassword'];
  const others = ['keyspace', 'monkey', 'key.serializer', 'tokenizer', 'db/url', ''];
  expect([secrets.filter((name) => !isSecret(name)), others.filter(isSecret)]).toEqual([[], []]);
});

test('secrets within a file are dotted out, and nothing else', () => {
  expect(withoutSecrets('url=a db.password=hunter2 pool=10')).toBe('url=a db.password=•••••• pool=10');
  expect(withoutSecrets('{ "user": "bob", "apiToken": "x y", "n": 1 }')).toBe(
    '{ "user": "bob", "apiToken": ••••••, "n": 1 }',
  );
});

test('a value stands in one line; a hidden one is not found by what it says', () => {
  expect(lineOf(bytes('a\r\n\tb'), false)).toEqual({ kind: 'text', text: 'a b' });
  expect([lineOf(null, true).kind, lineOf(Uint8Array.of(0, 1), false).kind, lineOf(bytes('x'), true).kind]).toEqual([
    'none',
    'binary',
    'hidden',
  ]);
  const rows = rowsOf(
    { root: '/c', settings: [setting('/c/password', 'needle'), setting('/c/url', 'the needle')] },
    null,
  );
  const found = matching(rows, 'needle', ({ name, here }) => [
    here?.value.kind === 'read' ? lineOf(here.value.data, isSecret(name)) : { kind: 'none' },
  ]);
  expect(found.map(({ name }) => name)).toEqual(['url']);
});

test('two subtrees stand beside each other by their names below each', () => {
  const rows = rowsOf(
    { root: '/c', settings: [setting('/c/n10', 'a'), setting('/c/n9', 'a'), setting('/c/n1/x', 'a')] },
    { root: '/', settings: [setting('/n9', 'b'), setting('/n10', 'a'), setting('/new', 'a')] },
  );
  expect(rows.map(({ name, here, there, differs }) => [name, here !== null, there !== null, differs])).toEqual([
    ['n1/x', true, false, true],
    ['n9', true, true, true],
    ['n10', true, true, false],
    ['new', false, true, true],
  ]);
});

test('the same subtree is looked for where the other one begins', () => {
  expect(samePathIn('/config', { chroot: '' }, { chroot: '/config' })).toBe('/');
  expect(samePathIn('/config/db', { chroot: '/team' }, { chroot: '/team/config' })).toBe('/db');
  expect(samePathIn('/config', { chroot: '/team' }, { chroot: '' })).toBe('/team/config');
  expect(samePathIn('/config', { chroot: '/a' }, { chroot: '/b' })).toBe('/config');
});

test('an edit that changes nothing is none; what somebody else changed waits for a decision, and is then written over that version alone', () => {
  const one = withEdit(new Map(), '/c/a', now('old', 3), bytes('new'));
  expect([...withEdit(one, '/c/a', now('old', 3), bytes('old')).keys()]).toEqual([]);
  expect(reconciled(one, [['/c/a', now('old', 3)]]).get('/c/a')?.theirs).toBeUndefined();
  const late: SettingEdits = reconciled(one, [['/c/a', now('theirs', 4)]]);
  expect(late.get('/c/a')?.theirs?.stat.version).toBe(4);
  expect(withMine(late, '/c/a').get('/c/a')).toMatchObject({
    before: { stat: { version: 4 } },
    data: bytes('new'),
    theirs: undefined,
  });
  expect(reconciled(one, [['/c/a', null]]).get('/c/a')?.theirs).toBeNull();
  // Written meanwhile, by whoever.
  expect(reconciled(one, [['/c/a', now('new', 4)]]).size).toBe(0);
});
