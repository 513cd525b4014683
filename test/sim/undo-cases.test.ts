/** Tests cases of undo that the randomized undo test does not generate, on the same simulated server. */
// @module-tag slow

import { expect, test } from 'vitest';
import { encodeUtf8 } from '../../src/core/base/utf8.ts';
import type { ZooKeeper } from '../../src/core/client/api.ts';
import { CreateMode } from '../../src/core/model/create-mode.ts';
import { toUtf8Bytes } from '../unit/app/shared/service/service-harness.ts';
import { ALICE_DIGEST_ID, BOB_DIGEST_ID, OPEN_ACL_TEXT, parseAclList } from './undo/choices.ts';
import { setUp } from './undo/set-up.ts';

test('the console warns before deleting an ephemeral znode, and its undo fails and names the znode', async () => {
  const { world: simulation, create } = await setUp({ '/t': OPEN_ACL_TEXT });
  await create('/t/e', OPEN_ACL_TEXT, CreateMode.EPHEMERAL);
  expect((await simulation.runConsole('delete /t/e')).output).toMatch(/cannot be undone\.[^]*\[y\/N\] y$/);
  const { failed, output } = await simulation.runConsole('undo');
  expect(failed).toBe(true);
  expect(output).toContain('Not undone: /t/e (the znode was ephemeral)');
});

test('a znode whose ACL was masked is not recreated', async () => {
  const {
    world: simulation,
    newest,
    undo,
    paths,
  } = await setUp({
    '/t': `world:anyone:cdrw,${BOB_DIGEST_ID}:a`,
    '/t/a': OPEN_ACL_TEXT,
  });
  await simulation.runConsole('delete /t/a');
  await simulation.runConsole('delete /t');
  const operationId = await newest();
  const { entries } = await simulation.call('history.entries', { operationId, from: 0, count: 10 });
  expect(entries.map(({ obstacle }) => obstacle)).toEqual(['aclMasked']);
  expect(await undo(operationId)).toEqual(['aclMasked']);
  expect(paths()).toEqual([]);
});

test('deleteall offers undo only if it can restore a znode', async () => {
  const { world } = await setUp({ '/masked': `world:anyone:cdrw,${BOB_DIGEST_ID}:a`, '/open': OPEN_ACL_TEXT });
  expect((await world.runConsole('deleteall --no-archive /masked')).output).not.toContain('Run "undo"');
  expect((await world.runConsole('deleteall /open')).output).toContain('Run "undo"');
});

test('a save is refused if the znode has become unreadable', async () => {
  const { world: simulation } = await setUp({ '/t': `world:anyone:w,${BOB_DIGEST_ID}:cdrwa` });
  const params = { connectionId: simulation.connectionId, path: '/t', data: toUtf8Bytes('new'), version: 0 };
  await expect(simulation.call('node.write', params)).rejects.toThrow('NotUndoable');
  expect(simulation.tree.get('/t')?.data).toBe('old /t');
});

test('a value that was damaged on disk is reported, and the other entries keep their numbers', async () => {
  const {
    world: simulation,
    newest,
    undo,
    paths,
  } = await setUp({
    '/t': OPEN_ACL_TEXT,
    '/t/a': OPEN_ACL_TEXT,
    '/t/b': OPEN_ACL_TEXT,
  });
  await simulation.runConsole('deleteall /t');
  const operationId = await newest();
  const lines = simulation.transfer.history.files.get(`${operationId}.log`) as string[];
  lines[1] = (lines[1] as string).replace('"data":"b', '"data":"c');
  const page = await simulation.call('history.entries', { operationId, from: 0, count: 10 });
  expect(page).toMatchObject({ damaged: 1, entries: [{ index: 0 }, { index: 2 }] });
  expect(await undo(operationId)).toEqual(['HistoryDamaged']);
  expect(paths()).toEqual(['/t', '/t/b']);
});

