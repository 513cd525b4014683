/** Journals a move between two ensembles, which needs one journal operation for each ensemble. */

import type { OpenJournalOperation } from '../history/journal.ts';

/**
 * Combines the source's and the target's journal operations into one. Deletes are recorded in the source's operation,
 * and all other changes in the target's. The combined operation has the source's ID, or the target's ID if the source
 * has no entries.
 */
export function combineMoveOperations(
  source: OpenJournalOperation,
  target: OpenJournalOperation,
): OpenJournalOperation {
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
    async end() {
      await source.end();
      await target.end();
    },
  };
}
