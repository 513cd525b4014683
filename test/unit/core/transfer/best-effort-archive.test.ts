/** Tests that a best-effort archive never changes what a job does, and what the undo of a filtered deletion restores. */

import { describe, expect, test } from 'vitest';
import { ServerAtRiskError } from '#core/client/read-policy.ts';
import { clientMessages } from '#core/messages/client.ts';
import { OPEN_ACL, type Acl } from '#core/model/acl.ts';
import { ConnectionLostError, UsageError } from '#core/model/errors.ts';
import type { ConflictPolicy, JobSpec } from '#core/transfer/api.ts';
import { ArchiveBudget, type ArchiveGap } from '#core/transfer/archive/archive-budget.ts';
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

const KINDS = ['delete', 'deleteMatches', 'move'] as const;
type Kind = (typeof KINDS)[number];

const LARGE_VALUE = new Uint8Array(900_000);

const withPerms = (perms: number): Acl[] => [{ perms, id: { scheme: 'world', id: 'anyone' } }];

function createTree(paths: readonly string[], data: string | Uint8Array = 'old'): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  ensemble.put('/t');
  for (const path of paths) ensemble.put(`/t/${path}`, data);
  return ensemble;
}

const numbered = (count: number): string[] => Array.from({ length: count }, (_, index) => `n${10_000 + index}`);

function createSpec(kind: Kind, ensemble: FakeTransferEnsemble, archive?: MemoryExportFile): JobSpec {
  const at = createLiveEnsembleSubtreeRef(ensemble.source(), '/t');
  if (kind === 'delete') return { kind, at, archive };
  if (kind === 'move') return { kind, from: at, to: { ...at, path: '/u' }, policy: 'stop', archive };
  const options = { keepNewest: 0, includeInUse: false, zoneMinutes: 0, baseline: null, isUndoable: true };
  return { kind, at, filter: 'name n*', archive: archive ?? null, ...options };
}

function createBudget(gap: ArchiveGap | null = null) {
  const gaps: ArchiveGap[] = [];
  const onGap = (each: ArchiveGap) => Promise.resolve(void gaps.push(each));
  const archiveBudget = new ArchiveBudget({ gap, onGap });
  return { gaps, deps: { before: null, archiveBudget } };
}

function undo(
  kind: Kind,
  ensemble: FakeTransferEnsemble,
  file: MemoryExportFile,
  policy: ConflictPolicy = 'unchanged',
) {
  const input = { name: file.name, chunks: () => file.chunks(), edited: true };
  const from = createExportFileSubtreeRef(input, kind === 'move' ? 'source' : '');
  const to = createLiveEnsembleSubtreeRef(ensemble.source(), '/t');
  return runTransferJob({ kind: 'write', from, to, only: null, policy, removeExtra: false, isUndo: true });
}

class FailingFile extends MemoryExportFile {
  writesLeft = 0;

  override write(lines: Uint8Array): Promise<void> {
    return this.writesLeft-- > 0 ? super.write(lines) : Promise.reject(new UsageError('FileFailed', 'disk full'));
  }
}

