/** Tests on Apache's server that a change is judged whole, and that a small one is one transaction. */

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import type { JobProgress } from '#core/transfer/api.ts';
import { connect, CreateMode } from '#hosts/library/client.ts';
import { createFolder } from '../../sim/review/command-line.ts';
import { toDigestId } from '../../sim/review/model.ts';
import { parseAclList } from '../../sim/undo/choices.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  at,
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
  useScriptServer,
  world,
} from './script-support.ts';

const HIDDEN = `${FOREIGN},world:anyone:r`;
const YAML = 'timeout-ms: 500\nretries: 3\n';

const path = (relative: string): string => `${world.root}/${relative}`;
const readStat = async (relative: string) => (await world.superuser.getData(path(relative))).stat;
const getEnd = ({ lines }: Awaited<ReturnType<typeof runJson>>) =>
  lines.at(-1) as unknown as { hazards?: { kind: string; option: string }[]; atomic?: boolean; progress: JobProgress };

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'the verdict on a change', () => {
  useScriptServer();

  describe('of a deployment from git without ADMIN', () => {
    async function arrange(): Promise<string[]> {
      await create({ 'application.yml': YAML });
      await create({ old1: 'one', old2: 'two' }, HIDDEN);
      const files = { '.gitignore': '.env\n', '.env': 'TOKEN=1', 'application.yml': 'timeout-ms: 900\nretries: 3\n' };
      const folder = createFolder(world.home, files);
      mkdirSync(join(folder, '.git'));
      return ['import', folder, ...at(), ...MIRROR];
    }

    test('takes one refused run that writes nothing, and one that succeeds and can be undone', async () => {
      const command = await arrange();
      const before = await read();
      const refused = await runJson(command);
      expect([refused.code, await read()]).toEqual([2, before]);
      expect(getEnd(refused).hazards?.map(({ kind }) => kind)).toEqual(['strayFile', 'hiddenAcl', 'deletesMost']);
      expect(refused.err).toMatch(/\.env.*--skip-ignored.*\n.*2 znodes.*old1.*--accept-acl.*\n.*2 of the 3.*--yes/);

      const { code, err, undo } = await run([...command, '--skip-ignored', '--accept-acl', '--yes']);
      expect([code, err]).toEqual([0, expect.stringContaining('loses the ACLs of 2 znodes')]);
      expect(Object.keys(await readValues())).toEqual(['application.yml']);

      const released = await readValues();
      expect([(await run(undo)).code, await readValues()]).toEqual([1, released]);
      await run([...undo, '--accept-acl']);
      expect(await readValues()).toEqual({ 'application.yml': YAML, old1: 'one', old2: 'two' });
    });

    test('lists both reasons for a znode whose ACL is hidden and whose deletion is denied', async () => {
      await create({ 'application.yml': YAML, locked: '', 'locked/kept': '' });
      await create({ 'locked/old': 'one' }, HIDDEN);
      await world.superuser.setACL(path('locked'), parseAclList('world:anyone:r'), -1);
      const command = ['import', createFolder(world.home, { kept: '' }), ...at('/locked'), ...MIRROR, '--yes'];
      expect(getEnd(await runJson(command)).hazards?.map(({ kind }) => kind)).toEqual(['hiddenAcl', 'writeFails']);

      for (const flags of [['--dry-run'], []])
        expect(await run([...command, '--keep-going', ...flags])).toMatchObject({
          code: 1,
          out: expect.stringContaining(`${path('locked/old')}  the digest hashes in the ACL are hidden`),
        });
    });

    test('is the same list in a dry run, and before the first question at a terminal', async () => {
      const command = await arrange();
      const listReasons = (text: string) => text.match(/ {2}- [^\r\n]*/g);
      const reasons = listReasons((await run(command)).err);

      const preview = await run([...command, '--dry-run']);
      expect([preview.code, listReasons(preview.err)]).toEqual([1, reasons]);

      const { code, out } = await runAtTerminal(command, ['n', 'y']);
      expect(listReasons(out.slice(0, out.indexOf('[y/N]')))).toEqual(reasons);
      expect([code, Object.keys(await readValues())]).toEqual([0, ['application.yml']]);
    });
  });

  describe('of a console script', () => {
    const runLine = (line: string, ...flags: string[]) => run(['sh', world.address, ...flags, '-c', line]);

    test('lets mirror update values below hidden ACLs, but fails a new znode that gets a substitute', async () => {
      await create({ a: '', 'a/x': 'new', b: '', 'b/x': 'old' }, `${FOREIGN},world:anyone:cdrw`);

      const updated = await runLine(`mirror ${path('a')} ${path('b')}`, '--yes');
      expect([updated.code, (await readValues())['b/x']], updated.err).toEqual([0, 'new']);

      const created = await runLine(`cp --accept-acl ${path('a/x')} ${path('b/y')}`);
      expect([created.code, (await readValues())['b/y']], created.err).toEqual([1, 'new']);
    });

    test('lets cp export znodes with hidden ACLs, with a warning', async () => {
      await create({ a: 'value' }, HIDDEN);
      const file = join(world.home, 'a.json').replaceAll('/', '!');
      const { code, err } = await runLine(`cp -r ${path('a')} json://${file}/`, '--yes');
      expect([code, err]).toEqual([0, expect.stringContaining('cannot be restored from this file')]);
    });

    test('names the hazards of a preview that fails for another reason', async () => {
      await create({ a: '', 'a/x': 'new' });
      await create({ b: '' }, PRIVATE);
      await create({ 'a/z': 'value' }, HIDDEN);
      const before = await read();

      const { code, err } = await runLine(`mv ${path('a')} ${path('b/new')}`);
      expect([code, await read()]).toEqual([2, before]);
      expect(err).toMatch(/--yes.*--accept-acl.*cannot move/s);
    });

    test.each(['cp -r /a /b', 'deleteall /a'])('names a missing --yes with the hazards of %s', async (command) => {
      await create({ a: '' });
      await create({ 'a/x': 'value' }, HIDDEN);
      const line = command.replaceAll(' /', ` ${world.root}/`);

      const refused = await runLine(line);
      expect([refused.code, refused.err]).toEqual([2, expect.stringMatching(/--yes.*--accept-acl/s)]);
      expect((await runLine(line, '--yes')).err).not.toContain('--yes');
    });
  });

  test('does not repeat the hazards of a hidden ACL as warnings, but warns once they are accepted', async () => {
    await create({ a: 'value' }, HIDDEN);
    await create({ b: '' }, PRIVATE);
    const copy = ['copy', ...at('/a'), ...at('/b/a')];
    const line = ['sh', world.address, '-c', `cp ${path('a')} ${path('b/a')}`];

    for (const command of [copy, [...copy, '--dry-run'], line]) {
      const { err } = await run(command);
      expect(err).toMatch(/a substitute.*more clients access/s);
      expect(err).not.toMatch(/warning/i);
    }
    expect((await run([...copy, '--accept-acl'])).err).toMatch(/may be accessible.*may be locked out/s);
  });

  describe('with a conflict', () => {
    test.each([
      ['job', [], 3],
      ['dry run', ['--dry-run'], 1],
    ])('lists the hazards of overwriting in a %s', async (_, flags, code) => {
      await create({ 'a.yml': YAML });
      await create({ locked: 'old' }, 'world:anyone:r');
      const before = await read();
      const command = importFiles({ 'a.yml': 'timeout-ms: [oops\n', locked: 'new' });

      const refused = await runJson([...command, ...flags]);
      const options = getEnd(refused).hazards?.map(({ option }) => option);
      expect([refused.code, refused.error, await read()]).toEqual([code, 'Exists', before]);
      expect(options).toEqual(['--no-check-syntax', '--keep-going']);
    });

    test('lists the hazards of overwriting for --save-plan, and saves no plan', async () => {
      await create({ 'a.yml': YAML });
      const plan = join(world.home, 'conflict.plan');

      const { code, err } = await run([...importFiles({ 'a.yml': 'timeout-ms: [oops\n' }), '--save-plan', plan]);
      expect([code, existsSync(plan)]).toEqual([1, false]);
      expect(err).toMatch(/--no-check-syntax.*--policy overwrite/s);
    });

    test('does not read the rest of a large source', async () => {
      await create({ a: 'old' });
      const file = join(world.home, 'large.json');
      writeFileSync(file, JSON.stringify({ a: 'new', ...numbered(10_000, 'value') }));

      const refused = await runJson(['import', file, ...at(), '--format', 'json']);
      expect([refused.code, refused.error]).toEqual([3, 'Exists']);
      expect(getEnd(refused).progress.requests).toBeLessThan(5_000);
    });

    test('counts no znode twice', async () => {
      await create({ a: 'old' });
      const { progress } = getEnd(await runJson([...importFiles({ a: 'new' }), '--dry-run']));
      expect(progress.nodes).toBe(2);
    });

    test('names only the policy if overwriting has no hazard', async () => {
      await create({ 'a.yml': YAML });
      const refused = await runJson(importFiles({ 'a.yml': 'retries: 4\n' }));
      expect([refused.code, getEnd(refused).hazards]).toEqual([3, undefined]);
      expect(refused.err).toContain('--policy overwrite');
    });
  });

  describe('that cannot be completed', () => {
    test('writes nothing if a new znode has a hidden parent ACL, unless it keeps going', async () => {
      await create({ changed: 'old' });
      await create({ team: '' }, `${FOREIGN},world:anyone:cdrw`);
      const command = [...importFiles({ changed: 'new', 'team/new': 'value' }), ...OVERWRITE];

      const refused = await runJson(command);
      expect(refused).toMatchObject({
        code: 2,
        error: 'PlanIncomplete',
        err: expect.stringContaining("(the znode would inherit its parent's ACL"),
      });
      expect(await readValues()).toEqual({ changed: 'old', team: '' });

      expect((await run([...command, '--keep-going'])).code).toBe(1);
      expect(await readValues()).toEqual({ changed: 'new', team: '' });
    });

    test('also lists the hazards of the deletions that a failing write would hold back', async () => {
      await create({ extra1: '', extra2: '' });
      await create({ locked: 'old' }, 'world:anyone:r');
      const refused = await runJson([...importFiles({ locked: 'new' }), ...MIRROR]);
      expect(getEnd(refused).hazards?.map(({ option }) => option)).toEqual(['--yes', '--keep-going']);
    });

    test('is refused for an unreadable target, but not for an unreadable source or a skip by the policy', async () => {
      await create({ a: '', 'a/open': 'new', 'a/secret': 'new', b: '', 'b/other': '' });
      await create({ 'b/secret': 'old' }, FOREIGN);
      const command = ['copy', ...at('/a'), ...at('/b')];
      expect([(await run([...command, ...OVERWRITE])).code, (await read()).has('b/open')]).toEqual([2, false]);
      expect([(await run([...command, '--policy', 'skip'])).code, (await read()).has('b/open')]).toEqual([1, true]);

      const back = await run(['copy', ...at('/b'), ...at('/a'), ...OVERWRITE]);
      expect([back.code, (await read()).has('a/other')]).toEqual([1, true]);
    });

    test('does not stop the restore of a change archive', async () => {
      await create({ a: 'old', b: 'old' });
      const archive = join(world.home, 'archive.jsonl');
      await run([...importFiles({ a: 'new', b: 'new' }), ...OVERWRITE, '--archive', archive]);
      await world.superuser.setACL(path('a'), parseAclList('world:anyone:r'), -1);

      const { code } = await run(['import', archive, ...at(), ...OVERWRITE, '--inherit-acl']);
      expect([code, await readValues()]).toEqual([1, { a: 'new', b: 'old' }]);
    });

    test('does not stop the restore of a filtered deletion', async () => {
      await create({ a: '', 'a/old': 'one', b: '', 'b/old': 'two' });
      const archive = join(world.home, 'archive.jsonl');
      await run(['delete', ...at(), '--where', 'name = old', '--yes', '--archive', archive]);
      await world.superuser.setACL(path('a'), parseAclList('world:anyone:r'), -1);

      const { code } = await run(['import', archive, ...at(), '--policy', 'skip', '--accept-acl']);
      expect([code, await readValues()]).toEqual([1, { a: '', b: '', 'b/old': 'two' }]);
    });

    test('is refused for an ephemeral target, unless the policy skips existing znodes', async () => {
      await world.superuser.create(path('lock'), null, { mode: CreateMode.EPHEMERAL });
      const command = importFiles({ lock: 'new', other: 'new' });
      expect(await runJson([...command, ...OVERWRITE])).toMatchObject({ code: 2, error: 'PlanIncomplete' });
      expect([(await run([...command, '--policy', 'skip'])).code, (await readValues())['other']]).toEqual([1, 'new']);
    });

    test('is shown before the question of an interactive console', async () => {
      await create({ a: '', 'a/locked': 'new', 'a/open': 'new', b: '', 'b/open': 'old' });
      await create({ 'b/locked': 'old' }, 'world:anyone:r');
      const line = `cp -r -f --inherit-acl ${path('a')} ${path('b')}`;
      const { out } = await runAtTerminal(['sh', world.address, '-c', line], ['n']);
      expect([out, (await readValues())['b/open']]).toEqual([expect.stringMatching(/locked \(NoAuth/), 'old']);
    });

    test.each([
      ['WRITE', { locked: 'new' }, OVERWRITE],
      ['CREATE', { 'locked/zknode.data': 'old', 'locked/extra': '', 'locked/new': '' }, OVERWRITE],
      ['DELETE', { locked: 'old' }, [...MIRROR, '--yes']],
    ])(
      'without %s is refused only by a server that checks ACLs, and its probe changes nothing',
      async (_name, files, flags) => {
        const lax = await startApacheStandalone({ config: { forceSync: 'no' }, jvm: ['-Dzookeeper.skipACL=yes'] });
        const client = await connect(lax.connectString);
        try {
          await client.create(world.root, null);
          for (const each of [client, world.superuser])
            for (const [name, data] of Object.entries({ locked: 'old', 'locked/extra': '' }))
              await each.create(path(name), Buffer.from(data), { acl: parseAclList('world:anyone:r') });
          const folder = createFolder(world.home, files);
          const before = await readStat('locked');

          const strict = await runJson(['import', folder, ...at(), ...flags]);
          expect([strict.code, strict.error, await readStat('locked')]).toEqual([2, 'PlanIncomplete', before]);

          const allowed = ['import', folder, lax.connectString, world.root, ...flags];
          const denied = ['import', folder, ...at(), ...flags];
          const previews = [await run([...allowed, '--dry-run']), await run([...denied, '--dry-run'])];
          expect([previews.map(({ code }) => code), await readStat('locked')]).toEqual([[0, 1], before]);

          expect((await run(allowed)).code).toBe(0);
          const { version, cversion } = (await client.getData(path('locked'))).stat;
          expect(version + cversion).toBe(2);
        } finally {
          await client.close();
          await lax.stopAll();
        }
      },
    );
  });

  test('of an archive lets it restore its own ACLs, but not open a private parent with --no-acl', async () => {
    await create({ private: '' }, PRIVATE);
    await create({ 'private/key': 'secret' }, PRIVATE);
    const archive = join(world.home, 'archive.jsonl');
    await run(['delete', ...at('/private/key'), '--recursive', '--yes', '--archive', archive]);
    const restore = ['import', archive, ...at('/private/key')];

    expect(await runJson([...restore, '--no-acl'])).toMatchObject({ code: 2, error: 'AclNotAccepted' });
    expect([(await run(restore)).code, (await readValues())['private/key']]).toEqual([0, 'secret']);
  });

  test('of a dry run asks the server about a denial, unless the connection is read-only', async () => {
    await create({ locked: 'old', clock: '' }, 'world:anyone:r');
    const folder = createFolder(world.home, { locked: 'new' });

    // A rejected write takes a zxid too.
    async function countZxids(readOnly: boolean): Promise<bigint> {
      const profile = { id: 'a', name: 'orders', connectString: world.address, environment: 'production', readOnly };
      const profiles = [{ ...PROFILE_DEFAULTS, labId: null, lastOpenedMs: null, ...profile }];
      writeFileSync(join(world.home, 'profiles.json'), JSON.stringify({ schema: 3, profiles }));

      await set('clock', 'start');
      const start = await readStat('clock');
      const { code } = await run(['import', folder, '--connection', 'orders', world.root, ...OVERWRITE, '--dry-run']);
      expect(code).toBe(1);
      await set('clock', 'end');
      return (await readStat('clock')).mzxid - start.mzxid;
    }

    expect((await countZxids(false)) - (await countZxids(true))).toBe(1n);
  });

  test('counts the deletions that only a server with skipACL allows, also if the job keeps going', async () => {
    const lax = await startApacheStandalone({ config: { forceSync: 'no' }, jvm: ['-Dzookeeper.skipACL=yes'] });
    const client = await connect(lax.connectString);
    try {
      await client.create('/app', null, { acl: parseAclList('world:anyone:r') });
      for (const name of ['a', 'b', 'c']) await client.create(`/app/${name}`, null);
      const folder = createFolder(world.home, { a: '' });

      const { code, err } = await run(['import', folder, lax.connectString, '/app', ...MIRROR, '--keep-going']);
      expect([code, err]).toEqual([2, expect.stringContaining('--yes')]);
      expect((await client.getChildren('/app')).children).toHaveLength(3);
    } finally {
      await client.close();
      await lax.stopAll();
    }
  });

  describe('that is small', () => {
    test('is one transaction, with its deletions, and can be undone', async () => {
      await create({ a: 'old', b: 'kept', extra: 'gone' });
      const before = await read();
      const result = await runJson([...importFiles({ a: 'new', b: 'kept', 'c/d': 'new' }), ...MIRROR]);
      expect([result.code, getEnd(result).atomic]).toEqual([0, true]);

      const { pzxid } = (await world.superuser.getData(world.root)).stat;
      expect([(await readStat('a')).mzxid, (await readStat('c/d')).czxid]).toEqual([pzxid, pzxid]);
      expect([(await run(['undo', result.archive?.undoId ?? ''])).code, await read()]).toEqual([0, before]);
    });

    test.each([
      ['too large', () => [...importFiles(numbered(6, 'x'.repeat(100_000))), ...OVERWRITE]],
      ['rate limit', () => [...importFiles({ a: 'new', b: 'new' }), ...OVERWRITE, '--rate', '100']],
      ['cannot set an ACL', () => ['copy', ...at('/private'), ...at('/a'), ...OVERWRITE]],
    ])('is written in steps where a review would be, and says so: %s', async (reason, getCommand) => {
      await create({ a: 'old', 'a/kept': '' });
      await create({ private: 'new', 'private/b': 'new' }, PRIVATE);
      const { code, out } = await run(getCommand());
      expect([code, out]).toEqual([0, expect.stringMatching(new RegExp(`written in steps, because .*${reason}`))]);
    });

    test.each([
      ['-N', false],
      ['-n', true],
    ])('that exceeds the quota %s is atomic: %s', async (flag, isAtomic) => {
      await create({ a: '', 'a/kept': '' });
      expect((await run(['sh', world.address, '-c', `setquota ${flag} 3 ${path('a')}`])).code).toBe(0);
      expect(getEnd(await runJson(importFiles({ 'a/b': '', 'a/c': '' }))).atomic).toBe(isAtomic);
      expect(getEnd(await runJson(importFiles({ b: '', c: '' }))).atomic).toBe(true);

      const inChroot = ['import', createFolder(world.home, { d: '', e: '' }), world.address + world.root, '/a'];
      expect(getEnd(await runJson(inChroot)).atomic).toBe(isAtomic);
    });

    test('is written in steps if the inherited ACLs make it too large', async () => {
      const clients = Array.from({ length: 10 }, (_, index) => `${toDigestId(`${'u'.repeat(200)}${index}:pw`)}:r`);
      await create({ a: '' }, [PRIVATE, ...clients].join(','));
      const { code, out } = await run(importFiles(numbered(300, ''), '/a'));
      expect([code, out]).toEqual([0, expect.stringMatching(/written in steps, because .*too large/)]);
    });
  });

  describe('of the syntax', () => {
    const setValue = (name: string, data: string, ...flags: string[]) =>
      run(['set', ...at(`/${name}`), data, ...flags]);

    test.each([
      ['app.yml', YAML, 'timeout-ms: [oops\n'],
      ['settings', YAML, `${YAML}retries: 4\n`],
      ['settings', '{"a": 1}', '{"a": 1,}'],
      ['settings', '<a><b/></a>', '<a><b></a>'],
      ['settings', 'a=1\nb=2\n', 'a=1\nb=2\na=3\n'],
    ])('stops set from breaking %s %j, also with --yes', async (name, stored, broken) => {
      await create({ [name]: stored });
      const { code, err } = await setValue(name, broken, '--yes');
      expect([code, err, await readValues()]).toEqual([
        2,
        expect.stringContaining('--no-check-syntax'),
        { [name]: stored },
      ]);
      expect([(await setValue(name, broken, '--no-check-syntax')).code, await readValues()]).toEqual([
        0,
        { [name]: broken },
      ]);
    });

    test('stops a set in a txn', async () => {
      await create({ settings: '{"a":1}' });
      const runTxn = (flag: string) =>
        run(['sh', world.address, '--yes', '-c', `txn ${flag} "set ${path('settings')} {\\"a\\":1,}"`]);
      const { code, err } = await runTxn('');
      expect([code, err]).toEqual([2, expect.stringContaining('--no-check-syntax')]);
      expect((await runTxn('--no-check-syntax')).code).toBe(0);
    });

    test.each([
      ['plain text over JSON', '{"a": 1}', 'disabled'],
      ['a value that was broken already', 'a: [1\nb: 2\n', 'a: 1\nb: {2\n'],
      ['an edited template', 'a: 1\n{{- if .x }}\nb: 2\n{{- end }}\n', 'a: 3\n{{- if .x }}\nb: 2\n{{- end }}\n'],
      ['plain text', 'on', '{"a": '],
    ])('lets set and an import write %s', async (_title, stored, data) => {
      await create({ one: stored, two: stored });
      expect((await setValue('one', data)).code).toBe(0);
      expect((await run([...importFiles({ two: data }), ...OVERWRITE])).code).toBe(0);
      expect(await readValues()).toEqual({ one: data, two: data });
    });

    test('only warns about a new znode, and checks neither an unchanged value, an export nor an undo', async () => {
      const broken = 'timeout-ms: [oops\n';
      const created = await runJson(importFiles({ 'app.yml': broken }));
      expect(created).toMatchObject({ code: 0, warnings: ['invalidSyntax'] });
      expect(await runJson(importFiles({ 'app.yml': broken, b: '' }))).toMatchObject({ code: 0, warnings: [] });

      const file = join(world.home, 'export.jsonl');
      await run(['export', ...at(), '-o', file]);
      const { undo } = await setValue('app.yml', YAML);
      expect([(await run(undo)).code, (await readValues())['app.yml']]).toEqual([0, broken]);

      await setValue('app.yml', YAML);
      const restored = await run(['import', file, ...at(), ...OVERWRITE]);
      expect([restored.code, (await readValues())['app.yml']]).toEqual([0, broken]);
    });
  });
});
