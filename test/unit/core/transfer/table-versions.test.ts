/** Tests the versions in the copy of a ClickHouse table that has been altered. */

import { expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { JobSpec } from '#core/transfer/api.ts';
import {
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  runTransferJob,
} from './engine-helpers.ts';

function addTable(ensemble: FakeTransferEnsemble, root: string, alters: number): void {
  for (const path of ['', '/metadata', '/replicas']) ensemble.put(root + path);
  for (let alter = 0; alter < alters; alter++) ensemble.set(`${root}/metadata`, encodeUtf8('altered'));

  for (const replica of [`${root}/replicas/ch1`, `${root}/replicas/ch2`]) {
    ensemble.put(replica);
    ensemble.put(`${replica}/metadata`);
    ensemble.put(`${replica}/metadata_version`, `${alters}`);
  }
}

function setUp(from = '/src') {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  ensemble.put('/src');
  addTable(ensemble, '/src/altered', 2);
  addTable(ensemble, '/src/plain', 0);

  const at = (path: string) => createLiveEnsembleSubtreeRef(ensemble.source(), path);
  const sides = { from: at(from), to: at('/dst'), policy: 'stop' } as const;
  const copy = { kind: 'write', ...sides, removeExtra: false, only: null } satisfies JobSpec;
  return { ensemble, copy, move: { kind: 'move', ...sides } satisfies JobSpec };
}

const warningAt = (table: string) => [
  { kind: 'tableVersionReset', count: 1, paths: [`${table}/replicas/ch1/metadata_version`] },
];

test.each(['/src', '/src/altered'])(
  'a copy of %s keeps the version of the altered table, without a warning',
  async (from) => {
    const { ensemble, copy } = setUp(from);

    for (const dryRun of [true, false])
      expect((await runTransferJob(copy, { dryRun })).end).toMatchObject({ warnings: [], counters: { versions: 1 } });
    expect(ensemble.tryReadStat(from === '/src' ? '/dst/altered/metadata' : '/dst/metadata').version).toBe(2);
  },
);

test.each([
  ['/src', warningAt('/dst/altered')],
  ['/src/plain', []],
  ['/src/altered/replicas', []],
])('a copy of %s that keeps no counters has the warnings %j', async (from, warnings) => {
  const { copy } = setUp(from);
  expect((await runTransferJob({ ...copy, keepCounters: false })).end.warnings).toEqual(warnings);
});

test('a copy raises the version of an existing table only if it keeps all counters', async () => {
  const { ensemble, copy } = setUp('/src/altered');
  await runTransferJob({ ...copy, keepCounters: false });

  expect((await runTransferJob(copy)).end.warnings).toEqual(warningAt('/dst'));
  expect((await runTransferJob({ ...copy, keepCounters: true })).end.warnings).toEqual([]);
  expect(ensemble.tryReadStat('/dst/metadata').version).toBe(2);
});

test('a move that keeps no counters warns while its source is complete', async () => {
  const { ensemble, move } = setUp('/src/altered');
  const reported: unknown[] = [];

  await runTransferJob(
    { ...move, keepCounters: false },
    {},
    { onWarnings: (warnings) => reported.push(warnings, ensemble.dump('/src/altered').size) },
  );
  expect(reported).toEqual([warningAt('/dst'), 9]);
});

test("a move refuses an overwrite at a table's metadata, before it has seen a replica", async () => {
  const { ensemble, move } = setUp('/src/table');
  for (const path of ['/src/table', '/dst']) ensemble.put(path);
  ensemble.put('/src/table/metadata', 'metadata format version: 1\nprimary key: id');
  ensemble.put('/dst/metadata', 'metadata format version: 1\nprimary key: day');

  const { end } = await runTransferJob({ ...move, policy: 'overwrite' }, { accepts: [] });

  expect([end.failure?.code, ensemble.tryReadStat('/dst/metadata').version]).toEqual(['NotConfirmed', 0]);
});
