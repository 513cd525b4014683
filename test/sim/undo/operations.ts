/**
 * Creates a random operation for each kind of write that the app offers. Each operation includes the state that is
 * expected if it reports success.
 */

import type { TransferJobSpec } from '../../../src/app/contract/jobs.ts';
import { isInSubtree, joinPath, parentPath } from '../../../src/core/model/znode-path.ts';
import { toBytes } from '../../unit/app/service/service-harness.ts';
import { ALICE_DIGEST_ID, toAcl, type RandomChoices } from './choices.ts';
import type { TreeState, UndoSimulation, ZnodeState } from './world.ts';

/** The expected fields of each znode, or null for one that must not exist. */
export type ExpectedZnodes = readonly (readonly [
  path: string,
  znode: Partial<Pick<ZnodeState, 'data' | 'acl'>> | null,
])[];

export interface WriteOperation {
  readonly title: string;
  readonly promised: ExpectedZnodes;
  /** @returns Whether the app reported complete success, and what the console printed. */
  run(): Promise<{ readonly succeeded: boolean; readonly output?: string }>;
}
type OperationFactory = (world: UndoSimulation, choices: RandomChoices) => WriteOperation;

export const EXPORT_FILE = '/exports/t.jsonl';
const JOB_OPTIONS = { ephemerals: false, acl: true };

const expandAuth = (acl: string): string => acl.replace('auth:', ALICE_DIGEST_ID);
const subtree = (tree: TreeState, root: string): [string, ZnodeState][] =>
  [...tree].filter(([path]) => isInSubtree(path, root));
const expectDeleted = (tree: TreeState, root: string): ExpectedZnodes =>
  subtree(tree, root).map(([path]) => [path, null]);
const withAcl = (paths: readonly string[], acl: string): ExpectedZnodes =>
  paths.map((path) => [path, { acl: expandAuth(acl) }]);
const persistentPaths = (tree: TreeState, root: string): string[] =>
  subtree(tree, root).flatMap(([path, { ephemeral }]) => (ephemeral ? [] : [path]));

function expectCopied(tree: TreeState, from: string, to: string): ExpectedZnodes {
  const sources = subtree(tree, from).filter(([, { ephemeral }]) => !ephemeral);
  return sources.map(([path, { data }]) => [to + path.slice(from.length), { data }]);
}

function createUiOperation(title: string, promised: ExpectedZnodes, run: () => Promise<boolean>): WriteOperation {
  return { title, promised, run: async () => ({ succeeded: await run() }) };
}

function createConsoleOperation(world: UndoSimulation, title: string, promised: ExpectedZnodes): WriteOperation {
  const run = async () => {
    const { failed, output } = await world.runConsole(title);
    return { succeeded: !failed && !output.includes('Left as it is'), output };
  };
  return { title, promised, run };
}

function createJobOperation(
  world: UndoSimulation,
  title: string,
  promised: ExpectedZnodes,
  work: TransferJobSpec,
): WriteOperation {
  return createUiOperation(`${title} (job)`, promised, async () => {
    const params = { connectionId: world.connectionId, work, previewId: null, nodesPerSecondMax: null };
    const { state, counts } = await world.awaitJob(await world.call('jobs.write', params));
    return state === 'done' && counts.leave + counts.fail === 0;
  });
}

async function readStat(world: UndoSimulation, path: string) {
  const stat = (await world.call('node.stat', { connectionId: world.connectionId, path }))?.stat;
  const { czxid = 0n, ctime = 0n, version = 0, aversion = 0 } = stat ?? {};
  return { version, aversion, czxid, shown: { czxid, ctime } };
}

