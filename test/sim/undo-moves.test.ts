/** Tests that an undo in the window or the console destroys no only copy and exposes no later secret. */

import { expect, test } from 'vitest';
import type { TransferJobSpec } from '#app/jobs/contract/jobs.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { createProfileDraft } from '../unit/app/shared/service/service-harness.ts';
import { ALICE_DIGEST_ID, BOB_DIGEST_ID, OPEN_ACL_TEXT } from './undo/choices.ts';
import { setUp } from './undo/set-up.ts';
import { UndoSimulation } from './undo/world.ts';

const PRIVATE = `${ALICE_DIGEST_ID}:cdrwa,${BOB_DIGEST_ID}:cdrwa`;
const OPTIONS = { ephemerals: false, acl: true };

const setUpOpen = (...paths: string[]) => setUp(Object.fromEntries(paths.map((path) => [path, OPEN_ACL_TEXT])));

async function runJob(world: UndoSimulation, work: Extract<TransferJobSpec, { kind: 'move' }>): Promise<string> {
  const params = { connectionId: work.connectionId, work, previewId: null, nodesPerSecondMax: null };
  return (await world.awaitJob(await world.call('jobs.write', params))).state;
}

function move(world: UndoSimulation, policy: 'stop' | 'overwrite', sourceId = world.connectionId): Promise<string> {
  const from = { kind: 'live', connectionId: sourceId, path: '/t/a' } as const;
  return runJob(world, { kind: 'move', from, connectionId: world.connectionId, path: '/t/b', policy, ...OPTIONS });
}

/** Copies `/t/a/x`, and stops at `/t/a/z`. */
async function stopMoveAtConflict() {
  const setup = await setUpOpen('/t', '/t/a', '/t/a/x', '/t/a/z');
  await setup.create('/t/b', OPEN_ACL_TEXT, CreateMode.PERSISTENT, 'old /t/a');
  await setup.create('/t/b/z');
  expect(await move(setup.world, 'stop')).toBe('stopped');
  return { ...setup, first: await setup.newest() };
}

test('the copies of a stopped move stay until the run that completed it is undone', async () => {
  const { world, first, newest, undo, paths } = await stopMoveAtConflict();
  await move(world, 'overwrite');
  const second = await newest();

  const request = { connectionId: world.connectionId, operationId: first, indexes: null, conflicts: 'leave' } as const;
  expect((await world.call('history.previewUndo', request)).items).toMatchObject([{ reason: 'onlyCopy' }]);
  expect(await undo(first)).toEqual(['b/x onlyCopy']);
  expect(await undo(first, null, 'overwrite')).toEqual(['b/x onlyCopy']);
  expect(await world.runConsole(`undo ${first.slice(0, 8)}`)).toEqual({
    failed: true,
    output: expect.stringMatching(/may be the only copy[^]*undo that one first/),
  });
  expect(paths()).toContain('/t/b/x');

  expect([await undo(second), await undo(first)]).toEqual([[], []]);
  expect(paths()).toEqual(['/t', '/t/a', '/t/b', '/t/a/x', '/t/a/z', '/t/b/z']);
});

test("a move's copy stays if an older entry has restored its source, and another client has overwritten that", async () => {
  const { world, newest, undo } = await setUpOpen('/t', '/t/a');
  const deletion = await world.runConsole('delete /t/a').then(newest);
  const undoOfDeletion = await undo(deletion).then(newest);
  const moved = await move(world, 'stop').then(newest);
  await undo(undoOfDeletion);
  await undo(deletion);
  await world.run(world.other.setData('/t/a', encodeUtf8('theirs'), -1));
  await undo(moved);
  expect(world.tree.get('/t/b')?.data).toBe('old /t/a');
});

test('the copy of an older value stays after the second run is undone, and the advice is to compare', async () => {
  const { world, first, newest, undo } = await stopMoveAtConflict();
  await world.run(world.other.setData('/t/a/x', encodeUtf8('newer'), -1));
  await move(world, 'overwrite');
  expect(await undo(await newest())).toEqual([]);

  const { output } = await world.runConsole(`undo ${first.slice(0, 8)}`);
  expect(output).toContain('the only copy of a value. Compare both sides');
});

