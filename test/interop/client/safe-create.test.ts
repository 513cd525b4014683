/** Tests creating znodes on an Apache server: inherited ACLs, masked ACLs, lost replies and undo. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import { CREATOR_ALL_ACL, OPEN_ACL, formatAcl } from '#core/model/acl.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startCreateRequestFaultProxy, type CreateRequestFaultProxy } from '../../support/create-fault-proxy.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { toUtf8Bytes } from '../../unit/app/shared/service/service-harness.ts';
import { openTestConsole, type TestConsole } from '../console/support.ts';
import { startInteropApp } from '../services/app.ts';

describeWithPrerequisites(['java', 'zookeeper'], 'creating znodes', () => {
  const app = startInteropApp();
  let apache: ServerGroupHandle;
  let proxy: CreateRequestFaultProxy;
  /** The connection under test, logged in as bob. */
  let connectionId: string;
  let bob: TestConsole;
  /** Another client, logged in as both bob and alice. */
  let admin: TestConsole;
  const ids = { bob: '', alice: '' };

  const createParams = (
    path: string,
    overrides: Partial<CommandParams<'node.create'>> = {},
  ): CommandParams<'node.create'> => {
    return {
      connectionId,
      path,
      kind: 'persistent',
      data: toUtf8Bytes('x'),
      acl: null,
      ttlMs: null,
      parents: true,
      ...overrides,
    };
  };

  async function readAcl(path: string): Promise<string> {
    const lines = await admin.ok(`getAcl ${path}`);
    return lines
      .join('')
      .replaceAll(/['\s]/g, '')
      .replace(/digest,(\w+):[^:]{28}/g, '$1');
  }

  async function undoLast(): Promise<void> {
    const { error, notes } = await bob.type('undo', 'y');
    expect(error, notes).toBeNull();
  }

  beforeAll(async () => {
    apache = await startApacheStandalone({ config: { maxClientCnxns: '0' } });
    proxy = await startCreateRequestFaultProxy(Number(apache.connectString.split(':')[1]));
    connectionId = await app.open(proxy.connectString, { name: 'bob', sessionTimeoutMs: 30_000 });
    await app.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'bob', secret: 'b' });
    bob = openTestConsole(app, connectionId);
    admin = openTestConsole(app, await app.open(apache.connectString, { name: 'admin' }));
    await admin.ok('addauth digest bob:b; addauth digest alice:a');
    ids.bob = `digest:${(await app.call('acl.digest', { user: 'bob', password: 'b' })).id}`;
    ids.alice = `digest:${(await app.call('acl.digest', { user: 'alice', password: 'a' })).id}`;
    await admin.ok(`create /own x ${ids.bob}:cdrwa; create /limited x ${ids.bob}:cdrw`);
    await admin.ok(`create /shared x ${ids.alice}:cdrwa,${ids.bob}:cdrw; create /drop x world:anyone:c`);
  });
  afterAll(async () => {
    await app.close();
    proxy?.close();
    await apache?.stopAll();
  });

  describe('in the UI', () => {
    test('a znode and its parents inherit the ACL, and undo deletes all of them', async () => {
      await app.call('node.create', createParams('/own/a/b'));
      expect([await readAcl('/own/a'), await readAcl('/own/a/b')]).toEqual(['bob:cdrwa', 'bob:cdrwa']);
      const [id] = (await bob.ok('undo --list /own/a'))[0]?.split(' ') ?? [];
      await bob.ok(`undo ${id}`);
      expect(await admin.ok('ls /own')).toEqual(['[]']);
    });

    test('the parents of an open znode keep the protection of the ancestor', async () => {
      await app.call('node.create', createParams('/own/c/d', { acl: [...OPEN_ACL] }));
      expect([await readAcl('/own/c'), await readAcl('/own/c/d')]).toEqual(['bob:cdrwa', 'world,anyone:cdrwa']);
    });

    test('the parents of a protected znode stay usable by other clients below an open ancestor', async () => {
      await app.call('node.create', createParams('/new/secret', { acl: [...CREATOR_ALL_ACL] }));
      expect([await readAcl('/new'), await readAcl('/new/secret')]).toEqual(['world,anyone:cdrwa', 'bob:cdrwa']);
    });

    test('a masked digest that can only be the session’s own is written with its real hash', async () => {
      await app.call('node.create', createParams('/limited/a/b'));
      const { data } = await app.call('node.read', { connectionId, path: '/limited/a/b' });
      expect(data).toEqual(toUtf8Bytes('x'));
    });

    test('the masked digest of another user is never written, and dropping it needs consent', async () => {
      const open = createParams('/shared/a/b', { acl: [...OPEN_ACL] });
      const masked = [{ perms: 31, id: { scheme: 'digest', id: 'alice:x' } }];
      const own = createParams('/shared/a/b', { acl: [...CREATOR_ALL_ACL] });
      for (const refused of [createParams('/shared/a'), open, own, createParams('/shared/a', { acl: masked })]) {
        expect(await app.callExpectingFailure('node.create', refused)).toMatchObject({ code: 'MaskedAcl' });
      }
      expect(await admin.ok('ls /shared')).toEqual(['[]']);
      await app.call('node.create', { ...open, acceptParentFallback: true });
      expect(await bob.ok('ls /shared/a')).toEqual(['[b]']);
    });

    test('the rest of a path inherits from a stricter parent that another client creates first', async () => {
      proxy.loseNext('reply', () => admin.ok(`create /race/b x ${ids.bob}:cdrwa`));
      await app.call('node.create', createParams('/race/b/c/d'));
      expect([await readAcl('/race/b/c'), await readAcl('/race/b/c/d')]).toEqual(['bob:cdrwa', 'bob:cdrwa']);
    });

    test('opening a znode remembers its ACL for recreating it, although the tree never listed it', async () => {
      await admin.ok(`create /opened x ${ids.bob}:cdrwa`);
      await app.call('acl.read', { connectionId, path: '/opened' });
      await admin.ok('delete /opened');
      const { lastKnown } = await app.call('node.createPlan', { connectionId, parent: '/', deleted: '/opened' });
      expect(lastKnown?.acl.map(formatAcl)).toEqual([`${ids.bob}:cdrwa`]);
    });

    test('a chroot inherits the ACL of its nearest existing ancestor', async () => {
      const chrooted = await app.open(`${apache.connectString}/limited/x/y`, { name: 'chroot' });
      await app.call('connections.addAuth', { connectionId: chrooted, scheme: 'digest', user: 'bob', secret: 'b' });
      await app.call('connections.createChroot', { connectionId: chrooted });
      expect((await admin.ok('getAcl /limited/x/y')).join()).toContain('bob:x');
    });

    test('the playground inherits the ACL', async () => {
      const local = await app.open(apache.connectString, { name: 'local', environment: 'local' });
      await app.call('connections.addAuth', { connectionId: local, scheme: 'digest', user: 'bob', secret: 'b' });
      await app.call('playground.count', { connectionId: local, who: 'you', path: '/own/try/counter' });
      expect([await readAcl('/own/try'), await readAcl('/own/try/counter')]).toEqual(['bob:cdrwa', 'bob:cdrwa']);
    });
  });

  describe('after a lost reply in the UI', () => {
    test.each(['persistent', 'persistentSequential', 'ephemeralSequential'] as const)(
      'a %s znode is found and exists once',
      async (kind) => {
        await admin.ok(`create /${kind}`);
        proxy.loseNext('reply');
        const { path, recovered } = await app.call('node.create', createParams(`/${kind}/n`, { kind }));
        expect(recovered).toBe(true);
        expect(await admin.ok(`ls /${kind}`)).toEqual([`[${path.split('/').at(-1)}]`]);
      },
    );

    test('a request that never arrived is reported as safe to retry', async () => {
      await admin.ok('create /never');
      proxy.loseNext('request');
      const failure = await app.callExpectingFailure(
        'node.create',
        createParams('/never/n', { kind: 'persistentSequential' }),
      );
      expect(failure).toMatchObject({ code: 'ConnectionLoss', retrySafe: true });
    });

    test.each([
      ['consumed', 'delete /consumed/n0000000000'],
      ['doubled', 'create -s /doubled/n x'],
    ])('the outcome is unknown if another client has %s the znode', async (name, command) => {
      await admin.ok(`create /${name}`);
      proxy.loseNext('reply', () => admin.ok(command));
      const failure = await app.callExpectingFailure(
        'node.create',
        createParams(`/${name}/n`, { kind: 'persistentSequential' }),
      );
      expect(failure).toMatchObject({ code: 'ConnectionLoss', retrySafe: false });
    });

    test('an equal znode that existed before is not mistaken for the new one', async () => {
      await admin.ok('create /before x');
      proxy.loseNext('reply');
      expect(await app.callExpectingFailure('node.create', createParams('/before'))).toMatchObject({
        code: 'NodeExists',
      });
    });
  });

  describe('in the console', () => {
    test('create inherits from a private parent, and asks nothing', async () => {
      expect((await bob.type('create /own/plain x')).notes).toBe('/own/plain inherits the ACL of /own.');
      await bob.ok('create /limited/plain x');
      expect(await readAcl('/own/plain')).toBe('bob:cdrwa');
      expect(await bob.ok('get /limited/plain')).toEqual(['x']);
      expect((await bob.type('create /unprotected x; create /own/explicit x world:anyone:cdrwa')).notes).toBe('');
    });

    test.each(['create', 'create -p', 'set -p'])(
      '%s inherits from a parent that everyone can only read',
      async (name) => {
        const parent = `/kafka-${name.replaceAll(' ', '')}`;
        await admin.ok(`create ${parent} x ${ids.bob}:cdrwa,world:anyone:r`);

        await bob.ok(`${name} ${parent}/topic x`);
        expect(await readAcl(`${parent}/topic`)).toBe(await readAcl(parent));
      },
    );

    test('create names --acl if the hashes of a readable parent are hidden', async () => {
      await admin.ok(`create /kafka-hidden x ${ids.alice}:cdrwa,${ids.bob}:cdrw,world:anyone:r`);

      expect((await bob.type('create /kafka-hidden/topic x')).error).toContain('--acl');
      await bob.ok('create /kafka-hidden/topic x auth::cdrwa');
    });

    test('create does not inherit from a parent that everyone can read and change', async () => {
      await admin.ok(`create /public x ${ids.bob}:cdrwa,world:anyone:cr`);

      await bob.ok('create /public/note x');
      expect(await readAcl('/public/note')).toBe('world,anyone:cdrwa');
    });

    test.each(['create', 'set'])('%s -p gives the parents the ACL of the ancestor, and can be undone', async (name) => {
      await bob.ok(`${name} -p /own/p/q x`);
      expect(await readAcl('/own/p')).toBe('bob:cdrwa');
      await undoLast();
      expect((await admin.type('stat /own/p')).error).toContain('does not exist');
    });

    test('create -p asks for confirmation if the ACL is masked, and fails if the ACL cannot be read at all', async () => {
      expect((await bob.type('create -p /shared/p/q x auth::cdrwa', 'n')).notes).toContain('may lock out other users');
      expect((await admin.type('stat /shared/p')).error).toContain('does not exist');
      const anonymous = openTestConsole(app, await app.open(apache.connectString, { name: 'anonymous' }));
      const { error } = await anonymous.type('create -p /drop/p/q x world:anyone:cdrwa', 'y');
      expect(error).toContain('cannot inherit the ACL of /drop');
    });

    test('create -p names the masked administrator who would lose access before it asks', async () => {
      const { notes } = await bob.type('create -p /shared/x/y x auth::cdrwa', 'n');
      expect(notes).toMatch(
        /will not have that access to the new parent znodes: digest:alice[^]*ACL cannot be changed/,
      );
      expect((await admin.type('stat /shared/x')).error).toContain('does not exist');
    });

    test('create -p leaves the parents of a protected znode open below an open ancestor, and warns', async () => {
      expect((await bob.type('create -p /team/app/secret x auth::cdrwa')).notes).toContain(
        'allows other clients to delete',
      );
      expect(await readAcl('/team')).toBe('world,anyone:cdrwa');
    });

    test('create -p asks before it creates a znode that can never be deleted', async () => {
      await admin.ok('create /inbox x world:anyone:cr');
      expect((await bob.type('create -p /inbox/a/b x', 'n')).notes).toContain('/inbox/a/b cannot be deleted');
      expect(await admin.ok('ls /inbox')).toEqual(['[]']);
    });

    test('a sequential create whose reply is lost is reported and can be undone', async () => {
      await admin.ok('create /jobs');
      proxy.loseNext('reply');
      const printed = await bob.type('create -s /jobs/j x');
      expect(printed).toMatchObject({ data: ['Created /jobs/j0000000000'], error: null });
      expect(printed.notes).toContain('reply was lost');
      await undoLast();
      expect(await admin.ok('ls /jobs')).toEqual(['[]']);
    });

    test('a sequential create with an unknown outcome warns of a duplicate', async () => {
      await admin.ok('create /busy');
      proxy.loseNext('reply', () => admin.ok('create -s /busy/j x'));
      const { error, notes } = await bob.type('create -s /busy/j x');
      expect(error).toContain('may have been applied');
      expect(notes).toContain('may create a duplicate');
    });
  });
});
