/** `zooscope/client` as somebody's program has it: the example of its page, run on Apache's server, with the built module. */

import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheStandalone } from '../support/apache.ts';
import { freePort } from '../support/ports.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { ANYONE, Perms } from '../../src/core/model/acl.ts';
import { CreateMode } from '../../src/core/model/create-mode.ts';
import { standForElection, takeLock } from '../../src/core/recipes/client/lock.ts';
import { openQueue } from '../../src/core/recipes/client/queue.ts';
import { register, type Registration } from '../../src/core/recipes/client/registration.ts';
import { newId, type Parts } from '../../src/core/recipes/client/steady.ts';
import { bytes, codeOf, nodeRandom, readyClient, text, until } from './client-support.ts';

const REPOSITORY = join(import.meta.dirname, '../..');
const run = promisify(execFile);

describeWith(['java', 'zookeeper'], 'the client as a module', () => {
  let servers: ServersHandle;
  let folder: string;

  beforeAll(async () => {
    servers = await startApacheStandalone();
    folder = temporaryDirectory();
    mkdirSync(join(folder, 'node_modules'));
    symlinkSync(REPOSITORY, join(folder, 'node_modules', 'zooscope'));
  }, 60_000);
  afterAll(async () => {
    await servers?.stopAll();
    removeTemporaryDirectory(folder);
  });

  test('the example of its page runs as it stands there', async () => {
    const [, example = ''] =
      /```js\n([\s\S]*?)```/.exec(readFileSync(join(REPOSITORY, 'docs/client.md'), 'utf8')) ?? [];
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

  test('a program learns why it has no session and what its listeners throw, gives back its lock, and ends', async () => {
    writeFileSync(
      join(folder, 'careless.mjs'),
      `
      import { connect, takeLock } from 'zooscope/client';
      await connect('127.0.0.1:${await freePort()}', { signal: AbortSignal.timeout(500) }).catch((error) => console.log(error.code, error.message));
      const zk = await connect('${servers.connectString}');
      const lock = await takeLock(zk, '/locks/careless');
      lock.onChange(() => { throw new Error('of the lock'); });
      await zk.exists(lock.path, { watch() { throw new Error('of the watch'); } });
      await lock.release();
      console.log((await zk.exists(lock.path)).stat);
      await zk.close();`,
    );
    const { stdout, stderr } = await run(process.execPath, ['careless.mjs'], { cwd: folder });
    expect(stdout).toMatch(
      /^Cancelled cancelled before there was a session with 127\.0\.0\.1:\d+: .*refused.*\nnull\n$/,
    );
    expect(stderr).toMatch(/ZooscopeWarning: a listener threw\nError: of the lock[^]*Error: of the watch/);
  });

  test('a lock goes on to who waits when its holder is gone, and says so to a holder whose node was deleted', async () => {
    const [one, two] = await Promise.all([readyClient(servers.connectString), readyClient(servers.connectString)]);
    const first = await takeLock({ client: one, random: nodeRandom }, '/locks/shared');
    const stop = new AbortController();
    const given = takeLock({ client: two, random: nodeRandom }, '/locks/shared', { signal: stop.signal });
    await until(
      'the second stands in line',
      async () => (await one.getChildren('/locks/shared')).children.length === 2,
    );
    stop.abort();
    await expect(given).rejects.toMatchObject({ code: 'Cancelled' });
    await until(
      'who gave up leaves the line',
      async () => (await one.getChildren('/locks/shared')).children.length === 1,
    );
    const second = takeLock({ client: two, random: nodeRandom }, '/locks/shared');
    await one.delete(first.path, -1);
    const held = await second;
    expect(held.fence > first.fence).toBe(true);
    await until('the first one hears of it', () => first.hold === 'lost');
    await Promise.all([one.close(), two.close()]);
    expect(held.hold).toBe('lost');
  });

  /** What recipes need, on a session of their own. */
  const newParts = async (chroot = ''): Promise<Parts> => ({
    client: await readyClient(servers.connectString + chroot),
    random: nodeRandom,
  });

  test('waits that are given up, and turns at a busy lock, leave no watches to pile up', async () => {
    const [one, two] = await Promise.all([newParts(), newParts()]);
    const held = await takeLock(one, '/locks/busy');
    for (let round = 0; round < 10; round++) {
      const signal = AbortSignal.timeout(40);
      expect(
        await Promise.all([
          codeOf(openQueue(two, '/idle').take({ signal })),
          codeOf(takeLock(two, '/locks/busy', { signal })),
        ]),
      ).toEqual(['Cancelled', 'Cancelled']);
    }
    await until('only the two folders and the holder are watched', () => two.client.load.watches <= 3, 5_000);
    await held.release();
    await Promise.all(
      [one, two].map(async (parts) => {
        for (let round = 0; round < 30; round++) await (await takeLock(parts, '/locks/busy')).release();
      }),
    );
    await until(
      'only the two folders are watched',
      () => one.client.load.watches + two.client.load.watches <= 2,
      5_000,
    );
  });

  test('who waits hears that the client is closed, and that the place is given back or deleted', async () => {
    const [one, two] = await Promise.all([newParts(), newParts()]);
    await standForElection(one, '/waiting');
    const withdrawn = await standForElection(two, '/waiting');
    const deleted = await standForElection(two, '/waiting');
    const last = await standForElection(two, '/waiting');
    const [first, second, ...others] = [
      withdrawn.leads(),
      deleted.leads(),
      last.leads(),
      openQueue(two, '/idle').take(),
    ].map(codeOf);
    await until('all wait', () => two.client.load.watches === 6);
    await one.client.delete(deleted.path, -1);
    expect([await second, deleted.hold]).toEqual(['PlaceLost', 'lost']);
    await withdrawn.release();
    expect([await first, withdrawn.hold]).toEqual(['PlaceLost', 'released']);
    await two.client.close();
    expect(await Promise.all(others)).toEqual(['Closed', 'Closed']);
  });

  test('when the numbers of a folder are spent, who came first stands first', async () => {
    const parts = await newParts();
    const { client } = parts;
    await client.create('/spent', null);
    // Names as Apache's server gives them at the end of the counter. The new candidate comes last, with the smallest number.
    const names = ['2147483647', '-2147483648', '2147483647'].map(
      (number) => `/spent/_c_${newId(nodeRandom)}-latch-${number}`,
    );
    for (const name of names) await client.create(name, null, { mode: CreateMode.EPHEMERAL });
    const candidate = await standForElection(parts, '/spent');
    for (const [gone, name] of names.entries()) {
      expect(await candidate.ahead()).toBe(3 - gone);
      await client.delete(name, -1);
    }
    await candidate.leads();
  });

  test('a chroot is made where its parent is there, and folders that are there need no right to make them', async () => {
    await expect(takeLock(await newParts('/team/app'), '/lock')).rejects.toThrow(
      'the chroot /team/app is not there, nor is its parent',
    );
    const parts = await newParts('/team');
    expect((await takeLock(parts, '/lock')).hold).toBe('held');
    for (const path of ['/jobs', '/jobs/entries', '/jobs/taken']) await parts.client.create(path, null);
    await parts.client.setACL('/jobs', [{ perms: Perms.READ, id: ANYONE }], -1);
    const queue = openQueue(parts, '/jobs');
    await queue.put(bytes('one'));
    expect(text((await queue.take()).data)).toBe('one');
    expect(await codeOf(openQueue(parts, '/jobs/other').take())).toBe('NoAuth');
  });

  test('of two instances with one id the later one stays, and nobody deletes what has become another’s', async () => {
    const [old, young] = await Promise.all([newParts(), newParts()]);
    const start = (parts: Parts, port: number): Promise<Registration> =>
      register(parts, '/services', 'twice', { id: 'a', address: 'h', port }, 0);
    const earlier = await start(old, 1);
    await start(young, 2);
    const latest = await start(young, 3);
    const { data, stat } = await young.client.getData(latest.path);
    expect(JSON.parse(text(data) ?? '')).toMatchObject({ port: 3 });
    await earlier.close();
    expect((await young.client.exists(latest.path)).stat).toEqual(stat);
    await latest.close();
    expect((await young.client.exists(latest.path)).stat).toBeNull();

    await openQueue(old, '/again').put(null);
    const given = await openQueue(old, '/again').take();
    await given.putBack();
    const taken = await openQueue(young, '/again').take();
    await given.putBack();
    expect((await young.client.exists(taken.mark)).stat?.ephemeralOwner).toBe(young.client.sessionId);
  });

  test('a candidate tells how many come first; an instance that was deleted registers again', async () => {
    const zk = await readyClient(servers.connectString);
    const parts = { client: zk, random: nodeRandom };
    const leader = await standForElection(parts, '/election');
    const next = await standForElection(parts, '/election');
    await leader.leads();
    expect([await leader.ahead(), await next.ahead()]).toEqual([0, 1]);
    await leader.release();
    await next.leads();

    const { path, close } = await register(
      parts,
      '/services',
      'mail',
      { id: 'a', address: '10.0.0.1', port: 25 },
      1_700_000_000_000,
    );
    await zk.delete(path, -1);
    await until('it is back', async () => (await zk.exists(path)).stat !== null);
    expect(JSON.parse(text((await zk.getData(path)).data) ?? '')).toMatchObject({
      name: 'mail',
      id: 'a',
      address: '10.0.0.1',
      port: 25,
      serviceType: 'DYNAMIC',
    });
    await close();
    expect((await zk.exists(path)).stat).toBeNull();
    expect((await register(parts, '/services', 'mail', { address: '10.0.0.2', port: 25 }, 0)).path).toBe(
      '/services/mail/10.0.0.2:25',
    );
    for (const odd of [
      { host: 'h', port: 25 },
      { address: 'h', port: '25' },
      { id: 'a/b', address: 'h', port: 25 },
    ]) {
      await expect(register(parts, '/services', 'mail', odd as never, 0)).rejects.toMatchObject({
        code: 'BadArguments',
      });
    }
    await zk.close();
  });
});
