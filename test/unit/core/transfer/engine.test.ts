/** Runs jobs on an in-memory ensemble, and checks their effects and their reports. */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { OPEN_ACL, type Acl } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import {
  dumpNonEphemeralZnodes,
  createExportFileSubtreeRef,
  FakeTransferEnsemble,
  listJobOutcomesForPath,
  createFakeEnsembleWithRandomTree,
  createLiveEnsembleSubtreeRef,
  MemoryExportFile,
  MemoryAppendLog,
  runTransferJob,
  createSeededRandom,
} from './engine-helpers.ts';

const ALICE = { scheme: 'digest', id: 'alice:hash' };
const ALL_ALICE: readonly Acl[] = [{ perms: 31, id: ALICE }];
const writeOptions = { policy: 'skip', removeExtra: false, only: null } as const;
const createEmptyEnsemble = (): FakeTransferEnsemble => new FakeTransferEnsemble(createSeededRandom(9));

describe('export and import', () => {
  test.each([1, 2, 3])('an import restores exactly what was exported (seed %i)', async (seed) => {
    const ensemble = createFakeEnsembleWithRandomTree(seed, 400);
    const file = new MemoryExportFile();
    const { end } = await runTransferJob({
      kind: 'export',
      from: createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), '/src'),
      to: file,
    });
    const expected = dumpNonEphemeralZnodes(ensemble, '/src');
    expect(end).toMatchObject({ state: 'done', failure: null, changed: 0 });
    expect(end.progress.counts.create).toBe(expected.size);
    expect(file.finished).toBe(true);
    const checked = await validateExportFile(file, nodeJsTransferPlatformUtils, () => undefined);
    expect(checked.nodes).toBe(expected.size);

    const target = createEmptyEnsemble();
    target.put('/dst');
    target.remove('/dst');
    const imported = await runTransferJob({
      kind: 'write',
      from: createExportFileSubtreeRef(file),
      to: createLiveEnsembleSubtreeRef(target.source({ ids: [ALICE] }), '/dst'),
      ...writeOptions,
    });
    expect(imported.end.state).toBe('done');
    expect(target.dump('/dst')).toEqual(expected);
    expect(imported.end.progress.counts).toMatchObject({ create: expected.size, fail: 0, leave: 0 });
  });

  test('a subtree of a file can be imported, and a missing subtree is an error', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(4, 200);
    const file = new MemoryExportFile();
    await runTransferJob({
      kind: 'export',
      from: createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), '/src'),
      to: file,
    });
    const part = [...dumpNonEphemeralZnodes(ensemble, '/src').keys()].find(
      (path) => dumpNonEphemeralZnodes(ensemble, `/src/${path}`).size > 5 && path !== '',
    ) as string;
    const target = createEmptyEnsemble();
    await runTransferJob({
      kind: 'write',
      from: createExportFileSubtreeRef(file, part),
      to: createLiveEnsembleSubtreeRef(target.source({ ids: [ALICE] }), '/part'),
      ...writeOptions,
    });
    expect(target.dump('/part')).toEqual(dumpNonEphemeralZnodes(ensemble, `/src/${part}`));
    const { end } = await runTransferJob({
      kind: 'write',
      from: createExportFileSubtreeRef(file, 'no/such'),
      to: createLiveEnsembleSubtreeRef(target.source(), '/part2'),
      ...writeOptions,
    });
    expect(end.failure?.code).toBe('NotInFile');
  });

  test('a damaged file is rejected before anything is written', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(5, 50);
    const file = new MemoryExportFile();
    await runTransferJob({ kind: 'export', from: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'), to: file });
    const target = createEmptyEnsemble();
    const truncated = new MemoryExportFile(file.bytes.slice(0, file.bytes.length - 20));
    const { end } = await runTransferJob({
      kind: 'write',
      from: createExportFileSubtreeRef(truncated),
      to: createLiveEnsembleSubtreeRef(target.source(), '/dst'),
      ...writeOptions,
    });
    expect(end).toMatchObject({ state: 'stopped', resumable: false, failure: { code: 'BadExport' } });
    expect(target.requests.get('create') ?? 0).toBe(0);
  });

  test('an export reports skipped ephemeral, system and unreadable znodes', async () => {
    const ensemble = createEmptyEnsemble();
    ensemble.put('/a', 'x');
    ensemble.put('/a/eph', null, undefined, CreateMode.EPHEMERAL);
    ensemble.put('/a/secret', 'y', ALL_ALICE);
    ensemble.put('/a/secret/below', 'z');
    const file = new MemoryExportFile();
    const { end, items } = await runTransferJob({
      kind: 'export',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/'),
      to: file,
    });
    expect(end.progress.leftOut).toEqual({ ephemeral: 1, system: 1, unreadable: 1 });
    expect(listJobOutcomesForPath(items, 'a/eph')).toEqual(['leave ephemeral']);
    expect(listJobOutcomesForPath(items, 'zookeeper')).toEqual(['leave system']);
    expect(listJobOutcomesForPath(items, 'a/secret')).toEqual(['leave unreadable']);
    expect(decodeUtf8(file.bytes)).toContain('"left":{"ephemeral":1,"system":1,"unreadable":1,"vanished":0}');
  });

  test('below a chroot, /zookeeper is exported like any other znode', async () => {
    const ensemble = createEmptyEnsemble();
    for (const path of ['/root', '/root/zookeeper', '/root/x']) ensemble.put(path, path);
    const { end } = await runTransferJob({
      kind: 'export',
      from: createLiveEnsembleSubtreeRef(ensemble.source({ chroot: '/root' }), '/'),
      to: new MemoryExportFile(),
    });
    expect(end.progress.counts).toMatchObject({ create: 3, leave: 0 });
  });

  test('an export fails if its root is missing or unreadable', async () => {
    const ensemble = createEmptyEnsemble();
    ensemble.put('/secret', null, ALL_ALICE);
    const none = await runTransferJob({
      kind: 'export',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/none'),
      to: new MemoryExportFile(),
    });
    expect(none.end).toMatchObject({ state: 'stopped', failure: { code: 'NoNode' } });
    const secret = await runTransferJob({
      kind: 'export',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/secret'),
      to: new MemoryExportFile(),
    });
    expect(secret.end).toMatchObject({ state: 'stopped', failure: { code: 'NoAuth' } });
  });

  test('a znode that changes after the export starts is marked as changed', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(6, 300);
    const file = new MemoryExportFile();
    let seen = 0;
    ensemble.after = (operation) => {
      if (operation === 'multiRead' && seen++ === 0) ensemble.set('/src', new Uint8Array([1]));
      if (operation === 'sync' && seen === 0) ensemble.put('/src/zz', 'late');
    };
    const { end, items } = await runTransferJob({
      kind: 'export',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'),
      to: file,
    });
    expect(listJobOutcomesForPath(items, 'zz')).toEqual(['create changed']);
    expect(end.changed).toBeGreaterThanOrEqual(1);
    expect(decodeUtf8(file.bytes)).toContain('"changed":true');
  });

  test('a dry run writes nothing and reports what would happen', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(7, 60);
    const file = new MemoryExportFile();
    const { end } = await runTransferJob(
      { kind: 'export', from: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'), to: file },
      { dryRun: true },
    );
    expect(file.bytes.length).toBe(0);
    expect(end.progress.counts.create).toBe(dumpNonEphemeralZnodes(ensemble, '/src').size);
    const before = ensemble.dump('/');
    const write = await runTransferJob(
      {
        kind: 'write',
        from: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'),
        to: createLiveEnsembleSubtreeRef(ensemble.source(), '/dst'),
        ...writeOptions,
      },
      { dryRun: true },
    );
    expect(write.end.progress.counts.create).toBe(dumpNonEphemeralZnodes(ensemble, '/src').size);
    expect(write.items.filter(({ action }) => action === 'create')).toHaveLength(
      dumpNonEphemeralZnodes(ensemble, '/src').size,
    );
    expect(ensemble.dump('/')).toEqual(before);
    const deletion = await runTransferJob(
      { kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/src') },
      { dryRun: true },
    );
    expect(deletion.end.progress.counts.remove).toBeGreaterThan(0);
    expect(ensemble.dump('/')).toEqual(before);
  });
});