describe.each(KINDS)('the best-effort archive of %s', (kind) => {
  test.each([
    [16, 16, []],
    [kind === 'move' ? 16 : 0, 17, ['limit']],
  ])('holds %i MB of %i MB, and the job deletes everything', async (savedCount, count, expected) => {
    const ensemble = createTree(numbered(count), new Uint8Array(1_000_000).fill(97));
    const { gaps, deps } = createBudget();
    const file = new MemoryExportFile();
    const { end } = await runTransferJob(createSpec(kind, ensemble, file), {}, deps);
    expect([end.state, gaps, ensemble.dump('/t').size]).toEqual(['done', expected, kind === 'deleteMatches' ? 1 : 0]);
    expect([file.finished, Math.floor(file.bytes.length / 1_000_000)]).toEqual([true, savedCount]);
  });

  test.each([0, 1])('lets the job finish if the archive fails after %i writes', async (writesLeft) => {
    const ensemble = createTree(numbered(600));
    const { gaps, deps } = createBudget();
    const file = Object.assign(new FailingFile(), { writesLeft });
    const { end } = await runTransferJob(createSpec(kind, ensemble, file), {}, deps);
    expect([end.state, gaps, ensemble.dump('/t').size]).toEqual(['done', ['failed'], kind === 'deleteMatches' ? 1 : 0]);
  });

  test.each([true, false])('lets a job resume, whether its archive is lost or not (%s)', async (isLost) => {
    const ensemble = createTree(numbered(2_100));
    const before = ensemble.dump('/t');
    const log = new MemoryAppendLog();
    const file = new MemoryExportFile();
    const write = file.write.bind(file);
    const { job } = startTransferJob(createSpec(kind, ensemble, file), {}, { ...createBudget().deps, log });
    file.write = (lines) => write(lines).then(() => void (file.bytes.length > 100_000 && job.cancel()));
    expect((await job.run()).state).toBe('cancelled');
    const resumed = new MemoryExportFile(isLost ? undefined : file.bytes);
    const { gaps, deps } = createBudget();
    const { end } = await runTransferJob(createSpec(kind, ensemble, resumed), {}, { ...deps, log });
    expect([end.state, gaps, ensemble.dump('/t').size < 2]).toEqual(['done', isLost ? ['failed'] : [], true]);
    if (!isLost) await undo(kind, ensemble, resumed);
    expect(ensemble.dump('/t').size === before.size).toBe(!isLost);
  });

  test.each([true, false])('treats unreadable znodes as a job without an archive does (acl: %s)', async (acl) => {
    const outcomes = [];
    for (const archive of [undefined, new MemoryExportFile()]) {
      const ensemble = createTree(['n1']);
      ensemble.put('/t/n2', 'secret', withPerms(16));
      ensemble.put('/t/n3', 'secret', withPerms(2));
      const deps = archive === undefined ? { before: null } : createBudget().deps;
      const spec = { ...createSpec(kind, ensemble, archive), isUndoable: archive !== undefined };
      const { end } = await runTransferJob(spec, { acl }, deps);
      outcomes.push([end.state, end.progress.counts, end.progress.leftOut, [...ensemble.nodes.keys()]]);
    }
    expect(outcomes[1]).toEqual(outcomes[0]);
  });
});

test.each([
  [9_999, []],
  [10_000, ['limit']],
])('a deletion with %i children restores the first 10,000 znodes', async (count, expected) => {
  const ensemble = createTree(numbered(count));
  const { gaps, deps } = createBudget();
  const file = new MemoryExportFile();
  await runTransferJob(createSpec('delete', ensemble, file), {}, deps);
  expect([gaps, ensemble.dump('/t').size]).toEqual([expected, 0]);
  await undo('delete', ensemble, file);
  expect(ensemble.dump('/t').size).toBe(10_000);
});

test.each([
  [10_000, []],
  [20_000, ['copyLimit', 'limit']],
])('a move of %i znodes restores 10,000 of its source', async (count, expected) => {
  const ensemble = createTree(numbered(count - 1));
  const { gaps, deps } = createBudget();
  const file = new MemoryExportFile();
  await runTransferJob(createSpec('move', ensemble, file), {}, deps);
  await undo('move', ensemble, file);
  expect([gaps, ensemble.dump('/t').size]).toEqual([expected, 10_000]);
});

test('a resumed move counts the saved lines of its copy and its source separately', async () => {
  const ensemble = createTree(numbered(10_000));
  const log = new MemoryAppendLog();
  const file = new MemoryExportFile();
  const { job } = startTransferJob(createSpec('move', ensemble, file), {}, { ...createBudget().deps, log });
  ensemble.after = () => void (ensemble.node('/t').children.size < 9_000 && job.cancel());
  expect((await job.run()).state).toBe('cancelled');
  ensemble.after = () => undefined;
  const resumed = new MemoryExportFile(file.bytes);
  const { gaps, deps } = createBudget('copyLimit');
  await runTransferJob(createSpec('move', ensemble, resumed), {}, { ...deps, log });
  await undo('move', ensemble, resumed);
  expect(gaps).toEqual(['limit']);
  // The znodes that were saved but not yet deleted are saved again.
  expect(ensemble.dump('/t').size).toBeGreaterThan(8_000);
});

