/** Tests `--archive` and the import of an export at its own path, through the command line and the console. */

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { Op } from '#core/client/op.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { listSoakOnlyCases } from '../../support/soak.ts';
import { useCleanupFixture } from './cleanup-suite.ts';
import { toUtf8Bytes } from '../client/support.ts';
import {
  dumpSubtreeWithKazoo,
  runCliAndKillAfterZnodeCount,
  runCliCommand,
  runCliExpectingSuccess,
  startStandaloneForTransferTests,
} from './support.ts';

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'archives and round trips', () => {
  const fixture = useCleanupFixture(startStandaloneForTransferTests);
  const run = (...args: string[]) => runCliExpectingSuccess(fixture.options, ...args);
  const dump = (root: string) => dumpSubtreeWithKazoo(fixture.hosts, root);

  async function createTrees(chroot: string): Promise<string> {
    await fixture.client.create(chroot, null);
    for (const [first, name] of [
      [10, 'a'],
      [11, "b's"],
    ] as const) {
      const root = `${chroot}/${name}`;
      const children = Array.from({ length: 40 }, (_, i) => Op.create(`${root}/n${first + i}`, toUtf8Bytes(name)));
      await fixture.client.multi([Op.create(root, null), ...children]);
    }
    return `${fixture.hosts}${chroot}`;
  }

  // An import prints the same command as a copy.
  test.each([...listSoakOnlyCases('import'), 'copy', 'move', 'delete'])(
    'the printed commands revert a killed and resumed %s',
    async (verb) => {
      const { options } = fixture;
      const hosts = await createTrees(`/${verb}`);
      const before = await dump(`/${verb}`);
      const file = join(options.home, 'a.jsonl');
      if (verb === 'import') await run('export', hosts, '/a', '-o', file);
      const source = verb === 'import' ? [file] : verb === 'delete' ? [] : [hosts, '/a'];
      const flags =
        verb === 'delete' ? ['-r', '-y'] : ['--policy', 'overwrite', ...(verb === 'move' ? [] : ['--remove-extra'])];
      const command = [
        verb,
        ...source,
        hosts,
        "/b's",
        ...flags,
        '--archive',
        join(options.home, `${verb} $1.jsonl.gz`),
      ];
      expect(await runCliAndKillAfterZnodeCount(3, options, ...command, '--rate', '3')).toBe(true);
      expect((await runCliCommand(options, ...command, '--restart')).err).toContain('may hold znodes');
      const { out, err } = await run(...command, '--resume');
      expect(err).not.toContain('cannot be undone');
      expect(await dump(`/${verb}`)).not.toEqual(before);
      const script = ['zooscope() { "$NODE" "$CLI" "$@"; }', ...(out.match(/^ +zooscope undo .*/gm) ?? [])].join('\n');
      const env = {
        ...process.env,
        ZOOSCOPE_HOME: options.home,
        NODE: process.execPath,
        CLI: join(import.meta.dirname, '../../../bin/zooscope.js'),
      };
      await promisify(execFile)('/bin/sh', ['-ec', script], { env });
      expect(await dump(`/${verb}`)).toEqual(before);
    },
  );

  test('an archive is refused at the source of its copy', async () => {
    const hosts = await createTrees('/side');
    const before = await dump('/side');
    const file = join(fixture.options.home, 'side.jsonl.gz');
    const revert = ['--policy', 'unchanged', '--remove-extra'];
    await run('copy', hosts, '/a', hosts, '/c', '--archive', file);
    const refused = await runCliCommand(fixture.options, 'import', file, hosts, '/a', ...revert);
    const mirrored = await runCliCommand(fixture.options, 'sh', '--yes', hosts, 'mirror', `json://${file}`, '/a');
    expect(refused.code).toBe(2);
    for (const { err } of [refused, mirrored]) expect(err).toContain('reverts changes at /c on');
    await run('import', file, hosts, '/c', ...revert);
    expect(await dump('/side')).toEqual(before);
  });

  test('a filtered deletion with --yes prints the warnings about its filter', async () => {
    const { out, err } = await run('delete', await createTrees('/warn'), '/a', '--where', 'name != keep', '--yes');
    expect(err).toMatch(/zooscope: warning: .*excludes none of the scanned znodes/);
    expect(out).not.toContain('warning');
  });

  test('an export that is imported at its own path changes nothing', async () => {
    const { options, client } = fixture;
    const hosts = await createTrees('/trip');
    await client.create('/trip/a/null', null);
    const before = await dump('/trip');
    const text = join(options.home, 'a.txt');
    const single = `json://${join(options.home, 'single.jsonl')}`;
    await run('export', hosts, '/a', '--format', 'zkui', '-o', text);
    await run('sh', hosts, 'cp', '/a', single);
    const mirror = ['--policy', 'overwrite', '--remove-extra'];
    for (const [reason, ...command] of [
      ['would write to /a/a', 'import', text, hosts, '/a', ...mirror],
      ['covers only a part', 'import', text, hosts, '/', ...mirror],
      ['would write to /a/a', 'sh', '--yes', hosts, 'mirror', `json://${text}`, '/a'],
      ['omitted znodes', 'sh', '--yes', hosts, 'mirror', single, '/a'],
    ]) {
      const { code, err } = await runCliCommand(options, ...command);
      expect(err).toContain(reason);
      expect(code).not.toBe(0);
    }
    await run('import', text, hosts, '/a', '--subpath', '/a', ...mirror);
    expect(await dump('/trip')).toEqual(before);
  });
});