test('a second undo does not repeat the entries that the first one restored', async () => {
  const {
    world: simulation,
    newest,
    undo,
    paths,
  } = await setUp({
    '/t': OPEN_ACL_TEXT,
    '/t/a': OPEN_ACL_TEXT,
    '/t/b': OPEN_ACL_TEXT,
  });
  await simulation.runConsole('deleteall /t');
  const operationId = await newest();
  await undo(operationId, [0, 1]);
  await simulation.run(simulation.other.delete('/t/a', -1));
  expect(await undo(operationId)).toEqual([]);
  expect(paths()).toEqual(['/t', '/t/b']);
});

/** Creates `/t/a`, deletes it, undoes both, and redoes the creation. */
async function redoCreation() {
  const setup = await setUp({ '/t': OPEN_ACL_TEXT });
  const { world, newest, undo } = setup;
  const creation = await world.runConsole('create /t/a value').then(newest);
  const deletion = await world.runConsole('delete /t/a').then(newest);
  const undoOfDeletion = await undo(deletion).then(newest);
  const undoOfCreation = await undo(creation).then(newest);
  return { ...setup, deletion, undoOfDeletion, redo: await undo(undoOfCreation).then(newest) };
}

test('the undo of a redo removes its znode after a later deletion was redone, and undone by its first entry', async () => {
  const { undo, paths, deletion, undoOfDeletion, redo } = await redoCreation();
  expect([await undo(undoOfDeletion), await undo(deletion), paths()]).toEqual([[], [], ['/t', '/t/a']]);
  expect([await undo(redo), paths()]).toEqual([[], ['/t']]);
});

test('the undo of a set restores the old value after a later deletion was undone by its first entry', async () => {
  const { world, newest, undo, deletion, undoOfDeletion } = await redoCreation();
  await world.runConsole('set /t/a other');
  const set = await world.runConsole('set /t/a value').then(newest);
  await world.runConsole('delete /t/a');
  await undo(undoOfDeletion);
  await undo(deletion);
  expect([await undo(set), world.tree.get('/t/a')?.data]).toEqual([[], 'other']);
});

test("the undo of a redo leaves another client's equal znode, although an undo has recreated that too", async () => {
  const { world, create, newest, undo, paths, redo } = await redoCreation();
  await world.run(world.other.delete('/t/a', -1));
  await create('/t/a', OPEN_ACL_TEXT, CreateMode.PERSISTENT, 'value');
  await world.runConsole('delete /t/a');
  expect(await undo(await newest())).toEqual([]);
  expect([await undo(redo), paths()]).toEqual([['changed'], ['/t', '/t/a']]);
});

test('the undo of an ACL change does not expose an older value that the first entry of a deletion has restored', async () => {
  const secret = `${ALICE_DIGEST_ID}:cdrwa`;
  const { world, newest, undo } = await setUp({ '/t': OPEN_ACL_TEXT, '/t/a': secret });
  const deletion = await world.runConsole('delete /t/a').then(newest);
  const undoOfDeletion = await undo(deletion).then(newest);
  await world.runConsole(`set /t/a public\nsetAcl /t/a ${OPEN_ACL_TEXT}`);
  const restriction = await world.runConsole(`setAcl /t/a ${secret}`).then(newest);
  await world.runConsole('delete /t/a');
  await undo(undoOfDeletion);

  expect([await undo(deletion), await undo(restriction)]).toEqual([[], ['changed']]);
  expect(world.tree.get('/t/a')).toMatchObject({ data: 'old /t/a', acl: secret });
});

test('a redo leaves a missing parent that another undo has created', async () => {
  const { world, create, newest, undo, paths } = await setUp({ '/t': OPEN_ACL_TEXT, '/t/p': OPEN_ACL_TEXT });
  const undoWithoutParent = async (): Promise<string> => {
    await create('/t/p/a');
    const deletion = await world.runConsole('delete /t/p/a').then(newest);
    await world.run(world.other.delete('/t/p', -1));
    await undo(deletion);
    await world.run(world.other.delete('/t/p/a', -1));
    return newest();
  };
  const first = await undoWithoutParent();
  await undoWithoutParent();
  await undo(first);
  expect(paths()).toEqual(['/t', '/t/p']);
});

