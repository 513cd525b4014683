/** Tests the sequence counters of moves and undos with the window's services. */

import { expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { OPEN_ACL_TEXT as OPEN } from './undo/choices.ts';
import { setUp } from './undo/set-up.ts';

/** Creates `/t/q` with the given children, and with a counter that is higher by five. */
async function setUpParent(...children: string[]) {
  const fixture = await setUp({ '/t': OPEN, '/t/q': OPEN });
  const { world, create } = fixture;
  for (let step = 0; step < 5; step++) {
    await create('/t/q/gone');
    await world.run(world.other.delete('/t/q/gone', -1), 'other');
  }
  for (const child of children) await create(`/t/q/${child}`);

  const readCounter = async () => getSequenceCounter((await world.run(world.other.getData('/t/q'))).stat);
  async function undoNewest() {
    const request = { connectionId: world.connectionId, operationId: await fixture.newest(), indexes: null };
    return world.awaitJob(await world.call('history.undo', { ...request, conflicts: 'leave' }));
  }
  return { ...fixture, readCounter, undoNewest };
}

test.each([
  ['deleteall /t', ['item-0000000005'], 6, undefined],
  ['deleteall /t', ['port'], 1, 1],
  ['mv /t /u', ['port'], 1, 1],
  ['delete /t/q', [], 0, undefined],
  ['deleteall /t', ['run-1767225600'], 1, undefined],
  ['mv /t /u', [], 5, undefined],
  ['txn "delete /t/q/item-0000000005" "delete /t/q"', ['item-0000000005'], 6, undefined],
  ['txn "delete /t/q/port" "delete /t/q"', ['port'], 1, 1],
])('the undo of %s with the children %j leaves the counter %i', async (command, children, counter, skipped) => {
  const { world, readCounter, undoNewest } = await setUpParent(...children);
  expect(await world.runConsole(command)).toMatchObject({ failed: false });

  const { state, counters } = await undoNewest();
  expect([state, await readCounter(), counters?.skipped]).toEqual(['done', counter, skipped]);
});

test.each([
  ['item-0000000001', 6, 0],
  ['item-0000000000', 1, 1],
])('an undo of %s into a recreated queue leaves the counter %i', async (child, counter, behind) => {
  const { world, create, readCounter, undoNewest } = await setUpParent(child);
  await world.runConsole('deleteall /t/q');
  await create('/t/q');

  const { counters } = await undoNewest();
  expect([await readCounter(), counters?.behind.count, counters?.colliding?.count]).toEqual([
    counter,
    behind,
    undefined,
  ]);
});

test('an undo leaves the counter of an empty container at 0, because the server would delete it', async () => {
  const { world, create, newest, undo } = await setUp({});
  await world.runConsole('create -c /t');
  await create('/t/lock', OPEN, CreateMode.PERSISTENT);
  await world.run(world.other.delete('/t/lock', -1), 'other');

  // The second undo recreates the container.
  expect([await undo(await newest()), await undo(await newest())]).toEqual([[], []]);
  expect((await world.run(world.other.getData('/t'))).stat.cversion).toBe(0);
});

test('the undo of a move deletes a copy that the move has updated', async () => {
  const { world, undoNewest } = await setUpParent();
  world.beforeWrite = async ({ path }) => {
    if (path.includes('zooscope-counter-')) await world.run(world.other.setData('/t', encodeUtf8('new'), -1), 'other');
    return 'none' as const;
  };
  expect(await world.runConsole('mv /t /u')).toMatchObject({ failed: false });
  expect(world.tree.get('/u')).toMatchObject({ data: 'new', version: 1 });
  world.beforeWrite = () => 'none';

  const { counts } = await undoNewest();
  expect([counts.leave + counts.fail, world.tree.get('/t')?.data, world.tree.has('/u')]).toEqual([0, 'new', false]);
});
