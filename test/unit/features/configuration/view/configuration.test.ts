/** Tests the Configuration table and its pending edits: masked secrets, differences between subtrees, and conflicts. */

import { expect, test } from 'vitest';
import { formatWhitespaceSymbols } from '#app/values/view/trailing-whitespace.ts';
import type { ConfigEntry } from '#features/configuration/contract.ts';
import { isSecretName, maskSecretsInText } from '#core/values/secrets.ts';
import { summarizeConfigValue, filterConfigRows, buildConfigRows } from '#features/configuration/view/config-rows.ts';
import { translatePathBetweenChroots } from '#features/configuration/view/translate-chroot-path.ts';
import {
  reconcileConfigEdits,
  addConfigEdit,
  resolveConflictByKeepingUserEdit,
  type PendingConfigEdits,
  type ConfigZnodeDataAndStat,
} from '#features/configuration/view/config-edits.ts';
import { createNodeReadResult } from '#test/unit/app/shared/view/fake-api.ts';

const bytes = (text: string): Uint8Array<ArrayBuffer> => new TextEncoder().encode(text);
const currentValue = (text: string, version: number): ConfigZnodeDataAndStat => createNodeReadResult(text, version);
const setting = (path: string, text: string): ConfigEntry => ({
  path,
  stat: createNodeReadResult(text, 1).stat,
  value: { kind: 'read', data: bytes(text) },
});

test('secrets are recognized by whole words in their names', () => {
  const secrets = ['db/password', 'apiKey', 'signing.key', 'AUTH_TOKEN', 'secrets/mail', 'dbPassword'];
  const others = ['keyspace', 'monkey', 'key.serializer', 'tokenizer', 'db/url', ''];
  expect([secrets.filter((name) => !isSecretName(name)), others.filter(isSecretName)]).toEqual([[], []]);
});

test('only the secrets inside a value are masked', () => {
  expect(maskSecretsInText('url=a db.password=hunter2 pool=10')).toBe('url=a db.password=•••••• pool=10');
  expect(maskSecretsInText('{ "user": "bob", "apiToken": "x y", "n": 1 }')).toBe(
    '{ "user": "bob", "apiToken": ••••••, "n": 1 }',
  );
});

test('a value is shown on one line, and the filter does not search masked values', () => {
  expect(summarizeConfigValue(bytes('a\r\n\tb'), false)).toEqual({ kind: 'text', text: 'a b' });
  expect([
    summarizeConfigValue(null, true).kind,
    summarizeConfigValue(bytes(''), true).kind,
    summarizeConfigValue(Uint8Array.of(0, 1), false).kind,
    summarizeConfigValue(bytes('x'), true).kind,
  ]).toEqual(['null', 'empty', 'binary', 'hidden']);
  const rows = buildConfigRows(
    { root: '/c', incomplete: [], settings: [setting('/c/password', 'needle'), setting('/c/url', 'the needle')] },
    null,
  );
  const found = filterConfigRows(rows, 'needle', ({ name, here }) => [
    here?.value.kind === 'read' ? summarizeConfigValue(here.value.data, isSecretName(name)) : { kind: 'unread' },
  ]);
  expect(found.map(({ name }) => name)).toEqual(['url']);
});

test.each([
  ['a b', undefined],
  ['a ', '·'],
  ['a\t\r\n', '→\\r↵'],
  ['a\u00a0', '\\u00a0'],
  [`${'a'.repeat(20_000)} `, '·'],
  [' '.repeat(100), '······…'],
])('trailing whitespace is shown as symbols (%#)', (text, trailing) => {
  const summary = summarizeConfigValue(bytes(text), false);
  const whitespace = summary.kind === 'text' ? summary.trailing : expect.unreachable();
  expect(whitespace && formatWhitespaceSymbols(whitespace)).toBe(trailing);
});

test('a null value differs from an empty one', () => {
  const empty = setting('/c/a', '');
  const side = (entry: typeof empty) => ({ root: '/c', incomplete: [], settings: [entry] });
  const nullValue = side({ ...empty, value: { kind: 'read', data: null } });
  expect(buildConfigRows(side(empty), nullValue)[0]?.differs).toBe(true);
  expect(buildConfigRows(nullValue, nullValue)[0]?.differs).toBe(false);
});

test('two subtrees are aligned by their relative paths', () => {
  const rows = buildConfigRows(
    { root: '/c', incomplete: [], settings: [setting('/c/n10', 'a'), setting('/c/n9', 'a'), setting('/c/n1/x', 'a')] },
    { root: '/', incomplete: [], settings: [setting('/n9', 'b'), setting('/n10', 'a'), setting('/new', 'a')] },
  );
  expect(rows.map(({ name, here, there, differs }) => [name, here !== null, there !== null, differs])).toEqual([
    ['n1/x', true, false, true],
    ['n9', true, true, true],
    ['n10', true, true, false],
    ['new', false, true, true],
  ]);
});

test('a path is translated between connections with different chroots', () => {
  expect(translatePathBetweenChroots('/config', { chroot: '' }, { chroot: '/config' })).toBe('/');
  expect(translatePathBetweenChroots('/config/db', { chroot: '/team' }, { chroot: '/team/config' })).toBe('/db');
  expect(translatePathBetweenChroots('/config', { chroot: '/team' }, { chroot: '' })).toBe('/team/config');
  expect(translatePathBetweenChroots('/config', { chroot: '/a' }, { chroot: '/b' })).toBe('/config');
});

test('a no-op edit is dropped, and a conflicting edit waits for a decision and then overwrites only that version', () => {
  const edits = addConfigEdit(new Map(), '/c/a', currentValue('old', 3), bytes('new'));
  expect([...addConfigEdit(edits, '/c/a', currentValue('old', 3), bytes('old')).keys()]).toEqual([]);
  expect(reconcileConfigEdits(edits, [['/c/a', currentValue('old', 3)]]).get('/c/a')?.theirs).toBeUndefined();
  const conflicting: PendingConfigEdits = reconcileConfigEdits(edits, [['/c/a', currentValue('theirs', 4)]]);
  expect(conflicting.get('/c/a')?.theirs?.stat.version).toBe(4);
  expect(resolveConflictByKeepingUserEdit(conflicting, '/c/a').get('/c/a')).toMatchObject({
    before: { stat: { version: 4 } },
    data: bytes('new'),
    theirs: undefined,
  });
  expect(reconcileConfigEdits(edits, [['/c/a', null]]).get('/c/a')?.theirs).toBeNull();
  // The server already has the edited value, so the edit is dropped.
  expect(reconcileConfigEdits(edits, [['/c/a', currentValue('new', 4)]]).size).toBe(0);
});

test('a znode that one side has not read is neither missing nor different', () => {
  const whole = { root: '/a', incomplete: [], settings: [setting('/a/closed/x', '1'), setting('/a/y', '1')] };
  const compare = (there: Omit<Parameters<typeof buildConfigRows>[0], 'root'>) =>
    buildConfigRows(whole, { root: '/b', ...there }).map(({ name, isUnread, differs }) => [
      name,
      isUnread.there,
      differs,
    ]);
  expect(compare({ settings: [], incomplete: [{ kind: 'limit', unit: 'znodes', max: 1 }] })).toEqual([
    ['closed/x', true, null],
    ['y', true, null],
  ]);
  const closed = { path: '/b/closed', stat: null, value: { kind: 'denied' } } as const;
  expect(compare({ settings: [closed], incomplete: [{ kind: 'denied', count: 1, path: closed.path }] })).toEqual([
    ['closed', false, true],
    ['closed/x', true, null],
    ['y', false, true],
  ]);
});
