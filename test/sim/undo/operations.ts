/**
 * Creates a random operation for each kind of write that the app offers. Each operation includes the state that is
 * expected if it reports success.
 */

import type { TransferJobSpec } from '#app/jobs/contract/jobs.ts';
import { setDifferencesSelected } from '#app/compare/view/difference-selection.ts';
import { isInSubtree, joinPath, getParentPath, getZnodeName } from '#core/model/znode-path.ts';
import { toUtf8Bytes } from '../../unit/app/shared/service/service-harness.ts';
import { ALICE_DIGEST_ID, parseAclList, type RandomScenarioGenerator } from './choices.ts';
import { previewForReview } from './review.ts';
import type { ZnodeStatesByPath, UndoSimulation, ZnodeState } from './world.ts';

/** The expected fields of each znode, or null for one that must not exist. */
export type ExpectedZnodes = readonly (readonly [
  path: string,
  znode: Partial<Pick<ZnodeState, 'data' | 'acl'>> | null,
])[];

export interface UndoScenarioWrite {
  readonly title: string;
  readonly promised: ExpectedZnodes;
  /** @returns Whether the app reported complete success, and what the console printed. */
  run(): Promise<{ readonly succeeded: boolean; readonly output?: string }>;
}
type OperationFactory = (simulation: UndoSimulation, choices: RandomScenarioGenerator) => UndoScenarioWrite;

export const UNDO_SCENARIO_EXPORT_FILE = '/exports/t.jsonl';
const JOB_OPTIONS = { ephemerals: false, acl: true };

const expandAuth = (acl: string): string => acl.replace('auth:', ALICE_DIGEST_ID);
const subtree = (tree: ZnodeStatesByPath, root: string): [string, ZnodeState][] =>
  [...tree].filter(([path]) => isInSubtree(path, root));
const expectDeleted = (tree: ZnodeStatesByPath, root: string): ExpectedZnodes =>
  subtree(tree, root).map(([path]) => [path, null]);
const withAcl = (paths: readonly string[], acl: string): ExpectedZnodes =>
  paths.map((path) => [path, { acl: expandAuth(acl) }]);
const persistentPaths = (tree: ZnodeStatesByPath, root: string): string[] =>
  subtree(tree, root).flatMap(([path, { ephemeral }]) => (ephemeral ? [] : [path]));

function expectCopied(tree: ZnodeStatesByPath, from: string, to: string): ExpectedZnodes {
  const sources = subtree(tree, from).filter(([, { ephemeral }]) => !ephemeral);
  return sources.map(([path, { data }]) => [to + path.slice(from.length), { data }]);
}

function createUiOperation(
  title: string,
  expectedZnodes: ExpectedZnodes,
  run: () => Promise<boolean>,
): UndoScenarioWrite {
  return { title, promised: expectedZnodes, run: async () => ({ succeeded: await run() }) };
}

function createConsoleOperation(
  simulation: UndoSimulation,
  title: string,
  expectedZnodes: ExpectedZnodes,
): UndoScenarioWrite {
  const run = async () => {
    const { failed, output } = await simulation.runConsole(title);
    return { succeeded: !failed && !output.includes('Skipped /'), output };
  };
  return { title, promised: expectedZnodes, run };
}

function createJobOperation(
  simulation: UndoSimulation,
  title: string,
  expectedZnodes: ExpectedZnodes,
  work: TransferJobSpec,
): UndoScenarioWrite {
  return createUiOperation(`${title} (job)`, expectedZnodes, async () => {
    const params = { connectionId: simulation.connectionId, work, previewId: null, nodesPerSecondMax: null };
    const { state, counts } = await simulation.awaitJob(await simulation.call('jobs.write', params));
    return state === 'done' && counts.leave + counts.fail === 0;
  });
}

async function readStat(simulation: UndoSimulation, path: string) {
  const stat = (await simulation.call('node.stat', { connectionId: simulation.connectionId, path }))?.stat;
  const { czxid = 0n, ctime = 0n, version = 0, aversion = 0 } = stat ?? {};
  return { version, aversion, czxid, shown: { czxid, ctime } };
}

