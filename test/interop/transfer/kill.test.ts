/**
 * Tests that a transfer killed with `kill -9` and continued with `--resume` has the same result as an uninterrupted
 * one.
 */

import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { isSoakTestRun, pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import {
  runCliExpectingSuccess,
  diffTreeDumps,
  parseFinalJsonReport,
  FAULT_TEST_TREE_OPTIONS,
  runCliAndKillAfterZnodeCount,
  createEdgeCaseTreeOnServer,
  startStandaloneForTransferTests,
  dumpSubtreeWithKazoo,
  type CliProcessOptions,
} from './support.ts';

interface KillPlan {
  /** The number of znodes in the tree. */
  readonly nodes: number;
  /**
   * The rate limit in znodes per second. It must be low enough that the job runs for at least one more second after the
   * last kill point.
   */
  readonly rate: number;
  /** The numbers of processed znodes at which the command is killed. */
  readonly killPoints: readonly number[];
}

const SOAK: KillPlan = { nodes: 4_000, rate: 1_200, killPoints: [1, 1_500, 2_500] };
/**
 * The kill points for export and import. The first kill interrupts a new run. The second kill interrupts the resumed
 * run after 1,000 znodes, when an export has written its first checkpoint and an import has started to batch its
 * writes.
 */
const LARGE = pickValueForRegularOrSoakRun<KillPlan>({
  regular: { nodes: 1_800, rate: 300, killPoints: [550, 1_100] },
  soak: SOAK,
});
/**
 * The kill point for all commands except export and import. It comes after 500 znodes, when a job that changes znodes
 * has written its first checkpoint.
 */
const SMALL = pickValueForRegularOrSoakRun<KillPlan>({
  regular: { nodes: 800, rate: 100, killPoints: [530] },
  soak: SOAK,
});

describeWithPrerequisites(
  ['java', 'zookeeper', 'kazoo'],
  'a killed command gives the same result after --resume',
  () => {
    let servers: ServerGroupHandle;
    let connect: string;
    let folder: string;
    let before: string[];
    let small: string[];
    /** The file of an uninterrupted export of the test tree. No test changes that tree. */
    let referenceExport: string;
    beforeAll(async () => {
      folder = createTemporaryDirectory();
      servers = await startStandaloneForTransferTests();
      connect = servers.connectString;
      await createEdgeCaseTreeOnServer(servers, { nodes: LARGE.nodes, ...FAULT_TEST_TREE_OPTIONS });
      await createEdgeCaseTreeOnServer(servers, { nodes: SMALL.nodes, ...FAULT_TEST_TREE_OPTIONS, root: '/small' });
      before = await dumpSubtreeWithKazoo(connect, '/ugly');
      small = await dumpSubtreeWithKazoo(connect, '/small');
      referenceExport = join(folder, 'whole');
      await runCliExpectingSuccess({ home: folder }, 'export', connect, '/ugly', '-o', referenceExport);
    });
    afterAll(async () => {
      await servers?.stopAll();
      removeTemporaryDirectory(folder);
    });

    const createHome = (): string => mkdtempSync(join(folder, 'home-'));

    /** Kills the command at each kill point and resumes it, then lets it finish. */
    async function killAndResume(
      { rate, killPoints }: KillPlan,
      options: CliProcessOptions,
      ...args: readonly string[]
    ): Promise<void> {
      let kills = 0;
      for (const point of killPoints) {
        if (!(await runCliAndKillAfterZnodeCount(point, options, ...args, '--rate', String(rate), '--resume'))) break;
        kills++;
      }
      expect(kills).toBeGreaterThanOrEqual(Math.min(2, killPoints.length));
      // In a soak run, the command may finish before the third kill point.
      if (kills === killPoints.length) await runCliExpectingSuccess(options, ...args, '--resume');
    }

    test.concurrent.each([[''], ['.gz']])('export%s', async (extension) => {
      const home = createHome();
      const file = join(home, `killed${extension}`);
      await killAndResume(LARGE, { home }, 'export', connect, '/ugly', '-o', file);
      const diff = parseFinalJsonReport(
        await runCliExpectingSuccess({ home }, 'diff', file, referenceExport, '--json'),
      );
      expect(diff.progress.counts).toMatchObject({ same: before.length });
      if (extension !== '') return;
      const readNodeLines = (path: string): string[] => readFileSync(path, 'utf8').split('\n').slice(1, -2);
      expect(readNodeLines(file)).toStrictEqual(readNodeLines(referenceExport));
    });

    test.concurrent('import', async () => {
      const home = createHome();
      await killAndResume(LARGE, { home }, 'import', referenceExport, connect, '/imported');
      expect(diffTreeDumps(before, await dumpSubtreeWithKazoo(connect, '/imported'))).toStrictEqual([]);
    });

    // The move below is also killed while it copies.
    if (isSoakTestRun)
      test.concurrent('copy', async () => {
        const home = createHome();
        await killAndResume(SMALL, { home }, 'copy', connect, '/small', connect, '/copied');
        expect(diffTreeDumps(small, await dumpSubtreeWithKazoo(connect, '/copied'))).toStrictEqual([]);
      });

    test.concurrent('move', async () => {
      const home = createHome();
      await runCliExpectingSuccess({ home }, 'copy', connect, '/small', connect, '/source');
      await killAndResume(SMALL, { home }, 'move', connect, '/source', connect, '/moved');
      expect(diffTreeDumps(small, await dumpSubtreeWithKazoo(connect, '/moved'))).toStrictEqual([]);
      await expect(dumpSubtreeWithKazoo(connect, '/source')).rejects.toThrow(/NoNode/);
    });

    test.concurrent('delete', async () => {
      const home = createHome();
      await runCliExpectingSuccess({ home }, 'copy', connect, '/small', connect, '/doomed');
      await killAndResume(SMALL, { home }, 'delete', connect, '/doomed', '--recursive', '--yes');
      await expect(dumpSubtreeWithKazoo(connect, '/doomed')).rejects.toThrow(/NoNode/);
      expect(diffTreeDumps(small, await dumpSubtreeWithKazoo(connect, '/small'))).toStrictEqual([]);
    });

    test.concurrent('import over existing znodes', async () => {
      const home = createHome();
      const file = join(home, 'file');
      await runCliExpectingSuccess({ home }, 'export', connect, '/small', '-o', file);
      await createEdgeCaseTreeOnServer(servers, {
        nodes: SMALL.nodes,
        ...FAULT_TEST_TREE_OPTIONS,
        root: '/mixed',
        seed: 2,
      });
      await killAndResume(
        SMALL,
        { home },
        'import',
        file,
        connect,
        '/mixed',
        '--policy',
        'overwrite',
        '--remove-extra',
        '--yes',
        '--accept-acl',
      );
      expect(diffTreeDumps(small, await dumpSubtreeWithKazoo(connect, '/mixed'))).toStrictEqual([]);
    });
  },
);
