/**
 * Resumes the jobs and undoes the changes that a release stored, on the server's data of that moment. To record
 * another commit, run this file there with ZOOSCOPE_RECORD_WRITES=FILE.
 */
// @module-tag slow

import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { TransferJobSpec } from '#app/jobs/contract/jobs.ts';
import { describeTree, FIXED_WRITES, listOperations, startWithSubtrees } from './undo/fixed-writes.ts';
import { UndoSimulation, type StoredSimulation } from './undo/world.ts';

const SAMPLES = new URL('../vectors/stored/', import.meta.url);
const SUBTREES = [...Object.keys(FIXED_WRITES), 'deleteJob', 'deleteMatchesJob'];

async function record(file: string): Promise<void> {
  const world = await startWithSubtrees(SUBTREES);
  for (const [name, write] of Object.entries(FIXED_WRITES)) expect(await write(world, `/t/${name}`)).toBe(true);
  const target = { connectionId: world.connectionId, ephemerals: false, acl: true };
  const filter = { filter: 'name like *', keepNewest: 0, includeInUse: false, zoneMinutes: 0, baseline: null };
  const jobs: TransferJobSpec[] = [
    { kind: 'delete', path: '/t/deleteJob', ...target },
    { kind: 'deleteMatches', path: '/t/deleteMatchesJob', ...target, ...filter },
  ];
  for (const work of jobs) {
    const job = await world.call('jobs.write', { ...target, work, previewId: null, nodesPerSecondMax: null });
    world.beforeWrite = async () => {
      void world.callImmediately('jobs.control', { jobId: job.jobId, action: 'cancel' });
      return 'loseRequest' as const;
    };
    expect(await world.awaitJob(job)).toMatchObject({ state: 'cancelled', resumable: true });
  }
  writeFileSync(file, gzipSync(JSON.stringify(world.store())));
}

test.each(['bce83a69', 'b38d5c57', '31b51295', 'c20a31a3', '6bc0b530', '58629fc3'])(
  'the deletions that %s interrupted resume, and undoing everything restores the first tree',
  async (commit) => {
    const recordTo = process.env['ZOOSCOPE_RECORD_WRITES'];
    if (recordTo !== undefined) await record(recordTo);
    const sample = readFileSync(recordTo ?? new URL(`${commit}/writes.json.gz`, SAMPLES));
    const world = await UndoSimulation.start(JSON.parse(gunzipSync(sample).toString()) as StoredSimulation);
    const listJobPaths = (): string[] => [...world.tree.keys()].filter((path) => path.includes('Job'));
    expect(listJobPaths()).toHaveLength(6);
    // The sample's connection was opened on an empty tree, so its records have no evidence of their ensemble.
    const confirmTarget = true;
    for (const job of await world.call('jobs.list', {})) {
      await world.call('jobs.control', { jobId: job.jobId, action: 'resume', confirmTarget });
      expect(await world.awaitJob(job)).toMatchObject({ state: 'done' });
    }
    expect(listJobPaths()).toEqual(['/t/deleteMatchesJob']);

    for (const { operationId } of await listOperations(world)) {
      const request = { connectionId: world.connectionId, operationId, indexes: null, conflicts: 'leave' } as const;
      expect(await world.awaitJob(await world.call('history.undo', { ...request, confirmTarget }))).toMatchObject({
        state: 'done',
      });
    }
    expect(describeTree(world)).toEqual(describeTree(await startWithSubtrees(SUBTREES)));
  },
);

test('a copy of selected settings that 1.0.0-rc.9 interrupted resumes, also if it removes a setting', async () => {
  const sample = readFileSync(new URL('e151d95e/settings-copy.json.gz', SAMPLES));
  const world = await UndoSimulation.start(JSON.parse(gunzipSync(sample).toString()) as StoredSimulation);
  const [job] = await world.call('jobs.list', {});

  await world.call('jobs.control', { jobId: job!.jobId, action: 'resume', confirmTarget: true });

  expect(await world.awaitJob(job!)).toMatchObject({ state: 'done', failure: null });
  expect(world.tree.get('/t/b')?.data).toBe('x=1\ny=2\n');
});
