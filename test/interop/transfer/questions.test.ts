/** Tests that every command asks only at a terminal, without `CI` and without `--yes`. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { at, create, readValues, runAtTerminal, useScriptServer, world } from './script-support.ts';

function onProduction(verb: string, ...args: string[]): string[] {
  const profile = { id: 'a', name: 'orders', connectString: world.address, environment: 'production', readOnly: false };
  const profiles = [{ ...PROFILE_DEFAULTS, labId: null, lastOpenedMs: null, ...profile }];
  writeFileSync(join(world.home, 'profiles.json'), JSON.stringify({ schema: 3, profiles }));
  return [verb, '--connection', 'orders', `${world.root}/a`, ...args];
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'at a terminal', () => {
  useScriptServer();

  test.each([
    ['set', ['new'], { a: 'new' }],
    ['delete', [], {}],
  ])('%s of one znode asks on production, unless CI or --yes is set', async (verb, args, changed) => {
    const command = onProduction(verb, ...args);
    await create({ a: 'old' });
    expect((await runAtTerminal(command, 'n')).out).toContain('orders is a production ensemble. Apply this change?');
    expect(await readValues()).toEqual({ a: 'old' });
    for (const runChange of [
      () => runAtTerminal(command, 'y'),
      () => runAtTerminal(command, 'n', { CI: 'true' }),
      () => runAtTerminal([...command, '--yes'], 'n'),
    ]) {
      expect([(await runChange()).code, await readValues()]).toEqual([0, changed]);
      await world.superuser.delete(`${world.root}/a`, -1).catch(() => undefined);
      await create({ a: 'old' });
    }
  });

  test('delete of one znode asks nothing on a local ensemble', async () => {
    await create({ a: 'old' });
    expect([(await runAtTerminal(['delete', ...at('/a')], 'n')).code, await readValues()]).toEqual([0, {}]);
  });

  test('a recursive delete is refused with CI set, as in a script', async () => {
    await create({ a: 'old' });
    const { code, out } = await runAtTerminal(['delete', ...at('/a'), '-r'], 'n', { CI: '1' });
    expect([code, out, await readValues()]).toEqual([2, expect.stringContaining('--yes'), { a: 'old' }]);
  });
});
