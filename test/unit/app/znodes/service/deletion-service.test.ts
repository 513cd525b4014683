// @module-tag slow

import { describe, expect, test } from 'vitest';
import { OPEN_ACL, Perms, type Acl } from '#core/model/acl.ts';
import { deriveCapabilities } from '#core/model/capabilities.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import { MAX_FAKE_BULK_REQUESTS } from '#test/support/fake-scheduler.ts';
import { createServiceHarness, type ServiceHarness } from '../../shared/service/service-harness.ts';

const inaccessibleAcl: Acl[] = [{ perms: Perms.ALL, id: { scheme: 'digest', id: 'bob:x' } }];

async function setUpSubtree(h: ServiceHarness): Promise<string> {
  const connectionId = await h.open();
  for (const path of ['/t/a/1', '/t/a/2', '/t/b/1', '/t/c']) h.ensemble.put(path, path);
  return connectionId;
}

const preview = (h: ServiceHarness, connectionId: string, path = '/t', limit = 1_000) =>
  h.call('node.deletePreview', { connectionId, path, limit, jobId: 'look' });
const previewUnsaved = (h: ServiceHarness, connectionId: string) =>
  h.call('node.deletePreview', { connectionId, path: '/t', limit: 1_000, jobId: 'look', noArchive: true });
const run = (h: ServiceHarness, connectionId: string, token: string, path = '/t') =>
  h.call('node.delete', { connectionId, path, token, jobId: 'delete' });
const remainingPaths = (h: ServiceHarness): string[] =>
  [...h.ensemble.nodes.keys()].filter((path) => path.startsWith('/t')).sort();

/** Returns the entries of the latest operation in the undo journal. */
async function listJournaled(h: ServiceHarness) {
  const query = { profileId: null, path: null, below: false, from: 0, count: 1 };
  const operationId = (await h.call('history.list', query)).operations[0]?.operationId;
  if (operationId === undefined) return [];
  const pages = await Promise.all([0, 500].map((from) => h.call('history.entries', { operationId, from, count: 500 })));
  return pages.flatMap(({ entries }) => entries);
}

describe('the delete preview', () => {
  test('counts znodes, bytes and ephemerals without listing the leaves or reading data', async () => {
    const h = createServiceHarness();
    const connectionId = await setUpSubtree(h);
    await h.call('node.create', {
      connectionId,
      path: '/t/e',
      kind: 'ephemeral',
      data: null,
      acl: null,
      ttlMs: null,
      parents: false,
    });
    const before = { lists: h.client.count('getChildren2'), acls: h.client.count('getACL') };
    const result = await preview(h, connectionId);
    expect(result).toMatchObject({ path: '/t', nodes: 8, bytes: 22, ephemerals: 1, unreadable: [], truncated: false });
    expect(result.sample.map(({ path }) => path)[0]).toBe('/t');
    expect(result.token).not.toBe('');
    expect(h.client.count('getChildren2') - before.lists).toBe(3);
    expect(h.client.count('getACL') - before.acls).toBe(8);
    expect(h.client.count('getData')).toBe(0);
    expect(h.emitted('node.progress').at(-1)).toEqual({ jobId: 'look', done: 8, total: 8 });
  });

  test('returns no token if the subtree exceeds the limit', async () => {
    const h = createServiceHarness();
    const connectionId = await setUpSubtree(h);
    const result = await preview(h, connectionId, '/t', 5);
    expect(result).toMatchObject({ truncated: true, token: '' });
    expect((await h.fail('node.delete', { connectionId, path: '/t', token: '', jobId: 'x' })).code).toBe(
      'PreviewUnknown',
    );
  });

  test('limits the number of requests in flight', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    for (let i = 0; i < 300; i++) h.ensemble.put(`/t/n${i}`);
    await preview(h, connectionId);
    expect(h.client.maxInFlight).toBe(MAX_FAKE_BULK_REQUESTS);
  });

  test('reports znodes whose children cannot be listed', async () => {
    const h = createServiceHarness();
    const connectionId = await setUpSubtree(h);
    h.ensemble.put('/t/locked', 'x', inaccessibleAcl);
    expect(await previewUnsaved(h, connectionId)).toMatchObject({
      nodes: 8,
      unreadable: ['/t/locked'],
      undeletable: 0,
      unseen: 0,
    });
    // The children of an unreadable znode cannot be listed, so that znode and its ancestors will not be deleted.
    h.ensemble.put('/t/locked/below');
    expect(await previewUnsaved(h, connectionId)).toMatchObject({
      nodes: 6,
      unreadable: ['/t/locked'],
      undeletable: 2,
      unseen: 0,
    });
    h.ensemble.existsNeedsRead = true;
    expect(await previewUnsaved(h, connectionId)).toMatchObject({
      nodes: 8,
      unreadable: ['/t/locked'],
      undeletable: 0,
      unseen: 1,
    });
  });

  test('reports a leaf as unreadable if the session may read only its ACL', async () => {
    const h = createServiceHarness();
    const connectionId = await setUpSubtree(h);
    h.ensemble.put('/t/a/admin', 'x', [{ perms: Perms.ADMIN, id: { scheme: 'world', id: 'anyone' } }]);
    expect(await preview(h, connectionId)).toMatchObject({ unreadable: ['/t/a/admin'], unsavable: 1 });
  });

  test("can be cancelled, and rejects ZooKeeper's system znodes", async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    for (let i = 0; i < 300; i++) h.ensemble.put(`/t/n${i}`);
    h.ensemble.before = async (_operation, path) => void (path === '/t/n0' && h.dispatcher.cancel('p'));
    const outcome = h.dispatcher.call('p', 'node.deletePreview', {
      connectionId,
      path: '/t',
      limit: 1_000,
      jobId: 'look',
    });
    expect(await outcome).toMatchObject({ ok: false, failure: { kind: 'cancelled' } });
    for (const path of ['/', '/zookeeper', '/zookeeper/config']) {
      expect((await h.fail('node.deletePreview', { connectionId, path, limit: 10, jobId: 'x' })).code).toBe('BadPath');
    }
  });
});

