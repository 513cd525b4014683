/** Tests that a job creates no znode that opens a protected parent's subtree to everyone, on Apache's server. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { OPEN_ACL_TEXT } from '../../sim/undo/choices.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { at, create, PRIVATE, READABLE, readValues, run, useScriptServer, world } from './script-support.ts';

const copy = (...options: string[]) => run(['copy', ...at('/from/a'), ...at('/to/a'), ...options]);
const checkAccess = async () => (await run(['acl', ...at('/to'), '--json'])).out;

async function createTrees(sourceParent: string, znode: string, targetParent: string): Promise<void> {
  await create({ from: '' }, sourceParent);
  await create({ 'from/a': 'value' }, znode);
  await create({ to: '' }, targetParent);
}

describeWithPrerequisites(['java', 'zookeeper'], 'a copy below a protected parent', () => {
  useScriptServer();

  test.each([
    ['an open znode below a readable parent', OPEN_ACL_TEXT, READABLE],
    ['a znode for every address below a private parent', 'ip:0.0.0.0/0:r', PRIVATE],
    ['a znode that everyone can administer below a private parent', `${PRIVATE},world:anyone:wa`, PRIVATE],
  ])('of %s is refused, unless that is accepted', async (_name, znode, parent) => {
    await createTrees(OPEN_ACL_TEXT, znode, parent);
    const before = await checkAccess();

    expect(await copy()).toMatchObject({ code: 2, err: expect.stringContaining('--accept-acl') });
    expect(await checkAccess()).toBe(before);

    expect((await copy('--accept-acl')).code).toBe(0);
    expect(JSON.parse(await checkAccess())).toMatchObject({ findings: { exposed: { count: 1 } } });
  });

  test.each([
    ['a znode that is as protected as its parent', OPEN_ACL_TEXT, READABLE, READABLE],
    ['an open znode that has such a parent in the source too', READABLE, OPEN_ACL_TEXT, READABLE],
    [
      'an open znode below a parent that everyone can change',
      OPEN_ACL_TEXT,
      OPEN_ACL_TEXT,
      `${PRIVATE},world:anyone:cr`,
    ],
  ])('of %s needs no option', async (_name, sourceParent, znode, targetParent) => {
    await createTrees(sourceParent, znode, targetParent);

    expect((await copy()).code).toBe(0);
  });

  test('is refused with --no-acl, and stays protected with --inherit-acl', async () => {
    await createTrees(OPEN_ACL_TEXT, OPEN_ACL_TEXT, READABLE);

    expect([(await copy('--no-acl')).code, (await copy('--inherit-acl')).code]).toEqual([2, 0]);
    expect(JSON.parse(await checkAccess())).toMatchObject({ findings: { exposed: { count: 0 } } });
  });

  test('needs no option for an export that returns to its own path, but for any other path', async () => {
    await createTrees(READABLE, OPEN_ACL_TEXT, READABLE);
    const file = join(world.home, 'a.jsonl');
    await run(['export', ...at('/from/a'), '-o', file]);
    await world.superuser.delete(`${world.root}/from/a`, -1);

    const importAt = async (path: string) => (await run(['import', file, ...at(path)])).code;
    expect([await importAt('/from/a'), await importAt('/to/a')]).toEqual([0, 2]);
    expect(await readValues()).toEqual({ from: '', 'from/a': 'value', to: '' });
  });
});