test('overwriting an open znode restricts its ACL before it restores the secret', async () => {
  const { world: simulation, create, newest, undo } = await setUp({ '/t': `${ALICE_DIGEST_ID}:cdrwa` });
  await simulation.runConsole('delete /t');
  await create('/t', OPEN_ACL_TEXT, CreateMode.PERSISTENT, 'theirs');
  const start = simulation.changes.length;
  expect(await undo(await newest(), null, 'overwrite')).toEqual([]);
  const states = simulation.changes.slice(start).map(({ after }) => [after?.data, after?.acl]);
  expect(states).toEqual([
    ['theirs', `${ALICE_DIGEST_ID}:cdrwa`],
    ['old /t', `${ALICE_DIGEST_ID}:cdrwa`],
  ]);
});

test('undoing a copy restores a wider ACL only after it has removed the copied secret', async () => {
  const {
    world: simulation,
    newest,
    undo,
  } = await setUp({ '/secret': `${ALICE_DIGEST_ID}:cdrwa`, '/t': OPEN_ACL_TEXT });
  await simulation.runConsole('cp -f /secret /t');
  const start = simulation.changes.length;
  expect(await undo(await newest())).toEqual([]);
  const states = simulation.changes.slice(start).map(({ after }) => [after?.data, after?.acl]);
  expect(states).toEqual([
    ['old /t', `${ALICE_DIGEST_ID}:cdrwa`],
    ['old /t', OPEN_ACL_TEXT],
  ]);
});

test.each([
  ['widens the ACL only after it has replaced the secret', 'cdrwa', [], ['old /t: private', 'old /t: open']],
  ['restores the ACL first if the data is not writable', 'ra', [], ['theirs: open', 'old /t: open']],
  ['writes nothing if the ACL cannot be restored', 'rw', ['NoAuth'], []],
])('overwriting a private znode %s', async (_title, permissions, problems, expected) => {
  const { world: simulation, create, newest, undo } = await setUp({ '/t': OPEN_ACL_TEXT });
  await simulation.runConsole('delete /t');
  await create('/t', `${ALICE_DIGEST_ID}:${permissions}`, CreateMode.PERSISTENT, 'theirs');
  const start = simulation.changes.length;
  expect(await undo(await newest(), null, 'overwrite')).toEqual(problems);
  const states = simulation.changes
    .slice(start)
    .map(({ after }) => `${after?.data}: ${after?.acl === OPEN_ACL_TEXT ? 'open' : 'private'}`);
  expect(states).toEqual(expected);
});

test('overwriting a znode reports that its data could not be restored', async () => {
  const acl = `${ALICE_DIGEST_ID}:ra`;
  const { world: simulation, create, newest, undo } = await setUp({ '/t': acl });
  await simulation.runConsole('delete /t');
  await create('/t', acl, CreateMode.PERSISTENT, 'theirs');
  expect(await undo(await newest(), null, 'overwrite')).toEqual(['NoAuth']);
});

test.each([
  ['set /t new', (other: ZooKeeper) => other.setData('/t', encodeUtf8('theirs'), -1)],
  ['setAcl /t world:anyone:rwa', (other: ZooKeeper) => other.setACL('/t', parseAclList('world:anyone:ra'), -1)],
])('an overwriting undo of "%s" whose reply is lost does not overwrite a later write', async (command, write) => {
  const { world: simulation, newest, undo } = await setUp({ '/t': OPEN_ACL_TEXT });
  await simulation.runConsole(command);
  const operationId = await newest();
  simulation.beforeWrite = () => {
    simulation.beforeWrite = () => 'none';
    queueMicrotask(() => void write(simulation.other));
    return 'loseReply';
  };
  expect(await undo(operationId, null, 'overwrite')).toEqual(['changed']);
  expect(simulation.changes.at(-1)?.author).toBe('other');
});

