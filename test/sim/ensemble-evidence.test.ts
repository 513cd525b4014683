/** Tests what a new session keeps with and without evidence that it is on the same ensemble. */

import { expect, test, vi } from 'vitest';
import { createSeededRandom } from '../../src/core/base/random.ts';
import type { ZooKeeper } from '../../src/core/client/api.ts';
import { connectZooKeeper } from '../../src/core/client/connect-zookeeper.ts';
import { Perms } from '../../src/core/model/acl.ts';
import { cancellableSleep } from '../../src/core/tasks/cancel.ts';
import { createProfileDraft } from '../unit/app/shared/service/service-harness.ts';
import { LongRunSimulation } from './week-world.ts';

/** `+/a` creates a znode, `-/a` deletes it, and `!/a` takes its READ permission away. */
async function write(world: LongRunSimulation, steps: string): Promise<void> {
  const { clock, transport } = world;
  const client = connectZooKeeper({ connectString: '127.0.0.1:2181', clock, transport, random: createSeededRandom(1) });
  const unreadable = [{ perms: Perms.ALL & ~Perms.READ, id: { scheme: 'world', id: 'anyone' } }];
  for (const step of steps.split(' ').filter(Boolean)) {
    const path = step.slice(1);
    await world.runUntilSettled<unknown>(
      step[0] === '+'
        ? client.create(path, null)
        : step[0] === '-'
          ? client.delete(path, -1)
          : client.setACL(path, unreadable, -1),
    );
  }
  await world.runUntilSettled(client.close());
}

/** Opens a read-only connection with a write period, through a forward that can be switched to a younger ensemble. */
async function setUp(ownSteps: string, otherSteps = '') {
  const other = new LongRunSimulation();
  await other.advance(600_000);
  await other.startServer();
  // Many sessions and deletions make it look like a later state of the first ensemble.
  await write(other, `${'+/x -/x '.repeat(30)}${otherSteps}`);
  const forward = { isSwitched: false, isOtherMember: false, onOpen: (_client: ZooKeeper): void => undefined };
  let sessions = 0n;
  const world = new LongRunSimulation((options) => {
    const client = connectZooKeeper(forward.isSwitched ? { ...options, transport: other.transport } : options);
    forward.onOpen(client);
    if (!forward.isOtherMember) return client;
    // The session IDs of another member have another prefix.
    const serverId = ++sessions << 57n;
    return new Proxy(client, {
      get: (target, name: keyof ZooKeeper) => {
        const value = target[name];
        return name === 'sessionId'
          ? target.sessionId ^ serverId
          : typeof value === 'function'
            ? value.bind(target)
            : value;
      },
    });
  });
  const advance = world.advance.bind(world);
  world.advance = (ms) => advance(ms).then(() => other.advance(ms));
  await world.startServer();
  await write(world, ownSteps);
  const ui = world.openWindow();
  const profile = await ui.call(
    'profiles.save',
    createProfileDraft({ connectString: '127.0.0.1:2181', readOnly: true }),
  );
  const { connectionId } = await ui.call('connections.open', { profileId: profile.id });
  const ref = { connectionId };
  await ui.call('connections.allowWrites', { ...ref, allowed: true });
  await world.advance(1_000);
  const fields = { ...ref, kind: 'persistent', data: null, acl: null, ttlMs: null, parents: true } as const;
  const create = (path: string) => ui.call('node.create', { ...fields, path });
  async function expire(): Promise<void> {
    await world.simulateOutage(40_000);
    for (let second = 0; second < 20; second++) await world.advance(1_000);
  }
  async function startDelete(path: string, nodesPerSecondMax: number | null) {
    const work = { kind: 'delete', ...ref, path, ephemerals: false, acl: true } as const;
    const { jobId } = await ui.call('jobs.write', {
      ...ref,
      work,
      accepts: ['largeValues'],
      previewId: null,
      nodesPerSecondMax,
    });
    await world.advance(3_000);
    return { jobId, read: async () => (await ui.call('jobs.list', {})).find((job) => job.jobId === jobId)! };
  }
  /** Makes a snapshot, a cancelled job and an undo record, and returns a function that tells how each is received. */
  async function record(root: string) {
    await create(`${root}/old/a/b/c/d/e/f/g`);
    await ui.call('snapshots.take', { ...ref, path: root });
    const { jobId, read } = await startDelete(`${root}/old`, 1);
    await ui.call('jobs.control', { jobId, action: 'cancel' });
    await world.advance(3_000);
    const undo = { ...ref, operationId: (await read()).operationId ?? '', indexes: null, conflicts: 'leave' } as const;
    const tell = (call: Promise<unknown>) =>
      call.then(
        () => 'runs',
        (error: Error) => (error.message.includes('cannot confirm') ? 'asks' : error.message),
      );
    return async (confirmTarget = false) => ({
      snapshots: (await ui.call('snapshots.listOwn', ref)).length,
      undo: await tell(ui.call('history.previewUndo', { ...undo, confirmTarget })),
      resume: await tell(ui.call('jobs.control', { jobId, action: 'resume', confirmTarget })),
    });
  }
  const readState = async () => (await ui.call('connections.list', {}))[0]!;
  return { world, ui, ref, forward, create, expire, record, startDelete, readState };
}

