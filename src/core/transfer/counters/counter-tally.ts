/** Collects the differences between sequence counters in constant memory. */

import type { CounterDifference, CounterDifferenceGroup, CounterSummary } from '../../model/sequence-counters.ts';

const MAX_EXAMPLES = 3;

const getGap = ({ source, target }: CounterDifference): number => Math.abs(source - target);

function addToGroup({ count, examples }: CounterDifferenceGroup, added: CounterDifference): CounterDifferenceGroup {
  const largest = [...examples, added].sort((a, b) => getGap(b) - getGap(a)).slice(0, MAX_EXAMPLES);
  return { count: count + 1, examples: largest };
}

export class CounterTally {
  #summary: CounterSummary;

  /** @param saved The summary from a checkpoint. */
  constructor(saved?: CounterSummary) {
    const none = { count: 0, examples: [] };
    this.#summary = saved ?? { behind: none, ahead: none, unknown: 0, advanced: 0, steps: 0 };
  }

  /** The summary, or undefined if there is nothing to report. */
  get summary(): CounterSummary | undefined {
    const { behind, ahead, unknown, advanced } = this.#summary;
    return behind.count + ahead.count + unknown + advanced === 0 ? undefined : this.#summary;
  }

  /** Records a pair of counters, unless they are equal. */
  compare(difference: CounterDifference, usage?: CounterSummary['usage']): void {
    if (difference.source === difference.target) return;
    const group = difference.target < difference.source ? 'behind' : 'ahead';
    this.#summary = { ...this.#summary, [group]: addToGroup(this.#summary[group], difference) };
    if (group === 'behind' && usage !== undefined && this.#summary.usage !== 'clickhouse')
      this.#summary = { ...this.#summary, usage };
  }

  addUnknown(): void {
    this.#summary = { ...this.#summary, unknown: this.#summary.unknown + 1 };
  }

  addAdvance(steps: number): void {
    if (steps === 0) return;
    this.#summary = { ...this.#summary, advanced: this.#summary.advanced + 1, steps: this.#summary.steps + steps };
  }
}