describe.each(['delete', 'deleteMatches'] as const)('a value that %s reads only for its archive', (kind) => {
  test.each([
    ['lost', 600_000, ['lost']],
    ['withheld', 600_000, ['lost']],
    ['lost', 10, []],
  ])('ends the archive only if it is large (%s, %i bytes)', async (fault, bytes, expected) => {
    const ensemble = createTree(['p'], new Uint8Array(bytes));
    ensemble.put('/t/p/n1', 'old');
    const before = ensemble.dump('/t');
    let reads = 0;
    const source = ensemble.source({ singleReads: true });
    const open = async () => {
      const client = await source.open();
      const getData = client.getData.bind(client);
      client.getData = (path, options) => {
        if (path !== '/t/p' || ++reads > 1) return getData(path, options);
        const refusal = { reason: clientMessages.heldValue({ path, minutes: 10 }), mayWait: false };
        return Promise.reject(
          fault === 'lost' ? new ConnectionLostError('lost', false) : new ServerAtRiskError(0, refusal, () => null),
        );
      };
      return client;
    };
    const { gaps, deps } = createBudget();
    const file = new MemoryExportFile();
    const at = createLiveEnsembleSubtreeRef({ ...source, open }, '/t');
    const { end } = await runTransferJob({ ...createSpec(kind, ensemble, file), at } as JobSpec, {}, deps);
    expect([end.state, gaps, reads]).toEqual(['done', expected, bytes === 10 ? 2 : 1]);
    expect(ensemble.dump('/t').size).toBe(kind === 'delete' ? 0 : 2);
    if (bytes > 10) return expect(Buffer.from(file.bytes).toString()).not.toContain('"path":"p"');
    await undo(kind, ensemble, file);
    expect(ensemble.dump('/t')).toEqual(before);
  });
});

/** Runs a deletion of `/t`, and returns the number of large values that it reads, in all and at once. */
async function deleteAndCountReads(ensemble: FakeTransferEnsemble, spec: JobSpec, options = {}) {
  const reads = { count: 0, inFlight: 0, mostInFlight: 0 };
  const source = ensemble.source();
  const open = async () => {
    const client = await source.open();
    const getData = client.getData.bind(client);
    client.getData = (path, readOptions) => {
      if ((readOptions?.replyBytes ?? 0) <= 65_536) return getData(path, readOptions);
      reads.count++;
      reads.mostInFlight = Math.max(reads.mostInFlight, ++reads.inFlight);
      return getData(path, readOptions).finally(() => reads.inFlight--);
    };
    return client;
  };

  const { gaps, deps } = createBudget();
  const at = createLiveEnsembleSubtreeRef({ ...source, open }, '/t');
  const { end } = await runTransferJob({ ...spec, at } as JobSpec, options, deps);
  return { ...reads, gaps, deleted: end.progress.counts.remove };
}

