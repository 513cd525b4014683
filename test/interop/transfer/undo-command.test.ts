/** Tests `zooscope undo`, the deletion of one znode and the length of the reports, on Apache's server. */

import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { connect, CreateMode } from '#hosts/library/client.ts';
import { OPEN_ACL_TEXT, parseAclList } from '../../sim/undo/choices.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  ANONYMOUS,
  at,
  AUTH,
  create,
  FOREIGN,
  importFiles,
  MIRROR,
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
import { startStandaloneForTransferTests } from './support.ts';

const archive = (): string[] => ['--archive', join(world.home, 'old.jsonl')];
const listLines = ({ out, err }: { out: string; err: string }): string[] => (out + err).trimEnd().split('\n');

function expectNoStoredPassword(): void {
  for (const entry of readdirSync(world.home, { recursive: true, withFileTypes: true }))
    if (entry.isFile()) expect(readFileSync(join(entry.parentPath, entry.name), 'utf8')).not.toContain('hunter2');
}

function saveConnection(connectString: string): void {
  const profiles = [{ ...PROFILE_DEFAULTS, labId: null, lastOpenedMs: null, id: 'a', name: 'orders', connectString }];
  writeFileSync(join(world.home, 'profiles.json'), JSON.stringify({ schema: 3, profiles }));
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'the command line', () => {
  useScriptServer();

  test.each([
    ['set', () => ['set', ...at('/a'), 'new']],
    ['create', () => ['create', ...at('/x/y'), 'new', '-p']],
    ['import', () => [...importFiles({ a: 'new' }), ...MIRROR]],
    ['copy', () => ['copy', ...at('/a'), ...at('/c')]],
    ['move', () => ['move', ...at('/a'), ...at('/c'), ...archive()]],
    ['delete', () => ['delete', ...at('/a')]],
    ['delete', () => ['delete', ...at(), '--where', 'children = 0', '--yes', ...archive()]],
  ])('lists and previews the undo of %s, and makes it once (%#)', async (kind, getCommand) => {
    await create({ a: 'old', b: 'old' }, PRIVATE);
    const before = await read();
    const { undo } = await run([...getCommand(), '--auth', AUTH], ANONYMOUS);
    const after = await read();
    expect((await runJson(['undo'])).lines).toMatchObject([{ id: undo[1], kind, state: 'done' }]);
    expect([(await run([...undo, '--dry-run'])).code, await read()]).toEqual([0, after]);
    expect([await run(undo), await read()]).toEqual([expect.objectContaining({ code: 0 }), before]);
    expect(await run(undo)).toMatchObject({ code: 1, err: expect.stringContaining('already been undone') });
    expectNoStoredPassword();
  });

  test('undoes a job after its data folder has moved to another path', async () => {
    await create({ a: 'old' });
    const first = join(world.home, 'runner-1');
    const second = join(world.home, 'runner-2');
    const { undo } = await run([...importFiles({ a: 'new' }), ...OVERWRITE], { ZOOSCOPE_HOME: first });
    renameSync(first, second);

    expect((await run(['undo'], { ZOOSCOPE_HOME: second })).out).toContain(undo[1]);
    expect([(await run(undo, { ZOOSCOPE_HOME: second })).code, await readValues()]).toEqual([0, { a: 'old' }]);
  });

  test('undoes a write of the console without storing the password in its registry URL', async () => {
    await create({ a: 'old' });
    const url = `zookeeper://${world.address}?username=deploy&password=hunter2`;
    await run(['sh', world.address, '-c', `connect '${url}'`, '-c', `set ${world.root}/a new`]);
    const id = /^(\w{8}) .* set /m.exec((await run(['undo'])).out)?.[1] ?? '';
    expect([(await run(['undo', id])).code, await readValues()]).toEqual([0, { a: 'old' }]);
    expectNoStoredPassword();
  });

  test.each([
    ['set', () => ['set', ...at('/a'), 'new']],
    ['import', () => [...importFiles({ a: 'new' }), ...OVERWRITE]],
  ])('keeps a change that followed %s, unless told to overwrite it', async (_kind, getCommand) => {
    await create({ a: 'old' });
    const { undo } = await run(getCommand());
    await set('a', 'later');
    const preview = await run([...undo, '--dry-run']);
    expect([preview.code, listLines(preview).join()]).toEqual([1, expect.stringMatching(/was modified/)]);
    expect(preview.err).not.toContain('This will undo');
    expect([await run(undo), await readValues()]).toMatchObject([
      { code: 1, err: expect.stringContaining('--overwrite') },
      { a: 'later' },
    ]);
    expect([(await run([...undo, '--overwrite'])).code, await readValues()]).toEqual([0, { a: 'old' }]);
  });

  test("keeps the exit code of the console's dry run for an undo with a conflict", async () => {
    await create({ a: 'old' });
    const { undo } = await run(['set', ...at('/a'), 'new']);
    await set('a', 'later');
    expect((await run(['sh', world.address, '--dry-run', '-c', undo.join(' ')])).code).toBe(0);
  });

  test.each([[[]], [['--overwrite']]])('previews that a parent with a later child stays (%j)', async (flags) => {
    const { undo } = await run(importFiles({ 'db/url': 'new', 'mq/url': 'new' }, '/t'));
    await create({ 't/db/new': 'later' });
    const items = ['leave db hasChildren', 'leave hasChildren', 'remove db/url', 'remove mq', 'remove mq/url'];
    expect(await runJson([...undo, ...flags, '--partial', '--dry-run'])).toMatchObject({ code: 1, items });
    expect(await runJson([...undo, ...flags, '--partial'])).toMatchObject({ code: 1, items });
  });

  test('advises only steps that an undo has, for a missing parent', async () => {
    await create({ p: '', 'p/a': 'old' });
    const child = await run(['delete', ...at('/p/a')]);
    const parent = await run(['delete', ...at('/p')]);
    const refusal = await run(child.undo);
    expect(refusal).toMatchObject({ code: 1, err: expect.stringContaining('Undo its deletion first') });
    const restored = await run(parent.undo);
    expect(restored.err).toContain('it skips znodes without sequential children');
    expect(refusal.err + restored.err).not.toContain('--');
    expect([(await run(child.undo)).code, await readValues()]).toEqual([0, { p: '', 'p/a': 'old' }]);
  });

  test.each([
    ['create', ['/new', 'new']],
    ['set', ['/a', 'new']],
    ['delete', ['/a']],
  ])('prints the undo command of %s only at a terminal, and its ID in the JSON', async (verb, [path, ...data]) => {
    await create({ a: 'old' });
    const command = [verb, ...at(path), ...data];
    const script = await run(command);
    expect(script.out + script.err).not.toContain('undo');
    await run(script.undo);
    const { out } = await runAtTerminal([...command, '--json'], 'n');
    expect(out).not.toContain('zooscope undo');
    const { undoId } = JSON.parse(out.match(/\{.*\}/g)!.at(-1)!) as { undoId: string };
    expect([(await run(['undo', undoId])).code, await readValues()]).toEqual([0, { a: 'old' }]);
    expect((await runAtTerminal(command, 'n')).out).toMatch(/run with the same credentials:\s+zooscope undo \w{8}/);
  });

  test("replaces the console's undo hint with an ID in the JSON", async () => {
    await create({ a: 'old', 'a/b': 'old' });
    const { lines, err } = await runJson(['sh', world.address, '--yes', '-c', `deleteall ${world.root}/a`]);
    expect(err).not.toContain('undo');
    expect([(await run(['undo', lines[0]!.undoId!])).code, await readValues()]).toEqual([
      0,
      { a: 'old', 'a/b': 'old' },
    ]);
  });

  test.each([
    ['create', () => ['create', ...at('/x'), 'new']],
    ['import', () => [...importFiles({ a: 'new', x: 'new' }), ...OVERWRITE]],
    ['move', () => ['move', ...at('/a'), ...at('/x'), ...archive()]],
  ])('lists a redone %s as done, and undoes it again', async (kind, getCommand) => {
    await create({ a: 'old' });
    const { undo } = await run(getCommand());
    const after = await readValues();
    const list = async () => (await runJson(['undo'])).lines as unknown as Record<'id' | 'kind' | 'state', string>[];
    await run(undo);
    for (const { id } of (await list()).filter((each) => each.kind === 'undo')) await run(['undo', id]);
    expect([(await list()).at(-1), await readValues()]).toMatchObject([{ kind, state: 'done' }, after]);
    expect([(await run(undo)).code, await readValues()]).toEqual([0, { a: 'old' }]);
    expect((await list()).at(-1)).toMatchObject({ kind, state: 'undone' });
  });

  test.each([
    ['set', () => ['set', ...at('/a'), 'new']],
    ['import', () => [...importFiles({ a: 'new' }), ...OVERWRITE]],
  ])('runs and undoes %s without a writable data folder', async (_kind, getCommand) => {
    await create({ a: 'old' });
    rmSync(join(world.home, 'console'), { recursive: true, force: true });
    // Unlike permissions, this also stops root.
    for (const name of ['console', 'transfers', 'trash', 'undo']) writeFileSync(join(world.home, name), '');
    const env = { TMPDIR: world.home };
    const { code, out, err } = await start([...getCommand(), '--json'], env).ended;
    expect([code, err, await readValues()]).toEqual([0, expect.stringContaining('set ZOOSCOPE_HOME'), { a: 'new' }]);
    const id = /"undoId":"(\w+)"/.exec(out)![1]!;
    expect([(await start(['undo', id], env).ended).code, await readValues()]).toEqual([0, { a: 'old' }]);
  });

  test('names the cause of a denied write once, and prints no undo command if nothing was written', async () => {
    await create({ ro: '', 'ro/a': 'old' });
    await world.superuser.setACL(`${world.root}/ro`, parseAclList('world:anyone:r'), -1);
    const { code, out } = await run([...importFiles({ x: 'new' }, '/ro'), ...archive(), '--keep-going']);
    expect([code, out]).toEqual([1, expect.stringContaining('/ro/x  NoAuth: permission denied by the ACL\n')]);
    expect(out).not.toContain('undo');
  });

  test('keeps a created znode whose ACL another client has set', async () => {
    const { undo } = await run(importFiles({ a: 'new', b: 'new' }));
    await world.superuser.setACL(`${world.root}/a`, parseAclList(PRIVATE), -1);
    expect([(await run([...undo, '--partial'])).code, await readValues()]).toEqual([1, { a: 'new' }]);
  });

  test('asks before an undo at a terminal, but not in CI', async () => {
    const { undo } = await run(importFiles({ a: 'new' }));
    expect([(await runAtTerminal(undo, 'n')).out, await readValues()]).toEqual([
      expect.stringContaining('1 to delete'),
      { a: 'new' },
    ]);
    expect([(await runAtTerminal(undo, 'n', { CI: '1' })).out, await readValues()]).toEqual([
      expect.not.stringContaining('y/N'),
      {},
    ]);
  });

  test.each([
    ['import', () => [...importFiles({ a: 'new' }), ...OVERWRITE]],
    ['set', () => ['set', ...at('/a'), 'new']],
  ])('lets the undo of %s expose a private value only after a confirmed question', async (_kind, getCommand) => {
    await create({ a: 'old' }, PRIVATE);
    const { undo } = await run(getCommand());
    await world.superuser.setACL(`${world.root}/a`, parseAclList(OPEN_ACL_TEXT), -1);

    expect([(await run([...undo, '--yes'])).code, await readValues()]).toEqual([1, { a: 'new' }]);
    expect([(await runAtTerminal(undo, 'n')).out, await readValues()]).toEqual([
      expect.stringMatching(/[Ww]arning: the undo .* private value/),
      { a: 'new' },
    ]);
    await runAtTerminal(undo, 'y');
    expect(await readValues()).toEqual({ a: 'old' });
  });

  test.each([
    ['copy', () => ['copy', ...at('/a'), ...at('/b'), ...OVERWRITE]],
    ['mirror', () => ['sh', world.address, '--yes', '-c', `mirror ${world.root}/a ${world.root}/b`]],
  ])(
    'lets the undo of a %s leave unequal table versions only after a confirmed question',
    async (_kind, getCommand) => {
      const version = 'replicas/ch1/metadata_version';
      for (const path of ['', '/metadata', '/replicas', '/replicas/ch1', `/${version}`])
        await create({ [`a${path}`]: '0', [`b${path}`]: '0' });
      for (const path of ['metadata', version]) await set(`a/${path}`, '1');
      await run(getCommand());
      const undo = ['undo', /^\w{8}(?= )/m.exec((await run(['undo'])).out)?.[0] ?? ''];

      expect((await run([...undo, '--yes'])).err).toContain('the undo would leave the version');
      expect((await runAtTerminal(undo, 'n')).out).toContain('ClickHouse cannot alter');
      expect(await readValues()).toMatchObject({ 'b/metadata': '1' });
      await runAtTerminal(undo, 'y');
      expect(await readValues()).toMatchObject({ 'b/metadata': '0' });
    },
  );

  test('undoes nothing while a saved connection leads to another ensemble', async () => {
    await create({ a: 'old', b: 'old', c: '', 'c/d': 'old' });
    const before = await read();
    saveConnection(world.address);
    const undos = [];
    for (const command of [
      ['set', `${world.root}/a`, 'new'],
      ['delete', `${world.root}/b`],
      ['delete', `${world.root}/c`, '--where', 'children = 0', '--yes', ...archive()],
    ])
      undos.push((await run([...command, '--connection', 'orders'])).undo);
    const other = await startStandaloneForTransferTests();
    const client = await connect(other.connectString);
    try {
      await client.create(world.root, null);
      const { stat } = await client.create(`${world.root}/a`, Buffer.from('new'));
      saveConnection(other.connectString);
      for (const undo of undos)
        expect(await run(undo)).toMatchObject({ code: 2, err: expect.not.stringContaining('policy') });
      expect([(await client.getChildren(world.root)).children, (await client.getData(`${world.root}/a`)).stat]).toEqual(
        [['a'], stat],
      );
    } finally {
      await client.close();
      await other.stopAll();
    }
    saveConnection(world.address);
    for (const undo of undos) await run(undo);
    expect(await read()).toEqual(before);
  });

  test('refuses an undo through another route', async () => {
    const { undo } = await run(importFiles({ a: 'new' }));
    const file = join(world.home, 'undo', readdirSync(join(world.home, 'undo'))[0]!);
    writeFileSync(file, readFileSync(file, 'utf8').replace('"side"', '"network":"staging","side"'));
    expect([(await runJson(undo)).error, await readValues()]).toEqual(['OtherEnsemble', { a: 'new' }]);
  });

  test("restores a move's source with the credentials of the source, and otherwise keeps the copy", async () => {
    await create({ private: '' }, PRIVATE);
    await create({ 'private/a': 'old' });
    const { undo } = await run(['move', ...at('/private/a'), ...at('/a'), ...archive()]);
    await run(undo, { ...ANONYMOUS, ZOOSCOPE_AUTH_TO: AUTH });
    expect(await readValues()).toEqual({ private: '', a: 'old' });
    await run(undo, { ...ANONYMOUS, ZOOSCOPE_AUTH_FROM: AUTH });
    expect(await readValues()).toEqual({ private: '', 'private/a': 'old' });
  });

  test('does not take a later archive with the same name for that of an earlier job', async () => {
    const first = await run([...importFiles({ a: 'new' }), ...archive()]);
    rmSync(archive()[1]!);
    await run([...importFiles({ b: 'new' }), ...archive()]);
    expect([(await runJson(first.undo)).error, await readValues()]).toEqual(['FileFailed', { a: 'new', b: 'new' }]);
  });

  test('undoes a killed job but not a running one, and then cannot resume it', async () => {
    await create(numbered(300, 'old'));
    const command = [...importFiles(numbered(300, 'new')), ...OVERWRITE];
    const { child, ended } = start([...command, '--rate', '100']);
    await expect
      .poll(async () => (await world.superuser.getData(`${world.root}/n0`)).stat.version, { timeout: 60_000 })
      .toBe(1);
    child.kill('SIGSTOP');
    const undo = ['undo', /^(\w{8}) .* unfinished/m.exec((await run(['undo'])).out)?.[1] ?? ''];
    expect.soft((await runJson(undo)).error).toBe('AlreadyRunning');
    child.kill('SIGKILL');
    await ended;
    expect([(await run(undo)).code, await readValues()]).toEqual([0, numbered(300, 'old')]);
    expect((await run([...command, '--resume'])).err).toContain('no interrupted run');
  });

  test('does not say that the undo of a set needs credentials if the set had none', async () => {
    await create({ a: 'old' });
    expect((await runAtTerminal(['set', ...at('/a'), 'newer'], 'n', ANONYMOUS)).out).toContain('run:');
  });

  test('warns about wider access for a copy, but not for an undo, which restores the former ACL', async () => {
    await create({ private: '' }, PRIVATE);
    await create({ a: 'open' });
    expect((await run(['copy', ...at('/a'), ...at('/private/a'), '--accept-acl'])).err).toContain('no such access');
    const { undo } = await run(['delete', ...at('/private/a')]);
    expect(await run(undo)).toMatchObject({ code: 0, err: '' });
  });

  test('prints no undo ID for a write that has none', async () => {
    await create({ blind: 'old' }, 'world:anyone:w');
    for (const command of [
      ['set', ...at('/blind'), 'new'],
      ['create', ...at('/e'), '-e'],
    ])
      expect(await run([...command, '--json'])).toMatchObject({ code: 0, out: expect.not.stringContaining('undoId') });
  });

  test('deletes a znode that an undo could not restore only with the option that its error names', async () => {
    await create({ unreadable: 'old' }, FOREIGN);
    await create({ hidden: 'old' }, `${FOREIGN},world:anyone:r`);
    await world.superuser.create(`${world.root}/ephemeral`, null, { mode: CreateMode.EPHEMERAL });
    for (const name of ['/ephemeral', '/unreadable', '/hidden']) {
      const command = ['delete', ...at(name)];
      const refusal = await run(command);
      expect(await run([...command, '--dry-run'])).toEqual(refusal);
      expect([refusal.code, (await run([...command, /--[\w-]+/.exec(refusal.err)![0]])).code]).toEqual([2, 0]);
    }
    expect(await readValues()).toEqual({});
  });

  test('prints the undo command after the loss of a hidden ACL, and that undo names its substitute', async () => {
    await create({ hidden: 'old' }, `${FOREIGN},world:anyone:r`);
    const { out, undo } = await run(['delete', ...at('/hidden'), '--accept-acl']);
    expect(out).toContain(`zooscope ${undo.join(' ')}`);

    const undone = await run([...undo, '--accept-acl']);
    expect(undone).toMatchObject({ code: 1, out: expect.stringContaining('/hidden  with a substitute ACL') });
    expect(await readValues()).toEqual({ hidden: 'old' });
  });

  test('reports a success in three lines, and the cause of a failure once', async () => {
    await create({ b: 'old' });
    const command = importFiles({ a: 'new', b: 'new' });
    expect(listLines(await run(command))).toEqual([
      expect.stringContaining('stopped (1 failed)'),
      expect.stringMatching(/already exists.*--policy overwrite/),
    ]);
    expect(listLines(await run([...importFiles({ b: 'new' }), ...OVERWRITE]))).toHaveLength(3);
    writeFileSync(join(world.home, 'bad.jsonl'), '{"broken');
    expect(listLines(await run(['import', join(world.home, 'bad.jsonl'), ...at()]))).toHaveLength(1);
  });
});
