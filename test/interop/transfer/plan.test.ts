/** Tests on Apache's server that an import or a copy is checked before it writes, deletes last, and can be undone. */

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { connect, type ZooKeeper } from '#hosts/library/client.ts';
import { runCommandLineScenario } from '../../sim/review/command-line-model.ts';
import { createFolder, runCommand, type CommandOptions } from '../../sim/review/command-line.ts';
import { readTree, toDigestId } from '../../sim/review/model.ts';
import { OPEN_ACL_TEXT, parseAclList } from '../../sim/undo/choices.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { pickValueForRegularOrSoakRun } from '../../support/soak.ts';

const SEEDS = Number(process.env['ZOOSCOPE_SEEDS'] ?? pickValueForRegularOrSoakRun({ regular: 50, soak: 600 }));
/** These rename an excluded znode, skip a write that an ACL would also forbid, or probe a denied create. */
const REGRESSION_SEEDS = [80, 189, 237, 375, 521];
const OVERWRITE = ['--policy', 'overwrite'];
const MIRROR = [...OVERWRITE, '--remove-extra'];
const PRIVATE = `${toDigestId('operator:one')}:cdrwa`;
const HIDDEN = `${toDigestId('app:one')}:cdrwa,world:anyone:r`;

let server: ServerGroupHandle;
let superuser: ZooKeeper;
let home: string;
let root: string;
let roots = 0;

const run = (argv: readonly string[], options?: CommandOptions) => runCommand(home, argv, options);
const at = (path = ''): string[] => [server.connectString, root + path];
const importFiles = (files: Record<string, string>): string[] => ['import', createFolder(home, files), ...at()];
const read = (path = '') => readTree(superuser, root + path);
const readValues = async () => Object.fromEntries([...(await read())].slice(1).map(([path, { data }]) => [path, data]));
async function create(values: Record<string, string>, acl = OPEN_ACL_TEXT): Promise<void> {
  for (const [path, data] of Object.entries(values))
    await superuser.create(`${root}/${path}`, Buffer.from(data), { acl: parseAclList(acl) });
}

