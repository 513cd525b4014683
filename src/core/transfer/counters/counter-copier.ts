/**
 * Compares the sequence counters of a copy with those of its source, and advances them if the job keeps counters.
 *
 * Counters are advanced in a second pass, after all children exist, because creating a child also advances the counter.
 * That pass can be repeated at any time, so it needs no checkpoints. A job that keeps only the counters of its new
 * znodes knows them from the copy, and reads the subtrees again only if it was resumed.
 */

import { jobMessages } from '../../messages/jobs.ts';
import type { SessionIdentities } from '../../model/acl-rights.ts';
import { UsageError } from '../../model/errors.ts';
import type { LiveSubtreeRef, SubtreeRef } from '../api.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import type { TransferJobRun } from '../run.ts';
import type { ZnodeEntryPair, ZnodeEntryStream } from '../walk/pairs.ts';
import { DestinationZnodeLookup } from '../walk/target-lookup.ts';
import { advanceSequenceCounter, type CounterAdvanceResult } from './advance-counter.ts';
import { CounterPairTracker, type CounterPair } from './counter-pairs.ts';
import { CounterTally } from './counter-tally.ts';
import { findCounterUsage, isClickHousePath, isCounterUnused, type CounterParent } from './counter-usage.ts';
import { CreatedCounterKeeper, mayAdvanceCounter } from './created-counters.ts';
import type { FreshCopies } from './fresh-copies.ts';

const MAX_REMEMBERED_PATHS = 100_000;

/** Whether the stats of a subtree reveal its sequence counters. Call `run.prepare` first for a live subtree. */
export const revealsCounters = (run: TransferJobRun, side: SubtreeRef): boolean =>
  side.kind === 'file' || run.endpoint(side).capabilities.cversionCountsChildren;

/** The server deletes an empty container once its counter is above 0 (ContainerManager), so it must stay at 0. */
const isEmptyContainer = ({ kind, children }: CounterPair): boolean => kind === 'container' && children === 0;

export class SequenceCounterCopier {
  readonly #run: TransferJobRun;
  readonly #from: SubtreeRef;
  readonly #to: LiveSubtreeRef;
  readonly #isKnown: boolean;
  /** The paths whose counters were advanced before their final ACL was set. That ACL may hide their stat. */
  readonly #advancedEarly = new Set<string>();
  readonly #notCreated = new Set<string>();
  readonly #skipped = new Set<string>();
  #predictedSteps = 0;
  #created: { readonly keeper: CreatedCounterKeeper; readonly session: SessionIdentities } | null = null;
  /** Whether the job must keep every counter, or would in a real run. */
  readonly keeps: boolean;
  /** The number of counters that the job failed to advance. */
  failures = 0;
  /** Whether a new znode has a counter that the job may have to keep, even if an ACL appears to forbid that. */
  hasCountersToKeep = false;
  /** Set for a move, which updates its copies after it has advanced counters. */
  readonly copies: FreshCopies | undefined;

