/**
 * Runs random histories of jobs on overlapping paths. A job may stop at any write, and is then resumed, restarted,
 * completed with `overwrite` or abandoned. Another client writes meanwhile, and any earlier ID is undone in any order.
 *
 * After an undo, each value that existed before it still exists somewhere, unless the undone job brought that value
 * into being, its application has replaced it in the move's source, or the user chose `overwrite`. An undo that succeeds
 * has restored what its job changed, including the counter of a queue.
 */

import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { KeeperError } from '#core/model/errors.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { RandomScenarioGenerator } from './choices.ts';

const STEPS = 12;
const LAST_QUEUE_ENTRY = 'n0000000002';
const SUBTREES = ['a', 'b', 'c'];
/** A job on these trees makes about this many writes. */
const WRITE_NUMBERS = [1, 2, 3, 4, 6, 8, 11];

export interface HistoryJob {
  readonly verb: 'move' | 'copy' | 'delete';
  readonly from: string;
  readonly to: string;
  readonly policy: 'stop' | 'overwrite';
}

/** Called for each write of a job. It returns whether the user stops the job there. */
export type WriteHook = () => { readonly stops: boolean; readonly interference?: Promise<unknown> | undefined };

export interface ListedId {
  readonly id: string;
  /** The subtree in which the change has written. */
  readonly path: string;
  readonly isUndone: boolean;
}

/** The command line or the window's services. */
export interface HistoryRoute {
  readonly other: ZooKeeper;
  /** Waits for a request of the other client. */
  settle<T>(request: Promise<T>): Promise<T>;
  /** Returns whether the job has reached its end. */
  run(job: HistoryJob, mode: 'new' | 'resume' | 'restart', onWrite: WriteHook): Promise<boolean>;
  /** Returns whether the undo has reported a complete success. */
  undo(id: string, overwrites: boolean, onWrite: WriteHook): Promise<boolean>;
  list(): Promise<ListedId[]>;
  /** Runs a `set`, `create` or `mv` in the console. */
  edit?(command: string): Promise<unknown>;
}

interface Znode {
  readonly value: string;
  readonly czxid: bigint;
  readonly counter: number;
}
type Tree = ReadonlyMap<string, Znode>;

/** What the model knows about an ID. */
interface Change {
  /** The job that began the chain of undos. */
  readonly job: HistoryJob;
  readonly isUndo: boolean;
  readonly broughtValues: Set<string>;
  /** The `broughtValues` that all undos of a move share, because one ID redoes the whole move. */
  readonly valuesOfUndos: Set<string>;
  /** The state to which an undo must return each path. */
  readonly promised: Map<string, Znode | undefined>;
  /** The paths whose state before the job's first write is unknown, also if the job is resumed. */
  readonly racedPaths: Set<string>;
  /** The czxids of the promised znodes that the undo of another run has recreated with their value. */
  readonly recreated: Map<string, bigint>;
  /** A repeated undo does not look at what it has restored before. */
  isUntouched: boolean;
}

/** A parent that an undo has created without data has no value to lose. */
const listValues = (tree: Tree): Set<string> => new Set([...tree.values()].map(({ value }) => value).filter(Boolean));
const formatTree = (tree: Tree): string => [...tree].map(([path, { value }]) => `${path}=${value}`).join(' ');

/** @param seen Receives the kinds of steps and outcomes that the history has covered. */
export async function runHistory(route: HistoryRoute, root: string, seed: number, seen: Set<string>): Promise<void> {
  const history = new History(route, root, seed, seen);
  try {
    await history.run();
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    throw new Error(`seed ${seed}: ${message}\n${history.trace.join('\n')}`, { cause: error });
  }
}

class History {
  readonly trace: string[] = [];
  readonly #route: HistoryRoute;
  readonly #root: string;
  readonly #choices: RandomScenarioGenerator;
  readonly #seen: Set<string>;
  readonly #changes = new Map<string, Change>();
  /** For each `PATH=VALUE`, the values that a znode at that path had held before it got this one. */
  readonly #replacedValues = new Map<string, readonly string[]>();
  #tree: Tree = new Map();
  #stopped: { readonly job: HistoryJob; readonly ids: readonly string[] } | null = null;

