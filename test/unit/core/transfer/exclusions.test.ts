/** Tests that an excluded subtree is never read, written or deleted. */

import { expect, test } from 'vitest';
import type { JobSpec, SubtreeRef } from '#core/transfer/api.ts';
import { createExclusionMatcher, isValidExcludePattern } from '#core/transfer/exclusions.ts';
import {
  createExportFileSubtreeRef,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  listJobOutcomesForPath,
  MemoryAppendLog,
  MemoryExportFile,
  runTransferJob,
  startTransferJob,
} from './engine-helpers.ts';

function setUp(...paths: string[]) {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of paths) ensemble.put(path, path);
  const live = (path: string) => createLiveEnsembleSubtreeRef(ensemble.source(), path);
  const mirror = (from: SubtreeRef, path: string): JobSpec => ({
    kind: 'write',
    from,
    to: live(path),
    policy: 'overwrite',
    removeExtra: true,
    only: null,
  });
  const list = (root: string) => [...ensemble.nodes.keys()].filter((path) => path.startsWith(root)).sort();
  async function exportFile(path: string, exclude?: string[]) {
    const to = new MemoryExportFile();
    await runTransferJob({ kind: 'export', from: live(path), to }, { exclude });
    return to;
  }
  return { ensemble, live, mirror, list, exportFile };
}

test.each([
  ['locks', ['locks', 'a/locks', 'a/locks/x'], ['', 'locks2', 'a/mylocks']],
  ['/locks/', ['locks', 'locks/x'], ['a/locks']],
  ['*.tmp', ['a.tmp', 'b/a.tmp/x'], ['a.tmpx']],
  ['/locks/*', ['locks/x', 'locks/x/y'], ['locks']],
  ['/locks/**', ['locks/x', 'locks/x/y'], ['locks']],
  ['/a/**/{x,y}', ['a/x', 'a/b/c/y'], ['a/b', 'x']],
  ['*', ['a'], ['']],
])('the pattern %s excludes its matches and their descendants', (pattern, excluded, included) => {
  expect([...excluded, ...included].filter(createExclusionMatcher([pattern]))).toEqual(excluded);
});

test('a pattern that is empty, the root or a reversed range is invalid', () => {
  expect(['', '/', '[z-a]'].filter(isValidExcludePattern)).toEqual([]);
});

test.each(['live', 'file'])(
  'a mirror of a %s source leaves excluded znodes and their ancestors alone',
  async (kind) => {
    const source = ['/s', '/s/a', '/s/new.tmp', '/s/new.tmp/x', '/s/both.tmp'];
    const kept = ['/t', '/t/both.tmp', '/t/both.tmp/x', '/t/old', '/t/old/deep', '/t/old/deep/x.tmp'];
    const { ensemble, live, mirror, list, exportFile } = setUp(...source, ...kept, '/t/old/gone', '/t/old/z');
    const from = kind === 'live' ? live('/s') : createExportFileSubtreeRef(await exportFile('/s'));
    const touched: string[] = [];
    ensemble.after = (_operation, path) => void touched.push(path);
    const { end, items } = await runTransferJob(mirror(from, '/t'), { exclude: ['*.tmp'] });
    expect(list('/t')).toEqual([...kept, '/t/a'].sort());
    expect(touched.filter((path) => path.includes('.tmp'))).toEqual([]);
    expect(listJobOutcomesForPath(items, 'old')).toEqual(['leave hasChildren']);
    expect(end.progress.leftOut).toEqual({ excluded: 3, hasChildren: 2 });
    expect(end.progress.counts.leave).toBe(5);
  },
);

test('an export remembers its exclusions, so they are neither extra nor different later', async () => {
  const { ensemble, live, mirror, list, exportFile } = setUp('/s', '/s/a', '/s/a/keys', '/s/a/keys/k', '/s/a/b');
  const file = await exportFile('/s', ['/a/keys']);
  const before = list('/s');
  const compared = await runTransferJob({ kind: 'compare', a: live('/s'), b: createExportFileSubtreeRef(file) });
  expect(compared.end.progress.counts).toMatchObject({ same: 3, create: 0, remove: 0, leave: 1 });
  for (const below of ['', 'a']) {
    ensemble.put('/s/a/extra');
    const { end } = await runTransferJob(mirror(createExportFileSubtreeRef(file, below), below ? '/s/a' : '/s'));
    expect(end.failure).toBeNull();
    expect(list('/s')).toEqual(before);
  }
});

test('the progress has no total once the deletions exceed the size of the source', async () => {
  const { ensemble, live, mirror } = setUp('/s', '/t', ...Array.from({ length: 2_000 }, (_, index) => `/t/n${index}`));
  const { job } = startTransferJob(mirror(live('/s'), '/t'));
  const totals = new Set<number | null>();
  ensemble.after = () => void (job.progress.nodes > 1 && totals.add(job.progress.nodesTotal));
  await job.run();
  expect([...totals]).toEqual([null]);
});

test('an interrupted job resumes only with its exclusions', async () => {
  const extras = Array.from({ length: 1_500 }, (_, index) => `/t/old/n${index}`);
  const { ensemble, live, mirror, list } = setUp('/s', '/t', '/t/old', '/t/old/a.tmp', ...extras, '/t/z.tmp');
  const spec = mirror(live('/s'), '/t');
  const log = new MemoryAppendLog();
  await runTransferJob(spec, { exclude: ['*.tmp'] }, { log });
  const firstCheckpoint = log.lines.findIndex((line) => line.includes('hasExcluded'));
  expect(firstCheckpoint).toBeGreaterThan(0);
  const resume = (exclude?: string[]) =>
    runTransferJob(spec, { exclude }, { log: new MemoryAppendLog(log.lines.slice(0, firstCheckpoint + 1)) });
  ensemble.put('/t/old/n999');
  expect((await resume()).end.failure?.code).toBe('LogMismatch');
  expect(listJobOutcomesForPath((await resume(['*.tmp'])).items, 'old')).toEqual(['leave hasChildren']);
  expect(list('/t')).toEqual(['/t', '/t/old', '/t/old/a.tmp', '/t/z.tmp']);
});
