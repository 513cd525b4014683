/** Tests the job that deletes the matches of a filter, on an in-memory ensemble. */

import { describe, expect, test } from 'vitest';
import { randomIntBelow } from '#core/base/random.ts';
import { OPEN_ACL, type Acl } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import type { MatchDeletionSpec } from '#core/transfer/api.ts';
import { createZnodeUsageInspector } from '#features/lenses/service/znode-usage.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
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

const withPerms = (perms: number): Acl[] => [{ perms, id: { scheme: 'world', id: 'anyone' } }];

/** Creates /t and the given znodes below it, in this order. Each znode's data is its name. */
function createTree(paths: readonly string[], seed = 1): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(seed));
  ensemble.put('/t');
  for (const path of paths) ensemble.put(`/t/${path}`, getZnodeName(`/${path}`));
  return ensemble;
}

const createSpec = (
  ensemble: FakeTransferEnsemble,
  filter: string,
  options: Partial<MatchDeletionSpec> = {},
): MatchDeletionSpec => ({
  kind: 'deleteMatches',
  at: createLiveEnsembleSubtreeRef(ensemble.source(), '/t'),
  filter,
  keepNewest: 0,
  includeInUse: false,
  zoneMinutes: 0,
  baseline: null,
  archive: null,
  createUsageInspector: (endpoint) => createZnodeUsageInspector(endpoint, undefined),
  ...options,
});

const listRemaining = (ensemble: FakeTransferEnsemble): string[] => [...ensemble.dump('/t').keys()].slice(1);