describe.each([
  ['delete', {}],
  ['deleteMatches', {}],
  ['deleteMatches', { subtrees: true }],
  ['deleteMatches', { keepNewest: 1 }],
] as const)('the large values of %s with %j', (kind, options) => {
  const keptCount = 'keepNewest' in options ? 1 : 0;

  test('are not read if they exceed the limit, and the archive holds the small znodes', async () => {
    const ensemble = createTree(['n0', 'n5a', 'n5b'], 'small');
    for (const name of numbered(110)) ensemble.put(`/t/${name}`, LARGE_VALUE);
    const file = new MemoryExportFile();

    const reads = await deleteAndCountReads(ensemble, { ...createSpec(kind, ensemble, file), ...options });

    expect(reads).toMatchObject({ count: 0, gaps: ['limit'], deleted: (kind === 'delete' ? 114 : 113) - keptCount });
    await undo(kind, ensemble, file);
    const restored = [...ensemble.dump('/t').keys()];
    expect(restored).toEqual(expect.arrayContaining(['', 'n0', 'n5a', 'n5b']));
    expect(restored).toHaveLength(4 + keptCount);
  });

  test('end the archive at a parent, whose children could not be restored without it', async () => {
    const ensemble = createTree(['n0'], 'small');
    for (const name of numbered(20)) ensemble.put(`/t/${name}`, LARGE_VALUE);
    ensemble.put('/t/n0a', LARGE_VALUE);
    for (const name of ['n1', 'n2']) ensemble.put(`/t/n0a/${name}`, 'small');
    ensemble.put('/t/n99', 'small');
    const file = new MemoryExportFile();

    const reads = await deleteAndCountReads(ensemble, { ...createSpec(kind, ensemble, file), ...options });

    expect(reads).toMatchObject({ count: 0, gaps: ['limit'] });
    expect(new TextDecoder().decode(file.bytes)).not.toContain('n0a');
  });

  test('are read 1 MiB at a time if they fit, and are restored', async () => {
    const ensemble = createTree(numbered(12), new Uint8Array(300_000).fill(97));
    const before = ensemble.dump('/t');
    const file = new MemoryExportFile();

    const reads = await deleteAndCountReads(ensemble, { ...createSpec(kind, ensemble, file), ...options });

    expect(reads).toMatchObject({ count: 12 - keptCount, mostInFlight: 3, gaps: [] });
    await undo(kind, ensemble, file);
    expect(ensemble.dump('/t')).toEqual(before);
  });
});

test.each([500, 1_015, 1_020])(
  'a deletion reads no large value before it has seen those that follow %i small znodes',
  async (smallCount) => {
    const ensemble = createTree(numbered(smallCount), 'small');
    for (const name of numbered(20)) {
      ensemble.put(`/t/z${name}`);
      ensemble.put(`/t/z${name}/model`, LARGE_VALUE);
    }
    ensemble.put('/t/y', LARGE_VALUE);

    const reads = await deleteAndCountReads(ensemble, createSpec('delete', ensemble, new MemoryExportFile()));

    expect(reads).toMatchObject({ count: 0, gaps: ['limit'], deleted: smallCount + 42 });
  },
);

describe('a filtered deletion of large values', () => {
  test('counts only the matches that it deletes against the limit', async () => {
    const ensemble = createTree(numbered(20), LARGE_VALUE);
    const spec = { ...createSpec('deleteMatches', ensemble, new MemoryExportFile()), keepNewest: 18 };

    expect(await deleteAndCountReads(ensemble, spec)).toMatchObject({ count: 2, gaps: [], deleted: 2 });
  });

  test('reads none in a dry run, and still skips an unreadable match', async () => {
    const ensemble = createTree(numbered(20), LARGE_VALUE);
    ensemble.put('/t/n0', LARGE_VALUE, withPerms(16));
    const spec = createSpec('deleteMatches', ensemble, new MemoryExportFile());

    const reads = await deleteAndCountReads(ensemble, spec, { dryRun: true });

    expect(reads).toMatchObject({ count: 0, gaps: [], deleted: 20 });
  });

  test('reads them if its filter tests values', async () => {
    const ensemble = createTree(numbered(2), 'needle'.padEnd(100_000));
    const spec = { ...createSpec('deleteMatches', ensemble, new MemoryExportFile()), filter: 'value contains needle' };

    expect(await deleteAndCountReads(ensemble, spec)).toMatchObject({ count: 2, gaps: [], deleted: 2 });
  });

  test('does not archive a match that another client deletes before its value is read', async () => {
    const ensemble = createTree(['n1', 'n2'], LARGE_VALUE);
    const other = await ensemble.source().open();
    ensemble.after = (operation, path) => {
      if (operation === 'getData' && path === '/t/n1') void other.delete('/t/n2', -1);
    };
    const file = new MemoryExportFile();

    await deleteAndCountReads(ensemble, createSpec('deleteMatches', ensemble, file));
    ensemble.after = () => undefined;
    await undo('deleteMatches', ensemble, file);

    expect([...ensemble.dump('/t').keys()]).toEqual(['', 'n1']);
  });
});

