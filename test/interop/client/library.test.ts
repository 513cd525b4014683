/**
 * Tests `zooscope/client` as an application uses it, against Apache's server. The documented example runs with the
 * built module.
 */

import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheStandalone } from '../../support/apache.ts';
import { pickFreePort } from '../../support/ports.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { WORLD_ANYONE_ID, Perms } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { joinElection, acquireLock } from '#core/recipes/client/lock.ts';
import { openQueue } from '#core/recipes/client/queue.ts';
import { registerService, type ServiceRegistration } from '#core/recipes/client/registration.ts';
import { createRandomUuid, type RecipeDeps } from '#core/recipes/client/retry.ts';
import {
  toUtf8Bytes,
  getErrorCode,
  cryptoRandomGenerator,
  connectTestClient,
  fromUtf8Bytes,
  waitForCondition,
} from './support.ts';

const REPOSITORY = join(import.meta.dirname, '../../..');
const run = promisify(execFile);

describeWithPrerequisites(['java', 'zookeeper'], 'the client library', () => {
  let servers: ServerGroupHandle;
  let folder: string;

  beforeAll(async () => {
    servers = await startApacheStandalone();
    folder = createTemporaryDirectory();
    mkdirSync(join(folder, 'node_modules'));
    symlinkSync(REPOSITORY, join(folder, 'node_modules', 'zooscope'));
  }, 60_000);
  afterAll(async () => {
    await servers?.stopAll();
    removeTemporaryDirectory(folder);
  });

  test('runs the documented example unchanged', async () => {
    const [, example = ''] =
      /```js\n([\s\S]*?)```/.exec(readFileSync(join(REPOSITORY, 'docs/reference/client.md'), 'utf8')) ?? [];
    writeFileSync(join(folder, 'example.mjs'), example);
    const env = { ...process.env, ZK: servers.connectString };
    for (const runs of [1, 2]) {
      const { stdout } = await run(process.execPath, ['example.mjs'], { cwd: folder, env });
      expect(stdout).toMatch(
        new RegExp(
          `^/locks/nightly-report/_c_[-0-9a-f]{36}-lock-\\d{10} is held\nworking on to: anna\nruns so far: ${runs}\n$`,
        ),
      );
    }
  });

  test('names the required Node when it is imported on one that lacks the built-ins', async () => {
    const script = `for (const name of ['fromBase64', 'fromHex']) delete Uint8Array[name]; require('zooscope/client');`;
    await expect(run(process.execPath, ['-e', script], { cwd: folder })).rejects.toThrow(
      'Error: zooscope/client requires Node 26 or later',
    );
  });

  test('reports why connecting failed and what listeners throw, and lets the program release its lock and exit', async () => {
    writeFileSync(
      join(folder, 'careless.mjs'),
      `
      import { connect, acquireLock } from 'zooscope/client';
      await connect('127.0.0.1:${await pickFreePort()}', { signal: AbortSignal.timeout(500) }).catch((error) => console.log(error.code, error.message));
      const zk = await connect('${servers.connectString}');
      const lock = await acquireLock(zk, '/locks/careless');
      lock.onStateChange(() => { throw new Error('of the lock'); });
      await zk.exists(lock.path, { watch() { throw new Error('of the watch'); } });
      await lock.release();
      console.log((await zk.exists(lock.path)).stat);
      await zk.close();`,
    );
    const { stdout, stderr } = await run(process.execPath, ['careless.mjs'], { cwd: folder });
    expect(stdout).toMatch(/^Cancelled cancelled while connecting to 127\.0\.0\.1:\d+: .*refused.*\nnull\n$/);
    expect(stderr).toMatch(/ZooscopeWarning: a listener threw\nError: of the lock[^]*Error: of the watch/);
  });

  test("passes a lock to the next waiter when the holder's znode is deleted, and notifies the holder", async () => {
    const [one, two] = await Promise.all([
      connectTestClient(servers.connectString),
      connectTestClient(servers.connectString),
    ]);
    const first = await acquireLock({ client: one, random: cryptoRandomGenerator }, '/locks/shared');
    const controller = new AbortController();
    const pending = acquireLock({ client: two, random: cryptoRandomGenerator }, '/locks/shared', {
      signal: controller.signal,
    });
    await waitForCondition(
      'the second stands in line',
      async () => (await one.getChildren('/locks/shared')).children.length === 2,
    );
    controller.abort();
    await expect(pending).rejects.toMatchObject({ code: 'Cancelled' });
    await waitForCondition(
      'who gave up leaves the line',
      async () => (await one.getChildren('/locks/shared')).children.length === 1,
    );
    const second = acquireLock({ client: two, random: cryptoRandomGenerator }, '/locks/shared');
    await one.delete(first.path, -1);
    const heldLock = await second;
    expect(heldLock.fencingToken > first.fencingToken).toBe(true);
    await waitForCondition('the first one hears of it', () => first.state === 'lost');
    await Promise.all([one.close(), two.close()]);
    expect(heldLock.state).toBe('lost');
  });

  /** Creates the dependencies of a recipe, with a new session. */
  const createDeps = async (chroot = ''): Promise<RecipeDeps> => ({
    client: await connectTestClient(servers.connectString + chroot),
    random: cryptoRandomGenerator,
  });

  test('does not accumulate watches from cancelled waits or from a contended lock', async () => {
    const [one, two] = await Promise.all([createDeps(), createDeps()]);
    const heldLock = await acquireLock(one, '/locks/busy');
    for (let round = 0; round < 10; round++) {
      const signal = AbortSignal.timeout(40);
      expect(
        await Promise.all([
          getErrorCode(openQueue(two, '/idle').take({ signal })),
          getErrorCode(acquireLock(two, '/locks/busy', { signal })),
        ]),
      ).toEqual(['Cancelled', 'Cancelled']);
    }
    await waitForCondition(
      'only the two folders and the holder are watched',
      () => two.client.load.watches <= 3,
      5_000,
    );
    await heldLock.release();
    await Promise.all(
      [one, two].map(async (deps) => {
        for (let round = 0; round < 30; round++) await (await acquireLock(deps, '/locks/busy')).release();
      }),
    );
    await waitForCondition(
      'only the two folders are watched',
      () => one.client.load.watches + two.client.load.watches <= 2,
      5_000,
    );
  });

  test('fails a pending wait when the client closes, or when its candidate is released or deleted', async () => {
    const [one, two] = await Promise.all([createDeps(), createDeps()]);
    await joinElection(one, '/waiting');
    const withdrawn = await joinElection(two, '/waiting');
    const deleted = await joinElection(two, '/waiting');
    const last = await joinElection(two, '/waiting');
    const [first, second, ...others] = [
      withdrawn.awaitLeadership(),
      deleted.awaitLeadership(),
      last.awaitLeadership(),
      openQueue(two, '/idle').take(),
    ].map(getErrorCode);
    await waitForCondition('all wait', () => two.client.load.watches === 6);
    await one.client.delete(deleted.path, -1);
    expect([await second, deleted.state]).toEqual(['PlaceLost', 'lost']);
    await withdrawn.release();
    expect([await first, withdrawn.state]).toEqual(['PlaceLost', 'released']);
    await two.client.close();
    expect(await Promise.all(others)).toEqual(['Closed', 'Closed']);
  });

  test('keeps the creation order of candidates when the sequence counter overflows', async () => {
    const deps = await createDeps();
    const { client } = deps;
    await client.create('/spent', null);
    // Apache's server generates these sequence numbers when its counter overflows. The next candidate to join gets a
    // small sequence number, but must still come last in the election's queue.
    const names = ['2147483647', '-2147483648', '2147483647'].map(
      (number) => `/spent/_c_${createRandomUuid(cryptoRandomGenerator)}-latch-${number}`,
    );
    for (const name of names) await client.create(name, null, { mode: CreateMode.EPHEMERAL });
    const candidate = await joinElection(deps, '/spent');
    for (const [deletedCount, name] of names.entries()) {
      expect(await candidate.position()).toBe(3 - deletedCount);
      await client.delete(name, -1);
    }
    await candidate.awaitLeadership();
  });

  test('creates a missing chroot if its parent exists, and needs no CREATE permission for existing parent znodes', async () => {
    await expect(acquireLock(await createDeps('/team/app'), '/lock')).rejects.toThrow(
      'the chroot /team/app and its parent do not exist',
    );
    const deps = await createDeps('/team');
    expect((await acquireLock(deps, '/lock')).state).toBe('held');
    for (const path of ['/jobs', '/jobs/entries', '/jobs/taken']) await deps.client.create(path, null);
    await deps.client.setACL('/jobs', [{ perms: Perms.READ, id: WORLD_ANYONE_ID }], -1);
    const queue = openQueue(deps, '/jobs');
    await queue.put(toUtf8Bytes('one'));
    expect(fromUtf8Bytes((await queue.take()).data)).toBe('one');
    expect(await getErrorCode(openQueue(deps, '/jobs/other').take())).toBe('NoAuth');
  });

  test('keeps the later of two instances with the same id, and never deletes a znode that now belongs to another owner', async () => {
    const [older, newer] = await Promise.all([createDeps(), createDeps()]);
    const start = (deps: RecipeDeps, port: number): Promise<ServiceRegistration> =>
      registerService(deps, '/services', 'twice', { id: 'a', address: 'h', port }, 0);
    const earlier = await start(older, 1);
    await start(newer, 2);
    const latest = await start(newer, 3);
    const { data, stat } = await newer.client.getData(latest.path);
    expect(JSON.parse(fromUtf8Bytes(data) ?? '')).toMatchObject({ port: 3 });
    await earlier.close();
    expect((await newer.client.exists(latest.path)).stat).toEqual(stat);
    await latest.close();
    expect((await newer.client.exists(latest.path)).stat).toBeNull();

    await openQueue(older, '/again').put(null);
    const pending = await openQueue(older, '/again').take();
    await pending.putBack();
    const taken = await openQueue(newer, '/again').take();
    await pending.putBack();
    expect((await newer.client.exists(taken.mark)).stat?.ephemeralOwner).toBe(newer.client.sessionId);
  });

  test("reports a candidate's position, and registers a deleted service instance again", async () => {
    const zk = await connectTestClient(servers.connectString);
    const deps = { client: zk, random: cryptoRandomGenerator };
    const leader = await joinElection(deps, '/election');
    const next = await joinElection(deps, '/election');
    await leader.awaitLeadership();
    expect([await leader.position(), await next.position()]).toEqual([0, 1]);
    await leader.release();
    await next.awaitLeadership();

    const { path, close } = await registerService(
      deps,
      '/services',
      'mail',
      { id: 'a', address: '10.0.0.1', port: 25 },
      1_700_000_000_000,
    );
    await zk.delete(path, -1);
    await waitForCondition('it is back', async () => (await zk.exists(path)).stat !== null);
    expect(JSON.parse(fromUtf8Bytes((await zk.getData(path)).data) ?? '')).toMatchObject({
      name: 'mail',
      id: 'a',
      address: '10.0.0.1',
      port: 25,
      serviceType: 'DYNAMIC',
    });
    await close();
    expect((await zk.exists(path)).stat).toBeNull();
    expect((await registerService(deps, '/services', 'mail', { address: '10.0.0.2', port: 25 }, 0)).path).toBe(
      '/services/mail/10.0.0.2:25',
    );
    for (const invalid of [
      { host: 'h', port: 25 },
      { address: 'h', port: '25' },
      { id: 'a/b', address: 'h', port: 25 },
    ]) {
      await expect(registerService(deps, '/services', 'mail', invalid as never, 0)).rejects.toMatchObject({
        code: 'BadArguments',
      });
    }
    await zk.close();
  });
});
