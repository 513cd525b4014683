/** One fixed write for each path through the write module, on a small tree. */

import { encodeUtf8 } from '#core/base/utf8.ts';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import { toUtf8Bytes } from '../../unit/app/shared/service/service-harness.ts';
import { parseAclList } from './choices.ts';
import { UndoSimulation } from './world.ts';

const ACL = 'world:anyone:cdra';

/** Creates /t/NAME with the children a and b for each name. */
export async function startWithSubtrees(names: readonly string[]): Promise<UndoSimulation> {
  const world = await UndoSimulation.start();
  for (const path of ['/t', ...names.flatMap((name) => [`/t/${name}`, `/t/${name}/a`, `/t/${name}/b`])])
    await world.run(world.other.create(path, encodeUtf8('old')));
  return world;
}

export const listOperations = async (world: UndoSimulation): Promise<readonly HistoryOperation[]> =>
  (await world.call('history.list', { profileId: null, path: null, below: true, from: 0, count: 100 })).operations;

/** Returns the data and ACL of every znode. */
export const describeTree = ({ tree }: UndoSimulation): string[] =>
  [...tree].map(([path, { data, acl }]) => `${path} ${data} ${acl}`);

async function readExpected(world: UndoSimulation, path: string) {
  const { version, aversion, czxid, ctime } = (await world.run(world.other.getData(path))).stat;
  return { connectionId: world.connectionId, path, version, aversion, czxid, shown: { czxid, ctime } };
}

export const readChildren = async (world: UndoSimulation, root: string) => [
  await readExpected(world, `${root}/a`),
  await readExpected(world, `${root}/b`),
];

/** Writes below `root`, and returns whether the app reported success. It may also throw CallFailed. */
type FixedWrite = (world: UndoSimulation, root: string) => Promise<boolean>;

const inConsole =
  (command: string): FixedWrite =>
  async (world, root) =>
    !(await world.runConsole(command.replaceAll('ROOT', root))).failed;

export const FIXED_WRITES = {
  async save(world, root) {
    return (
      (await world.call('node.write', { ...(await readExpected(world, root)), data: toUtf8Bytes('new') })).kind ===
      'written'
    );
  },
  async saveAcl(world, root) {
    return (
      (await world.call('acl.write', { ...(await readExpected(world, root)), acl: parseAclList(ACL) })).kind ===
      'written'
    );
  },
  async create(world, root) {
    const znode = {
      path: `${root}/c`,
      kind: 'persistent',
      data: null,
      acl: null,
      ttlMs: null,
      parents: false,
    } as const;
    return (await world.call('node.create', { connectionId: world.connectionId, ...znode })).path === znode.path;
  },
  async rename(world, root) {
    return (
      (await world.call('node.rename', { connectionId: world.connectionId, path: root, to: `${root}2` })).nodes === 3
    );
  },
  async delete(world, root) {
    const target = { connectionId: world.connectionId, path: root, jobId: 'delete' };
    const { token } = await world.call('node.deletePreview', { ...target, limit: 10 });
    return (await world.call('node.delete', { ...target, token })).deleted === 3;
  },
  async bulkValues(world, root) {
    const changes = (await readChildren(world, root)).map((each) => ({ ...each, data: toUtf8Bytes('new') }));
    return (await world.call('node.writeValues', { connectionId: world.connectionId, changes })).written === 2;
  },
  async bulkAcl(world, root) {
    const params = { connectionId: world.connectionId, acl: parseAclList(ACL), nodes: await readChildren(world, root) };
    return (await world.call('bulkEdit.writeAcl', params)).written === 2;
  },
  consoleSet: inConsole('set ROOT new'),
  consoleSetAcl: inConsole(`setAcl ROOT ${ACL}`),
  consoleDelete: inConsole('delete ROOT/a'),
  consoleTxn: inConsole("txn 'create ROOT/c 1' 'set ROOT/a new' 'delete ROOT/b'"),
  consoleDeleteAll: inConsole('deleteall ROOT'),
  consoleCopy: inConsole('cp -r ROOT ROOT2'),
  consoleSetAclRecursively: inConsole(`setAcl -R ROOT ${ACL}`),
} satisfies Record<string, FixedWrite>;
