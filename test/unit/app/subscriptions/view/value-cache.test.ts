import { expect, test } from 'vitest';
import { provideBackend } from '#app/shared/view/stores/backend.ts';
import { MAX_CACHED_BYTES, MAX_CACHED_VALUES, ValueCache } from '#app/subscriptions/view/value-cache.ts';
import { createFakeApi, createNodeReadResult, flushMicrotasks } from '../../shared/view/fake-api.ts';

const MIB = 1_024 * 1_024;
const createValue = (path: string, bytes = 1) => ({
  ...createNodeReadResult('', 1, { path }),
  data: new Uint8Array(bytes),
});

test.each([
  ['values', MAX_CACHED_VALUES, 1],
  ['bytes', MAX_CACHED_BYTES / MIB, MIB],
])('the cache drops the least recently stored value at its limit of %s', (_limit, count, bytes) => {
  const cache = new ValueCache();
  for (const at of [...Array(count).keys(), 0, count]) cache.set('c', createValue(`/${at}`, bytes));
  expect([0, 1, 2, count].map((at) => cache.get('c', `/${at}`) !== null)).toEqual([true, false, true, true]);
});

test('a value that is too large also removes the earlier one, but not that of another connection', () => {
  const cache = new ValueCache();
  for (const connectionId of ['c', 'd']) cache.set(connectionId, createValue('/a'));
  cache.set('c', createValue('/a', MIB + 1));
  expect([cache.get('c', '/a'), cache.get('d', '/a')?.path]).toEqual([null, '/a']);
});

test.each([
  ['older data', { mzxid: 100n }, 0],
  ['more children', { pzxid: 200n, numChildren: 1 }, 1],
  ['newer data', { mzxid: 200n }, undefined],
  ['another ACL', { aversion: 1 }, undefined],
])('a stat with %s keeps, updates or drops the value', (_change, fields, numChildren) => {
  const cache = new ValueCache();
  const value = createValue('/a');
  cache.set('c', value);
  cache.checkStat('c', '/a', { ...value.stat, ...fields });
  expect(cache.get('c', '/a')?.stat.numChildren).toBe(numChildren);
});

test('reading ahead skips further znodes while 200 are pending', async () => {
  const api = createFakeApi();
  api.stub('subscriptions.readAhead', () => null);
  provideBackend(api);
  const cache = new ValueCache();
  const readPage = (page: number): void =>
    cache.readAhead(
      'c',
      Array.from({ length: 150 }, (_, at) => `/${page}-${at}`),
      false,
    );
  [1, 2, 3].forEach(readPage);
  expect(api.calls).toMatchObject([{ params: { paths: { length: 100 } } }, { params: { paths: { length: 100 } } }]);
  await flushMicrotasks();
  readPage(3);
  expect(api.calls).toHaveLength(3);
});
