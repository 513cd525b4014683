/** A node gets another name: all of it in one transaction, or nothing. */

import { expect, test } from 'vitest';
import { Perms, type Acl } from '../../../src/core/model/acl.ts';
import { createHarness, type Harness } from './harness.ts';

const readers: Acl[] = [{ perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } }];
const nobody: Acl[] = [{ perms: Perms.ALL, id: { scheme: 'digest', id: 'bob:x' } }];

async function withTree(): Promise<{ h: Harness; connectionId: string; rename: (to: string) => Promise<unknown> }> {
  const h = createHarness();
  const connectionId = await h.open();
  for (const path of ['/t/a/1', '/t/a/2/x', '/t/b']) h.ensemble.put(path, path);
  h.ensemble.put('/t/a/closed', 'c', readers);
  return { h, connectionId, rename: (to) => h.call('node.rename', { connectionId, path: '/t/a', to }) };
}
const below = (h: Harness): string[] => [...h.ensemble.nodes.keys()].filter((path) => path.startsWith('/t/')).sort();
const text = (h: Harness, path: string): string => new TextDecoder().decode(h.ensemble.node(path).data ?? undefined);

test('with values, ACLs and all below, and can be undone by its old name', async () => {
  const { h, connectionId, rename } = await withTree();
  expect(await h.call('node.renamePreview', { connectionId, path: '/t/a' })).toEqual({
    nodes: 5,
    ephemerals: 0,
    itself: false,
    unreadable: 0,
    atOnce: true,
  });
  expect(await rename('/t/new')).toEqual({ nodes: 5 });
  expect(below(h)).toEqual(['/t/b', '/t/new', '/t/new/1', '/t/new/2', '/t/new/2/x', '/t/new/closed']);
  expect([text(h, '/t/new/2/x'), h.ensemble.node('/t/new/closed').acl]).toEqual(['/t/a/2/x', readers]);
  expect(h.client.count('multi')).toBe(1);
  const { operations } = await h.call('history.list', {
    profileId: null,
    path: '/t/a',
    below: false,
    from: 0,
    count: 10,
  });
  expect(operations).toMatchObject([{ path: '/t/a', renamedTo: '/t/new', nodes: 10 }]);
});

test('ephemeral nodes go, since they belong to their sessions; one itself keeps its name', async () => {
  const { h, connectionId, rename } = await withTree();
  await h.call('node.create', {
    connectionId,
    path: '/t/a/e',
    kind: 'ephemeral',
    data: null,
    acl: null,
    ttlMs: null,
    parents: false,
  });
  expect(await h.call('node.renamePreview', { connectionId, path: '/t/a' })).toMatchObject({
    nodes: 6,
    ephemerals: 1,
    itself: false,
  });
  expect(await h.call('node.renamePreview', { connectionId, path: '/t/a/e' })).toMatchObject({ itself: true });
  expect((await h.fail('node.rename', { connectionId, path: '/t/a/e', to: '/t/a/f' })).code).toBe('NotCopied');
  await rename('/t/new');
  expect(below(h)).not.toContain('/t/new/e');
  expect(below(h)).not.toContain('/t/a/e');
});

test('nothing is done, and History has nothing, where the name is taken or something came meanwhile', async () => {
  const { h, connectionId } = await withTree();
  const before = below(h);
  const { code } = await h.fail('node.rename', { connectionId, path: '/t/a', to: '/t/b' });
  expect(code).toBe('NodeExists');
  h.ensemble.before = (operation) => {
    if (operation === 'multi') h.ensemble.put('/t/a/1/late');
  };
  expect((await h.fail('node.rename', { connectionId, path: '/t/a', to: '/t/new' })).code).toBe('NotEmpty');
  expect(below(h)).toEqual([...before, '/t/a/1/late'].sort());
  expect(
    (await h.call('history.list', { profileId: null, path: null, below: true, from: 0, count: 10 })).operations,
  ).toEqual([]);
});

test('what cannot be copied whole, is too large, or is no other name, is refused', async () => {
  const { h, connectionId } = await withTree();
  const refused = async (path: string, to: string): Promise<string> =>
    (await h.fail('node.rename', { connectionId, path, to })).code;
  expect(await refused('/t/a', '/t/b/a')).toBe('BadPath');
  expect(await refused('/t/a', '/t/a')).toBe('BadPath');
  expect(await refused('/zookeeper', '/x')).toBe('BadPath');
  h.ensemble.put('/t/a/secret', 's', nobody);
  expect(await refused('/t/a', '/t/new')).toBe('NotCopied');
  for (let i = 0; i < 600; i++) h.ensemble.put(`/t/wide/n${i}`);
  expect(await h.call('node.renamePreview', { connectionId, path: '/t/wide' })).toMatchObject({ atOnce: false });
  expect(await refused('/t/wide', '/t/new')).toBe('TooLargeAtOnce');
});
