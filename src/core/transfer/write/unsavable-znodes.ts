/** Keeps a job with an undo from deleting the znodes that it cannot save. */

import { isUnsavable } from '../../model/saving.ts';
import type { RaiseHazardFn } from '../hazard-gate.ts';
import type { NodeRecord } from '../record.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord, isSkippedEntry } from '../source.ts';
import { addWarnings, getShownAction, skipZnode, type WriteRule } from './step.ts';

export const HIDDEN_ACL_MESSAGE = 'the digest hashes in the ACL are hidden, so the znode cannot be saved for an undo';

export const hasUnsavableAcl = ({ kind, aclMasked }: NodeRecord): boolean =>
  isUnsavable({ isEphemeral: kind === 'ephemeral', isReadable: true, aclMasked });

/** Whether a job that saves its znodes would lose this one's ACL, and the user has not accepted that. */
export const isKeptForHiddenAcl = ({ options, hazards }: TransferJobRun, record: NodeRecord): boolean =>
  options.isUndoable === true && hasUnsavableAcl(record) && !hazards.accepts('hiddenAcl');

/** `executeWritePlan` adds this as the last rule of every job that can be undone. */
export function keepUnsavableZnodes(raise: RaiseHazardFn): WriteRule {
  return (step) => {
    // A job never sends a deletion that is skipped here, so this also applies to one that its plan expects to fail.
    const { path, target } = step;
    if (getShownAction(step) !== 'remove' || target === null) return step;
    if (isSkippedEntry(target))
      return skipZnode(step, 'unreadable', 'the znode is unreadable, so it cannot be saved for an undo', true);

    // An undo deletes what its own job has created, and that job's archive has the whole ACL.
    const revertsCreate = asNodeRecord(step.source)?.write?.action === 'create';
    // A preview without credentials stands for a job that has them, and that may see the hashes.
    const isForOtherLogin = step.warnings?.includes('needsAuth') === true;
    if (!hasUnsavableAcl(target) || revertsCreate || isForOtherLogin) return step;

    return raise('hiddenAcl', path)
      ? addWarnings(step, 'hiddenAcl')
      : skipZnode(step, 'aclHidden', HIDDEN_ACL_MESSAGE, false);
  };
}
