/** Tests the guards of `--remove-extra`, and the options that a folder in git needs, through the command line. */

import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { Op } from '#core/client/op.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { useCleanupFixture } from './cleanup-suite.ts';
import { toUtf8Bytes } from '../client/support.ts';
import {
  dumpSubtreeWithKazoo,
  runCliAndKillAfterZnodeCount,
  runCliCommand,
  runCliExpectingSuccess,
  startStandaloneForTransferTests,
} from './support.ts';

const MIRROR = ['--policy', 'overwrite', '--remove-extra'];

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'deletions by import and copy', () => {
  const fixture = useCleanupFixture(startStandaloneForTransferTests);
  const run = (...args: string[]) => runCliExpectingSuccess(fixture.options, ...args);
  const dump = (root: string) => dumpSubtreeWithKazoo(fixture.hosts, root);
  const create = (...paths: string[]) => fixture.client.multi(paths.map((path) => Op.create(path, toUtf8Bytes(path))));
  const list = async (path: string) => (await fixture.client.getChildren(path)).children.toSorted();
  const read = async (path: string) => Buffer.from((await fixture.client.getData(path)).data ?? []).toString();

  function createFolder(name: string): string {
    const folder = join(fixture.options.home, name);
    mkdirSync(folder);
    writeFileSync(join(folder, 'config'), 'new');
    return folder;
  }

  function runShell(script: string) {
    const CLI = join(import.meta.dirname, '../../../bin/zooscope.js');
    const env = { ...process.env, ZOOSCOPE_HOME: fixture.options.home, NODE: process.execPath, CLI, ZK: fixture.hosts };
    return promisify(execFile)('/bin/sh', ['-ec', `zooscope() { "$NODE" "$CLI" "$@"; }\n${script}`], { env });
  }

  test('a script that imports the wrong folder can restore the target, even after a kill and a resume', async () => {
    await create('/wrong', '/wrong/config', ...Array.from({ length: 30 }, (_, i) => `/wrong/n${i}`));
    const before = await dump('/wrong');
    const command = ['import', createFolder('wrong'), fixture.hosts, '/wrong', ...MIRROR, '--yes'];
    expect(await runCliAndKillAfterZnodeCount(3, fixture.options, ...command, '--rate', '3')).toBe(true);
    const { out } = await run(...command, '--resume');
    expect(out).toMatch(/1 updated, 30 deleted.* {2}deleted:\n(?: {4}\/wrong\/n\d+\n)+.* {2}to undo this/s);
    expect(await list('/wrong')).toEqual(['config']);
    expect(readdirSync(join(fixture.options.home, 'trash'))).toHaveLength(1);
    await runShell(/^ +zooscope undo .*/m.exec(out)?.[0] ?? 'false');
    expect(await dump('/wrong')).toEqual(before);
  });

  test('--exclude protects a znode by its full path or by a glob, and is no failure', async () => {
    await create('/ex', '/ex/config', '/ex/keys', '/ex/keys/k', '/ex/old', '/ex/old/a.tmp', '/ex/old/b');
    const exclude = ['--exclude', '/ex/keys', '--exclude', '*.tmp'];
    await run('import', createFolder('ex'), fixture.hosts, '/ex', ...MIRROR, ...exclude);
    expect([await list('/ex'), await list('/ex/old')]).toEqual([['config', 'keys', 'old'], ['a.tmp']]);
    const file = join(fixture.options.home, 'ex.jsonl');
    const { out } = await run('export', fixture.hosts, '/ex', '-o', file, '--consistent', ...exclude);
    expect(out).toContain('3 written, 2 skipped\n  skipped: 2 excluded\n');
    await run('import', file, fixture.hosts, '/ex', ...MIRROR);
    expect(await list('/ex/keys')).toEqual(['k']);
  });

  test('--parents creates the missing parents with the ACL of the nearest ancestor', async () => {
    const acl = [{ perms: 31, id: { scheme: 'ip', id: '127.0.0.0/8' } }];
    await fixture.client.create('/base', null, { acl });
    const command = ['import', createFolder('parents'), fixture.hosts, '/base/a/b/c'];
    expect((await runCliCommand(fixture.options, ...command)).err).toContain('or use --parents');
    expect((await run(...command, '--parents', '--dry-run')).out).toContain('would create the parent /base/a/b\n');
    expect(await list('/base')).toEqual([]);
    await run(...command, '--parents');
    expect(await read('/base/a/b/c/config')).toBe('new');
    expect((await fixture.client.getACL('/base/a')).acl).toEqual(acl);
  });

  test('--parents guesses no ACL if the server hides that of the ancestor', async () => {
    const acl = [
      { perms: 15, id: { scheme: 'world', id: 'anyone' } },
      { perms: 31, id: { scheme: 'digest', id: 'app:hash' } },
    ];
    await fixture.client.create('/masked', null, { acl });
    const command = ['import', createFolder('masked'), fixture.hosts, '/masked/a/b', '--parents'];
    expect((await runCliCommand(fixture.options, ...command)).err).toContain(
      "/masked/a/b (the znode would inherit its parent's ACL",
    );
    expect(await list('/masked')).toEqual([]);
    await run(...command, '--no-acl');
    expect(await read('/masked/a/b/config')).toBe('new');
  });

  test("diff says that it did not compare the root's data with a folder", async () => {
    await create('/root');
    const sides = [createFolder('root'), fixture.hosts, '/root'];
    await run('import', ...sides);
    expect((await run('diff', ...sides)).out).toContain('does not store the data of this znode: /\n');
    await expect(runShell(`zooscope diff '${sides.join("' '")}' --strict`)).rejects.toMatchObject({ code: 1 });
  });

  test("the console's mirror lists its deletions, also if it creates many znodes", async () => {
    const names = Array.from({ length: 12 }, (_, i) => i);
    await create('/from', '/to', ...names.flatMap((i) => [`/from/a${i}`, `/to/z${i}`]));
    const listDeleted = async (flag: string) =>
      (await runShell(`zooscope sh $ZK ${flag} -c 'mirror /from /to'`)).stderr.match(/^- \/to\/z/gm);
    expect(await listDeleted('--dry-run')).toHaveLength(12);
    expect(await listDeleted('--yes')).toHaveLength(10);
  });

  test("the console's export overwrites a file without a writable data folder, and names the trash", async () => {
    await create('/console');
    const file = join(createFolder('exported'), 'config');
    const { stderr } = await runShell(`export TMPDIR="$ZOOSCOPE_HOME" ZOOSCOPE_HOME=/dev/null/home
      zooscope sh $ZK -c 'cp /console json://${file.replaceAll('/', '!')}/ true true'`);
    expect(readFileSync(join(/\/\S+\/trash\/\S+k/.exec(stderr)?.[0] ?? '', 'config'), 'utf8')).toBe('new');
  });

  test('set and create refuse a bare dash after a pipe, and store it after --', async () => {
    await create('/dash');
    for (const script of [
      '(sleep 5; printf new) | zooscope set $ZK /dash -',
      'printf new | zooscope create $ZK /dash/new -',
    ])
      await expect(runShell(script)).rejects.toMatchObject({
        code: 2,
        stderr: expect.stringContaining('@-'),
      });
    expect([await read('/dash'), await list('/dash')]).toEqual(['/dash', []]);
    await runShell(`printf new | zooscope set $ZK /dash -- -
      printf new | zooscope create $ZK /dash/a @-
      echo 'create /dash/b -' | zooscope sh $ZK
      zooscope create $ZK /dash/c - </dev/null`);
    expect(await Promise.all(['/dash', '/dash/a', '/dash/b', '/dash/c'].map(read))).toEqual(['-', 'new', '-', '-']);
    const { stderr } = await runShell('zooscope set $ZK /dash/a - <"$CLI"');
    expect([await read('/dash/a'), stderr]).toEqual(['-', expect.stringContaining('warning: a bare - stores a dash')]);
  });

  test.each([
    ['closed', 'true | zooscope set $ZK /closed -'],
    ['open', 'sleep 2 | zooscope set $ZK /open -'],
  ])('set stores a bare dash if its pipe is empty and %s', async (name, script) => {
    await create(`/${name}`);
    await runShell(script);
    expect(await read(`/${name}`)).toBe('-');
  });

  test('an export runs without a writable data folder', async () => {
    await create('/homeless');
    const { stdout, stderr } = await runShell(`file=$(mktemp -u)
      ZOOSCOPE_HOME="$CLI/home" zooscope export $ZK /homeless -o "$file" >/dev/null
      cat "$file" && rm "$file"`);
    expect([stdout, stderr]).toEqual([
      expect.stringContaining('/homeless'),
      expect.stringContaining('set ZOOSCOPE_HOME to a writable folder'),
    ]);
  });

  test('a scripted set with --yes warns about a lost format, and its dry run masks secrets', async () => {
    await fixture.client.multi([Op.create('/zipped', gzipSync('old')), Op.create('/password', toUtf8Bytes('hunter2'))]);
    expect((await runShell('zooscope set $ZK /zipped new --yes')).stderr).toContain('is encoded as gzip');
    expect(await read('/zipped')).toBe('new');
    const { stdout, stderr } = await runShell('zooscope set $ZK /password hunter3 --dry-run');
    expect(stdout + stderr).toContain('- ••••••\n+ ••••••\n');
    expect(stdout + stderr).not.toContain('hunter');
  });
});
