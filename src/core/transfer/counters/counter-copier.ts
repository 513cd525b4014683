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
import { getParentPath } from '../../model/znode-path.ts';
import type { LiveSubtreeRef, SubtreeRef } from '../api.ts';
import { getRelativeParent, toAbsolutePath } from '../../model/relative-path.ts';
import { isSameNodeData, type NodeRecord } from '../record.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord } from '../source.ts';
import type { ZnodeEntryPair, ZnodeEntryStream } from '../walk/pairs.ts';
import type { CounterOptions } from '../write/acl-rules.ts';
import { DestinationZnodeLookup } from '../walk/target-lookup.ts';
import { getSessionPermissions } from '../write/acl-rules.ts';
import { advanceCounter, type CounterAdvanceResult } from './advance-counter.ts';
import { ListedVersionFinder, type VersionedZnode } from './application-numbers.ts';
import { CounterPairTracker, type CounterPair } from './counter-pairs.ts';
import { CounterTally } from './counter-tally.ts';
import {
  endsInTenDigits,
  findCounterUsage,
  isBehindEntries,
  isCounterRequired,
  isCounterUnused,
  justifiesSteps,
  getCounterStepLimit,
  type CounterKeepingJob,
  type CounterParent,
} from './counter-usage.ts';
import {
  CreatedCounterKeeper,
  mayAdvanceCounter,
  reportRefusedCounter,
  RequiredSteps,
  toVersionCounter,
  type CreatedCounter,
} from './created-counters.ts';
import type { FreshCopies } from './fresh-copies.ts';

const MAX_REMEMBERED_PATHS = 100_000;

/** Whether the stats of a subtree reveal its sequence counters. Call `run.prepare` first for a live subtree. */
export const revealsCounters = (run: TransferJobRun, side: SubtreeRef): boolean =>
  side.kind === 'file' || run.endpoint(side).capabilities.cversionCountsChildren;

/** The server deletes an empty container once its counter is above 0 (ContainerManager), so it must stay at 0. */
const isEmptyContainer = ({ kind, children }: CounterPair): boolean => kind === 'container' && children === 0;

/** A source znode, the znode at its target before the job wrote it, and the target's version after that write. */
type VersionPair = VersionedZnode & { readonly current: NodeRecord | null; readonly written: number };

export class SequenceCounterCopier {
  readonly #run: TransferJobRun;
  readonly #from: SubtreeRef;
  readonly #to: LiveSubtreeRef;
  readonly #isKnown: boolean;
  /** The paths whose counters were advanced before their final ACL was set. That ACL may hide their stat. */
  readonly #advancedEarly = new Set<string>();
  /** The new znodes whose counters are in use. */
  readonly #required = new Set<string>();
  readonly #notCreated = new Set<string>();
  readonly #skipped = new Set<string>();
  /** The queues that existed in the target, and whose counters the job must advance if they have a copied entry. */
  readonly #existingQueues = new Set<string>();
  /** The parents that have a copy of a numbered child. A review may leave out all entries of a queue. */
  readonly #filled = new Set<string>();
  #predictedSteps = 0;
  readonly #keeper: CreatedCounterKeeper;
  readonly #versions = new ListedVersionFinder<VersionPair>();
  /** The steps that the job takes. `#allSteps` adds the other existing znodes, so that a second run cannot pass the limit. */
  readonly #newSteps: RequiredSteps;
  readonly #allSteps: RequiredSteps;
  readonly maxSteps: number;
  /** The required counters of existing znodes that only the source of a move has. */
  readonly #lostByMove: CreatedCounter[] = [];
  /** Set if the job keeps the counters of the znodes that it creates. */
  #created: { readonly job: CounterKeepingJob; readonly session: SessionIdentities } | null = null;
  #failures = 0;
  /** Whether the job must keep every counter, or would in a real run. */
  readonly keeps: boolean;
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
    this.maxSteps = getCounterStepLimit(run.options);
    this.#newSteps = new RequiredSteps(this.maxSteps);
    this.#allSteps = new RequiredSteps(this.maxSteps);
    this.#keeper = new CreatedCounterKeeper(run, to, keeps ? Infinity : this.maxSteps);
    this.keeps = keeps;
    this.copies = copies;
    if (keeps && !this.#isKnown) throw new UsageError('BadOptions', jobMessages.countersHidden());
  }

