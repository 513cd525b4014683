/** Tests which copies, moves and renames are written without a review, and that they never overwrite. */

import { describe, expect, test } from 'vitest';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import {
  chooseTransferConfirmation,
  MAX_UNREVIEWED_NODES,
  type TransferCircumstances,
  type TransferInspection,
} from '#app/znodes/core/transfer-confirmation.ts';
import { Perms, type Acl } from '#core/model/acl.ts';
import { UsageError } from '#core/model/errors.ts';
import { createServiceHarness } from '../../shared/service/service-harness.ts';

describe('the confirmation of a transfer', () => {
  const paste = { kind: 'copy', isDragged: false, isProduction: false, isOtherConnection: false } as const;
  const small = { nodes: MAX_UNREVIEWED_NODES, fitsInOneTransaction: true, hasConflict: false, warnings: [] };

  test.each<[Partial<TransferCircumstances>, Partial<TransferInspection>, string]>([
    [{}, {}, 'none'],
    [{ kind: 'rename' }, {}, 'none'],
    [{ kind: 'move' }, {}, 'question'],
    [{ isDragged: true }, {}, 'question'],
    [{ isProduction: true }, {}, 'review'],
    [{ kind: 'rename', isProduction: true }, {}, 'review'],
    [{ isOtherConnection: true }, {}, 'review'],
    [{}, { hasConflict: true }, 'review'],
    [{ kind: 'move' }, { warnings: ['ephemeral'] }, 'review'],
    [{}, { nodes: MAX_UNREVIEWED_NODES + 1 }, 'review'],
    [{}, { fitsInOneTransaction: false }, 'review'],
  ])('a small paste with %j and %j needs %s', (circumstances, inspection, expected) => {
    expect(chooseTransferConfirmation({ ...paste, ...circumstances }, { ...small, ...inspection })).toBe(expected);
  });
});

const forAnyone = (perms: number): Acl[] => [{ perms, id: { scheme: 'world', id: 'anyone' } }];
const forApp: Acl = { perms: Perms.ALL, id: { scheme: 'digest', id: 'app:hash' } };
const WITHOUT_ADMIN = forAnyone(Perms.ALL & ~Perms.ADMIN);

async function setUp(profile: Parameters<ReturnType<typeof createServiceHarness>['open']>[0] = {}) {
  const h = createServiceHarness();
  const connectionId = await h.open(profile);
  for (const path of ['/t/a', '/t/a/x', '/t/b/y', '/t/to']) h.ensemble.put(path, path);
  const transfer = (options: Partial<CommandParams<'node.transfer'>> = {}) =>
    h.call('node.transfer', {
      connectionId,
      sourceConnectionId: connectionId,
      kind: 'copy',
      mappings: [{ from: '/t/a', to: '/t/to/a' }],
      isDragged: false,
      ...options,
    });
  const query = { profileId: null, path: null, below: true, from: 0, count: 10 };
  return {
    h,
    connectionId,
    transfer,
    read: (path: string) => new TextDecoder().decode(h.ensemble.node(path).data ?? undefined),
    list: () => [...h.ensemble.nodes.keys()].filter((path) => path.startsWith('/t/')).sort(),
    listOperations: async () => (await h.call('history.list', query)).operations,
  };
}

const TWO_PARENTS = [
  { from: '/t/a', to: '/t/to/a' },
  { from: '/t/b/y', to: '/t/to/y' },
];

test('a copy from two parents is one transaction and one operation, also without ADMIN', async () => {
  const { h, transfer, read, listOperations } = await setUp();
  h.ensemble.put('/t/a/z', 'z', WITHOUT_ADMIN);
  expect(await transfer({ mappings: TWO_PARENTS })).toEqual({ kind: 'done', nodes: 4, historyPath: '/t/to' });
  expect(['/t/to/a/x', '/t/to/y', '/t/b/y'].map(read)).toEqual(['/t/a/x', '/t/b/y', '/t/b/y']);
  expect([h.client.count('multi'), h.ensemble.node('/t/to/a/z').acl]).toEqual([1, WITHOUT_ADMIN]);
  expect(await listOperations()).toMatchObject([{ job: 'copy', path: '/t/to', nodes: 4 }]);
});

