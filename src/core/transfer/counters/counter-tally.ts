/** Collects the differences between sequence counters in constant memory. */

import {
  splitLowerCounters,
  type CounterDifference,
  type CounterDifferenceGroup,
  type CounterSummary,
} from '../../model/sequence-counters.ts';
import { collidesWithChild, findCounterUsage, isCounterUnused, type CounterParent } from './counter-usage.ts';

const MAX_EXAMPLES = 3;
const NONE: CounterDifferenceGroup = { count: 0, examples: [] };

const getGap = ({ source, target }: CounterDifference): number => Math.abs(source - target);

function addToGroup({ count, examples }: CounterDifferenceGroup, added: CounterDifference): CounterDifferenceGroup {
  const largest = [...examples, added].sort((a, b) => getGap(b) - getGap(a)).slice(0, MAX_EXAMPLES);
  return { count: count + 1, examples: largest };
}

export class CounterTally {
  #summary: CounterSummary;

  /** @param saved The summary from a checkpoint. */
  constructor(saved?: CounterSummary) {
    this.#summary = saved ?? { behind: NONE, ahead: NONE, unknown: 0, advanced: 0, steps: 0 };
  }

  /** The summary, or undefined if there is nothing to report. */
  get summary(): CounterSummary | undefined {
    const { behind, ahead, unknown, advanced, versions = 0 } = this.#summary;
    return behind.count + ahead.count + unknown + advanced + versions === 0 ? undefined : this.#summary;
  }

  /** Records a pair of counters, unless they are equal. */
  compare(difference: CounterDifference, usage?: CounterSummary['usage']): void {
    if (difference.source === difference.target) return;
    if (difference.target > difference.source) {
      this.#summary = { ...this.#summary, ahead: addToGroup(this.#summary.ahead, difference) };
      return;
    }

    this.#addLower('lost', difference);
    if (usage !== undefined && this.#summary.usage !== 'clickhouse') this.#summary = { ...this.#summary, usage };
  }

  /** Records a counter that the job has not advanced. The job fails if it is a version, so that needs no record. */
  addNotKept(counter: CounterDifference & CounterParent): void {
    if (counter.isVersion) return;

    const { path, source, target, childNames } = counter;
    const difference = { path, source, target };
    const isLower = target < source;
    if (isLower && isCounterUnused(counter)) return this.#addLower('skipped', difference);

    this.compare(difference, findCounterUsage(counter));
    if (isLower && collidesWithChild(target, childNames))
      this.#summary = { ...this.#summary, colliding: addToGroup(this.#summary.colliding ?? NONE, difference) };
  }

  #addLower(group: 'lost' | 'skipped', difference: CounterDifference): void {
    const groups = splitLowerCounters(this.#summary);
    groups[group] = addToGroup(groups[group], difference);

    const { lost, skipped } = groups;
    const examples = [...lost.examples, ...skipped.examples].slice(0, MAX_EXAMPLES);
    const behind = { count: lost.count + skipped.count, examples };
    this.#summary = { ...this.#summary, behind, ...(skipped.count > 0 && { skipped: skipped.count }) };
  }

  addPossiblyUsed(difference: CounterDifference): void {
    this.#summary = { ...this.#summary, possiblyUsed: addToGroup(this.#summary.possiblyUsed ?? NONE, difference) };
  }

  addUnknown(): void {
    this.#summary = { ...this.#summary, unknown: this.#summary.unknown + 1 };
  }

  addAdvance(steps: number, isVersion = false): void {
    if (steps === 0) return;

    const summary = this.#summary;
    this.#summary = isVersion
      ? { ...summary, versions: (summary.versions ?? 0) + 1 }
      : { ...summary, advanced: summary.advanced + 1, steps: summary.steps + steps };
  }
}
