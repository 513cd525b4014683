/** Tests that a job which skips the identical znodes of its plan has the same effect and result as a full pass. */
// @module-tag slow

import { Readable } from 'node:stream';
import { describe, expect, test, vi } from 'vitest';
import { randomIntBelow } from '#core/base/random.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { Perms } from '#core/model/acl.ts';
import type { ConflictPolicy, JobOptions, JobSpec } from '#core/transfer/api.ts';
import { DifferenceRecorder, MAX_PLANNED_DIFFERENCES } from '#core/transfer/write/planned-differences.ts';
import { FakeScheduler } from '#test/support/fake-scheduler.ts';
import { listKafkaTopicPaths } from '#test/support/kafka-topics.ts';
import {
  AS_COMMAND,
  createStep,
  addRandomTree,
  createExportFileSubtreeRef,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  MemoryAppendLog,
  MemoryExportFile,
  runTransferJob,
  startTransferJob,
  type FinishedJobRun,
} from './engine-helpers.ts';

const IDS = [{ scheme: 'digest', id: 'operator:hash' }];
const STATE = '/a/topic-0025/partitions/2/state';

type WriteSpec = Extract<JobSpec, { kind: 'write' }>;

function createSides(fill: (ensemble: FakeTransferEnsemble) => void) {
  const [from, to] = [1, 2].map((seed) => new FakeTransferEnsemble(createSeededRandom(seed))) as [
    FakeTransferEnsemble,
    FakeTransferEnsemble,
  ];
  [from, to].forEach(fill);
  const spec: WriteSpec = {
    kind: 'write',
    from: createLiveEnsembleSubtreeRef(from.source({ ids: IDS }), '/a'),
    to: createLiveEnsembleSubtreeRef(to.source({ ids: IDS }), '/a'),
    policy: 'overwrite',
    removeExtra: false,
    only: null,
  };
  return { from, to, spec };
}

function createTopics(topics = 50) {
  const sides = createSides((each) => listKafkaTopicPaths('/a', topics, 4).forEach((path) => each.put(path, path)));
  sides.to.set(STATE, null);
  return sides;
}

async function toImport(spec: WriteSpec): Promise<WriteSpec> {
  const file = new MemoryExportFile();
  if (spec.from.kind === 'live') await runTransferJob({ kind: 'export', from: spec.from, to: file });
  return { ...spec, from: createExportFileSubtreeRef(file) };
}

/** The plan passes its warnings on just before the verdict. */
function runPlanned(spec: WriteSpec, options: Partial<JobOptions> = {}, afterPlan = (): void => undefined) {
  let hasPlanned = false;
  const onWarnings = (): void => {
    if (!hasPlanned) afterPlan();
    hasPlanned = true;
  };
  return runTransferJob(spec, { ...AS_COMMAND, ...options }, { onWarnings });
}

/** Returns the job's requests as a multiple of those of its dry run. */
async function measureRequests(spec: WriteSpec) {
  const dryRun = await runPlanned(spec, { dryRun: true });
  return (await runPlanned(spec)).end.progress.requests / dryRun.end.progress.requests;
}

function summarize({ end, items, images }: FinishedJobRun) {
  const { counts, leftOut, nodes, bytes } = end.progress;
  const { state, warnings, counters, targetNodes, changed } = end;
  // A transaction reports its writes after the skipped znodes.
  const sorted = items.toSorted((a, b) => a.path.localeCompare(b.path));
  const saved = images.map(({ path, action }) => `${action} ${path}`).sort();
  return { state, counts, leftOut, nodes, bytes, warnings, counters, targetNodes, changed, items: sorted, saved };
}

describe('over a tree with one difference', () => {
  test.each([
    { verb: 'import', removeExtra: false },
    { verb: 'import', removeExtra: true },
    { verb: 'copy', removeExtra: false },
    { verb: 'copy', removeExtra: true },
  ])('a job sends hardly more requests than its dry run: %j', async ({ verb, removeExtra }) => {
    const { from, to, spec } = createTopics();
    const job = { ...(verb === 'copy' ? spec : await toImport(spec)), removeExtra };
    expect(await measureRequests(job)).toBeLessThanOrEqual(1.05);
    expect(to.dump('/a')).toEqual(from.dump('/a'));
  });

  test('znodes with hidden digests are not read again either, and keep their warning', async () => {
    const acl = [
      { perms: Perms.ALL, id: { scheme: 'digest', id: 'kafka:hash' } },
      { perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } },
    ];
    const { from, to, spec } = createTopics();
    const hidden = [...to.nodes.keys()].filter((path) => path.endsWith('/state') && path !== STATE);
    for (const path of hidden) [from, to].forEach((each) => each.setAcl(path, acl));
    expect(await measureRequests(spec)).toBeLessThanOrEqual(1.05);
    expect((await runPlanned(spec)).end.warnings).toEqual([
      { kind: 'aclNotCompared', count: hidden.length, paths: hidden.slice(0, 3) },
    ]);
  });

  test('the lookup of the target does a fixed amount of work for each znode', async () => {
    const spec = await toImport(createTopics(300).spec);
    const hasRoom = vi.spyOn(Object.getPrototypeOf(FakeScheduler.prototype) as FakeScheduler, 'hasRoom', 'get');
    const { end } = await runTransferJob(spec, { dryRun: true });
    const checks = hasRoom.mock.calls.length;
    hasRoom.mockRestore();
    expect(checks / end.progress.nodes).toBeLessThan(5);
  });
});

