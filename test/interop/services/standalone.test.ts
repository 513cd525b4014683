/** Tests the app's services on one real Apache ZooKeeper server. kazoo makes the concurrent changes. */

import { createServer, type AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import type { ProfileDraft } from '#app/connections/contract/connections.ts';
import { WORLD_ANYONE_ID, OPEN_ACL, Perms } from '#core/model/acl.ts';
import { parseSampleTree, writeSampleTree } from '#features/local-ensemble/service/sample-tree.ts';
import { installedApacheHasChange } from '../../support/apache-releases.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startFaultProxy } from '../../support/fault-proxy.ts';
import { pickFreePort } from '../../support/ports.ts';
import { startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import { toUtf8Bytes } from '../../unit/app/shared/service/service-harness.ts';
import { createProfileDraft, startInteropApp, pollUntilValueAvailable, type InteropTestApp } from './app.ts';

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'services on Apache standalone', () => {
  let apache: ServerGroupHandle;
  let other: KazooClient;
  let app: InteropTestApp;
  const countSessions = async (): Promise<number> => {
    const dump = await apache.servers[0]!.fourLetterWord('dump');
    return Number(/Session Sets \(\d+\)\/\((\d+)\)/.exec(dump)?.[1]);
  };

  beforeAll(async () => {
    apache = await startApacheStandalone({
      jvm: ['-Dzookeeper.extendedTypesEnabled=true'],
      config: { forceSync: 'no' },
    });
    other = await startKazoo(apache.connectString);
    app = startInteropApp();
  });
  afterAll(async () => {
    await app?.close();
    await other?.[Symbol.asyncDispose]();
    await apache?.stopAll();
  });

  test('a write checks the displayed version, and reports a conflict or a deleted znode', async () => {
    const connectionId = await app.open(apache.connectString);
    await other.create('/edit', 'one');
    const shown = await app.call('node.read', {
      connectionId,
      path: '/edit',
      subscription: { id: 'data', readsAll: false },
    });
    expect(shown.data).toEqual(toUtf8Bytes('one'));
    await other.set('/edit', 'theirs');
    await pollUntilValueAvailable('stale', () =>
      app.getEvents('subscriptions.outdated').find(({ id, cause }) => id === 'data' && cause === 'change'),
    );
    const write = { connectionId, path: '/edit', data: toUtf8Bytes('mine'), version: shown.stat.version };
    const conflict = await app.call('node.write', write);
    expect(conflict).toMatchObject({
      kind: 'conflict',
      current: { data: toUtf8Bytes('theirs'), stat: { version: 1 } },
    });
    expect(await app.call('node.write', { ...write, version: 1 })).toMatchObject({
      kind: 'written',
      stat: { version: 2 },
    });
    expect((await other.get('/edit')).data.toString()).toBe('mine');
    await other.delete('/edit');
    expect(await app.call('node.write', { ...write, version: 2 })).toEqual({ kind: 'gone' });
    await app.call('connections.close', { connectionId });
  });

  test('creates all seven kinds of znodes, with missing parents', async () => {
    const connectionId = await app.open(apache.connectString);
    const create = (
      path: string,
      kind:
        | 'persistent'
        | 'ephemeral'
        | 'persistentSequential'
        | 'ephemeralSequential'
        | 'container'
        | 'ttl'
        | 'ttlSequential',
    ) =>
      app.call('node.create', {
        connectionId,
        path,
        kind,
        data: toUtf8Bytes(kind),
        acl: null,
        ttlMs: kind.startsWith('ttl') ? 60_000n : null,
        parents: true,
      });
    expect(await create('/kinds/deep/p', 'persistent')).toMatchObject({
      path: '/kinds/deep/p',
      createdParents: ['/kinds', '/kinds/deep'],
    });
    expect((await create('/kinds/e', 'ephemeral')).stat.ephemeralOwner).not.toBe(0n);
    expect((await create('/kinds/', 'persistentSequential')).path).toBe('/kinds/0000000002');
    expect((await create('/kinds/es-', 'ephemeralSequential')).path).toBe('/kinds/es-0000000003');
    expect((await create('/kinds/c', 'container')).path).toBe('/kinds/c');
    expect((await create('/kinds/t', 'ttl')).path).toBe('/kinds/t');
    expect((await create('/kinds/ts-', 'ttlSequential')).path).toBe('/kinds/ts-0000000006');
    expect((await other.children('/kinds')).length).toBe(7);
    await app.call('connections.close', { connectionId });
    expect(await other.exists('/kinds/e')).toBeNull();
  });

  test('a znode protected by a digest ACL opens with the right password only', async () => {
    const connectionId = await app.open(apache.connectString);
    const { id } = await app.call('acl.digest', { user: 'bob', password: 'bobsecret' });
    const acl = [{ perms: Perms.ALL, id: { scheme: 'digest', id } }];
    const plain = { connectionId, kind: 'persistent', ttlMs: null, parents: true } as const;
    await app.call('node.create', { ...plain, path: '/auth/locked', data: toUtf8Bytes('secret'), acl });
    await app.call('node.create', { ...plain, path: '/auth/open', data: toUtf8Bytes('open'), acl: null });
    const paths = ['/auth/locked', '/auth/open', '/auth/none'];
    const readStats = () => app.call('tree.stats', { connectionId, paths });
    const lockedRow = [true, installedApacheHasChange('existsNeedsRead') ? 'NoAuth' : null];
    expect((await readStats()).map(({ locked, error }) => [locked, error])).toEqual([
      lockedRow,
      [false, null],
      [null, 'NoNode'],
    ]);
    expect(await app.callExpectingFailure('node.read', { connectionId, path: '/auth/locked' })).toMatchObject({
      code: 'NoAuth',
      layer: 'permission',
      hint: 'hint.addAuth',
      path: '/auth/locked',
    });
    expect((await app.callExpectingFailure('acl.read', { connectionId, path: '/auth/locked' })).code).toBe('NoAuth');

    // The server closes a connection that uses an unknown scheme, but the app's session must survive.
    expect(
      (
        await app.callExpectingFailure('connections.addAuth', {
          connectionId,
          scheme: 'digets',
          user: '',
          secret: 'bob:bobsecret',
        })
      ).code,
    ).toBe('AuthFailed');
    await app.call('connections.addAuth', { connectionId, scheme: 'ip', user: '', secret: 'x' });
    await app.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'bob', secret: 'wrong' });
    expect((await readStats())[0]?.locked).toBe(true);
    await app.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'bob', secret: 'bobsecret' });
    expect((await readStats())[0]?.locked).toBe(false);
    expect((await app.call('node.read', { connectionId, path: '/auth/locked' })).data).toEqual(toUtf8Bytes('secret'));
    const value = await app.call('acl.read', { connectionId, path: '/auth/locked' });
    expect(value).toMatchObject({ acl, masked: false, rights: { read: true, admin: true } });
    expect(value.identities).toEqual(expect.arrayContaining(['ip:127.0.0.1', 'digest:bob']));
    await app.call('connections.close', { connectionId });
  });

  test('masks ACLs without ADMIN permission, expands auth entries and reports conflicts', async () => {
    const connectionId = await app.open(apache.connectString);
    const { id } = await app.call('acl.digest', { user: 'ann', password: 'a' });
    const shared = [
      { perms: Perms.ALL, id: { scheme: 'digest', id } },
      { perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } },
    ];
    await app.call('node.create', {
      connectionId,
      path: '/acl',
      kind: 'persistent',
      data: null,
      acl: shared,
      ttlMs: null,
      parents: false,
    });
    const withoutAccess = await app.call('acl.read', { connectionId, path: '/acl' });
    expect(withoutAccess).toMatchObject({ masked: true, rights: { read: true, write: false, admin: false } });
    expect(withoutAccess.acl[0]?.id.id).toBe('ann:x');
    expect(
      (await app.callExpectingFailure('acl.write', { connectionId, path: '/acl', acl: withoutAccess.acl, aversion: 0 }))
        .code,
    ).toBe('MaskedAcl');
    expect(
      (
        await app.callExpectingFailure('acl.write', {
          connectionId,
          path: '/acl',
          acl: [...OPEN_ACL].map((entry) => ({ ...entry })),
          aversion: 0,
        })
      ).code,
    ).toBe('NoAuth');
    await app.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'ann', secret: 'a' });
    const byAuth = [{ perms: Perms.ALL, id: { scheme: 'auth', id: '' } }];
    const written = await app.call('acl.write', { connectionId, path: '/acl', acl: byAuth, aversion: 0 });
    expect(written).toMatchObject({
      kind: 'written',
      value: { acl: [{ perms: Perms.ALL, id: { scheme: 'digest', id } }], stat: { aversion: 1 } },
    });
    expect(await app.call('acl.write', { connectionId, path: '/acl', acl: shared, aversion: 0 })).toMatchObject({
      kind: 'conflict',
      current: { stat: { aversion: 1 } },
    });
    expect(
      await app.callExpectingFailure('acl.write', {
        connectionId,
        path: '/acl',
        acl: [{ perms: 31, id: { scheme: 'nonsense', id: 'x' } }],
        aversion: 1,
      }),
    ).toMatchObject({
      code: 'InvalidAcl',
      hint: 'hint.checkAcl',
    });
    await app.call('connections.close', { connectionId });
  });

  test('a read-only connection sends no write', async () => {
    const connectionId = await app.open(apache.connectString, { readOnly: true });
    await other.create('/guarded', 'one');
    const failure = await app.callExpectingFailure('node.write', {
      connectionId,
      path: '/guarded',
      data: toUtf8Bytes('x'),
      version: 0,
    });
    expect(failure).toMatchObject({ kind: 'denied', code: 'ReadOnlyConnection' });
    expect(await app.listOperations(connectionId)).toEqual([]);
    expect((await other.get('/guarded')).data.toString()).toBe('one');
    await app.call('connections.close', { connectionId });
  });

  test('a delete removes what the preview showed, and keeps znodes that changed since', async () => {
    const connectionId = await app.open(apache.connectString);
    for (const path of ['/gone/a/1', '/gone/a/2', '/gone/b', '/gone/c'])
      await other.create(path, path, { makepath: true });
    const { token, ...shown } = await app.call('node.deletePreview', {
      connectionId,
      path: '/gone',
      limit: 100,
      jobId: 'p',
    });
    expect(shown).toMatchObject({ nodes: 6, ephemerals: 0, unreadable: [], truncated: false });
    await other.set('/gone/b', 'changed');
    await other.create('/gone/c/new', '');
    const outcome = await app.call('node.delete', { connectionId, path: '/gone', token, jobId: 'd' });
    expect(outcome.deleted).toBe(3);
    expect(new Map(outcome.left.map(({ path, failure }) => [path, failure.code]))).toEqual(
      new Map([
        ['/gone/b', 'BadVersion'],
        ['/gone/c', 'NotEmpty'],
        ['/gone', 'NotEmpty'],
      ]),
    );
    expect((await other.children('/gone')).sort()).toEqual(['b', 'c']);
    await app.call('connections.close', { connectionId });
  });

  test('can delete an unreadable znode without an undo, and create a child below one', async () => {
    const owner = await app.open(apache.connectString);
    const connectionId = await app.open(apache.connectString);
    await app.call('connections.addAuth', { connectionId: owner, scheme: 'digest', user: 'bob', secret: 'b' });
    const bob = {
      perms: Perms.ALL,
      id: { scheme: 'digest', id: (await app.call('acl.digest', { user: 'bob', password: 'b' })).id },
    };
    const create = { kind: 'persistent', data: toUtf8Bytes('x'), ttlMs: null, parents: true } as const;
    await app.call('node.create', { ...create, connectionId: owner, path: '/hidden', acl: [...OPEN_ACL] });
    for (const path of ['/hidden/one', '/hidden/full'])
      await app.call('node.create', { ...create, connectionId: owner, path, acl: [bob] });
    await app.call('node.create', { ...create, connectionId: owner, path: '/hidden/full/below', acl: [...OPEN_ACL] });
    await app.call('node.create', {
      ...create,
      connectionId: owner,
      path: '/drop',
      acl: [bob, { perms: Perms.CREATE, id: WORLD_ANYONE_ID }],
    });

    const created = await app.call('node.create', { ...create, connectionId, path: '/drop/a', acl: [...OPEN_ACL] });
    expect(created.path).toBe('/drop/a');
    const { token, ...shown } = await app.call('node.deletePreview', {
      connectionId,
      path: '/hidden',
      noArchive: true,
      limit: 100,
      jobId: 'p',
    });
    // One of the unreadable znodes has children. The preview sees that only if the server allows `exists` without READ.
    expect(shown).toMatchObject(
      installedApacheHasChange('existsNeedsRead')
        ? { nodes: 3, undeletable: 0, unseen: 2 }
        : { nodes: 1, undeletable: 2, unseen: 0 },
    );
    const outcome = await app.call('node.delete', { connectionId, path: '/hidden', token, jobId: 'd' });
    expect(outcome).toMatchObject({ deleted: 1, leftCount: 2 });
    expect(await other.children('/hidden')).toEqual(['full']);
    for (const each of [connectionId, owner]) await app.call('connections.close', { connectionId: each });
  });

  test('a wide znode is listed only on request, and 5,000 znodes are deleted with a bounded pipeline', async () => {
    // In both the regular and the soak suite, the child names together exceed jute.maxbuffer.
    const wide = pickValueForRegularOrSoakRun({
      regular: { count: 21_000, digits: 48 },
      soak: { count: 100_000, digits: 8 },
    });
    const { transport, clock } = app.ports;
    const writer = connectZooKeeper({
      connectString: apache.connectString,
      transport,
      clock,
      random: createSeededRandom(7),
    });
    const create = (path: string) => ({
      type: 15 as const,
      request: { path, data: null, acl: [...OPEN_ACL], flags: 0 },
    });
    await writer.multi([create('/wide'), create('/narrow')]);
    // A server answers pings in order, so a long queue of batches could time the connection out.
    for (const [parent, count] of Object.entries({ '/wide': wide.count, '/narrow': 5_000 })) {
      const toPath = (n: number): string => `${parent}/child-${String(n).padStart(wide.digits, '0')}`;
      for (let first = 0; first < count; first += 1_000)
        await writer.multi(Array.from({ length: 1_000 }, (_, n) => create(toPath(first + n))));
    }
    await writer.close();

    const connectionId = await app.open(apache.connectString);
    expect(await app.call('tree.children', { connectionId, path: '/wide', wideAbove: 20_000 })).toMatchObject({
      kind: 'wide',
      count: wide.count,
    });
    expect(await app.listOperations(connectionId)).toEqual(['exists']);
    const listed = await app.call('tree.children', {
      connectionId,
      path: '/wide',
      wideAbove: null,
      subscription: { id: 'children', readsAll: false },
    });
    expect(listed).toMatchObject({ kind: 'listed', count: wide.count });
    // This reply exceeds the server's own jute.maxbuffer, so Apache's clients would reject it.
    expect((listed as { names: Uint8Array }).names.length).toBeGreaterThan(1_048_575);
    expect(await app.listOperations(connectionId)).toEqual(['exists', 'exists', 'getChildren']);

    const { token, nodes } = await app.call('node.deletePreview', {
      connectionId,
      path: '/narrow',
      limit: 10_000,
      jobId: 'p',
    });
    expect(nodes).toBe(5_001);
    expect((await app.call('node.delete', { connectionId, path: '/narrow', token, jobId: 'd' })).deleted).toBe(5_001);
    expect(await other.exists('/narrow')).toBeNull();
    await app.call('connections.close', { connectionId });
  }, 180_000);

  test('watches report old and new values, survive a disconnect, and mark the gap in the feed', async () => {
    await using proxy = await startFaultProxy({ port: apache.servers[0]!.clientPort });
    const connectionId = await app.open(proxy.connectString);
    await other.create('/watched', 'one');
    const { watchId } = await app.call('watches.add', { connectionId, path: '/watched', kind: 'persistent' });
    await other.create('/below', '');
    const recursive = await app.call('watches.add', { connectionId, path: '/below', kind: 'recursive' });
    const waitForFeedEntry = async (type: string, path: string) =>
      pollUntilValueAvailable(`${type} ${path}`, async () =>
        (await app.call('feed.history', { connectionId, afterSeq: 0 })).findLast(
          (entry) => entry.type === type && entry.path === path,
        ),
      );
    await other.set('/watched', 'two');
    expect(await waitForFeedEntry('NodeDataChanged', '/watched')).toMatchObject({
      watchId,
      before: toUtf8Bytes('one'),
      after: toUtf8Bytes('two'),
    });
    await other.create('/watched/child', 'x');
    await other.create('/below/child', 'x');
    expect(await waitForFeedEntry('NodeCreated', '/below/child')).toMatchObject({ watchId: recursive.watchId });
    expect(await waitForFeedEntry('NodeChildrenChanged', '/watched')).toMatchObject({ watchId });

    const readConnection = async () =>
      (await app.call('connections.list', {})).find((each) => each.connectionId === connectionId);
    const before = await readConnection();
    proxy.cut();
    await pollUntilValueAvailable('gap', async () =>
      (await app.call('feed.history', { connectionId, afterSeq: 0 })).find(({ kind }) => kind === 'gap'),
    );
    await pollUntilValueAvailable('back', async () => (await readConnection())?.state === 'connected');
    expect((await readConnection())?.sessionId).toBe(before?.sessionId);
    // The watches are registered again shortly after the reconnect.
    await pollUntilValueAvailable('its watches are there', async () =>
      (await apache.servers[0]!.fourLetterWord('wchp')).includes('/below'),
    );
    await other.set('/below/child', 'after the gap');
    expect(await waitForFeedEntry('NodeDataChanged', '/below/child')).toMatchObject({ watchId: recursive.watchId });

    await app.call('watches.remove', { connectionId, watchId });
    await app.call('watches.remove', { connectionId, watchId: recursive.watchId });
    const wchp = await apache.servers[0]!.fourLetterWord('wchp');
    expect(wchp).not.toContain('/watched');
    expect(wchp).not.toContain('/below');
    await app.call('connections.close', { connectionId });
  });

  test('a persistent watch survives one-shot watches that the tree and an editor tab set on the same path', async () => {
    const connectionId = await app.open(apache.connectString);
    await other.create('/both', '0');
    const { watchId } = await app.call('watches.add', { connectionId, path: '/both', kind: 'persistent' });
    if (installedApacheHasChange('watchKinds')) {
      const second = await app.call('watches.add', { connectionId, path: '/both', kind: 'recursive' });
      await app.call('watches.remove', { connectionId, watchId: second.watchId });
    } else
      expect(
        (await app.callExpectingFailure('watches.add', { connectionId, path: '/both', kind: 'recursive' })).code,
      ).toBe('WatchConflict');
    for (let round = 1; round <= 3; round++) {
      await app.call('node.read', { connectionId, path: '/both', subscription: { id: 'both data', readsAll: false } });
      await app.call('tree.children', {
        connectionId,
        path: '/both',
        wideAbove: null,
        subscription: { id: 'both children', readsAll: false },
      });
      await other.set('/both', String(round));
      await other.create(`/both/${round}`, '');
      await pollUntilValueAvailable(`round ${round}`, async () => {
        const feed = await app.call('feed.history', { connectionId, afterSeq: 0 });
        return feed.filter((entry) => entry.watchId === watchId).length === round * 2;
      });
    }
    await pollUntilValueAvailable('both are reported as stale', () => {
      const staleKinds = new Set(
        app
          .getEvents('subscriptions.outdated')
          .filter(({ cause }) => cause === 'change')
          .map(({ id }) => id),
      );
      return staleKinds.has('both data') && staleKinds.has('both children');
    });
    await app.call('connections.close', { connectionId });
  });

  test('writes the sample tree, which the demo user can read', async () => {
    const { transport, clock, random, hash, readResource } = app.ports;
    const client = connectZooKeeper({ connectString: apache.connectString, transport, clock, random });
    await writeSampleTree(client, await parseSampleTree(await readResource('sample-tree.json'), hash));
    await client.close();
    expect((await other.children('/samples/wide')).length).toBe(200);
    expect(await other.children('/queue')).toContain('job-0000000002');
    const connectionId = await app.open(apache.connectString, {
      auth: [{ id: null, scheme: 'digest', user: 'demo', secret: 'demo' }],
    });
    expect(await app.call('acl.read', { connectionId, path: '/samples/shared' })).toMatchObject({
      masked: false,
      rights: { write: true },
    });
    expect((await app.call('node.read', { connectionId, path: '/samples/null' })).data).toBeNull();
    expect((await app.call('node.read', { connectionId, path: '/samples/empty' })).data).toEqual(toUtf8Bytes(''));
    await app.call('connections.close', { connectionId });
  });

  test('the connection test says which layer failed, and leaves no session', async () => {
    const port = apache.servers[0]!.clientPort;
    const runConnectionTest = async (connectString: string, draft: Partial<ProfileDraft> = {}) => {
      const steps = await app.call('profiles.test', {
        testId: 't',
        draft: createProfileDraft(connectString, { connectTimeoutMs: 1_500, ...draft }),
      });
      return steps.map(({ step, outcome, failure }) =>
        [step, outcome, ...(failure === null ? [] : [failure.code])].join(' '),
      );
    };
    const before = await countSessions();
    expect(await runConnectionTest(apache.connectString)).toEqual([
      'name ok',
      'socket ok',
      'session ok',
      'auth skipped',
      'root ok',
    ]);
    expect(await runConnectionTest(`no-such-host.invalid:${port}`)).toEqual([
      'name failed NameNotFound',
      'socket skipped',
      'session skipped',
      'auth skipped',
      'root skipped',
    ]);
    expect(await runConnectionTest(`127.0.0.1:${await pickFreePort()}`)).toEqual([
      'name ok',
      'socket failed SocketFailed',
      'session skipped',
      'auth skipped',
      'root skipped',
    ]);
    expect((await runConnectionTest(`no-such-host.invalid:1,localhost:${port}`)).slice(-3)).toEqual([
      'session ok',
      'auth skipped',
      'root ok',
    ]);

    const httpServer = createServer((socket) =>
      socket.on('error', () => undefined).on('data', () => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n')),
    );
    await new Promise<void>((resolve) => httpServer.listen(0, '127.0.0.1', resolve));
    expect(await runConnectionTest(`127.0.0.1:${(httpServer.address() as AddressInfo).port}`)).toEqual([
      'name ok',
      'socket ok',
      'session failed SpeaksHttp',
      'auth skipped',
      'root skipped',
    ]);
    httpServer.close();

    expect(
      await runConnectionTest(apache.connectString, {
        auth: [{ id: null, scheme: 'nonsense', user: '', secret: 'x' }],
      }),
    ).toEqual(['name ok', 'socket ok', 'session ok', 'auth failed AuthFailed', 'root skipped']);
    expect(await runConnectionTest(`${apache.connectString}/no/such/chroot`)).toEqual([
      'name ok',
      'socket ok',
      'session ok',
      'auth skipped',
      'root failed NoNode',
    ]);

    const connectionId = await app.open(apache.connectString, {
      auth: [{ id: null, scheme: 'digest', user: 'root', secret: 'r' }],
    });
    const creatorAcl = [{ perms: Perms.ALL, id: { scheme: 'auth', id: '' } }];
    const closed = await app.call('acl.write', { connectionId, path: '/', acl: creatorAcl, aversion: 0 });
    expect(closed.kind).toBe('written');
    expect(await runConnectionTest(apache.connectString)).toEqual([
      'name ok',
      'socket ok',
      'session ok',
      'auth skipped',
      'root warning NoAuth',
    ]);
    const validAuth = [{ id: null, scheme: 'digest', user: 'root', secret: 'r' }];
    expect((await runConnectionTest(apache.connectString, { auth: validAuth })).slice(-2)).toEqual([
      'auth ok',
      'root ok',
    ]);
    const invalidAuth = [{ id: null, scheme: 'digest', user: 'root', secret: 'wrong' }];
    expect((await runConnectionTest(apache.connectString, { auth: invalidAuth })).slice(-2)).toEqual([
      'auth ok',
      'root warning NoAuth',
    ]);

    // An unreadable root does not prevent access to the znodes below it.
    const withoutAccess = await app.open(apache.connectString);
    expect(
      (
        await app.callExpectingFailure('tree.children', {
          connectionId: withoutAccess,
          path: '/',
          wideAbove: null,
        })
      ).code,
    ).toBe('NoAuth');
    expect(
      await app.call('tree.children', { connectionId: withoutAccess, path: '/samples', wideAbove: null }),
    ).toMatchObject({ kind: 'listed' });
    await app.call('acl.write', {
      connectionId,
      path: '/',
      acl: [...OPEN_ACL].map((entry) => ({ ...entry })),
      aversion: 1,
    });
    await app.call('connections.close', { connectionId });
    await app.call('connections.close', { connectionId: withoutAccess });
    // Wait for the session with the rejected credentials to time out. The server dropped its connection, so the client
    // could not close it. All other sessions are already closed.
    await pollUntilValueAvailable('the sessions are over', async () => (await countSessions()) === before);
  });
});
