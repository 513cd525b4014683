/**
 * Decides what undo does with one journal entry, given the current state of its znode. Undo overwrites or deletes
 * another client's change only if the user chose `overwrite`, and never writes an ACL that it does not fully know.
 */

import { widensAccess } from '../../../core/model/acl-comparison.ts';
import type { Acl, Id } from '../../../core/model/acl.ts';
import { QUOTA_ROOT } from '../../../core/model/quota-nodes.ts';
import { isInSubtree, nodeName } from '../../../core/model/znode-path.ts';
import type { BeforeImage, JobNodeAction } from '../../../core/transfer/api.ts';
import type { TransferPlatformUtils } from '../../../core/transfer/ports.ts';
import { hashNodeData } from '../../../core/transfer/hashes.ts';
import {
  areBothEmptyParents,
  isSameNodeData,
  areAclsEquivalent,
  type NodeDifference,
} from '../../../core/transfer/record.ts';
import { getEffectivePermissions } from '../../../core/model/acl-rights.ts';
import type { JournalEntry } from './journal-entry.ts';
import { findUndoObstacle, isPlaceholderImage } from './read-before-image.ts';
import { matchesAclHash, matchesRequestedAcl } from './written-acl.ts';

/** The result of undoing one entry. */
export interface UndoOutcome {
  readonly action: JobNodeAction;
  readonly reason: string | null;
  readonly message: string | null;
  /** If `reason` is `exists`, lists how the existing znode differs from the deleted one. */
  readonly differences?: readonly NodeDifference[];
}

/**
 * What undo does with a journal entry.
 * - `write`: reverts the change.
 * - `replace`: gives an existing znode the data and ACL of the deleted one.
 * - `defer`: postpones an ACL change.
 * - An `UndoOutcome`: nothing is written.
 */
export type UndoDecision = UndoOutcome | 'write' | 'replace' | 'defer';

export interface UndoDecisionContext {
  readonly tools: TransferPlatformUtils;
  readonly identities: readonly Id[];
  /** The user's choice for znodes that another client has changed since the operation. */
  readonly conflicts: 'leave' | 'overwrite';
  /** Whether data and children are still being restored. Some ACL changes must wait until that is done. */
  readonly contentPending: boolean;
}

/** The znode that currently exists at a journal entry's path. */
export interface UndoTargetZnode {
  /** The znode's current state, or a placeholder if it cannot be read. */
  readonly image: BeforeImage;
  /**
   * How this znode relates to the one in the journal entry. It is the `same` znode, a copy that an earlier undo
   * `restored`, or any `other` znode.
   */
  readonly identity: 'same' | 'restored' | 'other';
}

export const createUndoSuccessOutcome = (action: JobNodeAction): UndoOutcome => ({
  action,
  reason: null,
  message: null,
});
export const createUndoSkippedOutcome = (reason: string): UndoOutcome => ({ action: 'leave', reason, message: null });
export const isRestoredOutcome = ({ action }: UndoOutcome): boolean => action !== 'leave' && action !== 'fail';
const NO_AUTH: UndoOutcome = { action: 'fail', reason: 'NoAuth', message: null };

/**
 * Decides how to undo one journal entry.
 *
 * @param current Null if the znode does not exist.
 */
export function decideUndo(
  rules: UndoDecisionContext,
  entry: JournalEntry,
  current: UndoTargetZnode | null,
): UndoDecision {
  if (entry.action === 'create' && isPlaceholderImage(entry)) return createUndoSkippedOutcome('unconfirmed');
  if (entry.action === 'create')
    return current === null ? createUndoSuccessOutcome('same') : decideRemoval(rules, entry, current);
  if (entry.action === 'delete') return decideRecreation(rules, entry, current);
  const obstacle = findUndoObstacle(entry);
  if (obstacle !== null) return createUndoSkippedOutcome(obstacle);
  if (current === null) return createUndoSkippedOutcome('vanished');
  if (isPlaceholderImage(current.image)) return NO_AUTH;
  return entry.action === 'setData' ? decideData(rules, entry, current) : decideAcl(rules, entry, current);
}

/** Whether the session could lose the permission to restore data and children by setting this ACL. */
export function wouldAclBlockRestore(acl: readonly Acl[], identities: readonly Id[]): boolean {
  const rights = getEffectivePermissions(acl, { own: identities, reported: null });
  return [rights.read, rights.write, rights.create, rights.delete].includes(false);
}