describe('conflict policies and selections', () => {
  const createOverlappingTrees = (): FakeTransferEnsemble => {
    const ensemble = createEmptyEnsemble();
    for (const path of [
      '/a',
      '/a/same',
      '/a/other',
      '/a/new',
      '/b',
      '/b/same',
      '/b/other',
      '/b/extra',
      '/b/extra/below',
    ])
      ensemble.put(path, 'v');
    ensemble.set('/b/other', new Uint8Array([9]));
    return ensemble;
  };
  const copy = (
    ensemble: FakeTransferEnsemble,
    policy: 'skip' | 'unchanged' | 'overwrite' | 'stop',
    removeExtra = false,
  ) =>
    runTransferJob({
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
      to: createLiveEnsembleSubtreeRef(ensemble.source(), '/b'),
      policy,
      removeExtra,
      only: null,
    });

  test('"skip" keeps existing znodes', async () => {
    const ensemble = createOverlappingTrees();
    const { end, items } = await copy(ensemble, 'skip', true);
    expect(listJobOutcomesForPath(items, 'other')).toEqual(['leave exists']);
    expect(ensemble.node('/b/other').data).toEqual(new Uint8Array([9]));
    expect(ensemble.nodes.has('/b/extra')).toBe(true);
    expect(end.progress.counts).toMatchObject({ create: 1, same: 2, leave: 1, remove: 0 });
  });

  test('"overwrite" stores before-images, replaces differing znodes and removes extra ones', async () => {
    const ensemble = createOverlappingTrees();
    const { images } = await copy(ensemble, 'overwrite', true);
    expect(ensemble.dump('/b')).toEqual(ensemble.dump('/a'));
    expect(images.map(({ path, action }) => `${action} ${path}`).sort()).toEqual([
      'create /b/new',
      'delete /b/extra',
      'delete /b/extra/below',
      'setData /b/other',
    ]);
    expect(images.find(({ path }) => path === '/b/other')?.data).toEqual(new Uint8Array([9]));
  });

  test('"stop" ends the job at the first difference', async () => {
    const ensemble = createOverlappingTrees();
    const { end } = await copy(ensemble, 'stop');
    expect(end).toMatchObject({ state: 'stopped', failure: { code: 'Exists' } });
    expect(ensemble.node('/b/other').data).toEqual(new Uint8Array([9]));
  });

  test('"unchanged" skips a znode that was modified after the export', async () => {
    const ensemble = createEmptyEnsemble();
    for (const path of ['/a', '/a/touched', '/a/as-it-was']) ensemble.put(path, 'then');
    const file = new MemoryExportFile();
    await runTransferJob({ kind: 'export', from: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'), to: file });
    ensemble.set('/a/touched', new Uint8Array([1]));
    const { items } = await runTransferJob({
      kind: 'write',
      from: createExportFileSubtreeRef(file),
      to: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
      ...writeOptions,
      policy: 'unchanged',
    });
    expect(listJobOutcomesForPath(items, 'touched')).toEqual(['leave changed']);
    expect(ensemble.node('/a/touched').data).toEqual(new Uint8Array([1]));
  });

  test('a selection copies only the selected znodes, with or without their descendants', async () => {
    const ensemble = createEmptyEnsemble();
    for (const path of ['/a', '/a/x', '/a/x/1', '/a/y', '/a/y/1', '/b']) ensemble.put(path, 'v');
    const only = [
      { path: 'x', below: false },
      { path: 'y', below: true },
    ];
    await runTransferJob({
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
      to: createLiveEnsembleSubtreeRef(ensemble.source(), '/b'),
      ...writeOptions,
      only,
    });
    expect([...ensemble.dump('/b').keys()]).toEqual(['', 'x', 'y', 'y/1']);
  });

  test('selected subtrees can be copied into a sibling, but not into themselves', async () => {
    const ensemble = createEmptyEnsemble();
    for (const path of ['/a', '/a/x', '/a/x/1', '/a/y', '/a/kept']) ensemble.put(path, 'v');
    const copy = (...names: string[]) =>
      runTransferJob({
        kind: 'write',
        from: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
        to: createLiveEnsembleSubtreeRef(ensemble.source(), '/a/kept'),
        ...writeOptions,
        only: names.map((path) => ({ path, below: true })),
      });
    expect((await copy('x', 'y')).end.state).toBe('done');
    expect([...ensemble.dump('/a/kept').keys()]).toEqual(['', 'x', 'x/1', 'y']);
    expect((await copy('x', 'kept')).end.failure?.code).toBe('IntoItself');
  });

  test('an export of a selection contains only the selected znodes and their root', async () => {
    const ensemble = createEmptyEnsemble();
    for (const path of ['/a', '/a/x', '/a/x/1', '/a/y', '/a/y/1', '/b']) ensemble.put(path, 'v');
    const file = new MemoryExportFile();
    const { end } = await runTransferJob({
      kind: 'export',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
      to: file,
      only: [{ path: 'x', below: true }],
    });
    expect(end).toMatchObject({ state: 'done', progress: { nodes: 3, nodesTotal: 3 } });
    await runTransferJob({
      kind: 'write',
      from: createExportFileSubtreeRef(file),
      to: createLiveEnsembleSubtreeRef(ensemble.source(), '/c'),
      ...writeOptions,
    });
    expect([...ensemble.dump('/c').keys()]).toEqual(['', 'x', 'x/1']);
  });

  test('the policy also applies to a znode that is created during the job', async () => {
    const ensemble = createOverlappingTrees();
    let done = false;
    ensemble.after = (operation, path) => {
      if (operation !== 'getACL' || path !== '/b/new' || done) return;
      done = true;
      ensemble.put('/b/new', 'theirs');
    };
    const { items } = await copy(ensemble, 'skip');
    expect(done).toBe(true);
    expect(listJobOutcomesForPath(items, 'new')).toEqual(['leave exists']);
  });
});

describe('ACLs', () => {
  test('a job does not lock its session out of a znode before the children are created', async () => {
    const ensemble = createEmptyEnsemble();
    ensemble.put('/a', 'x', ALL_ALICE);
    ensemble.put('/a/b', 'y', ALL_ALICE);
    ensemble.put('/a/b/c', 'z', ALL_ALICE);
    const target = createEmptyEnsemble();
    const work = {
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), '/a'),
      to: createLiveEnsembleSubtreeRef(target.source(), '/a'),
      ...writeOptions,
    } as const;
    const { end } = await runTransferJob(work);
    expect(end.progress.counts).toMatchObject({ create: 3, fail: 0 });
    expect(target.dump('/a')).toEqual(ensemble.dump('/a'));
  });

  test('a protected znode is never readable by others during a job, and gets its final ACL on cancellation', async () => {
    const ensemble = createEmptyEnsemble();
    ensemble.put('/a', 'x', ALL_ALICE);
    for (let i = 0; i < 500; i++) ensemble.put(`/a/${i}`, 'y', ALL_ALICE);
    const target = createEmptyEnsemble();
    const work = {
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), '/a'),
      to: createLiveEnsembleSubtreeRef(target.source(), '/a'),
      ...writeOptions,
    } as const;
    const readable: string[] = [];
    const { startTransferJob } = await import('./engine-helpers.ts');
    const { job } = startTransferJob(work);
    target.after = (operation, path) => {
      for (const [nodePath, node] of target.nodes) {
        if (nodePath.startsWith('/a') && node.acl.some(({ id, perms }) => id.scheme === 'world' && (perms & 3) !== 0))
          readable.push(nodePath);
      }
      if (operation === 'create' && path === '/a/20') job.cancel();
    };
    const end = await job.run();
    expect(end.state).toBe('cancelled');
    expect(readable).toEqual([]);
    expect(target.node('/a').acl).toEqual(ALL_ALICE);
  });

  test("a masked ACL entry is replaced by the session's own identity", async () => {
    const source = createEmptyEnsemble();
    const seenAs: readonly Acl[] = [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }, ...ALL_ALICE];
    source.put('/a', 'x', seenAs);
    const bob = { scheme: 'digest', id: 'bob:hash' };
    const target = createEmptyEnsemble();
    const work = {
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(source.source({ ids: [bob] }), '/a'),
      to: createLiveEnsembleSubtreeRef(target.source({ ids: [bob] }), '/a'),
      ...writeOptions,
    } as const;
    const { items } = await runTransferJob(work);
    expect(listJobOutcomesForPath(items, '')).toEqual(['create aclMasked']);
    expect(target.node('/a').acl).toEqual([
      { perms: 1, id: { scheme: 'world', id: 'anyone' } },
      { perms: 31, id: bob },
    ]);
  });

  test('a znode is not created if all its ACL entries are masked and the session has no identity', async () => {
    const { chooseInitialAcl } = await import('#core/transfer/write/acl-rules.ts');
    const record = {
      path: '',
      kind: 'persistent',
      ttlMs: null,
      data: null,
      acl: [{ perms: 31, id: { scheme: 'digest', id: 'alice:x' } }],
      aclMasked: true,
      stat: null,
      changed: false,
    } as const;
    expect(chooseInitialAcl(record, false, { own: [], reported: null })).toMatchObject({ reason: 'aclMasked' });
  });

  test('a copy without ACLs creates open znodes below an open parent', async () => {
    const source = createEmptyEnsemble();
    source.put('/a', 'x', [{ perms: 31, id: ALICE }]);
    const target = createEmptyEnsemble();
    await runTransferJob(
      {
        kind: 'write',
        from: createLiveEnsembleSubtreeRef(source.source({ ids: [ALICE] }), '/a'),
        to: createLiveEnsembleSubtreeRef(target.source(), '/a'),
        ...writeOptions,
      },
      { acl: false },
    );
    expect(target.node('/a').acl).toEqual([{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]);
  });

  test('setAcl adds, removes and replaces entries in a subtree, and skips masked ACLs', async () => {
    const ensemble = createEmptyEnsemble();
    for (const path of ['/a', '/a/b', '/a/b/c']) ensemble.put(path, 'v');
    ensemble.put('/a/closed', null, [
      { perms: 1, id: { scheme: 'world', id: 'anyone' } },
      { perms: 31, id: ALICE },
    ]);
    const reader: Acl = { perms: 1, id: { scheme: 'ip', id: '10.0.0.1' } };
    const at = createLiveEnsembleSubtreeRef(ensemble.source(), '/a');
    const add = await runTransferJob({ kind: 'setAcl', at, acl: [reader], mode: 'add' });
    expect(listJobOutcomesForPath(add.items, 'closed')).toEqual(['leave aclMasked']);
    expect(add.end.progress.counts).toMatchObject({ change: 3, leave: 1 });
    expect(ensemble.node('/a/b/c').acl).toHaveLength(2);
    const repeated = await runTransferJob({ kind: 'setAcl', at, acl: [reader], mode: 'add' });
    expect(repeated.end.progress.counts).toMatchObject({ same: 3, change: 0 });
    await runTransferJob({ kind: 'setAcl', at, acl: [reader], mode: 'remove' });
    expect(ensemble.node('/a/b').acl).toEqual([{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]);
    // This ACL denies the job's own session all access. So the job must change children before their parents, or it
    // could not reach every znode.
    const last = await runTransferJob({ kind: 'setAcl', at, acl: ALL_ALICE, mode: 'replace' });
    expect(last.end.progress.counts).toMatchObject({ change: 3, fail: 0 });
    for (const path of ['/a', '/a/b', '/a/b/c']) expect(ensemble.node(path).acl).toEqual(ALL_ALICE);
  });
});