test('the preview names the one znode that keeps the whole target', async () => {
  const { world, create, newest } = await setUpOpen('/t', '/t/a', '/t/a/x', '/t/a/y', '/t/a/z');
  await create('/t/b', OPEN_ACL_TEXT, CreateMode.PERSISTENT, 'old /t/a');
  await create('/t/b/z');
  await move(world, 'stop');
  const request = { connectionId: world.connectionId, operationId: await newest(), indexes: null };
  const preview = () => world.call('history.previewUndo', { ...request, conflicts: 'leave' });
  expect((await preview()).onlyCopy).toBeUndefined();

  await world.run(world.other.delete('/t/a/x', -1));
  expect(await preview()).toMatchObject({
    items: [{ reason: 'onlyCopy' }, { reason: 'onlyCopy' }],
    onlyCopy: { path: '/t/b/x', originalPath: '/t/a/x' },
  });
});

test('a stopped move is undone although the application has updated its source', async () => {
  const { world, first, undo, paths } = await stopMoveAtConflict();
  await world.run(world.other.setData('/t/a/x', encodeUtf8('newer'), -1));
  expect(await undo(first)).toEqual([]);
  expect(paths()).not.toContain('/t/b/x');
});

test.each([
  ['intact', []],
  ['deleted', ['b/x onlyCopy']],
])('a stopped move without a route finds its %s source through the record of its job', async (state, skipped) => {
  const { world, first } = await stopMoveAtConflict();
  if (state === 'deleted') await world.run(world.other.delete('/t/a/x', -1));
  const stored = world.store();
  const dropRoute = (line: string): string =>
    JSON.stringify(JSON.parse(line), (key, value: unknown) => (key === 'route' && value !== '' ? undefined : value));
  const history = { ...stored.history, 'index.log': stored.history['index.log']!.map(dropRoute) };

  const upgraded = await UndoSimulation.start({ ...stored, history });
  const request = {
    connectionId: upgraded.connectionId,
    operationId: first,
    indexes: null,
    conflicts: 'leave',
  } as const;
  const { jobId } = await upgraded.awaitJob(await upgraded.call('history.undo', request));
  const { items } = await upgraded.call('jobs.items', { jobId, actions: ['leave', 'fail'], from: 0, count: 10 });
  expect(items.map(({ path, reason }) => `${path} ${reason}`)).toEqual(skipped);
});

test('a move is undone although the parents of a lock, which it could not delete, are gone since', async () => {
  const { world, create, newest, undo, paths } = await setUpOpen('/t', '/t/a', '/t/a/x');
  for (const path of ['/t/a/locks', '/t/a/locks/job']) await create(path, OPEN_ACL_TEXT, CreateMode.PERSISTENT, '');
  await create('/t/a/locks/job/lock-', OPEN_ACL_TEXT, CreateMode.EPHEMERAL_SEQUENTIAL);
  await move(world, 'stop');
  for (const path of ['/t/a/locks/job/lock-0000000000', '/t/a/locks/job', '/t/a/locks'])
    await world.run(world.other.delete(path, -1));

  expect([await undo(await newest()), paths()]).toEqual([[], ['/t', '/t/a', '/t/a/x']]);
});

test('the only copy of an empty leaf stays with its empty parent, because its name is the information', async () => {
  const { world, create, newest, undo, paths } = await setUpOpen('/t', '/t/a', '/t/a/z');
  for (const path of ['/t/a/hosts', '/t/a/hosts/h1']) await create(path, OPEN_ACL_TEXT, CreateMode.PERSISTENT, '');
  await create('/t/b', OPEN_ACL_TEXT, CreateMode.PERSISTENT, 'old /t/a');
  await create('/t/b/z');
  await move(world, 'stop');
  for (const path of ['/t/a/hosts/h1', '/t/a/hosts']) await world.run(world.other.delete(path, -1));

  await undo(await newest());
  expect(paths()).toContain('/t/b/hosts/h1');
});

