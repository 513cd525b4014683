/** Jobs on an ensemble in memory: what each leaves, and what it says. */

import { describe, expect, test } from 'vitest';
import { decodeUtf8 } from '../../../src/core/base/text.ts';
import type { Acl } from '../../../src/core/model/acl.ts';
import { CreateMode } from '../../../src/core/model/create-mode.ts';
import { checkFile } from '../../../src/core/transfer/format/open.ts';
import { nodeTransferTools } from '../../../src/platform/transfer/tools.ts';
import {
  copyable,
  fileSide,
  FakeKeeper,
  itemsAt,
  keeperWith,
  liveAt,
  MemoryFile,
  MemoryLog,
  runJob,
  seededRandom,
} from './engine-support.ts';

const ALICE = { scheme: 'digest', id: 'alice:hash' };
const ALL_ALICE: readonly Acl[] = [{ perms: 31, id: ALICE }];
const writeOptions = { policy: 'skip', removeExtra: false, only: null } as const;
const empty = (): FakeKeeper => new FakeKeeper(seededRandom(9));

describe('export and import', () => {
  test.each([1, 2, 3])('seed %i: what was exported is what is imported', async (seed) => {
    const keeper = keeperWith(seed, 400);
    const file = new MemoryFile();
    const { end } = await runJob({ kind: 'export', from: liveAt(keeper.source({ ids: [ALICE] }), '/src'), to: file });
    const expected = copyable(keeper, '/src');
    expect(end).toMatchObject({ state: 'done', failure: null, changed: 0 });
    expect(end.progress.counts.create).toBe(expected.size);
    expect(file.finished).toBe(true);
    const checked = await checkFile(file, nodeTransferTools, () => undefined);
    expect(checked.nodes).toBe(expected.size);

    const target = empty();
    target.put('/dst');
    target.remove('/dst');
    const ran = await runJob({
      kind: 'write',
      from: fileSide(file),
      to: liveAt(target.source({ ids: [ALICE] }), '/dst'),
      ...writeOptions,
    });
    expect(ran.end.state).toBe('done');
    expect(target.dump('/dst')).toEqual(expected);
    expect(ran.end.progress.counts).toMatchObject({ create: expected.size, fail: 0, leave: 0 });
  });

  test('a part of a file', async () => {
    const keeper = keeperWith(4, 200);
    const file = new MemoryFile();
    await runJob({ kind: 'export', from: liveAt(keeper.source({ ids: [ALICE] }), '/src'), to: file });
    const part = [...copyable(keeper, '/src').keys()].find(
      (path) => copyable(keeper, `/src/${path}`).size > 5 && path !== '',
    ) as string;
    const target = empty();
    await runJob({
      kind: 'write',
      from: fileSide(file, part),
      to: liveAt(target.source({ ids: [ALICE] }), '/part'),
      ...writeOptions,
    });
    expect(target.dump('/part')).toEqual(copyable(keeper, `/src/${part}`));
    const { end } = await runJob({
      kind: 'write',
      from: fileSide(file, 'no/such'),
      to: liveAt(target.source(), '/part2'),
      ...writeOptions,
    });
    expect(end.failure?.code).toBe('NotInFile');
  });

  test('a damaged file is refused before anything is written', async () => {
    const keeper = keeperWith(5, 50);
    const file = new MemoryFile();
    await runJob({ kind: 'export', from: liveAt(keeper.source(), '/src'), to: file });
    const target = empty();
    const cut = new MemoryFile(file.bytes.slice(0, file.bytes.length - 20));
    const { end } = await runJob({
      kind: 'write',
      from: fileSide(cut),
      to: liveAt(target.source(), '/dst'),
      ...writeOptions,
    });
    expect(end).toMatchObject({ state: 'stopped', resumable: false, failure: { code: 'BadExport' } });
    expect(target.requests.get('create') ?? 0).toBe(0);
  });

  test('what is left out is said: ephemerals, the system, what cannot be read', async () => {
    const keeper = empty();
    keeper.put('/a', 'x');
    keeper.put('/a/eph', null, undefined, CreateMode.EPHEMERAL);
    keeper.put('/a/secret', 'y', ALL_ALICE);
    keeper.put('/a/secret/below', 'z');
    const file = new MemoryFile();
    const { end, items } = await runJob({ kind: 'export', from: liveAt(keeper.source(), '/'), to: file });
    expect(end.progress.leftOut).toEqual({ ephemeral: 1, system: 1, unreadable: 1 });
    expect(itemsAt(items, 'a/eph')).toEqual(['leave ephemeral']);
    expect(itemsAt(items, 'zookeeper')).toEqual(['leave system']);
    expect(itemsAt(items, 'a/secret')).toEqual(['leave unreadable']);
    expect(decodeUtf8(file.bytes)).toContain('"left":{"ephemeral":1,"system":1,"unreadable":1,"vanished":0}');
  });

  test('with a chroot, /zookeeper is a node like any other', async () => {
    const keeper = empty();
    for (const path of ['/root', '/root/zookeeper', '/root/x']) keeper.put(path, path);
    const { end } = await runJob({
      kind: 'export',
      from: liveAt(keeper.source({ chroot: '/root' }), '/'),
      to: new MemoryFile(),
    });
    expect(end.progress.counts).toMatchObject({ create: 3, leave: 0 });
  });

  test('a root that is not there, or must not be read, is a failure', async () => {
    const keeper = empty();
    keeper.put('/secret', null, ALL_ALICE);
    const none = await runJob({ kind: 'export', from: liveAt(keeper.source(), '/none'), to: new MemoryFile() });
    expect(none.end).toMatchObject({ state: 'stopped', failure: { code: 'NoNode' } });
    const secret = await runJob({ kind: 'export', from: liveAt(keeper.source(), '/secret'), to: new MemoryFile() });
    expect(secret.end).toMatchObject({ state: 'stopped', failure: { code: 'NoAuth' } });
  });

  test('a node that changed behind the beginning is marked', async () => {
    const keeper = keeperWith(6, 300);
    const file = new MemoryFile();
    let seen = 0;
    keeper.after = (operation) => {
      if (operation === 'multiRead' && seen++ === 0) keeper.set('/src', new Uint8Array([1]));
      if (operation === 'sync' && seen === 0) keeper.put('/src/zz', 'late');
    };
    const { end, items } = await runJob({ kind: 'export', from: liveAt(keeper.source(), '/src'), to: file });
    expect(itemsAt(items, 'zz')).toEqual(['create changed']);
    expect(end.changed).toBeGreaterThanOrEqual(1);
    expect(decodeUtf8(file.bytes)).toContain('"changed":true');
  });

  test('a dry run writes nothing, and says what would be', async () => {
    const keeper = keeperWith(7, 60);
    const file = new MemoryFile();
    const { end } = await runJob({ kind: 'export', from: liveAt(keeper.source(), '/src'), to: file }, { dryRun: true });
    expect(file.bytes.length).toBe(0);
    expect(end.progress.counts.create).toBe(copyable(keeper, '/src').size);
    const before = keeper.dump('/');
    const write = await runJob(
      { kind: 'write', from: liveAt(keeper.source(), '/src'), to: liveAt(keeper.source(), '/dst'), ...writeOptions },
      { dryRun: true },
    );
    expect(write.end.progress.counts.create).toBe(copyable(keeper, '/src').size);
    expect(write.items.filter(({ action }) => action === 'create')).toHaveLength(copyable(keeper, '/src').size);
    expect(keeper.dump('/')).toEqual(before);
    const gone = await runJob({ kind: 'delete', at: liveAt(keeper.source(), '/src') }, { dryRun: true });
    expect(gone.end.progress.counts.remove).toBeGreaterThan(0);
    expect(keeper.dump('/')).toEqual(before);
  });
});

