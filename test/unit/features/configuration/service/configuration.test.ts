/**
 * Tests settings that are stored as znodes: reading a subtree up to a limit, and writing several values as one undoable
 * operation.
 */

import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import type { CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import type { Acl } from '#core/model/acl.ts';
import { createServiceHarness, type ServiceHarness } from '#test/unit/app/shared/service/service-harness.ts';

const inaccessibleAcl: Acl[] = [{ perms: 31, id: { scheme: 'digest', id: 'bob:x' } }];

async function setUpSettings(): Promise<{ h: ServiceHarness; connectionId: string }> {
  const h = createServiceHarness();
  const connectionId = await h.open();
  for (const [path, value] of [
    ['/config/db/url', 'jdbc:a'],
    ['/config/db/pool', '10'],
    ['/config/app.json', '{}'],
  ] as const)
    h.ensemble.put(path, value);
  return { h, connectionId };
}
const readText = (h: ServiceHarness, path: string): string =>
  decodeUtf8(h.ensemble.node(path).data ?? new Uint8Array(0));
const read = (
  h: ServiceHarness,
  connectionId: string,
  path = '/config',
  nodesMax = 100,
): Promise<CommandResult<'configuration.read'>> => h.call('configuration.read', { connectionId, path, nodesMax });

async function buildWriteParams(
  h: ServiceHarness,
  connectionId: string,
  values: Readonly<Record<string, string>>,
): Promise<CommandParams<'node.writeValues'>> {
  const { settings } = await read(h, connectionId);
  const changes = Object.entries(values).map(([path, value]) => {
    const stat = settings.find((setting) => setting.path === path)?.stat;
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
const listOperations = async (h: ServiceHarness) =>
  (await h.call('history.list', { profileId: null, path: null, below: true, from: 0, count: 10 })).operations;

test('reads every value below a path, skips parents without a value, and marks long and unreadable values', async () => {
  const { h, connectionId } = await setUpSettings();
  h.ensemble.put('/config/empty');
  h.ensemble.put('/config/long', 'x'.repeat(70_000));
  h.ensemble.put('/config/closed', 's', inaccessibleAcl);
  const { settings, nodes, incomplete, requests } = await read(h, connectionId);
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
  expect({ nodes, requests }).toEqual({ nodes: 8, requests: 18 });
  expect(incomplete).toEqual([{ kind: 'denied', count: 1, path: '/config/closed' }]);
  expect((await h.fail('configuration.read', { connectionId, path: '/none', nodesMax: 10 })).code).toBe('NoNode');
});

test('stops at the znode limit and reports that there are more', async () => {
  const { h, connectionId } = await setUpSettings();
  const limit = (max: number) => [{ kind: 'limit', unit: 'znodes', max }];
  expect(await read(h, connectionId, '/config', 3)).toMatchObject({ nodes: 3, incomplete: limit(3) });
  expect(await read(h, connectionId, '/config', 5)).toMatchObject({ nodes: 5, incomplete: [] });
  for (let i = 0; i < 20; i++) h.ensemble.put(`/wide/n${i}`, 'value');
  const { settings, incomplete } = await read(h, connectionId, '/wide', 4);
  expect(settings.map(({ path }) => path).sort()).toEqual(['/wide/n0', '/wide/n1', '/wide/n2']);
  expect(incomplete).toEqual(limit(4));
});

test('small values beyond the total size limit are reported as unread, and not as too large', async () => {
  const { h, connectionId } = await setUpSettings();
  for (let i = 0; i < 251; i++) h.ensemble.put(`/big/n${i}`, 'x'.repeat(64_000));
  const { settings, incomplete } = await read(h, connectionId, '/big', 20_000);
  expect(settings.map(({ value }) => value.kind).filter((kind) => kind !== 'read')).toEqual(['unread']);
  expect(incomplete).toEqual([{ kind: 'limit', unit: 'bytes', max: 16_000_000 }]);
  const first = await read(h, connectionId, '/big', 1_000);
  expect(first.settings.filter(({ value }) => value.kind === 'read')).toHaveLength(23);
});

test('a parent is not listed if the children of earlier ones fill the table', async () => {
  const { h, connectionId } = await setUpSettings();
  for (let i = 0; i < 25; i++) h.ensemble.put(`/deep/p${i % 5}/n${i}`, 'value');
  // Each znode takes a stat and a value. Only the root and the first parent are listed.
  expect(await read(h, connectionId, '/deep', 8)).toMatchObject({
    requests: 2 * 8 + 2,
    incomplete: [{ unit: 'znodes' }],
  });
});

test('writes several values in one transaction, which History records as one operation', async () => {
  const { h, connectionId } = await setUpSettings();
  const params = await buildWriteParams(h, connectionId, { '/config/db/url': 'jdbc:b', '/config/db/pool': '20' });
  expect(await h.call('node.writeValues', params)).toEqual({ written: 2, path: '/config/db', changed: [] });
  expect([readText(h, '/config/db/url'), readText(h, '/config/db/pool')]).toEqual(['jdbc:b', '20']);
  expect([h.client.count('multi'), h.client.count('setData')]).toEqual([1, 0]);
  expect(await listOperations(h)).toMatchObject([
    { kind: 'setData', path: '/config/db', below: true, nodes: 2, state: 'done' },
  ]);
});

test('writes nothing if another client changed, replaced or deleted a znode, and returns the current values', async () => {
  const { h, connectionId } = await setUpSettings();
  const params = await buildWriteParams(h, connectionId, {
    '/config/db/url': 'jdbc:b',
    '/config/db/pool': '20',
    '/config/app.json': '[]',
  });
  h.ensemble.put('/config/db/url', 'theirs');
  h.ensemble.remove('/config/db/pool');
  h.ensemble.remove('/config/app.json');
  h.ensemble.put('/config/app.json', 'another node');
  const { written, changed } = await h.call('node.writeValues', params);
  expect(written).toBe(0);
  expect(changed.map(({ path, current }) => [path, current && decodeUtf8(current.data ?? new Uint8Array(0))])).toEqual([
    ['/config/db/url', 'theirs'],
    ['/config/db/pool', null],
    ['/config/app.json', 'another node'],
  ]);
  expect(await listOperations(h)).toEqual([]);
});

test('the server rejects a change that races with the write, and History records nothing', async () => {
  const { h, connectionId } = await setUpSettings();
  const params = await buildWriteParams(h, connectionId, { '/config/db/url': 'jdbc:b', '/config/db/pool': '20' });
  h.ensemble.before = (operation) => {
    if (operation === 'multi') h.ensemble.put('/config/db/pool', 'late');
  };
  expect(await h.call('node.writeValues', params)).toMatchObject({
    written: 0,
    changed: [{ path: '/config/db/pool' }],
  });
  expect(readText(h, '/config/db/url')).toBe('jdbc:a');
  expect(await listOperations(h)).toEqual([]);
});

test('values that are too large for one transaction are split into several', async () => {
  const { h, connectionId } = await setUpSettings();
  const long = 'y'.repeat(250_000);
  expect(
    await h.call(
      'node.writeValues',
      await buildWriteParams(h, connectionId, { '/config/db/url': long, '/config/db/pool': long }),
    ),
  ).toMatchObject({ written: 2 });
  expect(h.client.count('setData')).toBe(2);
  expect(await listOperations(h)).toMatchObject([{ nodes: 2 }]);
});