test('a move is written only after a question with its current size', async () => {
  const { h, transfer, list, listOperations } = await setUp();
  const move = { kind: 'move' as const, mappings: TWO_PARENTS };
  expect(await transfer(move)).toEqual({ kind: 'question', nodes: 3 });
  h.ensemble.put('/t/a/late');
  expect(await transfer({ ...move, confirmedNodes: 3 })).toEqual({ kind: 'question', nodes: 4 });
  expect(await listOperations()).toEqual([]);
  expect(await transfer({ ...move, confirmedNodes: 4 })).toMatchObject({ kind: 'done' });
  expect(list()).toEqual(['/t/b', '/t/to', '/t/to/a', '/t/to/a/late', '/t/to/a/x', '/t/to/y']);
  expect(await listOperations()).toMatchObject([{ job: 'move', nodes: 8 }]);
});

test.each([
  ['copy', '/t/b/y'],
  ['copy', '/t/a'],
  ['move', '/t/a'],
] as const)('a %s of %s does not overwrite a target that appears just before the write', async (kind, from) => {
  const { h, transfer, read, list, listOperations } = await setUp();
  const before = list();
  h.ensemble.before = (operation) => {
    if (operation === 'multi' || operation.startsWith('create')) h.ensemble.put('/t/to/new', 'theirs');
  };
  expect(await transfer({ kind, mappings: [{ from, to: '/t/to/new' }], confirmedNodes: 2 })).toEqual({
    kind: 'review',
  });
  expect([list(), read('/t/to/new'), await listOperations()]).toEqual([[...before, '/t/to/new'], 'theirs', []]);
});

type Setup = Awaited<ReturnType<typeof setUp>>;

/** Makes a parent whose sequence counter is one higher than its number of children. */
function consumeChild(h: Setup['h'], parent: string, remaining?: string): void {
  h.ensemble.put(remaining === undefined ? parent : `${parent}/${remaining}`);
  h.ensemble.put(`${parent}/consumed`);
  h.ensemble.remove(`${parent}/consumed`);
}

function raiseCounter(h: Setup['h'], parent: string, steps: number): void {
  for (let step = 0; step < steps; step++) consumeChild(h, parent);
}

test('a parent that has lost an ordinary child, or a queue that has lost none, needs no review', async () => {
  const { h, transfer } = await setUp();
  consumeChild(h, '/t/a/settings', 'port');
  h.ensemble.put('/t/a/queue/item-0000000000');
  const result = await transfer();
  expect(result.kind).toBe('done');
  expect(result).not.toHaveProperty('resetCounters');
});

test.each([300, 1_001])(
  'a rename skips the counter %i of a parent with ordinary children, and asks nothing',
  async (counter) => {
    const { h, connectionId } = await setUp();
    h.ensemble.put('/t/a/settings/port');
    raiseCounter(h, '/t/a/settings', counter);
    expect((await h.call('node.renamePreview', { connectionId, path: '/t/a' })).resetCounters).toBeUndefined();

    expect(await h.call('node.rename', { connectionId, path: '/t/a', to: '/t/renamed' })).toEqual({ nodes: 4 });
    expect(h.ensemble.node('/t/renamed/settings').stat.cversion).toBe(1);
  },
);

test('a small move skips the counter of a parent with ordinary children, and needs no review', async () => {
  const { h, transfer } = await setUp();
  consumeChild(h, '/t/a/settings', 'port');

  const result = await transfer({ kind: 'move', confirmedNodes: 4 });
  expect(result.kind).toBe('done');
  expect(result).not.toHaveProperty('resetCounters');
  expect(h.ensemble.node('/t/to/a/settings').stat.cversion).toBe(1);
});