describe('selection', () => {
  test('deletes only complete subtrees of matches, never the root, and a dry run predicts that', async () => {
    const ensemble = createTree(['t1', 't1/t2', 't3', 't3/keep', 't3/t4', 'keep', 'keep/t5']);
    ensemble.put('/t/t6', null, OPEN_ACL, CreateMode.EPHEMERAL);
    ensemble.put('/t/t7', null, withPerms(16));
    const preview = await runTransferJob(createSpec(ensemble, 'name t*'), { dryRun: true });
    expect(listRemaining(ensemble)).toHaveLength(9);
    const { end, items, images } = await runTransferJob(createSpec(ensemble, 'name t*'));
    expect(listRemaining(ensemble)).toEqual(['keep', 't3', 't3/keep', 't6', 't7']);
    expect(end.progress.leftOut).toEqual({ hasChildren: 1, ephemeral: 1, unreadable: 1 });
    expect(new Set(preview.items)).toEqual(new Set(items));
    expect(images.map(({ path }) => path)).toEqual(['/t/keep/t5', '/t/t1/t2', '/t/t1', '/t/t3/t4']);
  });

  test('below the root znode, the system znodes are skipped', async () => {
    const ensemble = createTree(['a']);
    const at = createLiveEnsembleSubtreeRef(ensemble.source(), '/');
    const { end } = await runTransferJob(createSpec(ensemble, 'kind persistent', { at }));
    expect([...ensemble.nodes.keys()]).toEqual(['/', '/zookeeper', '/zookeeper/quota']);
    expect(end.progress.leftOut).toEqual({ system: 1 });
  });

  test('compressed data that cannot be decoded does not match a negated condition', async () => {
    const ensemble = createTree(['a']);
    ensemble.put('/t/b', Uint8Array.of(0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3, 255, 255, 255, 255, 0, 0, 0, 0, 0, 0));
    const { end } = await runTransferJob(createSpec(ensemble, 'not value precious'));
    expect(listRemaining(ensemble)).toEqual(['b']);
    expect(end.progress.leftOut).toEqual({ undecodable: 1 });
  });

  test.each([
    ['value', ['spaced']],
    ['not value', ['long']],
  ])('"%s" with a pattern that is matched in steps decides every znode', async (condition, remaining) => {
    const ensemble = createTree([]);
    ensemble.put('/t/long', 'x'.repeat(5_000));
    ensemble.put('/t/spaced', `${'x'.repeat(5_000)} y`);
    const { end } = await runTransferJob(createSpec(ensemble, String.raw`${condition} ~ "\S{100,}$"`));
    expect([listRemaining(ensemble), end.progress.leftOut]).toEqual([remaining, {}]);
  });

  test('a subtree obeys an age and an exclusion beside a pattern that is matched in steps', async () => {
    const long = 'x'.repeat(5_000);
    const ensemble = createTree([]);
    for (const path of ['a', 'a/child', 'b', `b/${long}`]) ensemble.put(`/t/${path}`, path.length === 1 ? long : null);
    const filter = String.raw`value ~ "\S{100,}$" not changed before 1969-12-31 not name ~ "x{100,}$"`;
    const { end } = await runTransferJob(createSpec(ensemble, filter, { subtrees: true }));
    expect([listRemaining(ensemble), end.progress.leftOut]).toEqual([['b', `b/${long}`], { excluded: 1 }]);
  });

  test.each([
    '',
    '  ',
    'size >',
    'not owner 10.0.0.1',
    'not kind container',
    'name != a*',
    'not below /a',
    'not below /t/b',
    'path != /t/A',
  ])('rejects the filter "%s"', async (text) => {
    const ensemble = createTree(['a']);
    expect((await runTransferJob(createSpec(ensemble, text))).end.failure?.code).toBe('BadOptions');
    expect(listRemaining(ensemble)).toEqual(['a']);
  });

  test('a dry run reports dates, samples and ineffective exclusions', async () => {
    const ensemble = createTree(['a', 'b', 'keep', 'keep/c', 'keep/d', 'sub', 'sub/e']);
    const filter = 'not below /t/sub name != keep not name Typo not changed before 1969-12-31';
    const { end } = await runTransferJob(createSpec(ensemble, filter, { keepNewest: 1, zoneMinutes: 60 }), {
      dryRun: true,
    });
    expect({ ...end.filterPreview, kept: end.filterPreview?.kept.toSorted() }).toEqual({
      times: [{ condition: 'not changed before 1969-12-31', field: 'mtime', before: false, atMs: -25 * 3_600_000 }],
      selected: ['/t/a', '/t/keep/c'],
      kept: ['/t/b', '/t/keep', '/t/keep/d', '/t/sub'],
      unusedExclusions: ['not name Typo'],
      belowExcluded: ['/t/keep/c'],
    });
  });

  test.each([
    ['path /t/{a,b}', 'path like "/t/{a,b}"'],
    ['name a or name {b,c}', undefined],
    ['name c', undefined],
  ])('a dry run of "%s" suggests %s', async (filter, suggestion) => {
    const { end } = await runTransferJob(createSpec(createTree(['a', 'b']), filter), { dryRun: true });
    expect(end.filterPreview?.suggestedCondition).toBe(suggestion);
  });

  test('keepNewest keeps the last created matches of each parent with their subtrees', async () => {
    const releases = ['x/r3', 'x/r1', 'x/r2'].flatMap((path) => [path, `${path}/r-a`, `${path}/r-b`, `${path}/r-c`]);
    const ensemble = createTree(['x', ...releases, 'x/other', 'y', 'y/r1', 'y/r2', 'y/r3', 'z', 'z/r1']);
    await runTransferJob(createSpec(ensemble, 'name r*', { keepNewest: 2 }));
    expect(listRemaining(ensemble)).toEqual(['x', 'x/other', ...releases.slice(4), 'y', 'y/r2', 'y/r3', 'z', 'z/r1']);
  });

  test.each([
    ['in order', [0, 1, 2, 3, 4, 5, 6, 7], [5, 6, 7], 0],
    ['partly imported again', [5, 6, 7, 0, 1, 2, 3, 4], [2, 3, 4, 5, 6, 7], 3],
    ['continued after a counter reset', [4, 5, 6, 7, 8, 9, 0], [0, 7, 8, 9], 1],
  ])('keepNewest keeps the newest by czxid and by number of a sequence %s', async (_name, created, kept, extra) => {
    const toName = (number: number): string => `job-000000000${number}`;
    const ensemble = createTree(created.map(toName));
    const { end } = await runTransferJob(createSpec(ensemble, 'name job-*', { keepNewest: 3 }));
    expect(listRemaining(ensemble)).toEqual(kept.map(toName));
    expect(end.warnings?.find(({ kind }) => kind === 'keptByNumber')?.count ?? 0).toBe(extra);
  });

  test('keepNewest also applies to a matching parent that remains because of a deep descendant', async () => {
    const ensemble = createTree(['r1', 'r1/r1', 'r2', 'r2/r1', 'r2/r1/young', 'r2/r2', 'r2/r3', 'r3']);
    await runTransferJob(createSpec(ensemble, 'name r*', { keepNewest: 1 }));
    expect(listRemaining(ensemble)).toEqual(['r2', 'r2/r1', 'r2/r1/young', 'r2/r3', 'r3']);
  });

  test('skips what changed or appeared after the preview', async () => {
    const ensemble = createTree(['b', 'd', 'd/child', 'a']);
    const baseline = { atMs: 0, zxid: ensemble.zxid };
    ensemble.remove('/t/d/child');
    ensemble.set('/t/b', null);
    ensemble.put('/t/c');
    await runTransferJob(createSpec(ensemble, 'kind persistent', { baseline }));
    expect(listRemaining(ensemble)).toEqual(['b', 'c', 'd']);
  });
});

