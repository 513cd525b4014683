/**
 * Decides how to undo one recorded change (a journal entry), given the current state of its znode. If another client
 * has changed the znode since then, that change is lost only if the user chose `overwrite`. An ACL that is only partly
 * known is never written, and a private value gets new readers only if the user accepts that.
 */

import { widensAccess } from '#core/model/acl-comparison.ts';
import type { Acl, Id } from '#core/model/acl.ts';
import { QUOTA_ROOT } from '#core/model/quota-nodes.ts';
import { isInSubtree, getZnodeName } from '#core/model/znode-path.ts';
import type { ZnodeBeforeImage, TransferZnodeAction } from '#core/transfer/api.ts';
import type { TransferPlatformUtils } from '#core/transfer/ports.ts';
import { hashNodeData } from '#core/transfer/hashes.ts';
import type { HazardGate } from '#core/transfer/hazard-gate.ts';
import { areBothParentsWithoutData, isSameNodeData, type NodeDifference } from '#core/transfer/record.ts';
import { getEffectivePermissions } from '#core/model/acl-rights.ts';
import { aclExposesData, wouldExposeValue } from '#core/transfer/write/acl-rules.ts';
import { getStatVersionKey } from '#core/transfer/write/before-images.ts';
import { ignoreAclVersion, ignoreDataVersion } from '#core/model/token-comparison.ts';
import type { Recreation } from '../contract/stored-changes.ts';
import type { JournalEntry } from './journal-entry.ts';
import { findUndoObstacle, isPlaceholderBeforeImage } from './read-before-image.ts';
import { areAclsEquivalent, matchesHiddenAcl, matchesRequestedAcl } from '#core/model/acl-comparison.ts';
import { matchesAclHash } from './written-acl.ts';
import type { DeniedWrite } from '#core/client/explain-denial.ts';
import type { KeeperError } from '#core/model/errors.ts';

/** The result of undoing one entry. */
export interface UndoOutcome {
  readonly action: TransferZnodeAction;
  readonly reason: string | null;
  readonly message: string | null;
  /** If `reason` is `NoAuth`, the write that was denied. It is absent if a read was denied. */
  readonly denied?: DeniedWrite;
  /** If `reason` is `exists`, lists how the existing znode differs from the deleted one. */
  readonly differences?: readonly NodeDifference[];
  /** The size of a removed znode. */
  readonly dataLength?: number;
}

/**
 * What undo does with a journal entry.
 * - `write`: reverts the change.
 * - `replace`: gives an existing znode the data and ACL of the deleted one.
 * - `replaceData`: the same, if its hidden ACL has the same users and permissions already.
 * - `recreate`: creates an overwritten znode that has been deleted since.
 * - `defer`: postpones an ACL change, or the data that needs that ACL.
 * - An `UndoOutcome`: nothing is written.
 */
export type UndoDecision = UndoOutcome | 'write' | 'replace' | 'replaceData' | 'recreate' | 'defer';

export interface UndoDecisionInput {
  readonly tools: TransferPlatformUtils;
  readonly identities: readonly Id[];
  /** The user's choice for znodes that another client has changed since the operation. */
  readonly conflicts: 'leave' | 'overwrite';
  /** The tokens of `UndoRequest.shown`, by path. */
  readonly shown?: ReadonlyMap<string, string>;
  /** See `UndoRequest.writesAnyway`. */
  readonly writesAnyway?: boolean | undefined;
  /** Whether data and children are still being restored. Some ACL changes must wait until that is done. */
  readonly contentPending: boolean;
  /** An entry may be decided several times, so it may raise its hazard repeatedly. */
  readonly hazards: Pick<HazardGate, 'accepts' | 'raise'>;
  /** The operation that is being undone. */
  readonly operationId?: string;
  /** The paths whose old ACL this undo is still going to restore. */
  readonly pendingAcls?: ReadonlySet<string>;
  /** The paths whose old value this undo does not restore, because another client has replaced the operation's. */
  readonly laterValues?: ReadonlySet<string>;
}

/** The znode that currently exists at a journal entry's path. */
export interface CurrentZnodeAtUndoPath {
  /** The znode's current state, or a placeholder if it cannot be read. */
  readonly image: ZnodeBeforeImage;
  /**
   * How the current znode relates to the znode in the journal entry:
   * - `same`: it is the same znode.
   * - `restored`: it is a copy that an earlier undo created.
   * - `other`: it is a different znode at the same path.
   */
  readonly identity: 'same' | 'restored' | 'other';
  /** For a restored znode, how undos have recreated the recorded one. */
  readonly recreations?: readonly Recreation[];
  /** Set if the entry is the only write of an import or a copy to this znode, and its value has changed since. */
  readonly hasLaterValue?: boolean;
}

