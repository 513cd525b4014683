/** Tests that a script which overwrites a value despite a warning learns how to get that value back. */

import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { at, create, readValues, run, start, useScriptServer, world } from './script-support.ts';

const UNDO_HINT = /Run "zooscope undo (\w{8})" to revert/;

describeWithPrerequisites(['java', 'zookeeper'], 'a write in a script', () => {
  useScriptServer();

  test.each([
    ['cannot decode the current data', () => ['set', ...at('/a'), 'new', '--format', 'gz']],
    ['the mask for a secret', () => ['set', ...at('/a'), 'password=••••••', '--json']],
    ['the mask for a secret', () => ['sh', world.address, '-c', `txn 'set ${world.root}/a ••••••'`]],
  ])('prints the undo command after the warning "%s"', async (warning, getCommand) => {
    await create({ a: 'old' });
    await run(['formats', 'add', 'gz', '--decoder', 'gzip -d', '--encoder', 'gzip']);

    const { code, err } = await start(getCommand()).ended;
    expect([code, err]).toEqual([0, expect.stringContaining(warning)]);

    const undone = await run(['undo', UNDO_HINT.exec(err)?.[1] ?? 'missing']);
    expect([undone.code, await readValues()]).toEqual([0, { a: 'old' }]);
  });

  test('prints nothing if it has no warning', async () => {
    await create({ a: 'old' });

    expect(await start(['set', ...at('/a'), 'new']).ended).toMatchObject({ code: 0, out: '', err: '' });
  });
});
