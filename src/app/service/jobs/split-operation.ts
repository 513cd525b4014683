/** Journals a move between two ensembles, which needs one journal operation for each ensemble. */

import type { OpenOperation } from '../history/journal.ts';

/**
 * Presents both operations as one. Deletes are recorded in the source's operation and everything else in the target's.
 * The combined id is that of the source if it has entries.
 */
export function splitOperation(source: OpenOperation, target: OpenOperation): OpenOperation {
  return {
    get operationId() {
      return source.nodes > 0 ? source.operationId : target.operationId;
    },
    get nodes() {
      return source.nodes + target.nodes;
    },
    async keep(images) {
      await source.keep(images.filter(({ action }) => action === 'delete'));
      await target.keep(images.filter(({ action }) => action !== 'delete'));
    },
    withdraw: (path, action) => (action === 'delete' ? source : target).withdraw(path, action),
    async end() {
      await source.end();
      await target.end();
    },
  };
}
