/** Tests that the undo of a release or of a resumed deletion leaves the application working, on Apache's server. */

import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { toDigestId } from '../../sim/review/model.ts';
import { parseAclList } from '../../sim/undo/choices.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  at,
  create,
  FOREIGN,
  importFiles,
  MIRROR,
  numbered,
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

const DEPLOY = toDigestId('deploy:hunter2');
const APP = toDigestId('app:one');
const SHOP_ACL = `${DEPLOY}:cdrw,${APP}:r`;
const READER = { ZOOSCOPE_AUTH: 'digest:app:one' };
const SUBSTITUTE = 'the substitute digest:deploy:x:cdrwa would lock out digest:app';

const POLLING = { timeout: 120_000, interval: 20 };

const OLD_VALUES = { shop: '', 'shop/changed': 'old', 'shop/kept': 'same', 'shop/removed': 'gone' };
const NEW_FILES = { added: 'new', changed: 'new', kept: 'same' };

const release = (acl = SHOP_ACL): string[] => [...importFiles(NEW_FILES, '/shop'), ...MIRROR, '--acl', acl];
const readAcl = async (path: string) => (await world.superuser.getACL(`${world.root}/${path}`)).acl;

async function expectExit(code: number, args: readonly string[], env: Record<string, string> = {}) {
  const result = await run(args, env);
  expect(result.code, result.out + result.err).toBe(code);
  return { ...result, all: result.out + result.err };
}

