/**
 * Decides what to do with one znode, given its desired state, its current state and the job's options. It has no side
 * effects.
 */

import { maskDigestHashes } from '../../model/acl-comparison.ts';
import { UsageError } from '../../model/errors.ts';
import type { HazardKind } from '../../model/hazards.ts';
import type { SkipReason } from '../../model/skip-reasons.ts';
import type { TransferZnodeAction, TransferZnodeActionReason } from '../api.ts';
import type { WriteOptions } from '../options.ts';
import type { NodeComparison, NodeDifference, NodeRecord } from '../record.ts';
import { compareNodeRecords, isEphemeralKind } from '../record.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { aclExposesData, DATA_EXPOSURE_REFUSAL } from './acl-rules.ts';

export interface NodeWriteDecision {
  readonly action: TransferZnodeAction;
  readonly differences: readonly NodeDifference[];
  readonly reason: TransferZnodeActionReason | null;
  readonly message: string | null;
  /** Whether the znode's descendants are skipped too. */
  readonly blocks: boolean;
  /** Whether the whole job ends at this znode. */
  readonly stops: boolean;
  readonly warnings?: HazardKind[] | undefined;
}

export interface WriteDecisionOptions extends WriteOptions {
  readonly acl: boolean;
  /** Whether both the source and the target can distinguish container and TTL znodes from persistent znodes. */
  readonly kinds: boolean;
  /** Whether the job itself had begun to change this znode before it was interrupted. */
  readonly isOwnChange: (path: string, current: NodeRecord, desired: NodeRecord) => boolean;
}

/**
 * Decides what to do with one znode.
 *
 * @param desired The source's entry, or null if it has none.
 * @param current The target's entry, or null if it has none.
 * @returns Null if there is nothing to do or report, as for a znode that exists only in the target and is kept.
 */
export function decideZnodeWriteAction(
  path: string,
  desired: ZnodeRecordOrSkippedEntry | null,
  current: ZnodeRecordOrSkippedEntry | null,
  options: WriteDecisionOptions,
): NodeWriteDecision | null {
  if (desired === null) return current === null || !options.removeExtra ? null : decideForTargetOnly(current);
  if (isSkippedEntry(desired))
    return desired.left === 'vanished' && current === null
      ? null
      : createSkipDecision(desired.left, desired.message, true);
  if (isEphemeralKind(desired))
    return createSkipDecision('ephemeral', 'an ephemeral znode belongs to the session that created it', true);
  if (current === null) return { ...createDecision('create'), ...(desired.isStray && { warnings: ['strayFile'] }) };
  if (isSkippedEntry(current)) {
    if (current.left === 'ephemeral') return createSkipDecision('kindDiffers', 'the target znode is ephemeral', true);
    // If the znode is unreadable, skip only the znode and not its descendants. The session may still be allowed to
    // create its children.
    return createSkipDecision(current.left, current.message, current.left !== 'unreadable');
  }
  return decideForExisting(path, desired, current, options);
}

function decideForTargetOnly(current: ZnodeRecordOrSkippedEntry): NodeWriteDecision {
  if (isSkippedEntry(current)) return createSkipDecision(current.left, current.message, true);
  if (isEphemeralKind(current))
    return createSkipDecision('ephemeral', 'an ephemeral znode belongs to the session that created it', true);
  return createDecision('remove');
}

function decideForExisting(
  path: string,
  desired: NodeRecord,
  current: NodeRecord,
  options: WriteDecisionOptions,
): NodeWriteDecision {
  // An implied znode has no record in the source. It is only the ancestor of znodes that the source contains, so there
  // is nothing to compare.
  if (desired.implied === true) return createDecision('same');
  if (isEphemeralKind(current)) return createSkipDecision('kindDiffers', 'the target znode is ephemeral', true);

  const overwrites = mayOverwrite(path, desired, current, options);
  const comparison = compareNodeRecords(desired, current, {
    kinds: options.kinds,
    acl: options.acl,
    ignoresEmptyParents: !overwrites,
  });
  const { differences, hasHiddenAcl } = comparison;
  const details = describeComparison(comparison, desired, current);

  if (differences.length === 0) return { ...details, action: 'same' };
  if (differences.every((each) => each === 'kind')) return { ...details, action: 'leave' };

  // A hidden ACL cannot be copied or replaced. No policy could resolve such a conflict, so it does not stop the job.
  if (hasHiddenAcl && !differences.includes('data') && options.policy !== 'skip')
    return { ...details, action: 'leave', reason: 'aclMasked', message: HIDDEN_ACL_DIFFERS };

  if (!overwrites) return decideForConflict(details, options.policy);
  if (hasHiddenAcl && differences.includes('acl')) return decideToWriteDataOnly(details, desired, current);
  return { ...details, action: 'change' };
}

