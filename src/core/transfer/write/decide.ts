/**
 * Decides what to do with one znode, given its desired state, its current state and the job's rules. It has no side
 * effects.
 */

import { UsageError } from '../../model/errors.ts';
import type { ItemAction, ItemReason, Policy } from '../api.ts';
import type { Difference, NodeRecord } from '../record.ts';
import { areBareFolders, differencesOf, isEphemeralKind, maskAcl } from '../record.ts';
import { isLeft, type SourceEntry } from '../source.ts';
import { exposesData, WOULD_EXPOSE } from './acl-rules.ts';

export interface Decision {
  readonly action: ItemAction;
  readonly differences: readonly Difference[];
  readonly reason: ItemReason | null;
  readonly message: string | null;
  /** Whether the znode's descendants are skipped too. */
  readonly blocks: boolean;
  /** Whether the whole job ends at this znode. */
  readonly stops: boolean;
}

export interface Rules {
  readonly policy: Policy;
  readonly acl: boolean;
  readonly removeExtra: boolean;
  /** Whether both sides know their znode kinds. */
  readonly kinds: boolean;
  /** Whether the job itself had begun to change this znode before it was interrupted. */
  readonly ours: (path: string, now: NodeRecord, want: NodeRecord) => boolean;
}

/**
 * Decides what to do with one znode.
 *
 * @param desired The source's entry, or null if it has none.
 * @param current The target's entry, or null if it has none.
 * @returns Null if there is nothing to do or report, as for a znode that exists only in the target and is kept.
 */
export function decide(path: string, want: SourceEntry | null, now: SourceEntry | null, rules: Rules): Decision | null {
  if (want === null) return now === null || !rules.removeExtra ? null : decideExtra(now);
  if (isLeft(want)) return want.left === 'vanished' && now === null ? null : leave(want.left, want.message, true);
  if (isEphemeralKind(want)) return leave('ephemeral', 'an ephemeral node belongs to the session that made it', true);
  if (now === null)
    return { action: 'create', differences: [], reason: null, message: null, blocks: false, stops: false };
  if (isLeft(now)) {
    if (now.left === 'ephemeral') return leave('kindDiffers', 'the target has an ephemeral node there', true);
    // A session that cannot read a znode may still be allowed to create its children.
    return leave(now.left, now.message, now.left !== 'unreadable');
  }
  return decideBoth(path, want, now, rules);
}

function decideExtra(now: SourceEntry): Decision {
  if (isLeft(now)) return leave(now.left, now.message, true);
  if (isEphemeralKind(now)) return leave('ephemeral', 'an ephemeral node belongs to the session that made it', true);
  return { action: 'remove', differences: [], reason: null, message: null, blocks: false, stops: false };
}

function decideBoth(path: string, want: NodeRecord, now: NodeRecord, rules: Rules): Decision {
  // The source contains only descendants of this znode, so there is nothing to compare.
  if (want.implied === true)
    return { action: 'same', differences: [], reason: null, message: null, blocks: false, stops: false };
  if (isEphemeralKind(now)) return leave('kindDiffers', 'the target has an ephemeral node there', true);
  const carriesAcl = rules.acl && want.defaultAcl !== true;
  const masked = carriesAcl && (want.acl === null || want.aclMasked || now.aclMasked);
  // Ignore differences in a masked ACL, because it cannot be written.
  const differences = differencesOf(want, now, rules.kinds).filter((each) => each !== 'acl' || (carriesAcl && !masked));
  const kindDiffers = differences.includes('kind');
  const reason = kindDiffers ? 'kindDiffers' : masked ? 'aclMasked' : null;
  const message = kindDiffers ? `a node's kind cannot be changed: it is ${now.kind}, not ${want.kind}` : null;
  const decision = { differences, reason, message, blocks: false, stops: false };
  if (differences.length === 0) return { ...decision, action: 'same' };
  if (differences.every((each) => each === 'kind')) return { ...decision, action: 'leave' };
  const isUnchanged = rules.policy === 'unchanged' && isAsExported(want, now);
  if (rules.policy === 'overwrite' || isUnchanged || rules.ours(path, now, want)) {
    // A masked ACL is not written, so nothing would protect the new data.
    const exposes = masked && want.acl !== null && now.acl !== null && exposesData(maskAcl(now.acl), maskAcl(want.acl));
    return exposes ? { ...decision, action: 'fail', ...WOULD_EXPOSE } : { ...decision, action: 'change' };
  }
  return decideKept(
    decision,
    areBareFolders(want, now) ? differences.filter((each) => each !== 'data') : differences,
    rules.policy,
  );
}

/**
 * Decides for a znode that must not be overwritten.
 *
 * @param differences The significant differences.
 */
function decideKept(decision: Omit<Decision, 'action'>, differences: readonly Difference[], policy: Policy): Decision {
  if (differences.length === 0) return { ...decision, differences, action: 'same' };
  if (differences.every((each) => each === 'kind')) return { ...decision, differences, action: 'leave' };
  if (policy === 'unchanged')
    return { ...decision, differences, action: 'leave', reason: 'changed', message: 'it was changed since the export' };
  const there = {
    ...decision,
    differences,
    reason: 'exists',
    message: `it is there already, and ${differingText(differences)}`,
  };
  return policy === 'stop' ? { ...there, action: 'fail', stops: true } : { ...there, action: 'leave' };
}

/**
 * Creates the error with which the policy `stop` ends a job.
 *
 * @param path The absolute path of the conflicting znode.
 */
export function existsError(path: string, differences: readonly Difference[]): UsageError {
  const data = differences.includes('data');
  const acl = differences.includes('acl');
  const key = data && acl ? 'reason.existsBoth' : acl ? 'reason.existsAcl' : 'reason.existsData';
  return new UsageError('Exists', `${path} is there already, and ${differingText(differences)}`, {
    key,
    params: { path },
  });
}

function differingText(differences: readonly Difference[]): string {
  const names = { data: 'its data', acl: 'its ACL', kind: 'its kind' };
  return `${differences.map((each) => names[each]).join(' and ')} ${differences.length === 1 ? 'differs' : 'differ'}`;
}

/** Whether the target znode is the one that was exported, and has not been modified since. */
function isAsExported({ stat: then }: NodeRecord, { stat: now }: NodeRecord): boolean {
  if (then === null || now === null) return false;
  return then.czxid === now.czxid && then.mzxid === now.mzxid && then.aversion === now.aversion;
}

export function leave(reason: ItemReason, message: string | null, blocks: boolean): Decision {
  return { action: 'leave', differences: [], reason, message, blocks, stops: false };
}
