import { describe, expect, test } from 'vitest';
import { ErrorCode } from '#core/model/error-code.ts';
import { ConnectionLostError, KeeperError } from '#core/model/errors.ts';
import { WORLD_ANYONE_ID, Perms, type Acl } from '#core/model/acl.ts';
import { createServiceHarness, toUtf8Bytes } from '../../shared/service/service-harness.ts';

const readOnlyAcl: Acl[] = [{ perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } }];

describe('node.read and node.stat', () => {
  test('distinguishes null data from empty data', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.put('/null', null);
    h.ensemble.put('/empty', '');
    expect((await h.call('node.read', { connectionId, path: '/null' })).data).toBeNull();
    expect((await h.call('node.read', { connectionId, path: '/empty' })).data).toEqual(toUtf8Bytes(''));
  });

  test('returns a null stat for a missing znode', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    expect(await h.call('node.stat', { connectionId, path: '/gone' })).toBeNull();
    expect((await h.call('node.stat', { connectionId, path: '/' }))?.stat.version).toBe(0);
  });
});

describe('node.write', () => {
  test('writes if the version matches, and adds an entry to the feed', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.put('/a', 'one');
    const outcome = await h.call('node.write', { connectionId, path: '/a', data: toUtf8Bytes('two'), version: 0 });
    expect(outcome).toMatchObject({ kind: 'written', stat: { version: 1, dataLength: 3 } });
    const feed = await h.call('feed.history', { connectionId, afterSeq: 0 });
    expect(feed.at(-1)).toMatchObject({ kind: 'write', type: 'setData', path: '/a', server: 'zk1:2181' });
  });

  test('returns the current value on a conflict, and writes nothing', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.put('/a', 'one');
    h.ensemble.put('/a', 'theirs');
    const outcome = await h.call('node.write', { connectionId, path: '/a', data: toUtf8Bytes('mine'), version: 0 });
    expect(outcome).toMatchObject({ kind: 'conflict', current: { data: toUtf8Bytes('theirs'), stat: { version: 1 } } });
    expect(h.ensemble.node('/a').stat.version).toBe(1);
    const feed = await h.call('feed.history', { connectionId, afterSeq: 0 });
    expect(feed.some(({ kind }) => kind === 'write')).toBe(false);
  });

  test('reports a conflict for a recreated znode even if its version is the same', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.put('/a', 'one');
    const shown = (await h.call('node.read', { connectionId, path: '/a' })).stat;
    h.ensemble.remove('/a');
    h.ensemble.put('/a', 'theirs');
    const write = { connectionId, path: '/a', data: toUtf8Bytes('mine'), version: 0 };
    expect(await h.call('node.write', { ...write, shown })).toMatchObject({
      kind: 'conflict',
      current: { data: toUtf8Bytes('theirs') },
    });
    const acl = { connectionId, path: '/a', acl: [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }], aversion: 0 };
    expect(await h.call('acl.write', { ...acl, shown })).toMatchObject({ kind: 'conflict', current: { path: '/a' } });
    expect(h.ensemble.node('/a').stat).toMatchObject({ version: 0, aversion: 0 });
    const currentStat = h.ensemble.node('/a').stat;
    expect(await h.call('node.write', { ...write, shown: currentStat })).toMatchObject({ kind: 'written' });
  });

  test('returns "gone" if the znode is deleted before the write or during a conflict', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    const write = { connectionId, path: '/a', data: null, version: 0 };
    expect(await h.call('node.write', write)).toEqual({ kind: 'gone' });
    h.ensemble.put('/a');
    h.ensemble.put('/a');
    h.ensemble.before = (operation) => {
      if (operation === 'getData') h.ensemble.remove('/a');
    };
    expect(await h.call('node.write', write)).toEqual({ kind: 'gone' });
  });

  test('reports a conflict for a znode that another ensemble created with the same zxid', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.put('/a', 'theirs');
    const shown = { ...h.ensemble.node('/a').stat, ctime: 1n };
    const write = { connectionId, path: '/a', data: null, version: 0, shown };
    expect(await h.call('node.write', write)).toMatchObject({ kind: 'conflict' });
  });

  test.each([
    ['succeeds', null, 1],
    ['loses its reply and cannot be checked', new ConnectionLostError('the connection was lost', true), 1],
    ['is never sent', new ConnectionLostError('the connection was lost', false), 0],
    ['is rejected', new KeeperError(ErrorCode.NoAuth, '/a'), 0],
  ])('stays in the undo history only if it may have been applied: it %s', async (_title, error, total) => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.put('/a', 'one');
    h.ensemble.before = (operation) => {
      if ((operation === 'setData' || operation === 'sync') && error !== null) throw error;
    };
    await h.dispatcher.call('w', 'node.write', { connectionId, path: '/a', data: toUtf8Bytes('two'), version: 0 });
    const query = { profileId: null, path: '/a', below: false, from: 0, count: 10 };
    expect(await h.call('history.list', query)).toMatchObject({ total });
  });

  test('rejects the version -1', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    const failure = await h.fail('node.write', { connectionId, path: '/', data: null, version: -1 });
    expect(failure).toMatchObject({ code: 'InvalidParams' });
    expect(failure.message).toMatch(/^version: /);
  });

  test('reports that nothing was written if the connection is lost while the old data is read', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.before = () => {
      throw new ConnectionLostError('the connection was lost', true);
    };
    const failure = await h.fail('node.write', { connectionId, path: '/', data: null, version: 0 });
    expect(failure).toMatchObject({ code: 'ConnectionLoss', retrySafe: true, hint: 'hint.retry' });
  });

  test('reports an unknown outcome when the connection is lost', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.before = (operation) => {
      if (operation === 'setData' || operation === 'sync')
        throw new ConnectionLostError('the connection was lost', true);
    };
    expect(await h.fail('node.write', { connectionId, path: '/', data: null, version: 0 })).toMatchObject({
      kind: 'transient',
      code: 'ConnectionLoss',
      retrySafe: false,
      hint: 'hint.lookThenRetry',
      path: '/',
    });
  });
});

