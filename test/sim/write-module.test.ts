/** Tests that every path through the write module resolves a lost reply, and that long ones run as tasks. */

import { expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { parseAclList } from './undo/choices.ts';
import { describeTree, FIXED_WRITES, listOperations, readChildren, startWithSubtrees } from './undo/fixed-writes.ts';
import { CallFailed, type InjectedWriteFault, type UndoSimulation } from './undo/world.ts';

type WriteName = keyof typeof FIXED_WRITES;

const ROOT = '/t/x';

/** Injects a fault into the next write, after `prepare` has run. */
function failNextWrite(world: UndoSimulation, fault: InjectedWriteFault, prepare?: () => Promise<unknown>): void {
  world.beforeWrite = async () => {
    world.beforeWrite = () => 'none';
    if (prepare !== undefined) await world.run(prepare(), 'other');
    return fault;
  };
}

const toFailure = (error: unknown) => (error instanceof CallFailed ? error.failure : Promise.reject(error as Error));

test.each<WriteName>([
  'save',
  'saveAcl',
  'create',
  'rename',
  'bulkValues',
  'bulkAcl',
  'consoleSet',
  'consoleSetAcl',
  'consoleDelete',
  'consoleTxn',
])('%s reports success after its reply is lost, is applied once, and can be undone', async (name) => {
  const world = await startWithSubtrees(['x']);
  const before = describeTree(world);
  failNextWrite(world, 'loseReply');
  expect(await FIXED_WRITES[name](world, ROOT)).toBe(true);
  const written = world.changes.filter(({ author }) => author === 'app').map(({ path }) => path);
  expect(written).toEqual([...new Set(written)]);
  expect(describeTree(world)).not.toEqual(before);
  const [operation, ...others] = await listOperations(world);
  expect(others).toEqual([]);
  expect(await world.runConsole(`undo ${operation?.operationId.slice(0, 8)}`)).toMatchObject({ failed: false });
  expect(describeTree(world)).toEqual(before);
});

test('a new quota is reported as saved after its reply is lost, although the server has rewritten its stats', async () => {
  const world = await startWithSubtrees(['x']);
  failNextWrite(world, 'loseReply');
  const limits = { count: 10, bytes: null, countHardLimit: null, byteHardLimit: null };
  await world.call('quotas.write', { connectionId: world.connectionId, path: ROOT, limits, shown: null });
  expect(await listOperations(world)).toMatchObject([{ kind: 'create' }]);
});

test.each<WriteName>(['save', 'create', 'rename', 'bulkValues'])(
  '%s reports that nothing was written after its request is lost, and leaves nothing in History',
  async (name) => {
    const world = await startWithSubtrees(['x']);
    failNextWrite(world, 'loseRequest');
    expect(await FIXED_WRITES[name](world, ROOT).catch(toFailure)).toMatchObject({
      code: 'ConnectionLoss',
      retrySafe: true,
    });
    expect(await listOperations(world)).toEqual([]);
  },
);

test.each(['set /t/x new', 'delete /t/x/a', "txn 'set /t/x new' 'create /t/x/c'"])(
  'the console does not call "%s" possibly applied after its request is lost',
  async (command) => {
    const world = await startWithSubtrees(['x']);
    failNextWrite(world, 'loseRequest');
    const { failed, output } = await world.runConsole(command);
    expect([failed, output.includes('may have been applied')]).toEqual([true, false]);
    expect(await listOperations(world)).toEqual([]);
  },
);

test.each<WriteName>(['saveAcl', 'consoleSetAcl'])('%s repeats a request that was lost', async (name) => {
  const world = await startWithSubtrees(['x']);
  failNextWrite(world, 'loseRequest');
  expect(await FIXED_WRITES[name](world, ROOT)).toBe(true);
  expect(world.tree.get(ROOT)?.aversion).toBe(1);
});

test('a save that another client preceded is a conflict, although its reply is lost', async () => {
  const world = await startWithSubtrees(['x']);
  failNextWrite(world, 'loseReply', () => world.other.setData(ROOT, encodeUtf8('theirs'), -1));
  expect(await FIXED_WRITES.save(world, ROOT)).toBe(false);
  expect(world.tree.get(ROOT)?.data).toBe('theirs');
  expect(await listOperations(world)).toEqual([]);
});

test('a save stays unconfirmed and in History if later writes hide its outcome', async () => {
  const world = await startWithSubtrees(['x']);
  const overwrite = () => world.other.setData(ROOT, encodeUtf8('theirs'), -1);
  failNextWrite(world, 'loseRequest', () => overwrite().then(overwrite));
  expect(await FIXED_WRITES.save(world, ROOT).catch(toFailure)).toMatchObject({ retrySafe: false });
  expect(await listOperations(world)).toHaveLength(1);
});

test('a rename is not reported as done if another client deleted the subtree while its request was lost', async () => {
  const world = await startWithSubtrees(['x']);
  const remove = () => Promise.all([`${ROOT}/a`, `${ROOT}/b`, ROOT].map((path) => world.other.delete(path, -1)));
  failNextWrite(world, 'loseRequest', remove);
  expect(await FIXED_WRITES.rename(world, ROOT).catch(toFailure)).toMatchObject({ retrySafe: false });
});

test.each<[WriteName, string]>([
  ['bulkValues', 'set data: /t/x'],
  ['bulkAcl', 'set ACL: /t/x'],
  ['delete', 'delete: /t/x'],
  ['consoleDeleteAll', 'delete: /t/x'],
  ['consoleCopy', 'copy: /t/x2'],
  ['consoleSetAclRecursively', 'set ACL: /t/x'],
])('%s is the task "%s" while it writes', async (name, title) => {
  const world = await startWithSubtrees(['x']);
  let running: unknown;
  failNextWrite(world, 'none', async () => (running = await world.callImmediately('window.tasks', {})));
  expect(await FIXED_WRITES[name](world, ROOT)).toBe(true);
  expect(running).toMatchObject([{ text: title }]);
  expect(await world.call('window.tasks', {})).toEqual([]);
});

/** Runs a command on a production connection, where another client recreates /t/x/a while the console asks. */
async function recreateDuringPrompt(command: string) {
  const world = await startWithSubtrees(['x']);
  for (const profile of await world.call('profiles.list', {}))
    await world.call('profiles.save', { ...profile, environment: 'production' });
  const path = `${ROOT}/a`;
  const recreate = () => Promise.all([world.other.delete(path, -1), world.other.create(path, encodeUtf8('theirs'))]);
  return { world, path, ...(await world.runConsole(command, recreate)) };
}

test.each(['set /t/x/a new', 'delete /t/x/a', 'setAcl /t/x/a world:anyone:ra'])(
  'the console refuses "%s" if the znode is recreated while it asks',
  async (command) => {
    const { world, path, failed } = await recreateDuringPrompt(command);
    expect(failed).toBe(true);
    expect(world.tree.get(path)).toMatchObject({ data: 'theirs', aversion: 0 });
  },
);

test('undo restores the znode that a txn has deleted, and not the one from before its prompt', async () => {
  const { world, path } = await recreateDuringPrompt("txn 'delete /t/x/a'");
  expect(world.tree.has(path)).toBe(false);
  await world.runConsole('undo');
  expect(world.tree.get(path)?.data).toBe('theirs');
});

test('mirror neither deletes nor overwrites what another client writes while the console asks', async () => {
  const world = await startWithSubtrees(['x', 'y']);
  const write = (path: string) => world.other.setData(path, encodeUtf8(`new in ${path}`), -1);
  await world.run(Promise.all([write('/t/x/a'), write('/t/x/b'), world.other.create('/t/y/extra', null)]));
  const { failed } = await world.runConsole('mirror /t/x /t/y', () =>
    Promise.all([write('/t/y/a'), world.other.create('/t/y/later', null)]),
  );
  expect(failed).toBe(true);
  expect(['a', 'b', 'extra', 'later'].map((name) => world.tree.get(`/t/y/${name}`)?.data)).toEqual([
    'new in /t/y/a',
    'new in /t/x/b',
    undefined,
    null,
  ]);
});

test('a bulk edit sends no further transaction after one has failed', async () => {
  const world = await startWithSubtrees(['x']);
  const changes = (await readChildren(world, ROOT)).map((each) => ({ ...each, data: new Uint8Array(300_000) }));
  failNextWrite(world, 'none', () => world.other.setData(`${ROOT}/a`, encodeUtf8('theirs'), -1));
  const outcome = await world.call('node.writeValues', { connectionId: world.connectionId, changes });
  expect(outcome).toMatchObject({ written: 0, changed: [{ path: `${ROOT}/a` }] });
  expect(world.tree.get(`${ROOT}/b`)?.data).toBe('old');
});

test('a bulk edit refuses an ACL whose digest hash is masked', async () => {
  const world = await startWithSubtrees(['x']);
  const params = { acl: parseAclList('digest:app:x:cdrwa'), nodes: await readChildren(world, ROOT) };
  const writing = world.call('bulkEdit.writeAcl', { connectionId: world.connectionId, ...params });
  expect(await writing.catch(toFailure)).toMatchObject({ code: 'MaskedAcl' });
});
