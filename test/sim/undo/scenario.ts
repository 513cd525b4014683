/**
 * Runs one seeded undo scenario. The scenario performs random operations and undoes each of them. Meanwhile, replies
 * are lost and a second client makes concurrent changes.
 */

import { encodeUtf8 } from '#core/base/utf8.ts';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import { buildActivityEntries, type ActivityEntry } from '#app/jobs/view/activity-entries.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { KeeperError } from '#core/model/errors.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { BATCHING_THRESHOLDS } from '#core/transfer/batching-thresholds.ts';
import { NO_TRANSLATION } from '#core/base/keyed-message.ts';
import { formatConsoleText, isConsoleTextKey } from '#features/console/service/texts/texts.ts';
import { RandomScenarioGenerator, OPEN_ACL_TEXT, parseAclList } from './choices.ts';
import { formatZnodeState, UndoInvariantChecker, type ObservedOperation } from './model.ts';
import type { WriteRequest } from './network.ts';
import { UNDO_SCENARIO_EXPORT_FILE, WRITE_OPERATION_FACTORIES } from './operations.ts';
import { CallFailed, UndoSimulation, type ZnodeChange, type InjectedWriteFault } from './world.ts';

const ROUNDS = 8;
/** The tree is far too small for the real thresholds, so every fourth seed uses these. */
const LOW_BATCHING_THRESHOLDS: typeof BATCHING_THRESHOLDS = {
  interactiveBatchNodes: 2,
  deletesBeforeBatching: 0,
  createsBeforeBatching: 0,
  minStatBatchNodes: 1,
};
/** The operations whose writes are batched above a threshold. */
export const BATCHED_OPERATIONS = ['delete', 'deleteJob', 'undo'];
const REASONS = [
  'unconfirmed',
  'sourceNotRestored',
  'hasChildren',
  'parentMissing',
  'ephemeral',
  'allOrNothing',
  'writesFailed',
  'onlyCopy',
];
type Interference = 'setData' | 'setAcl' | 'createChild' | 'delete' | 'recreate';

interface PerformedOperation extends ObservedOperation {
  readonly title: string;
  /** The index of the operation's first change in the simulation's change log. */
  readonly start: number;
  readonly recorded: readonly HistoryOperation[];
  readonly output: string;
}

interface UndoReport {
  readonly reported: Map<string, string>;
  readonly substituted: Set<string>;
  writes: number;
}

/**
 * Records why a path was not restored. If a path is reported twice, the first reason is kept, because the second
 * problem is a consequence of the first. `allOrNothing` is always a consequence, whenever it is reported.
 */
function addReason({ reported }: UndoReport, path: string, reason: string): void {
  if (!reported.has(path) || reported.get(path) === 'allOrNothing') reported.set(path, reason);
}

/**
 * Runs the scenario for one seed.
 *
 * @param counts Receives the number of times that the run covered each operation, fault and skip reason.
 */
export async function runUndoScenario(seed: number, counts: Map<string, number>): Promise<void> {
  const choices = new RandomScenarioGenerator(seed);
  const scenario = new Scenario(await UndoSimulation.start(), choices, counts);
  const thresholds = { ...BATCHING_THRESHOLDS };
  if (choices.isBatching) Object.assign(BATCHING_THRESHOLDS, LOW_BATCHING_THRESHOLDS);
  try {
    await scenario.run();
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    throw new Error(`seed ${seed}: ${message}\n${scenario.describeRound()}`, { cause: error });
  } finally {
    Object.assign(BATCHING_THRESHOLDS, thresholds);
  }
}

class Scenario {
  readonly #simulation: UndoSimulation;
  readonly #choices: RandomScenarioGenerator;
  readonly #counts: Map<string, number>;
  readonly #model = new UndoInvariantChecker();
  #trace: string[] = [];
  #traced = 0;
  #faults = 0;
  #operationName = '';

  constructor(simulation: UndoSimulation, choices: RandomScenarioGenerator, counts: Map<string, number>) {
    this.#simulation = simulation;
    this.#choices = choices;
    this.#counts = counts;
  }