  constructor(route: HistoryRoute, root: string, seed: number, seen: Set<string>) {
    this.#route = route;
    this.#root = root;
    this.#choices = new RandomScenarioGenerator(seed);
    this.#seen = seen;
  }

  async run(): Promise<void> {
    const choices = this.#choices;
    await this.#populate();
    for (let step = 0; step < STEPS; step++) {
      const ids = (await this.#route.list()).filter(({ id, isUndone }) => !isUndone && this.#changes.has(id));
      if (this.#stopped !== null && choices.chance(60)) await this.#continueJob(this.#stopped);
      else if (step > 0 && choices.chance(15)) await this.#interfere();
      else if (ids.length > 0 && choices.chance(65)) await this.#undo(choices.pick(ids).id);
      else await this.#runJob(this.#chooseJob(), 'new', []);
    }
  }

  async #populate(): Promise<void> {
    const root = this.#root;
    const paths = ['', '/a', '/a/p', '/a/p/x', '/a/queue', '/a/z', ...(this.#choices.chance(40) ? ['/b', '/b/z'] : [])];
    for (const path of paths) await this.#create(root + path);

    // A partly consumed queue has a counter above its number of children.
    for (let count = 0; count < 3; count++) await this.#create(`${root}/a/queue/n`, CreateMode.PERSISTENT_SEQUENTIAL);
    for (const name of ['n0000000000', 'n0000000001'])
      await this.#asOther(this.#route.other.delete(`${root}/a/queue/${name}`, -1));
    await this.#observe('start');
  }

  #chooseJob(): HistoryJob {
    const choices = this.#choices;
    const subtrees = SUBTREES.map((name) => `${this.#root}/${name}`);
    const existing = subtrees.filter((path) => this.#tree.has(path));
    const top = choices.pick(existing.length > 0 ? existing : subtrees);
    const below = choices.chance(15) ? '/p' : '';
    return {
      verb: choices.pick(['move', 'move', 'move', 'move', 'copy', 'delete'] as const),
      from: top + below,
      to: choices.pick(subtrees.filter((path) => path !== top)) + below,
      policy: choices.pick(['stop', 'overwrite'] as const),
    };
  }

  #continueJob({ job, ids }: { readonly job: HistoryJob; readonly ids: readonly string[] }): Promise<void> {
    const choice = this.#choices.pick(['resume', 'restart', 'overwrite'] as const);
    this.#seen.add(choice);
    if (choice === 'overwrite') return this.#runJob({ ...job, policy: 'overwrite' }, 'restart', []);
    return this.#runJob(job, choice, choice === 'resume' ? ids : []);
  }

  /** @param earlierIds The IDs of the run that this one resumes. A command keeps its ID. */
  async #runJob(job: HistoryJob, mode: 'new' | 'resume' | 'restart', earlierIds: readonly string[]): Promise<void> {
    const choices = this.#choices;
    const before = this.#tree;
    const stopAt = choices.chance(mode === 'new' ? 50 : 15) ? choices.pick(WRITE_NUMBERS) : 0;
    const raceAt = job.verb === 'move' && choices.chance(20) ? choices.pick(WRITE_NUMBERS) : 0;
    const racedPath = `${job.from}/z`;

    let writes = 0;
    let interference: Promise<unknown> | undefined;
    const isDone = await this.#route.run(job, mode, () => {
      if (++writes === raceAt) interference = this.#setValue(racedPath);
      return { stops: writes === stopAt, interference };
    });
    await interference;
    await this.#observe(`${mode} ${JSON.stringify(job)} stopAt=${stopAt} raceAt=${raceAt}: done=${isDone}`);

    const added = await this.#addChanges(job, null);
    const ids = added.length > 0 ? added : (await this.#route.list()).filter(({ id }) => earlierIds.includes(id));
    const racedPaths = interference === undefined ? [] : [racedPath, `${job.to}/z`];
    for (const listed of ids) this.#recordWrites(listed, before, racedPaths);
    this.#stopped = isDone ? null : { job, ids: ids.map(({ id }) => id) };
    this.#seen.add(`${job.verb} ${isDone ? 'done' : 'stopped'}`);
  }

  async #undo(id: string): Promise<void> {
    const choices = this.#choices;
    const change = this.#changes.get(id)!;
    const before = this.#tree;
    const overwrites = choices.chance(10);
    const stopAt = choices.chance(15) ? choices.pick(WRITE_NUMBERS) : 0;
    const listedBefore = await this.#route.list();

