/** Tests the sequence counters of moves and undos with the commands and the console, on Apache's server. */

import { readdirSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { connect, CreateMode } from '#hosts/library/client.ts';
import { parseAclList } from '../../sim/undo/choices.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { createWithCounter } from './cleanup-suite.ts';
import { at, create, OVERWRITE, readValues, run, set, start, useScriptServer, world } from './script-support.ts';

const absolute = (path: string): string => `${world.root}/${path}`;
const readStat = async (path: string) => (await world.superuser.getData(absolute(path))).stat;
const readCounter = async (path: string) => getSequenceCounter(await readStat(path));
const createParent = (path: string, counter: number) => createWithCounter(world.superuser, absolute(path), counter);
const enqueue = () => world.superuser.create(absolute('q/item-'), null, { mode: CreateMode.PERSISTENT_SEQUENTIAL });
const move = (...options: string[]) => ['move', ...at('/a'), ...at('/b'), ...options];
const runInConsole = (...lines: string[]) =>
  run(['sh', world.address, '--yes', ...lines.flatMap((line) => ['-c', line])]);

/** Creates a queue with three entries, after others have been consumed. */
async function createQueue(consumed: number): Promise<void> {
  await createParent('q', consumed);
  for (let entry = 0; entry < 3; entry++) await enqueue();
}

/** Waits until the move has begun to advance the counter of `b/ids`. */
async function waitForFirstStep(): Promise<void> {
  const readSteps = () => readCounter('b/ids').catch(() => 0);
  await expect.poll(readSteps, { interval: 10, timeout: 30_000 }).toBeGreaterThan(0);
}

const DELETIONS = {
  'the command': async () => {
    const { undo } = await run(['delete', ...at('/q'), '--recursive', '--yes']);
    return () => run(undo);
  },
  'the console': async () => {
    await runInConsole(`deleteall ${absolute('q')}`);
    const { id } = JSON.parse((await run(['undo', '--json'])).out) as { id: string };
    return () => run(['undo', id, '--yes']);
  },
};

describeWithPrerequisites(['java', 'zookeeper'], 'sequence counters', () => {
  useScriptServer();

  test.each([
    ['the command', () => run(move())],
    ['the console', () => runInConsole(`mv ${absolute('a')} ${absolute('b')}`)],
  ])('a move by %s invents no children below a parent with ordinary ones', async (_name, runMove) => {
    await createParent('a', 300);
    await create({ 'a/port': '5432' });

    const { code, out, err } = await runMove();
    expect([code, await readCounter('b')]).toEqual([0, 1]);
    expect(out + err).not.toMatch(/warning|sequence counter/);
  });

  test('a copy warns about the counter of an empty parent, but not of one with ordinary children', async () => {
    await createParent('a', 300);
    const copyTo = (path: string) => run(['copy', ...at('/a'), ...at(path)]);
    expect((await copyTo('/b')).err).toContain('Use --keep-counters');

    await create({ 'a/port': '5432' });
    const { code, out, err } = await copyTo('/c');
    expect([code, err]).toEqual([0, '']);
    expect(out).not.toContain('sequence counter');
  });

  test('a move copies a value that is written while its counters advance, and its undo deletes that copy', async () => {
    await create({ a: '', 'a/status': 'old' });
    await createParent('a/ids', 60);

    // The rate makes the steps last three seconds.
    const moving = run(move('--rate', '20'));
    await waitForFirstStep();
    await set('a/status', 'new');
    const { code, undo } = await moving;
    expect([code, await readValues(), await readCounter('b/ids')]).toEqual([
      0,
      { b: '', 'b/ids': null, 'b/status': 'new' },
      60,
    ]);

    expect((await run(undo)).code).toBe(0);
    expect([await readValues(), await readCounter('a/ids')]).toEqual([{ a: '', 'a/ids': null, 'a/status': 'new' }, 60]);
  });

  /** Stops a move at a conflict, after it has created `b/ids`. */
  async function stopAtConflict(): Promise<void> {
    await create({ a: '', 'a/z': 'source', b: '', 'b/z': 'target', 'b/old': '' });
    await createParent('a/ids', 40);
    await createParent('a/old', 7);
    await set('a/old', '');
    expect((await run(move())).err).toContain('Use --policy overwrite');
  }

  test('--policy overwrite completes a stopped move with its counters, and leaves older znodes alone', async () => {
    await stopAtConflict();

    expect((await run(move(...OVERWRITE, '--dry-run'))).out).toContain('would advance the sequence counter of 1 znode');
    expect((await run(move(...OVERWRITE))).code).toBe(0);
    expect([await readCounter('b/ids'), await readCounter('b/old')]).toEqual([40, 0]);
    expect(readdirSync(join(world.home, 'unfinished-moves'))).toEqual([]);
  });

  test('a move that stopped more than a day ago no longer claims the znodes of its target', async () => {
    await stopAtConflict();
    const folder = join(world.home, 'unfinished-moves');
    writeFileSync(join(folder, 'another-move'), '0x1');
    for (const name of readdirSync(folder)) utimesSync(join(folder, name), 0, 0);

    expect((await run(move(...OVERWRITE))).err).toContain('the sequence counter of 2 znodes is lower');
    expect([await readCounter('b/ids'), readdirSync(folder)]).toEqual([0, []]);
  });

  test.each(['SIGINT', 'SIGKILL'] as const)('--restart after %s keeps the counters', async (signal) => {
    await create({ a: '' });
    await createParent('a/ids', 400);

    const first = start(move('--rate', '30'));
    await waitForFirstStep();
    first.child.kill(signal);
    await first.ended;
    expect(await readValues()).toHaveProperty('a/ids');

    expect([(await run(move('--restart'))).code, await readCounter('b/ids')]).toEqual([0, 400]);
  });

  test.each(Object.entries(DELETIONS))(
    'the undo of a deletion by %s restores the counter of a queue',
    async (_name, remove) => {
      await createQueue(5);
      const undo = await remove();

      const { code, err } = await undo();
      expect([code, (await enqueue()).path]).toEqual([0, absolute('q/item-0000000008')]);
      expect(err).not.toContain('counter');
    },
  );

  test.each([
    ['a move', () => move()],
    ['a deletion', () => ['delete', ...at('/a'), '--recursive', '--yes']],
  ])('the undo of %s restores the counter of a queue beside a znode that has stayed', async (_name, getCommand) => {
    await create({ a: '', 'a/locks': '' });
    await createParent('a/q', 5);
    await world.superuser.create(absolute('a/q/item-'), null, { mode: CreateMode.PERSISTENT_SEQUENTIAL });
    await world.superuser.create(absolute('a/locks/held'), null, { mode: CreateMode.EPHEMERAL });
    const { undo } = await run(getCommand());
    expect(await readValues()).not.toHaveProperty('a/q');

    const { code, out } = await run(undo);

    expect([code, await readCounter('a/q')]).toEqual([0, 6]);
    expect(out).toContain('advanced the sequence counter of 1 znode');
  });

  test.each(['/a', '/a/q'])('the undo of a move keeps a counter if the server ignores the ACL of %s', async (path) => {
    const lax = await startApacheStandalone({ config: { forceSync: 'no' }, jvm: ['-Dzookeeper.skipACL=yes'] });
    onTestFinished(() => lax.stopAll());
    const client = await connect(lax.connectString);
    onTestFinished(() => client.close());
    for (const parent of ['/a', '/a/locks']) await client.create(parent, null);
    await createWithCounter(client, '/a/q', 5);
    await client.create('/a/locks/held', null, { mode: CreateMode.EPHEMERAL });
    await client.setACL(path, parseAclList('ip:192.0.2.1:cdrwa,world:anyone:r'), -1);
    const { undo } = await run(['move', lax.connectString, '/a', lax.connectString, '/b']);
    expect((await client.getChildren('/a')).children).toEqual(['locks']);

    await run(undo);

    expect(getSequenceCounter((await client.getData('/a/q')).stat)).toBe(5);
  });

  test('an undo names the counter of an empty parent that it does not restore beside a znode that has stayed', async () => {
    await create({ a: '', 'a/locks': '' });
    await createParent('a/ids', 5);
    await world.superuser.create(absolute('a/locks/held'), null, { mode: CreateMode.EPHEMERAL });
    const { undo } = await run(['delete', ...at('/a'), '--recursive', '--yes']);

    const { code, out, err } = await run(undo);

    expect([code, await readCounter('a/ids')]).toEqual([0, 0]);
    expect(out + err).toContain(`${absolute('a/ids')} (source 5, target 0)`);
  });

  test.each(Object.entries(DELETIONS))(
    'the undo of a deletion by %s lets a queue continue that the application has recreated',
    async (_name, remove) => {
      await createQueue(5);
      const undo = await remove();
      await createParent('q', 0);

      const { out, err } = await undo();
      expect(out + err).not.toContain('NodeExists');
      expect((await enqueue()).path).toBe(absolute('q/item-0000000008'));
    },
  );

  test("a plain import of a deletion's archive keeps the counter of a queue", async () => {
    await createQueue(5);
    const file = join(world.home, 'queue.jsonl');
    await run(['delete', ...at('/q'), '--recursive', '--yes', '--archive', file]);

    expect([(await run(['import', file, ...at('/q')])).code, await readCounter('q')]).toEqual([0, 8]);
  });
});