  async run(): Promise<void> {
    const choices = this.#choices;
    await this.#populate();
    for (let round = 0; round < ROUNDS; round++) {
      this.#trace = [];
      this.#traced = this.#simulation.changes.length;
      const faultPercent = choices.pick([0, 10, 30]);
      const racePercent = choices.pick([0, 15, 50]);
      this.#simulation.beforeWrite = (request) => this.#disturb(request, faultPercent, racePercent);
      const performed: PerformedOperation[] = [];
      for (let left = choices.pick([1, 1, 2, 3]); left > 0; left--) {
        performed.push(await this.#perform());
        if (choices.chance(30)) await this.#interfereWith(performed.at(-1) as PerformedOperation);
      }
      // Collects the znode changes that an incomplete undo leaves behind. These changes can block the undo of earlier
      // operations.
      const leftovers = new Set<ZnodeChange>();
      for (const operation of performed.toReversed()) await this.#undo(operation, leftovers);
    }
  }

  describeRound(): string {
    this.#log('end');
    return this.#trace.join('\n');
  }

  async #populate(): Promise<void> {
    const simulation = this.#simulation;
    const choices = this.#choices;
    const create = (path: string, acl: string, mode: CreateMode = CreateMode.PERSISTENT) =>
      this.#asOther(simulation.other.create(path, encodeUtf8(choices.value()), { acl: parseAclList(acl), mode }));
    for (const path of ['/t', '/t/a', '/t/b']) await create(path, OPEN_ACL_TEXT);
    for (let count = 0; count < 12; count++) {
      await create(
        choices.childPath(simulation.tree),
        choices.acl(),
        choices.chance(6) ? CreateMode.EPHEMERAL : undefined,
      );
    }
    const target = { connectionId: simulation.connectionId, path: '/t', ephemerals: false, acl: true };
    const work = {
      kind: 'export',
      ...target,
      file: UNDO_SCENARIO_EXPORT_FILE,
      compression: 'none',
      overwriteFile: true,
    } as const;
    await simulation.awaitJob(await simulation.call('jobs.read', { work, dryRun: false }));
    for (const kind of ['setData', 'setAcl', 'delete', 'createChild'] as const) {
      await this.#interfere(kind, choices.path(simulation.tree));
    }
  }

