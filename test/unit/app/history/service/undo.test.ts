/**
 * Tests undo on an in-memory ensemble: it restores what jobs overwrote or deleted, and preserves changes by other
 * clients.
 */

import { expect, test } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import type { Acl } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import { UndoJournal } from '#app/history/service/journal.ts';
import { createUndoJob } from '#app/history/service/undo-job.ts';
import type { ZnodeBeforeImage, JobNodeResult, JobSpec } from '#core/transfer/api.ts';
import { hashAcl, hashNodeData } from '#core/transfer/hashes.ts';
import { createFakeClock } from '../../shared/service/fake-clock.ts';
import { createInMemoryLogFolder } from '../../shared/service/memory-logs.ts';
import {
  FakeTransferEnsemble,
  listJobOutcomesForPath,
  createLiveEnsembleSubtreeRef,
  runTransferJob,
  createSeededRandom,
} from '#test/unit/core/transfer/engine-helpers.ts';

const READ_ADMIN_ACL: readonly Acl[] = [{ perms: 1 | 16, id: { scheme: 'world', id: 'anyone' } }];
const FULL_ACL: readonly Acl[] = [
  { perms: 31, id: { scheme: 'world', id: 'anyone' } },
  { perms: 1, id: { scheme: 'ip', id: '10.0.0.1' } },
];

function setUp() {
  const keeper = new FakeTransferEnsemble(createSeededRandom(3));
  const folder = createInMemoryLogFolder();
  const journal = new UndoJournal({
    folder,
    clock: createFakeClock(),
    random: createSeededRandom(4),
    logger: silentLogger,
    onChanged: () => undefined,
    onForgotten: () => undefined,
  });
  const begin = (kind: 'delete' | 'transfer' | 'undo') =>
    journal.beginOperation({ ensemble: 'e', profileId: 'p', kind, path: '/a' });
  /**
   * Runs a job and records its changes in the undo journal.
   *
   * @returns The id of the journal operation.
   */
  const run = async (work: JobSpec, kind: 'delete' | 'transfer' = 'transfer'): Promise<string> => {
    const operation = await begin(kind);
    await runTransferJob(work, {}, { before: operation });
    await operation.end();
    return operation.operationId;
  };
  /** Stores the previous znode states in the undo journal, but never performs the writes. */
  const recordWithoutWriting = async (images: readonly ZnodeBeforeImage[]): Promise<string> => {
    const operation = await begin('transfer');
    await operation.save(images);
    await operation.end();
    return operation.operationId;
  };
  const undo = async (operationId: string, conflicts: 'leave' | 'overwrite' = 'leave') => {
    const items: JobNodeResult[] = [];
    const own = await begin('undo');
    const undoOptions = {
      journal,
      operationId,
      path: '/a',
      indexes: null,
      conflicts,
      allowsPartial: false,
      own,
      source: keeper.source(),
    };
    const end = await createUndoJob(undoOptions, {
      clock: nodeJsClock,
      tools,
      onItems: (batch) => items.push(...batch),
      onProgress: () => undefined,
    }).run();
    const { operation } = await journal.get(operationId);
    return { end, items, state: operation.state, ownId: own.operationId };
  };
  return { keeper, folder, journal, run, keep: recordWithoutWriting, undo };
}
const readText = (keeper: FakeTransferEnsemble, path: string): string =>
  decodeUtf8(keeper.node(path).data ?? new Uint8Array(0));
const createImage = (
  keeper: FakeTransferEnsemble,
  path: string,
  overrides: Partial<ZnodeBeforeImage>,
): ZnodeBeforeImage => {
  const { data, acl } = keeper.node(path);
  return {
    path,
    action: 'setData',
    data,
    acl,
    aclMasked: false,
    kind: 'persistent',
    ttlMs: null,
    stat: keeper.tryReadStat(path),
    ...overrides,
  };
};

