/** Runs the guide to deployments, and the options that it uses, on an Apache server and without ADMIN permission. */

import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { toDigestId } from '../../sim/review/model.ts';
import { parseAclList } from '../../sim/undo/choices.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  ANONYMOUS,
  at,
  AUTH,
  create,
  FOREIGN,
  MIRROR,
  OVERWRITE,
  PRIVATE,
  readValues,
  run,
  runAtTerminal,
  set,
  useScriptServer,
  world,
} from './script-support.ts';
import { CLI, spawnProcess, startStandaloneForTransferTests } from './support.ts';

const READER = { ZOOSCOPE_AUTH: 'digest:app:one' };
const SHOP_ACL = `${toDigestId('deploy:hunter2')}:cdrw,${toDigestId('app:one')}:r`;
const IGNORE = ['--ignore-field', 'db.password'];
const yaml = (pool: number, password: string): string => `db:\n  pool: ${pool}\n  password: ${password}\n`;

const planFile = (): string => join(world.home, 'release.plan');
const readPlan = (): string => readFileSync(planFile(), 'utf8');
const save = (...flags: string[]): string[] => [...flags, '--save-plan', planFile()];
const apply = (...flags: string[]): string[] => [...flags, '--plan', planFile()];

/** Replaces the folder `config`, and returns the command that imports it to `shop`. */
function checkOut(files: Record<string, string>): string[] {
  const folder = join(world.home, 'config');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return ['import', folder, ...at('/shop')];
}

async function expectExit(code: number, args: readonly string[], env: Record<string, string> = {}) {
  const result = await run(args, env);
  expect(result.code, result.out + result.err).toBe(code);
  return { ...result, all: result.out + result.err };
}

/** Returns the commands of one section of the guide, none of which may accept a hazard. */
function readSection(title: string): string {
  const guide = readFileSync(join(import.meta.dirname, '../../../docs/deploy.md'), 'utf8');
  const commands = /```sh\n([^]*?)```/.exec(guide.slice(guide.indexOf(`## ${title}\n`)))![1]!;
  expect(commands).not.toContain('--accept');
  return commands.replaceAll('zk1:2181 /shop', at('/shop').join(' '));
}

async function expectSection(title: string, repository: string, env: Record<string, string> = {}) {
  const result = await runShell(readSection(title), repository, env);
  expect(result, `${title}: ${result.out}${result.err}`).toMatchObject({ code: 0 });
  return result;
}

/** Checks the whole tree, and reads each of its znodes with the application's own login. */
async function expectApplicationReads(values: Record<string, string | null>): Promise<void> {
  expect(await readValues()).toEqual(values);
  const commands = Object.keys(values).flatMap((path) => ['-c', `get ${world.root}/${path}`]);
  await expectExit(0, ['sh', world.address, ...commands], READER);
}

