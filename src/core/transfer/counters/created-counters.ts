/**
 * Keeps the sequence counters of the znodes that a move or an undo has created. This happens by default, so it has a
 * limit, and a counter that cannot be kept is only reported. No existing znode is touched, because advancing its counter
 * would trigger its watches, and would let the server delete it if it is an empty container.
 */

import type { SessionIdentities } from '../../model/acl-rights.ts';
import type { Acl } from '../../model/acl.ts';
import type { CounterDifference } from '../../model/sequence-counters.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import type { TransferJobRun } from '../run.ts';
import { getSessionPermissions } from '../write/acl-rules.ts';
import { advanceSequenceCounter } from './advance-counter.ts';
import { findCounterUsage, justifiesSteps, type CounterParent } from './counter-usage.ts';

export const MAX_DEFAULT_COUNTER_STEPS = 10_000;

/** The counter of a new znode. `target` is the value that the creation of its children leaves. */
export type CreatedCounter = CounterDifference & CounterParent;

export const countSteps = ({ source, target }: CounterDifference): number => source - target;

/** Whether the session may create and delete children under `acl`. It is null if that is unknown. */
export function mayAdvanceCounter(acl: readonly Acl[], session: SessionIdentities): boolean | null {
  const permissions = getSessionPermissions(acl, session);
  const needed = [permissions.create, permissions.delete];
  return needed.includes(false) ? false : needed.every((each) => each === true) || null;
}

/** Chooses the counters that fit into `maxSteps`: first those that appear to be in use, and then the cheapest. */
export function selectAffordableCounters(
  counters: readonly CreatedCounter[],
  maxSteps: number,
): { readonly kept: CreatedCounter[]; readonly dropped: CreatedCounter[] } {
  const ranked = counters
    .map((counter) => ({ counter, rank: findCounterUsage(counter) === undefined ? 1 : 0 }))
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

export class CreatedCounterKeeper {
  readonly #run: TransferJobRun;
  readonly #endpoint: TransferEnsembleConnection;
  readonly #isMove: boolean;
  #pending: CreatedCounter[] = [];

  /** @param isMove Whether the job is a move, or the undo of one. */
  constructor(run: TransferJobRun, endpoint: TransferEnsembleConnection, isMove: boolean) {
    this.#run = run;
    this.#endpoint = endpoint;
    this.#isMove = isMove;
  }

  add(counter: CreatedCounter): void {
    // Each counter takes at least one step, so this bounds the memory.
    if (this.#pending.push(counter) > 2 * MAX_DEFAULT_COUNTER_STEPS) this.#selectPending();
  }

  remove(paths: ReadonlySet<string>): void {
    this.#pending = this.#pending.filter(({ path }) => !paths.has(path));
  }

  /**
   * Call this when all children exist. A dry run only counts the steps.
   *
   * @param notCreated The added paths that the job did not create after all.
   */
  async advance(notCreated: ReadonlySet<string> = new Set()): Promise<void> {
    const run = this.#run;
    for (const { path } of this.#pending) if (notCreated.has(path)) run.counters.addUnknown();
    this.#pending = this.#pending.filter(({ path }) => !notCreated.has(path));
    this.#selectPending();

    const counters = this.#pending.splice(0);
    if (run.options.dryRun) for (const counter of counters) run.counters.addAdvance(countSteps(counter));
    if (run.options.dryRun || counters.length === 0) return;

    const { phase } = run;
    const { nodes, nodesTotal, at } = run.meter;
    const total = counters.reduce((sum, counter) => sum + countSteps(counter), 0);
    run.begin('counters', total);

    const countAsZnodes = (steps: number): void => {
      for (let step = 0; step < steps; step++) run.count(at ?? '', 0);
    };
    const advanceOne = async (counter: CreatedCounter): Promise<void> => {
      const { path, source } = counter;
      const result = await advanceSequenceCounter(run, this.#endpoint, { path, wanted: source }, countAsZnodes);
      run.counters.addAdvance(result.steps);
      if (result.counter === null) run.counters.addUnknown();
      // A counter is higher only if an application already uses the new znode.
      else if (result.counter < source) run.counters.addNotKept({ ...counter, target: result.counter });
    };
    await this.#endpoint.scheduler
      .map(counters, run.control.signal, advanceOne)
      .finally(() => run.begin(phase, nodesTotal, nodes));
  }

  #selectPending(): void {
    const justified = this.#pending.filter((counter) => justifiesSteps(counter, this.#isMove));
    const unjustified = this.#pending.filter((counter) => !justifiesSteps(counter, this.#isMove));
    const { kept, dropped } = selectAffordableCounters(justified, MAX_DEFAULT_COUNTER_STEPS);

    this.#pending = kept;
    for (const counter of [...dropped, ...unjustified]) this.#run.counters.addNotKept(counter);
  }
}
