/** Tests that a backup which lacks znodes or password hashes never passes as a whole one, on Apache's server. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { OPEN_ACL } from '#core/model/acl.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { at, create, FOREIGN, MIRROR, read, readValues, run, set } from '../transfer/script-support.ts';
import { useScriptServer, world } from '../transfer/script-support.ts';

const archive = (): string => join(world.home, 'archive');
const dataDir = (): string => join(world.home, 'restored');
const backUp = (chroot = '') => run(['backup', 'run', world.address + chroot, '--to', archive()]);
const restore = (...options: string[]) => run(['backup', 'restore', archive(), '--to', dataDir(), ...options]);
const verify = async () => (await run(['backup', 'verify', archive()])).code;

describeWithPrerequisites(['java', 'zookeeper'], 'an archive of exports', () => {
  useScriptServer();

  // The tests back up the whole server.
  afterEach(async () => {
    const paths = [...(await read()).keys()].sort().reverse();
    for (const path of paths) await world.superuser.delete(`${world.root}/${path}`.replace(/\/$/, ''), -1);
  });

  test('of an open tree is verified and restored without any option', async () => {
    await create({ url: 'db-7' });

    expect([(await backUp()).code, await verify(), (await restore()).code]).toEqual([0, 0, 0]);
  });

  test('with hidden password hashes is incomplete, and is restored only on request', async () => {
    await create({ url: 'db-7' }, `${FOREIGN},world:anyone:r`);
    expect([(await backUp()).code, (await backUp()).code, await verify()]).toEqual([3, 3, 3]);

    const { code, err } = await restore();
    expect([code, existsSync(dataDir())]).toEqual([2, false]);
    expect(err).toMatch(/password hashes[^]*--accept-incomplete/);
    expect((await restore('--accept-incomplete')).code).toBe(0);
  });

  test('of a subtree gains no export while that is quiet, and is never restored as an ensemble', async () => {
    await create({ config: '', 'config/url': 'old', other: 'a' });
    const backUpSubtree = async (name: string) =>
      (await run(['backup', 'run', world.address, '--subtree', `${world.root}/${name}`, '--to', archive()])).code;
    const readManifest = () => JSON.parse(readFileSync(join(archive(), 'manifest.json'), 'utf8')) as { exports: [] };

    expect(await backUpSubtree('config')).toBe(0);
    await set('other', 'b');
    expect([await backUpSubtree('config'), await verify()]).toEqual([0, 0]);
    expect(readManifest()).toMatchObject({ version: 3, exports: [{ znodes: 2 }] });

    await world.superuser.setACL(`${world.root}/config/url`, OPEN_ACL, -1);
    expect([await backUpSubtree('config'), readManifest().exports.length]).toEqual([0, 2]);
    expect([await backUpSubtree('other'), (await backUp()).code, readManifest().exports.length]).toEqual([2, 2, 2]);

    const { code, err } = await restore('--accept-incomplete');
    expect([code, existsSync(dataDir()), err.includes('--accept-incomplete')]).toEqual([2, false, false]);

    await set('config/url', 'new');
    const command = /zooscope (copy .*) --dry-run/.exec(err)?.[1]?.replace('HOST:PORT', world.address) ?? '';
    expect((await run(command.split(' '))).code).toBe(0);
    expect(await readValues()).toMatchObject({ 'config/url': 'old', other: 'b' });
  });

  test('of a chroot refuses a restore, and names the copy that restores the subtree', async () => {
    await create({ kafka: '', 'kafka/topic': 'old', hbase: 'kept' });
    expect([(await backUp(`${world.root}/kafka`)).code, await verify()]).toEqual([0, 0]);
    await set('kafka/topic', 'new');

    const { code, err } = await restore();
    expect([code, existsSync(dataDir())]).toEqual([2, false]);

    const mirrorAll = ['copy', archive(), '/', world.address, '/', ...MIRROR, '--yes'];
    expect((await run(mirrorAll)).code).toBe(2);
    await world.superuser.create('/solr', null);
    expect((await run([...mirrorAll, '--keep-going'])).code).toBe(1);
    await world.superuser.delete('/solr', -1);
    await set('kafka/topic', 'new');

    const command = /zooscope (copy .*) --dry-run/.exec(err)?.[1]?.replace('HOST:PORT', world.address) ?? '';
    expect((await run(command.split(' '))).code).toBe(0);
    expect(await readValues()).toMatchObject({ 'kafka/topic': 'old', hbase: 'kept' });
  });

  test('never lets a copy delete the znodes that it could not read', async () => {
    await create({ open: '', 'open/url': 'db-7' });
    await create({ secret: 'hunter2' }, FOREIGN);
    expect((await backUp()).code).toBe(3);
    await create({ 'open/extra': '' });

    const asSuperuser = { ZOOSCOPE_AUTH: 'digest:super:secret' };
    const mirror = (path: string, ...options: string[]) =>
      run(['copy', archive(), world.root + path, ...at(path), ...MIRROR, '--yes', ...options], asSuperuser);
    expect(await mirror('')).toMatchObject({ code: 2, err: expect.stringContaining('The backup may lack children') });
    const line = `mirror ${world.root} zk://super:secret@${world.address}${world.root}`;
    expect((await run(['sh', archive(), '--yes', '-c', line])).err).toContain('The backup may lack children');

    expect((await mirror('', '--keep-going', '--dry-run')).out).toMatch(/secret.*could not read/);

    const file = join(world.home, 'export.jsonl');
    expect((await run(['export', archive(), world.root, '-o', file])).code).toBe(1);
    expect(readFileSync(file, 'utf8')).toContain('"unreadable":1');
    expect((await run(['import', file, ...at(), ...MIRROR, '--yes'], asSuperuser)).code).toBe(2);
    expect(Object.keys(await readValues())).toEqual(expect.arrayContaining(['secret', 'open/extra']));

    expect((await mirror('/open')).code).toBe(0);
    expect((await run(['export', archive(), `${world.root}/open`, '-o', '-'])).code).toBe(0);
    expect(await readValues()).toEqual({ open: '', 'open/url': 'db-7', secret: 'hunter2' });
  });
});
