/** Tests the filtered deletion that deletes each match whole, or none of it. */
// @module-tag slow

import { expect, test } from 'vitest';
import { OPEN_ACL, Perms, type Acl } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import type { JobOptions, MatchDeletionSpec } from '#core/transfer/api.ts';
import { createZnodeUsageInspector } from '#features/lenses/service/znode-usage.ts';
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

/** Creates two matches of `name job-*`. The first has a match inside it. */
function createJobs(leaves = 0): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  ensemble.put('/t');
  for (const path of ['job-1', 'job-1/a', 'job-1/job-0', 'job-1/z', 'job-2', 'job-2/a', 'job-2/a/b', 'other'])
    ensemble.put(`/t/${path}`, path);
  for (let index = 0; index < leaves; index++) ensemble.put(`/t/job-1/a/n${index}`);
  return ensemble;
}

const createSpec = (ensemble: FakeTransferEnsemble, options: Partial<MatchDeletionSpec> = {}): MatchDeletionSpec => ({
  kind: 'deleteMatches',
  at: createLiveEnsembleSubtreeRef(ensemble.source(), '/t'),
  filter: 'name job-*',
  subtrees: true,
  keepNewest: 0,
  includeInUse: false,
  zoneMinutes: 0,
  baseline: null,
  archive: null,
  createUsageInspector: (endpoint) => createZnodeUsageInspector(endpoint, undefined),
  ...options,
});

const listRemaining = (ensemble: FakeTransferEnsemble): string[] => [...ensemble.dump('/t').keys()].slice(1);
const putEphemeral = (ensemble: FakeTransferEnsemble, path: string) =>
  ensemble.put(path, null, OPEN_ACL, CreateMode.EPHEMERAL);

/** Prepares `/t/job-1/z/x`, which either keeps its match or is the nearest case that must not. */
type Scenario = (
  ensemble: FakeTransferEnsemble,
  isObstacle: boolean,
) => Partial<MatchDeletionSpec> & { readonly options?: Partial<JobOptions> };

const X = '/t/job-1/z/x';

const excludeBy =
  (exclusion: string): Scenario =>
  (ensemble, isObstacle) => {
    ensemble.put(X);
    ensemble.put('/t/other/y');
    const other = exclusion.replace('job-1/z/x', 'other/y').replace(/ x$/, ' y');
    return { filter: `name job-* and ${isObstacle ? exclusion : other}` };
  };

const requireAge =
  (filter: string, field: 'ctime' | 'mtime'): Scenario =>
  (ensemble, isObstacle) => {
    ensemble.put(X);
    const minutes = isObstacle ? 59 : 61;
    ensemble.nodes.get(X)![field] = BigInt(Date.now() - minutes * 60_000);
    return { filter: `name job-* and ${filter}` };
  };

const SCENARIOS: readonly (readonly [string, Scenario])[] = [
  [
    'ephemeral',
    (ensemble, isObstacle) => {
      putEphemeral(ensemble, X);
      return { options: { ephemerals: !isObstacle } };
    },
  ],
  [
    'unreadable',
    (ensemble, isObstacle) => {
      ensemble.put(X, 'secret', [{ perms: isObstacle ? 16 : 1, id: { scheme: 'world', id: 'anyone' } }]);
      return {};
    },
  ],
  [
    'changed',
    (ensemble, isObstacle) => {
      ensemble.put(X);
      const baseline = { atMs: 0, zxid: ensemble.zxid };
      ensemble.nodes.get(isObstacle ? X : '/t/other')!.mzxid = ++ensemble.zxid;
      return { baseline };
    },
  ],
  ['excluded', excludeBy('not name = x')],
  ['excluded', excludeBy('name != x')],
  ['excluded', excludeBy('not path /t/job-1/z/x')],
  ['excluded', excludeBy('not below /t/job-1/z/x')],
  ['age', requireAge('age > 1 h', 'ctime')],
  ['age', requireAge('not changed within 1 h', 'mtime')],
];