test.each(['an expiry', 'a reopen'])(
  '%s that reaches a younger /app ends the write period, and asks',
  async (event) => {
    const { world, ui, ref, forward, expire, record, readState } = await setUp('+/app', '+/app');
    const receive = await record('/app');
    forward.isSwitched = true;
    if (event === 'an expiry') {
      await expire();
      expect(await readState()).toMatchObject({ state: 'connected', readOnly: true, replaced: true });
      await ui.call('connections.allowWrites', { ...ref, allowed: true });
    }
    await ui.call('connections.reopen', ref);
    await world.advance(1_000);
    expect(await readState()).toMatchObject({ readOnly: true });
    await ui.call('connections.allowWrites', { ...ref, allowed: true });
    expect(await receive()).toEqual({ snapshots: 0, undo: 'asks', resume: 'asks' });
    expect(await receive(true)).toMatchObject({ undo: 'runs', resume: 'runs' });
  },
);

test('a timeline that is read as soon as a new session connects has no record of the previous ensemble', async () => {
  const { world, ui, ref, forward, create } = await setUp('+/app', '+/app');
  await create('/app/own');
  const read = (source: 'observed' | 'journal') =>
    ui.call('history.readZnodeRecords', { ...ref, path: '/app/own', source }).then(({ records }) => records.length);
  expect([await read('observed'), await read('journal')]).toEqual([1, 1]);
  let counts: Promise<number[]> | undefined;
  forward.isSwitched = true;
  forward.onOpen = (client) =>
    void client.stateChanges.on(({ state }) => {
      if (state === 'connected') counts ??= Promise.all([read('observed'), read('journal')]);
    });
  await ui.call('connections.reopen', ref);
  await world.advance(1_000);
  expect(await counts).toEqual([0, 0]);
});

test.each([1, 2, 3, 4, 5, 6])('a second reopen after %i replies keeps the evidence of the ensemble', async (count) => {
  const { world, ui, ref, forward, create, readState } = await setUp('+/app');
  await create('/app/own');
  let replies = 0;
  let reopened: Promise<unknown> | undefined;
  forward.onOpen = (client) =>
    void client.requests.on(() => {
      if (++replies === count) reopened = ui.call('connections.reopen', ref);
    });
  await ui.call('connections.reopen', ref);
  await world.advance(1_000);
  expect(await reopened).toBeDefined();
  await world.advance(1_000);
  expect(await readState()).toMatchObject({ state: 'connected', readOnly: false });
  const { records } = await ui.call('history.readZnodeRecords', { ...ref, path: '/app/own', source: 'observed' });
  expect(records).toHaveLength(1);
});

