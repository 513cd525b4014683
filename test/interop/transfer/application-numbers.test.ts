/** Tests that copies, imports, moves and undos keep the counters and versions in use, on Apache's server. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Perms, WORLD_ANYONE_ID } from '#core/model/acl.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { CreateMode, Op } from '#hosts/library/client.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { createWithCounter } from './cleanup-suite.ts';
import { at, create, OVERWRITE, readValues, run, runJson, start, useScriptServer, world } from './script-support.ts';

const OVER_THE_LIMIT = 12_000;
const SCHEMA = 'metadata format version: 1\nindex granularity:';

const absolute = (path: string): string => `${world.root}/${path}`;
const readStat = async (path: string) => (await world.superuser.getData(absolute(path))).stat;
const readCounter = async (path: string) => getSequenceCounter(await readStat(path));
const readVersion = async (path: string) => (await readStat(path)).version;
const createParent = (path: string, counter: number) => createWithCounter(world.superuser, absolute(path), counter);
const enqueue = (path: string, mode: CreateMode = CreateMode.PERSISTENT_SEQUENTIAL) =>
  world.superuser.create(absolute(`${path}/item-`), null, { mode });
const runInConsole = (line: string) => run(['sh', world.address, '--yes', '-c', line]);
const sides = (): string[] => [...at('/a'), ...at('/b')];
const consoleSides = (): string => `${absolute('a')} ${absolute('b')}`;

/** Creates the queue `a` with three entries, after others have been consumed. */
async function createQueue(consumed: number): Promise<void> {
  await createParent('a', consumed);
  for (let entry = 0; entry < 3; entry++) await enqueue('a');
}

async function createAtVersion(path: string, data: string, version: number): Promise<void> {
  await create({ [path]: data });
  const writes = Array.from({ length: version }, () => Op.setData(absolute(path), Buffer.from(data), -1));
  if (version > 0) await world.superuser.multi(writes);
}

async function createTable(root: string, alters: number): Promise<void> {
  const replica = `${root}/replicas/ch1`;
  await create({ [root]: '', [`${root}/replicas`]: '', [replica]: '', [`${replica}/metadata_version`]: `${alters}` });
  await createAtVersion(`${root}/metadata`, `${SCHEMA} ${alters}`, alters);
}

type Route = (...options: string[]) => ReturnType<typeof run>;

const COPIES: Record<string, Route> = {
  copy: (...options) => run(['copy', ...sides(), ...options]),
  import: async (...options) => {
    const file = join(world.home, 'a.jsonl');
    await run(['export', ...at('/a'), '-o', file, '--overwrite-file']);
    return run(['import', file, ...at('/b'), ...options]);
  },
  'cp -r': (...options) => runInConsole(`cp -r ${options.join(' ')} ${consoleSides()}`),
};
const MOVES: Record<string, Route> = {
  move: (...options) => run(['move', ...sides(), ...options]),
  mv: (...options) => runInConsole(`mv ${options.join(' ')} ${consoleSides()}`),
};
const TRANSFERS = Object.entries({ ...COPIES, ...MOVES });

/** Each deletes `a`, and returns the arguments of its undo. */
const DELETIONS = Object.entries({
  'the command': async () => (await run(['delete', ...at('/a'), '--recursive', '--yes'])).undo,
  'the console': async () => {
    await runInConsole(`deleteall ${absolute('a')}`);
    const { id } = JSON.parse((await run(['undo', '--json'])).out) as { id: string };
    return ['undo', id, '--yes'];
  },
});

