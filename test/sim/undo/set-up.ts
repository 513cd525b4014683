/** Starts a simulation with some znodes, for the fixed tests of undo. */

import { encodeUtf8 } from '#core/base/utf8.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { OPEN_ACL_TEXT, parseAclList } from './choices.ts';
import { UndoSimulation } from './world.ts';

type Conflicts = 'leave' | 'overwrite';

export async function setUp(znodes: Readonly<Record<string, string>>) {
  const simulation = await UndoSimulation.start();
  const { other, connectionId } = simulation;
  const create = (path: string, acl = OPEN_ACL_TEXT, mode: CreateMode = CreateMode.PERSISTENT, data = `old ${path}`) =>
    simulation.run(other.create(path, encodeUtf8(data), { acl: parseAclList(acl), mode }));
  for (const [path, acl] of Object.entries(znodes)) await create(path, acl);
  const newest = async (): Promise<string> => {
    const query = { profileId: null, path: null, below: true, from: 0, count: 1 };
    return (await simulation.call('history.list', query)).operations[0]?.operationId ?? '';
  };
  const undo = async (
    operationId: string,
    indexes: number[] | null = null,
    conflicts: Conflicts = 'leave',
    allowsPartial = false,
  ) => {
    const job = await simulation.call('history.undo', { connectionId, operationId, indexes, conflicts, allowsPartial });
    const { jobId } = await simulation.awaitJob(job);
    const { items } = await simulation.call('jobs.items', { jobId, actions: ['leave', 'fail'], from: 0, count: 100 });
    return items.map(({ path, reason }) => `${path} ${reason}`.trim());
  };
  return {
    world: simulation,
    create,
    newest,
    undo,
    paths: () => [...simulation.tree.keys()].filter((path) => path.startsWith('/t')),
  };
}