/** What an undo does to a znode, for each action in the journal. */
export const INVERSE_UNDO_ACTIONS = {
  create: 'remove',
  delete: 'create',
  setData: 'change',
  setAcl: 'change',
} as const;

export const createUndoSuccessOutcome = (action: TransferZnodeAction): UndoOutcome => ({
  action,
  reason: null,
  message: null,
});
export const createUndoSkippedOutcome = (reason: string): UndoOutcome => ({ action: 'leave', reason, message: null });
export const didUndoRestoreZnode = ({ action }: UndoOutcome): boolean => action !== 'leave' && action !== 'fail';

const INVERSE_WRITES = { create: 'delete', delete: 'create', setData: 'setData', setAcl: 'setAcl' } as const;

export const toInverseWrite = ({ action, path }: JournalEntry): DeniedWrite => ({
  action: INVERSE_WRITES[action],
  path,
});

/** Returns the outcome for an entry whose inverse write the server has rejected. */
export function createUndoFailedOutcome({ code, message }: KeeperError, entry: JournalEntry | undefined): UndoOutcome {
  const outcome = { action: 'fail', reason: code, message } as const;
  if (code !== 'NoAuth' || entry === undefined) return outcome;
  return { ...outcome, denied: toInverseWrite(entry) };
}

/** A change that renames a znode has its value in a created one. Those stay while an old value cannot be restored. */
export function keepsCreatedZnodes(entry: JournalEntry, { action, reason }: UndoOutcome): boolean {
  const hasFailed = action === 'fail' || (action === 'leave' && (reason === 'exposesValue' || reason === 'aclMasked'));
  return entry.action !== 'create' && hasFailed;
}

/** An ancestor counts only if the undo writes it, and a match of a filtered deletion only if it is gone or different. */
export function isUncounted({ isAncestor, isMatch }: JournalEntry, { action }: UndoOutcome): boolean {
  return isAncestor === true ? action !== 'create' && action !== 'remove' : isMatch === true && action === 'same';
}

const NO_AUTH: UndoOutcome = { action: 'fail', reason: 'NoAuth', message: null };

/**
 * Decides how to undo one journal entry.
 *
 * @param current Null if the znode does not exist.
 * @throws HazardRefusal if the entry has a hazard that stops the undo.
 */
export function decideUndo(
  input: UndoDecisionInput,
  entry: JournalEntry,
  current: CurrentZnodeAtUndoPath | null,
): UndoDecision {
  const rules: UndoDecisionInput = isAsShown(input, entry, current) ? input : { ...input, conflicts: 'leave' };
  if (entry.action === 'create' && isPlaceholderBeforeImage(entry)) return createUndoSkippedOutcome('unconfirmed');
  if (entry.action === 'create')
    return current === null ? createUndoSuccessOutcome('same') : decideRemoval(rules, entry, current);
  if (entry.action === 'delete') return decideRecreation(rules, entry, current);
  const obstacle = findUndoObstacle(entry);
  if (obstacle !== null) return createUndoSkippedOutcome(obstacle);
  if (current === null) return mayRecreate(rules, entry) ? 'recreate' : createUndoSkippedOutcome('vanished');
  if (isPlaceholderBeforeImage(current.image)) return NO_AUTH;
  return entry.action === 'setData' ? decideData(rules, entry, current) : decideAcl(rules, entry, current);
}

/** An update compares only the version that it replaces, because the undo itself may have set the other one. */
function isAsShown(
  { shown, writesAnyway }: UndoDecisionInput,
  { path, action }: JournalEntry,
  current: CurrentZnodeAtUndoPath | null,
): boolean {
  const token = shown?.get(path);
  if (token === undefined) return true;

  const now = current === null ? '' : getStatVersionKey(current.image.stat);
  const ignoresData = action === 'setAcl' || (action === 'setData' && writesAnyway === true);
  const narrow = (key: string): string => {
    const ofData = action === 'setData' ? ignoreAclVersion(key) : key;
    return ignoresData ? ignoreDataVersion(ofData) : ofData;
  };
  return narrow(now) === narrow(token);
}

