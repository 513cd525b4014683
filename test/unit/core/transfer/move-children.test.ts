/** Tests the move of selected children, and its stored form. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseStoredJob } from '#app/jobs/service/job-record.ts';
import { jobToConsoleCommand } from '#app/shared/view/components/base/job-command.ts';
import {
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  runTransferJob,
} from './engine-helpers.ts';

function setUp(from: string, children: string[], to: string) {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/src', '/src/a', '/src/a/deep', '/src/b', '/src/twin', '/dst', '/dst/twin'])
    ensemble.put(path, 'v');
  const at = (path: string) => createLiveEnsembleSubtreeRef(ensemble.source(), path);
  const spec = { kind: 'move', from: at(from), to: at(to), children, policy: 'stop' } as const;
  return { ensemble, spec, list: (path: string) => [...ensemble.dump(path).keys()].sort().join(' ').trim() };
}

test('the parent and an unselected child stay, although the target has equal znodes', async () => {
  const { spec, list } = setUp('/src', ['a', 'b'], '/dst');
  const { end } = await runTransferJob(spec);
  expect(end).toMatchObject({ state: 'done', progress: { counts: { create: 3, remove: 3, leave: 0 } } });
  expect([list('/src'), list('/dst')]).toEqual(['twin', 'a a/deep b twin']);
});

test.each([
  ['/src', ['a', 'b'], '/src/twin', undefined],
  ['/src', ['a', 'b'], '/', undefined],
  ['/', ['src'], '/dst', undefined],
  ['/src', ['a', 'b'], '/src/b', 'IntoItself'],
  ['/', ['src', 'zookeeper'], '/dst', 'SystemPath'],
  ['/src', ['a', 'b'], '/missing', 'MoveIncomplete'],
])('moving from %s the children %j to %s ends with the error %s', async (from, children, to, code) => {
  const { end } = await runTransferJob(setUp(from, children, to).spec);
  expect([end.failure?.code, end.progress.counts.remove > 0]).toEqual([code, code === undefined]);
});

test('a znode that changes just before its deletion stays', async () => {
  const { ensemble, spec, list } = setUp('/src', ['a', 'b'], '/dst');
  const save = (images: readonly { path: string }[]): Promise<void> => {
    if (images.some(({ path }) => path === '/src/b')) ensemble.put('/src/b', 'newer');
    return Promise.resolve();
  };
  await runTransferJob(spec, {}, { before: { save } });
  expect(list('/src')).toBe('b twin');
});

test('its record of version 1 opens, and the console cannot mistake it for a move of the parent', () => {
  const job = parseStoredJob(
    readFileSync(new URL('../../../vectors/stored/0baff444/job.json', import.meta.url), 'utf8'),
  )!;
  expect(job).toMatchObject({ work: { kind: 'move', children: ['a', 'b'] }, counters: { usage: 'sequential' } });
  expect(jobToConsoleCommand(job.work)).toBeNull();
});
