/**
 * Gives a copy one state of its live source. With the export's watch, it reads the source into memory before the first
 * write, and reads the znodes that changed meanwhile again. A large source is held only once a plan has found it busy.
 *
 * For a source that is not held, it tells whether the copy has read a state that never existed. Without the watch, only
 * a persistent znode that is newer than the start of the walk is evidence.
 */

import { invariant } from '../../base/invariant.ts';
import type { HazardFinding } from '../../model/hazards.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import type { JobSpec, LiveSubtreeRef } from '../api.ts';
import { chooseAclMode, openSubtreeForReading, type OpenedSubtree, type SubtreeReadOptions } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { isSkippedEntry, type NodeRecordSource, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { HeldWalk } from './held-walk.ts';
import { SubtreeWatch } from './subtree-watch.ts';

type Batches = AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>;

/** A walk reads about this many znodes ahead anyway, so holding them hardly delays the first write. */
const MAX_SMALL_ZNODES = 5_000;
const MAX_SMALL_BYTES = 16 * 1024 * 1024;
const MAX_BUSY_BYTES = 96 * 1024 * 1024;

export class CopySourceWatch {
  readonly #run: TransferJobRun;
  readonly #from: LiveSubtreeRef;
  readonly #watch: SubtreeWatch;
  #source: NodeRecordSource | undefined;
  #walks = 0;
  #held: HeldWalk | null = null;
  /** A walk that has turned out too large to hold. The next pass continues it, so that no value is read twice. */
  #begun: Batches | null = null;
  #changedPlans = 0;

  private constructor(run: TransferJobRun, from: LiveSubtreeRef, watch: SubtreeWatch) {
    this.#run = run;
    this.#from = from;
    this.#watch = watch;
  }

  /**
   * Returns null if the source cannot change, if only a part of it is copied, or if the user accepts a mixed state. A
   * saved plan pins the versions of its own znodes, and depends on no others.
   */
  static async start(
    run: TransferJobRun,
    { from, only, mappings, savedPlan }: Extract<JobSpec, { kind: 'write' }>,
  ): Promise<CopySourceWatch | null> {
    const isWhole = only === null && mappings === undefined && savedPlan === undefined;
    if (from.kind !== 'live' || from.source.asOfMs !== undefined || !isWhole) return null;
    if (run.hazards.accepts('sourceChanged')) return null;

    const acl = chooseAclMode(run, { acl: run.options.acl, includesCreated: true });
    return new CopySourceWatch(run, from, await SubtreeWatch.start(run, from, null, acl));
  }

  /** Opens the source so that the watch sees each of its walks. */
  async open(options: SubtreeReadOptions): Promise<OpenedSubtree> {
    const { syncedZxid, nodesTotal, changes } = this.#watch;
    const opened = await openSubtreeForReading(this.#run, this.#from, { ...options, syncedZxid, nodesTotal });
    changes.startZxid ??= opened.syncedZxid ?? null;

    const source = (this.#source = opened.source);
    const read: NodeRecordSource['read'] = (after, within) => {
      if (this.#held !== null) return this.#held.read(after, within);

      const begun = after === null && within === undefined ? this.#begun : null;
      this.#begun = null;
      return begun ?? this.#observeWalk(source.read(after, within));
    };
    return { ...opened, source: { ...source, read } };
  }

  /** Call this before the first pass. With a rate limit, another pass would take as long as the writes. */
  async holdAtStart(): Promise<void> {
    const { resumed, options } = this.#run;
    if (options.isSourceBusy && this.#watch.problem === null) return this.#hold(MAX_BUSY_BYTES);

    const isSmall = (this.#watch.nodesTotal ?? Infinity) <= MAX_SMALL_ZNODES;
    if (isSmall && !resumed && !options.nodesPerSecondMax) await this.#hold(MAX_SMALL_BYTES);
  }

  /** Call this before each plan. */
  async holdIfBusy(): Promise<void> {
    if (this.#changedPlans === 1 && this.#held === null && this.#watch.problem === null)
      await this.#hold(MAX_BUSY_BYTES);
  }

  /** Forgets the earlier walks. Call it before a pass that uses none of their results. */
  async restart(): Promise<void> {
    if (this.#walks === 0 || this.#held !== null || this.#begun !== null) return;

    this.#walks = 0;
    this.#run.zxidBefore = await this.#watch.restartWalk();
  }

  /** Call this after a pass. A dry run notes the hazard, and a real job reports its result as mixed. */
  async finish(run: TransferJobRun): Promise<void> {
    const change = this.#held === null ? await this.#findChange() : null;
    if (change === null) return;

    this.#changedPlans++;
    if (run.options.dryRun) run.hazards.add([change]);
    else run.mayMixStates = true;
  }

  stop(): void {
    this.#watch.stop();
  }

  async #hold(maxBytes: number): Promise<void> {
    await this.restart();
    const walk = await this.#readWalk(maxBytes);
    if (walk === null) return;
    if (!(await this.#settle(walk))) return this.restart();

    this.#held = walk;
    this.stop();
  }

  /** Returns null if the source is too large. */
  async #readWalk(maxBytes: number): Promise<HeldWalk | null> {
    invariant(this.#source !== undefined, 'the source is not open');
    const walk = new HeldWalk();
    this.#run.begin('checking', this.#watch.nodesTotal);

    // A `for await` loop would close the walk when it returns early.
    const batches = this.#observeWalk(this.#source.read(null));
    for (let next = await batches.next(); next.done !== true; next = await batches.next()) {
      for (const { path } of next.value) {
        if (!this.#run.canStepImmediately()) await this.#run.step();
        this.#run.count(path, 0);
      }
      walk.add(next.value);
      if (walk.estimatedBytes <= maxBytes) continue;

      this.#begun = concatenate(walk.read(null), batches);
      return null;
    }
    return walk;
  }

  /** Returns false if there is evidence that the walk shows a state that never existed. */
  async #settle(walk: HeldWalk): Promise<boolean> {
    const watch = this.#watch;
    const settled = watch.problem !== null || watch.changes.showsStart ? null : await watch.settle();
    if (settled !== null) walk.patch(settled.patches);
    return settled !== null || (await this.#findChange()) === null;
  }

  async #findChange(): Promise<HazardFinding | null> {
    if (this.#run.hazards.accepts('sourceChanged') || (await this.#watch.judgeWalk()) !== 'changed') return null;

    // An application that keeps writing one value would otherwise prevent every copy.
    const { changes, problem } = this.#watch;
    if (problem === null && changes.hasOneChangedValue) return null;
    return {
      kind: 'sourceChanged',
      count: 1,
      paths: [toAbsolutePath(this.#from.path, changes.busiestBranch.path ?? '')],
    };
  }

  async *#observeWalk(batches: Batches): AsyncGenerator<readonly ZnodeRecordOrSkippedEntry[], void> {
    const { changes } = this.#watch;
    if (this.#walks++ > 0) changes.beginAnotherWalk();

    for await (const batch of batches) {
      const entries = batch.map((entry) => clearEarlierChange(entry, changes.startZxid ?? 0n));
      for (const entry of entries) this.#watch.observe(entry);
      yield entries;
    }
  }
}

async function* concatenate(first: Batches, rest: Batches): Batches {
  yield* first;
  yield* rest;
}

/** The walker marks the changes since the job's start, but those before a restart no longer matter. */
function clearEarlierChange(entry: ZnodeRecordOrSkippedEntry, startZxid: bigint): ZnodeRecordOrSkippedEntry {
  if (isSkippedEntry(entry) || !entry.changed || entry.stat === null) return entry;
  return entry.stat.mzxid > startZxid || entry.stat.pzxid > startZxid ? entry : { ...entry, changed: false };
}