/** Releases with an ACL that lacks `app`, so that the hidden ACL of the removed znode is lost. */
async function releaseWithLostAcl(): Promise<string[]> {
  await create(OLD_VALUES, SHOP_ACL);
  return (await expectExit(0, [...release(`${DEPLOY}:cdrw`), '--accept-acl'])).undo;
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'a rollback', () => {
  useScriptServer();

  describe('with a stated ACL', () => {
    test.each([
      ['the same entries', SHOP_ACL],
      ['another order', `${APP}:r,${DEPLOY}:cdrw`],
      ['auth for the login', `auth::cdrw,${APP}:r`],
    ])('is planned by a reader, applied, undone and redone without an option: %s', async (_name, acl) => {
      await create(OLD_VALUES, SHOP_ACL);
      const before = await readValues();
      const plan = join(world.home, 'release.plan');

      await expectExit(0, [...release(acl), '--save-plan', plan], READER);
      const applied = await expectExit(0, [...importFiles(NEW_FILES, '/shop'), '--acl', acl, '--plan', plan]);
      expect(applied.all).not.toMatch(/cannot restore|loses/);
      const after = await read();

      const undone = await expectExit(0, applied.undo);
      expect(undone.out).toContain('written in one transaction');
      expect(await readValues()).toEqual(before);
      expect(new Set(await readAcl('shop/removed'))).toEqual(new Set(parseAclList(SHOP_ACL)));

      await expectExit(0, undone.undo);
      expect(await read()).toEqual(after);
    });

    test.each([
      ['another user', `${SHOP_ACL},${toDigestId('audit:one')}:r`],
      ['other permissions', `${DEPLOY}:cdrw,${APP}:rw`],
      ['a second password of one user', `${SHOP_ACL},${toDigestId('app:two')}:r`],
    ])('still refuses to delete a znode whose hidden ACL has %s', async (_name, acl) => {
      await create({ shop: '', 'shop/changed': 'old', 'shop/kept': 'same' }, SHOP_ACL);
      await create({ 'shop/removed': 'gone' }, acl);

      expect((await expectExit(2, release())).err).toContain('loses the ACL of 1 znode');
    });

    test.each([
      ['its old value', 'gone', SHOP_ACL, [], 0],
      ['another value', 'later', SHOP_ACL, [], 1],
      ['another value, and --overwrite', 'later', SHOP_ACL, ['--overwrite'], 0],
      ['another ACL', 'gone', `${DEPLOY}:cdrw`, [], 1],
    ])('judges a removed znode that is back with %s', async (_name, value, acl, flags, code) => {
      await create(OLD_VALUES, SHOP_ACL);
      const before = await read();
      const { undo } = await expectExit(0, release());
      await create({ 'shop/removed': value }, acl);
      const released = await read();

      await expectExit(code, [...undo, ...flags]);
      expect(await read()).toEqual(code === 0 ? before : released);
    });

    test("applies to the console's mirror", async () => {
      await create({ ...OLD_VALUES, next: '', 'next/changed': 'new', 'next/kept': 'same' }, SHOP_ACL);
      const before = await read();
      const mirror = `mirror --acl ${SHOP_ACL} ${world.root}/next ${world.root}/shop`;

      await expectExit(0, ['sh', world.address, '--yes', '-c', mirror, '-c', 'undo']);
      expect(await read()).toEqual(before);
    });
  });

  describe('of one transaction', () => {
    test('writes nothing after a later change, and prints both ways on', async () => {
      await create(OLD_VALUES, SHOP_ACL);
      const before = await readValues();
      const { undo } = await expectExit(0, release());
      await set('shop/changed', 'later');
      const released = await read();

      const items = ['leave added allOrNothing', 'leave changed changed', 'leave removed allOrNothing'];
      expect(await runJson([...undo, '--dry-run'])).toMatchObject({ code: 1, items });
      expect(await runJson(undo)).toMatchObject({ code: 1, items });
      const { err } = await expectExit(1, undo);
      expect(err).toContain(`zooscope undo ${undo[1]} --partial\n`);
      expect(err).toContain(`zooscope undo ${undo[1]} --overwrite\n`);
      expect(await read()).toEqual(released);

      await expectExit(0, [...undo, '--overwrite']);
      expect(await readValues()).toEqual(before);
    });

    test('undoes the other znodes with --partial, or after a question that names the skipped one', async () => {
      await create(OLD_VALUES, SHOP_ACL);
      const partlyUndone = { ...OLD_VALUES, 'shop/changed': 'later' };

      const first = await expectExit(0, release());
      await set('shop/changed', 'later');
      await expectExit(1, [...first.undo, '--partial']);
      expect(await readValues()).toEqual(partlyUndone);

      await set('shop/changed', 'old');
      const second = await expectExit(0, release());
      await set('shop/changed', 'later');
      expect((await runAtTerminal(second.undo, 'y')).out).toContain('only a part of it');
      expect(await readValues()).toEqual(partlyUndone);
    });

    test('writes nothing if a znode changes while the terminal asks', async () => {
      await create(OLD_VALUES, SHOP_ACL);
      const { undo } = await expectExit(0, release());

      await runAtTerminal(undo, [{ text: 'y', meanwhile: ['set', ...at('/shop/changed'), 'later'] }]);
      expect(Object.keys(await readValues())).toEqual(['shop', 'shop/added', 'shop/changed', 'shop/kept']);
    });

    test('lists every reason, and a command that overrides them all', async () => {
      const undo = await releaseWithLostAcl();
      await set('shop/added', 'later');
      const released = await read();

      const { all } = await expectExit(1, undo);
      expect(all).toMatch(/shop\/added .*modified/);
      expect(all).toContain(`zooscope undo ${undo[1]} --overwrite --accept-acl\n`);
      const inConsole = await expectExit(1, ['sh', world.address, '--yes', '-c', undo.join(' ')]);
      expect(inConsole.all).toContain(`"undo --overwrite --accept-acl ${undo[1]}"`);
      expect(await read()).toEqual(released);
    });

    test('lists a denied write beside a later change', async () => {
      await create(OLD_VALUES, SHOP_ACL);
      const { undo } = await expectExit(0, release());
      await set('shop/added', 'later');
      await world.superuser.setACL(`${world.root}/shop/changed`, parseAclList(`${DEPLOY}:r,${APP}:r`), -1);

      const { items } = await runJson(undo);
      expect(items).toEqual(['fail changed NoAuth', 'leave added changed', 'leave removed allOrNothing']);
    });

    test('falls back to steps if the old values exceed one transaction', async () => {
      await create({ ...OLD_VALUES, 'shop/changed': 'x'.repeat(600_000), 'shop/removed': 'y'.repeat(600_000) });
      const before = await read();
      const { undo, out } = await expectExit(0, [...importFiles(NEW_FILES, '/shop'), ...MIRROR]);
      expect(out).toContain('in one transaction');

      expect((await expectExit(0, [...undo, '--dry-run'])).err).toContain('its undo needs several');
      expect((await expectExit(0, undo)).out).toContain('written in steps, because the change is too large');
      expect(await read()).toEqual(before);
    });

    test('is not held back by a created parent that has another child now', async () => {
      const { undo } = await expectExit(0, [...importFiles(NEW_FILES, '/teams/shop'), '--parents']);
      await create({ 'teams/other': 'later' });

      await expectExit(0, undo);
      expect(Object.keys(await readValues())).toEqual(['teams', 'teams/other']);
    });

    test('still undoes what it can of a job that was written in steps', async () => {
      await create(OLD_VALUES, SHOP_ACL);
      const { undo } = await expectExit(0, [...release(), '--rate', '1000']);
      await set('shop/changed', 'later');

      await expectExit(1, undo);
      expect(await readValues()).toEqual({ ...OLD_VALUES, 'shop/changed': 'later' });
    });
  });

  describe('with a substitute ACL', () => {
    test('shows it and who loses access, wherever it is offered', async () => {
      const undo = await releaseWithLostAcl();

      expect((await expectExit(1, undo)).err).toContain(SUBSTITUTE);
      expect((await expectExit(1, ['sh', world.address, '--yes', '-c', undo.join(' ')])).all).toContain(SUBSTITUTE);
      expect((await runAtTerminal(undo, 'n')).out).toContain(SUBSTITUTE);
      const copy = await expectExit(2, ['copy', ...at('/shop/kept'), ...at('/copy')]);
      expect(copy.err).toContain(SUBSTITUTE);
    });
  });

  describe('of a resumed deletion', () => {
    const hasCheckpointInside = (): boolean =>
      globSync(join(world.home, 'transfers/*/job.log')).some(
        (log) => existsSync(log) && readFileSync(log, 'utf8').includes('"act":"remove"'),
      );

    /** Stops the command after a checkpoint among the children of `q/p`, changes that znode's ACL, and resumes. */
    async function resumeWithAcl(command: string[], acl: string | null) {
      await create({
        q: '',
        'q/a': '',
        'q/p': 'secret',
        ...Object.fromEntries(children.map((name) => [`q/p/${name}`, 'v'])),
      });
      const job = start([...command, '--rate', '300']);
      await expect.poll(() => hasCheckpointInside() || job.child.exitCode !== null, POLLING).toBe(true);
      job.child.kill('SIGINT');
      const stopped = await job.ended;
      expect(stopped.code, stopped.out + stopped.err).toBe(130);

      if (acl !== null) await world.superuser.setACL(`${world.root}/q/p`, parseAclList(acl), -1);
      const aclBefore = await readAcl('q/p');
      return { ...(await run([...command, '--resume'])), aclBefore };
    }

    const children = Object.keys(numbered(1_200, ''));
    const deleteAll = (): string[] => ['delete', ...at('/q'), '--recursive', '--yes'];

    test.each([
      ['delete --recursive', deleteAll, PRIVATE],
      ['delete --recursive, without a change', deleteAll, null],
      ['import --remove-extra', () => [...importFiles({ a: '' }, '/q'), ...MIRROR, '--yes'], PRIVATE],
    ])('gives a parent the ACL that it got between the runs: %s', async (_name, getCommand, acl) => {
      const { undo, aclBefore, out, err } = await resumeWithAcl(getCommand(), acl);

      await expectExit(0, undo);
      expect(await readAcl('q/p'), out + err).toEqual(aclBefore);
    });

    test('keeps a parent whose new ACL is hidden', async () => {
      const { code, out } = await resumeWithAcl(deleteAll(), `${FOREIGN},${DEPLOY}:cdrw`);

      expect([code, out]).toEqual([1, expect.stringMatching(/q\/p .*digest hashes/)]);
      expect(await readValues()).toEqual({ q: '', 'q/p': 'secret' });
    });
  });
});
