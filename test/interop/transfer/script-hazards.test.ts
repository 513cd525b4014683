/**
 * Tests on Apache's server that a script never decides a hazard of an import, a copy or a move by itself, and that the
 * nearest ordinary job runs without an option. hazards.test.ts compares the routes.
 */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createFolder } from '../../sim/review/command-line.ts';
import { OPEN_ACL_TEXT, parseAclList } from '../../sim/undo/choices.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  at,
  create,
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
  start,
  useScriptServer,
  world,
} from './script-support.ts';

const SKIP = ['--policy', 'skip'];
const BOTH_ACL_OPTIONS = expect.stringMatching(/--inherit-acl.*--accept-acl/) as string;

const path = (relative: string): string => `${world.root}/${relative}`;
const sh = (line: string): string[] => ['sh', world.address, '-c', line];
const readAcl = async (relative: string) => (await read()).get(relative)?.acl;

function writeFile(name: string, text: string): string {
  writeFileSync(join(world.home, name), text);
  return join(world.home, name);
}

async function exportSubtree(relative: string): Promise<string> {
  const file = join(world.home, 'export.jsonl');
  await run(['export', ...at(relative), '-o', file]);
  return file;
}

/** Runs a command that must exit with 2 and change nothing. Returns its standard error. */
async function expectRefusal(command: readonly string[]): Promise<string> {
  const before = await read();
  const { code, err } = await run(command);
  expect([code, await read()], err).toEqual([2, before]);
  return err;
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'a script', () => {
  useScriptServer();

  describe('that would widen access', () => {
    async function arrange(): Promise<void> {
      await create({ stage: 'new', 'stage/a': 'new', 'stage/b': 'new' });
      await create({ prod: 'old', 'prod/b': 'old' }, PRIVATE);
    }
    const sides = () => [...at('/stage'), ...at('/prod')];
    const paths = () => `${path('stage')} ${path('prod')}`;

    test.each<[string, (flags: string[]) => string[]]>([
      ['copy', (flags) => ['copy', ...sides(), ...OVERWRITE, '--yes', ...flags]],
      ['move', (flags) => ['move', ...sides(), ...OVERWRITE, ...flags]],
      ['cp', (flags) => sh(`cp -r -f --yes ${flags.join(' ')} ${paths()}`)],
      ['mirror', (flags) => sh(`mirror --yes ${flags.join(' ')} ${paths()}`)],
      ['mv', (flags) => sh(`mv -f --yes ${flags.join(' ')} ${paths()}`)],
    ])('is refused by %s until an option decides', async (_name, getCommand) => {
      await arrange();
      const before = await read();
      expect(await expectRefusal(getCommand([]))).toEqual(BOTH_ACL_OPTIONS);

      const accepted = await run(getCommand(['--accept-acl']));
      expect([accepted.code, await readAcl('prod/b')]).toEqual([0, OPEN_ACL_TEXT]);
      const undo = ['undo', /^\w{8}(?= )/m.exec((await run(['undo'])).out)?.[0] ?? '', '--yes'];
      expect([(await run(undo)).code, await read()]).toEqual([0, before]);

      expect((await run(getCommand(['--inherit-acl']))).code).toBe(0);
      expect([await readValues(), await readAcl('prod/a')]).toMatchObject([{ 'prod/b': 'new' }, PRIVATE]);
    });

    test('is refused before the harmless writes that come first, and may then reuse its archive name', async () => {
      await create({ stage: '', 'stage/a': 'new', 'stage/z': 'new', prod: '' });
      await create({ 'prod/z': 'old' }, PRIVATE);
      const command = ['copy', ...sides(), ...OVERWRITE, '--archive', join(world.home, 'archive.jsonl')];
      expect(await expectRefusal(command)).toContain(path('prod/z'));
      expect((await run([...command, '--accept-acl'])).code).toBe(0);
    });

    test('sees every write and the error in a dry run', async () => {
      await arrange();
      expect(await runJson(['copy', ...sides(), ...OVERWRITE, '--dry-run'])).toMatchObject({
        code: 1,
        items: ['change', 'change b', 'create a'],
        err: BOTH_ACL_OPTIONS,
      });
    });

    test('does not import an export from before the znode became private', async () => {
      await create({ prod: 'old' });
      const file = await exportSubtree('/prod');
      await world.superuser.setACL(path('prod'), parseAclList(PRIVATE), -1);
      expect(await expectRefusal(['import', file, ...at('/prod'), ...OVERWRITE])).toEqual(BOTH_ACL_OPTIONS);
    });

    test.each<[string, () => string[]]>([
      ['--policy skip', () => ['copy', ...sides(), ...SKIP]],
      ['a copy to a new path', () => ['copy', ...at('/stage'), ...at('/prod/new')]],
      ['a move to a new path', () => ['move', ...at('/stage'), ...at('/prod/new')]],
      ["the console's cp", () => sh(`cp ${path('stage/a')} ${path('prod/new')}`)],
    ])('creates no open znode below a private parent with %s', async (_title, getCommand) => {
      await arrange();
      expect(await expectRefusal(getCommand())).toEqual(BOTH_ACL_OPTIONS);
    });

    test('may resume a copy between the open children of a private znode', async () => {
      await create({ vault: '' }, PRIVATE);
      await create(Object.fromEntries(Object.keys(numbered(1_200, '')).map((name) => [`vault/${name}`, 'v'])));
      const command = ['import', await exportSubtree('/vault'), ...at('/restored')];
      const running = start([...command, '--rate', '300']);
      const countCopies = async () => (await world.superuser.exists(path('restored'))).stat?.numChildren ?? 0;
      await expect.poll(countCopies, { timeout: 60_000 }).toBeGreaterThan(600);
      running.child.kill('SIGINT');
      expect((await running.ended).code).toBe(130);

      expect([(await run([...command, '--resume'])).code, await countCopies()]).toEqual([0, 1_200]);
    });

    test('is a question at a terminal', async () => {
      await arrange();
      const { code } = await runAtTerminal(['copy', ...sides(), ...OVERWRITE], 'y');
      expect([code, await readAcl('prod')]).toEqual([0, OPEN_ACL_TEXT]);
    });

    test('may undo a narrowing, also by importing its archive', async () => {
      await arrange();
      const before = await read();
      const archive = join(world.home, 'archive.jsonl');
      const narrow = ['copy', ...at('/prod'), ...at('/stage'), ...OVERWRITE];
      expect([(await run((await run(narrow)).undo)).code, await read()]).toEqual([0, before]);

      await run([...narrow, '--archive', archive]);
      const restored = await run(['import', archive, ...at('/stage'), '--policy', 'unchanged']);
      expect([restored.code, await read()]).toEqual([0, before]);
    });

    test('may restore a tree of mixed ACLs at a new path, and rename an open child of a private znode', async () => {
      await create({ vault: '' }, PRIVATE);
      await create({ 'vault/open': 'public' });
      const file = await exportSubtree('/vault');
      for (const command of [
        ['import', file, ...at('/restored')],
        ['import', file, ...at('/vault/second'), '--subpath', '/open'],
        ['move', ...at('/vault/open'), ...at('/vault/renamed')],
      ])
        expect((await run(command)).code, command.join(' ')).toBe(0);
      expect([await readAcl('restored'), await readAcl('restored/open')]).toEqual([PRIVATE, OPEN_ACL_TEXT]);
    });
  });

  describe('that imports a checkout', () => {
    function createCheckout(files: Record<string, string>): string {
      const folder = createFolder(world.home, files);
      mkdirSync(join(folder, '.git'));
      return folder;
    }

    test.each<[string, (folder: string, flags: string[]) => string[]]>([
      ['import', (folder, flags) => ['import', folder, ...at(), '--yes', ...flags]],
      ["the console's cp", (folder, flags) => sh(`cp -r --yes ${flags.join(' ')} 'json://${folder}' ${world.root}`)],
    ])('with an ignored file is refused by %s until an option decides', async (_name, getCommand) => {
      const folder = createCheckout({ '.gitignore': 'token\n', token: 's3cr3t', port: '80' });
      expect(await expectRefusal(getCommand(folder, []))).toMatch(/token.*--skip-ignored.*--no-skip-ignored/);

      const skipped = await run(getCommand(folder, ['--skip-ignored']));
      expect([skipped.code, await readValues()]).toEqual([0, { port: '80' }]);
      const uploaded = await run(getCommand(folder, ['--no-skip-ignored']));
      expect([uploaded.code, await readValues()]).toEqual([0, { port: '80', token: 's3cr3t' }]);
      // A file whose znode exists is not stray.
      expect((await run(getCommand(folder, []))).code).toBe(0);
    });

    test('needs no option for a folder that git ignores as a whole', async () => {
      const folder = createCheckout({ '.gitignore': 'build/\n', 'build/config/port': '80' });
      const { code } = await run(['import', join(folder, 'build/config'), ...at()]);
      expect([code, await readValues()]).toEqual([0, { port: '80' }]);
    });

    test('needs no option for a folder that ignores itself', async () => {
      const folder = createCheckout({ 'out/.gitignore': '# generated\n*\n!.gitignore\n', 'out/port': '80' });
      const { code } = await run(['import', join(folder, 'out'), ...at()]);
      expect([code, await readValues()]).toEqual([0, { port: '80' }]);
    });

    test('refuses a file that a list of allowed files omits', async () => {
      const folder = createCheckout({ '.gitignore': '*\n!port\n', token: 's3cr3t', port: '80' });
      expect(await expectRefusal(['import', folder, ...at()])).toContain('/token. Use --skip-ignored');
    });
  });

  describe('that deletes a private znode', () => {
    const KEPT = { a: '', b: '', c: '' };

    test('skips a new sibling with another value, and keeps the private znode', async () => {
      await create(KEPT);
      await create({ password: 'hunter2' }, PRIVATE);
      const folder = createFolder(world.home, { ...KEPT, 'db-password': 'rotated' });
      const command = ['import', folder, ...at(), ...MIRROR, '--yes'];
      const items = ['leave db-password aclNotStated', 'leave password writesFailed'];
      expect(await expectRefusal(command)).toContain('--accept-acl');
      expect(await runJson([...command, '--keep-going'])).toMatchObject({ code: 1, items });
      expect(await expectRefusal(sh(`mirror --yes 'json://${folder}' ${world.root}`))).toContain('--accept-acl');

      const accepted = await run([...command, '--accept-acl']);
      expect([accepted.code, await readValues()]).toEqual([0, { ...KEPT, 'db-password': 'rotated' }]);
    });

    test('skips a new znode with its name and another value in another folder', async () => {
      await create({ ...KEPT, old: '', pub: '' });
      await create({ 'old/db-password': 'hunter2' }, PRIVATE);
      const before = await read();

      const { code, out, err } = await run([
        ...importFiles({ ...KEPT, 'pub/db-password': 'rotated' }),
        ...MIRROR,
        '--yes',
      ]);
      expect([code === 0, out + err, await read()]).toEqual([false, expect.stringContaining('--accept-acl'), before]);
    });

    test('skips the successor of a private folder, also in a second run', async () => {
      await create(KEPT);
      await create({ secrets: '', 'secrets/db': 'hunter2' }, PRIVATE);
      const before = await read();
      const command = [...importFiles({ ...KEPT, 'keys/db': 'rotated' }), ...MIRROR, '--keep-going'];
      expect([(await run(command)).code, (await run(command)).code, await read()]).toEqual([1, 1, before]);
    });

    test('creates new files in other folders, and siblings that are as private', async () => {
      await create({ ...KEPT, team: '' });
      await create({ 'team/old': 'hunter2', vault: '', 'vault/old': 'hunter3' }, PRIVATE);
      const files = { b: '', c: '', 'a/port': '80', 'team/docs/port': '81', 'vault/new': 'rotated' };
      expect((await run([...importFiles(files), ...MIRROR])).code).toBe(0);
      expect([await readValues(), await readAcl('vault/new')]).toMatchObject([files, PRIVATE]);
    });
  });

  describe('that overwrites a list', () => {
    const ADMINS = { 'admins[0]': 'ann', 'admins[1]': 'bob' };
    const importYaml = (text: string) => ['import', writeFile('app.yml', text), ...at()];

    test.each([
      [OVERWRITE, {}],
      [[...OVERWRITE, '--trim-lists'], {}],
      [[...OVERWRITE, '--no-trim-lists'], { 'admins[2]': 'eve' }],
      [SKIP, { 'admins[2]': 'eve' }],
    ])('with %j leaves %j', async (flags, leftovers) => {
      await create({ ...ADMINS, 'admins[2]': 'eve', other: 'kept' });
      const { code } = await run([...importYaml('admins: [ann, bob]\n'), ...flags]);
      expect([code, await readValues()]).toEqual([0, { ...ADMINS, ...leftovers, other: 'kept' }]);
    });

    test('can undo the trimming', async () => {
      await create({ ...ADMINS, 'admins[2]': 'eve' });
      const before = await read();
      const { undo } = await run([...importYaml('admins: []\n'), ...OVERWRITE]);
      expect(await readValues()).not.toHaveProperty(['admins[2]']);
      expect([(await run(undo)).code, await read()]).toEqual([0, before]);
    });

    test('keeps a private field', async () => {
      await create({ 'users[0]': '', 'users[0]/name': 'ann' });
      await create({ 'users[0]/password': 'hunter2' }, PRIVATE);
      const { code } = await run([...importYaml('users: [{name: bob}]\n'), ...OVERWRITE]);
      expect([code, await readValues()]).toMatchObject([0, { 'users[0]/name': 'bob', 'users[0]/password': 'hunter2' }]);
    });

    test('keeps the items that a partial export omitted', async () => {
      await create({ ...ADMINS, 'admins[2]': 'eve' });
      const file = join(world.home, 'app.properties');
      await run(['export', ...at(), '--format', 'properties', '--exclude', 'admins?2?', '-o', file]);
      const { code } = await run(['import', file, ...at(), ...OVERWRITE]);
      expect([code, await readValues()]).toEqual([0, { ...ADMINS, 'admins[2]': 'eve' }]);
    });
  });

  describe('that deletes extra znodes', () => {
    async function arrange(kept: number): Promise<void> {
      const below = (parent: string, count: number) =>
        Object.fromEntries(Object.keys(numbered(count, '')).map((name) => [`${parent}/${name}`, 'v']));
      await create({ source: '', target: '', ...below('source', kept), ...below('target', 20) });
    }
    const COMMANDS: [string, (yes: string[]) => string[]][] = [
      ['copy', (yes) => ['copy', ...at('/source'), ...at('/target'), ...MIRROR, ...yes]],
      ['mirror', (yes) => sh(`mirror ${yes.join(' ')} ${path('source')} ${path('target')} skip_prompt=true`)],
    ];

    test.each(COMMANDS)('needs --yes for more than half in %s, except in a dry run', async (_name, getCommand) => {
      await arrange(9);
      expect(await expectRefusal(getCommand([]))).toContain('--yes');
      expect((await run(getCommand(['--dry-run']))).code).toBe(0);
      expect([(await run(getCommand(['--yes']))).code, (await read()).size]).toEqual([0, 21]);
    });

    test.each(COMMANDS)('needs no option for half in %s', async (_name, getCommand) => {
      await arrange(10);
      expect([(await run(getCommand([]))).code, (await read()).size]).toEqual([0, 23]);
    });

    test('needs no option in an undo, or for a change archive', async () => {
      const command = importFiles(numbered(20, 'v'));
      expect([(await run((await run(command)).undo)).code, await readValues()]).toEqual([0, {}]);

      const archive = join(world.home, 'archive.jsonl');
      await run([...command, '--archive', archive]);
      const { code } = await run(['import', archive, ...at(), '--policy', 'unchanged', '--remove-extra']);
      expect([code, await readValues()]).toEqual([0, {}]);
    });
  });

  test('with --policy stop writes nothing if its plan finds a conflict, and everything otherwise', async () => {
    await create({ m: 'old' });
    const stopped = await runJson(importFiles({ a: 'new', m: 'new', z: 'new' }));
    expect(stopped).toMatchObject({ code: 3, error: 'Exists', items: ['fail m exists'] });
    expect(await readValues()).toEqual({ m: 'old' });

    const files = { a: 'new', m: 'old', z: 'new' };
    expect([(await run(importFiles(files))).code, await readValues()]).toEqual([0, files]);
  });
});
