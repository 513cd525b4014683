/** Tests the warning about the copy of a ClickHouse table that has been altered. */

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
  const copy: JobSpec = { kind: 'write', ...sides, removeExtra: false, only: null };
  return { ensemble, copy, move: { kind: 'move', ...sides } satisfies JobSpec };
}

const warningAt = (table: string) => [
  { kind: 'tableVersionReset', count: 1, paths: [`${table}/replicas/ch1/metadata_version`] },
];

test.each([
  ['/src', warningAt('/dst/altered')],
  ['/src/altered', warningAt('/dst')],
  ['/src/plain', []],
  ['/src/altered/replicas', []],
])('a copy of %s and its dry run have the warnings %j', async (from, warnings) => {
  const { ensemble, copy } = setUp(from);

  for (const dryRun of [true, false]) expect((await runTransferJob(copy, { dryRun })).end.warnings).toEqual(warnings);
  expect(ensemble.dump('/dst').size).toBe(ensemble.dump(from).size);
});

test('a copy warns until the target has been repaired', async () => {
  const { ensemble, copy } = setUp('/src/altered');
  await runTransferJob(copy);

  const counts: (number | undefined)[] = [];
  for (let version = 0; version <= 2; version++) {
    counts.push((await runTransferJob(copy)).end.warnings?.length);
    ensemble.set('/dst/metadata', encodeUtf8('altered'));
  }
  expect(counts).toEqual([1, 1, 0]);
});

test('a move warns while its source is complete, and does not raise the version', async () => {
  const { ensemble, move } = setUp('/src/altered');
  const reported: unknown[] = [];

  await runTransferJob(
    move,
    {},
    { onWarnings: (warnings) => reported.push(warnings, ensemble.dump('/src/altered').size) },
  );
  expect([reported, ensemble.tryReadStat('/dst/metadata').version]).toEqual([[warningAt('/dst'), 9], 0]);
});
