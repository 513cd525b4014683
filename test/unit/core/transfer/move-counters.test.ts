/** Tests which sequence counters a move keeps by default, on an in-memory ensemble. */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import type { Acl } from '#core/model/acl.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import type { JobSpec } from '#core/transfer/api.ts';
import {
  AS_COMMAND,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  MemoryAppendLog,
  runTransferJob,
  startTransferJob,
} from './engine-helpers.ts';

const READ_ONLY: Acl[] = [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }];

/** Creates an empty parent below /src for each counter. */
function setUp(counters: Record<string, number>) {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  ensemble.put('/src');
  for (const [name, counter] of Object.entries(counters)) {
    ensemble.put(`/src/${name}`);
    ensemble.node(`/src/${name}`).cversion += 2 * counter;
  }
  const move = {
    kind: 'move',
    from: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'),
    to: createLiveEnsembleSubtreeRef(ensemble.source(), '/dst'),
    policy: 'stop',
  } satisfies JobSpec;
  const read = () => Object.keys(counters).map((name) => getSequenceCounter(ensemble.tryReadStat(`/dst/${name}`)));
  return { ensemble, move, read };
}

/** Runs a move until its first step of a counter. */
async function interrupt({ ensemble, move }: ReturnType<typeof setUp>): Promise<MemoryAppendLog> {
  const log = new MemoryAppendLog();
  const { job } = startTransferJob(move, {}, { log });
  ensemble.after = (_operation, path) => path.includes('zooscope-counter-') && job.cancel();
  expect((await job.run()).state).toBe('cancelled');
  ensemble.after = () => undefined;
  return log;
}

test('a move keeps counters of 10,000 steps in all, as its preview says', async () => {
  const { move, read } = setUp({ a: 9_960, b: 40 });
  for (const dryRun of [true, false]) {
    const { end } = await runTransferJob(move, { dryRun });
    expect(end.counters).toMatchObject({ behind: { count: 0 }, advanced: 2, steps: 10_000 });
    expect(end.progress.nodes).toBe(3);
  }
  expect(read()).toEqual([9_960, 40]);
});

test('a counter beyond the limit is reported before the source is deleted, and does not displace a smaller one', async () => {
  const { ensemble, move, read } = setUp({ a: 9_961, b: 40 });
  const behind = { count: 1, examples: [{ path: '/dst/a', source: 9_961, target: 0 }] };
  expect((await runTransferJob(move, { dryRun: true })).end.counters).toMatchObject({ behind });
  const reported: unknown[] = [];
  const { end } = await runTransferJob(
    move,
    {},
    { onMoveCopied: (counters) => reported.push(counters?.behind, ensemble.dump('/src').size) },
  );
  expect([reported, read()]).toEqual([
    [behind, 3],
    [0, 40],
  ]);
  expect([end.state, end.progress.counts.fail, ensemble.nodes.has('/src')]).toEqual(['done', 0, false]);
});

test('a counter that appears to be in use takes precedence over a cheaper one', async () => {
  const { move, read } = setUp({ block_numbers: 9_000, settings: 2_000 });
  await runTransferJob(move);
  expect(read()).toEqual([9_000, 0]);
});

test.each([
  [undefined, [0, 7]],
  [false, [0, 0]],
  [true, [40, 7]],
])('with keepCounters %s, an existing and a new target get the counters %j', async (keepCounters, expected) => {
  const { ensemble, move, read } = setUp({ existing: 40, new: 7 });
  for (const path of ['/dst', '/dst/existing']) ensemble.put(path);
  const { end } = await runTransferJob({ ...move, keepCounters });
  expect([end.state, read()]).toEqual(['done', expected]);
  expect(end.counters?.behind.count).toBe(expected.filter((counter) => counter === 0).length);
});

test('a znode that another client creates just before the move does keeps its counter', async () => {
  const { ensemble, move, read } = setUp({ queue: 40 });
  ensemble.fault = (operation) => {
    if (['create', 'multi'].includes(operation) && !ensemble.nodes.has('/dst'))
      for (const path of ['/dst', '/dst/queue']) ensemble.put(path);
    return null;
  };
  const { end } = await runTransferJob(move);
  expect([end.state, read(), end.counters?.unknown]).toEqual(['done', [0], 1]);
});

test('a znode whose create has lost its reply gets its counter', async () => {
  const { ensemble, move, read } = setUp({ queue: 40 });
  const isFirstCreate = (path: string): boolean => path === '/dst/queue' && !ensemble.nodes.has(path);
  ensemble.fault = (operation, path) => (operation === 'create' && isFirstCreate(path) ? 'cut' : null);
  await runTransferJob(move);
  expect(read()).toEqual([40]);
});

test('an ACL that forbids the steps is predicted and reported, and the move completes', async () => {
  const { ensemble, move } = setUp({ frozen: 40 });
  ensemble.setAcl('/src/frozen', READ_ONLY);
  for (const dryRun of [true, false]) {
    const { end } = await runTransferJob(move, { dryRun });
    expect(end).toMatchObject({ state: 'done', counters: { behind: { count: 1 }, advanced: 0 } });
    expect(end.progress.counts.fail).toBe(0);
  }
  expect([ensemble.nodes.has('/src'), ensemble.node('/dst/frozen').acl]).toEqual([false, READ_ONLY]);
});

