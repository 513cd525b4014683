/** Tests that `zooscope undo` destroys no only copy and exposes no later secret, on Apache's server. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { connect } from '#hosts/library/client.ts';
import { OPEN_ACL_TEXT, parseAclList } from '../../sim/undo/choices.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import {
  ANONYMOUS,
  at,
  create,
  FOREIGN,
  OVERWRITE,
  PRIVATE,
  read,
  readValues,
  run,
  runAtTerminal,
  runJson,
  set,
  useScriptServer,
  world,
} from './script-support.ts';

const move = (...flags: string[]) => run(['move', ...at('/a'), ...at('/b'), ...flags]);
const remove = async (...paths: string[]): Promise<void> => {
  for (const path of paths) await world.superuser.delete(`${world.root}/${path}`, -1);
};

/** Copies `a/x`, and stops at `a/z`. */
async function stopMoveAtConflict(): Promise<string[]> {
  await create({ a: '', 'a/x': 'one', 'a/z': 'two', b: '', 'b/z': 'other' });
  const { code, undo } = await move();
  expect([code, (await readValues())['b/x']]).toEqual([3, 'one']);
  return undo;
}

/** Returns the IDs of the halves of the undo, the source's first. */
async function moveAndUndo(): Promise<string[]> {
  await create({ a: 'root', 'a/x': 'one' });
  const { lines } = await runJson((await move()).undo);
  return lines.flatMap(({ undoId }) => undoId ?? []);
}

const MOVED = { b: 'root', 'b/x': 'one' };
const RESTORED = { a: 'root', 'a/x': 'one' };

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'zooscope undo at a terminal', () => {
  useScriptServer();

  const CASES = [
    ['keeps', 'delete', [], 1, 'one'],
    ['deletes', 'set', ['newer'], 0, undefined],
  ] as const;
  const confirmAfter = (verb: string, rest: readonly string[]) => ({
    text: 'y',
    meanwhile: [verb, ...at('/a/x'), ...rest],
  });

  test.each(CASES)(
    '%s the copy of a stopped move after a %s of its source during the question',
    async (_outcome, verb, rest, code, value) => {
      const result = await runAtTerminal(await stopMoveAtConflict(), [confirmAfter(verb, rest)]);
      expect([result.code, (await readValues())['b/x']], result.out).toEqual([code, value]);
    },
  );

  test.each([
    ['delete', [], { a: 'root' }],
    ['set', ['newer'], { a: 'root', 'a/x': 'newer' }],
  ])('deletes the copy after a %s of the restored source during the second question', async (verb, rest, values) => {
    await create(RESTORED);
    const result = await runAtTerminal((await move()).undo, ['y', confirmAfter(verb, rest)]);
    expect([result.code, await readValues()], result.out).toEqual([0, values]);
  });

  test('can bring back a value whose restored source was deleted during the second question', async () => {
    await create(RESTORED);
    const { out } = await runAtTerminal((await move()).undo, ['y', confirmAfter('delete', [])]);
    const [, redoId = ''] = /zooscope undo (\w{8})/.exec(out) ?? [];
    expect([(await run(['undo', redoId])).code, await readValues()]).toEqual([0, MOVED]);
  });

  test('deletes the copy without further options once its source is back', async () => {
    const undo = await stopMoveAtConflict();
    expect((await runAtTerminal(undo, [confirmAfter('delete', [])])).out).toContain('may be the only copy');

    await create({ 'a/x': 'one' });
    expect([(await run(undo)).code, (await readValues())['b/x']]).toEqual([0, undefined]);
  });
});

