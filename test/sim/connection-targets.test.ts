/** Tests the app's target and write checks while the ensemble is unreachable, replaced or made read-only. */

import { expect, onTestFinished, test, vi } from 'vitest';
import type { ProfileDraft } from '../../src/app/connections/contract/connections.ts';
import { ActiveEnsembleConnection } from '../../src/app/connections/service/open-connection.ts';
import { connectZooKeeper } from '../../src/core/client/connect-zookeeper.ts';
import { createProfileDraft } from '../unit/app/shared/service/service-harness.ts';
import { LongRunSimulation } from './week-world.ts';

async function setUp(draft: Partial<ProfileDraft> = {}, simulation = new LongRunSimulation()) {
  await simulation.startServer();
  const ui = simulation.openWindow();
  const { id } = await ui.call('profiles.save', createProfileDraft({ connectString: '127.0.0.1:2181', ...draft }));
  const { connectionId } = await ui.call('connections.open', { profileId: id });
  const fields = { connectionId, kind: 'persistent', data: null, acl: null, ttlMs: null, parents: true } as const;
  const create = (path: string) => ui.call('node.create', { ...fields, path });
  /** Cancels a deletion, and returns a function that resumes or undoes it. */
  const interruptJob = async (action: string) => {
    await create('/a/b/c/d/e/f/g/h');
    const work = { kind: 'delete', connectionId, path: '/a', ephemerals: false, acl: true } as const;
    const { jobId } = await ui.call('jobs.write', {
      connectionId,
      work,
      accepts: ['largeValues'],
      previewId: null,
      nodesPerSecondMax: 1,
    });
    await simulation.advance(3_000);
    await ui.call('jobs.control', { jobId, action: 'cancel' });
    await simulation.advance(3_000);
    const operationId = (await ui.call('jobs.list', {}))[0]?.operationId ?? '';
    const undo = { operationId, indexes: null, conflicts: 'leave' } as const;
    return (openId = connectionId, confirmTarget = false): Promise<unknown> =>
      action === 'resume'
        ? ui.call('jobs.control', { jobId, action, confirmTarget })
        : ui.call('history.undo', { ...undo, connectionId: openId, confirmTarget });
  };
  return { simulation, ui, id, connectionId, create, interruptJob };
}

test.each(['resume', 'undo'])('a request to %s fails in time while the ensemble is unreachable', async (action) => {
  let isReachable = true;
  const world = new LongRunSimulation((options) =>
    connectZooKeeper(isReachable ? options : { ...options, connectString: '127.0.0.1:1' }),
  );
  const { ui, connectionId, interruptJob } = await setUp({}, world);
  const proceed = await interruptJob(action);
  isReachable = false;
  await ui.call('connections.reopen', { connectionId });
  await expect(proceed()).rejects.toThrow('cannot connect');
  expect(await ui.call('jobs.list', {})).toMatchObject([{ state: 'cancelled', resumable: true }]);
});

test.each([
  ['resume', 'moved:2181', true],
  ['undo', 'moved:2181', true],
  ['resume', '127.0.0.1:2181/a', false],
  ['undo', '127.0.0.1:2181/a', true],
])('a request to %s on %s is refused, and a confirmation allows it: %s', async (action, connectString, isAllowed) => {
  const world = new LongRunSimulation((options) =>
    connectZooKeeper({ ...options, connectString: options.connectString.replace('moved', '127.0.0.1') }),
  );
  const { ui, id, connectionId, interruptJob } = await setUp({}, world);
  const proceed = await interruptJob(action);
  await ui.call('profiles.save', createProfileDraft({ id, connectString }));
  const reopened = await ui.call('connections.reopen', { connectionId });
  await expect(proceed(reopened.connectionId)).rejects.toThrow(connectString);
  const [confirmed] = await Promise.allSettled([proceed(reopened.connectionId, true)]);
  expect(confirmed.status).toBe(isAllowed ? 'fulfilled' : 'rejected');
});

