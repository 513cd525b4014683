/** Follows the results of a command's job, to tell the history and the report what the job has not done. */

import { FailedZnodeList } from '#app/history/core/failed-znodes.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import type { JobNodeResult, JobResult } from '#core/transfer/api.ts';
import { hasStoppedOnConflict } from './exit-code.ts';
import type { TransferOperationAndOperands } from './parsed-command.ts';

/** A znode that failed for one of these reasons is certainly unchanged. */
const REFUSAL_REASONS = ['NoAuth', 'exists', 'tooBig'];

/** The paths of results are relative to the target of a write, or the source of an export. A diff has two roots. */
export function getResultPath(task: TransferOperationAndOperands, { path, reason }: JobNodeResult): string {
  if (task.verb === 'diff') return toAbsolutePath('/', path);
  // A move has copied a znode with a hidden ACL, and skips only the deletion of its source.
  if (task.verb === 'export' || (task.verb === 'move' && reason === 'aclHidden'))
    return toAbsolutePath(task.from.path, path);
  return toAbsolutePath(task.verb === 'delete' ? task.at.path : task.to.path, path);
}

export class JobResultTracker {
  readonly failures = new FailedZnodeList();
  readonly #task: TransferOperationAndOperands;
  #mayHaveUncountedWrites: boolean;

  /** @param hasEarlierRun Whether the job continues an earlier run, whose writes its counts may miss. */
  constructor(task: TransferOperationAndOperands, hasEarlierRun: boolean) {
    this.#task = task;
    this.#mayHaveUncountedWrites = hasEarlierRun;
  }

  add(items: readonly JobNodeResult[]): void {
    for (const item of items) {
      const { action, reason } = item;
      if (action !== 'fail' && reason === null) continue;
      this.#mayHaveUncountedWrites ||= action === 'fail' && !REFUSAL_REASONS.includes(reason ?? '');
      this.failures.add({ action, reason, path: getResultPath(this.#task, item) });
    }
  }

  /** A job that has stopped for another reason than a conflict may have had a write in flight. */
  hasWrittenNothing(end: JobResult): boolean {
    if (this.#mayHaveUncountedWrites || (end.state !== 'done' && !hasStoppedOnConflict(end))) return false;

    const { create, change, remove } = end.progress.counts;
    const parents = [...(end.createdParents ?? []), ...(end.deletedParents ?? [])];
    return create + change + remove + parents.length === 0;
  }
}