describe('policies', () => {
  const both = (): FakeKeeper => {
    const keeper = empty();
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
      keeper.put(path, 'v');
    keeper.set('/b/other', new Uint8Array([9]));
    return keeper;
  };
  const copy = (keeper: FakeKeeper, policy: 'skip' | 'unchanged' | 'overwrite' | 'stop', removeExtra = false) =>
    runJob({
      kind: 'write',
      from: liveAt(keeper.source(), '/a'),
      to: liveAt(keeper.source(), '/b'),
      policy,
      removeExtra,
      only: null,
    });

  test('skip leaves what is there', async () => {
    const keeper = both();
    const { end, items } = await copy(keeper, 'skip', true);
    expect(itemsAt(items, 'other')).toEqual(['leave exists']);
    expect(keeper.node('/b/other').data).toEqual(new Uint8Array([9]));
    expect(keeper.nodes.has('/b/extra')).toBe(true);
    expect(end.progress.counts).toMatchObject({ create: 1, same: 2, leave: 1, remove: 0 });
  });

  test('overwrite writes with the version that was seen, keeps an image first, and removes what is extra', async () => {
    const keeper = both();
    const { images } = await copy(keeper, 'overwrite', true);
    expect(keeper.dump('/b')).toEqual(keeper.dump('/a'));
    expect(images.map(({ path, action }) => `${action} ${path}`).sort()).toEqual([
      'create /b/new',
      'delete /b/extra',
      'delete /b/extra/below',
      'setData /b/other',
    ]);
    expect(images.find(({ path }) => path === '/b/other')?.data).toEqual(new Uint8Array([9]));
  });

  test('stop ends at the first difference', async () => {
    const keeper = both();
    const { end } = await copy(keeper, 'stop');
    expect(end).toMatchObject({ state: 'stopped', failure: { code: 'Exists' } });
    expect(keeper.node('/b/other').data).toEqual(new Uint8Array([9]));
  });

  test('unchanged overwrites only the node that was exported, untouched since', async () => {
    const keeper = empty();
    for (const path of ['/a', '/a/touched', '/a/as-it-was']) keeper.put(path, 'then');
    const file = new MemoryFile();
    await runJob({ kind: 'export', from: liveAt(keeper.source(), '/a'), to: file });
    keeper.set('/a/touched', new Uint8Array([1]));
    const { items } = await runJob({
      kind: 'write',
      from: fileSide(file),
      to: liveAt(keeper.source(), '/a'),
      ...writeOptions,
      policy: 'unchanged',
    });
    expect(itemsAt(items, 'touched')).toEqual(['leave changed']);
    expect(keeper.node('/a/touched').data).toEqual(new Uint8Array([1]));
  });

  test('only the chosen nodes, with or without what is below', async () => {
    const keeper = empty();
    for (const path of ['/a', '/a/x', '/a/x/1', '/a/y', '/a/y/1', '/b']) keeper.put(path, 'v');
    const only = [
      { path: 'x', below: false },
      { path: 'y', below: true },
    ];
    await runJob({
      kind: 'write',
      from: liveAt(keeper.source(), '/a'),
      to: liveAt(keeper.source(), '/b'),
      ...writeOptions,
      only,
    });
    expect([...keeper.dump('/b').keys()]).toEqual(['', 'x', 'y', 'y/1']);
  });

  test('chosen subtrees go to a place beside them, and not into themselves', async () => {
    const keeper = empty();
    for (const path of ['/a', '/a/x', '/a/x/1', '/a/y', '/a/kept']) keeper.put(path, 'v');
    const copy = (...names: string[]) =>
      runJob({
        kind: 'write',
        from: liveAt(keeper.source(), '/a'),
        to: liveAt(keeper.source(), '/a/kept'),
        ...writeOptions,
        only: names.map((path) => ({ path, below: true })),
      });
    expect((await copy('x', 'y')).end.state).toBe('done');
    expect([...keeper.dump('/a/kept').keys()]).toEqual(['', 'x', 'x/1', 'y']);
    expect((await copy('x', 'kept')).end.failure?.code).toBe('IntoItself');
  });

  test('an export of chosen nodes holds them below their root, and asks for no others', async () => {
    const keeper = empty();
    for (const path of ['/a', '/a/x', '/a/x/1', '/a/y', '/a/y/1', '/b']) keeper.put(path, 'v');
    const file = new MemoryFile();
    const { end } = await runJob({
      kind: 'export',
      from: liveAt(keeper.source(), '/a'),
      to: file,
      only: [{ path: 'x', below: true }],
    });
    expect(end).toMatchObject({ state: 'done', progress: { nodes: 3, nodesTotal: 3 } });
    await runJob({ kind: 'write', from: fileSide(file), to: liveAt(keeper.source(), '/c'), ...writeOptions });
    expect([...keeper.dump('/c').keys()]).toEqual(['', 'x', 'x/1']);
  });

  test('a node that appears meanwhile is judged by the policy', async () => {
    const keeper = both();
    let done = false;
    keeper.after = (operation, path) => {
      if (operation !== 'getACL' || path !== '/b/new' || done) return;
      done = true;
      keeper.put('/b/new', 'theirs');
    };
    const { items } = await copy(keeper, 'skip');
    expect(done).toBe(true);
    expect(itemsAt(items, 'new')).toEqual(['leave exists']);
  });
});

