/** Tests how copies and comparisons treat sequence counters, on an in-memory ensemble. */

import { expect, test } from 'vitest';
import { randomIntBelow } from '#core/base/random.ts';
import { OPEN_ACL, type Acl } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import type { JobSpec } from '#core/transfer/api.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import { findDefaultCounterBlockedByAcl } from '#core/transfer/write/acl-rules.ts';
import {
  createExportFileSubtreeRef,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  MemoryAppendLog,
  MemoryExportFile,
  runTransferJob,
  startTransferJob,
} from './engine-helpers.ts';

const READ_ONLY: Acl[] = [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }];

const readCounter = (ensemble: FakeTransferEnsemble, path: string): number =>
  getSequenceCounter(ensemble.tryReadStat(path));

/** Has the same effect on a parent as creating and deleting `steps` children. */
function raiseCounter(ensemble: FakeTransferEnsemble, path: string, steps: number): void {
  ensemble.node(path).cversion += 2 * steps;
}

/** Creates /src with an empty parent at counter 1,200, and a parent with one child at counter 8. */
function createSource(seed = 1): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(seed));
  for (const path of ['', '/empty', '/queue', '/queue/n-0000000007']) ensemble.put(`/src${path}`);
  raiseCounter(ensemble, '/src/empty', 1_200);
  raiseCounter(ensemble, '/src/queue', 7);
  return ensemble;
}

const createCopy = (ensemble: FakeTransferEnsemble, keepCounters: boolean) =>
  ({
    kind: 'write',
    from: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'),
    to: createLiveEnsembleSubtreeRef(ensemble.source(), '/dst'),
    policy: 'skip',
    removeExtra: false,
    only: null,
    keepCounters,
  }) satisfies JobSpec;

function expectFaithfulCopy(ensemble: FakeTransferEnsemble): void {
  expect(ensemble.dump('/dst')).toEqual(ensemble.dump('/src'));
  expect(['/dst', '/dst/empty', '/dst/queue'].map((path) => readCounter(ensemble, path))).toEqual([2, 1_200, 8]);
}

test('the counter is correct after cversion has overflowed', () => {
  expect(getSequenceCounter({ cversion: (2 * 2_000_000_000 - 3) | 0, numChildren: 3 })).toBe(2_000_000_000);
});

test.each([
  [10_000, 10_001],
  [10_001, undefined],
])('a read-only queue that needs %i steps gets the counter %s before its final ACL', (steps, counter) => {
  const job = { keepsCreatedCounters: true, session: { own: [], reported: null } };
  const queue = { stat: { cversion: 2 * steps + 1, numChildren: 1 } } as NodeRecord;
  expect(findDefaultCounterBlockedByAcl(job, queue, READ_ONLY, true)).toBe(counter);
});

test('a copy and its preview report the counters of empty and non-empty parents', async () => {
  const ensemble = createSource();
  const examples = [
    { path: '/dst/empty', source: 1_200, target: 0 },
    { path: '/dst/queue', source: 8, target: 1 },
  ];
  for (const dryRun of [true, false]) {
    const { end } = await runTransferJob(createCopy(ensemble, false), { dryRun });
    expect(end.counters).toMatchObject({ behind: { count: 2, examples }, ahead: { count: 0 }, advanced: 0 });
  }
});

test('keepCounters costs what the preview said, for an export too, and a second run has nothing to do', async () => {
  const ensemble = createSource();
  const file = new MemoryExportFile();
  await runTransferJob({ kind: 'export', from: createCopy(ensemble, true).from, to: file });
  const spec = { ...createCopy(ensemble, true), from: createExportFileSubtreeRef(file) };
  for (const dryRun of [true, false]) {
    const { end } = await runTransferJob(spec, { dryRun });
    expect(end.counters).toMatchObject({ behind: { count: 0 }, advanced: 2, steps: 1_207 });
    expect(end.progress.nodes).toBe(4);
  }
  expectFaithfulCopy(ensemble);
  expect((await runTransferJob(spec)).end.counters).toBeUndefined();
});

test.each([1, 2, 3, 4, 5])('lost replies and a concurrent writer never cause an overshoot (seed %i)', async (seed) => {
  const ensemble = createSource(seed);
  let faults = 0;
  ensemble.fault = (operation, path) => {
    if (operation !== 'multi' || !path.startsWith('/dst/empty') || ++faults > 6) return null;
    const choice = randomIntBelow(ensemble.random, 3);
    if (choice === 0 && readCounter(ensemble, '/dst/empty') < 1_200) raiseCounter(ensemble, '/dst/empty', 1);
    return ([null, 'cut', 'expire'] as const)[choice] ?? null;
  };
  expect((await runTransferJob(createCopy(ensemble, true))).end.state).toBe('done');
  expectFaithfulCopy(ensemble);
});