test('no write is sent while a new session is being checked', async () => {
  const { ui, ref, forward, create } = await setUp('+/app', '+/app');
  let queued: Promise<unknown> = Promise.resolve();
  forward.isSwitched = true;
  forward.onOpen = (client) => void (queued = client.create('/app/queued', null).catch((error: unknown) => error));
  await ui.call('connections.reopen', ref);
  await expect(create('/app/called')).rejects.toThrow('read-only');
  expect(await queued).toMatchObject({ code: 'TargetUnconfirmed' });
  expect((await ui.call('node.stat', { ...ref, path: '/app' }))?.stat).toMatchObject({ numChildren: 0 });
});

test.each([
  ['a top-level znode', '+/app', '', '/app'],
  ['a znode that the user created in an empty ensemble', '', '', '/app'],
  ['a znode below an unreadable root', '+/app +/app/own !/app !/', '', '/app/own'],
  ['the same run of a server', '+/app', '-/app +/app', '/app'],
])('an ordinary expiry asks nothing, because of %s', async (_title, steps, laterSteps, root) => {
  const { world, forward, create, expire, record, readState } = await setUp(steps);
  forward.isOtherMember = laterSteps === '';
  await write(world, laterSteps);
  if (laterSteps !== '') await expire();
  const receive = await record(root);
  await expire();
  expect(await readState()).toMatchObject({ state: 'connected', readOnly: false });
  await create(`${root}/later`);
  expect(await receive()).toEqual({ snapshots: 1, undo: 'runs', resume: 'runs' });
});

test('a surviving session links an old record to newer znodes, which then outlast an expiry', async () => {
  const { world, ui, ref, forward, expire, record } = await setUp('+/app');
  forward.isOtherMember = true;
  const receive = await record('/app');
  await write(world, '+/new !/app');
  await ui.call('snapshots.take', { ...ref, path: '/new' });
  await world.advance(3_000);
  await expire();
  expect(await receive()).toEqual({ snapshots: 2, undo: 'runs', resume: 'runs' });
});

test('an ordinary expiry asks nothing after the user has deleted and recreated the only top-level znode', async () => {
  const { forward, create, expire, startDelete, readState } = await setUp('+/app');
  forward.isOtherMember = true;
  await startDelete('/app', null);
  await create('/app');
  await expire();
  expect(await readState()).toMatchObject({ state: 'connected', readOnly: false });
});

test('without any znode to compare, only the write period ends', async () => {
  const { forward, expire, readState } = await setUp('', '+/app');
  forward.isSwitched = true;
  await expire();
  const { readOnly, replaced } = await readState();
  expect({ readOnly, replaced }).toEqual({ readOnly: true, replaced: undefined });
});

test('a job does not write through a session of its own that reaches a younger /app', async () => {
  const { forward, startDelete } = await setUp('+/app', '+/app');
  forward.isSwitched = true;
  const { read } = await startDelete('/app', null);
  expect(await read()).toMatchObject({ failure: { code: 'TargetUnconfirmed' }, counts: { remove: 0 } });
});

test('a write waits for a slow check, and is then sent to the same ensemble', async () => {
  const { world, ui, ref, forward, create } = await setUp('+/app');
  forward.onOpen = (client) => {
    const exists = client.exists.bind(client);
    vi.spyOn(client, 'exists').mockImplementation(async (path, options) => {
      if (path === '/') await cancellableSleep(world.clock, 2_000);
      return exists(path, options);
    });
  };
  await ui.call('connections.reopen', ref);
  await expect(create('/app/new')).resolves.toMatchObject({ path: '/app/new' });
});

test('a znode that the user has only read is evidence below an unreadable root', async () => {
  const { ui, ref, forward, expire, readState } = await setUp('+/app !/');
  forward.isOtherMember = true;
  await ui.call('node.stat', { ...ref, path: '/app' });
  await expire();
  expect(await readState()).toMatchObject({ state: 'connected', readOnly: false });
});

test('a job runs on another member of an empty ensemble while the session of its connection is alive', async () => {
  const { world, ui, ref, forward } = await setUp('');
  forward.isOtherMember = true;
  await ui.call('snapshots.take', { ...ref, path: '/' });
  await world.advance(3_000);
  expect(await ui.call('jobs.list', {})).toMatchObject([{ state: 'done' }]);
});