test.each([true, false])(
  'a move and a rename of a ClickHouse table need a job if it was altered (%s)',
  async (isAltered) => {
    const { h, connectionId, transfer } = await setUp();
    for (const path of ['/t/a/metadata', '/t/a/replicas/ch1/metadata_version']) h.ensemble.put(path);
    if (isAltered) await h.client.setData('/t/a/metadata', Uint8Array.of(0x31), -1);

    const { isAtomic } = await h.call('node.renamePreview', { connectionId, path: '/t/a' });
    expect(isAtomic).toBe(!isAltered);
    expect((await transfer({ kind: 'move' })).kind).toBe(isAltered ? 'review' : 'question');
  },
);

test.each<[string, string | undefined]>([
  ['/t/a/queue', 'item-0000000001'],
  ['/t/a/drained', undefined],
  ['/t/a/block_numbers', 'all'],
])('the counter of %s makes a paste need the review, and a move keeps it in its transaction', async (parent, child) => {
  const { h, transfer, listOperations } = await setUp();
  consumeChild(h, parent, child);
  const { cversion } = h.ensemble.node(parent).stat;
  const nodes = child === undefined ? 3 : 4;
  expect(await transfer()).toEqual({ kind: 'review' });
  expect(await transfer({ kind: 'move', confirmedNodes: nodes })).toEqual({ kind: 'done', nodes, historyPath: '/t' });
  expect([h.ensemble.node(parent.replace('/t/', '/t/to/')).stat.cversion, h.client.count('multi')]).toEqual([
    cversion,
    1,
  ]);
  expect(await listOperations()).toMatchObject([{ nodes: 2 * nodes }]);
});

test('a lost counter of children with ten other digits makes a move need the review, but not a paste', async () => {
  const { h, transfer } = await setUp();
  h.ensemble.put('/t/a/runs/1700000000');
  raiseCounter(h, '/t/a/runs', 1_001);

  expect(await transfer({ kind: 'move', confirmedNodes: 4 })).toEqual({ kind: 'review' });
  expect(await transfer()).toMatchObject({ kind: 'done', resetCounters: { paths: ['/t/to/a/runs'] } });
});

test('a rename leaves a listed counter that its transaction cannot keep to a job', async () => {
  const { h, connectionId } = await setUp();
  h.ensemble.put('/t/a/idgen');
  raiseCounter(h, '/t/a/idgen', 1_001);

  expect(await h.call('node.renamePreview', { connectionId, path: '/t/a' })).toMatchObject({ isAtomic: false });
  const rename = h.call('node.rename', { connectionId, path: '/t/a', to: '/t/renamed', resetCounters: 1 });
  await expect(rename).rejects.toThrow('would reset a sequence counter');
});

test.each([
  [1_000, undefined],
  [1_001, { count: 1, paths: ['/t/a/x'] }],
])('a rename of a counter of %i previews the loss %j, and needs consent for it', async (counter, resetCounters) => {
  const { h, connectionId } = await setUp();
  raiseCounter(h, '/t/a/x', counter);
  const rename = { connectionId, path: '/t/a', to: '/t/renamed' };
  expect((await h.call('node.renamePreview', { connectionId, path: '/t/a' })).resetCounters).toEqual(resetCounters);
  if (resetCounters) await expect(h.call('node.rename', rename)).rejects.toThrow('would reset a sequence counter');
  await h.call('node.rename', { ...rename, resetCounters: resetCounters?.count ?? 0 });
  expect(h.ensemble.node('/t/renamed/x').stat.cversion).toBe(resetCounters ? 0 : 2 * counter);
});

test('a transaction that exceeds jute.maxbuffer after all leads to the review', async () => {
  const { h, transfer, listOperations } = await setUp();
  h.ensemble.before = (operation) => {
    if (operation === 'multi') throw new UsageError('RequestTooLarge', 'too large');
  };
  expect([await transfer(), await listOperations()]).toEqual([{ kind: 'review' }, []]);
});

