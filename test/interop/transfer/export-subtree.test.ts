/** Tests the import of an export below its own root, by the command and the console, on Apache's server. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { at, create, OVERWRITE, readValues, run, set, useScriptServer, world } from './script-support.ts';

const CHANGED = { other: 'new', state: '', 'state/offset': 'new' };

/** Exports the test's whole subtree, and then changes a value inside `state` and one beside it. */
async function exportAndChange(source = at()): Promise<string> {
  const file = join(world.home, 'all.jsonl.gz');
  await create({ other: 'old', state: '', 'state/offset': 'old' });
  expect((await run(['export', ...source, '-o', file])).code).toBe(0);
  await Promise.all([set('other', 'new'), set('state/offset', 'new')]);
  return file;
}

const ROUTES = {
  command: (file: string, path: string, ...options: string[]) =>
    run(['import', file, ...at(path), ...OVERWRITE, '--yes', ...options]),
  console: (file: string, path: string, ...options: string[]) =>
    run(['sh', world.address, '-c', `cp -r -f --yes ${options.join(' ')} 'json://${file}' ${world.root}${path}`]),
};

describeWithPrerequisites(['java', 'zookeeper'], 'an export of an ancestor of the target', () => {
  useScriptServer();

  test.each(Object.entries(ROUTES))('is refused by the %s, whose advice restores one subtree', async (_, importAt) => {
    const file = await exportAndChange();

    const refused = await importAt(file, '/state');
    expect([refused.code, refused.err]).toEqual([2, expect.stringContaining('Use --subpath /state to import')]);
    expect(await readValues()).toEqual(CHANGED);

    expect((await importAt(file, '/state', '--subpath', '/state')).code).toBe(0);
    expect(await readValues()).toEqual({ ...CHANGED, 'state/offset': 'old' });
  });

  test('gets a command from --save-plan that can be run', async () => {
    const file = await exportAndChange();
    const { err } = await run([
      'import',
      file,
      ...at('/state'),
      ...OVERWRITE,
      '--save-plan',
      join(world.home, 'a.plan'),
    ]);

    const printed = /^ {2}zooscope (import .*)$/m.exec(err)![1]!;
    expect((await run(printed.split(' '))).code).toBe(0);
    expect(await readValues()).toHaveProperty(['state/state/offset'], 'old');
  });

  test.each(Object.entries(ROUTES))('is nested by the %s with --subpath /, and at a new path', async (_, importAt) => {
    const file = await exportAndChange();

    expect((await importAt(file, '/state', '--subpath', '/')).code).toBe(0);
    expect((await importAt(file, '/restored')).code).toBe(0);
    expect(await readValues()).toMatchObject({ 'state/state/offset': 'old', 'restored/state/offset': 'old' });
  });

  test("is accepted with the path in the console's json:// form, which excludes --subpath", async () => {
    const file = (await exportAndChange()).replaceAll('/', '!');

    expect((await ROUTES.console(file, '/state')).code).toBe(2);
    expect((await ROUTES.console(`${file}/state`, '/state', '--subpath', '/')).err).toContain('without a znode path');
    expect((await ROUTES.console(`${file}/`, '/state')).code).toBe(0);
  });

  test('is recognized through its chroot, and fails a dry run, but not at its own root', async () => {
    const file = await exportAndChange([world.address + world.root, '/']);

    const dryRun = await ROUTES.command(file, '/state', '--dry-run', '--json');
    expect([dryRun.code, dryRun.out]).toEqual([1, expect.stringMatching(/"nestsExport".*"option":"--subpath"/)]);
    expect((await ROUTES.command(file, '')).code).toBe(0);
  });

  test('names the hazard beside the conflict that ends an import without a policy', async () => {
    const file = await exportAndChange();
    await set('state', 'differs from the root');

    expect((await run(['import', file, ...at('/state')])).err).toContain('Use --subpath /state to import');
  });
});
