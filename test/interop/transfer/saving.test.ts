/** Tests that the commands save whatever they destroy, and ask before they read many large values. */

import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CreateMode } from '#hosts/library/client.ts';
import { parseAclList } from '../../sim/undo/choices.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  at,
  create,
  FOREIGN,
  importFiles,
  numbered,
  OVERWRITE,
  PRIVATE,
  read,
  readValues,
  run,
  runAtTerminal,
  runJson,
  set,
  start,
  useScriptServer,
  world,
} from './script-support.ts';
import { CLI, spawnProcess } from './support.ts';

const COMMANDS = {
  move: () => ['move', ...at('/a'), ...at('/b')],
  recursive: () => ['delete', ...at('/a'), '--recursive', '--yes'],
  where: () => ['delete', ...at('/a'), '--where', 'name n*', '--yes'],
};
const NAMES = ['move', 'recursive', 'where'] as const;

const createChildren = (values: Record<string, string>, acl?: string) =>
  create({ a: '', ...Object.fromEntries(Object.entries(values).map(([name, data]) => [`a/${name}`, data])) }, acl);
const countChildren = async (path: string) => (await world.superuser.exists(world.root + path)).stat?.numChildren ?? 0;
const LARGE = numbered(5, 'x'.repeat(900_000));
const HIDDEN = `${FOREIGN},world:anyone:cdrw`;
const getOption = (acl: string): string => (acl === HIDDEN ? '--accept-acl' : '--no-archive');
const deleteAll = (flags = '') => ['sh', world.address, '-c', `deleteall ${flags} ${world.root}/a`];
const listChanges = async () => (await runJson(['undo'])).lines as unknown as { id: string }[];

