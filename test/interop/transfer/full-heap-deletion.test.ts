/** Tests that an operator can delete large values to free a heap that has no room to send them. */

import { expect, test } from 'vitest';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startFragileEnsemble } from '../../support/fragile-ensemble.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { RIG_USERS } from '../../support/production-rig.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { EMPTY_TIGHT_TREE, TIGHT_PATHS } from '../../support/tight-rig-tree.ts';

// Only the user `app` has ADMIN, without which a deletion could save nothing.

/** A search through these values ends the server (`fatal-reads.test.ts`). */
const FULL_HEAP = { ...EMPTY_TIGHT_TREE, largeValues: 52, heapMegabytes: 64 };

describeWithPrerequisites(['java', 'zookeeper'], 'a server whose heap is full of large values', () => {
  test.each([
    [['--recursive'], '573 deleted'],
    [['--where', 'name model-*', '--subtrees', '--keep-newest', '1'], '51 deleted'],
  ])(
    'survives the refusal of %j, and the deletion without an archive',
    async (options, summary) => {
      await using ensemble = await startFragileEnsemble({ tree: FULL_HEAP });
      const args = ['delete', ensemble.group.connectString, TIGHT_PATHS.largeValues, '--yes', ...options];

      const home = createTemporaryDirectory();
      const env = { ZOOSCOPE_AUTH: `digest:${RIG_USERS.app}` };

      const refused = spawnCli(home, args, env);
      expect([await refused.ended, refused.err()]).toEqual([2, expect.stringContaining('--no-archive')]);

      const cli = spawnCli(home, [...args, '--no-archive'], env);
      expect([await cli.ended, cli.out()], cli.err()).toEqual([0, expect.stringContaining(summary)]);
      expect(ensemble.countOutOfMemoryErrors()).toBe(0);
    },
    300_000,
  );

  test('survives the refusal of deleteall, and deleteall --no-archive', async () => {
    await using ensemble = await startFragileEnsemble({ tree: FULL_HEAP });
    const deleteAll = (flags: string) =>
      spawnCli(
        createTemporaryDirectory(),
        ['sh', ensemble.group.connectString, '--yes', '-c', `deleteall ${flags} ${TIGHT_PATHS.largeValues}`],
        { ZOOSCOPE_AUTH: `digest:${RIG_USERS.app}` },
      ).ended;

    expect([await deleteAll(''), await deleteAll('--no-archive')]).toEqual([2, 0]);
    expect(ensemble.countOutOfMemoryErrors()).toBe(0);
  }, 300_000);
});
