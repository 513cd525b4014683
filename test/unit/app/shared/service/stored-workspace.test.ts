/** Tests that the stored samples of favourites, saved watches and drafts open completely. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ORDINARY_VALUES } from '#test/support/ordinary-values.ts';
import { createMemoryDocumentStore, createServiceHarness, toUtf8Bytes } from './service-harness.ts';

function loadSample(file: string) {
  const text = readFileSync(new URL(`../../../../vectors/stored/${file}`, import.meta.url), 'utf8');
  return createMemoryDocumentStore({ kind: 'document', value: JSON.parse(text) });
}

test('the favourites and watches of 19ceb302 open', async () => {
  const harness = createServiceHarness({ stores: { bookmarks: loadSample('19ceb302/bookmarks.json') } });
  expect(await harness.call('bookmarks.list', {})).toMatchObject([
    {
      favourites: ['/config', '/配置'],
      watches: [
        { path: '/a', kind: 'recursive' },
        { path: '/b', kind: 'persistent' },
      ],
    },
  ]);
});

test('the labels of 58629fc3 open', async () => {
  const harness = createServiceHarness({ stores: { bookmarks: loadSample('58629fc3/bookmarks.json') } });
  expect(await harness.call('bookmarks.list', {})).toMatchObject([
    { favourites: ['/m/d/k 名', '/sn/d'], labels: { '/m/d/k 名': '订单 settings' } },
  ]);
});

test('the setting for watch notifications of 56f751fd opens', async () => {
  const harness = createServiceHarness({ stores: { settings: loadSample('56f751fd/settings.json') } });
  expect(await harness.call('settings.get', {})).toMatchObject({ notifyOfWatchEvents: true });
});

test('the last seen versions of favourites of 15ce1d03 open', async () => {
  const harness = createServiceHarness({ stores: { 'seen-favourites': loadSample('15ce1d03/seen-favourites.json') } });
  harness.ensemble.put('/a', '');
  const { favourites } = await harness.call('unread.load', { connectionId: await harness.open(), knownLineage: null });
  expect(favourites).toEqual([
    {
      path: '/a',
      stamp: { czxid: 0x1_0000_0002n, mzxid: 0x1_0000_0005n, version: 3, aversion: 1, isEphemeral: false },
    },
    { path: '/配置', stamp: null },
  ]);
});

// A harness is seeded, so its first saved connection and its znodes are those of the sample.
async function listSampleDrafts(host: 'electron' | 'web', commit = '77d445b4') {
  const harness = createServiceHarness({ host, stores: { drafts: loadSample(`${commit}/drafts.json`) } });
  harness.ensemble.put('/a', 'old');
  const { drafts } = await harness.call('drafts.list', { connectionId: await harness.open() });
  return drafts.map(({ draft }) => draft);
}

test('the drafts of 77d445b4 open', async () => {
  const data = toUtf8Bytes('old');
  expect(await listSampleDrafts('electron')).toMatchObject([
    { kind: 'children', path: '/a', edits: [{ path: '/a/b', before: { data }, data: null }] },
    { kind: 'acl', path: '/a', acl: [{ perms: 31, id: { scheme: 'sasl', id: 'bob' } }], subtreeMode: 'replace' },
    { kind: 'data', path: '/a', base: { data, stat: { mzxid: 0x1_0000_0002n } }, data: toUtf8Bytes('mine') },
  ]);
});

test('a draft of b38d5c57 opens with its secrets and line endings', async () => {
  const data = toUtf8Bytes(ORDINARY_VALUES['/config/orders/db-crlf.properties'].replace('20', '50'));
  expect(await listSampleDrafts('electron', 'b38d5c57')).toMatchObject([{ kind: 'data', data }]);
});

test("a web server on the same data folder does not return the desktop app's drafts", async () => {
  expect(await listSampleDrafts('web')).toEqual([]);
});