describeWithPrerequisites(['java', 'zookeeper'], 'a command that saves what it destroys', () => {
  useScriptServer();

  test.each(NAMES)('%s is undone with its ACLs, even after --no-acl, but not after --no-archive', async (name) => {
    await createChildren(numbered(3, 'old'), PRIVATE);
    const before = await read();
    const { code, undo } = await run([...COMMANDS[name](), '--no-acl']);
    expect([code, await countChildren('/a')]).toEqual([0, 0]);
    expect([(await run(undo)).code, await read()]).toEqual([0, before]);
    const entries = readdirSync(join(world.home, 'trash'));
    expect(entries.filter((entry) => entry.endsWith('.subtree.jsonl.gz'))).toHaveLength(1);
    expect(await run([...COMMANDS[name](), '--no-archive'])).toMatchObject({ code: 0, undo: ['no-undo'] });
    expect(readdirSync(join(world.home, 'trash'))).toEqual(entries);
  });

  test.each([
    ['recursive', FOREIGN],
    ['recursive', HIDDEN],
    ['where', HIDDEN],
  ] as const)('%s skips a znode with the ACL %s, unless --no-archive is given', async (name, acl) => {
    await createChildren({ n1: 'old' });
    await create({ 'a/n2': 'old' }, acl);
    const before = await read();
    const command = [...COMMANDS[name](), '--ephemerals'];
    expect((await run([...command, '--dry-run'])).code).toBe(1);

    const { code, err, undo } = await run(command);
    expect([code, err, await countChildren('/a')]).toEqual([1, expect.stringContaining(getOption(acl)), 1]);
    expect([(await run(undo)).code, await read()]).toEqual([0, before]);

    expect([(await run([...command, '--no-archive'])).code, await countChildren('/a')]).toEqual([0, 0]);
  });

  test.each([FOREIGN, HIDDEN])('deleteall refuses a znode with the ACL %s without --no-archive', async (acl) => {
    await createChildren({ n1: 'old' });
    await create({ 'a/n2': 'old' }, acl);

    const { code, err } = await run([...deleteAll(), '--yes']);
    expect([code, err, await countChildren('/a')]).toEqual([
      acl === HIDDEN ? 2 : 1,
      expect.stringContaining(getOption(acl)),
      2,
    ]);

    expect([(await run([...deleteAll('--no-archive'), '--yes'])).code, await readValues()]).toEqual([0, {}]);
  });

  test.each([
    ['recursive', () => COMMANDS.recursive()],
    ['where', () => COMMANDS.where()],
    ['of one znode', () => ['delete', world.address, `${world.root}/a/n2`]],
    ['deleteall', () => ['sh', world.address, '-c', `deleteall --yes --accept-acl ${world.root}/a`]],
  ])('%s with --accept-acl saves the value of a znode with a hidden ACL', async (name, getCommand) => {
    await createChildren({ n1: 'old' });
    await create({ 'a/n2': 'saved' }, HIDDEN);

    const { code, err } = await run([...getCommand(), ...(name === 'deleteall' ? [] : ['--accept-acl'])]);
    expect([code, err, (await read()).has('a/n2')]).toEqual([0, expect.stringContaining('loses the ACL'), false]);

    const undo = ['undo', (await listChanges())[0]?.id ?? ''];
    expect([(await run(undo)).code, (await read()).has('a/n2')]).toEqual([1, false]);
    await run([...undo, '--accept-acl']);
    expect(await readValues()).toMatchObject({ 'a/n1': 'old', 'a/n2': 'saved' });
  });

  test('a job whose interrupted run has left a gap in the archive resumes, and stays partial', async () => {
    await createChildren(numbered(200, 'old'));
    const { child, ended } = start([...COMMANDS.recursive(), '--save-large', '--rate', '50']);
    await expect.poll(() => countChildren('/a'), { timeout: 60_000 }).toBeLessThan(199);
    child.kill('SIGKILL');
    await ended;
    const [job = ''] = readdirSync(join(world.home, 'transfers'));
    writeFileSync(join(world.home, 'transfers', job, 'archive-gap'), 'limit');

    const { code, undo } = await run([...COMMANDS.recursive(), '--resume']);

    expect([code, await listChanges()]).toMatchObject([0, [{ state: 'done', isPartial: true }]]);
    expect([(await run(undo)).code, await countChildren('/a')]).toEqual([1, 200]);
  });

  const randomValues = () =>
    Object.fromEntries(Object.keys(numbered(100, '')).map((name) => [name, randomBytes(40_000).toString('base64')]));
  const runOnSmallDisk = (args: readonly string[], kilobytes: number) =>
    spawnProcess('bash', ['-c', `ulimit -f ${kilobytes}; exec "$@"`, 'bash', process.execPath, CLI, ...args], {
      ZOOSCOPE_HOME: world.home,
    }).ended;

  test.skipIf(process.platform === 'win32').each(['recursive', 'where', 'overwrite'] as const)(
    '%s stops if its archive cannot be written, and is undone whole after a resume',
    async (name) => {
      await createChildren(randomValues());
      const before = await read();
      const command =
        name === 'overwrite' ? [...importFiles(numbered(100, 'new'), '/a'), ...OVERWRITE] : COMMANDS[name]();

      expect(await runOnSmallDisk(command, 3_072)).toMatchObject({
        // The import is one transaction, so it has written nothing.
        code: name === 'overwrite' ? 2 : 3,
        err: expect.stringContaining('--no-archive'),
      });

      const { code, undo } = await run([...command, '--resume']);
      expect([code, (await run(undo)).code, await read()]).toEqual([0, 0, before]);
    },
  );

  test.skipIf(process.platform === 'win32')('an import that only creates continues without its archive', async () => {
    const result = await runOnSmallDisk(
      importFiles(Object.fromEntries(Object.keys(numbered(600, '')).map((name) => [name, name])), '/a'),
      12,
    );

    expect(result).toMatchObject({ code: 0, err: expect.stringContaining('continuing without an archive') });
    expect(await countChildren('/a')).toBe(600);
  });

  test('--where --recursive only names --subtrees, which deletes matches whole and reports the others', async () => {
    await createChildren({ n1: 'old', 'n1/x': 'old', n2: 'old', 'n2/x': 'old' });
    await world.superuser.create(`${world.root}/a/n2/live`, null, { mode: CreateMode.EPHEMERAL });
    const before = await read();
    const ignored = await run([...COMMANDS.where(), '--recursive']);
    expect([ignored.code, ignored.err, await read()]).toEqual([0, expect.stringContaining('use --subtrees'), before]);
    const { code, out, undo } = await run([...COMMANDS.where(), '--subtrees']);
    expect([code, out]).toEqual([0, expect.stringMatching(/skipped .*n2\/live is ephemeral\n.*2 deleted, 1 skipped/)]);
    expect([(await run(undo)).code, await read()]).toEqual([0, before]);
    expect((await run([...COMMANDS.recursive(), '--subtrees'])).code).toBe(2);
  });

  test('--subtrees spares a match with a descendant that denies DELETE, except for a superuser', async () => {
    await createChildren({ n1: 'old', 'n1/x': 'old', n2: 'old', 'n2/x': 'old', 'n2/locked': '', 'n2/locked/y': 'old' });
    await world.superuser.setACL(`${world.root}/a/n2/locked`, parseAclList(`${FOREIGN},world:anyone:r`), -1);
    const command = [...COMMANDS.where(), '--subtrees'];
    const expected = { code: 1, items: ['leave n2 denied', 'remove n1', 'remove n1/x'] };

    expect(await runJson([...command, '--dry-run'])).toMatchObject(expected);
    expect(await run(command)).toMatchObject({ code: 1, out: expect.stringContaining('n2/locked has an ACL that') });
    expect(Object.keys(await readValues()).sort()).toEqual(['a', 'a/n2', 'a/n2/locked', 'a/n2/locked/y', 'a/n2/x']);

    const { code } = await run(command, { ZOOSCOPE_AUTH: 'digest:super:secret' });
    expect([code, await countChildren('/a')]).toEqual([0, 0]);
  });

  test('a deletion without matches, or with a missing path, leaves nothing to undo', async () => {
    await createChildren({ keep: 'old' });
    expect(await run(COMMANDS.where())).toMatchObject({ code: 0, undo: ['no-undo'] });
    expect(await run(['delete', ...at('/missing'), '-r', '--yes'])).toMatchObject({ code: 2, undo: ['no-undo'] });
    const trash = join(world.home, 'trash');
    expect([existsSync(trash) ? readdirSync(trash) : [], await listChanges()]).toEqual([[], []]);
  });

  test('the undo of a filtered deletion overwrites a recreated match only on request, and never an ancestor', async () => {
    await createChildren(numbered(2, 'old'));
    const { undo } = await run(COMMANDS.where());
    await create({ 'a/n0': 'later' });
    await set('a', 'later');
    expect(await runJson(undo)).toMatchObject({ code: 1, items: ['create n1', 'leave n0 exists'] });
    expect(await runJson([...undo, '--overwrite'])).toMatchObject({ code: 0, items: ['change n0'] });
    expect(await readValues()).toEqual({ a: 'later', 'a/n0': 'old', 'a/n1': 'old' });
  });
});