describe('ACLs', () => {
  test('a session is not locked out of a node before its children are there', async () => {
    const keeper = empty();
    keeper.put('/a', 'x', ALL_ALICE);
    keeper.put('/a/b', 'y', ALL_ALICE);
    keeper.put('/a/b/c', 'z', ALL_ALICE);
    const target = empty();
    const work = {
      kind: 'write',
      from: liveAt(keeper.source({ ids: [ALICE] }), '/a'),
      to: liveAt(target.source(), '/a'),
      ...writeOptions,
    } as const;
    const { end } = await runJob(work);
    expect(end.progress.counts).toMatchObject({ create: 3, fail: 0 });
    expect(target.dump('/a')).toEqual(keeper.dump('/a'));
  });

  test('on the way a closed node is never readable by others, and is closed when the job is cancelled', async () => {
    const keeper = empty();
    keeper.put('/a', 'x', ALL_ALICE);
    for (let i = 0; i < 500; i++) keeper.put(`/a/${i}`, 'y', ALL_ALICE);
    const target = empty();
    const work = {
      kind: 'write',
      from: liveAt(keeper.source({ ids: [ALICE] }), '/a'),
      to: liveAt(target.source(), '/a'),
      ...writeOptions,
    } as const;
    const readable: string[] = [];
    const { startJob } = await import('./engine-support.ts');
    const { job } = startJob(work);
    target.after = (operation, path) => {
      for (const [each, node] of target.nodes) {
        if (each.startsWith('/a') && node.acl.some(({ id, perms }) => id.scheme === 'world' && (perms & 3) !== 0))
          readable.push(each);
      }
      if (operation === 'create' && path === '/a/20') job.cancel();
    };
    const end = await job.run();
    expect(end.state).toBe('cancelled');
    expect(readable).toEqual([]);
    expect(target.node('/a').acl).toEqual(ALL_ALICE);
  });

  test('an ACL that came masked is not written: the node is for this session, or is not made', async () => {
    const source = empty();
    const seenAs: readonly Acl[] = [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }, ...ALL_ALICE];
    source.put('/a', 'x', seenAs);
    const bob = { scheme: 'digest', id: 'bob:hash' };
    const target = empty();
    const work = {
      kind: 'write',
      from: liveAt(source.source({ ids: [bob] }), '/a'),
      to: liveAt(target.source({ ids: [bob] }), '/a'),
      ...writeOptions,
    } as const;
    const { items } = await runJob(work);
    expect(itemsAt(items, '')).toEqual(['create aclMasked']);
    expect(target.node('/a').acl).toEqual([
      { perms: 1, id: { scheme: 'world', id: 'anyone' } },
      { perms: 31, id: bob },
    ]);
  });

  test('an ACL of masked ids alone, and no identity: the node is not made, and neither is what is below', async () => {
    const { grantFor } = await import('../../../src/core/transfer/write/acl-rules.ts');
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
    expect(grantFor(record, false, { own: [], reported: null })).toMatchObject({ reason: 'aclMasked' });
  });

  test('without ACLs nodes are made with the open one', async () => {
    const source = empty();
    source.put('/a', 'x', [{ perms: 31, id: ALICE }]);
    const target = empty();
    await runJob(
      {
        kind: 'write',
        from: liveAt(source.source({ ids: [ALICE] }), '/a'),
        to: liveAt(target.source(), '/a'),
        ...writeOptions,
      },
      { acl: false },
    );
    expect(target.node('/a').acl).toEqual([{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]);
  });

  test('a subtree: add, remove, replace; what is masked is left', async () => {
    const keeper = empty();
    for (const path of ['/a', '/a/b', '/a/b/c']) keeper.put(path, 'v');
    keeper.put('/a/closed', null, [
      { perms: 1, id: { scheme: 'world', id: 'anyone' } },
      { perms: 31, id: ALICE },
    ]);
    const reader: Acl = { perms: 1, id: { scheme: 'ip', id: '10.0.0.1' } };
    const at = liveAt(keeper.source(), '/a');
    const add = await runJob({ kind: 'setAcl', at, acl: [reader], mode: 'add' });
    expect(itemsAt(add.items, 'closed')).toEqual(['leave aclMasked']);
    expect(add.end.progress.counts).toMatchObject({ change: 3, leave: 1 });
    expect(keeper.node('/a/b/c').acl).toHaveLength(2);
    const again = await runJob({ kind: 'setAcl', at, acl: [reader], mode: 'add' });
    expect(again.end.progress.counts).toMatchObject({ same: 3, change: 0 });
    await runJob({ kind: 'setAcl', at, acl: [reader], mode: 'remove' });
    expect(keeper.node('/a/b').acl).toEqual([{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]);
    // It takes this session's own rights away: children come first, so that every node is reached.
    const last = await runJob({ kind: 'setAcl', at, acl: ALL_ALICE, mode: 'replace' });
    expect(last.end.progress.counts).toMatchObject({ change: 3, fail: 0 });
    for (const path of ['/a', '/a/b', '/a/b/c']) expect(keeper.node(path).acl).toEqual(ALL_ALICE);
  });
});

describe('delete', () => {
  test('a subtree goes, each node with its image before it', async () => {
    const keeper = keeperWith(11, 300);
    for (const [path, node] of keeper.nodes) if (node.owner !== 0n) keeper.remove(path);
    const before = keeper.dump('/src');
    const { end, images } = await runJob({ kind: 'delete', at: liveAt(keeper.source({ ids: [ALICE] }), '/src') });
    const { remove, leave, fail } = end.progress.counts;
    expect(remove + leave + fail).toBe(before.size);
    const readOnly = [...keeper.dump('/src').keys()];
    // Nodes under a parent whose ACL gives no DELETE stay, and everything above them.
    expect(images.length).toBe(before.size - (end.progress.leftOut['unreadable'] ?? 0));
    expect(end.progress.counts.remove).toBe(before.size - readOnly.length);
  });

  test('what changed, or gained children, stays and is reported; what is above it, too', async () => {
    const keeper = empty();
    for (const path of ['/a', '/a/1', '/a/2', '/a/2/x', '/a/3']) keeper.put(path, 'v');
    let once = false;
    keeper.after = (operation) => {
      if (operation !== 'delete' || once) return;
      once = true;
      keeper.set('/a/2/x', new Uint8Array([1]));
      keeper.put('/a/3/new', 'child');
    };
    keeper.random.uint32();
    const { items, end } = await runJob({ kind: 'delete', at: liveAt(keeper.source(), '/a') });
    expect(end.state).toBe('done');
    expect(itemsAt(items, '2/x')).toEqual(['leave changed']);
    expect(itemsAt(items, '3')).toEqual(['leave hasChildren']);
    expect(itemsAt(items, '')).toEqual(['leave hasChildren']);
    expect([...keeper.dump('/a').keys()]).toEqual(['', '2', '2/x', '3', '3/new']);
  });

  test('ephemerals stay unless they are asked for', async () => {
    const keeper = empty();
    keeper.put('/a', 'v');
    keeper.put('/a/e', null, undefined, CreateMode.EPHEMERAL);
    const { items } = await runJob({ kind: 'delete', at: liveAt(keeper.source(), '/a') });
    expect(itemsAt(items, 'e')).toEqual(['leave ephemeral']);
    expect(itemsAt(items, '')).toEqual(['leave hasChildren']);
    await runJob({ kind: 'delete', at: liveAt(keeper.source(), '/a') }, { ephemerals: true });
    expect(keeper.nodes.has('/a')).toBe(false);
  });

  test.each([false, true])(
    'what may not be read goes all the same, unless it has children; exists asks for READ: %s',
    async (guarded) => {
      const keeper = empty();
      keeper.guardsExists = guarded;
      keeper.put('/a', 'v');
      keeper.put('/a/closed', 'x', ALL_ALICE);
      keeper.put('/a/full', 'x', ALL_ALICE);
      keeper.put('/a/full/below', 'y');
      const { items, images } = await runJob(
        { kind: 'delete', at: liveAt(keeper.source(), '/a') },
        { ephemerals: true },
      );
      expect([...keeper.dump('/a').keys()]).toEqual(['', 'full', 'full/below']);
      expect(itemsAt(items, 'closed')).toEqual(['remove unreadable']);
      expect(itemsAt(items, 'full')).toEqual(['leave hasChildren']);
      // What was not read is not kept as if it had been empty.
      expect(images.find(({ path }) => path === '/a/closed')).toMatchObject({ after: 'unreadable', acl: null });
    },
  );

  test('one that does not show whether it is ephemeral goes when it was named, or ephemerals do', async () => {
    const keeper = empty();
    keeper.guardsExists = true;
    keeper.put('/a', 'v');
    keeper.put('/a/closed', 'x', ALL_ALICE);
    const below = await runJob({ kind: 'delete', at: liveAt(keeper.source(), '/a') }, { acl: false });
    expect(itemsAt(below.items, 'closed')).toEqual(['leave unreadable']);
    const named = await runJob({ kind: 'delete', at: liveAt(keeper.source(), '/a/closed') }, { acl: false });
    expect(itemsAt(named.items, '')).toEqual(['remove unreadable']);
    expect(keeper.nodes.has('/a/closed')).toBe(false);
  });

  test('a right to set the ACL shows the version, which is then asked for', async () => {
    const keeper = empty();
    keeper.guardsExists = true;
    keeper.put('/a', 'v', [{ perms: 16, id: { scheme: 'world', id: 'anyone' } }]);
    keeper.after = (operation) => void (operation === 'getACL' && keeper.set('/a', null));
    const { items } = await runJob({ kind: 'delete', at: liveAt(keeper.source(), '/a') });
    expect(itemsAt(items, '')).toEqual(['leave changed']);
  });
});

describe('a node that somebody deleted and made anew while a job was on its way to it', () => {
  // Both have version 0: the server itself cannot tell one from the other.
  test('is not deleted', async () => {
    const keeper = empty();
    for (const path of ['/a', '/a/x', '/a/y']) keeper.put(path, 'old');
    keeper.after = (operation, path) => {
      // What is to be done is planned by then.
      if (operation !== 'exists' || path !== '/a/x') return;
      keeper.remove('/a/x');
      keeper.remove('/a/y');
      keeper.remove('/a');
      keeper.put('/a', 'new');
    };
    const { items, images } = await runJob({ kind: 'delete', at: liveAt(keeper.source(), '/a') });
    expect(keeper.nodes.get('/a')?.data).toEqual(new TextEncoder().encode('new'));
    expect(itemsAt(items, '')).toEqual(['leave changed']);
    expect(images.map(({ data }) => decodeUtf8(data as Uint8Array))).toEqual(['old', 'old', 'old']);
  });

  test('is kept before it is overwritten', async () => {
    const keeper = empty();
    const target = empty();
    for (const path of ['/a', '/a/x', '/a/y']) {
      keeper.put(path, 'old');
      target.put(path, 'other');
    }
    let steps = 0;
    target.after = (operation, path) => {
      if (operation !== 'exists' || path !== '/a' || steps++ > 0) return;
      target.remove('/a/y');
      target.put('/a/y', 'new');
    };
    const work = {
      kind: 'write',
      from: liveAt(keeper.source(), '/a'),
      to: liveAt(target.source(), '/a'),
      ...writeOptions,
      policy: 'overwrite',
    } as const;
    const { images, items } = await runJob(work);
    expect(itemsAt(items, 'y')).toEqual(['change']);
    expect(images.filter(({ path }) => path === '/a/y').map(({ data }) => decodeUtf8(data as Uint8Array))).toEqual([
      'other',
      'new',
    ]);
  });
});

describe('refusals', () => {
  test.each([
    [
      'the root is not deleted',
      (keeper: FakeKeeper) => ({ kind: 'delete', at: liveAt(keeper.source(), '/') }) as const,
      'RootRefused',
    ],
    [
      '/zookeeper is not deleted',
      (keeper: FakeKeeper) => ({ kind: 'delete', at: liveAt(keeper.source(), '/zookeeper/quota') }) as const,
      'SystemPath',
    ],
    [
      'nothing is copied into itself',
      (keeper: FakeKeeper) =>
        ({
          kind: 'write',
          from: liveAt(keeper.source(), '/src'),
          to: liveAt(keeper.source(), '/src/a'),
          ...writeOptions,
        }) as const,
      'IntoItself',
    ],
    [
      'nothing is moved onto itself',
      (keeper: FakeKeeper) =>
        ({
          kind: 'move',
          from: liveAt(keeper.source(), '/src'),
          to: liveAt(keeper.source(), '/src'),
          policy: 'skip',
        }) as const,
      'IntoItself',
    ],
  ])('%s', async (_name, work, code) => {
    const keeper = keeperWith(12, 20);
    const before = keeper.dump('/');
    const { end } = await runJob(work(keeper));
    expect(end).toMatchObject({ state: 'stopped', resumable: false, failure: { code } });
    expect(keeper.dump('/')).toEqual(before);
  });

  // A move that takes its own source for the copy would delete it: found on an Apache server by two names of one host.
  test.each([
    ['two names of one server', (keeper: FakeKeeper) => keeper, 'IntoItself'],
    [
      'two servers, and sessions that leave no transaction',
      (keeper: FakeKeeper) => Object.assign(keeper, { sessionsCount: false }),
      'IntoItself',
    ],
    ['two ensembles that are alike', () => keeperWith(12, 20), undefined],
  ])('onto itself by %s', async (_name, other, code) => {
    const keeper = keeperWith(12, 20);
    const second = other(keeper);
    second.zxid = keeper.zxid;
    const before = keeper.dump('/');
    const from = liveAt(keeper.source({ ids: [ALICE] }), '/src');
    for (const path of code === undefined ? ['/src'] : ['/src', '/src/a', '/src/below']) {
      const to = liveAt(second.source({ ids: [ALICE], host: 'alias' }), path);
      const copy = await runJob({ kind: 'write', from, to, ...writeOptions });
      expect(copy.end.failure?.code).toBe(code);
      const move = await runJob({ kind: 'move', from, to, policy: 'overwrite' });
      expect(move.end.failure?.code).toBe(code);
    }
    if (code !== undefined) expect(keeper.dump('/')).toEqual(before);
  });

  test('a move into a chroot of the same ensemble by another name', async () => {
    const keeper = keeperWith(12, 20);
    const before = keeper.dump('/');
    const to = liveAt(keeper.source({ ids: [ALICE], host: 'alias', chroot: '/src' }), '/');
    const { end } = await runJob({
      kind: 'move',
      from: liveAt(keeper.source({ ids: [ALICE] }), '/src'),
      to,
      policy: 'overwrite',
    });
    expect(end.failure?.code).toBe('IntoItself');
    expect(keeper.dump('/')).toEqual(before);
  });

  test("a node over the target's limit is not sent, and nothing below it", async () => {
    const keeper = empty();
    keeper.put('/a', 'x');
    keeper.put('/a/big', new Uint8Array(2_000));
    keeper.put('/a/big/below', 'y');
    keeper.put('/a/small', 'z');
    const target = empty();
    const { items, end } = await runJob({
      kind: 'write',
      from: liveAt(keeper.source(), '/a'),
      to: liveAt(target.source({ requestBytesMax: 1_500 }), '/a'),
      ...writeOptions,
    });
    expect(itemsAt(items, 'big')).toEqual(['fail tooBig']);
    expect([...target.dump('/a').keys()]).toEqual(['', 'small']);
    expect(end.progress.leftOut['below']).toBe(1);
  });

  test('a request that the server ends the connection for fails by itself, however small the limit is said to be', async () => {
    const keeper = keeperWith(15, 120);
    keeper.put('/src/a poison', 'x', ALL_ALICE);
    keeper.put('/src/a poison/below', 'x');
    keeper.put('/src/b also', 'x');
    const target = empty();
    target.fault = (operation, path) =>
      operation === 'create' && (path === '/dst/a poison' || path === '/dst/b also') ? 'drop' : null;
    const ids = [ALICE];
    const { items, end } = await runJob({
      kind: 'write',
      from: liveAt(keeper.source({ ids }), '/src'),
      to: liveAt(target.source({ ids }), '/dst'),
      ...writeOptions,
    });
    expect(end.state).toBe('done');
    const failed = items.filter(({ action }) => action === 'fail').map(({ path, reason }) => `${path} ${reason}`);
    expect(failed).toEqual(['a poison ConnectionLoss', 'b also ConnectionLoss']);
    const expected = copyable(keeper, '/src');
    for (const path of ['a poison', 'a poison/below', 'b also']) expected.delete(path);
    expect(target.dump('/dst')).toEqual(expected);
  });

  test('the parent of the target must be there', async () => {
    const keeper = keeperWith(15, 20);
    const { end } = await runJob({
      kind: 'write',
      from: liveAt(keeper.source(), '/src'),
      to: liveAt(keeper.source(), '/no/such'),
      ...writeOptions,
    });
    expect(end).toMatchObject({
      state: 'stopped',
      failure: { code: 'NoNode', reason: { key: 'reason.noParent', params: { path: '/no' } } },
    });
  });

  test('a parent that may not be read will do, and so will a node that is there', async () => {
    const keeper = keeperWith(15, 20);
    keeper.guardsExists = true;
    keeper.put('/drop', 'box', [{ perms: 4, id: { scheme: 'world', id: 'anyone' } }]);
    await runJob({
      kind: 'write',
      from: liveAt(keeper.source({ ids: [ALICE] }), '/src'),
      to: liveAt(keeper.source({ ids: [ALICE] }), '/drop/new'),
      ...writeOptions,
    });
    expect(keeper.dump('/drop/new')).toEqual(copyable(keeper, '/src'));
    const { items } = await runJob({
      kind: 'write',
      from: liveAt(keeper.source({ ids: [ALICE] }), '/src'),
      to: liveAt(keeper.source({ ids: [ALICE] }), '/drop'),
      ...writeOptions,
    });
    expect(itemsAt(items, '')).toEqual(['leave unreadable']);
    const [first] = [...copyable(keeper, '/src').keys()].filter((path) => path !== '');
    expect(keeper.nodes.has(`/drop/${first as string}`)).toBe(true);
  });

  test('below a node that could not be made one cause is told, not thousands', async () => {
    const keeper = keeperWith(13, 200);
    const target = empty();
    target.setAcl('/', [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }]);
    const { items, end } = await runJob({
      kind: 'write',
      from: liveAt(keeper.source(), '/src'),
      to: liveAt(target.source(), '/dst'),
      ...writeOptions,
    });
    expect(items.filter(({ action }) => action === 'fail').map(({ path, reason }) => `${path}:${reason}`)).toEqual([
      ':NoAuth',
    ]);
    expect(end.progress.leftOut['below']).toBeGreaterThan(100);
  });
});