const UI_OPERATIONS: Record<string, OperationFactory> = {
  save(world, choices) {
    const path = choices.path(world.tree);
    const data = choices.value();
    return createUiOperation(`save ${path} ${data}`, [[path, { data }]], async () => {
      const { version, shown } = await readStat(world, path);
      const params = { connectionId: world.connectionId, path, data: toBytes(data), version, shown };
      return (await world.call('node.write', params)).kind === 'written';
    });
  },
  saveAcl(world, choices) {
    const path = choices.path(world.tree);
    const acl = choices.requestedAcl();
    return createUiOperation(`save ACL ${path} ${acl}`, withAcl([path], acl), async () => {
      const { aversion, shown } = await readStat(world, path);
      const params = { connectionId: world.connectionId, path, acl: toAcl(acl), aversion, shown };
      return (await world.call('acl.write', params)).kind === 'written';
    });
  },
  create(world, choices) {
    const path = choices.childPath(world.tree) + choices.pick(['', '/a', '/b/c']);
    const kind = choices.pick(['persistent', 'persistent', 'persistentSequential', 'ephemeral'] as const);
    const data = choices.value();
    const acl = choices.chance(50) ? toAcl(choices.requestedAcl()) : null;
    const promised: ExpectedZnodes = kind === 'persistentSequential' ? [] : [[path, { data }]];
    return createUiOperation(`create ${kind} ${path} ${data}`, promised, async () => {
      const znode = { path, kind, data: toBytes(data), acl, ttlMs: null };
      await world.call('node.create', { connectionId: world.connectionId, ...znode, parents: true });
      return true;
    });
  },
  delete(world, choices) {
    const target = { connectionId: world.connectionId, path: choices.path(world.tree), jobId: choices.value() };
    return createUiOperation(`delete ${target.path}`, expectDeleted(world.tree, target.path), async () => {
      const { token, staying } = await world.call('node.deletePreview', { ...target, limit: 1_000 });
      const { left, untouched = 0, unconfirmed = [] } = await world.call('node.delete', { ...target, token });
      return staying + left.length + untouched + unconfirmed.length === 0;
    });
  },
  rename(world, choices) {
    const path = choices.path(world.tree);
    const to = joinPath(parentPath(path) ?? '/', choices.pick(['c', 'd', 'e']));
    const promised = [...expectDeleted(world.tree, path), ...expectCopied(world.tree, path, to)];
    return createUiOperation(`rename ${path} ${to}`, promised, async () => {
      await world.call('node.rename', { connectionId: world.connectionId, path, to });
      return true;
    });
  },
  bulkValues(world, choices) {
    const values = choices.paths(world.tree).map((path) => [path, { data: choices.value() }] as const);
    return createUiOperation(`bulk values ${values.map(([path]) => path).join(' ')}`, values, async () => {
      const changes = [];
      for (const [path, { data }] of values) {
        const { version, shown } = await readStat(world, path);
        changes.push({ path, data: toBytes(data), version, shown });
      }
      const { written } = await world.call('bulkEdit.writeValues', { connectionId: world.connectionId, changes });
      return written === values.length;
    });
  },
  bulkAcl(world, choices) {
    const paths = choices.paths(world.tree);
    const acl = choices.requestedAcl();
    return createUiOperation(`bulk ACL ${paths.join(' ')} ${acl}`, withAcl(paths, acl), async () => {
      const nodes = [];
      for (const path of paths) nodes.push({ path, ...(await readStat(world, path)) });
      const params = { connectionId: world.connectionId, acl: toAcl(acl), nodes };
      return (await world.call('bulkEdit.writeAcl', params)).written === paths.length;
    });
  },
  quota(world, choices) {
    const { connectionId } = world;
    const path = choices.pick(['/t/a', '/t/b']);
    const limits = { count: choices.pick([null, 500, 600]), bytes: null, countHardLimit: null, byteHardLimit: null };
    return createUiOperation(`quota ${path} ${limits.count}`, [], async () => {
      const shown = (await world.call('quotas.list', { connectionId, path })).quotas[0]?.mzxid ?? null;
      await world.call('quotas.write', { connectionId, path, limits, shown });
      return true;
    });
  },
};