test('a move writes nothing if its source changes just before the write, or is its own target', async () => {
  const { h, transfer, list } = await setUp();
  const before = list();
  const move = { kind: 'move', confirmedNodes: 2 } as const;
  await expect(transfer({ ...move, mappings: [{ from: '/t/a', to: '/t/a/x/a' }] })).rejects.toThrow('/t/a/x');
  h.ensemble.before = (operation) => {
    if (operation === 'multi') h.ensemble.set('/t/a/x', new Uint8Array(1));
  };
  await expect(transfer(move)).rejects.toThrow('/t/a/x');
  expect(list()).toEqual(before);
});

test.each<[string, (setup: Setup) => unknown]>([
  ['an existing target', ({ h }) => h.ensemble.put('/t/to/a')],
  ['an unreadable descendant', ({ h }) => h.ensemble.put('/t/a/secret', 's', [forApp])],
  [
    'an unreadable descendant that has children',
    ({ h }) => {
      h.ensemble.put('/t/a/secret/key', 'k');
      h.ensemble.node('/t/a/secret').acl = [forApp];
    },
  ],
  ['a hidden digest', ({ h }) => h.ensemble.put('/t/a/app', 's', [...WITHOUT_ADMIN, forApp])],
  ['a read-only descendant', ({ h }) => h.ensemble.put('/t/a/fixed', 's', forAnyone(Perms.READ))],
  ['a parent without DELETE', ({ h }) => (h.ensemble.node('/t/a').acl = forAnyone(Perms.ALL & ~Perms.DELETE))],
  ['a stricter new parent', ({ h }) => (h.ensemble.node('/t/to').acl = WITHOUT_ADMIN)],
  ['a large value', ({ h }) => h.ensemble.put('/t/a/big', new Uint8Array(400_000))],
  ['many znodes', ({ h }) => Array.from({ length: MAX_UNREVIEWED_NODES }, (_, at) => h.ensemble.put(`/t/a/${at}`))],
  ['a counter that is too high for one transaction', ({ h }) => raiseCounter(h, '/t/a/x', 1_001)],
  ['an ephemeral descendant', ({ h }) => h.client.create('/t/a/lock', null, { mode: 1 })],
])('a confirmed move with %s needs the review, and writes nothing', async (_title, arrange) => {
  const setup = await setUp();
  await arrange(setup);
  expect(await setup.transfer({ kind: 'move', confirmedNodes: 2 })).toEqual({ kind: 'review' });
  expect(await setup.transfer()).toEqual({ kind: 'review' });
  expect(setup.h.client.count('multi')).toBe(0);
});

test.each([
  ['container', null],
  ['ttl', 60_000n],
] as const)('a copy needs the review if the app has created a %s znode in it', async (kind, ttlMs) => {
  const { h, connectionId, transfer } = await setUp();
  const path = '/t/a/special';
  await h.call('node.create', { connectionId, path, kind, ttlMs, data: null, acl: null, parents: false });
  expect(await transfer()).toEqual({ kind: 'review' });
  // The question before a move has the warning already.
  expect(await transfer({ kind: 'move' })).toMatchObject({ kind: 'question' });
  h.ensemble.remove(path);
  h.ensemble.put(path);
  expect(await transfer()).toMatchObject({ kind: 'done' });
});

test('production, another connection and system znodes need the review', async () => {
  const production = await setUp({ environment: 'production', readOnly: false });
  expect(await production.transfer()).toEqual({ kind: 'review' });
  const { transfer } = await setUp();
  expect(await transfer({ sourceConnectionId: 'other' })).toEqual({ kind: 'review' });
  expect(await transfer({ mappings: [{ from: '/t/a', to: '/zookeeper/a' }] })).toEqual({ kind: 'review' });
});

test('a paste fails if one of its sources has been deleted', async () => {
  const { transfer, list } = await setUp();
  await expect(transfer({ mappings: [...TWO_PARENTS, { from: '/t/gone', to: '/t/to/gone' }] })).rejects.toThrow(
    '/t/gone',
  );
  expect(list()).not.toContain('/t/to/a');
});