describeWithPrerequisites(['java', 'zookeeper'], 'counters and versions that applications depend on', () => {
  useScriptServer();

  test.each(Object.entries(COPIES))('%s lets a queue continue after its last entry', async (_name, copy) => {
    await createQueue(40);

    expect((await copy()).code).toBe(0);
    expect((await enqueue('b')).path).toBe(absolute('b/item-0000000043'));
  });

  test('a copy writes nothing more for a held lock, an empty parent or another znode named metadata', async () => {
    await create({ a: '' });
    await createParent('a/lock', OVER_THE_LIMIT);
    await enqueue('a/lock', CreateMode.EPHEMERAL_SEQUENTIAL);
    await createParent('a/empty', 40);
    await createParent('a/phones', 40);
    await create({ 'a/phones/0612345620': '' });
    await createAtVersion('a/metadata', 'mine', 3);

    expect([(await run(['copy', ...sides()])).code, await readCounter('b/phones')]).toEqual([0, 1]);
    expect([await readCounter('b/lock'), await readCounter('b/empty'), await readVersion('b/metadata')]).toEqual([
      0, 0, 0,
    ]);
  });

  test.each(TRANSFERS)('%s of a counter above the limit fails until an option decides', async (_name, transfer) => {
    await createQueue(OVER_THE_LIMIT);

    await transfer();
    expect(await readValues()).not.toHaveProperty(`b/item-00000${OVER_THE_LIMIT}`);

    for (let attempt = 0; attempt < 2; attempt++) {
      const { code, out, err } = await transfer();
      expect([code, err]).toEqual([1, expect.stringMatching(/--keep-counters.*--no-keep-counters/)]);
      expect(out).not.toContain('run the same command');
    }
    expect(await readCounter('a')).toBe(OVER_THE_LIMIT + 3);

    expect([(await transfer('--keep-counters')).code, await readCounter('b')]).toEqual([0, OVER_THE_LIMIT + 3]);
  });

  test.each(TRANSFERS)('%s with --no-keep-counters resets a counter above the limit', async (_name, transfer) => {
    await createQueue(OVER_THE_LIMIT);
    expect([(await transfer('--no-keep-counters')).code, await readCounter('b')]).toEqual([0, 3]);
  });

  test.each(TRANSFERS)('%s keeps the numbers of ClickHouse, Kafka and BookKeeper', async (_name, transfer) => {
    await createTable('a', 2);
    await create({ 'a/brokers': '', 'a/block_numbers': '' });
    await createAtVersion('a/brokers/seqid', '', 7);
    await createParent('a/block_numbers/202701', 30);
    await createParent('a/idgen', 20);
    await create({ 'a/counters': '', 'a/max_log_ptr': '9' });
    for (const parent of ['a/counters/producer-name', 'a/counter']) await createParent(parent, 10);

    const { code, err } = await transfer();

    expect([code, err]).toEqual([0, expect.not.stringContaining('warning')]);
    expect([await readVersion('b/metadata'), await readVersion('b/brokers/seqid')]).toEqual([2, 7]);
    expect([await readCounter('b/block_numbers/202701'), await readCounter('b/idgen')]).toEqual([30, 20]);
    expect([await readCounter('b/counters/producer-name'), await readCounter('b/counter')]).toEqual([10, 10]);
    expect(await readValues()).toHaveProperty('b/metadata', `${SCHEMA} 2`);
  });

  test.each(['copy', 'move'])('a killed %s raises a version exactly to that of its source', async (verb) => {
    await create({ a: '', 'a/brokers': '' });
    await createAtVersion('a/brokers/seqid', '', 300);

    const first = start([verb, ...sides(), '--rate', '30']);
    const readSteps = () => readVersion('b/brokers/seqid').catch(() => 0);
    await expect.poll(readSteps, { interval: 10, timeout: 30_000 }).toBeGreaterThan(0);
    first.child.kill('SIGKILL');
    await first.ended;
    expect(await readSteps()).toBeLessThan(300);

    expect([(await run([verb, ...sides(), '--resume'])).code, await readSteps()]).toEqual([0, 300]);
  });

  test.each(TRANSFERS)('%s into a queue that the application has created lets it continue', async (_name, transfer) => {
    await createQueue(40);
    await create({ b: '' });

    expect(await transfer()).toMatchObject({ code: 0, err: expect.not.stringContaining('lower') });
    expect((await enqueue('b')).path).toBe(absolute('b/item-0000000043'));
  });

  test.each(Object.entries(COPIES))(
    '%s advances a queue whose entries an earlier run has copied',
    async (_name, copy) => {
      await createQueue(40);
      expect([(await copy('--no-keep-counters')).code, await readCounter('b')]).toEqual([0, 3]);

      expect([(await copy()).code, await readCounter('b')]).toEqual([0, 43]);
    },
  );

  test('a copy into an existing queue writes nothing above the limit', async () => {
    await createQueue(OVER_THE_LIMIT);
    await create({ b: '' });

    expect([(await run(['copy', ...sides()])).code, await readCounter('b')]).toEqual([1, 0]);
  });

  test.each(Object.entries(MOVES))(
    '%s keeps its source if an existing znode has a lower version',
    async (_name, move) => {
      await create({ a: '', 'a/brokers': '', b: '', 'b/brokers': '', 'b/brokers/seqid': '' });
      await createAtVersion('a/brokers/seqid', '', 2);

      expect([(await move()).code !== 0, await readVersion('a/brokers/seqid')]).toEqual([true, 2]);
      expect([(await move('--keep-counters')).code, await readVersion('b/brokers/seqid')]).toEqual([0, 2]);
    },
  );

  test.each(Object.entries(COPIES))(
    '%s keeps the counter of a queue that its user may only read',
    async (_name, copy) => {
      const acl = [{ perms: Perms.READ, id: WORLD_ANYONE_ID }];
      await createQueue(40);
      await world.superuser.setACL(absolute('a'), acl, -1);

      expect([(await copy()).code, await readCounter('b')]).toEqual([0, 43]);
      expect((await world.superuser.getACL(absolute('b'))).acl).toEqual(acl);
    },
  );

  // The first checkpoint follows 500 znodes.
  test.each([
    ['before', { entries: 100, killedAt: 1, rate: 50 }],
    ['after', { entries: 1_500, killedAt: 900, rate: 600 }],
  ])('a copy that is killed %s its first checkpoint keeps the counter of a read-only queue', async (_when, plan) => {
    const acl = [{ perms: Perms.READ, id: WORLD_ANYONE_ID }];
    const entry = Op.create(absolute('a/item-'), null, { mode: CreateMode.PERSISTENT_SEQUENTIAL });
    await createParent('a', 40);
    await world.superuser.multi(Array.from({ length: plan.entries }, () => entry));
    await world.superuser.setACL(absolute('a'), acl, -1);

    const first = start(['copy', ...sides(), '--rate', String(plan.rate)]);
    const countCopies = () => readCounter('b').catch(() => 0);
    await expect.poll(countCopies, { interval: 10, timeout: 30_000 }).toBeGreaterThanOrEqual(plan.killedAt);
    first.child.kill('SIGKILL');
    await first.ended;
    expect(await countCopies()).toBeLessThan(40 + plan.entries);

    const { code } = await run(['copy', ...sides(), '--resume']);
    expect([code, await readCounter('b')]).toEqual([0, 40 + plan.entries]);
    expect((await world.superuser.getACL(absolute('b'))).acl).toEqual(acl);
  });

  test('a copy predicts the steps of a read-only queue, and takes none for other read-only parents', async () => {
    await create({ a: '' });
    for (const parent of ['a/queue', 'a/plain']) await createParent(parent, 40);
    await enqueue('a/queue');
    await create({ 'a/plain/url': '' });
    for (const parent of ['a/queue', 'a/plain'])
      await world.superuser.setACL(absolute(parent), [{ perms: Perms.READ, id: WORLD_ANYONE_ID }], -1);

    expect((await run(['copy', ...sides(), '--dry-run'])).out).toContain(
      'would advance the sequence counter of 1 znode',
    );
    expect((await run(['copy', ...sides()])).code).toBe(0);
    expect([await readCounter('b/queue'), await readCounter('b/plain')]).toEqual([41, 1]);
  });

  test('a copy that may not delete the children of a queue names the option that continues', async () => {
    await createQueue(40);
    await world.superuser.setACL(absolute('a'), [{ perms: Perms.READ | Perms.CREATE, id: WORLD_ANYONE_ID }], -1);

    expect(await run(['copy', ...sides()])).toMatchObject({
      code: 1,
      out: expect.stringContaining('--no-keep-counters'),
    });
    expect((await run(['copy', ...sides(), '--no-keep-counters'])).code).toBe(0);
  });

  test('a move keeps its source if an ACL forbids raising a version', async () => {
    await create({ a: '', 'a/brokers': '' });
    await createAtVersion('a/brokers/seqid', '', 7);
    await world.superuser.setACL(
      absolute('a/brokers/seqid'),
      [{ perms: 17, id: { scheme: 'world', id: 'anyone' } }],
      -1,
    );

    const { code, out } = await run(['move', ...sides()]);

    expect(code).not.toBe(0);
    expect([out, await readVersion('a/brokers/seqid')]).toEqual([
      expect.stringContaining('cannot advance the version'),
      7,
    ]);
  });

  test.each(DELETIONS)('the undo of a deletion by %s restores listed counters and versions', async (_name, remove) => {
    await createTable('a', 2);
    await createParent('a/idgen', 20);
    await createParent('a/counter', 10);
    await create({ 'a/max_log_ptr': '9' });

    expect((await run(await remove())).code).toBe(0);
    expect(await readCounter('a/counter')).toBe(10);
    expect([await readCounter('a/idgen'), await readVersion('a/metadata')]).toEqual([20, 2]);
  });

  test.each(DELETIONS)('the undo of a deletion by %s waits for a decision above the limit', async (_name, remove) => {
    await create({ a: '' });
    await createParent('a/idgen', OVER_THE_LIMIT);
    const undo = await remove();

    const { code, err } = await run(undo);
    expect([code, err, await readValues()]).toEqual([1, expect.stringContaining('--keep-counters'), {}]);

    expect([(await run([...undo, '--keep-counters'])).code, await readCounter('a/idgen')]).toEqual([0, OVER_THE_LIMIT]);
  });

  test('the undo of a deletion into a recreated queue waits for a decision above the limit', async () => {
    await createQueue(OVER_THE_LIMIT);
    const { undo } = await run(['delete', ...at('/a'), '--recursive', '--yes']);
    await create({ a: '' });

    expect([(await run(undo)).code, await readCounter('a')]).toEqual([1, 0]);
    expect([(await run([...undo, '--keep-counters'])).code, await readCounter('a')]).toEqual([0, OVER_THE_LIMIT + 3]);
  });

  test.each([
    ['copy', (flags: string[]) => ['copy', ...sides(), ...OVERWRITE, ...flags]],
    ['move', (flags: string[]) => ['move', ...sides(), ...OVERWRITE, ...flags]],
    ['mirror', (flags: string[]) => ['sh', world.address, '-c', `cp -r -f ${flags.join(' ')} ${consoleSides()}`]],
  ])('a %s that would leave the versions of a ClickHouse table unequal needs its option', async (name, getCommand) => {
    await createTable('a', 3);
    await createTable('b', 1);
    const option = '--accept-table-version';

    const { code, err } = await run([...getCommand(['--no-keep-counters']), '--yes']);
    expect([code !== 0, err, await readVersion('b/metadata')]).toEqual([true, expect.stringContaining(option), 1]);

    const forced = await run([...getCommand([option]), '--yes']);
    // A move keeps its source, which alone has the right version.
    expect([forced.code, await readVersion('b/metadata')], forced.err).toEqual([name === 'move' ? 3 : 0, 2]);
  });

  test('an overwrite that leaves those versions equal needs no option', async () => {
    await createTable('a', 2);
    await createTable('b', 1);

    const { code, warnings } = await runJson(['copy', ...sides(), ...OVERWRITE]);
    expect([code, warnings, await readVersion('b/metadata')]).toEqual([0, [], 2]);
  });

  test('a move completes if its own overwrite gives the target the version of the source', async () => {
    await createTable('a', 2);
    await createTable('b', 1);

    expect([(await run(['move', ...sides(), ...OVERWRITE])).code, await readVersion('b/metadata')]).toEqual([0, 2]);
  });
});