test('undo restores a deleted subtree, and skips a recreated znode or journals it before overwriting it', async () => {
  const { keeper, run, undo } = setUp();
  keeper.put('/a', null);
  keeper.put('/a/b', '', FULL_ACL);
  keeper.put('/a/b/c', new Uint8Array([0, 255]), READ_ADMIN_ACL);
  keeper.put('/a/ttl', 'x', FULL_ACL, CreateMode.PERSISTENT);
  const before = keeper.dump('/a');
  const operationId = await run({ kind: 'delete', at: createLiveEnsembleSubtreeRef(keeper.source(), '/a') }, 'delete');
  expect(keeper.nodes.has('/a')).toBe(false);
  keeper.put('/a', 'theirs');
  const first = await undo(operationId);
  expect(listJobOutcomesForPath(first.items, '')).toEqual(['leave exists']);
  expect(first.items.find(({ path }) => path === '')?.differences).toEqual(['data']);
  expect(first).toMatchObject({ state: 'partly', end: { state: 'done' } });
  expect(readText(keeper, '/a')).toBe('theirs');
  const second = await undo(operationId, 'overwrite');
  expect(second.state).toBe('undone');
  expect(keeper.dump('/a')).toEqual(before);
  // The undo can itself be undone.
  await undo(second.ownId);
  expect(readText(keeper, '/a')).toBe('theirs');
});

test('a parent that was recreated with empty data instead of null counts as restored', async () => {
  const { keeper, run, undo } = setUp();
  keeper.put('/a', null);
  keeper.put('/a/b', 'v');
  const operationId = await run({ kind: 'delete', at: createLiveEnsembleSubtreeRef(keeper.source(), '/a') }, 'delete');
  keeper.put('/a', '');
  const { items, state } = await undo(operationId);
  expect([listJobOutcomesForPath(items, ''), listJobOutcomesForPath(items, 'b'), state]).toEqual([
    ['same'],
    ['create'],
    'undone',
  ]);
});

test('undo restores overwritten data, unless another client has written since', async () => {
  const { keeper, run, undo } = setUp();
  for (const path of ['/a', '/a/1', '/a/2', '/b', '/b/1', '/b/2']) keeper.put(path, `old ${path}`, FULL_ACL);
  for (const path of ['/b', '/b/1', '/b/2']) keeper.setAcl(path, READ_ADMIN_ACL);
  const before = keeper.dump('/a');
  const work = {
    kind: 'write',
    from: createLiveEnsembleSubtreeRef(keeper.source(), '/b'),
    to: createLiveEnsembleSubtreeRef(keeper.source(), '/a'),
    policy: 'overwrite',
    removeExtra: false,
    only: null,
  } as const;
  const operationId = await run(work);
  expect(keeper.dump('/a')).toEqual(keeper.dump('/b'));
  keeper.set('/a/2', encodeUtf8('theirs'));
  const { items, state } = await undo(operationId);
  expect(listJobOutcomesForPath(items, '2').sort()).toEqual(['change', 'leave changed']);
  expect(state).toBe('partly');
  expect(readText(keeper, '/a/2')).toBe('theirs');
  before.delete('2');
  const after = keeper.dump('/a');
  after.delete('2');
  expect(after).toEqual(before);
});

// The app records a change in the undo journal, but never writes the change to the znode. This happens if the app is
// closed or the server rejects the write. Another client then writes the next version of the znode.
test("undo preserves another client's write that happened instead of the app's", async () => {
  const { keeper, keep: recordWithoutWriting, undo } = setUp();
  keeper.put('/a', 'old', FULL_ACL);
  const operationId = await recordWithoutWriting([
    createImage(keeper, '/a', { after: hashNodeData(tools, encodeUtf8('ours')) }),
    createImage(keeper, '/a', { action: 'setAcl', after: hashAcl(tools, FULL_ACL) }),
  ]);
  keeper.set('/a', encodeUtf8('theirs'));
  keeper.setAcl('/a', READ_ADMIN_ACL);
  const { items } = await undo(operationId);
  expect(items.map(({ action, reason }) => `${action} ${reason ?? ''}`)).toEqual(['leave changed', 'leave changed']);
  expect(readText(keeper, '/a')).toBe('theirs');
  expect(keeper.node('/a').acl).toEqual(READ_ADMIN_ACL);
});

test("undo restores the other client's value if it wrote between two before-images of a znode", async () => {
  const { keeper, run, undo } = setUp();
  keeper.put('/a', 'old');
  keeper.put('/b', 'ours');
  let existsCalls = 0;
  keeper.after = (operation, path) => {
    if (operation === 'exists' && path === '/a' && existsCalls++ === 0) keeper.set('/a', encodeUtf8('theirs'));
  };
  const work = {
    kind: 'write',
    from: createLiveEnsembleSubtreeRef(keeper.source(), '/b'),
    to: createLiveEnsembleSubtreeRef(keeper.source(), '/a'),
    policy: 'overwrite',
    removeExtra: false,
    only: null,
  } as const;
  const operationId = await run(work);
  expect(readText(keeper, '/a')).toBe('ours');
  expect((await undo(operationId)).items).toMatchObject([{ action: 'change' }]);
  expect(readText(keeper, '/a')).toBe('theirs');
});

