/** Settings kept as nodes: read at once within a bound, and several written as one act that can be undone as one. */

import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '../../../src/core/base/text.ts';
import type { Params, Result } from '../../../src/app/contract/contract.ts';
import type { Acl } from '../../../src/core/model/acl.ts';
import { createHarness, type Harness } from './harness.ts';

const nobody: Acl[] = [{ perms: 31, id: { scheme: 'digest', id: 'bob:x' } }];

async function withSettings(): Promise<{ h: Harness; connectionId: string }> {
  const h = createHarness();
  const connectionId = await h.open();
  for (const [path, value] of [
    ['/config/db/url', 'jdbc:a'],
    ['/config/db/pool', '10'],
    ['/config/app.json', '{}'],
  ] as const)
    h.ensemble.put(path, value);
  return { h, connectionId };
}
const text = (h: Harness, path: string): string => decodeUtf8(h.ensemble.node(path).data ?? new Uint8Array(0));
const read = (
  h: Harness,
  connectionId: string,
  path = '/config',
  nodesMax = 100,
): Promise<Result<'configuration.read'>> => h.call('configuration.read', { connectionId, path, nodesMax });

async function changesOf(
  h: Harness,
  connectionId: string,
  values: Readonly<Record<string, string>>,
): Promise<Params<'bulkEdit.writeValues'>> {
  const { settings } = await read(h, connectionId);
  const changes = Object.entries(values).map(([path, value]) => {
    const stat = settings.find((each) => each.path === path)?.stat;
    if (stat == null) throw new TypeError(path);
    return {
      path,
      data: new Uint8Array(encodeUtf8(value)),
      version: stat.version,
      shown: { czxid: stat.czxid, ctime: stat.ctime },
    };
  });
  return { connectionId, changes };
}
const operations = async (h: Harness) =>
  (await h.call('history.list', { profileId: null, path: null, below: true, from: 0, count: 10 })).operations;

test('reads every value below a path, but not folders, what is long, and what this session may not read', async () => {
  const { h, connectionId } = await withSettings();
  h.ensemble.put('/config/empty');
  h.ensemble.put('/config/long', 'x'.repeat(70_000));
  h.ensemble.put('/config/closed', 's', nobody);
  const { settings, nodes, more, requests } = await read(h, connectionId);
  const values = settings.map(({ path, value }) => [
    path,
    value.kind === 'read' ? value.data && decodeUtf8(value.data) : value.kind,
  ]);
  expect(Object.fromEntries(values)).toEqual({
    '/config/db/url': 'jdbc:a',
    '/config/db/pool': '10',
    '/config/app.json': '{}',
    '/config/empty': null,
    '/config/long': 'long',
    '/config/closed': 'denied',
  });
  expect({ nodes, more, requests }).toEqual({ nodes: 8, more: false, requests: 15 });
  expect((await h.fail('configuration.read', { connectionId, path: '/none', nodesMax: 10 })).code).toBe('NoNode');
});

test('looks at no more nodes than was said, and says that there are more', async () => {
  const { h, connectionId } = await withSettings();
  expect(await read(h, connectionId, '/config', 3)).toMatchObject({ nodes: 3, more: true });
  for (let i = 0; i < 20; i++) h.ensemble.put(`/wide/n${i}`);
  expect(await read(h, connectionId, '/wide', 10)).toMatchObject({ nodes: 1, more: true });
});

test('writes several values in one transaction, which History has as one', async () => {
  const { h, connectionId } = await withSettings();
  const params = await changesOf(h, connectionId, { '/config/db/url': 'jdbc:b', '/config/db/pool': '20' });
  expect(await h.call('bulkEdit.writeValues', params)).toEqual({ written: 2, path: '/config/db', changed: [] });
  expect([text(h, '/config/db/url'), text(h, '/config/db/pool')]).toEqual(['jdbc:b', '20']);
  expect([h.client.count('multi'), h.client.count('setData')]).toEqual([1, 0]);
  expect(await operations(h)).toMatchObject([
    { kind: 'setData', path: '/config/db', below: true, nodes: 2, state: 'done' },
  ]);
});

test('nothing is written where somebody changed, replaced or deleted one of them meanwhile: it is named with what it is', async () => {
  const { h, connectionId } = await withSettings();
  const params = await changesOf(h, connectionId, {
    '/config/db/url': 'jdbc:b',
    '/config/db/pool': '20',
    '/config/app.json': '[]',
  });
  h.ensemble.put('/config/db/url', 'theirs');
  h.ensemble.remove('/config/db/pool');
  h.ensemble.remove('/config/app.json');
  h.ensemble.put('/config/app.json', 'another node');
  const { written, changed } = await h.call('bulkEdit.writeValues', params);
  expect(written).toBe(0);
  expect(changed.map(({ path, current }) => [path, current && decodeUtf8(current.data ?? new Uint8Array(0))])).toEqual([
    ['/config/db/url', 'theirs'],
    ['/config/db/pool', null],
    ['/config/app.json', 'another node'],
  ]);
  expect(await operations(h)).toEqual([]);
});

test('a change in the last moment is refused by the server, and leaves nothing in History', async () => {
  const { h, connectionId } = await withSettings();
  const params = await changesOf(h, connectionId, { '/config/db/url': 'jdbc:b', '/config/db/pool': '20' });
  h.ensemble.before = (operation) => {
    if (operation === 'multi') h.ensemble.put('/config/db/pool', 'late');
  };
  expect(await h.call('bulkEdit.writeValues', params)).toMatchObject({
    written: 0,
    changed: [{ path: '/config/db/pool' }],
  });
  expect(text(h, '/config/db/url')).toBe('jdbc:a');
  expect(await operations(h)).toEqual([]);
});

test('what is too large for one transaction goes in several', async () => {
  const { h, connectionId } = await withSettings();
  const long = 'y'.repeat(250_000);
  expect(
    await h.call(
      'bulkEdit.writeValues',
      await changesOf(h, connectionId, { '/config/db/url': long, '/config/db/pool': long }),
    ),
  ).toMatchObject({ written: 2 });
  expect(h.client.count('multi')).toBe(2);
  expect(await operations(h)).toMatchObject([{ nodes: 2 }]);
});