describe('changes between the match and the deletion', () => {
  const changes: Record<string, (ensemble: FakeTransferEnsemble) => void> = {
    'new data': (ensemble) => ensemble.set('/t/p/a', null),
    'an ACL that hides the stat': (ensemble) => {
      ensemble.existsNeedsRead = true;
      ensemble.setAcl('/t/p/a', withPerms(16));
    },
    'a new ACL': (ensemble) => ensemble.setAcl('/t/p/a', withPerms(1)),
    'a new child': (ensemble) => ensemble.put('/t/p/a/child'),
    'a child that came and went': (ensemble) => {
      ensemble.put('/t/p/a/child');
      ensemble.remove('/t/p/a/child');
    },
    'a recreation': (ensemble) => {
      ensemble.remove('/t/p/a');
      ensemble.put('/t/p/a');
    },
  };
  test.each(Object.entries(changes))('%s spares the znode and its parent', async (_name, change) => {
    const ensemble = createTree(['p', 'p/a', 'p/b']);
    const save = (): Promise<void> => Promise.resolve(change(ensemble));
    const { items } = await runTransferJob(createSpec(ensemble, 'kind persistent'), {}, { before: { save } });
    expect(['p/a', 'p/b', 'p'].flatMap((path) => listJobOutcomesForPath(items, path))).toEqual([
      'leave changed',
      'remove',
      expect.stringMatching(/^leave (hasChildren|changed)$/),
    ]);
  });

  test('a rejected delete fails alone, although it shares a multi with others', async () => {
    const ensemble = createTree(['locked', 'locked/x1', 'open', 'open/x2']);
    ensemble.setAcl('/t/locked', withPerms(1));
    const { items } = await runTransferJob(createSpec(ensemble, 'name x*'));
    expect(items.map(({ action, reason }) => `${action} ${reason}`).sort()).toEqual(['fail NoAuth', 'remove null']);
  });
});

describe('warnings', () => {
  test('a counter reset and a held lock are reported before the deletion', async () => {
    const ensemble = createTree(['emptied', 'emptied/x', 'plain', 'plain/a', 'queue', 'queue/n-0000000000', 'lock']);
    ensemble.remove('/t/emptied/x');
    ensemble.put('/t/lock/lock-0000000000', null, OPEN_ACL, CreateMode.EPHEMERAL);
    const seen: unknown[] = [];
    await runTransferJob(
      createSpec(ensemble, 'below /t'),
      { ephemerals: true },
      { onWarnings: (warnings) => seen.push(listRemaining(ensemble).length, ...warnings) },
    );
    expect(seen).toEqual([
      7,
      { kind: 'counterReset', count: 3, paths: ['/t/emptied', '/t/lock', '/t/queue'] },
      { kind: 'heldLock', count: 1, paths: ['/t/lock/lock-0000000000'] },
      { kind: 'notRestorable', count: 1, paths: ['/t/lock/lock-0000000000'] },
    ]);
  });

  test('ClickHouse log entries that a replica needs are deleted only on request', async () => {
    const entries = [0, 1, 2].map((index) => `log/log-000000000${index}`);
    const ensemble = createTree(['columns', 'blocks', 'log', ...entries, 'replicas', 'replicas/a', 'replicas/b']);
    ensemble.put('/t/metadata', 'metadata format version: 1');
    ensemble.put('/t/replicas/a/log_pointer', '3');
    ensemble.put('/t/replicas/b/log_pointer', '1');
    const first = await runTransferJob(createSpec(ensemble, 'name log-*'));
    expect(listRemaining(ensemble).filter((path) => path.startsWith('log/'))).toEqual(entries.slice(1));
    expect(first.end.warnings).toMatchObject([{ kind: 'inUseSkipped', count: 2 }]);
    const forced = await runTransferJob(createSpec(ensemble, 'name log-* or name = blocks', { includeInUse: true }));
    expect(forced.end.progress.counts.remove).toBe(3);
    expect(forced.end.warnings).toMatchObject([
      { kind: 'inUse', count: 2 },
      { kind: 'applicationData', paths: ['/t/blocks'] },
    ]);
  });
});

