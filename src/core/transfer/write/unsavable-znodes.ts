/** Keeps a job with an undo from deleting the znodes that it cannot save. */

import { matchesHiddenAcl } from '../../model/acl-comparison.ts';
import {
  isAuthenticatedIdentity,
  listAuthenticatedIdentities,
  type SessionIdentities,
} from '../../model/acl-rights.ts';
import type { Acl } from '../../model/acl.ts';
import { expandAuthEntries } from '../../model/inherited-acl.ts';
import { isUnsavable } from '../../model/saving.ts';
import type { JobOptions } from '../api.ts';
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

/** Returns the job's `--acl` if it has the same users and permissions as a hidden ACL. */
function findStatedAcl(
  { newAcl, plannedLogin }: JobOptions,
  session: SessionIdentities,
  hidden: readonly Acl[] | null,
): readonly Acl[] | undefined {
  if (newAcl === undefined || hidden === null) return undefined;

  // An `auth` entry stands for the login that applies a saved plan, which may be any user of the ACL.
  const users = hidden.map(({ id }) => id).filter(isAuthenticatedIdentity);
  const logins = plannedLogin === 'other' ? users.map((id) => [id]) : [listAuthenticatedIdentities(session)];
  return logins.map((ids) => expandAuthEntries(newAcl, ids)).find((acl) => matchesHiddenAcl(acl, hidden));
}

/**
 * `executeWritePlan` adds this as the last rule of every job that can be undone. A znode whose hidden ACL matches the
 * stated one is saved with that.
 *
 * @param root The absolute path of the job's target.
 */
export function keepUnsavableZnodes(
  { options, hazards }: TransferJobRun,
  root: string,
  session: SessionIdentities,
): WriteRule {
  const raise = hazards.below(root);

  return (step) => {
    // A job never sends a deletion that is skipped here, so this also applies to one that its plan expects to fail.
    const { path, target } = step;
    if (getShownAction(step) !== 'remove' || target === null) return step;
    if (isSkippedEntry(target))
      return skipZnode(step, 'unreadable', 'the znode is unreadable, so it cannot be saved for an undo', true);

    if (!hasUnsavableAcl(target)) return step;

    const stated = findStatedAcl(options, session, target.acl);
    if (stated !== undefined) return { ...step, target: { ...target, acl: stated, aclMasked: false } };

    // An undo deletes what its own job has created, and that job's archive has the whole ACL.
    const revertsCreate = asNodeRecord(step.source)?.write?.action === 'create';
    // A preview without credentials stands for a job that has them, and that may see the hashes.
    const isForOtherLogin = step.warnings?.includes('needsAuth') === true;
    if (revertsCreate || isForOtherLogin) return step;

    return raise('hiddenAcl', path)
      ? addWarnings(step, 'hiddenAcl')
      : skipZnode(step, 'aclHidden', HIDDEN_ACL_MESSAGE, false);
  };
}
