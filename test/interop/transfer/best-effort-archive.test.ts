/** Tests the automatic archives of `move`, `delete --recursive` and `delete --where`, on Apache's server. */

import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CreateMode } from '#hosts/library/client.ts';
import { parseAclList } from '../../sim/undo/choices.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  at,
  create,
  FOREIGN,
  numbered,
  OVERWRITE,
  PRIVATE,
  read,
  readValues,
  run,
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
const listChanges = async () => (await runJson(['undo'])).lines as unknown as { id: string }[];

describeWithPrerequisites(['java', 'zookeeper'], 'a command with a best-effort archive', () => {
  useScriptServer();

  test.each(NAMES)('%s is undone with its ACLs, even after --no-acl, but not after --no-archive', async (name) => {
    await createChildren(numbered(3, 'old'), PRIVATE);
    const before = await read();
    const { code, undo } = await run([...COMMANDS[name](), '--no-acl']);
    expect([code, await countChildren('/a')]).toEqual([0, 0]);
    expect([(await run(undo)).code, await read()]).toEqual([0, before]);
    const entries = readdirSync(join(world.home, 'trash'));
    expect(entries.filter((entry) => entry.endsWith('.best-effort.jsonl.gz'))).toHaveLength(1);
    expect(await run([...COMMANDS[name](), '--no-archive'])).toMatchObject({ code: 0, undo: ['no-undo'] });
    expect(readdirSync(join(world.home, 'trash'))).toEqual(entries);
  });

  test('a move beyond the limit succeeds, and its undo keeps the copy and says how to recover the target', async () => {
    await createChildren(numbered(18, 'x'.repeat(1_000_000)));
    await create({ b: '', 'b/n0': 'overwritten' });
    const { code, err, archive } = await runJson([...COMMANDS.move(), ...OVERWRITE]);
    expect([code, err]).toEqual([0, expect.stringContaining('limit of 10,000 znodes or 16 MB')]);
    expect(archive).toMatchObject({ isPartial: true, restore: [expect.stringContaining('/source')] });
    expect(await listChanges()).toMatchObject([{ state: 'done', isPartial: true }]);
    const undone = await run(['undo', archive?.undoId ?? '']);
    expect(undone).toMatchObject({ code: 1, err: expect.stringContaining('is partial') });
    expect([await countChildren('/a'), await countChildren('/b')]).toEqual([16, 18]);
    const [, file = '', options = ''] = /Then import (.+) at the move's target with (.+)/.exec(undone.err) ?? [];
    await run(['copy', ...at('/b'), ...at('/a'), '--policy', 'skip']);
    const recovered = await run(['import', file, ...at('/b'), ...options.split(' ')]);
    expect([recovered.code, await countChildren('/a'), await countChildren('/b')], recovered.err).toEqual([0, 18, 18]);
    expect((await readValues())['b/n0']).toBe('overwritten');
  });

  test('with --quiet, an archive that reaches its limit prints no warning, and the summary says so', async () => {
    await createChildren(numbered(18, 'x'.repeat(1_000_000)));

    const result = await run([...COMMANDS.recursive(), '--quiet']);

    expect(result).toMatchObject({ code: 0, err: '', out: expect.stringContaining('to undo a part of this') });
  });

  test("the console's deleteall warns that it reads more than 16 MB of large values", async () => {
    const preview = () => run(['sh', world.address, '--dry-run', '-c', `deleteall ${world.root}/a`]);
    await createChildren(numbered(16, 'x'.repeat(1_000_000)));
    expect((await preview()).err).not.toContain('heap');

    await create({ 'a/last': 'x'.repeat(1_000_000) });
    expect((await preview()).err).toContain('heap is almost full');
  });

  test('a killed deletion is listed as partial, and still is after a resume', async () => {
    await createChildren({ ...numbered(300, 'old') });
    await create({ 'a/hidden': 'old' }, FOREIGN);
    const command = [...COMMANDS.recursive(), '--ephemerals'];
    const { child, ended } = start([...command, '--rate', '50']);
    await expect.poll(() => countChildren('/a'), { timeout: 60_000 }).toBeLessThan(299);
    child.kill('SIGKILL');
    await ended;
    expect(await listChanges()).toMatchObject([{ state: 'unfinished', isPartial: true }]);
    const { code, undo } = await run([...command, '--resume']);
    expect([code, await readValues()]).toEqual([0, {}]);
    expect([(await run(undo)).code, await countChildren('/a')]).toEqual([1, 300]);
  });

  test.skipIf(process.platform === 'win32')('a write error keeps what was saved, and the exit code', async () => {
    const values = Object.keys(numbered(12, '')).map((name) => [name, randomBytes(400_000).toString('base64')]);
    await createChildren(Object.fromEntries(values) as Record<string, string>);
    const limited = ['-c', 'ulimit -f 3072; exec "$@"', 'bash', process.execPath, CLI, ...COMMANDS.recursive()];
    const result = await spawnProcess('bash', limited, { ZOOSCOPE_HOME: world.home }).ended;
    expect(result).toMatchObject({ code: 0, err: expect.stringContaining('cannot be undone in full') });
    expect(await readValues()).toEqual({});
    expect((await run(['undo', (await listChanges())[0]?.id ?? ''])).code).toBe(1);
    const restored = await readValues();
    expect(values).toEqual(expect.arrayContaining([['n0', restored['a/n0']]]));
    expect(Object.keys(restored).length).toBeLessThan(13);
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
    expect(await runJson(undo)).toMatchObject({ code: 1, items: ['create n1', 'leave n0 changed'] });
    expect(await runJson([...undo, '--overwrite'])).toMatchObject({ code: 0, items: ['change n0'] });
    expect(await readValues()).toEqual({ a: 'later', 'a/n0': 'old', 'a/n1': 'old' });
  });
});
