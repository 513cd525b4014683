/** What is to be done to one node: pure. In: what should be there, what is there, and the rules. Out: a decision. */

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
  /** Nothing below the node is looked at either. */
  readonly blocks: boolean;
  /** The whole job ends here. */
  readonly stops: boolean;
}

export interface Rules {
  readonly policy: Policy;
  readonly acl: boolean;
  readonly removeExtra: boolean;
  /** Whether both sides know their kinds. */
  readonly kinds: boolean;
  /** What the job itself has begun to change before it was interrupted. */
  readonly ours: (path: string, now: NodeRecord, want: NodeRecord) => boolean;
}

/**
 * Decides for a node.
 *
 * @param want what the source has; null: nothing
 * @param now what the target has; null: nothing
 * @returns null where there is nothing to say: only the target has it, and it stays
 */
export function decide(path: string, want: SourceEntry | null, now: SourceEntry | null, rules: Rules): Decision | null {
  if (want === null) return now === null || !rules.removeExtra ? null : decideExtra(now);
  if (isLeft(want)) return want.left === 'vanished' && now === null ? null : leave(want.left, want.message, true);
  if (isEphemeralKind(want)) return leave('ephemeral', 'an ephemeral node belongs to the session that made it', true);
  if (now === null)
    return { action: 'create', differences: [], reason: null, message: null, blocks: false, stops: false };
  if (isLeft(now)) {
    if (now.left === 'ephemeral') return leave('kindDiffers', 'the target has an ephemeral node there', true);
    // Who may not read a node may still create below it.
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
  // The file speaks only of what is below it.
  if (want.implied === true)
    return { action: 'same', differences: [], reason: null, message: null, blocks: false, stops: false };
  if (isEphemeralKind(now)) return leave('kindDiffers', 'the target has an ephemeral node there', true);
  const carriesAcl = rules.acl && want.defaultAcl !== true;
  const masked = carriesAcl && (want.acl === null || want.aclMasked || now.aclMasked);
  // One that is masked cannot be written, however it differs.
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

/** For a node that is not to be overwritten. @param differences those that matter to somebody */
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

/** Why the policy `stop` ends a job. @param path absolute */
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

/** Whether the target's node is the very one that was exported, untouched since. */
function isAsExported({ stat: then }: NodeRecord, { stat: now }: NodeRecord): boolean {
  if (then === null || now === null) return false;
  return then.czxid === now.czxid && then.mzxid === now.mzxid && then.aversion === now.aversion;
}

/** A node that stays as it is. */
export function leave(reason: ItemReason, message: string | null, blocks: boolean): Decision {
  return { action: 'leave', differences: [], reason, message, blocks, stops: false };
}