test.each(SCENARIOS)('a descendant keeps its whole match for the reason %s (%#)', async (reason, prepare) => {
  const ensemble = createJobs();
  const { options, ...spec } = prepare(ensemble, true);
  const expected = listRemaining(ensemble).filter((path) => !path.startsWith('job-2'));
  const { end, items } = await runTransferJob(createSpec(ensemble, spec), options);
  expect(listRemaining(ensemble)).toEqual(expected);
  expect(items.filter(({ action }) => action !== 'remove')).toMatchObject([
    { path: 'job-1', action: 'leave', reason, message: expect.stringContaining(X) },
  ]);
  expect(end.filterPreview?.unusedExclusions).toEqual([]);
});

test.each(SCENARIOS)('the nearest case without the reason %s is deleted as previewed (%#)', async (_, prepare) => {
  const ensemble = createJobs();
  const { options, ...spec } = prepare(ensemble, false);
  const preview = await runTransferJob(createSpec(ensemble, spec), { ...options, dryRun: true });
  const { end } = await runTransferJob(createSpec(ensemble, spec), options);
  expect(listRemaining(ensemble).filter((path) => !path.startsWith('other'))).toEqual([]);
  expect([preview.end.progress.counts, end.progress.counts.remove]).toEqual([end.progress.counts, 8]);
  expect(preview.end.filterPreview?.selected).toEqual(['/t/job-1', '/t/job-2']);
});

test.each([
  [['queue-0000000007'], false, { inUse: 1 }],
  [['queue-0000000007'], true, {}],
  [[], false, {}],
])('a dead ClickHouse replica with the queue %j and includeInUse %s skips %j', async (queue, includeInUse, leftOut) => {
  const ensemble = createJobs();
  const replica = ['', '/columns', '/log_pointer', '/queue', ...queue.map((name) => `/queue/${name}`)];
  for (const name of [
    'log',
    'blocks',
    'metadata',
    'columns',
    'replicas',
    ...replica.map((each) => `replicas/r2${each}`),
  ])
    ensemble.put(`/t/${name}`);
  const { end } = await runTransferJob(createSpec(ensemble, { filter: 'name = r2', includeInUse }));
  expect([end.progress.leftOut, end.progress.counts.remove]).toEqual([
    leftOut,
    'inUse' in leftOut ? 0 : replica.length,
  ]);
  expect(end.warnings?.some(({ kind }) => kind === 'inUse')).toBe(includeInUse);
});

test.each([true, false])('a match too large to hold is checked to its end first (obstacle: %s)', async (isObstacle) => {
  const ensemble = createJobs(2_500);
  if (isObstacle) putEphemeral(ensemble, X);
  await runTransferJob(createSpec(ensemble));
  expect(listRemaining(ensemble)).toHaveLength(isObstacle ? 2_506 : 1);
});

test('the newest match is kept whole, and the archive restores the other with its data', async () => {
  const ensemble = createJobs();
  const before = ensemble.dump('/t');
  const archive = new MemoryExportFile();
  const spec = createSpec(ensemble, { keepNewest: 1, archive });
  expect((await runTransferJob(spec)).end.progress.leftOut).toEqual({ newest: 1 });
  expect(listRemaining(ensemble)).toEqual(['job-2', 'job-2/a', 'job-2/a/b', 'other']);
  const from = createExportFileSubtreeRef(archive);
  await runTransferJob({ kind: 'write', from, to: spec.at, only: null, policy: 'unchanged', removeExtra: false });
  expect(ensemble.dump('/t')).toEqual(before);
});

test.each([
  [0, true],
  [0, false],
  [2_500, true],
  [2_500, false],
])('a resumed job checks a planned match with %i leaves again (back in use: %s)', async (leaves, isBack) => {
  const ensemble = createJobs(leaves);
  const log = new MemoryAppendLog();
  const { job } = startTransferJob(createSpec(ensemble), {}, { log, onWarnings: () => job.cancel() });
  expect((await job.run()).state).toBe('cancelled');
  if (isBack) putEphemeral(ensemble, '/t/job-1/a/active');
  const kept = listRemaining(ensemble).filter((path) => (isBack && path.startsWith('job-1')) || path === 'other');
  const { end } = await runTransferJob(createSpec(ensemble), {}, { log });
  expect([listRemaining(ensemble), end.progress.leftOut]).toEqual([kept, isBack ? { ephemeral: 1 } : {}]);
});

