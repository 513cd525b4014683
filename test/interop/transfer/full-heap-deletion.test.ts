/** Tests that an operator can delete large values to free a heap that has no room to send them. */

import { expect, test } from 'vitest';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startFragileEnsemble } from '../../support/fragile-ensemble.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { RIG_USERS } from '../../support/production-rig.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { EMPTY_TIGHT_TREE, TIGHT_PATHS } from '../../support/tight-rig-tree.ts';

/** A search through these values ends the server (`fatal-reads.test.ts`). */
const FULL_HEAP = { ...EMPTY_TIGHT_TREE, largeValues: 52, heapMegabytes: 64 };

describeWithPrerequisites(['java', 'zookeeper'], 'a server whose heap is full of large values', () => {
  test.each([
    [['--recursive'], '573 deleted'],
    [['--where', 'name model-*', '--subtrees', '--keep-newest', '1'], '51 deleted'],
  ])(
    'survives their deletion with %j',
    async (options, summary) => {
      await using ensemble = await startFragileEnsemble({ tree: FULL_HEAP });
      const args = ['delete', ensemble.group.connectString, TIGHT_PATHS.largeValues, '--yes', ...options];

      const cli = spawnCli(createTemporaryDirectory(), args, { ZOOSCOPE_AUTH: `digest:${RIG_USERS.operator}` });

      expect(await cli.ended, cli.err()).toBe(0);
      expect([cli.out(), cli.err()]).toEqual([
        expect.stringContaining(summary),
        expect.stringContaining('cannot be undone in full'),
      ]);
      expect(ensemble.countOutOfMemoryErrors()).toBe(0);
    },
    300_000,
  );
});
