/**
 * Keeps the sequence counters and versions of the znodes that a job has created. This happens by default, so it has a
 * limit, beyond which the user must decide. The only existing znodes that it touches are queues with copied entries.
 * Advancing another counter would trigger its watches, and would let the server delete it if it is an empty container.
 */

import { jobMessages } from '../../messages/jobs.ts';
import type { SessionIdentities } from '../../model/acl-rights.ts';
import type { Acl } from '../../model/acl.ts';
import { UsageError } from '../../model/errors.ts';
import { formatWarningPaths } from '../../model/job-warnings.ts';
import { toRelativePath } from '../../model/relative-path.ts';
import type { CounterDifference } from '../../model/sequence-counters.ts';
import type { LiveSubtreeRef } from '../api.ts';
import type { TransferJobRun } from '../run.ts';
import { getSessionPermissions } from '../write/acl-rules.ts';
import { advanceCounter, type WantedCounter } from './advance-counter.ts';
import type { VersionedZnode } from './application-numbers.ts';
import {
  findCounterUsage,
  isCounterRequired,
  MAX_DEFAULT_COUNTER_STEPS,
  NO_CHILDREN,
  type CounterParent,
} from './counter-usage.ts';

const MAX_NAMED_PATHS = 3;

/** The counter of a new znode. `target` is the value that the creation of its children leaves. */
export type CreatedCounter = CounterDifference & CounterParent;

export const countSteps = ({ source, target }: CounterDifference): number => source - target;

export const toVersionCounter = ({ path, version }: VersionedZnode, target = 0): CreatedCounter => ({
  path,
  source: version,
  target,
  childNames: NO_CHILDREN,
  isVersion: true,
});

/** Whether the session may create and delete children under `acl`. It is null if that is unknown. */
export function mayAdvanceCounter(acl: readonly Acl[], session: SessionIdentities): boolean | null {
  const permissions = getSessionPermissions(acl, session);
  const needed = [permissions.create, permissions.delete];
  return needed.includes(false) ? false : needed.every((each) => each === true) || null;
}

function rankCounter(counter: CreatedCounter): number {
  if (isCounterRequired(counter)) return 0;
  return findCounterUsage(counter) === undefined ? 2 : 1;
}

/** Chooses the counters that fit into `maxSteps`: first those that appear to be in use, and then the cheapest. */
export function selectAffordableCounters(
  counters: readonly CreatedCounter[],
  maxSteps: number,
): { readonly kept: CreatedCounter[]; readonly dropped: CreatedCounter[] } {
  const ranked = counters
    .map((counter) => ({ counter, rank: rankCounter(counter) }))
    .sort((a, b) => a.rank - b.rank || countSteps(a.counter) - countSteps(b.counter));

  const kept: CreatedCounter[] = [];
  const dropped: CreatedCounter[] = [];
  let room = maxSteps;
  for (const { counter } of ranked) {
    const fits = countSteps(counter) <= room;
    if (fits) room -= countSteps(counter);
    (fits ? kept : dropped).push(counter);
  }
  return { kept, dropped };
}

/** Adds up the steps of the counters that a job must not lose. */
export class RequiredSteps {
  #largest: CreatedCounter[] = [];
  #count = 0;
  #steps = 0;
  readonly #maxSteps: number;

  constructor(maxSteps = MAX_DEFAULT_COUNTER_STEPS) {
    this.#maxSteps = maxSteps;
  }

  /** Ignores a counter that is not required, or not lower in the target. */
  add(counter: CreatedCounter): void {
    if (countSteps(counter) <= 0 || !isCounterRequired(counter)) return;

    this.#count++;
    this.#steps += countSteps(counter);
    this.#largest = [...this.#largest, counter].sort((a, b) => countSteps(b) - countSteps(a)).slice(0, MAX_NAMED_PATHS);
  }

