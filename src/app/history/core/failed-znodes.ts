/** Collects the znodes that have made a change incomplete, for its entry in the history. */

import { getSkipRule, isWrittenWithoutAcl } from '#core/model/skip-reasons.ts';
import type { FailedZnode, OperationOutcome } from '../contract/history.ts';

const MAX_LISTED = 20;

export interface ZnodeResult extends FailedZnode {
  readonly action: string;
}

/** A parent that keeps its children, and a znode below a failed one, are only consequences. */
function isUnexpectedSkip({ action, reason }: ZnodeResult): boolean {
  const { expected, isUnlisted } = getSkipRule(reason);
  return action === 'leave' && expected !== 'always' && !isUnlisted && reason !== 'exists' && reason !== 'below';
}

export class FailedZnodeList {
  readonly #failed: FailedZnode[] = [];
  readonly #skipped: FailedZnode[] = [];
  #total = 0;

  /** Takes the result of any znode, with its absolute path. */
  add(result: ZnodeResult): void {
    const { action, path, reason } = result;
    const hasFailed = action === 'fail' || isWrittenWithoutAcl(result);
    if (!hasFailed && !isUnexpectedSkip(result)) return;

    this.#total++;
    const list = hasFailed ? this.#failed : this.#skipped;
    if (list.length < MAX_LISTED) list.push({ path, reason });
  }

  /** Failures come first, so that many skipped znodes do not hide them. */
  summarize(): OperationOutcome['failures'] {
    if (this.#total === 0) return undefined;
    return { first: [...this.#failed, ...this.#skipped].slice(0, MAX_LISTED), total: this.#total };
  }
}
