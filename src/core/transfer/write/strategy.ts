/** Defines what each kind of writing job does with a znode. The rest of the write pipeline is the same for all jobs. */

import { toCanonicalAclKey, applyAclChange, expandAuthSchemeAclEntries } from '../../model/acl-change.ts';
import type { SessionIdentities } from '../../model/acl-rights.ts';
import { hasMaskedDigest, type Acl } from '../../model/acl.ts';
import type { SkipReason } from '../../model/skip-reasons.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord, isSkippedEntry, type SkippedNodeEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { LargeValueReader } from '../walk/node-reader.ts';
import {
  decideZnodeWriteAction,
  createDecision,
  createSkipDecision,
  type NodeWriteDecision,
  type WriteDecisionRules,
} from './decide.ts';
import type { NodeWriteReport } from './plan.ts';

export interface WriteStrategyResult {
  readonly decision: NodeWriteDecision;
  /** The desired state of the znode. Null if it should not exist or is not written. */
  readonly want: NodeRecord | null;
}

export interface NodeWriteStrategy {
  /**
   * Decides what to do with a znode, given its source entry `a` and its target entry `b`. Returns null if there is
   * nothing to do or report.
   */
  choose(
    path: string,
    a: ZnodeRecordOrSkippedEntry | null,
    b: ZnodeRecordOrSkippedEntry | null,
    isOwnChange: boolean,
  ): WriteStrategyResult | null;
  /** Lets a review describe or veto a create, once the planner has chosen the znode's final ACL. */
  reviewCreate?(
    path: string,
    report: NodeWriteReport,
    want: NodeRecord,
    acl: readonly Acl[],
    source: NodeRecord,
  ): NodeWriteReport;
  /** Whether a znode is changed only after all its descendants are complete. */
  readonly childrenFirst: boolean;
  /** Whether the job reads the data of the target znodes. */
  readonly data: boolean;
  /** Set if large values need special care. */
  readonly largeValues?: LargeValueReader | undefined;
  readonly acl: boolean;
}

export const skipZnode = (reason: SkipReason, message: string | null, blocks: boolean): WriteStrategyResult => ({
  decision: createSkipDecision(reason, message, blocks),
  want: null,
});

/** Creates the strategy that makes the target match the source. */
export function createCopyStrategy(rules: WriteDecisionRules): NodeWriteStrategy {
  return {
    childrenFirst: false,
    data: true,
    acl: rules.acl,
    choose(path, a, b, isOwnChange) {
      const decision = decideZnodeWriteAction(path, a, b, isOwnChange ? { ...rules, isOwnChange: () => true } : rules);
      if (decision === null) return null;
      return { decision, want: asNodeRecord(a) };
    },
  };
}

/**
 * Creates the strategy that deletes a subtree.
 *
 * A znode that the session cannot read is normally deleted too, because deleting needs a permission only on the parent.
 * There are two exceptions. An unreadable znode with children is skipped. A znode whose stat is also hidden might be
 * ephemeral, so it is deleted only if `ephemerals` is set or the znode is the job's root.
 *
 * @param isJournaled Whether deleted znodes are saved for undo, which requires reading their data and ACLs.
 */
export function createDeleteStrategy(ephemerals: boolean, isJournaled: boolean): NodeWriteStrategy {
  return {
    childrenFirst: true,
    data: isJournaled,
    acl: isJournaled,
    choose(path, _a, b) {
      if (b === null || (isSkippedEntry(b) && b.left === 'vanished')) return null;
      if (b.kind === 'ephemeral' && !ephemerals) return skipZnode('ephemeral', null, true);
      if (isSkippedEntry(b)) return { decision: decideUnreadableRemoval(b, ephemerals || path === ''), want: null };
      return { decision: createDecision('remove'), want: null };
    },
  };
}

/**
 * Decides whether to delete a znode that the session cannot read.
 *
 * @param allowUnknownKind Whether to delete the znode even if its stat is hidden.
 */
function decideUnreadableRemoval(
  { left, message, head }: SkippedNodeEntry,
  allowUnknownKind: boolean,
): NodeWriteDecision {
  if (left !== 'unreadable' || (head !== undefined && head.stat.numChildren > 0))
    return createSkipDecision(left, message, true);
  if (head === undefined && !allowUnknownKind)
    return createSkipDecision(
      left,
      'the znode is unreadable and may be ephemeral. To delete it, include ephemeral znodes',
      true,
    );
  const removalMessage =
    head === undefined
      ? 'the znode is unreadable, so it is deleted without a version check'
      : 'the job deletes the znode even though it cannot read the data';
  return { ...createDecision('remove'), reason: left, message: removalMessage };
}

/**
 * Creates the strategy that changes ACLs. A znode is skipped if the server masked the digest hashes in its ACL. Writing
 * such an ACL back would lock out the users whose hashes were masked.
 */
export function createAclChangeStrategy(
  acl: readonly Acl[],
  mode: 'replace' | 'add' | 'remove',
  session: SessionIdentities,
  onlyIfAcl?: readonly (readonly Acl[])[],
): NodeWriteStrategy {
  const approved = onlyIfAcl === undefined ? null : new Set(onlyIfAcl.map(toCanonicalAclKey));
  return {
    childrenFirst: true,
    data: false,
    acl: true,
    choose(_path, _a, b) {
      if (b === null || (isSkippedEntry(b) && b.left === 'vanished')) return null;
      if (isSkippedEntry(b)) return skipZnode(b.left, b.message, false);
      if (b.acl === null || b.aclMasked) {
        const message = 'the ACL cannot be read in full, because this session does not have ADMIN permission';
        return skipZnode('aclMasked', message, false);
      }
      const wanted = applyAclChange(b.acl, acl, mode);
      if (wanted === null) {
        return {
          decision: { ...createDecision('fail'), reason: 'InvalidAcl', message: 'the resulting ACL would be empty' },
          want: null,
        };
      }
      const same =
        toCanonicalAclKey(knowsAllLogins(session) ? expandAuthSchemeAclEntries(wanted, session) : wanted) ===
        toCanonicalAclKey(b.acl);
      if (!same && hasMaskedDigest(wanted)) {
        const message = 'the new ACL contains a masked digest (user:x). Enter the full hash instead';
        return { decision: { ...createDecision('fail'), reason: 'aclMasked', message }, want: null };
      }
      if (!same && approved?.has(toCanonicalAclKey(b.acl)) === false)
        return skipZnode('aclChanged', 'the current ACL of the znode was not included in the preview', false);
      return {
        decision: same ? createDecision('same') : { ...createDecision('change'), differences: ['acl'] },
        want: { ...b, acl: wanted },
      };
    },
  };
}

/**
 * Returns whether the app knows every identity of the session, including each digest hash. Only then can it expand an
 * ACL's `auth` entries exactly as the server will.
 */
function knowsAllLogins({ own, reported }: SessionIdentities): boolean {
  const hasHash = (user: string): boolean => own.some(({ id }) => id.startsWith(`${user}:`));
  return reported?.every(({ scheme, id }) => scheme !== 'digest' || hasHash(id)) ?? false;
}