  /** The number of counters that the job failed to advance. */
  get failures(): number {
    return this.#failures + this.#keeper.failures;
  }

  /** Keeps the counters of the znodes that the job creates, within a limit. Call it before the first write. */
  async keepCreatedCounters(job: CounterKeepingJob): Promise<void> {
    const run = this.#run;
    // A resumed job cannot recognize its own znodes if its log has no `startZxid`.
    if (run.startZxid === undefined) return;

    this.#created = { job, session: await run.endpoint(this.#to).readIdentities() };
  }

  get keepsCreated(): boolean {
    return this.#created !== null;
  }

  /** What the planner must know to set an ACL only after the counter that it would block. */
  get aclOptions(): Omit<CounterOptions, 'session'> {
    return { keepsCounters: this.keeps, keepsCreatedCounters: this.keepsCreated, maxCounterSteps: this.maxSteps };
  }

  /** Whether the job fails if it cannot advance this counter. It is known once `observe` has passed the subtree. */
  mustKeep(path: string): boolean {
    if (this.keeps) return true;

    // A resumed job adds up its steps only in the second pass, which then fails at the limit.
    const steps = this.#run.counters.summary?.steps ?? 0;
    return this.#required.has(path) && steps <= this.maxSteps;
  }

  /** Whether the job raises the version of a listed znode that has this state in the target. */
  raisesVersion(current: NodeRecord | null): boolean {
    if (this.keeps || this.#created === null) return this.keeps;

    const czxid = current?.stat?.czxid;
    const startZxid = this.#startZxid;
    return current === null || (czxid !== undefined && startZxid !== null && czxid > startZxid);
  }

  /** The target znodes with a higher czxid are the job's own, from an earlier run. */
  get #startZxid(): bigint | null {
    return this.#created && (this.#run.startZxid ?? this.#run.deps.moveStart?.zxid ?? null);
  }