describe('move', () => {
  test('arrives whole, then the source goes', async () => {
    const keeper = keeperWith(14, 300);
    for (const [path, node] of keeper.nodes) {
      if (node.owner !== 0n) keeper.remove(path);
      else keeper.setAcl(path, [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]);
    }
    const before = keeper.dump('/src');
    const { end } = await runJob({
      kind: 'move',
      from: liveAt(keeper.source(), '/src'),
      to: liveAt(keeper.source(), '/dst'),
      policy: 'skip',
    });
    expect(end.state).toBe('done');
    expect(keeper.dump('/dst')).toEqual(before);
    expect(keeper.nodes.has('/src')).toBe(false);
  });

  test('nothing is removed when something did not arrive', async () => {
    const keeper = empty();
    for (const path of ['/a', '/a/x', '/a/y', '/b', '/b/y']) keeper.put(path, 'v');
    keeper.set('/b/y', new Uint8Array([1]));
    const { end } = await runJob({
      kind: 'move',
      from: liveAt(keeper.source(), '/a'),
      to: liveAt(keeper.source(), '/b'),
      policy: 'skip',
    });
    expect(end).toMatchObject({ state: 'stopped', failure: { code: 'MoveIncomplete' } });
    expect([...keeper.dump('/a').keys()]).toEqual(['', 'x', 'y']);
  });

  test('what came to the source behind the copy is copied when the move goes on', async () => {
    const keeper = empty();
    for (const path of ['/a', '/a/x', '/a/y']) keeper.put(path, 'v');
    const work = {
      kind: 'move',
      from: liveAt(keeper.source(), '/a'),
      to: liveAt(keeper.source(), '/b'),
      policy: 'stop',
    } as const;
    let phase = '';
    keeper.after = (operation) => {
      if (operation === 'sync' && phase === 'verifying' && !keeper.nodes.has('/a/z')) keeper.put('/a/z', 'late');
    };
    const log = new MemoryLog();
    const first = await runJob(work, {}, { log, onProgress: (progress) => (phase = progress.phase) });
    expect(first.end).toMatchObject({ state: 'stopped', resumable: true, failure: { code: 'MoveIncomplete' } });
    expect([...keeper.dump('/a').keys()]).toEqual(['', 'x', 'y', 'z']);
    const second = await runJob(work, {}, { log });
    expect(second.end.state).toBe('done');
    expect(keeper.nodes.has('/a')).toBe(false);
    expect([...keeper.dump('/b').keys()]).toEqual(['', 'x', 'y', 'z']);
  });

  test('nothing is removed where an ACL came masked: it would be lost with the source', async () => {
    const keeper = empty();
    keeper.put('/a', 'x');
    keeper.put('/a/b', 'y', [
      { perms: 1, id: { scheme: 'world', id: 'anyone' } },
      { perms: 31, id: ALICE },
    ]);
    const { end } = await runJob({
      kind: 'move',
      from: liveAt(keeper.source(), '/a'),
      to: liveAt(keeper.source(), '/c'),
      policy: 'skip',
    });
    expect(end).toMatchObject({ state: 'stopped', failure: { code: 'MoveIncomplete' } });
    expect(keeper.nodes.has('/a/b')).toBe(true);
  });

  test('a node that changed behind its copy stays', async () => {
    const keeper = empty();
    for (const path of ['/a', '/a/x', '/a/y']) keeper.put(path, 'v');
    let phase = '';
    keeper.after = (operation) => {
      if (operation === 'sync' && phase === 'removing') keeper.set('/a/y', new Uint8Array([1]));
    };
    const work = {
      kind: 'move',
      from: liveAt(keeper.source(), '/a'),
      to: liveAt(keeper.source(), '/b'),
      policy: 'skip',
    } as const;
    const { items, end } = await runJob(work, {}, { onProgress: (progress) => (phase = progress.phase) });
    expect(end.state).toBe('done');
    expect(itemsAt(items, 'y')).toContain('leave changed');
    expect([...keeper.dump('/a').keys()]).toEqual(['', 'y']);
    expect([...keeper.dump('/b').keys()]).toEqual(['', 'x', 'y']);
  });
});

describe('compare', () => {
  test('tells what only one side has, and what differs in what', async () => {
    const keeper = empty();
    for (const path of ['/a', '/a/1', '/a/2', '/a/3', '/b', '/b/2', '/b/3', '/b/4']) keeper.put(path, 'v');
    keeper.set('/b/2', null);
    keeper.setAcl('/b/3', ALL_ALICE);
    const { items } = await runJob({
      kind: 'compare',
      a: liveAt(keeper.source({ ids: [ALICE] }), '/a'),
      b: liveAt(keeper.source({ ids: [ALICE] }), '/b'),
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