function runShell(commands: string, repository: string, env: Record<string, string> = {}) {
  const prelude = [
    `cd '${repository}'`,
    `zooscope() { '${process.execPath}' '${CLI}' "$@"; }`,
    'git() { command git -c user.name=Test -c user.email=test@example.com "$@"; }',
  ];
  // CI keeps no data folder.
  const ZOOSCOPE_HOME = join(world.home, `job-${performance.now()}`);
  const variables = { ZOOSCOPE_HOME, ZOOSCOPE_AUTH: AUTH, SHOP_ACL, CI: 'true', ...env };
  return spawnProcess('bash', ['-ec', [...prelude, commands].join('\n')], variables).ended;
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'saved plans', () => {
  useScriptServer();

  test('the guide takes a release from git to production and back, and the application can always read it', async () => {
    const unchanged = { shop: '', 'shop/flag': 'on', 'shop/region': 'eu' };
    await create({ ...unchanged, 'shop/application.yml': yaml(10, 'prod-s3cr3t'), 'shop/old.txt': 'old\n' }, SHOP_ACL);
    const before = await readValues();
    const repository = join(world.home, 'repository');
    const edit = (name: string, text: string): void => writeFileSync(join(repository, 'config', name), text);
    mkdirSync(join(repository, 'config'), { recursive: true });
    edit('application.yml', yaml(10, 'CHANGE-ME'));
    edit('old.txt', 'old\n');
    edit('flag', 'on');
    edit('region', 'eu');
    await runShell('git init -q; git add .; git commit -qm First', repository);

    const added = { 'mail.properties': 'host=smtp\nmail.password=mail-s3cr3t\n', 'motd.txt': 'one \n\ntwo\n' };
    const released = {
      ...unchanged,
      'shop/application.yml': yaml(20, 'prod-s3cr3t'),
      'shop/mail.properties': added['mail.properties'],
      'shop/motd.txt': added['motd.txt'],
    };
    edit('application.yml', yaml(20, 'CHANGE-ME'));
    for (const [name, text] of Object.entries(added)) edit(name, text);
    rmSync(join(repository, 'config/old.txt'));

    await expectSection('Plan on the pull request', repository, READER);
    await expectApplicationReads(before);
    const plan = readFileSync(join(repository, 'release.plan'), 'utf8');
    expect(plan).toContain("      - key: db.pool\n        old: '10'\n        new: '20'\n");
    expect(plan).toContain('digest:deploy:x:cdrw');
    expect(plan).not.toMatch(/s3cr3t|CHANGE-ME/);
    expect(plan).not.toContain(toDigestId('app:one'));
    writeFileSync(join(repository, 'release.plan'), plan.replace(/[ \t]+$/gm, ''));

    const kept = { ZOOSCOPE_HOME: join(world.home, 'kept') };
    const { out } = await expectSection('Apply on merge', repository, kept);
    expect(out).toContain('in one transaction');
    await expectApplicationReads(released);
    await expectSection('Apply on merge', repository);
    await expectSection('Check for drift', repository, READER);

    const undo = readSection('Roll back').replace('5e6f7a8b', /zooscope undo (\w+)/.exec(out)![1]!);
    const undone = await runShell(undo, repository, kept);
    expect(undone, undone.out + undone.err).toMatchObject({ code: 0 });
    await expectApplicationReads(before);
    expect((await world.superuser.getACL(`${world.root}/shop/old.txt`)).acl).toEqual(parseAclList(SHOP_ACL));

    await runShell('git revert --no-edit HEAD; git revert --no-commit HEAD', repository);
    await expectSection('Plan on the pull request', repository, READER);
    await expectSection('Apply on merge', repository);
    await expectApplicationReads(released);

    // A pull request changes a file, and forgets its plan.
    edit('late.txt', 'late');
    const forgotten = await runShell(readSection('Apply on merge'), repository);
    expect(forgotten).toMatchObject({ code: 2, err: expect.stringContaining('late.txt') as string });
    await expectApplicationReads(released);
    rmSync(join(repository, 'config/late.txt'));

    await expectSection('Roll back without the data folder', repository);
    await expectApplicationReads(before);

    await set('shop/application.yml', yaml(99, 'prod-s3cr3t'));
    const drift = await runShell(readSection('Check for drift'), repository, READER);
    expect(drift).toMatchObject({ code: 1, out: expect.stringContaining('+ db.pool: 99') as string });
  });

  test('a plan that is stale, edited, truncated or for another target writes nothing', async () => {
    await create({ shop: '', 'shop/app.yml': yaml(10, 'a'), 'shop/flag': 'off', 'shop/old': 'x', other: '' });
    const before = await readValues();
    const files = { 'app.yml': yaml(20, 'a'), flag: 'on', new: 'y' };
    const command = checkOut(files);
    await expectExit(0, save(...command, ...MIRROR));
    const plan = readPlan();

    const refusals: [string, RegExp][] = [
      [plan.replace("new: '20'", "new: '11'"), /app\.yml: the change of db\.pool is not the one/],
      [plan.replace('+ 1: on', '+ 1: of'), /flag: the change of its value/],
      [plan.replace('world:anyone:cdrwa', 'world:anyone:r'), /new: the plan shows the ACL world:anyone:r,/],
      [plan.replace('removeExtra: true', 'removeExtra: false'), /old: the source no longer has this change/],
      [plan.replace("new: '20'", "new: '11'\n        new: '20'"), /not a valid plan \(line \d+\): duplicate/],
      [plan.replace('policy:', 'accept: [widensAccess]\npolicy:'), /not a valid plan \(line \d+\): accept/],
      [plan.slice(0, plan.indexOf('    action: delete')), /is incomplete/],
      [plan.replace('zooscopePlan: 1', 'zooscopePlan: 2'), /newer/],
    ];
    for (const [text, error] of refusals) {
      writeFileSync(planFile(), text);
      expect((await expectExit(2, apply(...command))).err).toMatch(error);
    }

    writeFileSync(planFile(), plan);
    expect((await expectExit(2, apply(...command.slice(0, 2), ...at('/other')))).err).toContain('is for the target');
    checkOut({ ...files, 'app.yml': yaml(10, 'a'), flag: 'maybe' });
    expect((await expectExit(2, apply(...command))).err).toMatch(
      /app\.yml: the source no longer has.*flag: the change/s,
    );
    checkOut(files);
    await set('shop/flag', 'off');
    expect((await expectExit(2, apply(...command))).err).toMatch(/flag: it has changed .*version 0.*version 1/);
    expect(await readValues()).toEqual(before);
  });

  test('a plan is refused on another ensemble, even if it only creates', async () => {
    const command = [...checkOut({ flag: 'on' }), '-p'];
    await expectExit(0, save(...command));
    const other = await startStandaloneForTransferTests();
    try {
      const elsewhere = command.map((word) => (word === world.address ? other.connectString : word));
      expect((await expectExit(2, apply(...elsewhere))).err).toContain('another target ensemble');
    } finally {
      await other.stopAll();
    }
    await expectExit(0, apply(...command));
  });

  test('a plan applies with a login that can read only its target, and names a missing login', async () => {
    const server = await startStandaloneForTransferTests();
    const { connectString } = server;
    try {
      const setUp = [`create /team "" ${FOREIGN},world:anyone:c`, `create /team/shop "" ${SHOP_ACL}`];
      await expectExit(0, ['sh', connectString, '--yes', ...setUp.flatMap((line) => ['-c', line])], READER);
      const command = [...checkOut({ flag: 'on' }).slice(0, 2), connectString, '/team/shop', '--acl', SHOP_ACL];
      await expectExit(0, save(...command), READER);

      expect((await expectExit(2, apply(...command), ANONYMOUS)).err).toContain('may not read /team/shop (NoAuth)');
      expect((await expectExit(0, apply(...command))).out).toContain('1 created');
    } finally {
      await server.stopAll();
    }
  });

  test('a plan with CRLF writes only its znodes, names the others, and can be undone', async () => {
    await create({ shop: '', 'shop/app.yml': yaml(10, 'a'), 'shop/flag': 'off', 'shop/old': 'x' });
    const command = checkOut({ 'app.yml': yaml(20, 'b'), flag: 'off', new: 'one\ntwo\n' });
    await expectExit(0, save(...command, ...MIRROR));
    writeFileSync(planFile(), `\uFEFF${readPlan().replaceAll('\n', '\r\n')}`);
    await Promise.all([set('shop/flag', 'theirs'), create({ 'shop/later': 'z' })]);
    const before = await readValues();

    const { out, undo } = await expectExit(0, apply(...command));
    expect(out).toMatch(/skipped .*flag {2}not in the plan.*skipped .*later {2}not in the plan/s);
    const { 'shop/old': _deleted, ...kept } = before;
    expect(await readValues()).toEqual({ ...kept, 'shop/app.yml': yaml(20, 'b'), 'shop/new': 'one\ntwo\n' });
    await expectExit(0, apply(...command));

    const patch = (await expectExit(0, [...undo, '--dry-run', '--patch'])).out;
    expect(patch).toContain('  - db.pool: 20\n  + db.pool: 10\n  - db.password: ••••••');
    await expectExit(0, undo);
    expect(await readValues()).toEqual(before);
  });

  describe('a plan that lacks a later change of its files', () => {
    const FILES = { 'a.yml': yaml(20, 'a'), 'b.yml': yaml(1, 'b'), c: 'c' };
    const LATER = [
      ['an edit', { ...FILES, 'b.yml': yaml(2, 'b') }, 'b.yml: its source has changed'],
      ['a new file', { ...FILES, d: 'd' }, 'd: the source has it and the target does not'],
      ['a removed file', { 'a.yml': FILES['a.yml'], 'b.yml': FILES['b.yml'] }, 'c: the source no longer has it'],
    ] as const;

    async function saveFirstPlan(): Promise<void> {
      await create({ shop: '', 'shop/a.yml': yaml(10, 'a'), 'shop/b.yml': yaml(1, 'b'), 'shop/c': 'c' });
      await expectExit(0, save(...checkOut(FILES), ...MIRROR));
    }

    test.each(LATER)('writes nothing after %s, also once it is applied', async (_, files, difference) => {
      await saveFirstPlan();
      const before = await readValues();
      expect((await expectExit(2, apply(...checkOut(files)))).err).toContain(difference);
      expect(await readValues()).toEqual(before);

      await expectExit(0, apply(...checkOut(FILES)));
      await expectExit(0, apply(...checkOut(FILES)));
      expect((await expectExit(2, apply(...checkOut(files)))).err).toContain(difference);
    });

    test('applies if it has no zxid, as one of rc.10', async () => {
      await saveFirstPlan();
      writeFileSync(planFile(), readPlan().replace(/^targetZxid: .*\n/m, ''));
      await expectExit(0, apply(...checkOut(LATER[0][1])));
      expect(await readValues()).toMatchObject({ 'shop/a.yml': yaml(20, 'a'), 'shop/b.yml': yaml(1, 'b') });
    });

    test('applies if its source is an ensemble', async () => {
      await create({ a: '', 'a/x': 'new', 'a/y': 'same', b: '', 'b/x': 'old', 'b/y': 'same' });
      const command = ['copy', ...at('/a'), ...at('/b')];
      await expectExit(0, save(...command, ...MIRROR));
      await set('a/y', 'later');
      await expectExit(0, apply(...command));
      expect(await readValues()).toMatchObject({ 'b/x': 'new', 'b/y': 'same' });
    });
  });

  test('a plan applies if an excluded znode keeps its extra parent', async () => {
    await create({ shop: '', 'shop/flag': 'off', 'shop/extra': '', 'shop/extra/lock': 'x' });
    const command = checkOut({ flag: 'on' });
    await expectExit(0, save(...command, ...MIRROR, '--exclude', '/extra/lock'));
    expect(readPlan()).toContain('targetZxid');
    await expectExit(0, apply(...command));
    expect(await readValues()).toEqual({ shop: '', 'shop/flag': 'on', 'shop/extra': '', 'shop/extra/lock': 'x' });
  });

  test('saving refuses what applying would, and prints the command that applies the plan', async () => {
    await create({ shop: '', 'shop/1': '', 'shop/2': '', 'shop/3': '' }, `${SHOP_ACL},${toDigestId('ops:two')}:cdrwa`);
    const command = checkOut({ 1: '', 2: '', 3: '', 'new file': 'x' });
    const refused = await expectExit(1, save(...command, ...MIRROR), READER);
    expect([refused.all, existsSync(planFile())]).toEqual([expect.stringMatching(/--acl.*--inherit-acl/), false]);

    const stated = await expectExit(0, save(...command, '--policy=overwrite', `--acl=${SHOP_ACL}`), READER);
    expect(stated.err).toContain(`--acl ACL --plan ${planFile()}\n`);
    expect(stated.err).not.toContain(toDigestId('app:one'));
    const { err } = await expectExit(2, apply(...command));
    expect(err).toContain('State its ACL with --acl');
    expect(err).not.toContain('Save a new plan');

    const inherited = await expectExit(0, save(...command, ...MIRROR, '--inherit-acl', '--auth', 'digest:app:one'));
    const printed = /^ {2}(zooscope .*)$/m.exec(inherited.err)![1]!;
    expect(printed).not.toContain('digest:');
    const applied = await runShell(printed, world.home, { ZOOSCOPE_AUTH: 'digest:ops:two' });
    expect(applied, applied.err).toMatchObject({ code: 0 });
    expect(await readValues()).toHaveProperty(['shop/new file'], 'x');
  });

  test('the printed command has the options that the hazards of the plan need', async () => {
    await create({ shop: '', 'shop/flag': 'off', 'shop/1': '', 'shop/2': '', 'shop/3': '' });
    const { err } = await expectExit(0, save(...checkOut({ flag: 'on' }), ...OVERWRITE, '--remove-extra'));
    expect(await runShell(/^ {2}(zooscope .* --yes .*)$/m.exec(err)![1]!, world.home)).toMatchObject({ code: 0 });
    expect(await readValues()).toEqual({ shop: '', 'shop/flag': 'on' });
  });

  test.each([
    ['core.autocrlf', 'git config core.autocrlf true', '\n'],
    ['an attribute', "echo '* text eol=crlf' > .gitattributes; git add .; git commit -qm Attribute", '\r\n'],
  ])('a trimmed plan from a checkout with CRLF by %s applies in a clone', async (_, configure, ending) => {
    const text = (pool: number): string => `# Pool\n\n${yaml(pool, 'a')}note: |\n  ${pool} \n\n  end\n`;
    await create({ shop: '', 'shop/app.yml': text(10), 'shop/same': 'one\ntwo\n' });
    const files = { 'app.yml': text(20), same: 'one\ntwo\n', 'new.txt': 'one\n\n \nend \n' };
    checkOut(files);
    const command = `zooscope import config ${at('/shop').join(' ')}`;

    const saved = await runShell(
      `mkdir windows; mv config windows; cd windows; git init -q; git add .; git commit -qm First; ${configure}
      rm -r config; git checkout -q .; grep -q $'\\r' config/same
      ${command} --policy overwrite --save-plan ../release.plan`,
      world.home,
    );
    expect(saved, saved.err).toMatchObject({ code: 0 });
    expect(readPlan()).not.toMatch(/[ \t]$/m);

    const applied = await runShell(`git clone -q windows ci; cd ci; ${command} --plan ../release.plan`, world.home);
    expect(applied, applied.err).toMatchObject({ code: 0 });
    const deployed = {
      shop: '',
      'shop/app.yml': text(20).replaceAll('\n', ending),
      'shop/new.txt': files['new.txt'].replaceAll('\n', ending),
      'shop/same': files.same,
    };
    expect(await readValues()).toEqual(deployed);
    expect(await runShell(`cd windows; ${command} --plan ../release.plan`, world.home)).toMatchObject({ code: 0 });
    expect(await readValues()).toEqual(deployed);
  });

  test('a plan inside the imported folder leaves itself out, and its command shows no password', async () => {
    await create({ shop: '' }, PRIVATE);
    const file = join(world.home, 'config/release[1].plan');
    const command = [...checkOut({ flag: 'on' }), '--acl', 'auth:deploy:hunter2:cdrwa'];

    for (const value of ['on', 'off']) {
      writeFileSync(join(world.home, 'config/flag'), value);
      const { err } = await expectExit(0, [...command, ...MIRROR, '--save-plan', file]);
      expect(err).not.toMatch(/hunter2|matches no/);
      await expectExit(0, [...command, '--plan', file]);
      expect(await readValues()).toEqual({ shop: '', 'shop/flag': value });
    }
  });

  test('a plan from a checkout with LF applies in one with CRLF', async () => {
    await create({ shop: '' });
    checkOut({ 'new.txt': 'one\ntwo\n' });
    const command = `zooscope import config ${at('/shop').join(' ')}`;
    const applied = await runShell(
      `mkdir linux; mv config linux; cd linux; git init -q; git add .; git commit -qm First
      ${command} --save-plan ../release.plan
      git clone -q -c core.autocrlf=true . ../windows; cd ../windows; grep -q $'\\r' config/new.txt
      ${command} --plan ../release.plan`,
      world.home,
    );
    expect(applied, applied.err).toMatchObject({ code: 0 });
    expect(await readValues()).toEqual({ shop: '', 'shop/new.txt': 'one\ntwo\n' });
  });

  test('a path with a secret is not listed, and the suggested pattern leaves it out', async () => {
    const provider = (query: string): string => encodeURIComponent(`dubbo://10.0.0.7:20880/shop.Cart?${query}`);
    await create({ a: '', 'a/flag': 'on', 'a/providers': '', [`a/providers/${provider('token=s3cr3t')}`]: '', b: '' });
    await create({ [`a/${provider('version=1')}`]: '' });
    const command = ['copy', ...at('/a'), ...at('/b')];

    const { all } = await expectExit(2, save(...command));
    expect([all.includes('s3cr3t'), existsSync(planFile())]).toEqual([false, false]);
    await expectExit(0, save(...command, '--exclude', /--exclude '(.*)'/.exec(all)![1]!));
    expect(readPlan()).not.toContain('s3cr3t');
    expect(readPlan()).toContain(provider('version=1'));
    await expectExit(0, apply(...command));
  });

  test('a later release does not count as the result of an earlier plan', async () => {
    await create({ shop: '', 'shop/app.yml': yaml(10, 'a') });
    await expectExit(0, save(...checkOut({ 'app.yml': yaml(20, 'a') }), ...OVERWRITE));
    await set('shop/app.yml', yaml(200, 'a'));
    expect((await expectExit(2, apply(...checkOut({ 'app.yml': yaml(200, 'a') })))).err).toContain('has changed');
  });

  test('a copy is pinned to its source, and its plan accepts no hazard', async () => {
    await create({ a: 'new' });
    await create({ b: 'old' }, PRIVATE);
    const command = ['copy', ...at('/a'), ...at('/b')];
    await expectExit(0, save(...command, ...OVERWRITE, '--accept-acl'));
    expect(readPlan()).toMatch(/gets a more permissive ACL.*old:\n +- digest:deploy:x:cdrwa\n +new:\n +- world/s);

    expect((await expectExit(2, apply(...command))).err).toContain('--accept-acl');
    await set('a', 'new');
    expect((await expectExit(2, apply(...command, '--accept-acl'))).err).toContain('its source has changed');
    await expectExit(0, save(...command, ...OVERWRITE, '--accept-acl'));
    await expectExit(0, apply(...command, '--accept-acl'));
    expect(await readValues()).toEqual({ a: 'new', b: 'new' });
  });

  test.each(['/a/x', '/b/x'])('a change of %s after the check of a plan is not written', async (path) => {
    await create({
      a: '',
      'a/x': 'new',
      'a/y': 'new',
      b: '',
      'b/x': 'old',
      'b/y': 'old',
      'b/1': '',
      'b/2': '',
      'b/3': '',
    });
    const command = ['copy', ...at('/a'), ...at('/b')];
    await expectExit(0, save(...command, ...MIRROR));

    // The question about deleting most of the target comes between the check and the writes.
    const { code, out } = await runAtTerminal(apply(...command), [
      { text: 'y', meanwhile: ['set', ...at(path), 'late', '--yes'] },
    ]);
    expect(code, out).toBe(2);
    expect(out).toContain('changed after the plan was checked');
    expect(await readValues()).toMatchObject({ 'b/x': path === '/b/x' ? 'late' : 'old', 'b/y': 'old', 'b/1': '' });
  });

  test('write permissions are checked when a plan is applied, and no other file is replaced', async () => {
    await create({ shop: '', 'shop/flag': 'off' }, SHOP_ACL);
    const command = checkOut({ flag: 'on' });
    writeFileSync(planFile(), 'notes');
    await expectExit(2, save(...command, ...OVERWRITE), READER);
    rmSync(planFile());
    await expectExit(1, save(...command), READER);
    expect(existsSync(planFile())).toBe(false);

    await expectExit(0, save(...command, ...OVERWRITE), READER);
    const { err } = await expectExit(2, apply(...command), READER);
    const { out } = await expectExit(2, apply(...command, '--json'), READER);
    expect(out).toContain('"option":null');
    expect(err).toContain('no WRITE permission');
    expect(err).not.toContain('--keep-going');
    expect((await expectExit(2, [...command, ...OVERWRITE], READER)).err).toContain('--keep-going');
  });

  test('--ignore-field keeps what the target has, and --patch shows the rest', async () => {
    await create({ shop: '', 'shop/app.yml': yaml(10, 'real'), 'shop/b.properties': 'a=1\ndb.password=own\n' });
    const command = [
      ...checkOut({ 'app.yml': yaml(20, 'CHANGE-ME'), 'b.properties': 'a=2\n' }),
      ...OVERWRITE,
      ...IGNORE,
    ];
    const { out } = await expectExit(0, [...command, '--dry-run', '--patch']);
    expect(out).toContain('  - db.pool: 10\n  + db.pool: 20\n');
    expect(out).not.toContain('password');

    await expectExit(0, command);
    expect(await readValues()).toEqual({
      shop: '',
      'shop/app.yml': yaml(20, 'real'),
      'shop/b.properties': 'a=2\ndb.password=own\n',
    });
  });

  test('--ignore-field refuses each write that cannot keep the setting', async () => {
    const existing = { 'a.xml': '<password>real</password>', 'lacks.yml': 'db:\n  pool: 1\n' };
    await create({ shop: '', 'shop/gone.yml': yaml(1, 'real') });
    await create(Object.fromEntries(Object.entries(existing).map(([name, data]) => [`shop/${name}`, data])));
    const before = await readValues();
    const files = {
      'a.xml': '<password>x</password>',
      'lacks.yml': yaml(1, 'x'),
      'db.password': 'x',
      'new.yml': yaml(1, 'x'),
    };
    const command = [...checkOut({ ...files, 'mail.yml': 'mail:\n  password: x\n' }), ...MIRROR, ...IGNORE];

    const { err } = await expectExit(2, command);
    expect(err).toContain('as the target has it in 5 znodes');
    expect(err).not.toContain('mail.yml');
    expect(await readValues()).toEqual(before);
    await expectExit(0, [...command, '--accept-ignored-fields']);
  });

  test('--acl creates znodes below a hidden ACL by each route, but does not open it', async () => {
    await create({ shop: '', a: 'value' }, SHOP_ACL);
    const command = checkOut({ file: 'x' });
    expect((await expectExit(2, command)).err).toContain('--acl');
    expect((await expectExit(2, [...command, '--acl', 'world:anyone:r'])).err).toContain('more clients access');
    expect((await expectExit(2, [...command, '--acl', 'digest:app:pw0rd:r'])).all).not.toContain('pw0rd');
    await expectExit(2, [...command, '--acl', SHOP_ACL, '--no-acl']);

    await expectExit(0, [...command, '--acl', SHOP_ACL]);
    await expectExit(0, ['set', '-p', '--acl', SHOP_ACL, ...at('/shop/p/set'), 'x']);
    await expectExit(0, ['copy', ...at('/a'), ...at('/shop/copy'), '--acl', SHOP_ACL]);
    await expectExit(0, [
      'sh',
      world.address,
      '-c',
      `cp --yes --acl ${SHOP_ACL} ${world.root}/a ${world.root}/shop/cp`,
    ]);
    for (const name of ['file', 'p', 'p/set', 'copy', 'cp'])
      expect((await world.superuser.getACL(`${world.root}/shop/${name}`)).acl).toEqual(parseAclList(SHOP_ACL));
  });

  test('undo --patch shows the settings of a change in the journal', async () => {
    await create({ a: yaml(10, 'x') });
    const { undo } = await expectExit(0, ['set', ...at('/a'), yaml(20, 'x')]);
    expect((await expectExit(0, [...undo, '--dry-run', '--patch'])).out).toContain(
      '  - db.pool: 20\n  + db.pool: 10\n',
    );
    expect(await readValues()).toEqual({ a: yaml(20, 'x') });
  });
});
