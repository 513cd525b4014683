/** Defines what each kind of writing job proposes for a znode. The rest of the write path is the same for all jobs. */

import { toCanonicalAclKey, applyAclChange, expandAuthSchemeAclEntries } from '../../model/acl-change.ts';
import type { SessionIdentities } from '../../model/acl-rights.ts';
import { equalAcls, hasMaskedDigest, type Acl } from '../../model/acl.ts';
import { asNodeRecord, isSkippedEntry, type SkippedNodeEntry } from '../source.ts';
import type { LargeValueReader } from '../walk/node-reader.ts';
import {
  decideZnodeWriteAction,
  createDecision,
  createSkipDecision,
  type NodeWriteDecision,
  type WriteDecisionOptions,
} from './decide.ts';
import { ignoreZnode, skipZnode, toStep, type PairedZnode, type ZnodeStep } from './step.ts';

export interface NodeWriteStrategy {
  /** Proposes the step of a znode, which the job's rules then judge. */
  decide(znode: PairedZnode): ZnodeStep;
  /** Whether a znode is changed only after all its descendants are complete. */
  readonly childrenFirst: boolean;
  /** Whether the job reads the data of the target znodes. */
  readonly data: boolean;
  /** Set if large values need special care. */
  readonly largeValues?: LargeValueReader | undefined;
  readonly acl: boolean;
}

/** Returns the step that gives the target the state `desired`, by the job's policy. */
export function decideCopy(
  znode: PairedZnode,
  desired: PairedZnode['source'],
  options: WriteDecisionOptions,
): ZnodeStep {
  const applied = znode.isOwnChange ? { ...options, isOwnChange: () => true } : options;
  return toStep(znode, decideZnodeWriteAction(znode.path, desired, znode.target, applied), asNodeRecord(desired));
}

/**
 * Creates the strategy that makes the target match the source.
 *
 * @param lacksNullData Whether the source stores null as an empty value, which then matches null in the target.
 */
export function createCopyStrategy(options: WriteDecisionOptions, lacksNullData: boolean): NodeWriteStrategy {
  return {
    childrenFirst: false,
    data: true,
    acl: options.acl,
    decide(znode) {
      const source = asNodeRecord(znode.source);
      const mayBeNull = lacksNullData && source?.data?.length === 0 && asNodeRecord(znode.target)?.data === null;
      return decideCopy(znode, mayBeNull ? { ...source, data: null } : znode.source, options);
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
    decide(znode) {
      const { path, target } = znode;
      if (target === null || (isSkippedEntry(target) && target.left === 'vanished')) return ignoreZnode(znode);
      if (target.kind === 'ephemeral' && !ephemerals) return skipZnode(znode, 'ephemeral', null, true);
      if (isSkippedEntry(target))
        return toStep(znode, decideUnreadableRemoval(target, ephemerals || path === ''), null);
      return toStep(znode, createDecision('remove'), null);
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

interface AclDecision {
  readonly decision: NodeWriteDecision;
  /** Null if the znode is skipped or fails. */
  readonly wanted: readonly Acl[] | null;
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

  function decideChange(current: readonly Acl[]): AclDecision {
    const fail = (reason: string, message: string) => ({
      decision: { ...createDecision('fail'), reason, message },
      wanted: null,
    });

    const wanted = applyAclChange(current, acl, mode);
    if (wanted === null) return fail('InvalidAcl', 'the resulting ACL would be empty');

    const currentKey = toCanonicalAclKey(current);
    const stored = knowsAllLogins(session) ? expandAuthSchemeAclEntries(wanted, session) : wanted;
    if (toCanonicalAclKey(stored) === currentKey) return { decision: createDecision('same'), wanted };

    if (hasMaskedDigest(wanted))
      return fail('aclMasked', 'the new ACL contains a masked digest (user:x). Enter the full hash instead');
    if (approved?.has(currentKey) === false) {
      const message = 'the current ACL of the znode was not included in the preview';
      return { decision: createSkipDecision('aclChanged', message, false), wanted: null };
    }
    return { decision: { ...createDecision('change'), differences: ['acl'] }, wanted };
  }

  // Most znodes have the same ACL as the one before them.
  let last: (AclDecision & { readonly current: readonly Acl[] }) | null = null;
  return {
    childrenFirst: true,
    data: false,
    acl: true,
    decide(znode) {
      const { target } = znode;
      if (target === null || (isSkippedEntry(target) && target.left === 'vanished')) return ignoreZnode(znode);
      if (isSkippedEntry(target)) return skipZnode(znode, target.left, target.message, false);
      if (target.acl === null || target.aclMasked) {
        const message = 'the ACL cannot be read in full, because this session does not have ADMIN permission';
        return skipZnode(znode, 'aclMasked', message, false);
      }

      if (last === null || !equalAcls(last.current, target.acl))
        last = { ...decideChange(target.acl), current: target.acl };
      return toStep(znode, last.decision, last.wanted && { ...target, acl: last.wanted });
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
