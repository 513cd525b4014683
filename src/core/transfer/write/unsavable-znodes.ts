/** Keeps a job with an undo from deleting the znodes that it cannot save. */

import { isUnsavable } from '../../model/saving.ts';
import type { RaiseHazardFn } from '../hazard-gate.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord, isSkippedEntry } from '../source.ts';
import { skipZnode, type NodeWriteStrategy } from './strategy.ts';

export const HIDDEN_ACL_MESSAGE = 'the digest hashes in the ACL are hidden, so the znode cannot be saved for an undo';

export const hasUnsavableAcl = ({ kind, aclMasked }: NodeRecord): boolean =>
  isUnsavable({ isEphemeral: kind === 'ephemeral', isReadable: true, aclMasked });

export function keepUnsavableZnodes(strategy: NodeWriteStrategy, raise: RaiseHazardFn): NodeWriteStrategy {
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      if (choice?.decision.action !== 'remove' || b === null) return choice;
      if (isSkippedEntry(b))
        return skipZnode('unreadable', 'the znode is unreadable, so it cannot be saved for an undo', true);

      // An undo deletes what its own job has created, and that job's archive has the whole ACL.
      const revertsCreate = asNodeRecord(a)?.write?.action === 'create';
      // A preview without credentials stands for a job that has them, and that may see the hashes.
      const isForOtherLogin = choice.decision.warnings?.includes('needsAuth') === true;
      return hasUnsavableAcl(b) && !revertsCreate && !isForOtherLogin && !raise('hiddenAcl', path)
        ? skipZnode('aclHidden', HIDDEN_ACL_MESSAGE, false)
        : choice;
    },
  };
}
