/** The command-line tests of `delete --where` and `--keep-counters`, which run on several server releases. */

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Op } from '#core/client/op.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { connect, type ZooKeeper } from '#hosts/library/client.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { requirePrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { toUtf8Bytes, waitForCondition } from '../client/support.ts';
import { parseFinalJsonReport, runCliCommand, spawnCliCommand } from './support.ts';

export interface CleanupFixture {
  servers: ServerGroupHandle;
  client: ZooKeeper;
  hosts: string;
  readonly options: { home: string; readonly auth: null };
}

export function useCleanupFixture(start: () => Promise<ServerGroupHandle>): CleanupFixture {
  const fixture = { options: { home: '', auth: null } } as CleanupFixture;
  beforeAll(async () => {
    fixture.options.home = createTemporaryDirectory();
    fixture.servers = await start();
    fixture.hosts = fixture.servers.connectString;
    fixture.client = await connect(fixture.hosts);
  });
  afterAll(async () => {
    await fixture.client?.close();
    await fixture.servers?.stopAll();
    removeTemporaryDirectory(fixture.options.home);
  });
  return fixture;
}

/** Creates a sequential child, and returns its sequence number. */
export async function createSequential(client: ZooKeeper, parent: string): Promise<number> {
  const { path } = await client.create(`${parent}/n-`, null, { mode: CreateMode.PERSISTENT_SEQUENTIAL });
  return Number(path.slice(-10));
}

/** Creates a znode, and raises its counter by creating and deleting a child repeatedly. */
export async function createWithCounter(client: ZooKeeper, path: string, counter: number): Promise<void> {
  await client.create(path, null);
  for (let left = counter; left > 0; left -= 500) {
    const step = [Op.create(`${path}/x`, null), Op.delete(`${path}/x`, 0)];
    await client.multi(Array.from({ length: Math.min(left, 500) }, () => step).flat());
  }
}

export function defineCleanupTests(fixture: CleanupFixture): void {
  const run = (...args: string[]) => runCliCommand(fixture.options, ...args);
  const list = async (path: string): Promise<string[]> => (await fixture.client.getChildren(path)).children.toSorted();

  test('a copy warns about counters, and --keep-counters continues the numbering', async () => {
    const { client, hosts } = fixture;
    await client.create('/from', null);
    await createWithCounter(client, '/from/empty', 700);
    await createWithCounter(client, '/from/queue', 7);
    await createSequential(client, '/from/queue');
    const sides = [hosts, '/from', hosts, '/to'];
    const plain = await run('copy', ...sides);
    expect(plain.code).toBe(0);
    expect(plain.err).toContain('source: /to/empty (source 700, target 0). ');
    const strict = await run('diff', ...sides, '--counters');
    expect([strict.code, strict.out]).toEqual([1, expect.stringContaining('differs    /empty  sequence counter')]);
    const kept = await run('copy', ...sides, '--keep-counters', '--json');
    expect([kept.code, parseFinalJsonReport(kept)['counters']]).toMatchObject([0, { advanced: 1, steps: 700 }]);
    expect([await list('/to/empty'), await list('/to/queue')]).toEqual([[], ['n-0000000007']]);
    expect(getSequenceCounter((await client.getData('/to/queue')).stat)).toBe(8);
    expect([await createSequential(client, '/to/empty'), await createSequential(client, '/to/queue')]).toEqual([
      700, 8,
    ]);
  });

  test('a killed deletion resumes, and its archive restores every znode', async () => {
    const { client, hosts, options } = fixture;
    const names = Array.from({ length: 300 }, (_, index) => `job-${String(index).padStart(3, '0')}`);
    await client.create('/jobs', null);
    await client.multi(names.map((name) => Op.create(`/jobs/${name}`, toUtf8Bytes(name))));
    const archive = join(options.home, 'jobs.jsonl.gz');
    const command = ['delete', hosts, '/jobs', '--where', 'name job-*', '--archive', archive, '--yes'];
    const { child, ended } = spawnCliCommand(options, ...command, '--rate', '10');
    await waitForCondition('the first deletions', async () => (await list('/jobs')).length < 297, 60_000);
    child.kill('SIGKILL');
    await ended;
    const restarted = await run(...command, '--restart');
    expect([restarted.code, restarted.err]).toEqual([2, expect.stringContaining('may hold znodes')]);
    await client.create('/jobs/job-new', null);
    const resumed = await run(...command, '--resume', '--json', '--jute-maxbuffer', '4096');
    expect([resumed.code, parseFinalJsonReport(resumed).progress.counts['remove']]).toEqual([0, 300]);
    expect([await list('/jobs'), existsSync(`${archive}.part`)]).toEqual([['job-new'], false]);
    expect((await run('import', archive, hosts, '/jobs')).code).toBe(0);
    expect(await list('/jobs')).toEqual([...names, 'job-new']);
    expect((await client.getData('/jobs/job-000')).data).toEqual(toUtf8Bytes('job-000'));
  });

  test('a near miss deletes nothing, and a preview shows dates and samples', async () => {
    const { client, hosts } = fixture;
    for (const path of ['/near', '/near/keep-1', '/near/old']) await client.create(path, null);
    const remove = (...args: string[]) => run('delete', hosts, '/near', '--yes', '--where', ...args);
    for (const [advice = '', ...args] of [
      ['`created before 30d`', 'created before -30d'],
      ['unset variable', 'name ""'],
      ['does not exist', 'not below /near/keep'],
      ['only once', 'name *', '--keep-newest', '5', '--keep-newest', '1'],
    ])
      expect(await remove(...args)).toMatchObject({ code: 2, err: expect.stringContaining(advice) });
    expect(await list('/near')).toEqual(['keep-1', 'old']);
    const filter = 'not name like "keep-*" created after 2020-01-31';
    expect((await remove(filter, '--dry-run')).out).toMatch(
      /at or after 2020-01-3.*\n.*delete.*: \/near\/old\n.*keep.*: \/near\/keep-1\n/,
    );
    expect(parseFinalJsonReport(await remove(filter, '--dry-run', '--json'))['filterPreview']).toMatchObject({
      selected: ['/near/old'],
      kept: ['/near/keep-1'],
    });
    expect([(await remove(filter)).code, await list('/near')]).toEqual([0, ['keep-1']]);
  });

  test('at a terminal, the count and the warnings come before the confirmation', async () => {
    const { client, hosts, options } = fixture;
    await client.create('/ids', null);
    for (const name of ['b', 'a']) await createWithCounter(client, `/ids/${name}`, 3);
    const questions = JSON.stringify([
      ['resets the sequence counter[\\s\\S]*deletes 1 znode[\\s\\S]*confirm: ', 'ids'],
    ]);
    const cli = [process.execPath, join(import.meta.dirname, '../../../bin/zooscope.js')];
    const command = ['delete', hosts, '/ids', '--where', 'children = 0', '--keep-newest', '1'];
    const { stdout } = spawnSync(
      requirePrerequisites('kazoo').kazoo.python,
      [join(import.meta.dirname, '../../support/at_terminal.py'), questions, ...cli, ...command],
      { encoding: 'utf8', env: { ...process.env, ZOOSCOPE_HOME: options.home } },
    );
    expect(stdout).toContain('1 kept as newest');
    expect(await list('/ids')).toEqual(['a']);
  });
}
