/** Tests renames, small moves and deletions that another client, a cancellation or a failure interrupts. */

import { describe, expect, test } from 'vitest';
import { toImageWithKnownAcl } from '#app/history/service/read-before-image.ts';
import { OPEN_ACL, Perms } from '#core/model/acl.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import { createServiceHarness } from '../../shared/service/service-harness.ts';

async function setUp() {
  const h = createServiceHarness();
  const connectionId = await h.open();
  for (const path of ['/t/a', '/t/a/x']) h.ensemble.put(path, 'old');
  const mappings = [{ from: '/t/a', to: '/t/b' }];
  const transfer = { connectionId, sourceConnectionId: connectionId, mappings, isDragged: false, confirmedNodes: 2 };
  return {
    h,
    transfer,
    rename: () => h.call('node.rename', { connectionId, path: '/t/a', to: '/t/b' }),
    move: () => h.call('node.transfer', { ...transfer, kind: 'move' }),
    list: () => [...h.ensemble.nodes.keys()].filter((path) => path.startsWith('/t/')).sort(),
    /** Previews the deletion of /t/a, and returns the function that runs it. */
    async previewDeletion() {
      const target = { connectionId, path: '/t/a' };
      const { token } = await h.call('node.deletePreview', { ...target, limit: 1_000, jobId: 'preview' });
      return () => h.dispatcher.call('call', 'node.delete', { ...target, token, jobId: 'delete' });
    },
  };
}

describe.each(['rename', 'move'] as const)('a %s', (kind) => {
  test('does not lose a value that is written just after it was read', async () => {
    const { h, list, [kind]: run } = await setUp();
    const getData = h.client.getData.bind(h.client);
    h.client.getData = async (path, options) => {
      const result = await getData(path, options);
      if (path === '/t/a/x' && result.stat.version === 0) h.ensemble.put(path, 'newer');
      return result;
    };
    await expect(run()).rejects.toThrow('/t/a/x');
    expect(list()).toEqual(['/t/a', '/t/a/x']);
  });

  test('writes nothing and reports the cause if the undo journal cannot be written', async () => {
    const { h, list, [kind]: run } = await setUp();
    h.transfer.history.failFrom = 0;
    await expect(run()).rejects.toThrow('FileFailed');
    expect(list()).toEqual(['/t/a', '/t/a/x']);
  });
});

test.each(['becomes unreadable', 'is deleted'])(
  'a rename is refused if a descendant %s after the scan',
  async (what) => {
    const { h, rename } = await setUp();
    h.ensemble.before = (operation, path) => {
      if (operation !== 'getData' || path !== '/t/a/x') return;
      if (what === 'is deleted') h.ensemble.remove(path);
      else h.ensemble.node(path).acl = [{ perms: Perms.ALL & ~Perms.READ, id: { scheme: 'world', id: 'anyone' } }];
    };
    await expect(rename()).rejects.toThrow('NotCopied');
    expect(h.client.count('multi')).toBe(0);
  },
);

test('a move that is cancelled during a read does not say that it may have been applied', async () => {
  const { h, transfer } = await setUp();
  h.ensemble.before = (operation) => void (operation === 'getData' && h.dispatcher.cancel('call'));
  expect(await h.dispatcher.call('call', 'node.transfer', { ...transfer, kind: 'move' })).toMatchObject({
    failure: { kind: 'cancelled', retrySafe: true },
  });
});

test('a deletion that is cancelled during a read reports no failure', async () => {
  const { h, previewDeletion } = await setUp();
  const remove = await previewDeletion();
  h.ensemble.before = (operation) => void (operation === 'getData' && h.dispatcher.cancel('call'));
  expect(await remove()).toMatchObject({ value: { deleted: 0, cancelled: true, stopped: null } });
});

test('a deletion is complete if one znode was already gone and the lost delete of the other was applied', async () => {
  const { h, previewDeletion } = await setUp();
  const remove = await previewDeletion();
  h.ensemble.remove('/t/a/x');
  h.ensemble.before = (operation) => {
    if (operation !== 'delete') return;
    h.ensemble.remove('/t/a');
    throw new ConnectionLostError('the connection was lost', true);
  };
  expect(await remove()).toMatchObject({ value: { deleted: 1, alreadyGone: 1, stopped: null } });
});

test('a deletion does not read all its large values before it saves the first ones', async () => {
  const { h, previewDeletion } = await setUp();
  const value = new Uint8Array(1_000_000);
  for (let index = 0; index < 40; index++) h.ensemble.put(`/t/a/${index}`, value);
  const remove = await previewDeletion();
  let reads = 0;
  h.ensemble.before = (operation) => {
    if (operation === 'getData') reads++;
  };
  h.transfer.history.failFrom = 0;
  expect(await remove()).toMatchObject({ value: { deleted: 0, stopped: { code: 'FileFailed' } } });
  expect(reads).toBeLessThan(25);
});

test.each([{ czxid: 1n }, { aversion: 1 }])(
  'a known ACL is not recorded for a znode with another stat (%#)',
  async (change) => {
    const { data, stat } = (await setUp()).h.ensemble.node('/t/a');
    const known = { ...stat, path: '/t/a', acl: OPEN_ACL, aclMasked: false };
    expect(toImageWithKnownAcl(known, 'delete', { data, stat })).toMatchObject({ acl: OPEN_ACL });
    expect(toImageWithKnownAcl(known, 'delete', { data, stat: { ...stat, ...change } })).toBeNull();
  },
);