test.each([1, 2, 3, 4, 6, 9])('the result is that of a full pass (seed %i)', async (seed) => {
  const run = async (isFullPass: boolean) => {
    const { from, to, spec } = createSides((each) => addRandomTree(each, createSeededRandom(seed), '/a', 300));
    const random = createSeededRandom(seed);
    for (let n = 0; n < 24; n++) {
      const side = n % 2 === 0 ? from : to;
      const paths = [...side.nodes].filter(([path, { owner }]) => path.startsWith('/a/') && owner === 0n);
      const [path, node] = paths[randomIntBelow(random, paths.length)]!;
      if (n % 3 === 0) side.set(path, encodeUtf8(`changed ${n}`));
      else if (n % 3 === 1 && node.children.size === 0) side.remove(path);
      else side.put(`${path}/new-000000000${n % 10}`, 'new');
    }
    const policy: ConflictPolicy = seed % 3 === 0 ? 'skip' : 'overwrite';
    const job = { ...(seed % 2 === 0 ? spec : await toImport(spec)), policy, removeExtra: seed % 4 < 2 };
    const result = await runPlanned(job, { exclude: ['b1*'], plansFirst: !isFullPass });
    return { requests: result.end.progress.requests, outcome: { ...summarize(result), tree: to.dump('/a') } };
  };
  const full = await run(true);
  const short = await run(false);
  expect(short.outcome).toEqual(full.outcome);
  // The planned job has also read everything once for its plan.
  expect(short.requests).toBeLessThan(2 * full.requests);
});

describe('after the plan', () => {
  test('both sides of a difference are read again', async () => {
    const { from, to, spec } = createTopics();
    const change = (): void => (from.set(STATE, encodeUtf8('newer')), to.set(STATE, encodeUtf8('theirs')));
    const { images } = await runPlanned(spec, {}, change);
    expect(to.node(STATE).data).toEqual(encodeUtf8('newer'));
    expect(images).toMatchObject([{ path: STATE, data: encodeUtf8('theirs') }]);
  });

  test('a question makes the job compare everything again', async () => {
    const { from, to, spec } = createTopics();
    to.setAcl(STATE, [{ perms: Perms.ALL - Perms.DELETE, id: { scheme: 'world', id: 'anyone' } }]);
    const askAboutHazards = async () => (to.set('/a/topic-0001', null), 'accept' as const);
    await runTransferJob(spec, { ...AS_COMMAND, accepts: [] }, { askAboutHazards });
    expect(to.dump('/a')).toEqual(from.dump('/a'));
  });

  test.each(['/a', '/a/topic-0025'])('the deletion of %s makes the job compare the rest again', async (root) => {
    const { from, to, spec } = createTopics();
    const deleted = [...to.nodes.keys()].filter((path) => path.startsWith(root)).reverse();
    const { end } = await runPlanned(spec, {}, () => deleted.forEach((path) => to.remove(path)));
    expect(to.dump('/a')).toEqual(from.dump('/a'));
    expect(end.progress.counts).toMatchObject({ create: deleted.length, same: from.dump('/a').size - deleted.length });
  });

  test.each([
    { count: MAX_PLANNED_DIFFERENCES, isUsed: true },
    { count: MAX_PLANNED_DIFFERENCES + 1, isUsed: false },
  ])('the list of differences is limited: %j', async ({ count, isUsed }) => {
    const paths = ['', ...Array.from({ length: count - 1 }, (_, n) => `new-${n}`).sort(), 'same'];
    const recorder = new DifferenceRecorder('/a');
    for await (const pairs of recorder.observe(Readable.from([paths.map((path) => ({ path, a: null, b: null }))])))
      for (const { path } of pairs) recorder.read(createStep(path, path === 'same' ? 'same' : 'create'));
    expect(recorder.finish() !== null).toBe(isUsed);
  });

  test('a job that keeps counters advances those of identical znodes too', async () => {
    const { from, spec } = createTopics();
    from.put('/a/topic-0001/gone');
    from.remove('/a/topic-0001/gone');
    const { end } = await runPlanned({ ...spec, keepCounters: true });
    expect(end.counters).toMatchObject({ advanced: 1, behind: { count: 0 } });
  });
});

test('a job that is resumed from a checkpoint counts every znode once', async () => {
  const { from, to, spec } = createTopics(300);
  const changed = [...to.nodes.keys()].filter((path) => /[01]\/state$/.test(path));
  for (const path of changed) to.set(path, null);
  const log = new MemoryAppendLog();
  const { job } = startTransferJob(spec, { ...AS_COMMAND, nodesPerSecondMax: 1e9 }, { log });
  to.after = (operation, path) => void (operation === 'setData' && path.includes('topic-0150') && job.cancel());
  expect(await job.run()).toMatchObject({ state: 'cancelled' });
  expect(log.lines.some((line) => line.startsWith('{"checkpoint"'))).toBe(true);
  to.after = () => undefined;
  const { end } = await runTransferJob(spec, { ...AS_COMMAND }, { log });
  const { same, change } = end.progress.counts;
  expect([same + change, end.progress.nodes]).toEqual([from.dump('/a').size, from.dump('/a').size]);
  expect(to.dump('/a')).toEqual(from.dump('/a'));
});
