/** Tests the defaults with which a script writes one znode: its ACL, the format of its value, and backslashes. */

import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { formatAcl } from '#core/model/acl.ts';
import { OPEN_ACL_TEXT } from '../../sim/undo/choices.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  at,
  create,
  FOREIGN,
  PRIVATE,
  READABLE,
  readValues,
  run,
  start,
  useScriptServer,
  world,
} from './script-support.ts';

const UNDO_HINT = /Run "zooscope undo (\w{8})" to revert/;
const GZIP = gzipSync('old');
const JAVA_STRING = Buffer.from('aced000574000474727565', 'hex');
const SILENT_SUCCESS = { code: 0, err: '' };

const readAcl = async (path: string) => (await world.superuser.getACL(world.root + path)).acl.map(formatAcl).join();
const readBytes = async (path: string) => Buffer.from((await world.superuser.getData(world.root + path)).data ?? []);
const addFormat = (...options: string[]) =>
  run(['formats', 'add', 'gz', '--decoder', 'gzip -d', '--encoder', 'gzip', ...options]);

function saveFile(name: string, content: string | Uint8Array): string {
  writeFileSync(join(world.home, name), content);
  return join(world.home, name);
}

/** Runs a console script whose root is that of the test. */
const runScript = (text: string, ...options: string[]) =>
  run(['sh', world.address + world.root, '-f', saveFile('script.zk', text), ...options]);