describeWithPrerequisites(['java', 'zookeeper'], 'zooscope undo', () => {
  useScriptServer();

  test('keeps the copies of a stopped move that a second run has completed, until that run is undone', async () => {
    const first = await stopMoveAtConflict();
    const second = await move(...OVERWRITE);
    const moved = await readValues();

    for (const flags of [['--dry-run'], [], ['--overwrite']]) {
      const { code, error, err } = await runJson([...first, ...flags]);
      expect([code, error, await readValues()]).toEqual([1, 'OnlyCopy', moved]);
      expect(err).toContain(`${world.root}/b/x may be the only copy`);
    }

    expect([(await run(second.undo)).code, (await run(first)).code]).toEqual([0, 0]);
    expect(await readValues()).toEqual({ a: '', 'a/x': 'one', 'a/z': 'two', b: '', 'b/z': 'other' });
  });

  test.each([
    ['deleted', () => remove('a/x')],
    ['replaced', () => remove('a/x').then(() => create({ 'a/x': 'new' }))],
    ['made unreadable', () => world.superuser.setACL(`${world.root}/a/x`, parseAclList(FOREIGN), -1)],
  ])('keeps the copies of a stopped move whose source another client has %s', async (_name, interfere) => {
    const undo = await stopMoveAtConflict();
    await interfere();
    expect([(await run(undo)).code, (await readValues())['b/x']]).toEqual([1, 'one']);
  });

  test.each([
    ['updated', () => set('a/x', 'newer')],
    ['recreated with the same data', () => remove('a/x').then(() => create({ 'a/x': 'one' }))],
    ['deleted together with its copy', () => remove('a/x', 'b/x')],
  ])('undoes a stopped move whose source another client has %s', async (_name, interfere) => {
    const undo = await stopMoveAtConflict();
    await interfere();
    expect([(await run(undo)).code, (await readValues())['b/x']]).toEqual([0, undefined]);
  });

  test('undoes a plain copy whose source is gone', async () => {
    await create({ a: 'one' });
    const { undo } = await run(['copy', ...at('/a'), ...at('/b')]);
    await remove('a');
    expect([(await run(undo)).code, await readValues()]).toEqual([0, {}]);
  });

  test('prints and lists one ID that redoes a move', async () => {
    await create(RESTORED);
    const { out, undo: redo } = await run((await move()).undo);
    expect(out.match(/zooscope undo \w+/g)).toHaveLength(1);
    expect((await run(['undo'])).out.match(/^\w{8} .* undo /gm)).toEqual([expect.stringContaining(redo[1]!)]);

    expect([(await run([...redo, '--dry-run'])).code, await readValues()]).toEqual([0, RESTORED]);
    const redone = await run(redo);
    expect([redone.code, await readValues()]).toEqual([0, MOVED]);
    expect([(await run(redone.undo)).code, await readValues()]).toEqual([0, RESTORED]);
  });

  test('says that a redo needs the same credentials, unless the undo had none', async () => {
    await create(RESTORED);
    const undone = await run((await move()).undo);
    expect(undone.out).toContain('to undo this, run with the same credentials:');
    expect((await run(undone.undo, ANONYMOUS)).out).toContain('to undo this, run:');
  });

  test('keeps the counter of an empty parent through the redo of a move, and its undo', async () => {
    const readCversion = async (path: string) => (await world.superuser.exists(`${world.root}/${path}`)).stat?.cversion;
    await create({ a: '', 'a/x': '', 'a/y': '' });
    await remove('a/x', 'a/y');

    const redone = await run((await run((await move()).undo)).undo);
    expect(await readCversion('b')).toBe(4);
    await run(redone.undo);
    expect(await readCversion('a')).toBe(4);
  });

  test.each([
    [0, 1],
    [1, 0],
  ])('redoes a move with the ID of half %i, and lets a script run that of half %i too', async (first, second) => {
    const ids = await moveAndUndo();
    expect([(await run(['undo', ids[first]!])).code, await readValues()]).toEqual([0, MOVED]);
    expect([(await run(['undo', ids[second]!])).code, await readValues()]).toEqual([0, MOVED]);
  });

  test('keeps the source if a redo cannot write the target', async () => {
    const [source] = await moveAndUndo();
    await create({ b: 'taken' });
    expect([(await run(['undo', source!])).code, await readValues()]).toMatchObject([1, RESTORED]);
  });

  test('keeps the values that an undo has put back if the redo cannot write their copies', async () => {
    await create({ a: 'moved', b: 'old' });
    const { undo: redo } = await run((await move(...OVERWRITE)).undo);
    await set('b', 'later');
    expect([(await run(redo)).code, await readValues()]).toEqual([1, { a: 'moved', b: 'later' }]);
  });

  test('the console lists the move of a command once, and undoes and redoes it whole', async () => {
    await create(RESTORED);
    const sh = (command: string) => run(['sh', world.address, '--yes', '-c', command]);
    const { undo } = await move();
    expect((await sh('undo --list')).out.trim().split('\n')).toEqual([expect.stringContaining(undo[1]!)]);

    expect([(await sh(undo.join(' '))).code, await readValues()]).toEqual([0, RESTORED]);
    const changes = (await runJson(['undo'])).lines as unknown as { id: string }[];
    expect(changes).toMatchObject([{ kind: 'undo' }, { kind: 'move', state: 'undone' }]);
    expect([(await run(['undo', changes[0]!.id])).code, await readValues()]).toEqual([0, MOVED]);
  });

  test('warns in the manual steps of a move that the second one checks nothing', async () => {
    await create({ a: 'one' });
    writeFileSync(join(world.home, 'undo'), '');
    const { out } = await move('--archive', join(world.home, 'old.jsonl'));
    expect(out).toMatch(/zooscope import.*\n.*zooscope import.*\n +warning: the second command deletes the copy/);
  });

  test.each([
    ['keeps', 'secret', [], 1, PRIVATE],
    ['keeps', 'secret', ['--overwrite'], 1, PRIVATE],
    ['restores', 'secret', ['--accept-acl'], 0, OPEN_ACL_TEXT],
    ['restores', 'equal', [], 0, OPEN_ACL_TEXT],
  ])('%s the ACL that an import has set if the value is "%s" now (%j)', async (_verb, value, flags, code, acl) => {
    await create({ a: 'equal' }, PRIVATE);
    await create({ b: 'equal' });
    const file = join(world.home, 'a.jsonl');
    await run(['export', ...at('/a'), '-o', file]);
    const { undo } = await run(['import', file, ...at('/b'), ...OVERWRITE]);
    await set('b', value);
    expect([(await run([...undo, ...flags])).code, (await read()).get('b')]).toMatchObject([
      code,
      { data: value, acl },
    ]);
  });

  test('refuses --yes without an ID', async () => {
    expect(await run(['undo', '--yes'])).toMatchObject({ code: 2, err: expect.stringContaining('needs the ID') });
    expect((await run(['undo'])).code).toBe(0);
  });

  test('restores a value of 2 MB with --jute-maxbuffer', async () => {
    const juteMaxBuffer = 4_000_000;
    const server = await startApacheStandalone({ jvm: [`-Djute.maxbuffer=${juteMaxBuffer}`] });
    // The library passes this undocumented option on to its client.
    const client = await connect(server.connectString, { juteMaxBuffer } as Parameters<typeof connect>[1]);
    try {
      await client.create('/large', Buffer.alloc(2_000_000, 'x'));
      const at = [server.connectString, '/large'];
      for (const command of [
        ['delete', ...at],
        ['set', ...at, 'small'],
      ]) {
        const { undo } = await run(command);
        expect((await run(undo)).code).toBe(1);
        expect((await run([...undo, '--jute-maxbuffer', `${juteMaxBuffer}`])).code).toBe(0);
        expect((await client.exists('/large')).stat?.dataLength).toBe(2_000_000);
      }
    } finally {
      await client.close();
      await server.stopAll();
    }
  });
});