describeWithPrerequisites(['java', 'zookeeper'], 'the plan of a command', () => {
  beforeAll(async () => {
    const digest = toDigestId('super:one').slice('digest:'.length);
    server = await startApacheStandalone({
      config: { forceSync: 'no' },
      jvm: [`-Dzookeeper.DigestAuthenticationProvider.superDigest=${digest}`],
    });
    superuser = await connect(server.connectString);
    await superuser.addAuth('digest', Buffer.from('super:one'));
    home = createTemporaryDirectory('plan');
  });
  beforeEach(async () => {
    root = `/app${++roots}`;
    await superuser.create(root, null);
    await create({ a: 'old' });
  });
  afterAll(async () => {
    await superuser?.close();
    await server?.stopAll();
    removeTemporaryDirectory(home);
  });

  test('the dry run equals the result, no value gains a reader, and the printed command restores the tree', async () => {
    const seen: string[] = [];
    for (const seed of new Set([...REGRESSION_SEEDS, ...Array.from({ length: SEEDS }, (_, index) => index + 1)])) {
      // `runCommand` reads every undo record in its home, so one home for all seeds would take quadratic time.
      const world = { superuser, address: server.connectString, home: createFolder(home, {}) };
      seen.push(...(await runCommandLineScenario(world, seed)));
    }
    const reasons = ['excluded', 'NoAuth', 'tooBig', 'aclNotStated', 'writesFailed', 'AclNotAccepted'];
    const expected = ['create', 'change', 'remove', '--resume', '--restart', 'changed input', 'restored', ...reasons];
    expect(expected.filter((each) => !seen.includes(each))).toEqual([]);
  }, 1_200_000);

  test.each([[MIRROR], [OVERWRITE]])('an import that only overwrites can be undone (%j)', async (flags) => {
    const { undo, err } = await run([...importFiles({ a: 'staging', b: 'new' }), ...flags]);
    expect(err).toBe('');
    expect(undo[1]).toMatch(/\.writes\.jsonl\.gz$/);
    expect([(await run(undo)).code, await readValues()]).toEqual([0, { a: 'old' }]);
  });

  test('the summary counts the extra znodes that stay because a write has failed', async () => {
    await create({ extra: '' });
    await create({ locked: 'old' }, 'world:anyone:r');
    const { code, out } = await run([...importFiles({ a: 'old', locked: 'new' }), ...MIRROR, '--keep-going']);
    expect([code, out]).toEqual([1, expect.stringContaining('skipped: 1 not deleted because another write failed')]);
  });

  test.each(['--resume', '--restart'])('after %s, the undo covers the interrupted run', async (flag) => {
    await create({ b: 'old', c: 'old', d: 'old' });
    const before = await read();
    const command = [...importFiles({ a: 'new', b: 'new', c: 'new' }), ...MIRROR];
    // The write at which the signal arrives may be withdrawn, so the one before it is the first that counts.
    expect((await run([...command, '--rate', '20'], { interruptAt: 2 })).code).toBe(130);
    expect(await readValues()).toMatchObject({ a: 'new', d: 'old' });
    await run((await run([...command, flag])).undo);
    expect(await read()).toEqual(before);
  });

  test('an interrupted run whose input and options have changed since keeps its own undo', async () => {
    await create({ b: 'old', c: 'old', d: 'old' });
    const before = await read();
    const command = [...importFiles({ 0: 'first', a: 'first', b: 'first', c: 'first' }), ...OVERWRITE];
    expect((await run([...command, '--rate', '20'], { interruptAt: 2 })).code).toBe(130);
    for (const name of ['a', 'added']) writeFileSync(join(command[1]!, name), 'second');
    const misspelled = [...command, '--remove-extra', '--exclude', 'D'];
    expect((await run(misspelled)).code).toBe(2);
    const { code, undo, earlierUndo } = await run([...command, '--remove-extra']);
    expect([code, undo[1], (await read()).has('d')]).toEqual([0, expect.not.stringContaining('.writes'), false]);
    expect([(await run(undo)).code, await readValues()]).toMatchObject([0, { 0: 'first', d: 'old' }]);
    expect([(await run(earlierUndo)).code, await read()]).toEqual([0, before]);
  });

  test('the undo deletes the parents that --parents created, unless they are in use', async () => {
    const command = ['import', createFolder(home, { file: 'new' }), ...at('/x/y/z'), '--parents'];
    const { undo } = await run(command);
    expect((await run([...undo, '--dry-run'])).out).toContain(`would delete the parent ${root}/x\n`);
    const undone = await run(undo);
    expect([undone.code, await readValues()]).toEqual([0, { a: 'old' }]);
    expect((await run(undone.undo)).code).toBe(0);
    // These parents are not the ones that the first import created.
    await run([...undo.with(5, 'overwrite')]);
    expect(await readValues()).toEqual({ a: 'old', x: '', 'x/y': '' });

    await superuser.delete(`${root}/x/y`, -1);
    await superuser.delete(`${root}/x`, -1);
    const second = await run(command);
    await superuser.setData(`${root}/x`, Buffer.from('in use'), -1);
    expect([(await run(second.undo)).code, await readValues()]).toEqual([0, { a: 'old', x: 'in use' }]);
  });

  test('a resumed job asks about the hazards of its rest before it writes', async () => {
    await create({ b: 'old', c: 'old', db: 'password=hunter2' });
    await superuser.setACL(`${root}/db`, parseAclList(PRIVATE), -1);
    const command = [...importFiles({ a: 'new', b: 'new', c: 'new', z: 'password=hunter2' }), ...OVERWRITE];
    expect((await run([...command, '--rate', '20'], { answer: 'y', interruptAt: 1 })).code).toBe(130);
    expect(await run([...command, '--resume'], { answer: 'n' })).toMatchObject({ code: 2, writes: 0 });
    expect(await run([...command, '--resume'], { answer: 'y' })).toMatchObject({
      code: 0,
      asked: expect.stringContaining(`${root}/z`),
    });
  });

  test('a script that copies into an empty target names a hazard before it writes', async () => {
    await create({ source: '', 'source/b': '' });
    await create({ private: '' }, PRIVATE);
    const { errBeforeWrites } = await run(['copy', ...at('/source'), ...at('/private/copy'), '--accept-acl']);
    expect(errBeforeWrites).toContain('no such access to its parent');
  });

  test('a dry run predicts no denial on a server that shows it skips ACL checks', async () => {
    const lax = await startApacheStandalone({ config: { forceSync: 'no' }, jvm: ['-Dzookeeper.skipACL=yes'] });
    try {
      const client = await connect(lax.connectString);
      await client.create('/hashes', null, { acl: parseAclList(HIDDEN) });
      await client.create('/unreadable', null, { acl: parseAclList('ip:192.0.2.1:cdrwa') });
      await client.close();
      for (const path of ['/hashes', '/unreadable/new']) {
        const command = [
          'import',
          createFolder(home, { a: 'new' }),
          lax.connectString,
          path,
          '--no-acl',
          '--accept-acl',
        ];
        expect([(await run([...command, '--dry-run'])).code, (await run(command)).code], path).toEqual([0, 0]);
      }
    } finally {
      await lax.stopAll();
    }
  });

  test('an import that could send no write prints no undo command', async () => {
    const command = [...importFiles({ a: 'x'.repeat(9_000) }), ...OVERWRITE, '--jute-maxbuffer', '8192'];
    expect(await run(command)).toMatchObject({ code: 2, writes: 0, undo: [] });
    expect(await run([...command, '--keep-going'])).toMatchObject({ code: 1, writes: 0, undo: [] });
  });

  test.each([
    [100, 2],
    [101, 0],
  ])('a private value among %i siblings that the source lacks gives exit code %i', async (siblings, code) => {
    await Promise.all(Array.from({ length: siblings - 1 }, (_, at) => superuser.create(`${root}/${at}`, null)));
    await create({ db: 'password=hunter2' }, PRIVATE);
    expect((await run(importFiles({ a: 'old', database: 'password=hunter2' }))).code).toBe(code);
  });

  test('a private value is no evidence below another parent, or while the source has its znode', async () => {
    await create({ dev: '', prod: '' });
    await create({ 'prod/port': '5432', 'dev/kept': '5432' }, PRIVATE);
    expect((await run(importFiles({ 'dev/port': '5432', 'dev/kept': '5432', 'prod/host': 'db-1' }))).code).toBe(0);
  });

  test.each([1, 100_000])(
    'a moved value is recognised although its old znode follows 900 of %i bytes',
    async (bytes) => {
      await create({ z: '' });
      // With 90 MB at once, a busy server can stay silent for longer than the session allows.
      for (let at = 0; at < 900; at++) await superuser.create(`${root}/z/${at}`, Buffer.alloc(bytes));
      await create({ 'z/db': 'hunter2' }, PRIVATE);
      const { err } = await run([...importFiles({ a: 'old', b: 'hunter2' }), ...MIRROR, '--dry-run']);
      expect(err).toContain(`a private value, but has a more permissive ACL: ${root}/b.`);
      await Promise.all(Array.from({ length: 900 }, (_, at) => superuser.delete(`${root}/z/${at}`, -1)));
    },
  );

  test('an import that stopped at a conflict can be repeated without --resume, and gets a new archive', async () => {
    const command = importFiles({ 0: 'new', a: 'new' });
    expect(await run(command, { answer: 'y' })).toMatchObject({ code: 3, writes: 0, asked: '', undo: [] });
    expect(await run(command)).toMatchObject({ code: 3, writes: 0, undo: [] });
    await superuser.delete(`${root}/a`, -1);
    const { code, undo } = await run(command);
    expect([code, (await run(undo)).code, await readValues()]).toEqual([0, 0, {}]);
  });

  test('a conflict neither hides a misspelled exclusion, nor makes a later match look like one', async () => {
    const files = {
      Key: 'secret',
      a: 'new',
      ...Object.fromEntries(Array.from({ length: 3_000 }, (_, at) => [`b${at}`, ''])),
    };
    const command = [...importFiles(files), '--exclude', 'key'];
    expect(await run(command)).toMatchObject({ code: 2, writes: 0 });
    writeFileSync(join(command[1]!, 'key'), '');
    expect((await run(command)).code).toBe(3);
  });

  test('a folder without zknode.data erases data only with --remove-extra, and an export states empty data', async () => {
    await create({ shop: 'settings', 'shop/a.xml': 'old' });
    const command = importFiles({ a: 'old', 'shop/a.xml': 'new' });
    expect((await run([...command, ...OVERWRITE])).out).toMatch(/the data is kept, .*\/shop\n/);
    expect(await readValues()).toMatchObject({ shop: 'settings', 'shop/a.xml': 'new' });
    await run([...command, ...MIRROR]);
    await superuser.setData(root, Buffer.from(''), -1);
    const emptied = await read();
    const folder = createFolder(home, {});
    await run(['export', ...at(), '--format', 'dir', '-o', folder]);
    for (const path of [root, `${root}/shop`]) await superuser.setData(path, Buffer.from('again'), -1);
    await run(['import', folder, ...at(), ...OVERWRITE]);
    expect([emptied.get('shop')?.data, await read()]).toEqual(['', emptied]);
  });

  test.each([
    ['renamed', '', MIRROR, '--accept-acl'],
    ['renamed and edited', 'pool=5\n', MIRROR, '--inherit-acl'],
    ['renamed out of its exclusion', '', [...MIRROR, '--exclude', '/db'], '--accept-acl'],
    ['uploaded under a second name', '', OVERWRITE, '--accept-acl'],
  ])('a private znode that is %s is not exposed without consent', async (_title, edit, flags, consent) => {
    await create({ db: 'password=hunter2\n' }, PRIVATE);
    const command = [
      ...importFiles({ a: 'new', database: `password=hunter2\n${edit}`, 'other/x': 'public' }),
      ...flags,
    ];
    expect(await run(command, { answer: 'n' })).toMatchObject({ code: 2, writes: 0 });
    expect(await run(command)).toMatchObject({ code: 2, writes: 0, err: expect.stringContaining(`${root}/database`) });
    const { code, err, out } = await run([...command, '--keep-going']);
    expect([code, err, out]).toEqual([
      1,
      expect.stringContaining('--accept-acl'),
      expect.stringContaining(`${root}/database`),
    ]);
    expect(Object.keys(await readValues())).toEqual(['a', 'db', 'other', 'other/x']);
    const accepted = await run([...command, consent]);
    expect([accepted.code, (await read()).has('database')]).toEqual([0, true]);
    await run(accepted.undo);
    expect((await read()).get('db')?.acl).toBe(PRIVATE);
  });

  test.each([
    ['moved', 'other/database', PRIVATE],
    ['unreadable and moved', 'other/database', `${toDigestId('app:one')}:cdrwa`],
  ])(
    'a private znode that is %s with a new name and value causes a warning before the first write',
    async (_title, path, acl) => {
      await create({ team: '', other: '' });
      await create({ 'team/db': 'hunter2' }, acl);
      const files = { a: 'old', 'team/zknode.data': '', 'other/unrelated': 'public', [path]: 'rotated' };
      const { err, errBeforeWrites } = await run([...importFiles(files), ...MIRROR, '--keep-going']);
      for (const text of [errBeforeWrites, err])
        expect(text.match(/a private znode that the source lacks/g)).toHaveLength(1);
      expect(await readValues()).toMatchObject({ [path]: 'rotated' });
    },
  );

  test('a misspelled exclusion stops a job before it writes, and one without any match only warns', async () => {
    await create({ secrets: 'key' });
    const file = join(home, 'excluded.jsonl');
    for (const command of [
      ['export', ...at(), '-o', file],
      [...importFiles({ a: 'new' }), ...MIRROR],
    ]) {
      for (const pattern of [`${root.slice(1)}/secrets`, './secrets', 'Secrets'])
        expect(await run([...command, '--exclude', pattern])).toMatchObject({
          code: 2,
          writes: 0,
          err: expect.stringContaining('use /secrets'),
        });
      expect(existsSync(file)).toBe(command[0] !== 'export');
      const { code, err } = await run([...command, '--exclude', `${root}/secrets`, '--exclude', '*.tmp']);
      expect([code, err.match(/matches no znode.*/g)]).toEqual([0, ['matches no znode: *.tmp.']]);
    }
    expect(await readValues()).toEqual({ a: 'new', secrets: 'key' });
  });

  test('the old znode stays if its renamed file cannot be created', async () => {
    await create({ locked: '' }, 'world:anyone:r');
    const { code, out } = await run([...importFiles({ 'locked/a': 'old' }), ...MIRROR, '--keep-going']);
    expect(out).toContain(`${root}/locked/a  NoAuth`);
    expect([code, await readValues()]).toEqual([1, { a: 'old', locked: '' }]);
  });

  test('extra znodes are deleted before their parent gets an ACL that forbids it', async () => {
    await create({ source: 'new', 'source/b': '' }, 'world:anyone:r');
    await create({ 'a/extra': '' });
    expect((await run(['copy', ...at('/source'), ...at('/a'), ...MIRROR, '--yes'])).code).toBe(0);
    expect(await read('/a')).toEqual(await read('/source'));
  });

  test('a copy does not lock an application out without consent', async () => {
    await create({ config: 'value' }, HIDDEN);
    const command = ['copy', ...at('/config'), ...at('/copy')];
    expect(await run(command)).toMatchObject({
      code: 2,
      writes: 0,
      err: expect.stringContaining('lock out digest:app'),
    });
    expect(await run(command, { answer: '' })).toMatchObject({ code: 2, writes: 0 });
    expect(await run(command, { answer: 'y' })).toMatchObject({
      writes: 1,
      asked: expect.stringContaining('may be locked out'),
    });
  });

  test('a wider ACL that the source states is named first, and written with --accept-acl', async () => {
    await create({ b: 'old' }, PRIVATE);
    const command = ['copy', ...at('/a'), ...at('/b'), ...OVERWRITE];
    expect(await run(command, { answer: 'n' })).toMatchObject({ code: 2, writes: 0 });
    expect(await run([...command, '--accept-acl'], { answer: 'n' })).toMatchObject({
      code: 0,
      errBeforeWrites: expect.stringContaining('more permissive'),
    });
  });

  test('--policy unchanged refuses a folder that differs, because it has no versions', async () => {
    const flags = ['--policy', 'unchanged', '--remove-extra'];
    expect((await run([...importFiles({ a: 'old' }), ...flags])).code).toBe(0);
    await create({ colleague: 'new' });
    expect(await run([...importFiles({ a: 'old' }), ...flags])).toMatchObject({ code: 2, writes: 0 });
    expect(await run([...importFiles({ a: 'edit' }), ...flags])).toMatchObject({
      code: 2,
      writes: 0,
      err: expect.stringContaining('no znode versions'),
    });
  });
});