describe('node.create', () => {
  const defaults = { data: null, acl: null, ttlMs: null, parents: false };

  test('creates persistent, sequential, ephemeral and container znodes', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    const create = async (path: string, kind: 'persistent' | 'ephemeral' | 'persistentSequential' | 'container') =>
      h.call('node.create', { connectionId, path, kind, ...defaults });
    expect(await create('/p', 'persistent')).toMatchObject({ path: '/p', createdParents: [] });
    expect((await create('/p/s-', 'persistentSequential')).path).toBe('/p/s-0000000000');
    expect((await create('/p/', 'persistentSequential')).path).toBe('/p/0000000001');
    expect((await create('/e', 'ephemeral')).stat.ephemeralOwner).toBe(h.client.sessionId);
    expect((await create('/c', 'container')).path).toBe('/c');
  });

  test('creates missing parents only on request, topmost first, and lists them', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.ensemble.put('/a');
    const create = { connectionId, path: '/a/b/c/d', kind: 'persistent', ...defaults } as const;
    expect(await h.fail('node.create', create)).toMatchObject({ code: 'NoNode' });
    expect((await h.call('node.create', { ...create, parents: true })).createdParents).toEqual(['/a/b', '/a/b/c']);
    const feed = await h.call('feed.history', { connectionId, afterSeq: 0 });
    expect(feed.filter(({ kind }) => kind === 'write').map(({ path }) => path)).toEqual(['/a/b', '/a/b/c', '/a/b/c/d']);
  });

  test('missing parents get the ACL of an open ancestor if the session has no login', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    await h.call('node.create', {
      connectionId,
      path: '/a/b',
      kind: 'persistent',
      ...defaults,
      acl: [{ perms: Perms.READ, id: WORLD_ANYONE_ID }],
      parents: true,
    });
    expect(['/a', '/a/b'].map((path) => h.ensemble.node(path).acl[0]?.perms)).toEqual([Perms.ALL, Perms.READ]);
  });

  test('below a znode whose ACL is unreadable, nothing is inherited but an explicit ACL works', async () => {
    const h = createServiceHarness();
    h.ensemble.existsNeedsRead = true;
    const connectionId = await h.open();
    h.ensemble.put('/drop', null, [{ perms: Perms.CREATE, id: WORLD_ANYONE_ID }]);
    const create = { connectionId, path: '/drop/b', kind: 'persistent', ...defaults, parents: true } as const;
    const acl = [{ perms: Perms.ALL, id: WORLD_ANYONE_ID }];
    expect(await h.fail('node.create', create)).toMatchObject({ code: 'MaskedAcl', hint: 'hint.chooseAcl' });
    expect(await h.fail('node.create', { ...create, path: '/drop/b/c', acl })).toMatchObject({ code: 'MaskedAcl' });
    expect((await h.call('node.create', { ...create, acl })).path).toBe('/drop/b');
  });

  test('rejects an invalid path, a missing TTL, an existing znode and a missing permission', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    const create = { connectionId, path: '/', kind: 'persistent', ...defaults } as const;
    expect(await h.fail('node.create', create)).toMatchObject({ code: 'BadPath', hint: 'hint.checkPath' });
    expect(await h.fail('node.create', { ...create, path: '/t', kind: 'ttl' })).toMatchObject({ code: 'BadTtl' });
    h.ensemble.put('/x');
    expect(await h.fail('node.create', { ...create, path: '/x' })).toMatchObject({
      code: 'NodeExists',
      hint: 'hint.chooseOtherName',
    });
    h.ensemble.put('/sealed', null, readOnlyAcl);
    expect(await h.fail('node.create', { ...create, path: '/sealed/x' })).toMatchObject({ code: 'NoAuth' });
  });
});