  async #perform(): Promise<PerformedOperation> {
    const simulation = this.#simulation;
    const factories = Object.entries(WRITE_OPERATION_FACTORIES);
    const prefersDeletes = this.#choices.isBatching && this.#choices.chance(50);
    const [name, makeOperation] = this.#choices.pick(
      prefersDeletes ? factories.filter(([each]) => BATCHED_OPERATIONS.includes(each)) : factories,
    );
    this.#operationName = name;
    const operation = makeOperation(simulation, this.#choices);
    const known = new Set((await this.#listHistory()).map(({ operationId }) => operationId));
    const listed = await this.#listActivity();
    const start = simulation.changes.length;
    const faults = this.#faults;
    this.#log(`run ${operation.title}`);
    const { succeeded, output = '' } = await operation.run().catch((error: unknown) => {
      if (!(error instanceof CallFailed)) throw error;
      if (error.failure.kind === 'bug' || error.failure.code === 'InvalidParams') throw error;
      return { succeeded: false, output: error.message };
    });
    this.#operationName = '';
    this.#log(`${succeeded ? 'succeeded' : 'failed'} ${output}`);
    const log = { changes: simulation.changes.slice(start), hadFaults: this.#faults > faults };
    this.#model.checkOperation(log, succeeded ? operation.promised : null, simulation.tree);
    if (log.changes.some(({ author }) => author === 'app')) this.#count(name);
    const recorded = (await this.#listHistory()).filter(({ operationId }) => !known.has(operationId));
    await this.#checkListedOnce(listed, recorded.length > 0);
    return { ...log, title: operation.title, start, recorded, output };
  }

  async #undo(operation: PerformedOperation, leftovers: Set<ZnodeChange>): Promise<void> {
    const simulation = this.#simulation;
    const start = simulation.changes.length;
    const report: UndoReport = { reported: new Map(), substituted: new Set(), writes: 0 };
    this.#operationName = 'undo';
    const inConsole = this.#choices.chance(40);
    this.#log(`undo${inConsole ? ' in the console' : ''}: ${operation.title}`);
    for (const { operationId } of operation.recorded) {
      const before = report.reported.size;
      const listed = await this.#listActivity();
      await (inConsole ? this.#undoInConsole(operationId, report) : this.#undoInUi(operationId, report));
      await this.#checkListedOnce(listed, !inConsole);
      const state = (await this.#listHistory()).find((each) => each.operationId === operationId)?.state;
      if ((state === 'undone') !== (report.reported.size === before)) throw new Error(`History says "${state}"`);
    }
    this.#log(`reported ${JSON.stringify([...report.reported])}`);
    for (const reason of report.reported.values()) this.#count(reason);
    // The undo history cannot record every write. A missing record is acceptable if the console printed a warning
    // before the write.
    const warned = operation.recorded.length === 0 ? /(\S+) cannot be read, so this/.exec(operation.output) : null;
    if (warned?.[1] !== undefined) report.reported.set(warned[1], 'notRecorded');
    const history = simulation.changes
      .slice(operation.start)
      .map((change): ZnodeChange => (leftovers.has(change) ? { ...change, author: 'other' } : change));
    this.#model.checkUndo(
      operation,
      { ...report, changes: simulation.changes.slice(start), tree: simulation.tree },
      history,
    );
    for (const change of operation.changes) {
      const { path } = change;
      if (report.reported.has(path) || report.substituted.has(path) || /\d{10}$/.test(path)) leftovers.add(change);
    }
  }

  async #undoInUi(operationId: string, report: UndoReport): Promise<void> {
    const simulation = this.#simulation;
    const params = { connectionId: simulation.connectionId, operationId, indexes: null, conflicts: 'leave' } as const;
    const { jobId, state, counts, work } = await simulation.awaitJob(await simulation.call('history.undo', params));
    if (state !== 'done' || work.kind !== 'undo') throw new Error(`the undo job ended as ${state}`);
    const { items } = await simulation.call('jobs.items', { jobId, actions: ['leave', 'fail'], from: 0, count: 1_000 });
    for (const { path, reason } of items) {
      addReason(report, path === '' ? work.path : joinPath(work.path, path), reason ?? '');
    }
    report.writes += counts.create + counts.change + counts.remove;
  }

  async #undoInConsole(operationId: string, report: UndoReport): Promise<void> {
    const { failed, output } = await this.#simulation.runConsole(`undo ${operationId.slice(0, 8)}`);
    const lines = [...output.matchAll(/^Not undone: (\S+) \((.*)\)$/gm)];
    if (failed !== lines.length > 0) throw new Error(`the outcome of undo contradicts its report:\n${output}`);
    for (const [, path = '', text = ''] of lines) {
      const describes = (key: string): boolean =>
        isConsoleTextKey(key) && formatConsoleText(NO_TRANSLATION, key) === text;
      addReason(report, path, REASONS.find((reason) => describes(`undoReason.${reason}`)) ?? text);
    }
    for (const [, count] of output.matchAll(/^(?:Restored|Deleted) (\d+)/gm)) {
      report.writes += Number(count);
    }
    if (!/replaces the hidden ACL[^]*\[y\/N\] y/.test(output)) return;
    for (const [, path = ''] of output.matchAll(/^Warning: (\S+) has a substitute ACL/gm)) report.substituted.add(path);
  }

  /**
   * Randomly disturbs one write of the app. The second client may change the znode just before the write. The write
   * request or its reply may also be lost.
   */
  async #disturb({ type, path }: WriteRequest, faultPercent: number, racePercent: number): Promise<InjectedWriteFault> {
    const choices = this.#choices;
    if (path.startsWith('/t/') && choices.chance(racePercent)) {
      // Choose only races that the app can detect. The other client never recreates the znode, because no request can
      // check a czxid. It changes the ACL only before a setAcl, because a delete request cannot check the ACL version.
      const kinds: Interference[] = type === 'setAcl' ? ['setAcl', 'setData'] : ['setData', 'createChild'];
      await this.#interfere(choices.pick(kinds), path);
    }
    const isBatch = type === 'multi' && choices.isBatching && BATCHED_OPERATIONS.includes(this.#operationName);
    if (isBatch) this.#count(`${this.#operationName} batch`);
    if (!choices.chance(faultPercent)) return 'none';
    if (isBatch) this.#count(`${this.#operationName} batch lost`);
    const fault = choices.chance(65) ? 'loseReply' : 'loseRequest';
    this.#faults++;
    this.#count(fault);
    this.#log(`  ${fault}: ${type} ${path}`);
    return fault;
  }

  async #interfereWith({ changes }: PerformedOperation): Promise<void> {
    const choices = this.#choices;
    const paths = changes.map(({ path }) => path).filter((path) => path.startsWith('/t/'));
    const path = paths.length > 0 ? choices.pick(paths) : choices.path(this.#simulation.tree);
    await this.#interfere(choices.pick(['setData', 'setAcl', 'createChild', 'delete', 'recreate'] as const), path);
  }

  async #interfere(kind: Interference, path: string): Promise<void> {
    const { other, tree } = this.#simulation;
    const choices = this.#choices;
    const data = encodeUtf8(choices.value());
    if (kind === 'setData') await this.#asOther(other.setData(path, data, -1));
    if (kind === 'setAcl') await this.#asOther(other.setACL(path, parseAclList(choices.uniqueAcl()), -1));
    if (kind === 'createChild') await this.#asOther(other.create(joinPath(path, choices.pick(['a', 'x'])), data));
    if (kind === 'delete' || kind === 'recreate') await this.#asOther(other.delete(path, -1));
    // Half of the time, recreate the znode with the same data and ACL. Such a copy is the hardest to distinguish from
    // the app's own znode.
    const { data: previousData = choices.value(), acl = OPEN_ACL_TEXT } =
      (choices.chance(50) ? tree.get(path) : undefined) ?? {};
    if (kind === 'recreate') {
      await this.#asOther(
        other.create(path, previousData === null ? null : encodeUtf8(previousData), { acl: parseAclList(acl) }),
      );
    }
  }

  async #asOther(request: Promise<unknown>): Promise<void> {
    await this.#simulation.run(request, 'other').catch((error: unknown) => {
      if (!(error instanceof KeeperError)) throw error;
    });
  }

  async #listHistory(): Promise<readonly HistoryOperation[]> {
    const query = { profileId: null, path: null, below: true, from: 0, count: 500 };
    return (await this.#simulation.call('history.list', query)).operations;
  }

  async #listActivity(): Promise<ActivityEntry[]> {
    return buildActivityEntries(await this.#simulation.call('jobs.list', {}), await this.#listHistory());
  }

  /** Checks that one user action added at most one entry to Activity, and exactly one if `isExpected` is true. */
  async #checkListedOnce(before: readonly ActivityEntry[], isExpected: boolean): Promise<void> {
    const known = new Set(before.map(({ key }) => key));
    const added = (await this.#listActivity()).filter(({ key }) => !known.has(key)).length;
    if (added > 1 || (isExpected && added === 0)) throw new Error(`Activity lists the action ${added} times`);
  }

  #count(name: string): void {
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + 1);
  }

  #log(line: string): void {
    for (const { author, path, before, after } of this.#simulation.changes.slice(this.#traced)) {
      this.#trace.push(`  ${author} ${path}: ${formatZnodeState(before)} -> ${formatZnodeState(after)}`);
    }
    this.#traced = this.#simulation.changes.length;
    this.#trace.push(line);
  }
}