describeWithPrerequisites(['java', 'zookeeper'], 'a write in a script', () => {
  useScriptServer();

  describe('without an ACL', () => {
    const ROUTES: [string, () => ReturnType<typeof run>][] = [
      ['create', () => run(['create', ...at('/vault/a'), 's3cr3t'])],
      ['create -p', () => run(['create', ...at('/vault/a/b'), 's3cr3t', '-p'])],
      ['set -p', () => run(['set', ...at('/vault/a'), 's3cr3t', '-p'])],
      ["the console's create with --zkcli", () => runScript('create /vault/a s3cr3t', '--zkcli')],
      ['txn', () => runScript(`txn 'create /vault/a s3cr3t'`)],
      ['cp from a file', () => runScript(`cp 'file://${saveFile('value', 's3cr3t')}' /vault/a`)],
    ];

    test.each(ROUTES)('%s inherits from a private parent', async (name, write) => {
      await create({ vault: '' }, PRIVATE);

      expect((await write()).code).toBe(0);
      expect(await readAcl(name === 'create -p' ? '/vault/a/b' : '/vault/a')).toBe(PRIVATE);
    });

    test.each(ROUTES)('%s is refused if the ACL of the parent is hidden', async (_name, write) => {
      await create({ vault: '' }, `${FOREIGN},${PRIVATE.replace(/a$/, '')}`);

      expect(await write()).toMatchObject({ code: 1, err: expect.stringContaining('"create --acl"') });
      expect(await readValues()).toEqual({ vault: '' });
    });

    test('an existing znode below a hidden ACL fails with NodeExists, which a script may tolerate', async () => {
      await create({ vault: '', 'vault/a': 'old' }, `${FOREIGN},${PRIVATE.replace(/a$/, '')}`);

      const { code, out, err } = await run(['create', ...at('/vault/a'), 'new', '--json']);
      expect([code, out + err]).toEqual([1, expect.stringContaining('"NodeExists"')]);
    });

    test('a parent whose ACL is unreadable needs a stated ACL, which is used as it is', async () => {
      await create({ drop: '' }, `${FOREIGN},world:anyone:c`);

      expect((await run(['create', ...at('/drop/a')])).err).toContain('"create --acl"');
      expect(await run(['create', ...at('/drop/a'), '--acl', OPEN_ACL_TEXT])).toMatchObject(SILENT_SUCCESS);
      expect(await readAcl('/drop/a')).toBe(OPEN_ACL_TEXT);
    });

    test.each(ROUTES)('%s inherits from a parent that everyone can only read', async (name, write) => {
      await create({ vault: '' }, READABLE);

      expect((await write()).code).toBe(0);
      expect(await readAcl(name === 'create -p' ? '/vault/a/b' : '/vault/a')).toBe(READABLE);
    });

    test('such a parent with hidden hashes needs a stated ACL, and a stranger gets NoAuth', async () => {
      await create({ kafka: '' }, `${FOREIGN},${PRIVATE.replace(/a$/, '')},world:anyone:r`);
      const command = ['create', ...at('/kafka/a')];

      expect(await run(command)).toMatchObject({ code: 1, err: expect.stringContaining('"create --acl"') });
      expect((await run(command, { ZOOSCOPE_AUTH: '' })).err).toContain('grants CREATE only to');
      expect(await run([...command, '--acl', OPEN_ACL_TEXT])).toMatchObject(SILENT_SUCCESS);
    });

    test('a znode is open if everyone can read and change its parent', async () => {
      await create({ shared: '' }, `${PRIVATE},world:anyone:cr`);

      expect(await run(['create', ...at('/a')])).toMatchObject(SILENT_SUCCESS);
      expect((await run(['create', ...at('/shared/a')])).err).toContain('is not inherited');
      expect([await readAcl('/a'), await readAcl('/shared/a')]).toEqual([OPEN_ACL_TEXT, OPEN_ACL_TEXT]);
    });

    test('the client library keeps the open default below a private parent', async () => {
      await create({ vault: '' }, PRIVATE);

      await world.superuser.create(`${world.root}/vault/a`, null);
      expect(await readAcl('/vault/a')).toBe(OPEN_ACL_TEXT);
    });

    test('in a txn, a znode inherits from the parent that an earlier operation creates', async () => {
      await create({ a: '' });

      const lines = ['create /a/old', 'delete /a/old', 'delete /a', 'create /a x auth::cdrwa', 'create /a/b'];
      const script = `txn '${[...lines, 'create /a/b/c', 'create /open', 'create /open/b'].join('; ')}'`;
      expect(await runScript(script)).toMatchObject(SILENT_SUCCESS);
      expect([await readAcl('/a/b/c'), await readAcl('/open/b')]).toEqual([PRIVATE, OPEN_ACL_TEXT]);
    });

    test('a dry run accepts a parent that an earlier line would create', async () => {
      await create({ drop: '' }, `${FOREIGN},world:anyone:c`);

      expect((await runScript('create /drop/a x auth::cdrwa\ncreate /drop/a/b', '--dry-run')).code).toBe(0);
    });
  });

  describe('with a digest ACL', () => {
    test.each(['setAcl /a ACL', 'setAcl -R /a ACL', 'create /a/b x ACL', `txn 'create --acl ACL /a/b'`])(
      '"%s" refuses a password in place of the hash, even with --yes',
      async (line) => {
        await create({ a: '' });

        const { code, err } = await runScript(line.replace('ACL', 'digest:ann:hunter2:cdrwa'), '--yes');
        expect([code, err]).toEqual([2, expect.stringContaining('username_password:USER:PASSWORD')]);
        expect(err).not.toContain('hunter2');
        expect([await readValues(), await readAcl('/a')]).toEqual([{ a: '' }, OPEN_ACL_TEXT]);
      },
    );

    test('the hash of another digestAlg is stored', async () => {
      const acl = `digest:ann:${createHash('md5').update('ann:hunter2').digest('base64')}:cdrwa`;

      expect(await run(['create', ...at('/a'), '--acl', acl])).toMatchObject(SILENT_SUCCESS);
      expect(await readAcl('/a')).toBe(acl);
    });

    test('a copy and an undo keep a stored ID that is no hash', async () => {
      const acl = `${PRIVATE},digest:ann:hunter2:r`;
      await create({ a: 'old' }, acl);

      expect((await runScript(`cp /a /b\nsetAcl /a ${PRIVATE}\nundo`, '--yes')).code).toBe(0);
      expect([await readAcl('/a'), await readAcl('/b')]).toEqual([acl, acl]);
    });
  });

  describe('with a value that its readers cannot use', () => {
    const setTo =
      (...args: string[]) =>
      () => ['set', ...at('/a'), ...args];
    const txn = (data: string) => () => ['sh', world.address, '-c', `txn 'set ${world.root}/a ${data}'`];

    test.each([
      ['check --format', Buffer.from('old'), setTo('new', '--format', 'gz')],
      ['"set --encode"', GZIP, setTo('new')],
      ['"set --encode"', GZIP, txn('new')],
      ['"set --encode"', JAVA_STRING, setTo('new')],
      ['the mask for a secret', Buffer.from('old'), setTo('password=••••••')],
      ['the mask for a secret', Buffer.from('old'), txn('••••••')],
    ])('is refused with %s, and can be undone after --yes', async (advice, stored, getCommand) => {
      await world.superuser.create(`${world.root}/a`, stored);
      await addFormat();

      const refused = await run(getCommand());
      expect([refused.code, await readBytes('/a')]).toEqual([2, stored]);
      expect(refused.err).toMatch(new RegExp(`${advice}.*add --yes`));

      const { code, err } = await start([...getCommand(), '--yes']).ended;
      expect([code, err]).toEqual([0, expect.stringContaining(advice)]);
      const undone = await run(['undo', UNDO_HINT.exec(err)?.[1] ?? 'missing']);
      expect([undone.code, await readBytes('/a')]).toEqual([0, stored]);
    });

    test('plain text on the path of a custom format is refused, and is not printed', async () => {
      await addFormat('--path', world.root);

      for (const command of [['create'], ['set', '-p']]) {
        const { code, out, err } = await run([...command, ...at('/a'), 's3cr3t', '--json']);
        expect([code, out + err]).toEqual([2, expect.stringMatching(/NotConfirmed.*set --format/)]);
        expect(out + err).not.toContain('s3cr3t');
      }
      expect((await run(['create', ...at('/a'), 's3cr3t', '--dry-run'])).code).toBe(0);
      expect(await readValues()).toEqual({});
    });

    test('the path of a custom format accepts --format, encoded bytes and no data', async () => {
      await addFormat('--path', world.root);

      expect(await run(['set', ...at('/a'), 'new', '-p', '--format', 'gz'])).toMatchObject(SILENT_SUCCESS);
      expect(await run(['create', ...at('/empty')])).toMatchObject(SILENT_SUCCESS);
      expect((await run(['set', ...at('/a'), `@${saveFile('value', GZIP)}`])).code).toBe(0);
      expect(await readBytes('/a')).toEqual(GZIP);
    });

    test.each([
      ['accepts text that its decoder reads', 'base64 -d', btoa('user=shop'), 0],
      ['refuses a word that decodes to binary data', 'base64 -d', 'password', 2],
      ['refuses any text if its decoder rejects nothing', 'tr a-z n-za-m', 'user=shop', 2],
    ])('the path of a custom format %s', async (_name, decoder, text, code) => {
      await run(['formats', 'add', 'text', '--decoder', decoder, '--path', world.root]);

      expect((await run(['create', ...at('/a'), text])).code).toBe(code);
      expect(await readValues()).toEqual(code === 0 ? { a: text } : {});
    });

    test('--strict refuses an undecodable value even with --yes', async () => {
      await create({ a: 'old' });
      await addFormat();

      expect((await run(setTo('new', '--format', 'gz', '--strict', '--yes')())).code).toBe(1);
      expect(await readValues()).toEqual({ a: 'old' });
    });

    test('an unreadable file of formats only causes a warning', async () => {
      await create({ a: 'old' });
      saveFile('custom-formats.json', '{"schema":99}');

      expect(await run(setTo('new')())).toMatchObject({ code: 0, err: expect.stringContaining('could not be read') });
    });

    test('a format that is only guessed causes a warning', async () => {
      await create({ a: btoa('{"a token":"that looks like Base64"}') });

      expect(await run(setTo('new value')())).toMatchObject({ code: 0, err: expect.stringContaining('is encoded as') });
    });

    test('plain text, --encode and a mask that is stored already print nothing', async () => {
      await create({ a: 'dots=••••••' });
      await world.superuser.create(`${world.root}/b`, GZIP);

      expect(await run(setTo('more dots=••••••')())).toMatchObject({ ...SILENT_SUCCESS, out: '' });
      expect(await run(['set', ...at('/b'), 'new', '--encode'])).toMatchObject(SILENT_SUCCESS);
    });
  });

  describe('with a backslash', () => {
    const PATTERN = String.raw`^\d+\.\d+$`;

    test.each([`create /a ${PATTERN}`, `txn 'create /a ${PATTERN}'`, `time 'create /a ${PATTERN}'`])(
      '%s fails, even with --yes',
      async (line) => {
        const { code, err } = await runScript(`${line}\ncreate /next`, '--yes');

        expect([code, err]).toEqual([2, expect.stringMatching(/single quotes.*--zkcli/)]);
        expect(await readValues()).toEqual({});
      },
    );

    test.each([
      [`create /a '${PATTERN}'`, PATTERN],
      [`quoting zkcli\ncreate /a ${PATTERN}`, PATTERN],
      [`quoting shell\ncreate /a ${PATTERN}`, String.raw`^\d+.\d+$`],
      [String.raw`create /a it\'s\ C:\dir`, String.raw`it's C:\dir`],
    ])('%j stores %s', async (script, stored) => {
      expect((await runScript(script)).code).toBe(0);
      expect(await readValues()).toEqual({ a: stored });
    });
  });
});