test('the values below a znode that fails the age condition are not read', async () => {
  const ensemble = createJobs();
  for (const path of ['job-2', 'job-2/a', 'job-2/a/b']) ensemble.node(`/t/${path}`).ctime = BigInt(Date.now());
  const read: string[] = [];
  ensemble.after = (operation, path) => void (operation === 'getData' && read.push(path));
  const at = createLiveEnsembleSubtreeRef(ensemble.source({ singleReads: true }), '/t');
  await runTransferJob(createSpec(ensemble, { at, filter: 'name job-* and age > 1 h' }));
  expect(listRemaining(ensemble)).toEqual(['job-2', 'job-2/a', 'job-2/a/b', 'other']);
  expect([read.includes('/t/job-1/a'), read.filter((path) => path.startsWith('/t/job-2'))]).toEqual([true, []]);
});

const grant = (perms: number, scheme = 'world', id = 'anyone'): Acl => ({ perms, id: { scheme, id } });
const NO_DELETE = grant(Perms.ALL & ~Perms.DELETE);

test.each([
  ['a descendant', '/t/job-2/a', { denied: 1 }, 4],
  ['the match', '/t/job-2', { denied: 1 }, 4],
  ['the parent', '/t', { denied: 2 }, 0],
  ['a leaf', '/t/job-2/a/b', {}, 7],
])('if %s denies DELETE, the run deletes what the dry run has promised', async (_, path, leftOut, remove) => {
  const ensemble = createJobs();
  ensemble.node(path).acl = [NO_DELETE];

  for (const dryRun of [true, false]) {
    const { end } = await runTransferJob(createSpec(ensemble), { dryRun, acl: false });
    expect([end.progress.leftOut, end.progress.counts]).toEqual([
      leftOut,
      expect.objectContaining({ remove, fail: 0 }),
    ]);
  }
});

test.each([
  ['is granted DELETE', 'ann:hash'],
  ['may be granted DELETE with another hash', 'ann:other'],
])('a session that %s spares no match', async (_, id) => {
  const ensemble = createJobs();
  ensemble.node('/t/job-2/a').acl = [NO_DELETE, grant(Perms.DELETE, 'digest', id)];
  const at = createLiveEnsembleSubtreeRef(ensemble.source({ ids: [{ scheme: 'digest', id: 'ann:hash' }] }), '/t');

  const { end } = await runTransferJob(createSpec(ensemble, { at }), { dryRun: true });

  expect(end.progress.counts.remove).toBe(7);
});

test('a server without whoAmI spares no match, because the session may be a superuser', async () => {
  const ensemble = createJobs();
  ensemble.node('/t/job-2/a').acl = [NO_DELETE];
  const source = ensemble.source({ server: { product: 'zookeeper', version: '3.6.4' } });

  const spec = createSpec(ensemble, { at: createLiveEnsembleSubtreeRef(source, '/t') });
  const { end } = await runTransferJob(spec, { dryRun: true });

  expect([end.progress.leftOut, end.progress.counts.remove]).toEqual([{}, 7]);
});

const READ_ONLY_WITH_OWNER = [grant(Perms.READ), grant(Perms.ALL, 'digest', 'ann:hash')];

test.each([
  { evidence: 'a digest hash', acl: READ_ONLY_WITH_OWNER },
  { evidence: 'an unreadable znode', acl: [grant(Perms.ALL, 'sasl', 'kafka')] },
])('a server that reveals skipACL by showing $evidence spares no match', async ({ acl }) => {
  const ensemble = createJobs();
  ensemble.skipsAcls = true;
  ensemble.node('/t/job-2/a').acl = acl;

  await runTransferJob(createSpec(ensemble));

  expect(listRemaining(ensemble)).toEqual(['other']);
});

test('a server that masks the digest hash checks ACLs, so the match stays whole', async () => {
  const ensemble = createJobs();
  ensemble.node('/t/job-2/a').acl = READ_ONLY_WITH_OWNER;

  const { end, items } = await runTransferJob(createSpec(ensemble));

  expect(end.progress.leftOut).toEqual({ denied: 1 });
  expect(items.find(({ reason }) => reason === 'denied')?.message).toMatch(/skipACL=yes.*delete --recursive/);
  expect(listRemaining(ensemble)).toEqual(['job-2', 'job-2/a', 'job-2/a/b', 'other']);
});