test.each([
  ['set /t new', 'loseReply', 'new'],
  ['delete /t', 'loseReply', undefined],
  ['delete /t', 'loseRequest', undefined],
] as const)('an undo of "%s" can itself be undone after the fault %s', async (command, fault, data) => {
  const { world: simulation, newest, undo } = await setUp({ '/t': OPEN_ACL_TEXT });
  await simulation.runConsole(command);
  const faults = [fault];
  simulation.beforeWrite = () => faults.pop() ?? 'none';
  expect(await undo(await newest())).toEqual([]);
  expect(simulation.tree.get('/t')?.data).toBe('old /t');
  expect(await undo(await newest())).toEqual([]);
  expect(simulation.tree.get('/t')?.data).toBe(data);
});

test.each(['leave', 'overwrite'] as const)(
  'a value that is written between the read and the write of an undo is not lost (conflicts: %s)',
  async (conflicts) => {
    const { world: simulation, newest, undo } = await setUp({ '/t': OPEN_ACL_TEXT });
    await simulation.runConsole('set /t new');
    const operationId = await newest();
    simulation.beforeWrite = async () => {
      simulation.beforeWrite = () => 'none';
      await simulation.run(simulation.other.setData('/t', encodeUtf8('theirs'), -1), 'other');
      return 'none' as const;
    };
    expect(await undo(operationId, null, conflicts)).toEqual(conflicts === 'leave' ? ['changed'] : []);
    if (conflicts === 'leave') expect(await newest()).toBe(operationId);
    else expect(await undo(await newest())).toEqual([]);
    expect(simulation.tree.get('/t')?.data).toBe('theirs');
  },
);

test('the undo of a save restores the old value, and ends its own operation', async () => {
  const { world: simulation, newest, undo } = await setUp({ '/t': OPEN_ACL_TEXT });
  const { connectionId } = simulation;
  await simulation.call('node.write', { connectionId, path: '/t', data: toUtf8Bytes('new'), version: 0 });
  expect(await undo(await newest())).toEqual([]);
  expect(simulation.tree.get('/t')?.data).toBe('old /t');
  const { operations } = await simulation.call('history.list', {
    profileId: null,
    path: null,
    below: true,
    from: 0,
    count: 2,
  });
  expect(operations.map(({ state }) => state)).toEqual(['done', 'undone']);
});

test('the undo of a saved ACL restores the old one', async () => {
  const { world: simulation, newest, undo } = await setUp({ '/t': OPEN_ACL_TEXT });
  const acl = [{ perms: 17, id: { scheme: 'world', id: 'anyone' } }];
  await simulation.call('acl.write', { connectionId: simulation.connectionId, path: '/t', acl, aversion: 0 });
  expect(await undo(await newest())).toEqual([]);
  expect(simulation.tree.get('/t')?.acl).toBe(OPEN_ACL_TEXT);
});

test('undoing a set does not recreate a znode that was deleted since', async () => {
  const { world: simulation, newest, undo, paths } = await setUp({ '/t': OPEN_ACL_TEXT });
  await simulation.runConsole('set /t new');
  await simulation.run(simulation.other.delete('/t', -1));
  expect(await undo(await newest())).toEqual(['vanished']);
  expect(paths()).toEqual([]);
});

test('a set of the root, whose czxid is 0, can be undone', async () => {
  const { world: simulation, newest, undo } = await setUp({});
  await simulation.runConsole('set / new');
  expect(await undo(await newest())).toEqual([]);
});