test('an undo through another saved connection is refused, even with a confirmation', async () => {
  const { ui, interruptJob } = await setUp();
  const proceed = await interruptJob('undo');
  const { id } = await ui.call('profiles.save', createProfileDraft({ name: 'other', connectString: '127.0.0.1:2181' }));
  const { connectionId } = await ui.call('connections.open', { profileId: id });
  await expect(proceed(connectionId, true)).rejects.toThrow('test');
});

test('a snapshot belongs neither to another chroot, nor to an ensemble that has taken over its address', async () => {
  const other = await setUp();
  await other.create('/other');
  let isForwarded = false;
  const world = new LongRunSimulation((options) =>
    connectZooKeeper(isForwarded ? { ...options, transport: other.simulation.transport } : options),
  );
  const advance = world.advance.bind(world);
  world.advance = (ms) => advance(ms).then(() => other.simulation.advance(ms));
  const { ui, connectionId, create } = await setUp({}, world);
  await create('/own/a');
  await ui.call('connections.reopen', { connectionId });
  await world.advance(1_000);
  const { id } = await ui.call('snapshots.take', { connectionId, path: '/own' });
  await world.advance(3_000);
  async function listOwn(connectString: string): Promise<string[]> {
    const profile = await ui.call(
      'profiles.save',
      createProfileDraft({ name: `${isForwarded} ${connectString}`, connectString }),
    );
    const opened = await ui.call('connections.open', { profileId: profile.id });
    return ui.call('snapshots.listOwn', { connectionId: opened.connectionId });
  }
  expect([await listOwn('localhost:2181'), await listOwn('127.0.0.1:2181/own')]).toEqual([[id], []]);
  isForwarded = true;
  expect(await listOwn('127.0.0.1:2181')).toEqual([]);
});

test('a playground client that waits for a queue entry stops when the write period has ended', async () => {
  const { simulation, ui, connectionId } = await setUp({ environment: 'local', readOnly: true });
  await ui.call('connections.allowWrites', { connectionId, allowed: true });
  await ui.call('playground.begin', { connectionId, recipe: 'queue', who: 'you', path: '/q', name: '' });
  await simulation.advance(3_000);
  await ui.call('connections.allowWrites', { connectionId, allowed: false });
  const { id } = await ui.call(
    'profiles.save',
    createProfileDraft({ name: 'other', environment: 'local', connectString: '127.0.0.1:2181' }),
  );
  const other = await ui.call('connections.open', { profileId: id });
  await ui.call('playground.put', { connectionId: other.connectionId, who: 'second', path: '/q', text: 'entry' });
  await simulation.advance(3_000);
  expect(await ui.call('playground.list', { connectionId })).toMatchObject([
    { state: 'idle', session: null, failure: { code: 'ReadOnlyConnection' } },
  ]);
});

test.each([false, true])('a renewed session writes only to the same ensemble (replaced: %s)', async (isReplaced) => {
  const other = await setUp();
  await other.create('/other');
  let isForwarded = false;
  const world = new LongRunSimulation((options) =>
    connectZooKeeper(isForwarded ? { ...options, transport: other.simulation.transport } : options),
  );
  const advance = world.advance.bind(world);
  world.advance = (ms) => advance(ms).then(() => other.simulation.advance(ms));
  const { ui, connectionId, create } = await setUp({}, world);
  await create('/own');
  const state = vi.spyOn(ActiveEnsembleConnection.prototype, 'state');
  onTestFinished(() => state.mockRestore());
  await ui.call('connections.reopen', { connectionId });
  const connection = state.mock.contexts.at(-1) as ActiveEnsembleConnection;
  const { ensembleModel } = connection;
  await create('/own/before');
  isForwarded = isReplaced;
  for (const [round, lost] of [world, isReplaced ? other.simulation : world].entries()) {
    await lost.simulateOutage(40_000);
    for (let second = 0; second < 20; second++) await world.advance(1_000);
    const outcome = await create(`/draft${round}`).then(() => 'created', String);
    expect(outcome).toContain(isReplaced ? 'other data' : 'created');
  }
  await ui.call('connections.reopen', { connectionId });
  // The members that were found belong to the previous ensemble.
  expect(connection.ensembleModel !== ensembleModel).toBe(isReplaced);
  await create('/after');
});