describe('a deletion', () => {
  test('removes the subtree children first, and adds one entry to the feed', async () => {
    const h = createServiceHarness();
    const connectionId = await setUpSubtree(h);
    const { token } = await preview(h, connectionId);
    expect(await run(h, connectionId, token)).toEqual({
      deleted: 7,
      left: [],
      leftCount: 0,
      cancelled: false,
      untouched: 0,
      stopped: null,
    });
    expect(remainingPaths(h)).toEqual([]);
    const feed = await h.call('feed.history', { connectionId, afterSeq: 0 });
    expect(feed.filter(({ kind }) => kind === 'write')).toMatchObject([{ type: 'delete', path: '/t' }]);
    expect(h.emitted('node.progress').at(-1)).toEqual({ jobId: 'delete', done: 7, total: 7 });
  });

  test('removes the selected children recursively as one operation, and keeps their parent', async () => {
    const h = createServiceHarness();
    const connectionId = await setUpSubtree(h);
    const result = await h.call('node.deletePreview', {
      connectionId,
      path: '/t',
      only: ['a', 'a/1', 'c'],
      limit: 1_000,
      jobId: 'look',
    });
    expect(result).toMatchObject({ path: '/t', nodes: 4, undeletable: 0 });
    expect(await run(h, connectionId, result.token)).toMatchObject({ deleted: 4, left: [] });
    expect(remainingPaths(h)).toEqual(['/t', '/t/b', '/t/b/1']);
    const { operations } = await h.call('history.list', {
      profileId: null,
      path: '/t/c',
      below: false,
      from: 0,
      count: 10,
    });
    expect(operations).toMatchObject([{ kind: 'delete', path: '/t', below: true, nodes: 4 }]);
  });

  test("rejects invalid relative paths and ZooKeeper's system znodes", async () => {
    const h = createServiceHarness();
    const connectionId = await setUpSubtree(h);
    for (const [path, name] of [
      ['/t', '/a'],
      ['/t', ''],
      ['/t', '..'],
      ['/', 'zookeeper'],
      ['/zookeeper', 'quota'],
    ] as const) {
      const { code } = await h.fail('node.deletePreview', {
        connectionId,
        path,
        only: [name],
        limit: 1_000,
        jobId: 'look',
      });
      expect(code, `${path} ${name}`).toBe('BadPath');
    }
  });

  test('accepts a token only once, only for its path, and only for ten minutes', async () => {
    const h = createServiceHarness();
    const connectionId = await setUpSubtree(h);
    const { token } = await preview(h, connectionId);
    const wrongPathFailure = await h.fail('node.delete', { connectionId, path: '/t/a', token, jobId: 'x' });
    expect(wrongPathFailure).toMatchObject({ code: 'PreviewUnknown', hint: 'hint.newPreview' });
    await h.clock.advance(10 * 60_000 + 1);
    expect((await h.fail('node.delete', { connectionId, path: '/t', token, jobId: 'x' })).code).toBe('PreviewUnknown');
    const second = await preview(h, connectionId);
    await run(h, connectionId, second.token);
    expect((await h.fail('node.delete', { connectionId, path: '/t', token: second.token, jobId: 'x' })).code).toBe(
      'PreviewUnknown',
    );
  });

  test('skips znodes that changed or were created after the preview, and their ancestors', async () => {
    const h = createServiceHarness();
    const connectionId = await setUpSubtree(h);
    const { token } = await preview(h, connectionId);
    h.ensemble.put('/t/a/1', 'changed');
    h.ensemble.put('/t/c/new', 'new');
    h.ensemble.remove('/t/b/1');
    h.ensemble.remove('/t/a/2');
    h.ensemble.put('/t/a/2', 'recreated');
    const outcome = await run(h, connectionId, token);
    const reasons = new Map(outcome.left.map(({ path, failure }) => [path, failure.code]));
    expect(reasons.get('/t/a/1')).toBe('BadVersion');
    expect(reasons.get('/t/a/2')).toBe('BadVersion');
    expect(reasons.get('/t/c')).toBe('NotEmpty');
    expect(reasons.get('/t/a')).toBe('NotEmpty');
    expect(reasons.get('/t')).toBe('NotEmpty');
    expect(remainingPaths(h)).toEqual(['/t', '/t/a', '/t/a/1', '/t/a/2', '/t/c', '/t/c/new']);
    expect(outcome.deleted).toBe(1);
    expect(outcome.leftCount).toBe(5);
  });

  test.each([false, true])(
    'without an undo removes an unreadable znode unless it has children (exists needs READ: %s)',
    async (existsNeedsRead) => {
      const h = createServiceHarness();
      h.ensemble.existsNeedsRead = existsNeedsRead;
      const connectionId = await setUpSubtree(h);
      h.ensemble.put('/t/b/locked', 'x', inaccessibleAcl);
      h.ensemble.put('/t/a/full', 'x', inaccessibleAcl);
      h.ensemble.put('/t/a/full/below');
      const { token } = await previewUnsaved(h, connectionId);
      const outcome = await run(h, connectionId, token);
      expect(remainingPaths(h)).toEqual(['/t', '/t/a', '/t/a/full', '/t/a/full/below']);
      expect(outcome.left.map(({ path, failure }) => `${path} ${failure.code}`).sort()).toEqual([
        '/t NotEmpty',
        '/t/a NotEmpty',
        '/t/a/full NotEmpty',
      ]);
    },
  );

  test('skips an unreadable znode that was recreated, and a znode whose ACL was set once more', async () => {
    const h = createServiceHarness();
    const connectionId = await setUpSubtree(h);
    h.ensemble.put('/t/locked', 'x', inaccessibleAcl);
    await h.client.setACL('/t/c', OPEN_ACL, -1);
    const { token } = await previewUnsaved(h, connectionId);
    h.ensemble.remove('/t/locked');
    h.ensemble.put('/t/locked', 'theirs', inaccessibleAcl);
    await h.client.setACL('/t/c', OPEN_ACL, -1);
    await run(h, connectionId, token);
    expect(remainingPaths(h)).toEqual(['/t', '/t/c', '/t/locked']);
  });

  test('without an undo reads no value and records nothing', async () => {
    const h = createServiceHarness();
    const connectionId = await setUpSubtree(h);
    h.ensemble.put('/t/large', 'x'.repeat(900_000));
    const { token, largeValueBytes } = await previewUnsaved(h, connectionId);

    expect(await run(h, connectionId, token)).toMatchObject({ deleted: 8, left: [] });
    expect([largeValueBytes, h.client.count('getData'), await listJournaled(h)]).toEqual([900_000, 0, []]);
  });

  test('deletes nothing and reports the cause if the undo journal cannot be written', async () => {
    const h = createServiceHarness();
    const connectionId = await setUpSubtree(h);
    const { token } = await preview(h, connectionId);
    h.transfer.history.failFrom = 0;
    const stopped = { code: 'FileFailed' };
    expect(await run(h, connectionId, token)).toMatchObject({ deleted: 0, untouched: 7, stopped });
    expect(remainingPaths(h)).toHaveLength(7);
  });

  test('keeps a znode for undo if its reply is lost and no server can be synced', async () => {
    const h = createServiceHarness();
    const connectionId = await setUpSubtree(h);
    const { token } = await preview(h, connectionId, '/t/c');
    h.ensemble.before = (operation) => {
      if (operation === 'delete' || operation === 'sync')
        throw new ConnectionLostError('the connection was lost', true);
    };
    expect(await run(h, connectionId, token, '/t/c')).toMatchObject({ deleted: 0, left: [], unconfirmed: ['/t/c'] });
    expect(await listJournaled(h)).toMatchObject([{ path: '/t/c' }]);
  });

  test('reports its progress when it is cancelled', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    for (let i = 0; i < 200; i++) h.ensemble.put(`/t/n${i}`);
    const { token } = await preview(h, connectionId);
    let deletes = 0;
    h.ensemble.before = (operation) => {
      if (operation === 'delete' && ++deletes === 50) h.dispatcher.cancel('d');
    };
    const outcome = await h.dispatcher.call('d', 'node.delete', { connectionId, path: '/t', token, jobId: 'x' });
    expect(outcome).toMatchObject({ ok: true, value: { cancelled: true } });
    const { deleted, untouched } = (outcome as { value: { deleted: number; untouched: number } }).value;
    expect(deleted + untouched).toBe(201);
    expect(remainingPaths(h).length).toBe(untouched);
    expect(h.client.maxInFlight).toBeLessThanOrEqual(MAX_FAKE_BULK_REQUESTS);
  });

  test('stops when the connection is lost, and determines the outcome of the requests in flight', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    for (let i = 0; i < 200; i++) h.ensemble.put(`/t/n${i}`);
    const { token } = await preview(h, connectionId);
    let deletes = 0;
    h.ensemble.before = (operation, path) => {
      if (operation !== 'delete' || ++deletes <= 64) return;
      // Every second delete is applied on the server before the connection is lost.
      if (deletes % 2 === 0) h.ensemble.remove(path as string);
      throw new ConnectionLostError('the connection was lost', true);
    };
    const outcome = await run(h, connectionId, token);
    expect(outcome.stopped).toMatchObject({ code: 'ConnectionLoss' });
    expect(outcome.left.every(({ failure }) => failure.code === 'ConnectionLoss' && !failure.retrySafe)).toBe(true);
    expect(outcome.left.length).toBeGreaterThan(0);
    expect(201 - outcome.deleted).toBe(remainingPaths(h).length);
    expect(outcome.deleted + outcome.left.length + (outcome.untouched ?? 0)).toBe(201);
  });
});