  /** Lets a later run recognize the znodes that this one creates. Call it after `keepCreatedCounters`. */
  async recordStart(): Promise<void> {
    const { log, deps } = this.#run;
    if (this.#created === null || !log.isEnabled || log.startZxid !== null) return;

    const zxid = deps.moveStart?.zxid ?? (await this.#run.endpoint(this.#to).getSyncedZxid(this.#to.path));
    await log.recordStartZxid(zxid);
  }

  /** Notes that a znode was created, or would be in a dry run. */
  markCreated(path: string): void {
    if (this.#created !== null && endsInTenDigits(path)) this.#markFilled(getParentPath(path) ?? '/');
  }

  /** Notes that a planned create has failed, or has found that another client was faster. */
  markNotCreated(path: string): void {
    if (this.#created !== null && this.#notCreated.size < MAX_REMEMBERED_PATHS) this.#notCreated.add(path);
  }

  /** Notes that a znode was skipped or has failed. The job reports that, so its counter needs no note. */
  markSkipped(path: string): void {
    if (this.#created !== null && this.#skipped.size < MAX_REMEMBERED_PATHS) this.#skipped.add(path);
  }

  /**
   * Call this after the plan, or after the copy and its second pass.
   *
   * @throws UsageError TooManyCounterSteps
   */
  finishPass(): void {
    for (const pair of this.#versions.found) {
      const counter = toVersionCounter(pair, pair.written);
      if (counter.target >= counter.source) continue;

      const isRaised = this.raisesVersion(pair.current);
      this.#countSteps(counter, isRaised);
      if (!isRaised) continue;

      this.hasCountersToKeep = true;
      this.#keeper.add(counter);
    }
    this.#newSteps.assertWithinLimit();
  }

  /**
   * Call this after `finishPass`.
   *
   * @throws UsageError TooManyCounterSteps
   */
  async advanceCreatedCounters(): Promise<void> {
    for (const path of this.#existingQueues) {
      // It does not matter whether the job has written the parent itself.
      this.#notCreated.delete(path);
      if (this.#filled.has(path)) this.#skipped.delete(path);
      else this.#skipped.add(path);
    }
    this.#keeper.remove(this.#skipped);
    this.#keeper.removeAdvanced(this.#advancedEarly);
    await this.#keeper.advance(this.#notCreated);
    this.#allSteps.assertWithinLimit();

    this.#failures += this.#lostByMove.length;
    for (const { path, source, isVersion } of this.#lostByMove)
      reportRefusedCounter(this.#run, this.#to.path, { path, wanted: source, isVersion }, 'the znode exists already');
  }

  /** Whether `synchronize` must run after the copy. A resumed copy does not see all pairs, so it cannot predict. */
  get needsSecondPass(): boolean {
    return this.#run.resumed || (this.keeps && !this.#run.options.dryRun);
  }

  /** Passes the pairs of the copy through, and predicts the target's counters from them without any request. */
  async *observe(batches: AsyncIterable<readonly ZnodeEntryPair[]>): AsyncGenerator<readonly ZnodeEntryPair[]> {
    const tracker = new CounterPairTracker(true, this.#created && (this.#run.deps.moveStart?.zxid ?? null));
    for await (const pairs of batches) {
      for (const pair of tracker.push(pairs)) this.#predict(pair);
      if (!this.needsSecondPass) this.#noteVersions(pairs, 'beforeWrites');
      if (this.#run.resumed && this.keepsCreated) this.#noteQueues(pairs);
      if (!this.#run.options.dryRun) this.#assertAffordable(tracker.open);
      yield pairs;
    }
    for (const pair of tracker.finish()) this.#predict(pair);
  }

  /** Advances a counter while a temporary ACL still allows it. A failure is reported by the later attempt. */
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
    const tracker = new CounterPairTracker(false, this.#startZxid);
    const settle = (completed: readonly CounterPair[]): Promise<unknown> =>
      run.endpoint(this.#to).scheduler.map(completed, run.control.signal, (pair) => this.#settle(pair));
    const lookup = new DestinationZnodeLookup(run.endpoint(this.#to), this.#to.path, { acl: false, data: false });
    try {
      for await (const pairs of lookup.pairs(entries)) {
        for (const { path } of pairs) {
          if (!run.canStepImmediately()) await run.step();
          run.count(path, 0);
        }
        this.#noteVersions(pairs, 'afterWrites');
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

  #countSteps(counter: CreatedCounter, isNew: boolean): void {
    if (this.#created === null) return;

    this.#allSteps.add(counter);
    if (isNew) return this.#newSteps.add(counter);

    const isLost = this.copies !== undefined && counter.target < counter.source && isCounterRequired(counter);
    if (isLost && this.#lostByMove.length < MAX_REMEMBERED_PATHS) this.#lostByMove.push(counter);
  }

  /** A job without a plan ends before it writes the entries of a queue whose counter it cannot keep. */
  #assertAffordable(open: readonly CounterPair[]): void {
    if (this.#created === null || !this.#isKnown) return;

    const steps = new RequiredSteps(this.maxSteps);
    for (const pair of open.filter((each) => each.isSourceExact && each.numChildren > 0)) {
      // The counter that the target has if all remaining children are created.
      const target = pair.numChildren + (pair.isCreated ? 0 : (pair.target ?? pair.source) - pair.children);
      if (pair.isCreated || isBehindEntries(target, pair.childNames))
        steps.add({ ...this.#describeParent(pair), source: pair.source, target });
    }
    steps.assertWithinLimit();
    this.#newSteps.assertWithinLimit();
  }

  /** A resumed job may start in the middle of a queue, so it recognizes one by the remaining entries. */
  #noteQueues(pairs: readonly ZnodeEntryPair[]): void {
    for (const { path, a } of pairs) {
      const source = asNodeRecord(a);
      const parent = getRelativeParent(path);
      if (source === null || source.kind === 'ephemeral' || parent === null) continue;
      if (endsInTenDigits(path)) this.#markRequired(toAbsolutePath(this.#to.path, parent));
    }
  }

  #markRequired(path: string): void {
    if (this.#required.size < MAX_REMEMBERED_PATHS) this.#required.add(path);
  }

  #markFilled(path: string): void {
    if (this.#filled.size < MAX_REMEMBERED_PATHS) this.#filled.add(path);
  }

  #noteVersions(pairs: readonly ZnodeEntryPair[], time: 'beforeWrites' | 'afterWrites'): void {
    for (const { path: relative, a, b } of pairs) {
      // The name of the root is not part of its relative path.
      if (relative !== '' && !ListedVersionFinder.mayNeed(relative)) continue;

      const source = asNodeRecord(a);
      const current = asNodeRecord(b);
      const isWhole = source !== null && source.implied !== true && (source.write?.action ?? 'delete') === 'delete';
      if (!isWhole || source.stat === null || (b !== null && current === null)) continue;

      const isOverwritten = time === 'beforeWrites' && current !== null && !isSameNodeData(source.data, current.data);
      const written = (current?.stat?.version ?? 0) + (isOverwritten ? 1 : 0);
      this.#versions.add({ ...this.#locate(relative), version: source.stat.version, current, written });
    }
  }

  /** Returns whether the job will try to keep the counter, because it has created the znode or filled its queue. */
  #scheduleAdvance(pair: CounterPair): boolean {
    const { source, children, isCreated } = pair;
    if (this.#created === null || !this.#isKnown || !pair.isSourceExact || isEmptyContainer(pair)) return false;

    const counter = { ...this.#describeParent(pair), source, target: isCreated ? children : (pair.target ?? source) };
    const isKept = isCreated || this.#needsRoomForEntries(counter);
    this.#countSteps(counter, isKept);

    const { job, session } = this.#created;
    if (!isKept || source <= counter.target || !justifiesSteps(counter, job)) return false;
    this.hasCountersToKeep = true;

    if (!isCreated && this.#existingQueues.size < MAX_REMEMBERED_PATHS) this.#existingQueues.add(counter.path);
    if (!isCreated && pair.hasCopiedEntry) this.#markFilled(counter.path);

    const isRequired = isCounterRequired(counter);
    if (isRequired) this.#markRequired(counter.path);

    if (this.#predictsDenial(pair, isRequired, session)) return false;

    this.#keeper.add(counter);
    return true;
  }

  /** Whether a dry run expects the ACL of a new znode to forbid the steps. A real run asks the server, which may ignore ACLs. */
  #predictsDenial({ isCreated, acl, children }: CounterPair, isRequired: boolean, session: SessionIdentities): boolean {
    const { options } = this.#run;
    if (!isCreated || !options.dryRun || !options.acl || acl === null) return false;

    const hasTemporaryAcl = children > 0 && getSessionPermissions(acl, session).create === false;
    return mayAdvanceCounter(acl, session) === false && !(isRequired && hasTemporaryAcl);
  }

  /** A copy advances an existing queue only if that could not take new entries. A move must not lose any number. */
  #needsRoomForEntries({ target, childNames }: CreatedCounter): boolean {
    return this.copies === undefined ? isBehindEntries(target, childNames) : childNames.lastEntry !== null;
  }

  #describeParent({ path, childNames, isDatabaseCounter }: CounterPair): CounterParent {
    return { ...this.#locate(path), childNames, isDatabaseCounter };
  }

  #locate(relative: string): Pick<CounterParent, 'path' | 'sourcePath'> {
    const sourcePath = this.#from.kind === 'live' ? toAbsolutePath(this.#from.path, relative) : undefined;
    return { path: toAbsolutePath(this.#to.path, relative), sourcePath };
  }

  #record(pair: CounterPair, target: number | null): void {
    const { counters } = this.#run;
    if (target === null || !this.#isKnown) return counters.addUnknown();

    const parent = this.#describeParent(pair);
    const difference = { path: parent.path, source: pair.source, target };
    const isPlainCopy = !this.keeps && this.copies === undefined;
    const isMoveOrUndo = this.#created !== null && this.#created.job !== 'copy';
    if (isMoveOrUndo || (isPlainCopy && isCounterUnused(parent))) counters.addNotKept({ ...parent, ...difference });
    else counters.compare(difference, findCounterUsage(parent));
  }

  /** Advances a counter, and counts each step as a processed znode at the relative path `shownPath`. */
  async #advance(shownPath: string, path: string, wanted: number): Promise<CounterAdvanceResult> {
    const run = this.#run;
    const result = await advanceCounter(run, run.endpoint(this.#to), { path, wanted }, (steps) => {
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
    this.#failures++;
    reportRefusedCounter(run, this.#to.path, { path, wanted: pair.source }, refusal);
  }
}