    let writes = 0;
    const succeeded = await this.#route.undo(id, overwrites, () => ({ stops: ++writes === stopAt }));
    await this.#observe(`undo ${id} overwrite=${overwrites} stopAt=${stopAt}: succeeded=${succeeded}`);

    if (!overwrites) this.#checkValues(change, before);
    if (succeeded && change.isUntouched) this.#checkRestored(change, before);

    for (const listed of await this.#addChanges(change.job, change)) this.#recordWrites(listed, before, []);
    // One ID may undo others too.
    for (const each of listedBefore) {
      const other = this.#changes.get(each.id);
      if (other?.job === change.job && (other === change || other.isUndo)) other.isUntouched = false;
      else if (other?.job === change.job) this.#recordRecreations(other, before);
    }
    if (this.#stopped?.ids.includes(id)) this.#stopped = null;
    this.#seen.add(`${change.isUndo ? 'redo' : 'undo'} ${change.job.verb} ${succeeded ? 'done' : 'incomplete'}`);
  }

  #checkValues({ job, isUndo, broughtValues }: Change, before: Tree): void {
    const isReplacedInSource = (value: string): boolean =>
      [...this.#tree].some(
        ([path, znode]) => isInSubtree(path, job.from) && this.#listReplacedValues(path, znode).includes(value),
      );

    const remaining = listValues(this.#tree);
    for (const value of listValues(before)) {
      if (remaining.has(value) || broughtValues.has(value)) continue;
      if (job.verb === 'move' && !isUndo && isReplacedInSource(value)) continue;
      throw new Error(`the ${isUndo ? 'redo' : 'undo'} of a ${job.verb} has lost the value ${value}`);
    }
  }

  #recordRecreations({ promised, recreated }: Change, before: Tree): void {
    for (const [path, { value, czxid }] of this.#tree)
      if (!before.has(path) && promised.get(path)?.value === value) recreated.set(path, czxid);
  }

  #checkRestored({ job, isUndo, promised, recreated }: Change, before: Tree): void {
    for (const [path, wanted] of promised) {
      const found = this.#tree.get(path);
      // Such a znode is restored already, so a later write to it must stay.
      if (found !== undefined && found.czxid === recreated.get(path) && found.value === before.get(path)?.value)
        continue;
      if (found?.value !== wanted?.value)
        throw new Error(`the undo succeeded, but ${path} has ${found?.value} instead of ${wanted?.value}`);

      const hasQueueEntry = promised.get(`${path}/${LAST_QUEUE_ENTRY}`) !== undefined;
      const keepsCounter = hasQueueEntry && job.verb !== 'copy' && !isUndo && !before.has(path);
      if (keepsCounter && found !== undefined && found.counter < (wanted?.counter ?? 0))
        throw new Error(
          `the undo succeeded, but ${path} has the counter ${found.counter} instead of ${wanted?.counter}`,
        );
    }
  }

