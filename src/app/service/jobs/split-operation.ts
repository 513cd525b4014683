/** Journals a move between two ensembles, which needs one journal operation for each ensemble. */

import type { OpenJournalOperation } from '../history/journal.ts';

/**
 * Presents both operations as one. Deletes are recorded in the source's operation and everything else in the target's.
 * The combined id is that of the source if it has entries.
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
