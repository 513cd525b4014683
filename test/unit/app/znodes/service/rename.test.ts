/** Tests renaming a znode. The whole subtree is renamed in one transaction, or nothing changes. */

import { expect, test } from 'vitest';
import { Perms, type Acl } from '#core/model/acl.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { createServiceHarness, type ServiceHarness } from '../../shared/service/service-harness.ts';

const readOnlyAcl: Acl[] = [{ perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } }];
const inaccessibleAcl: Acl[] = [{ perms: Perms.ALL, id: { scheme: 'digest', id: 'bob:x' } }];

async function setUpTree(): Promise<{
  h: ServiceHarness;
  connectionId: string;
  rename: (to: string) => Promise<unknown>;
}> {
  const h = createServiceHarness();
  const connectionId = await h.open();
  for (const path of ['/t/a/1', '/t/a/2/x', '/t/b']) h.ensemble.put(path, path);
  h.ensemble.put('/t/a/closed', 'c', readOnlyAcl);
  return { h, connectionId, rename: (to) => h.call('node.rename', { connectionId, path: '/t/a', to }) };
}
const listPaths = (h: ServiceHarness): string[] =>
  [...h.ensemble.nodes.keys()].filter((path) => path.startsWith('/t/')).sort();
const readText = (h: ServiceHarness, path: string): string =>
  new TextDecoder().decode(h.ensemble.node(path).data ?? undefined);

test('a rename moves values, ACLs and descendants, and History lists it under the old path', async () => {
  const { h, connectionId, rename } = await setUpTree();
  expect(await h.call('node.renamePreview', { connectionId, path: '/t/a' })).toEqual({
    nodes: 5,
    ephemerals: 0,
    itself: false,
    unreadable: 0,
    aclMasked: 0,
    isAtomic: true,
  });
  expect(await rename('/t/new')).toEqual({ nodes: 5 });
  expect(listPaths(h)).toEqual(['/t/b', '/t/new', '/t/new/1', '/t/new/2', '/t/new/2/x', '/t/new/closed']);
  expect([readText(h, '/t/new/2/x'), h.ensemble.node('/t/new/closed').acl]).toEqual(['/t/a/2/x', readOnlyAcl]);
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

test('a rename deletes ephemeral descendants, and an ephemeral znode itself cannot be renamed', async () => {
  const { h, connectionId, rename } = await setUpTree();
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
  // Accepting the loss of ephemeral descendants does not cover the znode itself.
  const itself = { connectionId, path: '/t/a/e', to: '/t/a/f', ephemerals: 1 };
  expect((await h.fail('node.rename', itself)).code).toBe('NotCopied');
  // The user has seen a preview without the ephemeral znode.
  await expect(rename('/t/new')).rejects.toThrow('new ephemeral znodes');
  expect(listPaths(h)).toContain('/t/a/e');
  await h.call('node.rename', { connectionId, path: '/t/a', to: '/t/new', ephemerals: 1 });
  expect(listPaths(h)).not.toContain('/t/new/e');
  expect(listPaths(h)).not.toContain('/t/a/e');
});

test('a rename changes and records nothing if the name is taken or a child is added meanwhile', async () => {
  const { h, connectionId } = await setUpTree();
  const before = listPaths(h);
  const { code } = await h.fail('node.rename', { connectionId, path: '/t/a', to: '/t/b' });
  expect(code).toBe('NodeExists');
  h.ensemble.before = (operation) => {
    if (operation === 'multi') h.ensemble.put('/t/a/1/late');
  };
  expect((await h.fail('node.rename', { connectionId, path: '/t/a', to: '/t/new' })).code).toBe('NotEmpty');
  expect(listPaths(h)).toEqual([...before, '/t/a/1/late'].sort());
  expect(
    (await h.call('history.list', { profileId: null, path: null, below: true, from: 0, count: 10 })).operations,
  ).toEqual([]);
});

test('the preview of a rename counts the ACLs whose digest hashes are hidden', async () => {
  const { h, connectionId } = await setUpTree();
  h.ensemble.put('/t/a/app', 's', [...readOnlyAcl, { perms: 31, id: { scheme: 'digest', id: 'app:hash' } }]);
  expect(await h.call('node.renamePreview', { connectionId, path: '/t/a' })).toMatchObject({ aclMasked: 1 });
  expect((await h.fail('node.rename', { connectionId, path: '/t/a', to: '/t/new' })).code).toBe('NotCopied');
});

test('a rename is rejected for an invalid target, an unreadable descendant or a subtree that is too large', async () => {
  const { h, connectionId } = await setUpTree();
  const getErrorCode = async (path: string, to: string): Promise<string> =>
    (await h.fail('node.rename', { connectionId, path, to })).code;
  expect(await getErrorCode('/t/a', '/t/b/a')).toBe('BadPath');
  expect(await getErrorCode('/t/a', '/t/a')).toBe('BadPath');
  expect(await getErrorCode('/zookeeper', '/x')).toBe('BadPath');
  h.ensemble.put('/t/a/secret', 's', inaccessibleAcl);
  expect(await getErrorCode('/t/a', '/t/new')).toBe('NotCopied');
  for (let i = 0; i < 600; i++) h.ensemble.put(`/t/wide/n${i}`);
  expect(await h.call('node.renamePreview', { connectionId, path: '/t/wide' })).toMatchObject({ isAtomic: false });
  expect(await getErrorCode('/t/wide', '/t/new')).toBe('TransactionTooLarge');
  for (const name of ['a', 'b']) h.ensemble.put(`/t/heavy/${name}`, new Uint8Array(200_000));
  expect(await getErrorCode('/t/heavy', '/t/new')).toBe('TransactionTooLarge');
});

test.each([
  ['CREATE', Perms.CREATE],
  ['DELETE', Perms.DELETE],
])('a rename needs a job if a parent grants no %s, but not if a leaf does', async (_name, permission) => {
  const { h, connectionId } = await setUpTree();
  const preview = () => h.call('node.renamePreview', { connectionId, path: '/t/a' });
  h.ensemble.put('/t/a/sealed', '', [{ perms: Perms.ALL & ~permission, id: { scheme: 'world', id: 'anyone' } }]);
  expect(await preview()).toMatchObject({ isAtomic: true });

  h.ensemble.put('/t/a/sealed/child');
  expect(await preview()).toMatchObject({ isAtomic: false });
});

test('a rename stays one transaction if the permissions on a parent are unknown', async () => {
  const h = createServiceHarness();
  const connectionId = await h.open();
  // A server before 3.7 does not report the session's identities.
  h.client.whoAmI = () => Promise.reject(new KeeperError(ErrorCode.Unimplemented));
  const { READ, ADMIN, ALL } = Perms;
  h.ensemble.put('/t/a', '', [
    { perms: READ | ADMIN, id: { scheme: 'world', id: 'anyone' } },
    { perms: ALL, id: { scheme: 'ip', id: '10.0.0.0/8' } },
  ]);
  h.ensemble.put('/t/a/child');
  expect(await h.call('node.renamePreview', { connectionId, path: '/t/a' })).toMatchObject({ isAtomic: true });
});