test('an empty container keeps the counter 0, because the server would delete it', async () => {
  const { move, read } = setUp({ locks: 40 });
  const kindOf = (path: string) => (path === '/src/locks' ? ({ kind: 'container', ttlMs: null } as const) : null);
  const { end } = await runTransferJob({ ...move, from: { ...move.from, kinds: { kindOf } } });
  expect([read(), end.counters?.behind.count]).toEqual([[0], 1]);
});

test('a move to ClickHouse Keeper completes, and reports its counters as unknown', async () => {
  const { ensemble, move } = setUp({ queue: 40 });
  const to = createLiveEnsembleSubtreeRef(ensemble.source({ server: { product: 'keeper' } }), '/dst');
  const { end } = await runTransferJob({ ...move, to });
  expect(end).toMatchObject({ state: 'done', counters: { unknown: 1, advanced: 0 } });
});

test('a resumed move keeps the same counters, within the same limit', async () => {
  const setup = setUp({ a: 40, b: 6_000, c: 9_990, existing: 5 });
  for (const path of ['/dst', '/dst/existing']) setup.ensemble.put(path);
  const { end } = await runTransferJob(setup.move, {}, { log: await interrupt(setup) });
  expect([end.state, setup.read(), end.counters?.behind.count]).toEqual(['done', [40, 6_000, 0, 0], 2]);
});

test('a move whose log lacks startZxid resumes without advancing counters', async () => {
  const { move, read } = setUp({ queue: 40 });
  const log = new MemoryAppendLog();
  const sides = { from: `${move.from.source.name} /src`, to: `${move.to.source.name} /dst` };
  const work = JSON.stringify({ kind: 'move', ...sides, policy: 'stop', options: { acl: true, ephemerals: false } });
  await log.append([JSON.stringify({ job: 1, work })]);
  const { end } = await runTransferJob(move, {}, { log });
  expect([end.state, read(), end.counters?.behind.count]).toEqual(['done', [0], 1]);
});

describe('a parent with children', () => {
  test.each([
    ['settings', 'port', 1],
    ['settings', 'v123456789', 1],
    ['queue', 'item-0000000007', 301],
    ['queue', 'node10000000007', 301],
    ['block_numbers', 'all', 301],
  ])('%s with the child %s gets the counter %i', async (parent, child, expected) => {
    const { ensemble, move, read } = setUp({ [parent]: 300 });
    ensemble.put(`/src/${parent}/${child}`);
    const behind = { count: 1, examples: [{ path: `/dst/${parent}`, source: 301, target: 1 }] };
    const counters = expected === 1 ? { behind, skipped: 1, steps: 0 } : { behind: { count: 0 }, steps: 300 };

    for (const dryRun of [true, false])
      expect((await runTransferJob(move, { dryRun })).end).toMatchObject({ state: 'done', counters });
    expect(read()).toEqual([expected]);
  });

  test.each([
    ['settings', 'port', 1, 1],
    ['queue', 'item-0000000007', 301, undefined],
    ['block_numbers', 'all', 301, undefined],
  ])('%s with the child %s gets the counter %i in a copy', async (parent, child, expected, skipped) => {
    const { ensemble, move, read } = setUp({ [parent]: 300 });
    ensemble.put(`/src/${parent}/${child}`);

    const { counters } = (await runTransferJob({ ...move, kind: 'write', only: null, removeExtra: false })).end;
    expect([...read(), counters?.skipped]).toEqual([expected, skipped]);
  });

  test('keeps its counter with keepCounters, whatever their names', async () => {
    const { ensemble, move, read } = setUp({ settings: 300 });
    ensemble.put('/src/settings/port');

    await runTransferJob({ ...move, keepCounters: true });
    expect(read()).toEqual([301]);
  });

  test("keeps its counter if it leaves ClickHouse's path", async () => {
    const { ensemble, move } = setUp({});
    for (const path of ['/clickhouse', '/clickhouse/log', '/clickhouse/log/other', '/clickhouse/log/gone'])
      ensemble.put(path);
    ensemble.remove('/clickhouse/log/gone');

    const { end } = await runTransferJob({ ...move, from: { ...move.from, path: '/clickhouse' } });
    expect(end.counters).toMatchObject({ behind: { count: 0 }, steps: 1 });
  });

  test('does not hide a lost counter among the examples', async () => {
    const { ensemble, move } = setUp({ a: 20_000, b: 30_000, c: 40_000, queue: 10_001 });
    for (const parent of ['a', 'b', 'c']) ensemble.put(`/src/${parent}/port`);

    const { counters } = (await runTransferJob(move)).end;
    expect(counters).toMatchObject({ behind: { count: 4 }, skipped: 3 });
    expect(counters?.behind.examples.map(({ path }) => path)).toEqual(['/dst/queue', '/dst/c', '/dst/b']);
  });
});

