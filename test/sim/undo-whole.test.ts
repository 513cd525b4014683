/** Tests that an undo treats a transaction as a whole, and creates missing parents. */

import { expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { ALICE_DIGEST_ID, OPEN_ACL_TEXT as OPEN } from './undo/choices.ts';
import { setUp } from './undo/set-up.ts';

const ORIGINAL = ['/t', '/t/a', '/t/b'];
const RENAMED = ['/t2', '/t2/a', '/t2/b'];
const PRIVATE = `${ALICE_DIGEST_ID}:cdrwa`;

async function rename() {
  const fixture = await setUp(Object.fromEntries(ORIGINAL.map((path) => [path, OPEN])));
  const { world } = fixture;
  await world.call('node.rename', { connectionId: world.connectionId, path: '/t', to: '/t2' });
  return {
    ...fixture,
    id: await fixture.newest(),
    paths: () => fixture.paths().sort(),
    writeChild: () => world.run(world.other.setData('/t2/a', encodeUtf8('theirs'), -1), 'other'),
  };
}

test.each(['none', 'loseReply', 'loseRequest'] as const)(
  'a rename is undone in one transaction (fault: %s)',
  async (fault) => {
    const { world, id, undo, paths, newest } = await rename();
    const sent: string[] = [];
    world.beforeWrite = ({ type }) => (sent.push(type) === 1 ? fault : 'none');
    expect([await undo(id), paths()]).toEqual([[], ORIGINAL]);
    expect(sent).toEqual(fault === 'loseRequest' ? ['multi', 'multi'] : ['multi']);
    expect([await undo(await newest()), paths()]).toEqual([[], RENAMED]);
  },
);

test('after a write to one child, nothing of a rename is undone until the user accepts a part', async () => {
  const { id, undo, paths, writeChild } = await rename();
  await writeChild();
  expect(await undo(id)).toEqual(expect.arrayContaining(['t2/a changed', 't allOrNothing']));
  expect(paths()).toEqual(RENAMED);
  await undo(id, null, 'leave', true);
  expect(paths()).toEqual([...ORIGINAL, '/t2', '/t2/a']);
});

test('a write between the check and the transaction also leaves the rename whole', async () => {
  const { world, id, undo, paths, writeChild, newest } = await rename();
  world.beforeWrite = () => writeChild().then(() => 'none');
  expect(await undo(id)).toContain('t2/a changed');
  expect([paths(), await newest()]).toEqual([RENAMED, id]);
});

test('the console undoes a part of a transaction only after it has shown the conflict', async () => {
  const { world, id, paths, writeChild } = await rename();
  await writeChild();
  expect((await world.runConsole(`undo --yes ${id.slice(0, 8)}`)).output).toContain('undo --partial');
  expect(paths()).toEqual(RENAMED);
  expect((await world.runConsole(`undo ${id.slice(0, 8)}`)).output).toMatch(/Cannot be undone: \/t2\/a[^]*\[y\/N\]/);
  expect(paths()).toContain('/t');
});

test.each([
  [OPEN, PRIVATE, PRIVATE],
  ['world:anyone:cdrw', OPEN, 'world:anyone:cdrw'],
  [OPEN, 'world:anyone:r', OPEN],
])('below %s, the vanished parents of a znode with %s return with %s', async (top, child, parent) => {
  const { world, newest, undo } = await setUp({ '/t': top, '/t/p': OPEN, '/t/p/q': OPEN, '/t/p/q/a': child });
  await world.runConsole('delete /t/p/q/a');
  for (const path of ['/t/p/q', '/t/p']) await world.run(world.other.delete(path, -1));
  const operationId = await newest();
  const request = { connectionId: world.connectionId, operationId, indexes: null, conflicts: 'leave' } as const;
  expect((await world.call('history.previewUndo', request)).parents).toEqual(
    ['/t/p', '/t/p/q'].map((path) => ({ path, acl: parent })),
  );
  await world.awaitJob(await world.call('history.undo', { ...request, isStrict: true }));
  expect(world.tree.has('/t/p')).toBe(false);
  expect(await undo(operationId)).toEqual([]);
  expect(world.tree.get('/t/p/q/a')).toMatchObject({ data: 'old /t/p/q/a', acl: child });
  expect(world.tree.get('/t/p/q')).toMatchObject({ data: null, acl: parent });
});

test('the console names a missing parent and its ACL, and asks before it creates it', async () => {
  const { world, newest, paths } = await setUp({ '/t': OPEN, '/t/p': OPEN, '/t/p/a': PRIVATE });
  await world.runConsole('delete /t/p/a');
  await world.run(world.other.delete('/t/p', -1));
  const { output } = await world.runConsole(`undo ${(await newest()).slice(0, 8)}`);
  expect(output).toMatch(/parent \/t\/p has been deleted.* ACL digest:alice[^]*\[y\/N\][^]*Created the missing/);
  expect(paths()).toContain('/t/p/a');
});

test('a transaction whose undo exceeds jute.maxbuffer is undone in steps only after that was announced', async () => {
  const { world, create, newest } = await setUp({ '/t': OPEN });
  const large = 'x'.repeat(600_000);
  for (const path of ['/t/a', '/t/b']) await create(path, OPEN, CreateMode.PERSISTENT, large);
  expect(await world.runConsole('txn "set /t/a 1" "set /t/b 2"')).toMatchObject({ failed: false });
  const operationId = await newest();
  const request = { connectionId: world.connectionId, operationId, indexes: null, conflicts: 'leave' } as const;
  expect((await world.call('history.previewUndo', request)).isStepwise).toBe(true);
  await world.awaitJob(await world.call('history.undo', { ...request, isStrict: true }));
  expect(world.tree.get('/t/a')?.data).toBe('1');
  expect((await world.runConsole(`undo --yes ${operationId.slice(0, 8)}`)).output).toMatch(/needs several[^]*Undoing/);
  expect(['/t/a', '/t/b'].map((path) => world.tree.get(path)?.data === large)).toEqual([true, true]);
});

test('no empty parent takes the place of one that the history can restore', async () => {
  const { world, newest, undo, paths } = await setUp({ '/t': OPEN, '/t/a': OPEN });
  await world.runConsole('delete /t/a');
  const id = await newest();
  await world.runConsole('delete /t');
  expect([await undo(id), paths()]).toEqual([['parentMissing'], []]);
});

test('the password of an auth entry is stored nowhere', async () => {
  const { world, newest, undo } = await setUp({ '/t': OPEN, '/t/a': OPEN });
  const acl = 'auth:bob:hunter2:cdrwa';
  for (const command of [`create /t/b x ${acl}`, `setAcl /t/a ${acl}`, `setAcl -R /t ${acl}`])
    expect((await world.runConsole(command)).failed).toBe(false);
  expect(JSON.stringify(world.store())).not.toContain('hunter2');
  expect(await undo(await newest())).toEqual([]);
});
