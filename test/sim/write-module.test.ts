/** Tests that every path through the write module resolves a lost reply, and that long ones run as tasks. */

import { expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { describeTree, FIXED_WRITES, listOperations, startWithSubtrees } from './undo/fixed-writes.ts';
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