describe('delete', () => {
  test('removes a subtree and stores a before-image of each znode', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(11, 300);
    for (const [path, node] of ensemble.nodes) if (node.owner !== 0n) ensemble.remove(path);
    const before = ensemble.dump('/src');
    const { end, images } = await runTransferJob({
      kind: 'delete',
      at: createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), '/src'),
    });
    const { remove, leave, fail } = end.progress.counts;
    expect(remove + leave + fail).toBe(before.size);
    const readOnly = [...ensemble.dump('/src').keys()];
    // A znode cannot be deleted if its parent's ACL does not grant DELETE. The znode's ancestors then cannot be deleted
    // either.
    expect(images.length).toBe(before.size - (end.progress.leftOut['unreadable'] ?? 0));
    expect(end.progress.counts.remove).toBe(before.size - readOnly.length);
  });

  test('skips and reports znodes that changed or gained children, and their ancestors', async () => {
    const ensemble = createEmptyEnsemble();
    for (const path of ['/a', '/a/1', '/a/2', '/a/2/x', '/a/3']) ensemble.put(path, 'v');
    let isDone = false;
    ensemble.after = (operation) => {
      if (operation !== 'delete' || isDone) return;
      isDone = true;
      ensemble.set('/a/2/x', new Uint8Array([1]));
      ensemble.put('/a/3/new', 'child');
    };
    ensemble.random.uint32();
    const { items, end } = await runTransferJob({
      kind: 'delete',
      at: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
    });
    expect(end.state).toBe('done');
    expect(listJobOutcomesForPath(items, '2/x')).toEqual(['leave changed']);
    expect(listJobOutcomesForPath(items, '3')).toEqual(['leave hasChildren']);
    expect(listJobOutcomesForPath(items, '')).toEqual(['leave hasChildren']);
    expect([...ensemble.dump('/a').keys()]).toEqual(['', '2', '2/x', '3', '3/new']);
  });

  test('skips ephemeral znodes unless they are included', async () => {
    const ensemble = createEmptyEnsemble();
    ensemble.put('/a', 'v');
    ensemble.put('/a/e', null, undefined, CreateMode.EPHEMERAL);
    const { items } = await runTransferJob({
      kind: 'delete',
      at: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
    });
    expect(listJobOutcomesForPath(items, 'e')).toEqual(['leave ephemeral']);
    expect(listJobOutcomesForPath(items, '')).toEqual(['leave hasChildren']);
    await runTransferJob(
      { kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/a') },
      { ephemerals: true },
    );
    expect(ensemble.nodes.has('/a')).toBe(false);
  });

  test.each([false, true])(
    'without an undo removes an unreadable znode unless it has children (exists needs READ: %s)',
    async (existsNeedsRead) => {
      const ensemble = createEmptyEnsemble();
      ensemble.existsNeedsRead = existsNeedsRead;
      ensemble.put('/a', 'v');
      ensemble.put('/a/closed', 'x', ALL_ALICE);
      ensemble.put('/a/full', 'x', ALL_ALICE);
      ensemble.put('/a/full/below', 'y');
      const { items } = await runTransferJob(
        { kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/a') },
        { ephemerals: true },
        { before: null },
      );
      expect([...ensemble.dump('/a').keys()]).toEqual(['', 'full', 'full/below']);
      expect(listJobOutcomesForPath(items, 'closed')).toEqual([existsNeedsRead ? 'remove unreadable' : 'remove']);
      expect(listJobOutcomesForPath(items, 'full')).toEqual([
        existsNeedsRead ? 'leave hasChildren' : 'leave unreadable',
      ]);
    },
  );

  test("removes a znode that might be ephemeral only if it is the job's root or ephemerals are included", async () => {
    const ensemble = createEmptyEnsemble();
    ensemble.existsNeedsRead = true;
    ensemble.put('/a', 'v');
    ensemble.put('/a/closed', 'x', ALL_ALICE);
    const below = await runTransferJob(
      { kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/a') },
      { acl: false },
    );
    expect(listJobOutcomesForPath(below.items, 'closed')).toEqual(['leave unreadable']);
    const named = await runTransferJob(
      { kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/a/closed') },
      { acl: false },
      { before: null },
    );
    expect(listJobOutcomesForPath(named.items, '')).toEqual(['remove unreadable']);
    expect(ensemble.nodes.has('/a/closed')).toBe(false);
  });

  test('checks the version of an unreadable znode if the ADMIN permission reveals it', async () => {
    const ensemble = createEmptyEnsemble();
    ensemble.existsNeedsRead = true;
    ensemble.put('/a', 'v', [{ perms: 16, id: { scheme: 'world', id: 'anyone' } }]);
    ensemble.after = (operation) => void (operation === 'getACL' && ensemble.set('/a', null));
    const at = createLiveEnsembleSubtreeRef(ensemble.source(), '/a');
    const { items } = await runTransferJob({ kind: 'delete', at }, {}, { before: null });
    expect(listJobOutcomesForPath(items, '')).toEqual(['leave changed']);
  });
});

describe('a znode that another client deletes and recreates during a job', () => {
  // The original znode and the recreated znode both have version 0, so the server's version check cannot distinguish
  // them.
  test('is not deleted', async () => {
    const ensemble = createEmptyEnsemble();
    for (const path of ['/a', '/a/x', '/a/y']) ensemble.put(path, 'old');
    ensemble.after = (operation, path) => {
      // Replace the znodes when the job checks /a/x. By then, the job has already planned its deletes.
      if (operation !== 'exists' || path !== '/a/x') return;
      ensemble.remove('/a/x');
      ensemble.remove('/a/y');
      ensemble.remove('/a');
      ensemble.put('/a', 'new');
    };
    const { items, images } = await runTransferJob({
      kind: 'delete',
      at: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
    });
    expect(ensemble.nodes.get('/a')?.data).toEqual(new TextEncoder().encode('new'));
    expect(listJobOutcomesForPath(items, '')).toEqual(['leave changed']);
    expect(images.map(({ data }) => decodeUtf8(data as Uint8Array))).toEqual(['old', 'old', 'old']);
  });

  test('gets a new before-image before it is overwritten', async () => {
    const ensemble = createEmptyEnsemble();
    const target = createEmptyEnsemble();
    for (const path of ['/a', '/a/x', '/a/y']) {
      ensemble.put(path, 'old');
      target.put(path, 'other');
    }
    let steps = 0;
    target.after = (operation, path) => {
      if (operation !== 'exists' || path !== '/a' || !target.requests.has('getACL') || steps++ > 0) return;
      target.remove('/a/y');
      target.put('/a/y', 'new');
    };
    const work = {
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
      to: createLiveEnsembleSubtreeRef(target.source(), '/a'),
      ...writeOptions,
      policy: 'overwrite',
    } as const;
    const { images, items } = await runTransferJob(work);
    expect(listJobOutcomesForPath(items, 'y')).toEqual(['change']);
    expect(images.filter(({ path }) => path === '/a/y').map(({ data }) => decodeUtf8(data as Uint8Array))).toEqual([
      'other',
      'new',
    ]);
  });
});

describe('rejected jobs and writes', () => {
  test.each([
    [
      'the root is not deleted',
      (ensemble: FakeTransferEnsemble) =>
        ({ kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/') }) as const,
      'RootRefused',
    ],
    [
      '/zookeeper is not deleted',
      (ensemble: FakeTransferEnsemble) =>
        ({ kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/zookeeper/quota') }) as const,
      'SystemPath',
    ],
    [
      'nothing is copied into itself',
      (ensemble: FakeTransferEnsemble) =>
        ({
          kind: 'write',
          from: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'),
          to: createLiveEnsembleSubtreeRef(ensemble.source(), '/src/a'),
          ...writeOptions,
        }) as const,
      'IntoItself',
    ],
    [
      'nothing is moved onto itself',
      (ensemble: FakeTransferEnsemble) =>
        ({
          kind: 'move',
          from: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'),
          to: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'),
          policy: 'skip',
        }) as const,
      'IntoItself',
    ],
  ])('%s', async (_name, work, code) => {
    const ensemble = createFakeEnsembleWithRandomTree(12, 20);
    const before = ensemble.dump('/');
    const { end } = await runTransferJob(work(ensemble));
    expect(end).toMatchObject({ state: 'stopped', resumable: false, failure: { code } });
    expect(ensemble.dump('/')).toEqual(before);
  });

  // If the source and the target are the same znode, a move would delete the only copy of the data. That can happen
  // when one server has two host names.
  test.each([
    ['two names of one server', (ensemble: FakeTransferEnsemble) => ensemble, 'IntoItself'],
    [
      'two servers, and sessions that leave no transaction',
      (ensemble: FakeTransferEnsemble) => Object.assign(ensemble, { sessionsUseZxids: false }),
      'IntoItself',
    ],
    ['two ensembles that are alike', () => createFakeEnsembleWithRandomTree(12, 20), undefined],
  ])('a copy or move is rejected only if both sides are the same ensemble: %s', async (_name, other, code) => {
    const ensemble = createFakeEnsembleWithRandomTree(12, 20);
    const second = other(ensemble);
    second.zxid = ensemble.zxid;
    const before = ensemble.dump('/');
    const from = createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), '/src');
    for (const path of code === undefined ? ['/src'] : ['/src', '/src/a', '/src/below']) {
      const to = createLiveEnsembleSubtreeRef(second.source({ ids: [ALICE], host: 'alias' }), path);
      const copy = await runTransferJob({ kind: 'write', from, to, ...writeOptions });
      expect(copy.end.failure?.code).toBe(code);
      const move = await runTransferJob({ kind: 'move', from, to, policy: 'overwrite' });
      expect(move.end.failure?.code).toBe(code);
    }
    if (code !== undefined) expect(ensemble.dump('/')).toEqual(before);
  });

  test('a move onto itself through a chroot and another host name is rejected', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(12, 20);
    const before = ensemble.dump('/');
    const to = createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE], host: 'alias', chroot: '/src' }), '/');
    const { end } = await runTransferJob({
      kind: 'move',
      from: createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), '/src'),
      to,
      policy: 'overwrite',
    });
    expect(end.failure?.code).toBe('IntoItself');
    expect(ensemble.dump('/')).toEqual(before);
  });

  test("a znode that exceeds the target's request limit is not sent, and its descendants are skipped", async () => {
    const ensemble = createEmptyEnsemble();
    ensemble.put('/a', 'x');
    ensemble.put('/a/big', new Uint8Array(2_000));
    ensemble.put('/a/big/below', 'y');
    ensemble.put('/a/small', 'z');
    const target = createEmptyEnsemble();
    const { items, end } = await runTransferJob({
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
      to: createLiveEnsembleSubtreeRef(target.source({ juteMaxBuffer: 1_500 }), '/a'),
      ...writeOptions,
    });
    expect(listJobOutcomesForPath(items, 'big')).toEqual(['fail tooBig']);
    expect([...target.dump('/a').keys()]).toEqual(['', 'small']);
    expect(end.progress.leftOut['below']).toBe(1);
  });

  test('a request that makes the server close the connection fails without affecting the other znodes', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(15, 120);
    ensemble.put('/src/a poison', 'x', ALL_ALICE);
    ensemble.put('/src/a poison/below', 'x');
    ensemble.put('/src/b also', 'x');
    const target = createEmptyEnsemble();
    target.fault = (operation, path) =>
      operation === 'create' && (path === '/dst/a poison' || path === '/dst/b also') ? 'drop' : null;
    const ids = [ALICE];
    const { items, end } = await runTransferJob({
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(ensemble.source({ ids }), '/src'),
      to: createLiveEnsembleSubtreeRef(target.source({ ids }), '/dst'),
      ...writeOptions,
    });
    expect(end.state).toBe('done');
    const failed = items.filter(({ action }) => action === 'fail').map(({ path, reason }) => `${path} ${reason}`);
    expect(failed).toEqual(['a poison ConnectionLoss', 'b also ConnectionLoss']);
    const expected = dumpNonEphemeralZnodes(ensemble, '/src');
    for (const path of ['a poison', 'a poison/below', 'b also']) expected.delete(path);
    expect(target.dump('/dst')).toEqual(expected);
  });

  test("a job fails if the target's parent is missing", async () => {
    const ensemble = createFakeEnsembleWithRandomTree(15, 20);
    const { end } = await runTransferJob({
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'),
      to: createLiveEnsembleSubtreeRef(ensemble.source(), '/no/such'),
      ...writeOptions,
    });
    expect(end).toMatchObject({
      state: 'stopped',
      failure: { code: 'NoNode', reason: { key: 'reason.noParent', params: { path: '/no' } } },
    });
  });

  test('an unreadable parent or an unreadable existing target does not prevent a copy', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(15, 20);
    ensemble.existsNeedsRead = true;
    ensemble.put('/drop', 'box', [{ perms: 4, id: { scheme: 'world', id: 'anyone' } }]);
    await runTransferJob({
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), '/src'),
      to: createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), '/drop/new'),
      ...writeOptions,
    });
    expect(ensemble.dump('/drop/new')).toEqual(dumpNonEphemeralZnodes(ensemble, '/src'));
    const { items } = await runTransferJob({
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), '/src'),
      to: createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), '/drop'),
      ...writeOptions,
    });
    expect(listJobOutcomesForPath(items, '')).toEqual(['leave unreadable']);
    const [first] = [...dumpNonEphemeralZnodes(ensemble, '/src').keys()].filter((path) => path !== '');
    expect(ensemble.nodes.has(`/drop/${first as string}`)).toBe(true);
  });

  test('a failed create is reported once, not for each descendant', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(13, 200);
    const target = createEmptyEnsemble();
    target.setAcl('/', [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }]);
    const { items, end } = await runTransferJob({
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'),
      to: createLiveEnsembleSubtreeRef(target.source(), '/dst'),
      ...writeOptions,
    });
    expect(items.filter(({ action }) => action === 'fail').map(({ path, reason }) => `${path}:${reason}`)).toEqual([
      ':NoAuth',
    ]);
    expect(end.progress.leftOut['below']).toBeGreaterThan(100);
  });
});