test('a deletion reads no values once its archive has ended, nor one that could not fit', async () => {
  for (const [gap, bytes, reads] of [
    [null, 10, 1],
    ['limit', 10, 0],
    [null, 16_000_001, 0],
  ] as const) {
    const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
    ensemble.put('/t', new Uint8Array(bytes));
    const spec = createSpec('delete', ensemble, new MemoryExportFile());
    const { end } = await runTransferJob(spec, {}, createBudget(gap).deps);
    expect([end.progress.counts.remove, ensemble.requests.get('getData') ?? 0]).toEqual([1, reads]);
  }
});

test('the undo of a deletion does not invent an unreadable znode, and the archive continues after it', async () => {
  const ensemble = createTree(['z']);
  ensemble.put('/t/a', 'secret', withPerms(16));
  const { gaps, deps } = createBudget();
  const file = new MemoryExportFile();
  await runTransferJob(createSpec('delete', ensemble, file), {}, deps);
  await undo('delete', ensemble, file);
  expect([gaps, [...ensemble.dump('/t').keys()]]).toEqual([['unreadable'], ['', 'z']]);
});

describe.each(['marked', 'unmarked'])('the undo of a filtered deletion with %s ancestors', (ancestors) => {
  async function deleteMatches() {
    const ensemble = createTree(['emptied', 'emptied/n1', 'p', 'p/keep', 'p/n2', 'n3', 'n3/n4']);
    const before = ensemble.dump('/t');
    const file = new MemoryExportFile();
    await runTransferJob(createSpec('deleteMatches', ensemble, file));
    if (ancestors === 'unmarked')
      file.bytes = Buffer.from(Buffer.from(file.bytes).toString().replaceAll(',"ancestor":true', ''));
    return { ensemble, before, file, client: await ensemble.source().open() };
  }

  test.each([
    ['unchanged', { create: 3, change: 0, same: 0, leave: 1 }],
    ['overwrite', { create: 3, change: 1, same: 0, leave: 0 }],
  ] as const)('with the policy %s counts and writes only the deleted znodes', async (policy, counts) => {
    const { ensemble, file, client } = await deleteMatches();
    for (const path of ['/t', '/t/emptied']) await client.setData(path, Buffer.from('later'), -1);
    for (const path of ['/t/p/keep', '/t/p']) await client.delete(path, -1);
    for (const path of ['/t/p', '/t/n3']) ensemble.put(path, 'later', OPEN_ACL);
    const later = ensemble.dump('/t');
    expect((await undo('deleteMatches', ensemble, file, policy)).end.progress.counts).toMatchObject(counts);
    const changed = [...later].filter(([path, text]) => ensemble.dump('/t').get(path) !== text).map(([path]) => path);
    expect(changed).toEqual(policy === 'overwrite' ? ['n3'] : []);
  });

  test("does not warn about an ancestor's sequence counter", async () => {
    const { ensemble, file } = await deleteMatches();
    const { end } = await undo('deleteMatches', ensemble, file);
    expect([end.progress.counts.create, end.counters]).toEqual([4, undefined]);
  });

  test('recreates a missing ancestor with its data', async () => {
    const { ensemble, before, file, client } = await deleteMatches();
    await client.delete('/t/emptied', -1);
    await undo('deleteMatches', ensemble, file);
    expect(ensemble.dump('/t')).toEqual(before);
  });

  if (ancestors === 'marked')
    test('keeps an emptied ancestor that another client has recreated', async () => {
      const { ensemble, file, client } = await deleteMatches();
      await client.delete('/t/emptied', -1);
      ensemble.put('/t/emptied', 'later');
      const { end } = await undo('deleteMatches', ensemble, file, 'overwrite');
      expect(end.progress.counts).toMatchObject({ create: 4, change: 0 });
    });
});
