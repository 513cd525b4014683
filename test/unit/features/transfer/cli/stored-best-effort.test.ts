/** Tests that the stored best-effort archives and their undo records still open. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { ConflictPolicy } from '#core/transfer/api.ts';
import { listArchivedJobs } from '#features/transfer/cli/undo-records.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import {
  createExportFileSubtreeRef,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  runTransferJob,
} from '../../../core/transfer/engine-helpers.ts';

const SAMPLE = join(import.meta.dirname, '../../../../vectors/stored/0e245d9c');

function restore(ensemble: FakeTransferEnsemble, name: string, part: string, policy: ConflictPolicy) {
  const input = createFileExportInput(join(SAMPLE, `trash/${name}.best-effort.jsonl.gz`));
  const from = createExportFileSubtreeRef(input, part);
  const to = createLiveEnsembleSubtreeRef(ensemble.source(), '/t');
  return runTransferJob({ kind: 'write', from, to, only: null, policy, removeExtra: false, isUndo: true });
}

test('the undo records of 0e245d9c keep their optional fields', async () => {
  expect((await listArchivedJobs(SAMPLE)).map(({ record }) => record)).toMatchObject([
    { kind: 'undo', undoes: { id: 'ed6c4e4a', step: 0 } },
    { kind: 'undo', state: 'undone', undoes: { id: '893c715e', step: 0 } },
    { kind: 'delete', redoneBy: { 0: 'e38c560f' }, wasPartlyUndone: true },
    { kind: 'move', isPartial: true, modifiedMs: 1799035790688.6309, steps: [{ side: 'FROM' }] },
  ]);
});

test('the partial archive of a move restores the 16 children that it holds', async () => {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  await restore(ensemble, '2027-01-04T040942Z-b31765', 'source', 'skip');
  expect([ensemble.node('/t').children.size, ensemble.node('/t/n0').data?.length]).toEqual([16, 1_000_000]);
});

test('the archive of a filtered deletion restores its matches, and overwrites no ancestor', async () => {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/t', '/t/p']) ensemble.put(path, 'later');
  const { end } = await restore(ensemble, '2027-01-04T040952Z-1f46e0', '', 'overwrite');
  expect(end.progress.counts).toMatchObject({ create: 2, change: 0 });
  expect([...ensemble.dump('/t').keys()]).toEqual(['', 'p', 'p/n1', 'p/n2']);
});
