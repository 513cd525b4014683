/** Defines what each kind of writing job does with a znode. The rest of the write pipeline is the same for all jobs. */

import { aclKey, applyAclChange, resolveAuthEntries } from '../../model/acl-change.ts';
import type { SessionIdentities } from '../../model/acl-rights.ts';
import { isMasked, type Acl } from '../../model/acl.ts';
import type { NodeRecord } from '../record.ts';
import { isLeft, type LeftNode, type SourceEntry } from '../source.ts';
import { decide, leave, type Decision, type Rules } from './decide.ts';

export interface Choice {
  readonly decision: Decision;
  /** The desired state of the znode. Null if it should not exist or is not written. */
  readonly want: NodeRecord | null;
}

export interface Strategy {
  /** @returns Null if there is nothing to do or report for the znode. */
  choose(path: string, a: SourceEntry | null, b: SourceEntry | null, ours: boolean): Choice | null;
  /** Whether a znode is changed only after all its descendants are complete. */
  readonly childrenFirst: boolean;
  /** Whether the target's data is read. `acl` says the same for its ACLs. */
  readonly data: boolean;
  readonly acl: boolean;
}

/** Creates the strategy that makes the target match the source. */
export function writeStrategy(rules: Rules): Strategy {
  return {
    childrenFirst: false,
    data: true,
    acl: rules.acl,
    choose(path, a, b, ours) {
      const decision = decide(path, a, b, ours ? { ...rules, ours: () => true } : rules);
      if (decision === null) return null;
      return { decision, want: a === null || isLeft(a) ? null : a };
    },
  };
}

/**
 * Creates the strategy that deletes a subtree. Deleting needs a permission only on the parent, so an unreadable znode
 * is deleted too, unless it has children that cannot be listed. If even its stat is hidden, it might be ephemeral. It
 * is then deleted only if ephemerals are included or it is the job's root.
 *
 * @param isJournaled Whether deleted znodes are saved for undo, which requires reading their data and ACLs.
 */
export function deleteStrategy(ephemerals: boolean, kept: boolean): Strategy {
  return {
    childrenFirst: true,
    data: kept,
    acl: kept,
    choose(path, _a, b) {
      if (b === null || (isLeft(b) && b.left === 'vanished')) return null;
      if (b.kind === 'ephemeral' && !ephemerals) return { decision: leave('ephemeral', null, true), want: null };
      if (isLeft(b)) return { decision: removeUnread(b, ephemerals || path === ''), want: null };
      return { decision: plain('remove'), want: null };
    },
  };
}

/** @param allowUnknownKind Whether to delete the znode even if its stat is hidden. */
function removeUnread({ left, message, head }: LeftNode, unseen: boolean): Decision {
  if (left !== 'unreadable' || (head !== undefined && head.stat.numChildren > 0)) return leave(left, message, true);
  if (head === undefined && !unseen)
    return leave(left, 'it does not show whether it is ephemeral: it goes when ephemerals are deleted, too', true);
  const how = head === undefined ? 'it shows no version: it is removed as it is now' : 'it is removed unread';
  return { ...plain('remove'), reason: left, message: how };
}

/**
 * Creates the strategy that changes ACLs. A znode with a masked ACL is skipped, because writing that ACL back would
 * lock out the masked users.
 */
export function aclStrategy(
  acl: readonly Acl[],
  mode: 'replace' | 'add' | 'remove',
  session: SessionIdentities,
  onlyIfAcl?: readonly (readonly Acl[])[],
): Strategy {
  const approved = onlyIfAcl === undefined ? null : new Set(onlyIfAcl.map(aclKey));
  return {
    childrenFirst: true,
    data: false,
    acl: true,
    choose(_path, _a, b) {
      if (b === null || (isLeft(b) && b.left === 'vanished')) return null;
      if (isLeft(b)) return { decision: leave(b.left, b.message, false), want: null };
      if (b.acl === null || b.aclMasked) {
        return {
          decision: leave('aclMasked', 'its ACL cannot be read whole: this session has no ADMIN', false),
          want: null,
        };
      }
      const wanted = applyAclChange(b.acl, acl, mode);
      if (wanted === null) {
        return {
          decision: { ...plain('fail'), reason: 'InvalidAcl', message: 'nothing would be left of its ACL' },
          want: null,
        };
      }
      const same = aclKey(knowsAllLogins(session) ? resolveAuthEntries(wanted, session) : wanted) === aclKey(b.acl);
      if (!same && isMasked(wanted)) {
        const message = 'the new ACL contains a masked digest (user:x); enter the full hash instead';
        return { decision: { ...plain('fail'), reason: 'aclMasked', message }, want: null };
      }
      if (!same && approved?.has(aclKey(b.acl)) === false) {
        return { decision: leave('aclChanged', 'its current ACL was not in the preview', false), want: null };
      }
      return {
        decision: same ? plain('same') : { ...plain('change'), differences: ['acl'] },
        want: { ...b, acl: wanted },
      };
    },
  };
}

function plain(action: Decision['action']): Decision {
  return { action, differences: [], reason: null, message: null, blocks: false, stops: false };
}

/** Whether the `auth` entries of an ACL can be resolved exactly as the server will resolve them. */
function knowsAllLogins({ own, reported }: SessionIdentities): boolean {
  const hasHash = (user: string): boolean => own.some(({ id }) => id.startsWith(`${user}:`));
  return reported?.every(({ scheme, id }) => scheme !== 'digest' || hasHash(id)) ?? false;
}