test('a job that is cancelled while it advances counters continues there', async () => {
  const ensemble = createSource();
  const log = new MemoryAppendLog();
  const { job } = startTransferJob(createCopy(ensemble, true), {}, { log });
  ensemble.after = (operation) => operation === 'multi' && job.cancel();
  expect((await job.run()).state).toBe('cancelled');
  expect(readCounter(ensemble, '/dst/empty')).toBeLessThan(1_200);
  const { end } = await runTransferJob(createCopy(ensemble, true), {}, { log });
  expect(end.progress).toMatchObject({ state: 'done', nodes: 4, counts: { create: 4, same: 0 } });
  expectFaithfulCopy(ensemble);
});

test('counters are advanced before an ACL that forbids creating children is set', async () => {
  const ensemble = createSource();
  for (const path of ['/src/empty', '/src/queue']) ensemble.setAcl(path, READ_ONLY);
  const { end } = await runTransferJob(createCopy(ensemble, true));
  expect(end.progress.counts.fail).toBe(0);
  expectFaithfulCopy(ensemble);
});

test('a move keeps its source if the ACL of an existing target prevents the advance', async () => {
  const ensemble = createSource();
  ensemble.setAcl('/src/empty', READ_ONLY);
  await runTransferJob(createCopy(ensemble, false));
  const { end, items } = await runTransferJob({ ...createCopy(ensemble, true), kind: 'move' });
  expect(end.failure?.code).toBe('CountersNotKept');
  expect(items).toMatchObject([{ path: 'empty', action: 'fail', message: expect.stringContaining('NoAuth') }]);
  expect(ensemble.dump('/src').size).toBe(4);
});

test('a target that is ahead and an empty container are reported and left unchanged', async () => {
  const ensemble = createSource();
  for (const path of ['/dst', '/dst/queue']) ensemble.put(path, null, OPEN_ACL, CreateMode.PERSISTENT);
  raiseCounter(ensemble, '/dst/queue', 50);
  const spec = createCopy(ensemble, true);
  const kindOf = (path: string) => (path === '/src/empty' ? ({ kind: 'container', ttlMs: null } as const) : null);
  const { end } = await runTransferJob({ ...spec, from: { ...spec.from, kinds: { kindOf } } });
  expect(end.counters).toMatchObject({
    behind: { examples: [{ path: '/dst/empty', target: 0 }] },
    ahead: { examples: [{ path: '/dst/queue', source: 8, target: 51 }] },
    advanced: 0,
  });
});

test('a file without stats yields a counter above the highest sequence number', async () => {
  const ensemble = createSource();
  const file = new MemoryExportFile(new TextEncoder().encode('/queue=n-0000000041=x\n'));
  await runTransferJob({ ...createCopy(ensemble, true), from: createExportFileSubtreeRef(file) });
  expect(readCounter(ensemble, '/dst/queue')).toBe(42);
});

test('on ClickHouse Keeper, counters are unknown and cannot be kept', async () => {
  const ensemble = createSource();
  const to = createLiveEnsembleSubtreeRef(ensemble.source({ server: { product: 'keeper' } }), '/dst');
  expect((await runTransferJob({ ...createCopy(ensemble, true), to })).end.failure?.code).toBe('BadOptions');
  expect(ensemble.nodes.has('/dst')).toBe(false);
  const { end } = await runTransferJob({ ...createCopy(ensemble, false), to });
  expect(end.counters).toMatchObject({ behind: { count: 0 }, unknown: 2 });
});

test('a comparison notes differing counters, and counts them as differences on request', async () => {
  const ensemble = createSource();
  const { from: a, to: b } = createCopy(ensemble, false);
  await runTransferJob(createCopy(ensemble, false));
  const noted = await runTransferJob({ kind: 'compare', a, b });
  expect(noted.end).toMatchObject({ progress: { counts: { change: 0 } }, counters: { behind: { count: 2 } } });
  const { items } = await runTransferJob({ kind: 'compare', a, b, counters: true });
  expect(items.filter(({ differences }) => differences.includes('counter')).map(({ path }) => path)).toEqual([
    'empty',
    'queue',
  ]);
});

test.each([
  ['settings', 'timeout', undefined],
  ['queue', 'n-0000000007', 'sequential'],
  ['block_numbers', '202612', 'clickhouse'],
])('a lower counter of %s with the child %s has the usage %s', async (parent, child, usage) => {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/src', `/src/${parent}`, `/src/${parent}/${child}`]) ensemble.put(path);
  raiseCounter(ensemble, `/src/${parent}`, 7);
  const { counters } = (await runTransferJob(createCopy(ensemble, false), { dryRun: true })).end;
  expect([counters?.behind.count, counters?.usage]).toEqual([1, usage]);
});