const JOB_OPERATIONS: Record<string, OperationFactory> = {
  importJob(world, choices) {
    const path = choices.chance(60) ? '/t' : choices.childPath(world.tree);
    const policy = choices.pick(['skip', 'overwrite'] as const);
    const removeExtra = policy === 'overwrite' && choices.chance(50);
    return createJobOperation(world, `import ${path} ${policy} removeExtra=${removeExtra}`, [], {
      kind: 'write',
      from: { kind: 'file', file: EXPORT_FILE, below: '' },
      connectionId: world.connectionId,
      path,
      policy,
      removeExtra,
      only: null,
      ...JOB_OPTIONS,
    });
  },
  copyJob(world, choices) {
    const { connectionId, tree } = world;
    const from = choices.path(tree);
    const path = choices.childPath(tree);
    return createJobOperation(world, `copy ${from} ${path}`, expectCopied(tree, from, path), {
      kind: 'write',
      from: { kind: 'live', connectionId, path: from },
      connectionId,
      path,
      policy: 'overwrite',
      removeExtra: false,
      only: null,
      ...JOB_OPTIONS,
    });
  },
  moveJob(world, choices) {
    const { connectionId, tree } = world;
    const from = choices.path(tree);
    const path = choices.childPath(tree);
    return createJobOperation(
      world,
      `move ${from} ${path}`,
      [...expectCopied(tree, from, path), ...expectDeleted(tree, from)],
      {
        kind: 'move',
        from: { kind: 'live', connectionId, path: from },
        connectionId,
        path,
        policy: 'overwrite',
        ...JOB_OPTIONS,
      },
    );
  },
  deleteJob(world, choices) {
    const path = choices.path(world.tree);
    const work = { kind: 'delete', connectionId: world.connectionId, path, ...JOB_OPTIONS } as const;
    return createJobOperation(world, `delete ${path}`, expectDeleted(world.tree, path), work);
  },
  aclJob(world, choices) {
    const path = choices.path(world.tree);
    const acl = choices.requestedAcl();
    return createJobOperation(world, `set ACL ${path} ${acl}`, withAcl(persistentPaths(world.tree, path), acl), {
      kind: 'setAcl',
      connectionId: world.connectionId,
      path,
      acl: toAcl(acl),
      mode: 'replace',
      ephemerals: false,
    });
  },
};

const CONSOLE_OPERATIONS: Record<string, OperationFactory> = {
  consoleSet(world, choices) {
    const path = choices.path(world.tree);
    const data = choices.value();
    return createConsoleOperation(world, `set ${path} ${data}`, [[path, { data }]]);
  },
  consoleCreate(world, choices) {
    const path = choices.childPath(world.tree) + choices.pick(['', '/a']);
    const data = choices.value();
    if (choices.chance(30)) return createConsoleOperation(world, `create -p -s ${path} ${data}`, []);
    return createConsoleOperation(world, `create -p ${path} ${data}`, [[path, { data }]]);
  },
  consoleDelete(world, choices) {
    const path = choices.path(world.tree);
    return createConsoleOperation(
      world,
      `${choices.pick(['delete', 'deleteall'])} ${path}`,
      expectDeleted(world.tree, path),
    );
  },
  consoleSetAcl(world, choices) {
    const path = choices.path(world.tree);
    const acl = choices.requestedAcl();
    if (choices.chance(40)) return createConsoleOperation(world, `setAcl ${path} ${acl}`, withAcl([path], acl));
    return createConsoleOperation(world, `setAcl -R ${path} ${acl}`, withAcl(persistentPaths(world.tree, path), acl));
  },
  consoleCopy(world, choices) {
    const from = choices.path(world.tree);
    const to = choices.childPath(world.tree);
    const command = choices.pick(['cp -r -f', 'mirror', 'mv -f']);
    return createConsoleOperation(world, `${command} ${from} ${to}`, expectCopied(world.tree, from, to));
  },
  consoleTxn(world, choices) {
    const [first = '', second = first] = choices.paths(world.tree);
    const child = choices.childPath(world.tree);
    const data = choices.value();
    const steps = choices.pick([
      [`set ${second} ${choices.value()}`, `create -s ${child} ${choices.value()}`],
      [`create ${child} ${choices.value()}`, `set ${child} ${choices.value()}`],
      [`delete ${first}`, `create ${first} ${choices.value()}`],
      [`set ${second} ${choices.value()}`, `delete ${second}`],
    ]);
    const command = `txn ${[...steps, `set ${first} ${data}`].map((step) => `"${step}"`).join(' ')}`;
    return createConsoleOperation(world, command, [[first, { data }]]);
  },
  consoleQuota(world, choices) {
    return createConsoleOperation(
      world,
      `${choices.pick(['setquota -n 700', 'delquota'])} ${choices.pick(['/t/a', '/t/b'])}`,
      [],
    );
  },
};

export const WRITE_OPERATIONS = { ...UI_OPERATIONS, ...JOB_OPERATIONS, ...CONSOLE_OPERATIONS };
