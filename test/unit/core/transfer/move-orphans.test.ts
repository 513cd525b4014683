/** Tests that a move notices the copies whose source another client deletes, and takes no other znode for one. */

import { expect, test } from 'vitest';
import type { JobSpec, MoveStartStore, TransferJobDeps } from '#core/transfer/api.ts';
import {
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  listJobOutcomesForPath,
  MemoryAppendLog,
  runTransferJob,
  startTransferJob,
} from './engine-helpers.ts';

const SOURCE = ['/a', '/a/items', '/a/items/job-1', '/a/items/job-2', '/a/offset'];

function setUp(...targetPaths: string[]) {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of [...SOURCE, ...targetPaths]) ensemble.put(path, 'v');
  const at = (path: string) => createLiveEnsembleSubtreeRef(ensemble.source(), path);
  const spec = { kind: 'move', from: at('/a'), to: at('/b'), policy: 'overwrite' } as const;

  function atPhase(phase: string, act: () => void): Partial<TransferJobDeps> {
    let hasActed = false;
    return {
      onProgress(progress) {
        if (hasActed || progress.phase !== phase) return;
        hasActed = true;
        act();
      },
    };
  }
  const consume = (): void => ensemble.remove('/a/items/job-1');
  return { ensemble, spec, atPhase, consume, list: (path: string) => [...ensemble.dump(path).keys()] };
}

const naming = (paths: string) => ({ code: 'MoveIncomplete', reason: { params: { paths } } });

test.each<[string, Partial<Extract<JobSpec, { kind: 'move' }>>, string]>([
  ['a subtree', {}, '/b/items/job-1'],
  ['selected children', { children: ['items'] }, '/b/items/job-1'],
  ['a mapped subtree', { mappings: [{ from: 'items', to: 'queue' }] }, '/b/queue/job-1'],
])('a move of %s stops at the copy of a consumed job', async (_title, selection, copy) => {
  const { ensemble, spec, atPhase, consume, list } = setUp('/b', '/b/theirs');
  const deps = atPhase('verifying', () => {
    consume();
    ensemble.put('/a/offset', '1');
  });
  const { end } = await runTransferJob({ ...spec, ...selection }, {}, deps);
  expect(end.failure).toMatchObject(naming(copy));
  expect(list('/a')).toEqual(['', 'items', 'items/job-2', 'offset']);
});

test('a move of selected children stops if one of them is deleted', async () => {
  const { ensemble, spec, atPhase } = setUp('/b');
  const deps = atPhase('verifying', () => ensemble.remove('/a/offset'));
  const { end } = await runTransferJob({ ...spec, children: ['items', 'offset'] }, {}, deps);
  expect(end.failure).toMatchObject(naming('/b/offset'));
});

test('a resumed move stops again until the copy is deleted', async () => {
  const { ensemble, spec, atPhase, consume, list } = setUp();
  const log = new MemoryAppendLog();
  await runTransferJob(spec, {}, { log, ...atPhase('verifying', consume) });
  expect((await runTransferJob(spec, {}, { log })).end.failure).toMatchObject(naming('/b/items/job-1'));

  ensemble.remove('/b/items/job-1');
  expect([(await runTransferJob(spec, {}, { log })).end.state, list('/a')]).toEqual(['done', []]);
});

test.each([
  ['verifying', naming('/b/items/job-1')],
  ['removing', null],
])(
  'a new move takes a missing source for consumed only if the first had not begun to delete: %s',
  async (phase, failure) => {
    const { ensemble, spec, atPhase, consume } = setUp();
    let saved: Omit<MoveStartStore, 'save'> = { zxid: null, sourceZxid: null };
    const openStart = (): MoveStartStore => ({
      ...saved,
      save: (zxid, sourceZxid) => Promise.resolve(void (saved = { zxid, sourceZxid })),
    });
    const first = startTransferJob(spec, {}, { moveStart: openStart(), ...atPhase(phase, () => first.job.cancel()) });
    await first.job.run();
    consume();

    const churn = atPhase('verifying', () => {
      ensemble.put('/a/items/brief');
      ensemble.remove('/a/items/brief');
    });
    expect((await runTransferJob(spec, {}, { moveStart: openStart(), ...churn })).end).toMatchObject({ failure });
  },
);

test('a move that is resumed while verifying stops at the copy of a job that was consumed meanwhile', async () => {
  const { spec, atPhase, consume } = setUp();
  const log = new MemoryAppendLog();
  const first = startTransferJob(spec, {}, { log, ...atPhase('verifying', () => first.job.cancel()) });
  await first.job.run();
  consume();

  expect((await runTransferJob(spec, {}, { log })).end.failure).toMatchObject(naming('/b/items/job-1'));
});

test("a move that is resumed while deleting does not take its own deletions for another client's", async () => {
  const { ensemble, spec, list } = setUp();
  const log = new MemoryAppendLog();
  const first = startTransferJob(spec, {}, { log });
  ensemble.after = () => ensemble.nodes.has('/a/items/job-1') || first.job.cancel();
  expect((await first.job.run()).state).toBe('cancelled');
  ensemble.after = () => undefined;

  const { end } = await runTransferJob(spec, {}, { log });
  expect([end.state, end.progress.counts.fail, list('/a')]).toEqual(['done', 0, []]);
});

test('a job that is consumed after the verification is reported as failed', async () => {
  const { spec, atPhase, consume } = setUp();
  const { items } = await runTransferJob(spec, {}, atPhase('removing', consume));
  expect(listJobOutcomesForPath(items, 'items/job-1')).toContain('fail sourceDeleted');
});

test("a move keeps the target's earlier znodes, although the source has lost a child", async () => {
  const { ensemble, spec, atPhase, list } = setUp('/b', '/b/items', '/b/items/theirs');
  const deps = atPhase('verifying', () => {
    ensemble.put('/a/items/brief');
    ensemble.remove('/a/items/brief');
  });
  const { end } = await runTransferJob(spec, {}, deps);
  expect([end.progress.counts.fail, list('/a'), list('/b/items')]).toEqual([0, [], ['', 'job-1', 'job-2', 'theirs']]);
});

test('a znode that another client creates in the target neither stops a move nor costs a request', async () => {
  const run = async (isCreated: boolean) => {
    const { ensemble, spec, atPhase, consume } = setUp();
    consume();
    const deps = atPhase('verifying', () => void (isCreated && ensemble.put('/b/items/theirs')));
    const { state, progress } = (await runTransferJob(spec, {}, deps)).end;
    return [state, progress.counts.fail, progress.requests];
  };
  expect(await run(true)).toEqual(['done', 0, (await run(false))[2]]);
});

test('a move completes although the server has deleted the empty container of a lock', async () => {
  const { ensemble, spec, atPhase, list } = setUp();
  for (const path of ['/a/lock', '/a/lock/held']) ensemble.put(path, '');
  ensemble.remove('/a/lock/held');
  const { end } = await runTransferJob(
    spec,
    {},
    atPhase('verifying', () => ensemble.remove('/a/lock')),
  );
  expect([end.state, list('/a')]).toEqual(['done', []]);
});
