/** Tests on Apache's server that a job which ignores the ACLs of its source opens nothing private without consent. */

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { OPEN_ACL_TEXT } from '../../sim/undo/choices.ts';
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
  READABLE,
  readValues,
  run,
  runAtTerminal,
  runJson,
  useScriptServer,
  world,
} from './script-support.ts';

const sides = () => [...at('/s'), ...at('/p')];
const sh = (line: string): string[] => ['sh', world.address, '-c', `${line} ${world.root}/s ${world.root}/p`];
const readAcl = async (relative: string) => (await read()).get(relative)?.acl;

async function exportSource(): Promise<string> {
  const file = join(world.home, 'export.jsonl');
  await run(['export', ...at('/s'), '-o', file]);
  return file;
}

/** Runs a command that must exit with 2, name `--accept-acl` and change nothing. */
async function expectRefusal(command: readonly string[]): Promise<void> {
  const before = await read();
  const { code, err } = await run(command);
  expect([code, err.includes('--accept-acl'), await read()], err).toEqual([2, true, before]);
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'a script', () => {
  useScriptServer();

  describe('with --inherit-acl', () => {
    const COMMANDS: [string, (flags: string[]) => Promise<string[]> | string[]][] = [
      ['copy', (flags) => ['copy', ...sides(), ...OVERWRITE, '--yes', '--inherit-acl', ...flags]],
      [
        'import',
        async (flags) => ['import', await exportSource(), ...at('/p'), ...OVERWRITE, '--inherit-acl', ...flags],
      ],
      ['move', (flags) => ['move', ...sides(), ...OVERWRITE, '--inherit-acl', ...flags]],
      ['cp', (flags) => sh(`cp -r -f --yes --inherit-acl ${flags.join(' ')}`)],
    ];

    async function arrange(): Promise<void> {
      await create({ s: '', p: '' });
      await create({ 's/secret': 'hunter2' }, PRIVATE);
    }

    test.each(COMMANDS)('publishes a private znode in %s only with --accept-acl', async (name, getCommand) => {
      await arrange();
      const command = await getCommand([]);
      await expectRefusal(command);

      await create({ 'p/secret': 'old' });
      await expectRefusal(command);

      const accepted = name === 'cp' ? await getCommand(['--accept-acl']) : [...command, '--accept-acl'];
      expect([(await run(accepted)).code, await readValues()]).toMatchObject([0, { 'p/secret': 'hunter2' }]);
    });

    test.each(COMMANDS)("gives a private znode its private parent's ACL in %s", async (name, getCommand) => {
      await create({ s: '' });
      await create({ p: '' }, PRIVATE);
      // The session has no ADMIN permission on this znode, so the server hides its hashes.
      await create({ 's/secret': 'hunter2' }, `${FOREIGN},${PRIVATE.replace(/cdrwa$/, 'r')}`);
      const command = await getCommand(name === 'move' ? ['--no-archive'] : []);
      expect([(await run(command)).code, await readAcl('p/secret')]).toEqual([0, PRIVATE]);
    });

    test('needs no option for a readable znode, or for a source without ACLs', async () => {
      await create({ s: '', p: '' });
      await create({ 's/config': 'public' }, READABLE);
      expect((await run(['copy', ...sides(), '--inherit-acl'])).code).toBe(0);
      expect((await run([...importFiles({ port: '80' }, '/p'), '--inherit-acl'])).code).toBe(0);
      expect([await readAcl('p/config'), await readAcl('p/port')]).toEqual([OPEN_ACL_TEXT, OPEN_ACL_TEXT]);
    });

    test('sees the error in a dry run, and a question at a terminal', async () => {
      await arrange();
      const command = ['copy', ...sides(), '--inherit-acl'];
      expect(await runJson([...command, '--dry-run'])).toMatchObject({ code: 1, warnings: ['exposesValue'] });
      expect([(await runAtTerminal(command, 'n')).code, await readAcl('p/secret')]).toEqual([2, undefined]);
      expect([(await runAtTerminal(command, 'y')).code, await readAcl('p/secret')]).toEqual([0, OPEN_ACL_TEXT]);
    });
  });

  describe('with --no-acl', () => {
    async function arrange(): Promise<void> {
      await create({ s: '', 's/a': 'new' });
      await create({ p: '' }, PRIVATE);
    }

    test.each<[string, () => Promise<string[]> | string[], string]>([
      ['import', async () => ['import', await exportSource(), ...at('/p'), ...OVERWRITE], 'p/a'],
      ['move', () => ['move', ...sides()], 'p/a'],
      ['import --parents', () => [...importFiles({ a: 'new' }, '/p/x/y'), '--parents'], 'p/x'],
    ])('creates an open znode below a private parent in %s only with --accept-acl', async (_name, getCommand, path) => {
      await arrange();
      const command = [...(await getCommand()), '--no-acl'];
      await expectRefusal(command);
      expect([(await run([...command, '--accept-acl'])).code, await readAcl(path)]).toEqual([0, OPEN_ACL_TEXT]);
    });

    test('is asked at a terminal', async () => {
      await arrange();
      const command = [...importFiles({ a: 'new' }, '/p/x/y'), '--parents', '--no-acl'];
      expect([(await runAtTerminal(command, 'n')).code, await readAcl('p/x')]).toEqual([2, undefined]);
      expect([(await runAtTerminal(command, 'y')).code, await readAcl('p/x/y/a')]).toEqual([0, OPEN_ACL_TEXT]);
    });

    test.each([
      ['needs no option below an open parent', OPEN_ACL_TEXT, 0, OPEN_ACL_TEXT],
      ['creates nothing below a parent that everyone can only read', READABLE, 2, undefined],
    ])('%s, and keeps the ACL of a private znode', async (_title, parentAcl, code, newAcl) => {
      await create({ s: '', 's/a': 'new', 's/b': 'new' });
      await create({ p: '' }, parentAcl);
      await create({ 'p/b': 'old' }, PRIVATE);
      const result = await run(['copy', ...sides(), ...OVERWRITE, '--no-acl']);
      expect([result.code, await readAcl('p/a'), await readAcl('p/b')]).toEqual([code, newAcl, PRIVATE]);
    });
  });

  test.each([
    [['--accept-acl', '--resume'], OPEN_ACL_TEXT],
    [['--inherit-acl'], PRIVATE],
  ])('can finish a move that was refused halfway with %j, as it is advised', async (flags, acl) => {
    await create({ s: '', 's/z': 'new', p: '' });
    await create(Object.fromEntries(Object.keys(numbered(1_200, '')).map((name) => [`s/${name}`, 'v'])));
    await create({ 'p/z': 'old' }, PRIVATE);
    const command = ['move', ...sides(), ...OVERWRITE];

    const refused = await run(command);
    expect([refused.code, refused.out]).toEqual([3, expect.stringContaining('add --accept-acl, add --resume too')]);
    expect(refused.out).not.toContain('the same command with --resume');

    const { code } = await run([...command, ...flags]);
    expect([code, await readAcl('s'), await readAcl('p/z')]).toEqual([0, undefined, acl]);
  });

  test('a move names the source that its hidden ACL keeps, and finishes with the advised option', async () => {
    await create({ s: 'v' }, `${FOREIGN},world:anyone:r`);
    const command = ['move', ...sides(), '--inherit-acl'];

    for (const flags of [['--dry-run'], []]) {
      const { code, out, err } = await run([...command, ...flags]);
      expect([code, out]).toEqual([
        1,
        expect.stringContaining(`skipped  ${world.root}/s  the digest hashes in the ACL`),
      ]);
      expect(err).toContain('--accept-acl');
    }
    expect((await run([...command, '--accept-acl', '--dry-run'])).code).toBe(0);

    expect([(await run([...command, '--accept-acl'])).code, await readValues()]).toEqual([0, { p: 'v' }]);
  });
});