describe('interruptions', () => {
  /** Returns a clock on which every batch is due after a few znodes. */
  function createFastClock(wallMs = 0): typeof nodeJsClock {
    let nowMs = 0;
    return { ...nodeJsClock, monotonicMs: () => (nowMs += 20), wallMs: () => wallMs };
  }

  function createRandomTree(seed: number): FakeTransferEnsemble {
    const ensemble = createTree([], seed);
    const paths = ['/t'];
    for (let index = 0; index < 80; index++) {
      const name = `${randomIntBelow(ensemble.random, 8) === 0 ? 'keep' : 'old'}${String((index * 37) % 80).padStart(seed % 4 === 1 ? 10 : 0, '0')}`;
      const path = `${paths[randomIntBelow(ensemble.random, Math.min(paths.length, 12))]}/${name}`;
      ensemble.put(path, name);
      paths.push(path);
    }
    return ensemble;
  }

  async function restore(ensemble: FakeTransferEnsemble, archive: MemoryExportFile): Promise<void> {
    const sides = {
      from: createExportFileSubtreeRef(archive),
      to: createLiveEnsembleSubtreeRef(ensemble.source(), '/t'),
    };
    const { end } = await runTransferJob({ kind: 'write', ...sides, policy: 'stop', removeExtra: false, only: null });
    if (end.failure !== null) throw end.failure;
  }

  test.each([1, 2, 3, 4, 5, 6, 7, 8])('crashes and lost replies do not change the result (seed %i)', async (seed) => {
    // The fake's znodes are from 1970. A resumed run whose later clock moved the cut-off would match nothing.
    const filter = 'name old* and created within 1 h';
    const keepNewest = seed % 2;
    const reference = createRandomTree(seed);
    const expected = await runTransferJob(
      createSpec(reference, filter, { keepNewest }),
      {},
      { clock: createFastClock() },
    );
    expect(expected.end.progress.counts.remove).toBeGreaterThan(10);
    const ensemble = createRandomTree(seed);
    const original = ensemble.dump('/t');
    let archive = new MemoryExportFile();
    let log = new MemoryAppendLog();
    for (;;) {
      const clock = createFastClock(log.lines.length > 1 ? 86_400_000 : 0);
      const { job } = startTransferJob(createSpec(ensemble, filter, { keepNewest, archive }), {}, { log, clock });
      let writesLeft = 2 + randomIntBelow(ensemble.random, 6);
      const crashed = new Promise<null>((resolve) => {
        ensemble.fault = (operation, _path, session) => {
          if (operation !== 'multi' && operation !== 'delete') return null;
          if (--writesLeft > 0) return randomIntBelow(ensemble.random, 4) === 0 ? 'cut' : null;
          session.abandon();
          resolve(null);
          return 'drop';
        };
      });
      const end = await Promise.race([job.run(), crashed]);
      if (end !== null) {
        expect(end.progress.counts).toEqual(expected.end.progress.counts);
        break;
      }
      archive.kill(ensemble.random);
      archive = new MemoryExportFile(archive.bytes);
      log = new MemoryAppendLog(log.lines);
      archive.durable = archive.bytes.length;
    }
    ensemble.fault = () => null;
    expect(ensemble.dump('/t')).toEqual(reference.dump('/t'));
    await restore(ensemble, archive);
    expect(ensemble.dump('/t')).toEqual(original);
  });

  test('an archive without a trailer restores the deleted znodes if the user accepts it', async () => {
    const ensemble = createTree(['a', 'b']);
    const original = ensemble.dump('/t');
    const archive = new MemoryExportFile();
    await runTransferJob(createSpec(ensemble, 'kind persistent', { archive }));
    const lastLine = archive.bytes.lastIndexOf(0x0a, -2) + 1;
    const torn = new MemoryExportFile(archive.bytes.slice(0, lastLine + 5));
    await expect(restore(ensemble, torn)).rejects.toThrow('--allow-edited --policy skip');
    await restore(ensemble, Object.assign(torn, { edited: true }));
    expect(ensemble.dump('/t')).toEqual(original);
  });

  test('the archive of a cancelled job can be imported, and the job does not resume without it', async () => {
    const ensemble = createRandomTree(1);
    const original = ensemble.dump('/t');
    const archive = new MemoryExportFile();
    const log = new MemoryAppendLog();
    const { job } = startTransferJob(
      createSpec(ensemble, 'name old*', { archive }),
      {},
      { log, clock: createFastClock() },
    );
    ensemble.after = (operation) => operation === 'multi' && job.cancel();
    expect(await job.run()).toMatchObject({ state: 'cancelled', resumable: true });
    const remaining = ensemble.dump('/t');
    expect(remaining.size).toBeLessThan(original.size);
    const resumed = await runTransferJob(
      createSpec(ensemble, 'name old*', { archive: new MemoryExportFile() }),
      {},
      { log },
    );
    expect(resumed.end.failure?.message).toContain('is missing or damaged');
    expect(ensemble.dump('/t')).toEqual(remaining);
    await restore(ensemble, archive);
    expect(ensemble.dump('/t')).toEqual(original);
  });
});
