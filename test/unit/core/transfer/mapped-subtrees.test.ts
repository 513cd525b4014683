/** Tests the copy and move of subtrees that have different parents or get new names. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseStoredJob } from '#app/jobs/service/job-record.ts';
import { jobToConsoleCommand } from '#app/shared/view/components/base/job-command.ts';
import { concatenateSubtrees, toSourcePath, toTargetPaths } from '#core/transfer/mapped-subtrees.ts';
import {
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  runTransferJob,
} from './engine-helpers.ts';

/** The order of the targets differs from that of the sources. */
const MAPPINGS = [
  { from: 'p/z', to: 'z' },
  { from: 'q/a', to: 'a' },
];

function setUp(mappings = MAPPINGS, to = '/t/dst') {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['', '/p', '/p/z', '/p/z/deep', '/p/stay', '/q', '/q/a', '/dst']) ensemble.put(`/t${path}`, path);
  const at = (path: string) => createLiveEnsembleSubtreeRef(ensemble.source(), path);
  const common = { from: at('/t'), to: at(to), mappings, policy: 'overwrite' } as const;
  return {
    ensemble,
    move: { kind: 'move', ...common } as const,
    copy: { kind: 'write', ...common, removeExtra: true, only: null } as const,
    list: () => [...ensemble.dump('/t').keys()].sort().join(' ').trim(),
  };
}

test('a move takes each subtree to its target, and leaves their parents', async () => {
  const { move, list } = setUp();
  const { end } = await runTransferJob(move);
  expect(end).toMatchObject({ state: 'done', progress: { counts: { create: 3, remove: 3, leave: 0 } } });
  expect(list()).toBe('dst dst/a dst/z dst/z/deep p p/stay q');
});

test('duplicates in different parents delete nothing outside their targets', async () => {
  const { copy, list } = setUp(
    MAPPINGS.map(({ from }) => ({ from, to: `${from}-copy` })),
    '/t',
  );
  expect((await runTransferJob(copy)).end.state).toBe('done');
  expect(list()).toBe('dst p p/stay p/z p/z-copy p/z-copy/deep p/z/deep q q/a q/a-copy');
});

test('a source in the target of another subtree is refused', async () => {
  const { ensemble, move, list } = setUp([MAPPINGS[0]!, { from: 'dst/z/deep', to: 'deep' }]);
  for (const path of ['/t/dst/z', '/t/dst/z/deep']) ensemble.put(path, 'only here');
  const before = list();
  expect([(await runTransferJob(move)).end.failure?.code, list()]).toEqual(['IntoItself', before]);
});

test('a znode that changes just before its deletion stays', async () => {
  const { ensemble, move, list } = setUp();
  const save = (images: readonly { path: string }[]): Promise<void> => {
    if (images.some(({ path }) => path === '/t/q/a')) ensemble.put('/t/q/a', 'newer');
    return Promise.resolve();
  };
  await runTransferJob(move, {}, { before: { save } });
  expect(list()).toBe('dst dst/a dst/z dst/z/deep p p/stay q q/a');
});

test('the concatenated subtrees resume after any path', async () => {
  async function* read(after: string | null) {
    yield await Promise.resolve(['', 'x'].filter((path) => after === null || path > after).map((path) => ({ path })));
  }
  const subtrees = ['b', 'a-1', 'a'].map((path) => ({ path, read }));
  const all = ['a', 'a/x', 'a-1', 'a-1/x', 'b', 'b/x'];
  for (const [at, after] of [null, ...all].entries()) {
    const paths: string[] = [];
    for await (const batch of concatenateSubtrees(subtrees, after)) paths.push(...batch.map(({ path }) => path));
    expect(paths).toEqual(all.slice(at));
  }
});

test('paths convert between the source and the target', () => {
  expect(toSourcePath(MAPPINGS, 'z/deep')).toBe('p/z/deep');
  expect([...toTargetPaths(MAPPINGS, new Set(['p', 'p/z/deep', 'p/zz', 'q/a']))]).toEqual(['z/deep', 'a']);
});

test('its record of version 1 opens, and the console cannot mistake it for a move of the common parent', () => {
  const job = parseStoredJob(
    readFileSync(new URL('../../../vectors/stored/7a8eb77f/job.json', import.meta.url), 'utf8'),
  )!;
  expect(job.work).toMatchObject({ kind: 'move', mappings: MAPPINGS });
  expect(jobToConsoleCommand(job.work)).toBeNull();
});
