/** Tests that the cost of undoing a delete grows linearly with the depth and the width of the deleted subtree. */

import { expect, test } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import { UndoJournal } from '#app/history/service/journal.ts';
import { createUndoJob } from '#app/history/service/undo-job.ts';
import { planUndo } from '#app/history/service/undo-plan.ts';
import type { LogFolder } from '#app/shared/service/ports.ts';
import {
  FakeTransferEnsemble,
  createLiveEnsembleSubtreeRef,
  runTransferJob,
  createSeededRandom,
} from '#test/unit/core/transfer/engine-helpers.ts';
import { createFakeClock } from '../../shared/service/fake-clock.ts';
import { createInMemoryLogFolder } from '../../shared/service/memory-logs.ts';
import type { JobHandle } from '#core/transfer/api.ts';

const deepPaths = (depth: number): string[] => Array.from({ length: depth }, (_, level) => '/a'.repeat(level + 1));
const widePaths = (width: number): string[] => [
  '/a',
  ...Array.from({ length: width - 1 }, (_, index) => `/a/${index}`),
];

/**
 * Deletes the given znodes with a job that records its changes in the undo journal. Returns the journal, and a function
 * that undoes the deletion and measures the cost of the undo.
 */
async function deleteRecorded(paths: readonly string[], bytesMax = Infinity) {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of paths) ensemble.put(path, 'value');
  const logs = createInMemoryLogFolder();
  const work = { linesRead: 0 };
  const folder: LogFolder = {
    ...logs,
    log: (name) => ({
      ...logs.log(name),
      async *read() {
        for await (const line of logs.log(name).read()) {
          work.linesRead++;
          yield line;
        }
      },
    }),
  };
  const journal = new UndoJournal({
    folder,
    bytesMax,
    clock: createFakeClock(),
    random: createSeededRandom(2),
    logger: silentLogger,
    onChanged: () => undefined,
    onForgotten: () => undefined,
  });
  const operation = await journal.beginOperation({ ensemble: 'e', profileId: 'p', kind: 'delete', path: '/a' });
  await runTransferJob(
    { kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/a') },
    {},
    { before: operation },
  );
  await operation.end();
  const undo = async (operationId: string, isCancelled = false) => {
    work.linesRead = 0;
    logs.appends = 0;
    const own = await journal.beginOperation({ ensemble: 'e', profileId: 'p', kind: 'undo', path: '/a' });
    const job: JobHandle = createUndoJob(
      {
        journal,
        operationId,
        path: '/a',
        indexes: null,
        conflicts: 'leave',
        allowsPartial: false,
        own,
        source: ensemble.source(),
      },
      {
        clock: nodeJsClock,
        tools,
        onItems: () => (isCancelled ? job.cancel() : undefined),
        onProgress: () => undefined,
      },
    );
    const { progress } = await job.run();
    return { ...progress, ...work, diskWrites: logs.appends, operationId: own.operationId };
  };
  return { ensemble, journal, operationId: operation.operationId, undo, work };
}

test.each([
  ['deep', deepPaths(200)],
  ['wide', widePaths(1_000)],
])('undoing a %s delete reads each entry once and sends one request for it', async (_shape, paths) => {
  const { operationId, undo } = await deleteRecorded(paths);
  const { counts, linesRead, requests } = await undo(operationId);
  expect(counts.create).toBe(paths.length);
  expect(linesRead).toBe(paths.length);
  // The undo sends one request per znode, plus one initial sync.
  expect(requests).toBe(paths.length + 1);
});

test('a large undo recreates znodes in multis, and can itself be undone', { tags: 'slow' }, async () => {
  const { operationId, undo } = await deleteRecorded(widePaths(3_000));
  const first = await undo(operationId);
  expect(first.counts.create).toBe(3_000);
  expect(first.requests).toBeLessThan(1_500);
  expect((await undo(first.operationId)).counts.remove).toBe(3_000);
});