const UI_OPERATIONS: Record<string, OperationFactory> = {
  save(simulation, choices) {
    const path = choices.path(simulation.tree);
    const data = choices.value();
    return createUiOperation(`save ${path} ${data}`, [[path, { data }]], async () => {
      const { version, shown } = await readStat(simulation, path);
      const params = { connectionId: simulation.connectionId, path, data: toUtf8Bytes(data), version, shown };
      return (await simulation.call('node.write', params)).kind === 'written';
    });
  },
  saveAcl(simulation, choices) {
    const path = choices.path(simulation.tree);
    const acl = choices.requestedAcl();
    return createUiOperation(`save ACL ${path} ${acl}`, withAcl([path], acl), async () => {
      const { aversion, shown } = await readStat(simulation, path);
      const params = { connectionId: simulation.connectionId, path, acl: parseAclList(acl), aversion, shown };
      return (await simulation.call('acl.write', params)).kind === 'written';
    });
  },
  create(simulation, choices) {
    const path = choices.childPath(simulation.tree) + choices.pick(['', '/a', '/b/c']);
    const kind = choices.pick(['persistent', 'persistent', 'persistentSequential', 'ephemeral'] as const);
    const data = choices.value();
    const acl = choices.chance(50) ? parseAclList(choices.requestedAcl()) : null;
    const expectedZnodes: ExpectedZnodes = kind === 'persistentSequential' ? [] : [[path, { data }]];
    return createUiOperation(`create ${kind} ${path} ${data}`, expectedZnodes, async () => {
      const znode = { path, kind, data: toUtf8Bytes(data), acl, ttlMs: null };
      await simulation.call('node.create', { connectionId: simulation.connectionId, ...znode, parents: true });
      return true;
    });
  },
  delete(simulation, choices) {
    const target = {
      connectionId: simulation.connectionId,
      path: choices.subtreeToDelete(simulation.tree),
      jobId: choices.value(),
    };
    return createUiOperation(`delete ${target.path}`, expectDeleted(simulation.tree, target.path), async () => {
      const { token, undeletable } = await simulation.call('node.deletePreview', { ...target, limit: 1_000 });
      const { left, untouched = 0, unconfirmed = [] } = await simulation.call('node.delete', { ...target, token });
      return undeletable + left.length + untouched + unconfirmed.length === 0;
    });
  },
  rename(simulation, choices) {
    const path = choices.path(simulation.tree);
    const to = joinPath(getParentPath(path) ?? '/', choices.pick(['c', 'd', 'e']));
    const expectedZnodes = [...expectDeleted(simulation.tree, path), ...expectCopied(simulation.tree, path, to)];
    return createUiOperation(`rename ${path} ${to}`, expectedZnodes, async () => {
      await simulation.call('node.rename', { connectionId: simulation.connectionId, path, to });
      return true;
    });
  },
  smallTransfer(simulation, choices) {
    const { connectionId, tree } = simulation;
    const kind = choices.pick(['copy', 'move'] as const);
    const parent = choices.path(tree);
    const mappings = ['d', 'e'].map((name) => ({ from: choices.path(tree), to: joinPath(parent, name) }));
    const expected = mappings.flatMap(({ from, to }) => [
      ...expectCopied(tree, from, to),
      ...(kind === 'move' ? expectDeleted(tree, from) : []),
    ]);
    const params = { connectionId, sourceConnectionId: connectionId, kind, mappings, isDragged: false };
    return createUiOperation(`small ${kind} ${JSON.stringify(mappings)}`, expected, async () => {
      let outcome = await simulation.call('node.transfer', params);
      if (outcome.kind === 'question')
        outcome = await simulation.call('node.transfer', { ...params, confirmedNodes: outcome.nodes });
      return outcome.kind === 'done';
    });
  },
  bulkValues(simulation, choices) {
    const values = choices.paths(simulation.tree).map((path) => [path, { data: choices.value() }] as const);
    return createUiOperation(`bulk values ${values.map(([path]) => path).join(' ')}`, values, async () => {
      const changes = [];
      for (const [path, { data }] of values) {
        const { version, shown } = await readStat(simulation, path);
        changes.push({ path, data: toUtf8Bytes(data), version, shown });
      }
      const { written } = await simulation.call('node.writeValues', {
        connectionId: simulation.connectionId,
        changes,
      });
      return written === values.length;
    });
  },
  bulkAcl(simulation, choices) {
    const paths = choices.paths(simulation.tree);
    const acl = choices.requestedAcl();
    return createUiOperation(`bulk ACL ${paths.join(' ')} ${acl}`, withAcl(paths, acl), async () => {
      const nodes = [];
      for (const path of paths) nodes.push({ path, ...(await readStat(simulation, path)) });
      const params = { connectionId: simulation.connectionId, acl: parseAclList(acl), nodes };
      return (await simulation.call('bulkEdit.writeAcl', params)).written === paths.length;
    });
  },
  quota(simulation, choices) {
    const { connectionId } = simulation;
    const path = choices.pick(['/t/a', '/t/b']);
    const limits = { count: choices.pick([null, 500, 600]), bytes: null, countHardLimit: null, byteHardLimit: null };
    return createUiOperation(`quota ${path} ${limits.count}`, [], async () => {
      const shown = (await simulation.call('quotas.list', { connectionId, path })).quotas[0]?.mzxid ?? null;
      await simulation.call('quotas.write', { connectionId, path, limits, shown });
      return true;
    });
  },
};