test('a value that a move has overwritten stays until the source is restored', async () => {
  const { world, create, newest, undo } = await setUpOpen('/t', '/t/a', '/t/b');
  await move(world, 'overwrite');
  await create('/t/a', OPEN_ACL_TEXT, CreateMode.PERSISTENT, 'another');
  expect(await undo(await newest())).toEqual(['a exists', 'b sourceNotRestored']);
  expect(world.tree.get('/t/b')?.data).toBe('old /t/a');
});

test('a redo keeps the source if it cannot write the target', async () => {
  const { world, create, newest, undo } = await setUpOpen('/t', '/t/a');
  await move(world, 'stop');
  await undo(await newest());
  await create('/t/b');
  expect(await undo(await newest())).toEqual(['a sourceNotRestored', 'b exists']);
});

test('the target of a move between connections stays until its source is restored and can be read', async () => {
  const { world, undo, paths } = await setUpOpen('/t', '/t/a');
  const profile = await world.call('profiles.save', createProfileDraft({ name: 'source', connectString: 'zk:2181' }));
  const open = async () => (await world.call('connections.open', { profileId: profile.id })).connectionId;
  const connectionId = await open();
  await move(world, 'stop', connectionId);
  const query = { profileId: null, path: null, below: true, from: 0, count: 2 };
  const [source, target] = (await world.call('history.list', query)).operations.map(({ operationId }) => operationId);
  expect(await undo(target!)).toEqual(['onlyCopy']);

  const request = { connectionId, operationId: source!, indexes: null, conflicts: 'leave' } as const;
  await world.awaitJob(await world.call('history.undo', request));
  await world.call('connections.close', { connectionId });
  expect(await undo(target!)).toEqual(['onlyCopy']);

  await open();
  expect([await undo(target!), paths()]).toEqual([[], ['/t', '/t/a']]);
});

test.each([
  ['copy', 'secret', ['exposesValue'], PRIVATE],
  ['copy', 'equal', [], OPEN_ACL_TEXT],
  ['setAcl', 'secret', [], OPEN_ACL_TEXT],
])(
  'the undo of a %s that made a znode private, whose value is "%s" now, skips %j',
  async (verb, value, skipped, acl) => {
    const { world, create, newest, undo } = await setUpOpen('/t');
    await create('/t/a', PRIVATE, CreateMode.PERSISTENT, 'equal');
    await create('/t/b', OPEN_ACL_TEXT, CreateMode.PERSISTENT, 'equal');
    await world.runConsole(verb === 'copy' ? 'cp -r -f /t/a /t/b' : `setAcl -R /t/b ${PRIVATE}`);
    expect(world.tree.get('/t/b')?.acl).toBe(PRIVATE);

    await world.run(world.other.setData('/t/b', encodeUtf8(value), -1));
    expect([await undo(await newest()), world.tree.get('/t/b')?.acl]).toEqual([skipped, acl]);
  },
);

test('the undo of setAcl -R whose record names no job restores the ACL over a later value', async () => {
  const { world, newest } = await setUpOpen('/t', '/t/b');
  await world.runConsole(`setAcl -R /t/b ${PRIVATE}`);
  const operationId = await newest();
  await world.run(world.other.setData('/t/b', encodeUtf8('secret'), -1));

  const stored = world.store();
  const index = stored.history['index.log']!;
  const older = index.map((line) => line.replace(',"job":"setAcl"', ''));
  expect(older).not.toEqual(index);

  const upgraded = await UndoSimulation.start({ ...stored, history: { ...stored.history, 'index.log': older } });
  const request = { connectionId: upgraded.connectionId, operationId, indexes: null, conflicts: 'leave' } as const;
  await upgraded.awaitJob(await upgraded.call('history.undo', request));
  expect(upgraded.tree.get('/t/b')?.acl).toBe(OPEN_ACL_TEXT);
});