describe('a large deletion', () => {
  /** Previews 600 znodes, which take three batches. The first two are in flight together. */
  async function previewLargeSubtree(acl = OPEN_ACL) {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.client.capabilities = deriveCapabilities({ product: 'zookeeper', version: '3.9.3' });
    for (let i = 0; i < 597; i++) h.ensemble.put(`/t/${i % 2}/n${i}`, `value ${i}`, acl);
    h.ensemble.remove('/t/0/n0');
    h.ensemble.add('/t/0/ephemeral', null, OPEN_ACL, 7n);
    const { token } = await preview(h, connectionId);
    const countJournaled = async () => (await listJournaled(h)).length;
    const start = () => h.dispatcher.call('d', 'node.delete', { connectionId, path: '/t', token, jobId: 'x' });
    return { h, countJournaled, start, remove: () => run(h, connectionId, token) };
  }

  test('skips and reports the znodes whose ACL is masked', async () => {
    const masked = [
      { perms: 31, id: { scheme: 'digest', id: 'app:x' } },
      { perms: 15, id: { scheme: 'world', id: 'anyone' } },
    ];
    const { h, remove } = await previewLargeSubtree(masked);

    const { left } = await remove();

    expect(left.filter(({ failure }) => failure.code === 'NotUndoable')).toHaveLength(596);
    // Without a reason, the window would show the text for a value that was not saved.
    expect(left[0]?.failure.reason?.key).toBe('reason.unsavable');
    expect((await listJournaled(h)).filter(({ obstacle }) => obstacle === 'aclMasked')).toEqual([]);
  });

  test('takes one read and one write per batch, and saves every znode for undo', async () => {
    const { h, countJournaled, remove } = await previewLargeSubtree();
    const requests: string[] = [];
    h.ensemble.before = (operation) => void requests.push(operation);
    expect(await remove()).toMatchObject({ deleted: 600, left: [], untouched: 0 });
    expect(requests.sort()).toEqual(['multi', 'multi', 'multi', 'multiRead', 'multiRead', 'multiRead']);
    expect(await countJournaled()).toBe(600);
    expect((await listJournaled(h)).filter(({ obstacle }) => obstacle !== undefined)).toMatchObject([
      { path: '/t/0/ephemeral', obstacle: 'ephemeral' },
    ]);
  });

  test('skips a znode that is recreated, gets another ACL, or changes between its read and its batch', async () => {
    const { h, countJournaled, remove } = await previewLargeSubtree();
    h.ensemble.remove('/t/0/n2');
    h.ensemble.put('/t/0/n2', 'recreated');
    await h.client.setACL('/t/0/n4', [{ perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } }], -1);
    h.ensemble.before = (operation) => {
      if (operation !== 'multi') return;
      h.ensemble.before = () => undefined;
      h.ensemble.put('/t/1/n595', 'changed');
    };
    expect(await remove()).toMatchObject({ deleted: 594, leftCount: 6 });
    expect(remainingPaths(h)).toEqual(['/t', '/t/0', '/t/0/n2', '/t/0/n4', '/t/1', '/t/1/n595']);
    expect(await countJournaled()).toBe(594);
  });

  test.each([false, true])('stops after a lost reply, and counts each batch once (applied: %s)', async (applied) => {
    const { h, countJournaled, remove } = await previewLargeSubtree();
    const multi = h.client.multi;
    h.client.multi = async (ops) => {
      if (applied) await multi(ops);
      throw new ConnectionLostError('the connection was lost', true);
    };
    const deleted = applied ? 512 : 0;
    // Without the wait for the server, the first batch fails before the second is sent.
    const rest = applied ? { leftCount: 0, untouched: 88 } : { leftCount: 256, untouched: 344 };
    expect(await remove()).toMatchObject({ deleted, ...rest, stopped: { code: 'ConnectionLoss' } });
    expect(remainingPaths(h)).toHaveLength(600 - deleted);
    expect(await countJournaled()).toBe(deleted);
  });

  test('keeps a lost batch for undo if one of its paths was recreated with an unreadable ACL', async () => {
    const { h, countJournaled, remove } = await previewLargeSubtree();
    const multi = h.client.multi;
    h.ensemble.existsNeedsRead = true;
    h.client.multi = async (ops) => {
      await multi(ops);
      h.ensemble.put('/t/1/n595', 'recreated', inaccessibleAcl);
      throw new ConnectionLostError('the connection was lost', true);
    };
    const { unconfirmed, deleted } = await remove();
    expect([unconfirmed?.length, deleted]).toEqual([256, 256]);
    expect(await countJournaled()).toBe(512);
  });

  test('finishes only the batches in flight when it is cancelled', async () => {
    const { h, countJournaled, start } = await previewLargeSubtree();
    h.ensemble.before = (operation) => void (operation === 'multi' && h.dispatcher.cancel('d'));
    expect(await start()).toMatchObject({ value: { cancelled: true, deleted: 512, untouched: 88 } });
    expect(remainingPaths(h)).toHaveLength(88);
    expect(await countJournaled()).toBe(512);
  });
});