/** The record suffices if it has both the data and the ACL. That of an ACL change often lacks the data. */
const mayRecreate = ({ conflicts }: UndoDecisionInput, entry: JournalEntry): boolean =>
  conflicts === 'overwrite' &&
  (entry.data?.length ?? 0) === entry.stat.dataLength &&
  findUndoObstacle({ ...entry, action: 'delete' }) === null;

/** Whether the session could lose the permission to restore data and children by setting this ACL. */
export function wouldAclBlockRestore(acl: readonly Acl[], identities: readonly Id[]): boolean {
  const rights = getEffectivePermissions(acl, { own: identities, reported: null });
  return [rights.read, rights.write, rights.create, rights.delete].includes(false);
}

function decideRemoval(rules: UndoDecisionInput, entry: JournalEntry, current: CurrentZnodeAtUndoPath): UndoDecision {
  if (rules.conflicts === 'leave' || entry.isAncestor) {
    if (entry.stat.czxid === 0n && entry.createdIn === undefined) return createUndoSkippedOutcome('unconfirmed');
    if (current.identity === 'other') return createUndoSkippedOutcome('changed');
    if (!hasCreatedData(rules, entry, current) || !hasCreatedAcl(rules, entry, current)) {
      return isPlaceholderBeforeImage(current.image) ? NO_AUTH : createUndoSkippedOutcome('changed');
    }
  }

  // A redo could bring back neither another client's ephemeral znode nor a value that cannot be saved.
  if (current.image.kind === 'ephemeral' && entry.kind !== 'ephemeral') return createUndoSkippedOutcome('kindDiffers');
  if (isPlaceholderBeforeImage(current.image) && !hasCreatedData(rules, entry, current)) return NO_AUTH;
  return current.image.stat.numChildren > 0 ? createUndoSkippedOutcome('hasChildren') : 'write';
}

function hasCreatedData(
  { tools }: UndoDecisionInput,
  entry: JournalEntry,
  { image, identity }: CurrentZnodeAtUndoPath,
): boolean {
  // The server itself updates the data of a quota's `zookeeper_stats` znode. Such an update does not count as a change
  // by another client.
  const isQuotaUsage = isInSubtree(entry.path, QUOTA_ROOT) && getZnodeName(entry.path) === 'zookeeper_stats';
  // Another client may have created a znode while the job of an archive ran.
  const isProven = identity === 'same' && entry.createdIn === undefined;
  if (image.stat.version === 0 && (isProven || isQuotaUsage)) return true;
  return !isPlaceholderBeforeImage(image) && entry.after === hashNodeData(tools, image.data);
}

function hasCreatedAcl(
  { identities }: UndoDecisionInput,
  entry: JournalEntry,
  { image, identity }: CurrentZnodeAtUndoPath,
): boolean {
  // The ACL of a created ancestor is unknown, so it stays once any client has set one.
  if (entry.isAncestor) return image.stat.aversion === 0;
  // If the entry does not record the ACL, assume that the ACL is unchanged.
  if (entry.acl === null || (identity === 'same' && image.stat.aversion === 0)) return true;
  return image.acl !== null && matchesRequestedAcl(entry.acl, image.acl, identities);
}

/**
 * Two runs of a job may both have saved a znode, in different states. What the undo of one has recreated stands for the
 * other's entry only if it got that entry's value and ACL. Whoever has written it since does not matter.
 */
function standsForDeleted(
  { tools, operationId }: UndoDecisionInput,
  entry: JournalEntry,
  { identity, recreations = [] }: CurrentZnodeAtUndoPath,
): boolean {
  if (identity !== 'restored') return identity === 'same';

  const entryHash = hashNodeData(tools, entry.data);
  // An earlier undo of the same operation may have substituted a hidden ACL.
  const gotAcl = ({ acl, undoes }: Recreation): boolean =>
    (acl !== null && entry.acl !== null && areAclsEquivalent(acl, entry.acl)) ||
    (undoes === operationId && findUndoObstacle(entry) === 'aclMasked');
  return recreations.some((recreation) => recreation.dataHash === entryHash && gotAcl(recreation));
}

const RESTORED_BY_OTHER_UNDO = 'another undo has recreated it with other data or another ACL, which may be older';

