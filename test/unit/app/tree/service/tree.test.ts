import { describe, expect, test } from 'vitest';
import { Perms, type Acl } from '#core/model/acl.ts';
import { flushAsyncWork } from '../../shared/service/fake-clock.ts';
import { encodeJuteStringVector } from '../../shared/service/fake-zookeeper.ts';
import { createServiceHarness } from '../../shared/service/service-harness.ts';

const onlyBob: Acl[] = [{ perms: Perms.ALL, id: { scheme: 'digest', id: 'bob:WGAwC+XYxdw8bJ5K6KcPh8oL58U=' } }];

describe('tree.children', () => {
  test('takes a stat and one listing, and returns the names in their wire encoding', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    for (let i = 0; i < 3; i++) h.ensemble.put(`/a/n${i}`);
    const listed = await h.call('tree.children', { connectionId, path: '/a', wideAbove: null });
    expect(listed).toMatchObject({
      kind: 'listed',
      count: 3,
      names: encodeJuteStringVector(['n0', 'n1', 'n2']),
      read: { server: 'zk1:2181' },
    });
    expect([...h.client.counts]).toEqual([
      ['exists', 1],
      ['getChildren2', 1],
    ]);
  });

  test('checks an unknown child count first, and does not list a znode with too many children', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    for (let i = 0; i < 4; i++) h.ensemble.put(`/a/n${i}`);
    const wide = await h.call('tree.children', {
      connectionId,
      path: '/a',
      wideAbove: 3,
      subscription: { id: 'children', readsAll: false },
    });
    expect(wide).toMatchObject({ kind: 'wide', count: 4 });
    expect([...h.client.counts]).toEqual([['exists', 1]]);
    expect(h.client.watches).toEqual([]);
    expect(await h.call('tree.children', { connectionId, path: '/a', wideAbove: 4 })).toMatchObject({
      kind: 'listed',
    });
    expect([...h.client.counts]).toEqual([
      ['exists', 1],
      ['getChildren2', 1],
    ]);
  });

  test('reuses the child count of a recent stat, and queries it again after it has expired', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.put('/a/b');
    await h.call('tree.stats', { connectionId, paths: ['/a'] });
    const before = h.client.count('exists');
    await h.call('tree.children', { connectionId, path: '/a', wideAbove: 10 });
    expect(h.client.count('exists')).toBe(before);
    await h.clock.advance(31_000);
    await h.call('tree.children', { connectionId, path: '/a', wideAbove: 10 });
    expect(h.client.count('exists')).toBe(before + 1);
  });

  test('fails for a missing or unreadable znode', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.put('/locked', 'x', onlyBob);
    const common = { connectionId, watch: false };
    expect(await h.fail('tree.children', { ...common, path: '/gone', wideAbove: 5 })).toMatchObject({
      code: 'NoNode',
      layer: 'node',
      path: '/gone',
    });
    expect(await h.fail('tree.children', { ...common, path: '/gone', wideAbove: null })).toMatchObject({
      code: 'NoNode',
    });
    expect(await h.fail('tree.children', { ...common, path: '/locked', wideAbove: null })).toMatchObject({
      kind: 'server',
      code: 'NoAuth',
      layer: 'permission',
      hint: 'hint.addAuth',
      path: '/locked',
      retrySafe: true,
    });
  });

  test('emits one event per outdated subscription, however often the znode was read', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.put('/a');
    for (let i = 0; i < 3; i++)
      await h.call('tree.children', {
        connectionId,
        path: '/a',
        wideAbove: null,
        subscription: { id: 'children', readsAll: false },
      });
    await h.call('node.read', { connectionId, path: '/a', subscription: { id: 'data', readsAll: false } });
    h.ensemble.put('/a/b');
    h.ensemble.put('/a/c');
    h.ensemble.remove('/a');
    expect(h.emitted('subscriptions.outdated')).toEqual([
      { id: 'children', cause: 'change' },
      { id: 'data', cause: 'change' },
    ]);
  });
});

