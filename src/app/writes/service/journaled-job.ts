/** Ties a job to the operations in the undo journal that record what it overwrites or deletes. */

import { toAbsolutePath } from '#core/model/relative-path.ts';
import type { JobHandle, JobProgress, JobResult, TransferJobDeps } from '#core/transfer/api.ts';
import type { InProgressJournalOperation } from '../../history/service/journal.ts';

export interface JournaledJob {
  /** Controls the job. Start it with `run` below, which also ends its operation in the journal. */
  readonly handle: Omit<JobHandle, 'run'>;
  run(): Promise<JobResult>;
  /** The operation in History, or null if the job has recorded nothing. */
  readonly operationId: string | null;
}

export const toJournaledJob = (handle: JobHandle, record: InProgressJournalOperation | null): JournaledJob => ({
  handle,
  async run() {
    let incomplete: JobProgress['counts'] | undefined;
    try {
      const result = await handle.run();
      const { state, resumable, progress } = result;
      // A job that can be resumed has not ended yet.
      if (state === 'done' ? progress.counts.fail > 0 : !resumable) incomplete = progress.counts;
      return result;
    } finally {
      await record?.end(incomplete);
    }
  },
  get operationId() {
    return record !== null && record.nodes > 0 ? record.operationId : null;
  },
});

/** Returns a listener that also gives a job's results to its operation. Their relative paths begin at `root`. */
export function noteJobResults(
  record: InProgressJournalOperation | null,
  root: string,
  onItems: TransferJobDeps['onItems'],
): TransferJobDeps['onItems'] {
  return (items) => {
    for (const { action, path, reason } of items)
      record?.noteResult?.({ action, reason, path: path.startsWith('/') ? path : toAbsolutePath(root, path) });
    onItems(items);
  };
}

/**
 * A move between two ensembles is recorded for undo in two operations, one for each ensemble. This function returns an
 * object that makes them look like one operation.
 *
 * Deletions are recorded in `source`, and all other changes in `target`. The combined operation has the ID of `source`,
 * or the ID of `target` if `source` has no entries.
 */
export function combineUndoRecordsOfMove(
  source: InProgressJournalOperation,
  target: InProgressJournalOperation,
): InProgressJournalOperation {
  return {
    get operationId() {
      return source.nodes > 0 ? source.operationId : target.operationId;
    },
    get nodes() {
      return source.nodes + target.nodes;
    },
    async save(images) {
      await source.save(images.filter(({ action }) => action === 'delete'));
      await target.save(images.filter(({ action }) => action !== 'delete'));
    },
    discard: (path, action) => (action === 'delete' ? source : target).discard(path, action),
    async end(incomplete) {
      await source.end(incomplete);
      await target.end(incomplete);
    },
  };
}
