/** Tests what an undo writes and reports if its writes are refused or lost, or conflict with another client. */

import { expect, test } from 'vitest';
import { MAX_ATTEMPTS } from '#app/history/service/undo-node.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { ALICE_DIGEST_ID, OPEN_ACL_TEXT as OPEN, parseAclList } from './undo/choices.ts';
import { setUp } from './undo/set-up.ts';

const PRIVATE = `${ALICE_DIGEST_ID}:cdrwa,world:anyone:cw`;
const THEIRS = encodeUtf8('theirs');

/** Runs a console command, which the test then undoes. */
async function change(znodes: Record<string, string>, command: string) {
  const fixture = await setUp(znodes);
  const { world } = fixture;
  expect(await world.runConsole(command)).toMatchObject({ failed: false });
  const runOther = (work: Promise<unknown>) => world.run(work, 'other').then(() => 'none' as const);
  return { ...fixture, runOther, id: await fixture.newest() };
}

test('an undo gives up on a znode that changes before every write', async () => {
  const { world, id, undo, runOther } = await change({ '/t': OPEN }, 'set /t new');
  let writes = 0;
  world.beforeWrite = () => (++writes > 2 * MAX_ATTEMPTS ? 'none' : runOther(world.other.setData('/t', THEIRS, -1)));
  expect([await undo(id, null, 'overwrite'), writes]).toEqual([['BadVersion'], MAX_ATTEMPTS]);
});

test('a refused write is sent once, and the change is not marked as partly undone', async () => {
  const { world, id, undo, runOther } = await change({ '/t': OPEN }, 'set /t new');
  await runOther(world.other.setACL('/t', parseAclList('world:anyone:r'), -1));
  let writes = 0;
  world.beforeWrite = () => {
    writes++;
    return 'none';
  };
  expect([await undo(id), writes]).toEqual([['NoAuth'], 1]);
  const query = { profileId: null, path: null, below: true, from: 0, count: 1 };
  expect((await world.call('history.list', query)).operations).toMatchObject([{ operationId: id, state: 'done' }]);
});

test.each([
  ['set /t/a new', ['vanished']],
  ['create /t/b new', []],
])('a strict undo of "%s" notices a deletion between its read and its write', async (command, problems) => {
  const { world, id, runOther } = await change({ '/t': OPEN, '/t/a': OPEN }, command);
  world.beforeWrite = ({ path }) => runOther(world.other.delete(path, -1));
  const request = { connectionId: world.connectionId, operationId: id, indexes: null, conflicts: 'leave' } as const;
  const { jobId } = await world.awaitJob(await world.call('history.undo', { ...request, isStrict: true }));
  const { items } = await world.call('jobs.items', { jobId, actions: ['leave', 'fail'], from: 0, count: 10 });
  expect(items.map(({ reason }) => reason)).toEqual(problems);
});

test('a create that is resent after a lost request still gets its missing parent', async () => {
  const { world, id, undo, runOther, paths } = await change({ '/t': OPEN, '/t/a': OPEN }, 'delete /t/a');
  await runOther(world.other.delete('/t', -1));
  const faults: 'loseRequest'[] = ['loseRequest'];
  world.beforeWrite = () => faults.pop() ?? 'none';
  expect([await undo(id), paths()]).toEqual([[], ['/t', '/t/a']]);
});

test('a resent create whose reply is lost is recorded, so that it can be undone', async () => {
  const { world, id, undo, newest, paths } = await change({ '/t': OPEN }, 'delete /t');
  const faults: ('loseRequest' | 'loseReply')[] = ['loseRequest', 'loseReply'];
  world.beforeWrite = () => faults.shift() ?? 'none';
  expect([await undo(id), paths()]).toEqual([[], ['/t']]);
  expect([await undo(await newest()), paths()]).toEqual([[], []]);
});

test.each([
  ['first', PRIVATE, OPEN],
  ['last', OPEN, PRIVATE],
])('an overwrite that sets the ACL %s keeps a write that follows its lost reply', async (_order, oldAcl, newAcl) => {
  const { world, id, undo, create } = await change({ '/t': oldAcl }, 'delete /t');
  await create('/t', newAcl, CreateMode.PERSISTENT, 'recreated');
  world.beforeWrite = ({ type }) => {
    if (type !== 'setData') return 'none';
    world.beforeWrite = () => 'none';
    queueMicrotask(() => void world.other.setData('/t', THEIRS, -1));
    return 'loseReply';
  };
  expect(await undo(id, null, 'overwrite')).toEqual(['changed']);
  expect(world.tree.get('/t')?.data).toBe('theirs');
});