describe('tree.stats', () => {
  test('returns one row per path in order, and an unreadable znode does not affect the others', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.put('/a/open', 'data');
    h.ensemble.put('/a/locked', 'data', onlyBob);
    h.ensemble.put('/a/mine', 'data', [{ perms: Perms.READ, id: { scheme: 'ip', id: '10.0.0.0/8' } }, ...onlyBob]);
    const rows = await h.call('tree.stats', {
      connectionId,
      paths: ['/a/open', '/a/gone', '/a/locked', '/a/mine', '/a'],
    });
    expect(rows.map(({ locked, error }) => [locked, error])).toEqual([
      [false, null],
      [null, 'NoNode'],
      [true, null],
      [true, null],
      [false, null],
    ]);
    expect(rows[0]?.stat?.dataLength).toBe(4);
    expect(rows[2]?.stat?.dataLength).toBe(4);
  });

  test('returns a locked row without a stat if the server requires READ for exists', async () => {
    const h = createServiceHarness();
    h.ensemble.existsNeedsRead = true;
    const connectionId = await h.open();
    h.ensemble.put('/locked', 'data', onlyBob);
    expect(await h.call('tree.stats', { connectionId, paths: ['/locked'] })).toEqual([
      { stat: null, locked: true, error: 'NoAuth' },
    ]);
  });

  test('takes two requests per row at first, then one until the ACL changes', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    const paths = Array.from({ length: 100 }, (_, index) => `/a/n${index}`);
    for (const path of paths) h.ensemble.put(path);
    await h.call('tree.stats', { connectionId, paths });
    expect([...h.client.counts]).toEqual([
      ['exists', 100],
      ['getACL', 100],
    ]);
    expect(h.client.maxInFlight).toBe(2 * paths.length);
    await h.call('tree.stats', { connectionId, paths });
    expect([...h.client.counts]).toEqual([
      ['exists', 200],
      ['getACL', 100],
    ]);
    const node = h.ensemble.node('/a/n7');
    h.ensemble.nodes.set('/a/n7', { ...node, acl: onlyBob, stat: { ...node.stat, aversion: 1 } });
    const rows = await h.call('tree.stats', { connectionId, paths });
    expect(rows[7]?.locked).toBe(true);
    expect(h.client.count('getACL')).toBe(101);
  });

  test('checks the ACL again for a znode that was recreated', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.put('/a', null, onlyBob);
    expect((await h.call('tree.stats', { connectionId, paths: ['/a'] }))[0]?.locked).toBe(true);
    h.ensemble.remove('/a');
    h.ensemble.put('/a');
    expect((await h.call('tree.stats', { connectionId, paths: ['/a'] }))[0]?.locked).toBe(false);
  });

  test('unlocks a row after new credentials are added', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.put('/a', null, onlyBob);
    expect((await h.call('tree.stats', { connectionId, paths: ['/a'] }))[0]?.locked).toBe(true);
    await h.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'bob', secret: 'bobsecret' });
    expect((await h.call('tree.stats', { connectionId, paths: ['/a'] }))[0]?.locked).toBe(false);
  });

  test('cancels its outstanding requests when it is cancelled', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    const paths = Array.from({ length: 500 }, (_, index) => `/a/n${index}`);
    for (const path of paths) h.ensemble.put(path);
    const replies = Promise.withResolvers<void>();
    h.ensemble.before = () => replies.promise;
    const answered: string[] = [];
    h.client.requests.on(({ path, err }) => void (err === 0 && path?.startsWith('/a/') && answered.push(path)));
    const outcome = h.dispatcher.call('stats', 'tree.stats', { connectionId, paths });
    await flushAsyncWork();
    h.dispatcher.cancel('stats');
    replies.resolve();
    expect(await outcome).toMatchObject({ ok: false, failure: { kind: 'cancelled' } });
    await flushAsyncWork();
    expect(answered).toEqual([]);
  });

  test('accepts at most 500 paths', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    const failure = await h.fail('tree.stats', { connectionId, paths: Array.from({ length: 501 }, () => '/a') });
    expect(failure).toMatchObject({ kind: 'usage', code: 'InvalidParams' });
    expect(failure.message).toContain('paths');
  });
});
