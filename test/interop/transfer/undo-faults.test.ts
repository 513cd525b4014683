/** Tests undos that need a login or a temporary ACL, chains of undos, and a move beside a consumer, on Apache's server. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { OPEN_ACL_TEXT, parseAclList } from '../../sim/undo/choices.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  ANONYMOUS,
  at,
  create,
  importFiles,
  OVERWRITE,
  PRIVATE,
  read,
  readValues,
  run,
  start,
  useScriptServer,
  world,
} from './script-support.ts';
import { getTransferTestJvmOptions } from './support.ts';

const sh = (command: string, env: Record<string, string> = {}) =>
  run(['sh', world.address, '--yes', '-c', command.replaceAll('~', world.root)], env);

async function findNewestId(): Promise<string> {
  const [line = ''] = (await run(['undo', '--json'])).out.split('\n');
  return (JSON.parse(line) as { id: string }).id;
}

async function createQueue(acl: string): Promise<void> {
  await create({ p: 'secret', 'p/n0000000000': 'consumed', 'p/n0000000001': 'job' });
  await world.superuser.delete(`${world.root}/p/n0000000000`, -1);
  await world.superuser.setACL(`${world.root}/p`, parseAclList(acl), -1);
}

describeWithPrerequisites(['java', 'zookeeper'], 'undo and move', () => {
  useScriptServer();

  test('a move stops at the copy of a job that is consumed meanwhile, also when it is run again', async () => {
    const jobs = Object.fromEntries(Array.from({ length: 20 }, (_, index) => [`a/z${index}`, 'v']));
    await create({ a: '', 'a/items': '', 'a/items/job-1': 'work', 'a/offset': '0', ...jobs, b: '', 'b/own': 'x' });
    const move = ['move', ...at('/a'), ...at('/b'), ...OVERWRITE];

    const moving = start([...move, '--rate', '10']).ended;
    await expect.poll(readValues, { timeout: 120_000, interval: 20 }).toHaveProperty(['b/items/job-1']);
    await world.superuser.delete(`${world.root}/a/items/job-1`, -1);
    await world.superuser.setData(`${world.root}/a/offset`, Buffer.from('1'), -1);

    for (const { code, err } of [await moving, await run([...move, '--restart'])])
      expect([code, err]).toEqual([3, expect.stringContaining(`deleted since: ${world.root}/b/items/job-1.`)]);

    await world.superuser.delete(`${world.root}/b/items/job-1`, -1);
    expect((await run([...move, '--restart'])).code).toBe(0);
    expect(await readValues()).toMatchObject({ 'b/offset': '1', 'b/own': 'x' });
  });

  test('edits and jobs of commands are undone in reverse order', async () => {
    const commands = [
      ['create', ...at('/a'), 'one'],
      ['move', ...at('/a'), ...at('/b')],
      ['set', ...at('/b'), 'two'],
      [...importFiles({ x: 'imported' }, '/new/c'), '--parents'],
      ['move', ...at('/b'), ...at('/c')],
      ['delete', ...at('/new'), '--recursive', '--yes'],
      ['sh', world.address, '-c', `delete ${world.root}/c`],
    ];
    const stack: { id: string; before: object }[] = [];
    for (const command of commands) {
      const before = await readValues();
      expect((await run(command)).code).toBe(0);
      stack.unshift({ id: await findNewestId(), before });
    }

    for (const { id, before } of stack) {
      const { code, out, err } = await run(['undo', id]);
      expect([code, await readValues()], out + err).toEqual([0, before]);
    }
  });

  test('an undo keeps a znode that another client recreated before a later undo did', async () => {
    await create({ a: 'one' });
    const copy = await run(['copy', ...at('/a'), ...at('/b')]);
    await world.superuser.delete(`${world.root}/b`, -1);
    await create({ b: 'one' });

    expect((await run((await run(['move', ...at('/b'), ...at('/c')])).undo)).code).toBe(0);
    expect([(await run(copy.undo)).code, await readValues()]).toEqual([1, { a: 'one', b: 'one' }]);
  });

  test.each([
    ['world:anyone:dra', 1],
    [OPEN_ACL_TEXT, 0],
  ])('the console restores a parent with %s, its child and its counter', async (acl, aversion) => {
    await createQueue(acl);
    const before = await read();

    const { code, out, err } = await sh('deleteall ~/p; undo', ANONYMOUS);
    expect([code, await read()], out + err).toEqual([0, before]);
    expect((await world.superuser.exists(`${world.root}/p`)).stat).toMatchObject({ aversion, cversion: 3 });
  });

  test('the undo of a private parent names the missing login, and succeeds with it', async () => {
    await createQueue(PRIVATE);
    const before = await read();
    await sh('deleteall ~/p');
    const undo = ['undo', await findNewestId()];

    const preview = await run([...undo, '--dry-run'], ANONYMOUS);
    expect(preview.out + preview.err).toContain(`${world.root}/p grants CREATE only to digest:deploy.`);
    expect(await run([...undo, '--dry-run']).then(({ out, err }) => out + err)).not.toContain('NoAuth');

    const denied = await run(undo, ANONYMOUS);
    expect([denied.code, denied.out + denied.err]).toEqual([1, expect.not.stringContaining('counter')]);

    expect([(await run(undo)).code, await read()]).toEqual([0, before]);
    expect((await world.superuser.exists(`${world.root}/p`)).stat?.cversion).toBe(3);
  });

  test('the undo of an import that gave a znode to a SASL user logs in as that user', async () => {
    const jaas = join(world.home, 'jaas.conf');
    writeFileSync(jaas, 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="pw"; };');
    const jvm = [...getTransferTestJvmOptions(), `-Djava.security.auth.login.config=${jaas}`];
    const server = await startApacheStandalone({ jvm });
    onTestFinished(() => server.stopAll());

    const zk = server.connectString;
    const file = join(world.home, 'x.jsonl');
    const ann = ['--sasl', 'ann'];
    const password = { ZOOSCOPE_SASL_PASSWORD: 'pw' };
    await run(['sh', zk, ...ann, '--yes', '-c', 'create /x theirs sasl:ann:cdrwa; create /y ours'], password);
    await run(['export', zk, '/x', '-o', file, ...ann], password);

    const { out, undo } = await run(['import', file, zk, '/y', ...OVERWRITE, '--yes']);
    expect(out).toContain('run as a user in the new ACLs, with --auth, --sasl');
    expect((await run(undo)).code).toBe(1);

    const undone = await run([...undo, ...ann], password);
    expect([undone.code, (await run(['get', zk, '/y'])).out.trim()], undone.out + undone.err).toEqual([0, 'ours']);
  });
});