// Each group has its own server, whose heap could not hold the values of all.
describeWithPrerequisites(['java', 'zookeeper'], 'large values in a script', () => {
  useScriptServer();

  test('a deletion of 165 values of 100 kB is undone whole with --save-large', async () => {
    await createChildren(numbered(165, 'x'.repeat(100_000)));

    const { code, archive } = await runJson([...COMMANDS.recursive(), '--save-large']);
    expect([code, await countChildren('/a')]).toEqual([0, 0]);
    expect(archive).not.toHaveProperty('isPartial');

    expect([(await run(['undo', archive?.undoId ?? ''])).code, await countChildren('/a')]).toEqual([0, 165]);
  });

  test('a move of large values needs no option, and is undone', async () => {
    await createChildren(LARGE);

    const { code, undo } = await run(COMMANDS.move());

    expect([code, (await run(undo)).code, await countChildren('/a'), await countChildren('/b')]).toEqual([0, 0, 5, 0]);
  });

  test.each(['recursive', 'where'] as const)(
    '%s refuses large values in a script until an option decides',
    async (name) => {
      await createChildren(LARGE);
      const command = COMMANDS[name]();
      expect(await run([...command, '--dry-run'])).toMatchObject({ code: 0, err: expect.stringContaining('4.5 MB') });

      expect(await runJson(command)).toMatchObject({ code: 2, error: 'LargeValues' });
      expect([await countChildren('/a'), await listChanges()]).toEqual([5, []]);

      const saved = await run([...command, '--archive', join(world.home, 'saved.jsonl')]);
      expect([saved.code, (await run(saved.undo)).code, await countChildren('/a')]).toEqual([0, 0, 5]);
      expect([(await run([...command, '--no-archive'])).code, await countChildren('/a')]).toEqual([0, 0]);
    },
  );

  test('deleteall refuses large values in a script until a flag decides, and saves 4 MB without one', async () => {
    await createChildren(LARGE);
    expect(await run([...deleteAll(), '--yes'])).toMatchObject({
      code: 2,
      err: expect.stringContaining('--save-large'),
    });

    await run([...deleteAll('--save-large'), '--yes']);
    const [saved] = await listChanges();
    expect([await countChildren('/a'), (await run(['undo', saved?.id ?? '', '--yes'])).code]).toEqual([0, 0]);
    const listed = await listChanges();

    expect(await run([...deleteAll('--no-archive --name n0'), '--yes'])).toMatchObject({ code: 0 });
    expect([await countChildren('/a'), await listChanges()]).toEqual([4, listed]);
    expect([(await run([...deleteAll(), '--yes'])).code, await readValues()]).toEqual([0, {}]);
  });
});

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'a deletion of large values at a terminal', () => {
  useScriptServer();

  test.each([
    ['recursive', ['a', 'save'], 0, 1],
    ['recursive', ['a', 'delete'], 0, 0],
    ['recursive', ['a', ''], 5, 0],
    ['where', ['save', 'a'], 0, 1],
    ['where', ['delete', 'a'], 0, 0],
    ['deleteall', ['save', 'y'], 0, 1],
    ['deleteall', ['delete', 'y'], 0, 0],
    ['deleteall', [''], 5, 0],
  ] as const)('%s with the answers %j leaves %i znodes and %i undos', async (name, answers, left, undos) => {
    await createChildren(LARGE);
    const command = name === 'deleteall' ? deleteAll() : COMMANDS[name]().slice(0, -1);

    await runAtTerminal(command, [...answers]);

    expect([await countChildren('/a'), (await listChanges()).length]).toEqual([left, undos]);
  });
});
