/** Keeps a job with an undo from deleting the znodes that it cannot save. */

import { isUnsavable } from '../../model/saving.ts';
import type { RaiseHazardFn } from '../hazard-gate.ts';
import type { NodeRecord } from '../record.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord, isSkippedEntry } from '../source.ts';
import { skipZnode, type NodeWriteStrategy } from './strategy.ts';

export const HIDDEN_ACL_MESSAGE = 'the digest hashes in the ACL are hidden, so the znode cannot be saved for an undo';

export const hasUnsavableAcl = ({ kind, aclMasked }: NodeRecord): boolean =>
  isUnsavable({ isEphemeral: kind === 'ephemeral', isReadable: true, aclMasked });

/** Whether a job that saves its znodes would lose this one's ACL, and the user has not accepted that. */
export const isKeptForHiddenAcl = ({ options, hazards }: TransferJobRun, record: NodeRecord): boolean =>
  options.isUndoable === true && hasUnsavableAcl(record) && !hazards.accepts('hiddenAcl');

export function keepUnsavableZnodes(strategy: NodeWriteStrategy, raise: RaiseHazardFn): NodeWriteStrategy {
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      if (choice === null || b === null) return choice;
      // A job never sends a deletion that is skipped here, so this also applies to one that its plan expects to fail.
      const { action, plannedAction = action } = choice.decision;
      if (plannedAction !== 'remove') return choice;
      if (isSkippedEntry(b))
        return skipZnode('unreadable', 'the znode is unreadable, so it cannot be saved for an undo', true);

      // An undo deletes what its own job has created, and that job's archive has the whole ACL.
      const revertsCreate = asNodeRecord(a)?.write?.action === 'create';
      // A preview without credentials stands for a job that has them, and that may see the hashes.
      const isForOtherLogin = choice.decision.warnings?.includes('needsAuth') === true;
      if (!hasUnsavableAcl(b) || revertsCreate || isForOtherLogin) return choice;
      if (!raise('hiddenAcl', path)) return skipZnode('aclHidden', HIDDEN_ACL_MESSAGE, false);

      const warnings = [...(choice.decision.warnings ?? []), 'hiddenAcl' as const];
      return { ...choice, decision: { ...choice.decision, warnings } };
    },
  };
}