  /** @param undone The change that the new IDs have undone, or null if they belong to a job. */
  async #addChanges(job: HistoryJob, undone: Change | null): Promise<ListedId[]> {
    const added = (await this.#route.list()).filter(({ id }) => !this.#changes.has(id));
    for (const { id, path } of added) {
      this.#changes.set(id, {
        job,
        isUndo: undone !== null,
        broughtValues: undone !== null && job.verb === 'move' ? undone.valuesOfUndos : new Set(),
        valuesOfUndos: new Set(),
        promised: new Map(),
        racedPaths: new Set(),
        recreated: new Map(),
        isUntouched: true,
      });
      this.trace.push(`  recorded ${id} ${path}`);
    }
    return added;
  }

  #recordWrites({ id, path: subtree }: ListedId, before: Tree, newlyRaced: readonly string[]): void {
    const { job, isUndo, broughtValues, promised, racedPaths } = this.#changes.get(id)!;
    const earlierValues = listValues(before);
    for (const path of new Set([...before.keys(), ...this.#tree.keys()])) {
      const old = before.get(path);
      const written = this.#tree.get(path);
      if (old?.value === written?.value) continue;
      if (isInSubtree(path, subtree) && !promised.has(path)) promised.set(path, old);
      if (written === undefined) continue;

      // The undo of a move moves values too, apart from those that it takes from its record.
      const isFromRecord = isUndo && (old !== undefined || !earlierValues.has(written.value));
      if (job.verb !== 'move' || isFromRecord) broughtValues.add(written.value);
    }

    for (const path of newlyRaced) racedPaths.add(path);
    for (const path of racedPaths) promised.delete(path);
  }

  async #interfere(): Promise<void> {
    const choices = this.#choices;
    const paths = [...this.#tree.keys()].filter((path) => path !== this.#root);
    const source = this.#stopped?.job.from;
    const path = source !== undefined && choices.chance(50) ? source : choices.pick([...paths, `${this.#root}/a`]);

    const kind = choices.pick(['set', 'set', 'delete', 'recreate', 'createChild'] as const);
    if (kind === 'set') await this.#setValue(path);
    if (kind === 'delete' || kind === 'recreate')
      for (const each of paths.filter((below) => isInSubtree(below, path)).toReversed())
        await this.#asOther(this.#route.other.delete(each, -1));
    if (kind === 'recreate') await this.#create(path);
    if (kind === 'createChild') await this.#create(`${path}/y`);
    await this.#observe(`other client: ${kind} ${path}`);

    // A resumed job records what it finds then.
    for (const id of this.#stopped?.ids ?? []) this.#changes.get(id)!.isUntouched &&= kind === 'delete';
  }

  #create(path: string, mode: CreateMode = CreateMode.PERSISTENT): Promise<void> {
    return this.#asOther(this.#route.other.create(path, encodeUtf8(this.#choices.value()), { mode }));
  }

  #setValue(path: string): Promise<void> {
    return this.#asOther(this.#route.other.setData(path, encodeUtf8(this.#choices.value()), -1));
  }

  async #asOther(request: Promise<unknown>): Promise<void> {
    await this.#route.settle(request).catch((error: unknown) => {
      if (!(error instanceof KeeperError)) throw error;
    });
  }

  async #observe(step: string): Promise<void> {
    const tree = new Map<string, Znode>();
    await this.#route.settle(this.#readTree(this.#root, tree));
    for (const [path, znode] of tree) this.#recordReplacement(path, znode);

    this.#tree = new Map([...tree].sort(([a], [b]) => (a < b ? -1 : 1)));
    this.trace.push(step, `  ${formatTree(this.#tree).replaceAll(this.#root, '')}`);
  }

  #recordReplacement(path: string, znode: Znode): void {
    const old = this.#tree.get(path);
    if (old?.czxid !== znode.czxid || old.value === znode.value) return;

    const earlier = [znode, old].flatMap((each) => this.#listReplacedValues(path, each));
    this.#replacedValues.set(`${path}=${znode.value}`, [...new Set([...earlier, old.value])]);
  }

  /** A znode that an undo recreates with a value still stands for the older values which that one had replaced. */
  #listReplacedValues(path: string, { value }: Znode): readonly string[] {
    return this.#replacedValues.get(`${path}=${value}`) ?? [];
  }

  async #readTree(path: string, tree: Map<string, Znode>): Promise<void> {
    const { other } = this.#route;
    const [{ data, stat }, { children }] = await Promise.all([other.getData(path), other.getChildren(path)]);
    const value = data?.length ? decodeUtf8(data) : '';
    tree.set(path, { value, czxid: stat.czxid, counter: getSequenceCounter(stat) });
    await Promise.all(children.map((name) => this.#readTree(`${path}/${name}`, tree)));
  }
}

/** Returns the seeds of a run. ZOOSCOPE_SEEDS sets their number or a range (501-1000), and ZOOSCOPE_SEED lists some (7,42). */
export function listHistorySeeds(defaultCount: number): number[] {
  const only = process.env['ZOOSCOPE_SEED'];
  if (only !== undefined) return only.split(',').map(Number);

  const [last = 0, first = 1] = (process.env['ZOOSCOPE_SEEDS'] ?? `${defaultCount}`)
    .split('-')
    .map(Number)
    .toReversed();
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

/** What a run with the default number of seeds must have covered. */
export const EXPECTED_HISTORY_STEPS = [
  ...['resume', 'restart', 'overwrite', 'move done', 'move stopped', 'undo copy done', 'undo delete done'],
  ...['undo move done', 'undo move incomplete', 'redo move done', 'redo move incomplete'],
];
