/** `kill -9` in the middle, then `--resume`: the end is the same as without. */

import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { bySuite } from '../support/soak.ts';
import {
  cliWell,
  differences,
  endOf,
  FAULT_TREE_SHAPE,
  killAt,
  plantUgly,
  startUglyStandalone,
  walk,
  type CliOptions,
} from './transfer-support.ts';

interface KillPlan {
  /** The size of the tree. */
  readonly nodes: number;
  /** Znodes per second. It leaves at least a second between a kill point and the end of the job. */
  readonly rate: number;
  /** The command is killed when it reports that this many znodes are done. */
  readonly killPoints: readonly number[];
}

const SOAK: KillPlan = { nodes: 4_000, rate: 1_200, killPoints: [1, 1_500, 2_500] };
/** Kills a resumed run too. An export writes its first checkpoint after 1,000 znodes, where an import starts batching. */
const LARGE = bySuite<KillPlan>({ regular: { nodes: 1_800, rate: 300, killPoints: [550, 1_100] }, soak: SOAK });
/** A job that changes znodes writes a checkpoint every 500 of them. */
const SMALL = bySuite<KillPlan>({ regular: { nodes: 800, rate: 100, killPoints: [530] }, soak: SOAK });

describeWith(['java', 'zookeeper', 'kazoo'], 'a command that is killed', () => {
  let servers: ServersHandle;
  let connect: string;
  let folder: string;
  let before: string[];
  let small: string[];
  /** An uninterrupted export of /ugly, which no test changes. */
  let whole: string;
  beforeAll(async () => {
    folder = temporaryDirectory();
    servers = await startUglyStandalone();
    connect = servers.connectString;
    await plantUgly(servers, { nodes: LARGE.nodes, ...FAULT_TREE_SHAPE });
    await plantUgly(servers, { nodes: SMALL.nodes, ...FAULT_TREE_SHAPE, root: '/small' });
    before = await walk(connect, '/ugly');
    small = await walk(connect, '/small');
    whole = join(folder, 'whole');
    await cliWell({ home: folder }, 'export', connect, '/ugly', '-o', whole);
  });
  afterAll(async () => {
    await servers?.stopAll();
    removeTemporaryDirectory(folder);
  });

  const createHome = (): string => mkdtempSync(join(folder, 'home-'));

  /** Kills the command at each kill point and resumes it, then lets it finish. */
  async function killedAndResumed(
    { rate, killPoints }: KillPlan,
    options: CliOptions,
    ...args: readonly string[]
  ): Promise<void> {
    let kills = 0;
    for (const point of killPoints) {
      if (!(await killAt(point, options, ...args, '--rate', String(rate), '--resume'))) break;
      kills++;
    }
    expect(kills).toBeGreaterThanOrEqual(Math.min(2, killPoints.length));
    // In a soak run, the command may finish before the third kill point.
    if (kills === killPoints.length) await cliWell(options, ...args, '--resume');
  }

  test.concurrent.each([[''], ['.gz']])('export%s', async (ending) => {
    const home = createHome();
    const file = join(home, `killed${ending}`);
    await killedAndResumed(LARGE, { home }, 'export', connect, '/ugly', '-o', file);
    const diff = endOf(await cliWell({ home }, 'diff', file, whole, '--json'));
    expect(diff.progress.counts).toMatchObject({ same: before.length });
    if (ending !== '') return;
    const nodesOf = (path: string): string[] => readFileSync(path, 'utf8').split('\n').slice(1, -2);
    expect(nodesOf(file)).toStrictEqual(nodesOf(whole));
  });

  test.concurrent('import', async () => {
    const home = createHome();
    await killedAndResumed(LARGE, { home }, 'import', whole, connect, '/imported');
    expect(differences(before, await walk(connect, '/imported'))).toStrictEqual([]);
  });

  test.concurrent('copy', async () => {
    const home = createHome();
    await killedAndResumed(SMALL, { home }, 'copy', connect, '/small', connect, '/copied');
    expect(differences(small, await walk(connect, '/copied'))).toStrictEqual([]);
  });

  test.concurrent('move', async () => {
    const home = createHome();
    await cliWell({ home }, 'copy', connect, '/small', connect, '/source');
    await killedAndResumed(SMALL, { home }, 'move', connect, '/source', connect, '/moved');
    expect(differences(small, await walk(connect, '/moved'))).toStrictEqual([]);
    await expect(walk(connect, '/source')).rejects.toThrow(/NoNode/);
  });

  test.concurrent('delete', async () => {
    const home = createHome();
    await cliWell({ home }, 'copy', connect, '/small', connect, '/doomed');
    await killedAndResumed(SMALL, { home }, 'delete', connect, '/doomed', '--recursive', '--yes');
    await expect(walk(connect, '/doomed')).rejects.toThrow(/NoNode/);
    expect(differences(small, await walk(connect, '/small'))).toStrictEqual([]);
  });

  test.concurrent('an import over other nodes', async () => {
    const home = createHome();
    const file = join(home, 'file');
    await cliWell({ home }, 'export', connect, '/small', '-o', file);
    await plantUgly(servers, { nodes: SMALL.nodes, ...FAULT_TREE_SHAPE, root: '/mixed', seed: 2 });
    await killedAndResumed(
      SMALL,
      { home },
      'import',
      file,
      connect,
      '/mixed',
      '--policy',
      'overwrite',
      '--remove-extra',
    );
    expect(differences(small, await walk(connect, '/mixed'))).toStrictEqual([]);
  });
});