  /** The counters and their steps if they exceed the limit, and otherwise null. */
  get excess(): { readonly paths: string; readonly steps: number } | null {
    if (this.#steps <= this.#maxSteps) return null;
    const paths = formatWarningPaths({ count: this.#count, paths: this.#largest.map(({ path }) => path) });
    return { paths, steps: this.#steps };
  }

  /** @throws UsageError TooManyCounterSteps if the user must decide whether to keep the counters. */
  assertWithinLimit(): void {
    const { excess } = this;
    if (excess === null) return;
    const message = jobMessages.tooManyCounterSteps({ ...excess, limit: this.#maxSteps });
    throw new UsageError('TooManyCounterSteps', message);
  }
}

/** Reports a znode as failed, because the server has refused to advance its counter. */
export function reportRefusedCounter(
  run: TransferJobRun,
  root: string,
  { path, wanted, isVersion }: WantedCounter,
  refusal: string,
): void {
  run.report.add({
    path: toRelativePath(root, path),
    action: 'fail',
    differences: ['counter'],
    reason: 'counterNotKept',
    message: `cannot advance the ${isVersion ? 'version' : 'sequence counter'} to ${wanted}, because ${refusal}`,
    kind: 'persistent',
    dataLength: 0,
  });
}

export class CreatedCounterKeeper {
  readonly #run: TransferJobRun;
  readonly #target: LiveSubtreeRef;
  readonly #maxSteps: number;
  #pending: CreatedCounter[] = [];
  /** The number of required counters that the server has refused to advance. */
  failures = 0;

  constructor(run: TransferJobRun, target: LiveSubtreeRef, maxSteps = MAX_DEFAULT_COUNTER_STEPS) {
    this.#run = run;
    this.#target = target;
    this.#maxSteps = maxSteps;
  }

  add(counter: CreatedCounter): void {
    // Each counter takes at least one step, so this bounds the memory.
    if (this.#pending.push(counter) > 2 * this.#maxSteps) this.#selectPending();
  }

  remove(paths: ReadonlySet<string>): void {
    this.#pending = this.#pending.filter(({ path }) => !paths.has(path));
  }

  /** Removes the sequence counters that are advanced already. The versions of these znodes are not. */
  removeAdvanced(paths: ReadonlySet<string>): void {
    this.#pending = this.#pending.filter(({ path, isVersion }) => isVersion === true || !paths.has(path));
  }

  /**
   * Call this when all children exist. A dry run only counts the steps.
   *
   * @param notCreated The added paths that the job did not create after all.
   */
  async advance(notCreated: ReadonlySet<string> = new Set()): Promise<void> {
    const run = this.#run;
    for (const { path } of this.#pending) if (notCreated.has(path)) run.counters.addUnknown();
    this.remove(notCreated);
    this.#selectPending();

    const counters = this.#pending.splice(0);
    if (run.options.dryRun) for (const each of counters) run.counters.addAdvance(countSteps(each), each.isVersion);
    if (run.options.dryRun || counters.length === 0) return;

    const { phase } = run;
    const { nodes, nodesTotal, at } = run.meter;
    const total = counters.reduce((sum, counter) => sum + countSteps(counter), 0);
    run.begin('counters', total);

    await run
      .endpoint(this.#target)
      .scheduler.map(counters, run.control.signal, (counter) => this.#advanceOne(counter, at ?? ''))
      .finally(() => run.begin(phase, nodesTotal, nodes));
  }

  /** Counts each step as a processed znode at the relative path `shownPath`. */
  async #advanceOne(counter: CreatedCounter, shownPath: string): Promise<void> {
    const run = this.#run;
    const { path, source, isVersion } = counter;
    const wanted = { path, wanted: source, isVersion };
    const result = await advanceCounter(run, run.endpoint(this.#target), wanted, (steps) => {
      for (let step = 0; step < steps; step++) run.count(shownPath, 0);
    });
    run.counters.addAdvance(result.steps, isVersion);

    if (result.refusal !== null && isCounterRequired(counter)) {
      this.failures++;
      const cause = `${result.refusal}. To accept a lower one, use --no-keep-counters`;
      reportRefusedCounter(run, this.#target.path, wanted, cause);
    }

    if (result.counter === null) run.counters.addUnknown();
    // A counter is higher only if an application already uses the new znode.
    else if (result.counter < source) run.counters.addNotKept({ ...counter, target: result.counter });
  }

  #selectPending(): void {
    const { kept, dropped } = selectAffordableCounters(this.#pending, this.#maxSteps);
    this.#pending = kept;
    for (const counter of dropped) this.#run.counters.addNotKept(counter);
  }
}
