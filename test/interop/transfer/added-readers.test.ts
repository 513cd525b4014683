/** Tests that one `--acl` for a whole tree gives a private folder no new reader, on Apache's server. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { toDigestId } from '../../sim/review/model.ts';
import { parseAclList } from '../../sim/undo/choices.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { at, create, importFiles, OVERWRITE, readValues, run, useScriptServer, world } from './script-support.ts';

const TEAM_ACL = `${toDigestId('deploy:hunter2')}:cdrw,${toDigestId('ci:one')}:r`;
const SHOP_ACL = `${TEAM_ACL},${toDigestId('app:one')}:r`;
const PLANNER = { ZOOSCOPE_AUTH: 'digest:ci:one' };
const NEW_KEY = { 'payments/key': 's3cr3t' };

const importTree = (files: Record<string, string>, acl = SHOP_ACL): string[] => [
  ...importFiles(files, '/shop'),
  ...OVERWRITE,
  '--acl',
  acl,
];

/** Saves a plan with a login that can only read, and runs the job with the deploy login. */
async function planAndRun(command: string[]) {
  const saved = await run([...command, '--save-plan', join(world.home, 'release.plan')], PLANNER);
  const applied = await run(command);
  return { codes: [saved.code, applied.code], texts: [saved.out + saved.err, applied.out + applied.err] };
}

async function createShop(): Promise<void> {
  await create({ shop: '' }, SHOP_ACL);
  await create({ 'shop/payments': '' }, TEAM_ACL);
}

describeWithPrerequisites(['java', 'zookeeper'], 'a stated ACL with a reader whom the parent excludes', () => {
  useScriptServer();

  test.each([
    ['in an empty folder', NEW_KEY, {}, {}],
    ['beside a private znode', NEW_KEY, { 'shop/payments/old': 'x' }, {}],
    ['beside a private and a shared znode', NEW_KEY, { 'shop/payments/old': 'x' }, { 'shop/payments/url': 'x' }],
    ['for a new folder', { 'payments/bank/key': 's3cr3t' }, {}, {}],
  ])('is refused %s', async (_name, files, privateValues, sharedValues) => {
    await createShop();
    await create(privateValues, TEAM_ACL);
    await create(sharedValues, SHOP_ACL);
    const before = await readValues();

    const { codes, texts } = await planAndRun(importTree(files));
    expect(codes, texts.join()).toEqual([1, 2]);
    for (const text of texts) expect(text).toMatch(/shop\/payments\/\w+ \(digest:app\).*create --acl/);
    expect(await readValues()).toEqual(before);
  });

  test("is refused in the console below the job's root, but not for that root", async () => {
    await createShop();
    await create({ 'shop/payments/old': 'x', next: '', 'next/key': 's3cr3t' }, TEAM_ACL);

    const copy = `cp -r -f --acl ${SHOP_ACL} ${world.root}/next ${world.root}/shop/payments/next`;
    const mirror = `mirror --acl ${SHOP_ACL} ${world.root}/next ${world.root}/shop/payments`;
    expect((await run(['sh', world.address, '--yes', '-c', mirror])).err).toContain('(digest:app)');
    expect((await run(['sh', world.address, '--yes', '-c', copy])).code).toBe(0);
  });

  test('leaves a znode that was created as advised, and is written with --accept-acl', async () => {
    await createShop();
    expect((await run(['create', ...at('/shop/payments/key'), '', '--acl', TEAM_ACL])).code).toBe(0);

    expect((await planAndRun(importTree(NEW_KEY))).codes).toEqual([0, 0]);
    expect((await world.superuser.getACL(`${world.root}/shop/payments/key`)).acl).toEqual(parseAclList(TEAM_ACL));
    expect((await run([...importTree({ 'payments/url': 'x' }), '--accept-acl'])).code).toBe(0);
  });

  test.each([
    ["the subtree's root, and the parents that the job creates", () => Promise.resolve()],
    ['an empty root', () => create({ shop: '' }, TEAM_ACL)],
    [
      'a reader whom the siblings have, beside a private folder',
      async () => {
        await create({ shop: '', 'shop/vault': '' }, TEAM_ACL);
        await create({ 'shop/url': 'x' }, SHOP_ACL);
      },
    ],
    [
      'a reader whom the sibling folders have',
      async () => {
        await create({ shop: '' }, TEAM_ACL);
        await create({ 'shop/orders': '' }, SHOP_ACL);
      },
    ],
    ['hidden hashes', () => create({ shop: '', 'shop/payments': '' }, SHOP_ACL)],
    [
      'a new password of the same reader, with ADMIN permission',
      () =>
        create({ shop: '', 'shop/payments': '' }, `${TEAM_ACL.replace(':cdrw', ':cdrwa')},${toDigestId('app:old')}:r`),
    ],
  ])('is written for %s', async (_name, arrange) => {
    await world.superuser.setACL(world.root, parseAclList(TEAM_ACL), -1);
    await arrange();

    const { codes, texts } = await planAndRun(importTree(NEW_KEY));
    expect(codes, texts.join()).toEqual([0, 0]);
  });

  test("does not count the job's own login, which the login that saves a plan cannot know", async () => {
    await createShop();

    const { codes, texts } = await planAndRun(importTree(NEW_KEY, `auth::cdrw,${toDigestId('ci:one')}:r`));
    expect(codes, texts.join()).toEqual([0, 0]);
  });
});
