/** Tests undo with a znode or a journal entry that cannot be read. */

import { expect, test } from 'vitest';
import { UndoJournal } from '#app/history/service/journal.ts';
import { createPlaceholderBeforeImage, UNKNOWN_STAT } from '#app/history/service/read-before-image.ts';
import { identifyCurrentZnode } from '#app/history/service/restored-znodes.ts';
import { createUndoJob } from '#app/history/service/undo-job.ts';
import type { UndoDetailsListener } from '#app/history/service/undo-run.ts';
import { silentLogger } from '#core/base/logger.ts';
import type { JobNodeResult } from '#core/transfer/api.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import {
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  runTransferJob,
} from '#test/unit/core/transfer/engine-helpers.ts';
import { createFakeClock } from '../../shared/service/fake-clock.ts';
import { createInMemoryLogFolder } from '../../shared/service/memory-logs.ts';

test.each([
  [0n, 'other'],
  [7n, 'same'],
])('an unreadable znode is the recorded one only if its czxid is known: %s', async (czxid, identity) => {
  const image = createPlaceholderBeforeImage('/a', 'delete', { ...UNKNOWN_STAT, czxid });
  expect(await identifyCurrentZnode(image, image, () => Promise.resolve([]))).toMatchObject({ identity });
});

test(
  'the undo of a move keeps the copy if the original is damaged after planning, and ends its operation',
  { tags: 'slow' },
  async () => {
    const keeper = new FakeTransferEnsemble(createSeededRandom(3));
    const folder = createInMemoryLogFolder();
    const journal = new UndoJournal({
      folder,
      clock: createFakeClock(),
      random: createSeededRandom(4),
      logger: silentLogger,
      onChanged: () => undefined,
      onForgotten: () => undefined,
    });
    const origin = { ensemble: 'e', profileId: 'p', path: '/' };
    const source = keeper.source();
    // These values exceed what a plan keeps in memory, so the job reads the file again.
    keeper.put('/a', '/a');
    for (const name of ['x', ...'abcdefghijklmnopqrst']) keeper.put(`/a/${name}`, 'v'.repeat(900_000));
    const move = await journal.beginOperation({ ...origin, kind: 'transfer', job: 'move' });
    const from = createLiveEnsembleSubtreeRef(source, '/a');
    const to = createLiveEnsembleSubtreeRef(source, '/b');
    await runTransferJob({ kind: 'move', from, to, policy: 'stop' }, {}, { before: move });
    await move.end();
    const { operationId } = move;
    const observer: UndoDetailsListener = {
      onPlan() {
        const lines = folder.files.get(`${operationId}.log`) as string[];
        lines[lines.findIndex((line) => line.includes('"/a/x"'))] = 'damaged';
      },
    };
    const own = await journal.beginOperation({ ...origin, kind: 'undo' });
    const items: JobNodeResult[] = [];
    const { failure } = await createUndoJob(
      { journal, operationId, path: '/', indexes: null, conflicts: 'leave', allowsPartial: false, own, source },
      { clock: nodeJsClock, tools, observer, onItems: (batch) => items.push(...batch), onProgress: () => undefined },
    ).run();
    expect([failure?.code, items.filter(({ action }) => action === 'remove')]).toEqual(['HistoryDamaged', []]);
    expect(keeper.nodes.has('/b/x')).toBe(true);
    expect((await journal.operations()).filter(({ state }) => state === 'kept')).toEqual([]);
  },
);