describe('a write to the source while counters advance', () => {
  /** Runs `interfere` at the first step of a counter. */
  function setUpWriter(interfere: (ensemble: FakeTransferEnsemble) => void = () => undefined) {
    const setup = setUp({ queue: 40 });
    const { ensemble } = setup;
    ensemble.put('/src/status', 'old');
    ensemble.after = (_operation, path) => {
      if (!path.includes('zooscope-counter-')) return;
      ensemble.after = () => undefined;
      ensemble.set('/src/status', encodeUtf8('new'));
      interfere(ensemble);
    };
    const readValue = (path = '/dst/status') => decodeUtf8(ensemble.node(path).data ?? new Uint8Array());
    return { ...setup, readValue };
  }

  test.each([undefined, true])(
    'reaches the copy with keepCounters %s, and the move completes',
    async (keepCounters) => {
      const { ensemble, move, read, readValue } = setUpWriter();

      const { end } = await runTransferJob({ ...move, keepCounters });
      expect([end.state, readValue(), read(), ensemble.nodes.has('/src')]).toEqual(['done', 'new', [40], false]);
      expect(end.progress.counts).toMatchObject({ create: 3, change: 0, remove: 3 });
    },
  );

  test('reaches a copy with another name', async () => {
    const { ensemble, move, readValue } = setUpWriter();
    ensemble.put('/dst');
    const mappings = [
      { from: 'queue', to: 'queue' },
      { from: 'status', to: 'state' },
    ];

    const { end } = await runTransferJob({ ...move, mappings });
    expect([end.state, readValue('/dst/state')]).toEqual(['done', 'new']);
  });

  test('reaches the copy although the reply to the update is lost', async () => {
    const { ensemble, move, readValue } = setUpWriter();
    let updates = 0;
    ensemble.fault = (operation) => (operation === 'setData' && ++updates === 1 ? 'cut' : null);

    const { end } = await runTransferJob(move);
    expect([end.state, readValue(), ensemble.tryReadStat('/dst/status').version]).toEqual(['done', 'new', 1]);
  });

  test.each<[string, (ensemble: FakeTransferEnsemble) => void, string]>([
    ['another client has written to it', (ensemble) => ensemble.set('/dst/status', encodeUtf8('theirs')), 'theirs'],
    [
      'another client has replaced it',
      (ensemble) => {
        ensemble.remove('/dst/status');
        ensemble.put('/dst/status', 'theirs');
      },
      'theirs',
    ],
    ["the source's ACL has changed too", (ensemble) => ensemble.setAcl('/src/status', READ_ONLY), 'old'],
  ])('does not reach the copy if %s', async (_title, interfere, expected) => {
    const { ensemble, move, readValue } = setUpWriter(interfere);

    const { end } = await runTransferJob(move);
    expect([end.failure?.code, readValue(), ensemble.dump('/src').size]).toEqual(['MoveIncomplete', expected, 3]);
  });

  test('does not reach a znode that the target had before', async () => {
    const { ensemble, move, readValue } = setUpWriter();
    ensemble.put('/dst');
    ensemble.put('/dst/status', 'old');

    expect([(await runTransferJob(move)).end.failure?.code, readValue()]).toEqual(['MoveIncomplete', 'old']);
  });

  test('is copied only once', async () => {
    const { ensemble, move, readValue } = setUpWriter();
    ensemble.fault = (operation) => {
      if (operation === 'setData') ensemble.set('/src/status', encodeUtf8('newest'));
      return null;
    };

    const { end } = await runTransferJob(move);
    expect([end.failure?.code, readValue(), readValue('/src/status')]).toEqual(['MoveIncomplete', 'new', 'newest']);
  });
});

test.each([true, false])('a copy has no counter note for the znodes that it skips (dry run: %s)', async (dryRun) => {
  const { ensemble, move } = setUp({ open: 7, queue: 40, 'queue/below': 5 });
  ensemble.put('/src/open/item-0000000007');
  // Without ADMIN permission, the server hides the hash.
  ensemble.setAcl('/src/queue', [...READ_ONLY, { perms: 31, id: { scheme: 'digest', id: 'app:x' } }]);
  const copy = { ...move, kind: 'write', only: null, removeExtra: false } as const;

  const { end } = await runTransferJob(copy, { dryRun, ...AS_COMMAND, accepts: ['writeFails'] });
  expect(end.progress.leftOut).toEqual({ aclNotStated: 1, below: 1 });
  expect(end.counters).toMatchObject({ unknown: 0, advanced: 1, steps: 7 });
});

test('a copy advances only the counters that are evidently in use, and names the others', async () => {
  const { ensemble, move, read } = setUp({ lock: 900, queue: 40, runs: 800 });
  ensemble.put('/src/queue/item-0000000040');
  ensemble.put('/src/runs/run-1767225600');

  const { end } = await runTransferJob({ ...move, kind: 'write', only: null, removeExtra: false });
  expect([read(), end.counters?.behind.count, end.counters?.steps]).toEqual([[0, 41, 1], 2, 40]);
});
