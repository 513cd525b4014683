import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { MAX_EXPECTED_KEYS, type SubtreePair } from '#app/compare/contract/expected-differences.ts';
import { IgnoredFieldMatcher } from '#core/model/ignored-field-matcher.ts';
import { formatIgnoredField } from '#core/model/ignored-fields.ts';
import {
  createMemoryDocumentStore,
  createProfileDraft,
  createServiceHarness,
} from '../../shared/service/service-harness.ts';

const toPair = (first: string, second: string, path = '/config'): SubtreePair => [
  { profileId: first, path },
  { profileId: second, path },
];
const ENV = { znode: null, key: 'env' };

function openWith(value: unknown) {
  const store = createMemoryDocumentStore({ kind: 'document', value });
  return createServiceHarness({ stores: { 'expected-differences': store } });
}

test('the expected differences of 4a2f4f67 open, for either order of a pair and for no other pair', async () => {
  const file = new URL('../../../../vectors/stored/4a2f4f67/expected-differences.json', import.meta.url);
  const harness = openWith(JSON.parse(readFileSync(file, 'utf8')));
  const list = (pair: SubtreePair) => harness.call('compare.listExpected', { pair });

  expect(await list(toPair('prod', 'staging'))).toEqual([
    { znode: null, key: 'db.url' },
    { znode: 'gateway/主机', key: '*' },
  ]);
  const exported = { profileId: null, file: '/backup/config.jsonl', path: '/' };
  expect(await list([exported, { profileId: 'prod', path: '/config' }])).toEqual([{ znode: '', key: 'env' }]);
  expect(await list(toPair('prod', 'staging', '/other'))).toEqual([]);
});

test('a key is stored once, and is deleted with its connection', async () => {
  const harness = createServiceHarness();
  const { id } = await harness.call('profiles.save', createProfileDraft());
  const pairs = [toPair(id, 'other'), toPair('third', 'other')];
  for (const pair of pairs)
    expect(await harness.call('compare.changeExpected', { pair, add: [ENV, ENV], remove: [] })).toEqual([ENV]);

  await harness.call('profiles.remove', { id });
  const listAll = () => Promise.all(pairs.map((pair) => harness.call('compare.listExpected', { pair })));
  await vi.waitFor(async () => expect(await listAll()).toEqual([[], [ENV]]));
});

test('too many keys and the file of a newer release are refused', async () => {
  const pair = toPair('a', 'b');
  const add = Array.from({ length: MAX_EXPECTED_KEYS + 1 }, (_, at) => ({ znode: null, key: `key${at}` }));
  const tooMany = await createServiceHarness().fail('compare.changeExpected', { pair, add, remove: [] });
  expect(tooMany.message).toContain('at most');

  const newer = await openWith({ schema: 99 }).fail('compare.changeExpected', { pair, add: [ENV], remove: [] });
  expect(newer.code).toBe('StoreFailed');
});

const between = (a: string, b: string): SubtreePair => [
  { profileId: 'one', path: a },
  { profileId: 'one', path: b },
];
const MARKS = [ENV, { znode: 'shop/app', key: 'pool' }, { znode: '**/host', key: '*' }];

test.each([
  ['/prod/shop', '/staging/shop', ['env', '/app:pool', '/**/host:*']],
  ['/staging/shop/app', '/prod/other', ['env', '/:pool', '/**/host:*']],
  ['/staging/db/host', '/prod/db/host', ['env', '/**/host:*', '/:*']],
  ['/staging/shop', '/staging/copy', []],
  ['/staging2', '/prod', []],
])('the marks of /staging and /prod apply to %s and %s as %j', async (a, b, expected) => {
  const harness = createServiceHarness();
  await harness.call('compare.changeExpected', { pair: between('/staging', '/prod'), add: MARKS, remove: [] });
  const marks = await harness.call('compare.listExpected', { pair: between(a, b) });
  expect(marks.map(formatIgnoredField)).toEqual(expected);
});

test('seen from above, marks cover only their own subtree, and can be removed', async () => {
  const harness = createServiceHarness();
  const marked = between('/staging/eu', '/prod/eu');
  const above = between('/staging', '/prod');
  await harness.call('compare.changeExpected', { pair: marked, add: MARKS, remove: [] });

  const marks = await harness.call('compare.listExpected', { pair: above });
  const listKeys = (znode: string) => new IgnoredFieldMatcher(marks).listAll(znode).map(({ field }) => field.key);
  expect(['eu', 'eu/shop/app', 'eu/db/host', 'us/db/host'].map((znode) => listKeys(znode).sort())).toEqual([
    ['env'],
    ['env', 'pool'],
    ['*', 'env'],
    [],
  ]);

  await harness.call('compare.changeExpected', { pair: above, add: [], remove: marks.slice(1) });
  expect(await harness.call('compare.listExpected', { pair: marked })).toEqual([ENV]);
});

test.each([
  ['/exports/app-upload-2.yml', [ENV]],
  ['/exports/app-2.yml', []],
])('the marks of the upload app.yml apply to %s as %j', async (file, expected) => {
  const harness = createServiceHarness();
  const withFile = (name: string): SubtreePair => [
    { profileId: null, file: name, path: '/' },
    { profileId: 'one', path: '/prod' },
  ];
  await harness.call('compare.changeExpected', { pair: withFile('/exports/app.yml'), add: [ENV], remove: [] });
  expect(await harness.call('compare.listExpected', { pair: withFile(file) })).toEqual(expected);
});