test.each([
  ['a move', { kind: 'move' }],
  ['an import that takes away what is too much', { kind: 'write', removeExtra: true, only: null }],
] as const)('%s without ACLs still journals the ACLs for undo', async (_name, job) => {
  const { keeper, journal, undo } = setUp();
  for (const path of ['/a', '/a/b', '/z']) keeper.put(path, path, FULL_ACL);
  const [from, to] = job.kind === 'move' ? ['/a', '/new'] : ['/z', '/a'];
  const before = keeper.dump('/a/b');
  const operation = await journal.beginOperation({ ensemble: 'e', profileId: 'p', kind: 'transfer', path: '/a' });
  await runTransferJob(
    {
      ...job,
      from: createLiveEnsembleSubtreeRef(keeper.source(), from),
      to: createLiveEnsembleSubtreeRef(keeper.source(), to),
      policy: 'overwrite',
    },
    { acl: false },
    { before: operation },
  );
  await operation.end();
  expect(keeper.nodes.has('/a/b')).toBe(false);
  await undo(operation.operationId);
  expect(keeper.dump('/a/b')).toEqual(before);
});

test('undo reports a damaged entry and restores the others', async () => {
  const { keeper, folder, run, undo } = setUp();
  for (const path of ['/a', '/a/1', '/a/2', '/a/3']) keeper.put(path, path);
  const operationId = await run({ kind: 'delete', at: createLiveEnsembleSubtreeRef(keeper.source(), '/a') }, 'delete');
  const lines = folder.files.get(`${operationId}.log`) as string[];
  lines[2] = `${(lines[2] as string).slice(0, 20)}\0\0`;
  const { items, state } = await undo(operationId);
  expect(listJobOutcomesForPath(items, '')).toEqual(['fail HistoryDamaged', 'create']);
  expect(state).toBe('partly');
  expect([...keeper.dump('/a').keys()]).toEqual(['', '1', '3']);
});

test('undoing a restore deletes the created znodes, unless another client changed, recreated or added children to them', async () => {
  const { keeper, run, undo } = setUp();
  const past = new FakeTransferEnsemble(createSeededRandom(5));
  for (const path of ['/a', '/a/added-again', '/a/changed', '/a/ours', '/a/ours/deep', '/a/parent'])
    past.put(path, 'then');
  const from = createLiveEnsembleSubtreeRef({ ...past.source(), asOfMs: 1 }, '/a');
  const to = createLiveEnsembleSubtreeRef(keeper.source(), '/a');
  const operationId = await run({ kind: 'write', from, to, policy: 'skip', removeExtra: false, only: null });
  const other = await keeper.source().open();
  await other.setData('/a/changed', encodeUtf8('theirs'), -1);
  await other.delete('/a/added-again', -1);
  keeper.put('/a/added-again', 'then');
  keeper.put('/a/parent/theirs', '');
  const { items, ownId } = await undo(operationId);
  expect(
    ['', 'added-again', 'changed', 'ours', 'parent'].flatMap((path) => listJobOutcomesForPath(items, path)),
  ).toEqual(['leave hasChildren', 'leave changed', 'leave changed', 'remove', 'leave hasChildren']);
  expect(keeper.nodes.has('/a/ours')).toBe(false);
  await undo(ownId);
  expect(readText(keeper, '/a/ours/deep')).toBe('then');
});

test('History does not count znodes that an ACL prevented a job from deleting', async () => {
  const { keeper, journal, run } = setUp();
  for (const path of ['/a', '/a/free']) keeper.put(path, 'x');
  keeper.put('/a/closed', 'x', READ_ADMIN_ACL);
  keeper.put('/a/closed/stays', 'x');
  const operationId = await run({ kind: 'delete', at: createLiveEnsembleSubtreeRef(keeper.source(), '/a') }, 'delete');
  expect((await journal.get(operationId)).operation).toMatchObject({ nodes: 1, bytes: 1 });
});