type DecisionDetails = Omit<NodeWriteDecision, 'action'>;

function mayOverwrite(path: string, desired: NodeRecord, current: NodeRecord, options: WriteDecisionOptions): boolean {
  if (options.policy === 'overwrite') return true;
  if (options.policy === 'unchanged' && isUnchangedSinceExport(desired, current)) return true;
  return options.isOwnChange(path, current, desired);
}

/** Lists the differences, with the reason if one of them cannot be written. */
function describeComparison(
  { differences, hasHiddenAcl, warnings }: NodeComparison,
  desired: NodeRecord,
  current: NodeRecord,
): DecisionDetails {
  const details = { differences, reason: null, message: null, warnings, blocks: false, stops: false };

  if (differences.includes('kind')) {
    const message = `the create mode cannot be changed from ${current.kind} to ${desired.kind}`;
    return { ...details, reason: 'kindDiffers', message };
  }
  return hasHiddenAcl ? { ...details, reason: 'aclMasked' } : details;
}

/** Decides for a znode that differs and must not be overwritten. */
function decideForConflict(details: DecisionDetails, policy: WriteDecisionOptions['policy']): NodeWriteDecision {
  if (policy === 'unchanged')
    return { ...details, action: 'leave', reason: 'changed', message: 'the znode has changed since the export' };

  const stops = policy === 'stop';
  const message = `the znode already exists with ${describeDifferences(details.differences)}`;
  return { ...details, reason: 'exists', message, action: stops ? 'fail' : 'leave', stops };
}

/** The ACLs differ, but one is hidden, so the target keeps its own. That must not expose the data to more clients. */
function decideToWriteDataOnly(details: DecisionDetails, desired: NodeRecord, current: NodeRecord): NodeWriteDecision {
  if (aclExposesData(maskDigestHashes(current.acl ?? []), maskDigestHashes(desired.acl ?? [])))
    return { ...details, action: 'fail', ...DATA_EXPOSURE_REFUSAL };

  const written = details.differences.filter((each) => each !== 'acl');
  return { ...details, action: 'change', differences: written, warnings: ['aclNotCopied'] };
}

const HIDDEN_ACL_DIFFERS =
  'the ACL differs, but cannot be written, because one side was read without ADMIN permission and lacks its digest hashes';

/** The conflict of a znode that the source lacks, and that therefore has no differences. */
export const LEFTOVER_CONFLICT: NodeWriteDecision = {
  ...createDecision('fail'),
  reason: 'exists',
  message: "the znode belongs to a list, but the file's list lacks it",
  stops: true,
};

/**
 * Creates the error that ends a job when a znode conflicts and the conflict policy is `stop`.
 *
 * @param path The absolute path of the conflicting znode.
 */
export function createConflictError(path: string, differences: readonly NodeDifference[]): UsageError {
  if (differences.length === 0) {
    const reason = { key: 'reason.existsInList', params: { path } } as const;
    return new UsageError('Exists', `${path} belongs to a list, but the file's list lacks it`, reason);
  }

  const data = differences.includes('data');
  const acl = differences.includes('acl');
  const key = data && acl ? 'reason.existsBoth' : acl ? 'reason.existsAcl' : 'reason.existsData';
  return new UsageError('Exists', `${path} already exists with ${describeDifferences(differences)}`, {
    key,
    params: { path },
  });
}

function describeDifferences(differences: readonly NodeDifference[]): string {
  const names = {
    data: 'different data',
    acl: 'a different ACL',
    kind: 'a different create mode',
    counter: 'a different sequence counter',
  };
  return differences.map((each) => names[each]).join(' and ');
}

/** Whether the target znode is the one that was exported, and has not been modified since. */
function isUnchangedSinceExport({ stat: exported }: NodeRecord, { stat: current }: NodeRecord): boolean {
  if (exported === null || current === null) return false;
  return exported.czxid === current.czxid && exported.mzxid === current.mzxid && exported.aversion === current.aversion;
}

export function createDecision(action: TransferZnodeAction): NodeWriteDecision {
  return { action, differences: [], reason: null, message: null, blocks: false, stops: false };
}

export function createSkipDecision(reason: SkipReason, message: string | null, blocks: boolean): NodeWriteDecision {
  return { ...createDecision('leave'), reason, message, blocks };
}