test.each([
  ['the same znode', false, [], 'old /t'],
  ["another client's znode", true, ['changed'], 'new'],
])('undoing a set after %s was twice deleted and restored', async (_title, isRecreated, problems, data) => {
  const { world: simulation, create, newest, undo } = await setUp({ '/t': OPEN_ACL_TEXT });
  await simulation.runConsole('set /t new');
  const operationId = await newest();
  if (isRecreated) {
    await simulation.run(simulation.other.delete('/t', -1));
    await create('/t', OPEN_ACL_TEXT, CreateMode.PERSISTENT, 'new');
  }
  for (let round = 0; round < 2; round++) {
    await simulation.runConsole('delete /t');
    await undo(await newest());
  }
  expect(await undo(operationId)).toEqual(problems);
  expect(simulation.tree.get('/t')?.data).toBe(data);
});

test.each(['rename', 'move'])('undoing a %s deletes the copy only if the original is restored', async (kind) => {
  const {
    world: simulation,
    create,
    newest,
    undo,
    paths,
  } = await setUp({ '/t': OPEN_ACL_TEXT, '/t/a': OPEN_ACL_TEXT });
  const { connectionId } = simulation;
  if (kind === 'rename') await simulation.call('node.rename', { connectionId, path: '/t/a', to: '/t/b' });
  else {
    const from = { kind: 'live', connectionId, path: '/t/a' } as const;
    const work = {
      kind: 'move',
      from,
      connectionId,
      path: '/t/b',
      policy: 'stop',
      acl: true,
      ephemerals: false,
    } as const;
    await simulation.awaitJob(
      await simulation.call('jobs.write', { connectionId, work, previewId: null, nodesPerSecondMax: null }),
    );
  }
  const operationId = await newest();
  await create('/t/a', OPEN_ACL_TEXT, CreateMode.PERSISTENT, 'theirs');
  expect(await undo(operationId)).toEqual(['a exists', 'b sourceNotRestored']);
  await simulation.run(simulation.other.delete('/t/a', -1));
  expect(await undo(operationId)).toEqual([]);
  expect(paths()).toEqual(['/t', '/t/a']);
});

test('undoing a rename keeps the copies if an original was damaged on disk, and restores the others', async () => {
  const znodes = { '/t': OPEN_ACL_TEXT, '/t/a': OPEN_ACL_TEXT, '/t/a/x': OPEN_ACL_TEXT };
  const { world: simulation, newest, undo, paths } = await setUp(znodes);
  await simulation.call('node.rename', { connectionId: simulation.connectionId, path: '/t/a', to: '/t/b' });
  const operationId = await newest();
  (simulation.transfer.history.files.get(`${operationId}.log`) as string[])[1] = 'damaged';
  await undo(operationId);
  expect(paths()).toEqual(['/t', '/t/a', '/t/b', '/t/b/x']);
});

test('a created container is deleted by undo, and is a container again when that undo is undone', async () => {
  const { world: simulation, newest, undo, paths } = await setUp({});
  await simulation.runConsole('create -c /t');
  await undo(await newest());
  expect(paths()).toEqual([]);
  const operationId = await newest();
  expect(await simulation.call('history.value', { operationId, index: 0 })).toMatchObject({ kind: 'container' });
  await undo(operationId);
  expect(paths()).toEqual(['/t']);
});

test('a set without a version succeeds with a warning on a znode that changes constantly', async () => {
  const { world: simulation } = await setUp({ '/t': OPEN_ACL_TEXT });
  simulation.beforeWrite = async () => {
    await simulation.run(simulation.other.setData('/t', encodeUtf8('theirs'), -1), 'other');
    return 'none' as const;
  };
  const { failed, output } = await simulation.runConsole('set /t new');
  expect(failed).toBe(false);
  expect(output).toContain('is changing too quickly to record');
  expect(simulation.tree.get('/t')?.data).toBe('new');
});

test('a txn that sets a znode and uses its path as a sequential prefix is undone completely', async () => {
  const { world: simulation, paths } = await setUp({ '/t': OPEN_ACL_TEXT });
  await simulation.runConsole('txn "create -s /t x" "set /t new"');
  expect(await simulation.runConsole('undo')).toMatchObject({ failed: false });
  expect(paths()).toEqual(['/t']);
  expect(simulation.tree.get('/t')?.data).toBe('old /t');
});