  /**
   * Call `run.prepare` for the live subtrees first.
   *
   * @throws UsageError BadOptions if counters must be kept, but a server does not reveal them.
   */
  constructor(run: TransferJobRun, from: SubtreeRef, to: LiveSubtreeRef, keeps: boolean, copies?: FreshCopies) {
    this.#run = run;
    this.#from = from;
    this.#to = to;
    this.#isKnown = revealsCounters(run, from) && revealsCounters(run, to);
    this.keeps = keeps;
    this.copies = copies;
    if (keeps && !this.#isKnown) throw new UsageError('BadOptions', jobMessages.countersHidden());
  }

  /**
   * Keeps the counters of the znodes that the job creates, as far as possible. Call it before the first write.
   *
   * @param isMove Whether the job is a move, or the undo of one.
   */
  async keepCreatedCounters(isMove: boolean): Promise<void> {
    const run = this.#run;
    // Without `startZxid` in its log, a resumed job cannot recognize the znodes that it has created.
    if (!this.#isKnown || run.log.startZxid === undefined) return;

    const endpoint = run.endpoint(this.#to);
    const keeper = new CreatedCounterKeeper(run, endpoint, isMove);
    this.#created = { keeper, session: await endpoint.readIdentities() };
  }

  /** Lets a later run recognize the znodes that this one creates. Call it after `keepCreatedCounters`. */
  async recordStart(): Promise<void> {
    const { log, deps } = this.#run;
    if (this.#created === null || !log.isEnabled || log.startZxid !== null) return;

    const zxid = deps.moveStart?.zxid ?? (await this.#run.endpoint(this.#to).getSyncedZxid(this.#to.path));
    await Promise.all([log.recordStartZxid(zxid), deps.moveStart?.save(zxid)]);
  }

  /** Notes that a planned create has failed, or has found that another client was faster. */
  markNotCreated(path: string): void {
    if (this.#created !== null && this.#notCreated.size < MAX_REMEMBERED_PATHS) this.#notCreated.add(path);
  }

  /** Notes that a znode was skipped or has failed. The job reports that, so its counter needs no note. */
  markSkipped(path: string): void {
    if (this.#created !== null && this.#skipped.size < MAX_REMEMBERED_PATHS) this.#skipped.add(path);
  }

  /** Call this after the copy and its second pass. */
  async advanceCreatedCounters(): Promise<void> {
    this.#created?.keeper.remove(this.#skipped);
    await this.#created?.keeper.advance(this.#notCreated);
  }

  /** Whether `synchronize` must run after the copy. A resumed copy does not see all pairs, so it cannot predict. */
  get needsSecondPass(): boolean {
    return this.#run.resumed || (this.keeps && !this.#run.options.dryRun);
  }

  /** Passes the pairs of the copy through, and predicts the target's counters from them without any request. */
  async *observe(
    batches: AsyncIterable<readonly ZnodeEntryPair[]>,
    isIgnored?: (pair: ZnodeEntryPair) => boolean,
  ): AsyncGenerator<readonly ZnodeEntryPair[]> {
    const tracker = new CounterPairTracker(true, this.#created && (this.#run.deps.moveStart?.zxid ?? null));
    for await (const pairs of batches) {
      const counted = isIgnored === undefined ? pairs : pairs.filter((pair) => !isIgnored(pair));
      for (const pair of tracker.push(counted)) this.#predict(pair);
      yield pairs;
    }
    for (const pair of tracker.finish()) this.#predict(pair);
  }

  /** Advances a counter while a temporary ACL still allows it. A failure is reported later, by `synchronize`. */
  async advanceBeforeFinalAcl(path: string, wanted: number): Promise<void> {
    const run = this.#run;
    const { nodes, nodesTotal, at } = run.meter;
    run.begin('counters', null);
    const counter = await this.#advance(at ?? '', path, wanted)
      .then((result) => result.counter)
      .finally(() => run.begin('running', nodesTotal, nodes));
    if (counter === wanted && this.#advancedEarly.size < MAX_REMEMBERED_PATHS) this.#advancedEarly.add(path);
  }

  /** Runs the second pass over all entries of the source. */
  async synchronize(entries: ZnodeEntryStream): Promise<void> {
    const run = this.#run;
    const { nodes, nodesTotal } = run.meter;
    if (run.resumed) run.counters = new CounterTally();
    run.begin('counters', run.resumed ? null : nodes + this.#predictedSteps);
    run.checkpoint(null, [], null, { nodes });
    const tracker = new CounterPairTracker(false, this.#created && (run.log.startZxid ?? null));
    const settle = (completed: readonly CounterPair[]): Promise<unknown> =>
      run.endpoint(this.#to).scheduler.map(completed, run.control.signal, (pair) => this.#settle(pair));
    const lookup = new DestinationZnodeLookup(run.endpoint(this.#to), this.#to.path, { acl: false, data: false });
    try {
      for await (const pairs of lookup.pairs(entries)) {
        for (const { path } of pairs) {
          if (!run.canStepImmediately()) await run.step();
          run.count(path, 0);
        }
        await settle(tracker.push(pairs));
      }
      await settle(tracker.finish());
    } finally {
      run.meter.begin(nodesTotal, nodes);
    }
  }

  #predict(pair: CounterPair): void {
    const steps = this.keeps && pair.target !== null && !isEmptyContainer(pair) ? pair.source - pair.target : 0;
    if (this.needsSecondPass) this.#predictedSteps += Math.max(0, steps);
    else if (steps > 0) this.#run.counters.addAdvance(steps);
    else if (!this.#scheduleAdvance(pair)) this.#record(pair, pair.target);
  }

  /** Returns whether the job will try to keep the counter because it has created the znode. */
  #scheduleAdvance(pair: CounterPair): boolean {
    const { source, children, acl, isCreated } = pair;
    if (this.#created === null || !isCreated || isEmptyContainer(pair) || source <= children) return false;

    const parent = this.#describeParent(pair);
    if (isCounterUnused(parent)) return false;
    this.hasCountersToKeep = true;

    const { keeper, session } = this.#created;
    const { options } = this.#run;
    // A real run asks the server, which may ignore ACLs.
    if (options.dryRun && options.acl && acl !== null && mayAdvanceCounter(acl, session) === false) return false;

    keeper.add({ ...parent, source, target: children });
    return true;
  }

  #describeParent({ path: relative, childNames }: CounterPair): CounterParent {
    const path = toAbsolutePath(this.#to.path, relative);
    // A table that leaves ClickHouse's path is treated as it would be there.
    const isFromClickHouse = this.#from.kind === 'live' && isClickHousePath(this.#from.path);
    return { path, childNames, isFromClickHouse };
  }

  #record(pair: CounterPair, target: number | null): void {
    const { counters } = this.#run;
    if (target === null || !this.#isKnown) return counters.addUnknown();

    const parent = this.#describeParent(pair);
    const difference = { path: parent.path, source: pair.source, target };
    const isPlainCopy = !this.keeps && this.copies === undefined;
    if (this.#created !== null || (isPlainCopy && isCounterUnused(parent)))
      counters.addNotKept({ ...parent, ...difference });
    else counters.compare(difference, findCounterUsage(parent));
  }

  /** Advances a counter, and counts each step as a processed znode at the relative path `shownPath`. */
  async #advance(shownPath: string, path: string, wanted: number): Promise<CounterAdvanceResult> {
    const run = this.#run;
    const result = await advanceSequenceCounter(run, run.endpoint(this.#to), { path, wanted }, (steps) => {
      for (let step = 0; step < steps; step++) run.count(shownPath, 0);
    });
    run.counters.addAdvance(result.steps);
    return result;
  }

  async #settle(pair: CounterPair): Promise<void> {
    const run = this.#run;
    const path = toAbsolutePath(this.#to.path, pair.path);
    if ((pair.target === null && this.#advancedEarly.has(path)) || this.#scheduleAdvance(pair)) return;
    if (!this.keeps || isEmptyContainer(pair) || (pair.target ?? 0) > pair.source)
      return this.#record(pair, pair.target);
    const { counter, refusal } = await this.#advance(pair.path, path, pair.source);
    this.#record(pair, counter);
    if (refusal === null) return;
    this.failures++;
    run.report.add({
      path: pair.path,
      action: 'fail',
      differences: ['counter'],
      reason: 'counterNotKept',
      message: `cannot advance the sequence counter to ${pair.source}, because ${refusal}`,
      kind: pair.kind,
      dataLength: 0,
    });
  }
}