function decideRemoval(rules: UndoDecisionContext, entry: JournalEntry, current: UndoTargetZnode): UndoDecision {
  if (rules.conflicts === 'leave') {
    if (entry.stat.czxid === 0n) return createUndoSkippedOutcome('unconfirmed');
    if (current.identity === 'other') return createUndoSkippedOutcome('changed');
    if (!hasCreatedData(rules, entry, current) || !hasCreatedAcl(rules, entry, current)) {
      return isPlaceholderImage(current.image) ? NO_AUTH : createUndoSkippedOutcome('changed');
    }
  }
  return current.image.stat.numChildren > 0 ? createUndoSkippedOutcome('hasChildren') : 'write';
}

function hasCreatedData(
  { tools }: UndoDecisionContext,
  entry: JournalEntry,
  { image, identity }: UndoTargetZnode,
): boolean {
  // The server updates the usage statistics of a quota itself, so that change is not a conflict.
  const isQuotaUsage = isInSubtree(entry.path, QUOTA_ROOT) && nodeName(entry.path) === 'zookeeper_stats';
  if (image.stat.version === 0 && (identity === 'same' || isQuotaUsage)) return true;
  return !isPlaceholderImage(image) && entry.after === hashNodeData(tools, image.data);
}

function hasCreatedAcl(
  { identities }: UndoDecisionContext,
  entry: JournalEntry,
  { image, identity }: UndoTargetZnode,
): boolean {
  // Entries written by older releases do not include the ACL.
  if (entry.acl === null || (identity === 'same' && image.stat.aversion === 0)) return true;
  return image.acl !== null && matchesRequestedAcl(entry.acl, image.acl, identities);
}

function decideRecreation(
  rules: UndoDecisionContext,
  entry: JournalEntry,
  current: UndoTargetZnode | null,
): UndoDecision {
  // The delete never took place, or it has been undone already.
  if (current !== null && current.identity !== 'other') return createUndoSuccessOutcome('same');
  const obstacle = findUndoObstacle(entry);
  if (obstacle !== null) return createUndoSkippedOutcome(obstacle);
  if (current === null) return 'write';
  const { image } = current;
  // Do not restore into an ephemeral znode, because the data would be lost when its session ends.
  if (image.kind === 'ephemeral')
    return createUndoSkippedOutcome(rules.conflicts === 'leave' ? 'exists' : 'kindDiffers');
  const hasSameAcl = image.acl !== null && areAclsEquivalent(image.acl, entry.acl ?? []);
  const hasSameData = isSameNodeData(image.data, entry.data);
  if (hasSameAcl && hasSameData) return createUndoSuccessOutcome('same');
  if (rules.conflicts === 'overwrite') return 'replace';
  if (hasSameAcl && areBothEmptyParents(image, entry)) return createUndoSuccessOutcome('same');
  // The znode is unreadable, so its differences cannot be listed.
  if (image.acl === null) return createUndoSkippedOutcome('exists');
  const differences: NodeDifference[] = hasSameData ? [] : ['data'];
  if (!hasSameAcl && !image.aclMasked) differences.push('acl');
  return { ...createUndoSkippedOutcome('exists'), differences };
}

function decideData(rules: UndoDecisionContext, entry: JournalEntry, current: UndoTargetZnode): UndoDecision {
  const { data, stat } = current.image;
  if (isSameNodeData(data, entry.data)) return createUndoSuccessOutcome('same');
  const isOwnWrite =
    entry.after === null
      ? current.identity === 'same' && stat.version === entry.stat.version + 1
      : current.identity !== 'other' && entry.after === hashNodeData(rules.tools, data);
  return isOwnWrite || rules.conflicts === 'overwrite' ? 'write' : createUndoSkippedOutcome('changed');
}

function decideAcl(rules: UndoDecisionContext, entry: JournalEntry, current: UndoTargetZnode): UndoDecision {
  const { acl, aclMasked, stat } = current.image;
  const original = entry.acl ?? [];
  // The server masks an ACL only for a session that lacks ADMIN.
  if (acl === null || aclMasked) return NO_AUTH;
  if (areAclsEquivalent(acl, original)) return createUndoSuccessOutcome('same');
  const isOwnWrite =
    entry.after === null
      ? current.identity === 'same' && stat.aversion === entry.stat.aversion + 1
      : current.identity !== 'other' && matchesAclHash(rules.tools, entry.after, acl, rules.identities);
  if (!isOwnWrite && rules.conflicts === 'leave') return createUndoSkippedOutcome('changed');
  // A stricter ACL is restored before the data and a more permissive ACL after it, so that neither value is exposed in
  // between.
  const mustWait = widensAccess(acl, original) || wouldAclBlockRestore(original, rules.identities);
  return rules.contentPending && mustWait ? 'defer' : 'write';
}
