/** Runs random histories of jobs and undos through the window's services. Every other one moves between two connections. */
// @module-tag slow

import { expect, test } from 'vitest';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import type { TransferJob, TransferJobSpec } from '#app/jobs/contract/jobs.ts';
import { pickValueForRegularOrSoakRun } from '../support/soak.ts';
import { createProfileDraft } from '../unit/app/shared/service/service-harness.ts';
import {
  EXPECTED_HISTORY_STEPS,
  listHistorySeeds,
  runHistory,
  type HistoryJob,
  type HistoryRoute,
  type WriteHook,
} from './undo/histories.ts';
import { runReverseOrder } from './undo/reverse-order.ts';
import { UndoSimulation } from './undo/world.ts';

const SEEDS = pickValueForRegularOrSoakRun({ regular: 60, soak: 1_000 });

async function startWindow(hasTwoConnections: boolean): Promise<HistoryRoute> {
  const world = await UndoSimulation.start();
  const profile = await world.call('profiles.save', createProfileDraft({ name: 'second', connectString: 'zk:2181' }));
  const second = (await world.call('connections.open', { profileId: profile.id })).connectionId;
  const getConnectionId = (path: string): string =>
    hasTwoConnections && path.startsWith('/t/b') ? second : world.connectionId;
  let lastJob: TransferJob | undefined;

  const listOperations = async (): Promise<HistoryOperation[]> =>
    (await world.call('history.list', { profileId: null, path: null, below: true, from: 0, count: 500 })).operations;

  function toWork({ verb, from, to, policy }: HistoryJob): Exclude<TransferJobSpec, { kind: 'compare' }> {
    const options = { ephemerals: false, acl: true };
    const source = { kind: 'live', connectionId: getConnectionId(from), path: from } as const;
    const target = { from: source, connectionId: getConnectionId(to), path: to, policy, ...options };
    if (verb === 'delete') return { ...source, ...options, kind: 'delete' };
    return verb === 'move' ? { kind: 'move', ...target } : { kind: 'write', ...target, removeExtra: false, only: null };
  }

  async function awaitJob(job: TransferJob, onWrite: WriteHook): Promise<TransferJob> {
    world.beforeWrite = async () => {
      const { stops, interference } = onWrite();
      await interference;
      if (stops) void world.callImmediately('jobs.control', { jobId: job.jobId, action: 'cancel' });
      return 'none' as const;
    };
    return world.awaitJob(job);
  }

  async function startJob(job: HistoryJob, resumes: boolean): Promise<TransferJob> {
    if (resumes && lastJob?.resumable === true) {
      await world.call('jobs.control', { jobId: lastJob.jobId, action: 'resume' });
      return lastJob;
    }
    const work = toWork(job);
    return world.call('jobs.write', {
      connectionId: work.connectionId,
      work,
      previewId: null,
      nodesPerSecondMax: null,
    });
  }

  return {
    other: world.other,
    settle: (request) => world.run(request, 'other'),
    async run(job, mode, onWrite) {
      world.beforeWrite = () => 'none';
      lastJob = await awaitJob(await startJob(job, mode === 'resume'), onWrite);
      return lastJob.state === 'done';
    },
    async undo(operationId, overwrites, onWrite) {
      world.beforeWrite = () => 'none';
      const operation = (await listOperations()).find((each) => each.operationId === operationId);
      const connectionId = operation?.profileId === profile.id ? second : world.connectionId;
      const conflicts = overwrites ? 'overwrite' : 'leave';
      const job = await world.call('history.undo', { connectionId, operationId, indexes: null, conflicts });
      const { state, counts } = await awaitJob(job, onWrite);
      return state === 'done' && counts.leave + counts.fail === 0;
    },
    edit: (command) => world.runConsole(command),
    list: async () =>
      (await listOperations()).map(({ operationId, path, state }) => ({
        id: operationId,
        path,
        isUndone: state === 'undone',
      })),
  };
}

test("no undo in the window's history loses a value", async () => {
  const seeds = listHistorySeeds(SEEDS);
  const seen = new Set<string>();
  const failures: string[] = [];
  for (const seed of seeds) {
    const route = await startWindow(seed % 2 === 0);
    await runHistory(route, '/t', seed, seen).catch(({ message }: Error) => failures.push(message));
  }
  expect(failures.join('\n\n')).toBe('');

  const expected = seeds.length < SEEDS ? [] : EXPECTED_HISTORY_STEPS;
  expect(expected.filter((step) => !seen.has(step))).toEqual([]);
});

test("undos and redos in the window's history always work in reverse order", async () => {
  const failures: string[] = [];
  for (const seed of listHistorySeeds(SEEDS / 2)) {
    const route = await startWindow(seed % 2 === 0);
    await runReverseOrder(route, '/t', seed).catch(({ message }: Error) => failures.push(message));
  }
  expect(failures.join('\n\n')).toBe('');
});