test('a large undo reads and removes znodes in batches, and saves their values', { tags: 'slow' }, async () => {
  const { ensemble, operationId, undo } = await deleteRecorded(widePaths(2_000));
  const recreation = await undo(operationId);
  const before = ensemble.dump('/a');
  ensemble.requests.clear();

  const removal = await undo(recreation.operationId);
  expect(removal.counts.remove).toBe(2_000);
  expect(ensemble.requests.get('getData') ?? 0).toBeLessThan(1_000);
  expect(ensemble.requests.get('delete')).toBeLessThan(1_000);

  await undo(removal.operationId);
  expect(ensemble.dump('/a')).toEqual(before);
});

test(
  'a znode that changes between its read and a batched delete stays, and the others are removed',
  { tags: 'slow' },
  async () => {
    const { ensemble, operationId, undo } = await deleteRecorded(widePaths(1_500));
    const recreation = await undo(operationId);
    let changedPath = '';
    ensemble.fault = (operation, path) => {
      if (operation === 'multi' && changedPath === '') ensemble.set((changedPath = path), Uint8Array.of(1));
      return null;
    };

    expect((await undo(recreation.operationId)).counts).toMatchObject({ remove: 1_498, leave: 2, fail: 0 });
    expect(ensemble.node(changedPath).data).toEqual(Uint8Array.of(1));
  },
);

test('a conflict inside a multi skips only the conflicting znode', { tags: 'slow' }, async () => {
  const { ensemble, operationId, undo } = await deleteRecorded(widePaths(2_000));
  ensemble.put('/a', 'value');
  ensemble.put('/a/900', 'written by another client');
  expect((await undo(operationId)).counts).toMatchObject({ create: 1_998, same: 1, leave: 1, change: 0, fail: 0 });
});

test('a cancelled undo does not evict its original from a full journal', async () => {
  const { operationId, undo } = await deleteRecorded(widePaths(600), 1_000);
  const { create } = (await undo(operationId, true)).counts;
  expect(create).toBeLessThan(600);
  expect((await undo(operationId)).counts).toMatchObject({ same: create, create: 600 - create });
});

test.each([
  ['a killed undo', true, 1],
  ['another client', false, 0],
])('an undo records the znode that %s has recreated as its own: %s', async (_name, isKilled, recorded) => {
  const { ensemble, journal, operationId, undo } = await deleteRecorded(['/a']);
  const killed = { ensemble: 'e', profileId: 'p', kind: 'undo', path: '/a', undoes: operationId } as const;
  if (isKilled) await (await journal.beginOperation(killed)).open();
  ensemble.put('/a', 'value');

  const own = (await undo(operationId)).operationId;
  expect((await journal.find(own))?.nodes ?? 0).toBe(recorded);
});

test('concurrent writes of an undo share the disk writes of their before-images', async () => {
  const { operationId, undo } = await deleteRecorded(widePaths(400));
  const { counts, diskWrites } = await undo((await undo(operationId)).operationId);
  expect(counts.remove).toBe(400);
  expect(diskWrites).toBeLessThan(200);
});

test('an operation that exceeds the memory limit is loaded in batches, parents first', async () => {
  const paths = deepPaths(50);
  const { journal, operationId, work } = await deleteRecorded(paths);
  const plan = await planUndo(journal, operationId, null, { maxBytes: 8_000 });
  work.linesRead = 0;
  expect((await plan.load(() => true)).map(({ image }) => image.path)).toEqual(paths);
  // Each pass also loads the next levels that fit.
  expect(work.linesRead / paths.length).toBeGreaterThan(1);
  expect(work.linesRead / paths.length).toBeLessThan(7);
});

test('a wide level that exceeds the memory limit costs one more pass, and its parent none', async () => {
  const paths = widePaths(300);
  const { journal, operationId, work } = await deleteRecorded(paths);
  const plan = await planUndo(journal, operationId, null, { maxBytes: 8_000 });
  work.linesRead = 0;

  const loaded = (await plan.load(() => true)).map(({ image }) => image.path);
  expect([loaded[0], loaded.toSorted(), work.linesRead]).toEqual(['/a', paths.toSorted(), paths.length]);
});