describe('move', () => {
  test('copies the whole subtree, then deletes the source', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(14, 300);
    for (const [path, node] of ensemble.nodes) {
      if (node.owner !== 0n) ensemble.remove(path);
      else ensemble.setAcl(path, [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]);
    }
    const before = ensemble.dump('/src');
    const { end } = await runTransferJob({
      kind: 'move',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'),
      to: createLiveEnsembleSubtreeRef(ensemble.source(), '/dst'),
      policy: 'skip',
    });
    expect(end.state).toBe('done');
    expect(ensemble.dump('/dst')).toEqual(before);
    expect(ensemble.nodes.has('/src')).toBe(false);
  });

  function setUpMove() {
    const ensemble = createEmptyEnsemble();
    for (const path of ['/a', '/a/x', '/b', '/b/own']) ensemble.put(path, 'v');
    const at = (path: string) => createLiveEnsembleSubtreeRef(ensemble.source(), path);
    const work = { kind: 'move', from: at('/a'), to: at('/b'), policy: 'skip' } as const;
    return { ensemble, work, list: (path: string) => [...ensemble.dump(path).keys()] };
  }

  test("keeps the target's own znodes and an ephemeral source znode", async () => {
    const { ensemble, work, list } = setUpMove();
    ensemble.put('/a/lock', 'v', OPEN_ACL, CreateMode.EPHEMERAL);
    expect((await runTransferJob(work)).end.state).toBe('done');
    expect(list('/a')).toEqual(['', 'lock']);
    expect(list('/b')).toEqual(['', 'own', 'x']);
  });

  test('a dry run changes nothing, and predicts whether the move is complete', async () => {
    const { ensemble, work } = setUpMove();
    const before = ensemble.dump('/');
    expect((await runTransferJob(work, { dryRun: true })).end.state).toBe('done');
    expect(ensemble.dump('/')).toEqual(before);
    ensemble.put('/b/x', 'other');
    expect((await runTransferJob(work, { dryRun: true })).end.failure?.code).toBe('MoveIncomplete');
  });

  test('records the ACLs of the source for undo, even if they are not copied', async () => {
    const { images } = await runTransferJob(setUpMove().work, { acl: false });
    expect(images.filter(({ action }) => action === 'delete').map(({ acl }) => acl)).toEqual([OPEN_ACL, OPEN_ACL]);
  });

  test('deletes nothing if two ACLs differ only in their masked digests', async () => {
    const { ensemble, work, list } = setUpMove();
    const everyone = { perms: 15, id: { scheme: 'world', id: 'anyone' } };
    for (const path of ['/a/y', '/b/y'])
      ensemble.put(path, 'v', [everyone, { perms: 31, id: { scheme: 'digest', id: `alice:${path}` } }]);
    expect((await runTransferJob(work)).end.failure?.code).toBe('MoveIncomplete');
    expect(list('/a')).toEqual(['', 'x', 'y']);
  });

  test('deletes nothing if the target looked like another ensemble only because its server was cut off', async () => {
    const { ensemble, work, list } = setUpMove();
    const other = ensemble.source({ host: 'zk-2.example.com' });
    let isCutOff = true;
    const open: typeof other.open = async (...args) => {
      const client = await other.open(...args);
      const sync = client.sync.bind(client);
      const getACL = client.getACL.bind(client);
      return Object.assign(client, {
        // The server catches up when the copy first looks at the target.
        getACL: (path: string) => getACL(path).finally(() => (isCutOff = false)),
        sync: async (path: string) => ({ ...(await sync(path)), ...(isCutOff && { zxid: 1n }) }),
      });
    };
    const to = createLiveEnsembleSubtreeRef({ ...other, open }, '/a');
    const { end } = await runTransferJob({ ...work, to });
    expect(isCutOff).toBe(false);
    expect(end.failure?.code).toBe('IntoItself');
    expect(list('/a')).toEqual(['', 'x']);
  });

  test('deletes nothing if a znode was not copied', async () => {
    const ensemble = createEmptyEnsemble();
    for (const path of ['/a', '/a/x', '/a/y', '/b', '/b/y']) ensemble.put(path, 'v');
    ensemble.set('/b/y', new Uint8Array([1]));
    const { end } = await runTransferJob({
      kind: 'move',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
      to: createLiveEnsembleSubtreeRef(ensemble.source(), '/b'),
      policy: 'skip',
    });
    expect(end).toMatchObject({ state: 'stopped', failure: { code: 'MoveIncomplete' } });
    expect([...ensemble.dump('/a').keys()]).toEqual(['', 'x', 'y']);
  });

  test('copies a znode that was added to the source after the copy when it is resumed', async () => {
    const ensemble = createEmptyEnsemble();
    for (const path of ['/a', '/a/x', '/a/y']) ensemble.put(path, 'v');
    const work = {
      kind: 'move',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
      to: createLiveEnsembleSubtreeRef(ensemble.source(), '/b'),
      policy: 'stop',
    } as const;
    let phase = '';
    ensemble.after = (operation) => {
      if (operation === 'sync' && phase === 'verifying' && !ensemble.nodes.has('/a/z')) ensemble.put('/a/z', 'late');
    };
    const log = new MemoryAppendLog();
    const first = await runTransferJob(work, {}, { log, onProgress: (progress) => (phase = progress.phase) });
    expect(first.end).toMatchObject({ state: 'stopped', resumable: true, failure: { code: 'MoveIncomplete' } });
    expect([...ensemble.dump('/a').keys()]).toEqual(['', 'x', 'y', 'z']);
    const second = await runTransferJob(work, {}, { log });
    expect(second.end.state).toBe('done');
    expect(ensemble.nodes.has('/a')).toBe(false);
    expect([...ensemble.dump('/b').keys()]).toEqual(['', 'x', 'y', 'z']);
  });

  test('deletes nothing if an ACL was masked, because the ACL would be lost with the source', async () => {
    const ensemble = createEmptyEnsemble();
    ensemble.put('/a', 'x');
    ensemble.put('/a/b', 'y', [
      { perms: 1, id: { scheme: 'world', id: 'anyone' } },
      { perms: 31, id: ALICE },
    ]);
    const { end } = await runTransferJob({
      kind: 'move',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
      to: createLiveEnsembleSubtreeRef(ensemble.source(), '/c'),
      policy: 'skip',
    });
    const failure = { code: 'MoveIncomplete', reason: { key: 'reason.moveAclMasked', params: { path: '/a/b' } } };
    expect(end).toMatchObject({ state: 'stopped', failure });
    expect([ensemble.nodes.has('/a/b'), ensemble.nodes.has('/c/b')]).toEqual([true, false]);
  });

  test('does not delete a znode that changed after it was copied', async () => {
    const ensemble = createEmptyEnsemble();
    for (const path of ['/a', '/a/x', '/a/y']) ensemble.put(path, 'v');
    let phase = '';
    ensemble.after = (operation) => {
      if (operation === 'sync' && phase === 'removing') ensemble.set('/a/y', new Uint8Array([1]));
    };
    const work = {
      kind: 'move',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
      to: createLiveEnsembleSubtreeRef(ensemble.source(), '/b'),
      policy: 'skip',
    } as const;
    const { items, end } = await runTransferJob(work, {}, { onProgress: (progress) => (phase = progress.phase) });
    expect(end.state).toBe('done');
    expect(listJobOutcomesForPath(items, 'y')).toContain('leave changed');
    expect([...ensemble.dump('/a').keys()]).toEqual(['', 'y']);
    expect([...ensemble.dump('/b').keys()]).toEqual(['', 'x', 'y']);
  });
});

describe('compare', () => {
  test('reports znodes that exist on only one side, and differences in data and ACLs', async () => {
    const ensemble = createEmptyEnsemble();
    for (const path of ['/a', '/a/1', '/a/2', '/a/3', '/b', '/b/2', '/b/3', '/b/4']) ensemble.put(path, 'v');
    ensemble.set('/b/2', null);
    ensemble.setAcl('/b/3', ALL_ALICE);
    const { items } = await runTransferJob({
      kind: 'compare',
      a: createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), '/a'),
      b: createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), '/b'),
    });
    expect(items.map(({ path, action, differences }) => `${path} ${action} ${differences.join()}`)).toEqual([
      ' same ',
      '1 remove ',
      '2 change data',
      '3 change acl',
      '4 create ',
    ]);
  });
});