test('an undo whose create is lost does not claim an identical znode that was already there', async () => {
  const { world: simulation, create, newest, undo } = await setUp({ '/t': OPEN_ACL_TEXT });
  await simulation.runConsole('delete /t');
  const operationId = await newest();
  await create('/t');
  simulation.beforeWrite = () => 'loseReply';
  expect(await undo(operationId)).toEqual([]);
  // The undo wrote nothing, so it must not add an operation to the undo history. If it did, undoing that new operation
  // would delete the znode that the other client created.
  expect(await newest()).toBe(operationId);
});

test('the preview of an undo predicts each outcome and writes nothing', async () => {
  const { world: simulation, create, newest, undo, paths } = await setUp({ '/t': OPEN_ACL_TEXT });
  const { connectionId } = simulation;
  const znode = { path: '/t/a/b/c', kind: 'persistent', data: null, acl: null, ttlMs: null, parents: true } as const;
  await simulation.call('node.create', { connectionId, ...znode });
  await create('/t/a/theirs');
  const request = { connectionId, operationId: await newest(), indexes: null, conflicts: 'leave' } as const;
  const preview = async (): Promise<string[]> =>
    (await simulation.call('history.previewUndo', request)).items.map(
      ({ path, action, reason }) => `${path} ${reason ?? action}`,
    );
  const before = paths();
  expect(await preview()).toEqual(['/t/a/b/c remove', '/t/a/b remove', '/t/a hasChildren']);
  expect(paths()).toEqual(before);
  expect(await undo(request.operationId)).toEqual(['hasChildren']);
  expect(await preview()).toEqual(['/t/a hasChildren']);
});

test('a job does not open the ACL of a znode whose data another client has just changed', async () => {
  const privateAcl = `${ALICE_DIGEST_ID}:cdrwa,${BOB_DIGEST_ID}:cdrwa`;
  const { world } = await setUp({ '/t': OPEN_ACL_TEXT, '/t/a': OPEN_ACL_TEXT, '/t/b': privateAcl });
  world.beforeWrite = async ({ type }) => {
    if (type === 'setData') await world.run(world.other.setData('/t/b', encodeUtf8('theirs'), -1), 'other');
    return 'none' as const;
  };
  expect((await world.runConsole('mv -f /t/a /t/b')).output).toContain('Skipped /t/b');
  expect(world.tree.get('/t/b')).toMatchObject({ data: 'theirs', acl: privateAcl });
});

const ALICE_ACL = `${ALICE_DIGEST_ID}:cdrwa`;
const SHARED_ACL = `${ALICE_ACL},${BOB_DIGEST_ID}:cdrwa`;

test.each([
  [
    'takes back an ACL that adds a reader',
    `${ALICE_ACL},ip:10.0.0.1:r,world:anyone:w`,
    '/t/b (the znode changed after the preview)',
    false,
  ],
  [
    'reports that it has set a stricter ACL',
    `${ALICE_ACL},world:anyone:w`,
    'Did not finish /t/b (only the data or only the ACL',
    true,
  ],
])('a job whose data conflicts after the ACL was set %s', async (_title, newAcl, report, keepsAcl) => {
  const { world } = await setUp({ '/t': OPEN_ACL_TEXT, '/t/b': SHARED_ACL });
  await world.runConsole(`create /t/a new ${newAcl}`);
  world.beforeWrite = async ({ type }) => {
    if (type === 'setData') await world.run(world.other.setData('/t/b', encodeUtf8('theirs'), -1), 'other');
    return 'none' as const;
  };
  expect((await world.runConsole('mv -f /t/a /t/b')).output).toContain(report);
  expect(world.tree.get('/t/b')).toMatchObject({
    data: 'theirs',
    acl: keepsAcl ? world.tree.get('/t/a')?.acl : SHARED_ACL,
  });
});