/** Restores random rows of a review. Without ACL changes, they fit in one multi. */
const createReviewedRestore =
  (acl: boolean): OperationFactory =>
  (simulation, choices) =>
    createUiOperation(`reviewed restore acl=${acl}`, [], async () => {
      const { rows, apply } = await previewForReview(simulation, {
        kind: 'write',
        from: { kind: 'file', file: UNDO_SCENARIO_EXPORT_FILE, below: '' },
        connectionId: simulation.connectionId,
        path: '/t',
        policy: 'overwrite',
        removeExtra: true,
        only: null,
        ephemerals: false,
        acl,
      });
      const { job } = await apply(
        setDifferencesSelected(
          rows,
          new Set(),
          rows.filter(() => choices.chance(70)),
          true,
        ),
      );
      return job.state === 'done' && job.counts.leave + job.counts.fail === 0;
    });

const JOB_OPERATIONS: Record<string, OperationFactory> = {
  reviewedRestore: createReviewedRestore(true),
  atomicRestore: createReviewedRestore(false),
  importJob(simulation, choices) {
    const path = choices.chance(60) ? '/t' : choices.childPath(simulation.tree);
    const policy = choices.pick(['skip', 'overwrite'] as const);
    const removeExtra = policy === 'overwrite' && choices.chance(50);
    return createJobOperation(simulation, `import ${path} ${policy} removeExtra=${removeExtra}`, [], {
      kind: 'write',
      from: { kind: 'file', file: UNDO_SCENARIO_EXPORT_FILE, below: '' },
      connectionId: simulation.connectionId,
      path,
      policy,
      removeExtra,
      only: null,
      ...JOB_OPTIONS,
    });
  },
  copyJob(simulation, choices) {
    const { connectionId, tree } = simulation;
    const from = choices.path(tree);
    const path = choices.childPath(tree);
    return createJobOperation(simulation, `copy ${from} ${path}`, expectCopied(tree, from, path), {
      kind: 'write',
      from: { kind: 'live', connectionId, path: from },
      connectionId,
      path,
      policy: 'overwrite',
      removeExtra: false,
      only: null,
      keepCounters: choices.chance(50),
      ...JOB_OPTIONS,
    });
  },
  moveJob(simulation, choices) {
    const { connectionId, tree } = simulation;
    const from = choices.path(tree);
    const path = choices.childPath(tree);
    return createJobOperation(
      simulation,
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
  moveChildrenJob(simulation, choices) {
    const { connectionId, tree } = simulation;
    const parent = getParentPath(choices.path(tree)) ?? '/t';
    const children = [choices.pick(['a', 'b']), choices.pick(['c', 'd'])];
    const path = choices.path(tree);
    const expected = children.flatMap((name) => [
      ...expectCopied(tree, joinPath(parent, name), joinPath(path, name)),
      ...expectDeleted(tree, joinPath(parent, name)),
    ]);
    const from = { kind: 'live', connectionId, path: parent } as const;
    const work = { kind: 'move', from, children, connectionId, path, policy: 'overwrite', ...JOB_OPTIONS } as const;
    return createJobOperation(simulation, `move ${parent}/{${children.join()}} ${path}`, expected, work);
  },
  deleteJob(simulation, choices) {
    const path = choices.subtreeToDelete(simulation.tree);
    const work = { kind: 'delete', connectionId: simulation.connectionId, path, ...JOB_OPTIONS } as const;
    return createJobOperation(simulation, `delete ${path}`, expectDeleted(simulation.tree, path), work);
  },
  deleteMatchesJob(simulation, choices) {
    const { connectionId, tree } = simulation;
    const path = choices.chance(60) ? '/t' : choices.path(tree);
    const spared = choices.pick(['a', 'b', 'c']);
    const matches = subtree(tree, path).filter(([each]) => each !== path && getZnodeName(each) !== spared);
    const filter = `not name = ${spared}`;
    const options = {
      filter,
      keepNewest: choices.pick([0, 0, 1]),
      includeInUse: false,
      zoneMinutes: 0,
      baseline: null,
    };
    return createJobOperation(
      simulation,
      `delete ${path} where ${filter} keepNewest=${options.keepNewest}`,
      matches.map(([each]) => [each, null]),
      { kind: 'deleteMatches', connectionId, path, ...options, ...JOB_OPTIONS },
    );
  },
  aclJob(simulation, choices) {
    const path = choices.path(simulation.tree);
    const acl = choices.requestedAcl();
    return createJobOperation(
      simulation,
      `set ACL ${path} ${acl}`,
      withAcl(persistentPaths(simulation.tree, path), acl),
      {
        kind: 'setAcl',
        connectionId: simulation.connectionId,
        path,
        acl: parseAclList(acl),
        mode: 'replace',
        ephemerals: false,
      },
    );
  },
};

const CONSOLE_OPERATIONS: Record<string, OperationFactory> = {
  consoleSet(simulation, choices) {
    const path = choices.path(simulation.tree);
    const data = choices.value();
    return createConsoleOperation(simulation, `set ${path} ${data}`, [[path, { data }]]);
  },
  consoleCreate(simulation, choices) {
    const path = choices.childPath(simulation.tree) + choices.pick(['', '/a']);
    const data = choices.value();
    if (choices.chance(30)) return createConsoleOperation(simulation, `create -p -s ${path} ${data}`, []);
    return createConsoleOperation(simulation, `create -p ${path} ${data}`, [[path, { data }]]);
  },
  consoleDelete(simulation, choices) {
    const path = choices.path(simulation.tree);
    return createConsoleOperation(
      simulation,
      `${choices.pick(['delete', 'deleteall'])} ${path}`,
      expectDeleted(simulation.tree, path),
    );
  },
  consoleSetAcl(simulation, choices) {
    const path = choices.path(simulation.tree);
    const acl = choices.requestedAcl();
    if (choices.chance(40)) return createConsoleOperation(simulation, `setAcl ${path} ${acl}`, withAcl([path], acl));
    return createConsoleOperation(
      simulation,
      `setAcl -R ${path} ${acl}`,
      withAcl(persistentPaths(simulation.tree, path), acl),
    );
  },
  consoleCopy(simulation, choices) {
    const from = choices.path(simulation.tree);
    const to = choices.childPath(simulation.tree);
    const command = choices.pick(['cp -r -f', 'mirror', 'mv -f']);
    return createConsoleOperation(simulation, `${command} ${from} ${to}`, expectCopied(simulation.tree, from, to));
  },
  consoleTxn(simulation, choices) {
    const [first = '', second = first] = choices.paths(simulation.tree);
    const child = choices.childPath(simulation.tree);
    const data = choices.value();
    const steps = choices.pick([
      [`set ${second} ${choices.value()}`, `create -s ${child} ${choices.value()}`],
      [`create ${child} ${choices.value()}`, `set ${child} ${choices.value()}`],
      [`delete ${first}`, `create ${first} ${choices.value()}`],
      [`set ${second} ${choices.value()}`, `delete ${second}`],
    ]);
    const command = `txn ${[...steps, `set ${first} ${data}`].map((step) => `"${step}"`).join(' ')}`;
    return createConsoleOperation(simulation, command, [[first, { data }]]);
  },
  consoleQuota(simulation, choices) {
    return createConsoleOperation(
      simulation,
      `${choices.pick(['setquota -n 700', 'delquota'])} ${choices.pick(['/t/a', '/t/b'])}`,
      [],
    );
  },
};

export const WRITE_OPERATION_FACTORIES = { ...UI_OPERATIONS, ...JOB_OPERATIONS, ...CONSOLE_OPERATIONS };