/** If the reply to the delete was lost, another client may have deleted the znode. It is recreated all the same. */
function decideRecreation(
  rules: UndoDecisionInput,
  entry: JournalEntry,
  current: CurrentZnodeAtUndoPath | null,
): UndoDecision {
  // The original znode or a restored copy exists. So either the deletion never happened, or it has already been undone.
  if (current !== null && (entry.isAncestor || standsForDeleted(rules, entry, current)))
    return createUndoSuccessOutcome('same');

  const obstacle = findUndoObstacle(entry);
  if (obstacle !== null) return createUndoSkippedOutcome(obstacle);
  if (current === null) return 'write';

  const { image } = current;
  // Do not restore into an ephemeral znode, because the data would be lost when its session ends.
  if (image.kind === 'ephemeral')
    return createUndoSkippedOutcome(rules.conflicts === 'leave' ? 'exists' : 'kindDiffers');

  const matches = image.aclMasked ? matchesHiddenAcl : areAclsEquivalent;
  const hasSameAcl = image.acl !== null && matches(entry.acl ?? [], image.acl);
  const hasSameData = isSameNodeData(image.data, entry.data);
  if (hasSameAcl && hasSameData) return createUndoSuccessOutcome('same');
  if (rules.conflicts === 'overwrite') return hasSameAcl && image.aclMasked ? 'replaceData' : 'replace';
  if (hasSameAcl && areBothParentsWithoutData(image, entry)) return createUndoSuccessOutcome('same');

  // The znode is unreadable, so its differences cannot be listed.
  if (image.acl === null) return createUndoSkippedOutcome('exists');
  const differences: NodeDifference[] = hasSameData ? [] : ['data'];
  if (!hasSameAcl && !image.aclMasked) differences.push('acl');
  const message = current.identity === 'restored' ? RESTORED_BY_OTHER_UNDO : null;
  return { ...createUndoSkippedOutcome('exists'), message, differences };
}

function decideData(rules: UndoDecisionInput, entry: JournalEntry, current: CurrentZnodeAtUndoPath): UndoDecision {
  const { data, acl, stat } = current.image;
  if (isSameNodeData(data, entry.data)) return createUndoSuccessOutcome('same');
  const isOwnWrite =
    entry.after === null
      ? current.identity === 'same' && stat.version === entry.stat.version + 1
      : current.identity !== 'other' && entry.after === hashNodeData(rules.tools, data);
  if (!isOwnWrite && rules.conflicts === 'leave') return createUndoSkippedOutcome('changed');
  if (!wouldExposeValue(entry, acl) || rules.hazards.accepts('exposesValue')) return 'write';
  if (rules.pendingAcls?.has(entry.path) !== true)
    return rules.hazards.raise('exposesValue', entry.path) ? 'write' : createUndoSkippedOutcome('exposesValue');
  // The data waits for its ACL, unless that ACL would block the write or expose the current value.
  const original = entry.acl ?? [];
  const { read, write } = getEffectivePermissions(original, { own: rules.identities, reported: null });
  return rules.contentPending && read && write && !aclExposesData(original, acl ?? []) ? 'defer' : 'write';
}

function decideAcl(rules: UndoDecisionInput, entry: JournalEntry, current: CurrentZnodeAtUndoPath): UndoDecision {
  const { acl, aclMasked, stat } = current.image;
  const original = entry.acl ?? [];
  // If the ACL is unreadable or has masked digests, this session lacks the ADMIN permission and cannot set the ACL.
  if (acl === null || aclMasked) return { ...NO_AUTH, denied: { action: 'setAcl', path: entry.path } };
  if (areAclsEquivalent(acl, original)) return createUndoSuccessOutcome('same');
  const isOwnWrite =
    entry.after === null
      ? current.identity === 'same' && stat.aversion === entry.stat.aversion + 1
      : current.identity !== 'other' && matchesAclHash(rules.tools, entry.after, acl, rules.identities);
  if (!isOwnWrite && rules.conflicts === 'leave') return createUndoSkippedOutcome('changed');
  const hasLaterValue = current.hasLaterValue === true || rules.laterValues?.has(entry.path) === true;
  const keepsLaterValue = hasLaterValue && stat.dataLength > 0;
  if (keepsLaterValue && aclExposesData(original, acl) && !rules.hazards.raise('exposesValue', entry.path))
    return createUndoSkippedOutcome('exposesValue');
  // Restore a stricter ACL before the data, and a more permissive ACL after the data. This way, neither the current nor
  // the restored data is ever exposed by the more permissive ACL.
  const mustWait = widensAccess(acl, original) || wouldAclBlockRestore(original, rules.identities);
  return rules.contentPending && mustWait ? 'defer' : 'write';
}