test.each([
  ['may be written', 'world:anyone:rwa'],
  ['may be written only after its ACL is restored', 'world:anyone:ra'],
])('an overwrite restores the value and a wider ACL of a recreated znode that %s', async (_title, newAcl) => {
  const { world, undo, newest, create } = await change({ '/t': OPEN }, 'set /t mine');
  expect(await world.runConsole('delete /t')).toMatchObject({ failed: false });
  const deletion = await newest();
  await create('/t', newAcl, CreateMode.PERSISTENT, 'recreated');
  expect(await undo(deletion, null, 'overwrite')).toEqual([]);
  expect(world.tree.get('/t')?.data).toBe('mine');
  expect((await world.run(world.other.getACL('/t'), 'other')).acl).toEqual(parseAclList(OPEN));
});

test('an entry that fails again after the deferred ACLs are restored is reported', async () => {
  const { id, undo, create } = await change({ '/s': PRIVATE, '/s/a': OPEN, '/t': OPEN }, 'cp -r -f /s /t');
  await create('/t/a/theirs');
  expect(await undo(id)).toEqual(['a hasChildren']);
});

test.each([
  ['the user selects its entries', [0, 1], false],
  ['the user accepts a part', null, true],
])('a conflict in a transaction blocks only its own entry if %s', async (_title, indexes, allowsPartial) => {
  const { id, undo, create, paths } = await change({ '/t': OPEN, '/t/a': OPEN }, 'txn "delete /t/a" "create /t/b x"');
  await create('/t/a', OPEN, CreateMode.PERSISTENT, 'theirs');
  expect([await undo(id, indexes, 'leave', allowsPartial), paths()]).toEqual([['a exists'], ['/t', '/t/a']]);
});

test('a changed copy does not prevent the undo of a move from deleting the other copies', async () => {
  const znodes = { '/t': OPEN, '/t/a': OPEN, '/t/a/x': OPEN, '/t/b': OPEN };
  const { world, id, undo, runOther, paths } = await change(znodes, 'mv /t /t2');
  await runOther(world.other.setData('/t2/a/x', THEIRS, -1));
  await undo(id, null, 'leave', true);
  expect(paths().sort()).toEqual([...Object.keys(znodes), '/t2', '/t2/a', '/t2/a/x']);
});

test('an undo of selected entries does not fail because another entry is damaged', async () => {
  const { world, id, undo, paths } = await change({ '/t': OPEN, '/t/a': OPEN }, 'deleteall /t');
  (world.transfer.history.files.get(`${id}.log`) as string[])[1] = 'damaged';
  expect([await undo(id, [0]), paths()]).toEqual([[], ['/t']]);
});

test("the undo of a copy does not expose another client's later value", async () => {
  const { world, id, undo, runOther } = await change({ '/s': PRIVATE, '/t': OPEN }, 'cp -r -f /s /t');
  await runOther(world.other.setData('/t', THEIRS, -1));
  expect(await undo(id, null, 'leave', true)).toEqual(['changed', 'exposesValue']);
  await expect(world.run(world.other.getData('/t'), 'other')).rejects.toMatchObject({ code: 'NoAuth' });
});

test.each(['cp -r -f /s /t', 'delete /t'])(
  'the undo of "%s" restores a private value after an ACL that is partly wider',
  async (command) => {
    const readable = `${ALICE_DIGEST_ID}:cdrwa,world:anyone:r`;
    const { world, id, undo, create } = await change({ '/s': readable, '/t': PRIVATE }, command);
    if (!world.tree.has('/t')) await create('/t', readable, CreateMode.PERSISTENT, 'recreated');
    const writes: string[] = [];
    world.beforeWrite = ({ type }) => {
      writes.push(type);
      return 'none';
    };
    expect(await undo(id, null, 'overwrite')).toEqual([]);
    expect([writes.slice(-2), world.tree.get('/t')?.data]).toEqual([['setAcl', 'setData'], 'old /t']);
  },
);

test.each(['mv /t /t2', 'deleteall /t'])('the undo of %s restores the sequence counter', async (command) => {
  const { world, create, newest, undo } = await setUp({ '/t': OPEN, '/t/a0000000000': OPEN, '/t/b': OPEN });
  await world.run(world.other.delete('/t/b', -1), 'other');
  expect(await world.runConsole(command)).toMatchObject({ failed: false });
  expect(await undo(await newest())).toEqual([]);
  expect((await create('/t/n', OPEN, CreateMode.PERSISTENT_SEQUENTIAL)).path).toBe('/t/n0000000002');
});

test('a denied write in the undo of a transaction is reported only for its own znode', async () => {
  const { world, id, undo, runOther, paths } = await change(
    { '/t': OPEN, '/t/a': OPEN },
    'txn "create /t/a/x x" "create /t/b x"',
  );
  await runOther(world.other.setACL('/t/a', parseAclList('world:anyone:r'), -1));
  expect((await undo(id)).sort()).toEqual(['a/x NoAuth', 'b allOrNothing']);
  expect([await undo(id, null, 'leave', true), paths()]).toEqual([['a/x NoAuth'], ['/t', '/t/a', '/t/a/x']]);
});
