/**
 * Builds the JSON results of the `undo` command. Scripts rely on their shape. The first result counts the restored
 * znodes. The second result describes the znodes that the original command created: how many the undo deleted
 * (`deleted`), and how many remain (`left`).
 */

import type { TransferZnodeAction, JobCounts } from '#core/transfer/api.ts';
import type { UndoDetailsListener } from '#app/history/service/undo-run.ts';
import type { UndoPlan } from '#app/history/service/undo-plan.ts';
import type { UndoOutcome } from '#app/history/service/undo-rules.ts';
import type { JsonResultFields } from '../ports.ts';

export interface UnrestoredNode {
  readonly path: string;
  readonly reason: string | null;
}

export class UndoJsonResultBuilder implements UndoDetailsListener {
  #created = { count: 0, root: '' };
  #onlyCreated = false;
  readonly #createdCounts = new Map<TransferZnodeAction, number>();

  onPlan(plan: UndoPlan): void {
    this.#created = plan.summary.created;
    this.#onlyCreated = plan.damaged === 0 && plan.count() === this.#created.count;
  }

  onCreatedZnode({ action }: UndoOutcome): void {
    this.#createdCounts.set(action, (this.#createdCounts.get(action) ?? 0) + 1);
  }

  /**
   * Returns the JSON results. The first object lists everything that was not restored.
   *
   * @param counts The counts of the whole undo job.
   */
  toObjects(path: string, counts: JobCounts, notRestored: readonly UnrestoredNode[]): JsonResultFields[] {
    const details = notRestored.length > 0 ? { notRestored } : {};
    const created = this.#created;
    if (created.count === 0) return [{ path, ...counts, ...details }];
    const deleted = this.#createdCounts.get('remove') ?? 0;
    const deletion = { path: created.root, deleted, left: created.count - deleted };
    if (this.#onlyCreated) return [{ ...deletion, ...details }];
    const restoreCounts = { ...counts };
    for (const [action, count] of this.#createdCounts) restoreCounts[action] -= count;
    return [{ path, ...restoreCounts, ...details }, deletion];
  }
}
