/** What a writing job wants of a node: the one place where jobs differ. */

import { aclKey, applyAclChange, resolveAuthEntries } from '../../model/acl-change.ts';
import type { SessionIdentities } from '../../model/acl-rights.ts';
import { isMasked, type Acl } from '../../model/acl.ts';
import type { NodeRecord } from '../record.ts';
import { isLeft, type LeftNode, type SourceEntry } from '../source.ts';
import { decide, leave, type Decision, type Rules } from './decide.ts';

export interface Choice {
  readonly decision: Decision;
  /** What is to be there afterwards; null: nothing. */
  readonly want: NodeRecord | null;
}

export interface Strategy {
  /** @returns null where there is nothing to say of a node */
  choose(path: string, a: SourceEntry | null, b: SourceEntry | null, ours: boolean): Choice | null;
  /** Changes are made when everything below is through. */
  readonly childrenFirst: boolean;
  /** Whether data and ACLs of the target are looked at. */
  readonly data: boolean;
  readonly acl: boolean;
}

/** Makes the target like the source. */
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
 * Removes what is there. A removal needs a right on the parent alone: what may not be read goes, too, unless it has
 * children, which cannot be listed then. One that does not even show whether it is ephemeral goes where ephemerals do,
 * or where it is the node that was named.
 *
 * @param kept whether what is removed is kept for an undo, and so read whole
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

/** @param unseen whether it goes without showing what it is */
function removeUnread({ left, message, head }: LeftNode, unseen: boolean): Decision {
  if (left !== 'unreadable' || (head !== undefined && head.stat.numChildren > 0)) return leave(left, message, true);
  if (head === undefined && !unseen)
    return leave(left, 'it does not show whether it is ephemeral: it goes when ephemerals are deleted, too', true);
  const how = head === undefined ? 'it shows no version: it is removed as it is now' : 'it is removed unread';
  return { ...plain('remove'), reason: left, message: how };
}

/** Changes ACLs. Where an ACL came masked it is left: writing it would lock out whoever is behind the masked ids. */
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
