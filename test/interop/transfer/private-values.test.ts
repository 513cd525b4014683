/** Tests that a private value, once deleted or overwritten, gets no new reader unless the user accepts that. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { OPEN_ACL_TEXT, parseAclList } from '../../sim/undo/choices.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  at,
  create,
  importFiles,
  MIRROR,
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

const SECRET = 'old-password';
const setAcl = (path: string, acl: string) => world.superuser.setACL(`${world.root}/${path}`, parseAclList(acl), -1);
const findUndo = async (): Promise<string[]> => ['undo', /^\w{8}(?= )/m.exec((await run(['undo'])).out)?.[0] ?? ''];

const WRITES: [string, () => string[]][] = [
  ['set', () => ['set', ...at('/a'), 'new']],
  ['an import', () => [...importFiles({ a: 'new' }), ...OVERWRITE]],
];

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'a private value', () => {
  useScriptServer();

  async function overwrite(command: string[], laterAcl: string): Promise<string[]> {
    await create({ a: SECRET }, PRIVATE);
    await run(command);
    await setAcl('a', laterAcl);
    return findUndo();
  }

  test.each(WRITES)("returns to an open znode only with --accept-acl in a script's undo of %s", async (_, get) => {
    const undo = await overwrite(get(), OPEN_ACL_TEXT);
    for (const flag of ['--dry-run', '--overwrite'])
      expect(await run([...undo, flag])).toMatchObject({ code: 1, err: expect.stringContaining('--accept-acl') });
    expect(await readValues()).toEqual({ a: 'new' });
    expect([(await run([...undo, '--accept-acl'])).code, await readValues()]).toEqual([0, { a: SECRET }]);
  });

  test.each(WRITES)('is named in the question of the undo of %s at a terminal', async (_, get) => {
    const undo = await overwrite(get(), OPEN_ACL_TEXT);
    expect((await runAtTerminal(undo, 'n')).out).toMatch(/private value[^]*y\/N/);
    expect(await readValues()).toEqual({ a: 'new' });
    expect([(await runAtTerminal(undo, 'y')).code, await readValues()]).toEqual([0, { a: SECRET }]);
  });

  test.each(WRITES)('is restored by the undo of %s if the new ACL adds no reader', async (_, get) => {
    const undo = await overwrite(get(), `${PRIVATE},world:anyone:c`);
    expect([(await run(undo)).code, await readValues()]).toEqual([0, { a: SECRET }]);
  });

  test('keeps its other copy while an undo skips it', async () => {
    await create({ a: SECRET }, PRIVATE);
    await run([...importFiles({ a: 'new', b: SECRET }), ...OVERWRITE, '--accept-acl']);
    await setAcl('a', OPEN_ACL_TEXT);
    const undo = await findUndo();
    expect([(await run(undo)).code, await readValues()]).toEqual([1, { a: 'new', b: SECRET }]);
    expect([(await run([...undo, '--accept-acl'])).code, await readValues()]).toEqual([0, { a: SECRET }]);
  });

  test.each([
    ['a command', () => ['copy', ...at('/open'), ...at('/a'), ...OVERWRITE, '--accept-acl']],
    [
      'the console',
      () => ['sh', world.address, '--yes', '-c', `cp -r -f --accept-acl ${world.root}/open ${world.root}/a`],
    ],
  ])('is restored together with its ACL after a copy by %s', async (_, getCommand) => {
    await create({ open: 'new' });
    await create({ a: SECRET }, PRIVATE);
    const before = await read();
    await run(getCommand());
    const undo = await findUndo();
    expect([(await run([...undo, '--dry-run'])).code, (await run(undo)).code, await read()]).toEqual([0, 0, before]);
  });

  test("of another client keeps its ACL in the undo of the console's copy", async () => {
    await create({ a: 'old' });
    await create({ private: 'new' }, PRIVATE);
    await run(['sh', world.address, '--yes', '-c', `cp -r -f ${world.root}/private ${world.root}/a`]);
    await set('a', SECRET);
    const before = await read();
    const undo = await findUndo();
    expect((await run([...undo, '--dry-run'])).err).toContain('more readers');
    expect([(await run(undo)).code, await read()]).toEqual([1, before]);
    expect([(await run([...undo, '--overwrite'])).code, (await readValues())['a']]).toEqual([0, 'old']);
  });

  test('gets its own ACL if an undo recreates the znode that an import overwrote', async () => {
    await create({ a: SECRET }, PRIVATE);
    const before = await read();
    await run([...importFiles({ a: 'new' }), ...OVERWRITE, '--archive', join(world.home, 'old.jsonl')]);
    await world.superuser.delete(`${world.root}/a`, -1);
    await run([...(await findUndo()), '--overwrite']);
    expect(await read()).toEqual(before);
  });

  test.each([
    ['deletes', 'an existing', { open: SECRET }, MIRROR, ['leave open aclNotStated', 'leave secret writesFailed']],
    [
      'overwrites',
      'an existing',
      { open: SECRET, secret: 'x' },
      OVERWRITE,
      ['change secret', 'leave open aclNotStated'],
    ],
    ['overwrites', 'a new', { a: SECRET, secret: 'x' }, OVERWRITE, ['change secret', 'leave a aclNotStated']],
  ])('that an import %s does not reach %s open znode', async (_verb, _target, files, flags, items) => {
    await create({ open: 'old' });
    await create({ secret: SECRET }, PRIVATE);
    const refused = [...importFiles(files), ...flags];
    expect(await runJson(refused)).toMatchObject({ code: 2, error: 'AclNotAccepted' });

    const command = [...refused, '--keep-going'];
    expect(await runJson([...command, '--dry-run'])).toMatchObject({ code: 1, items });
    expect(await runJson(command)).toMatchObject({ code: 1, items, err: expect.stringContaining('--accept-acl') });
  });

  test('such as a timeout may be the new value of an open znode', async () => {
    await create({ open: '10000ms' });
    await create({ secret: '30000ms' }, PRIVATE);
    expect((await run([...importFiles({ open: '30000ms', secret: '60000ms' }), ...OVERWRITE])).code).toBe(0);
  });
});
