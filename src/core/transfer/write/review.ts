/**
 * Ties a job to its review. The dry run gives each planned write a token, and the real job makes only the selected
 * writes whose token is still the same. So it never overwrites or deletes a state that the user has not seen. A token
 * covers the target's state, and the data, ACL and mode to write.
 */

import type { Acl } from '../../model/acl.ts';
import { needsExplicitSelection } from '../../model/hazards.ts';
import type { PreviewedWrite, ReviewSelection } from '../api.ts';
import { hashAcl, hashNodeData } from '../hashes.ts';
import type { TransferPlatformUtils } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { compareInTraversalOrder, isInRelativeSubtree } from '../../model/relative-path.ts';
import { asNodeRecord } from '../source.ts';
import { getZnodeVersionKey } from './before-images.ts';
import type { WriteDecisionRules } from './decide.ts';
import { computeWriteRequestBytes } from './perform-write.ts';
import type { NodeWriteReport } from './plan.ts';
import { skipZnode, type NodeWriteStrategy, type WriteStrategyResult } from './strategy.ts';

const HASH_LENGTH = 16;
/** Covers the header of an operation in a multi, and its stat in the reply. */
const MULTI_OVERHEAD_BYTES = 96;

const isWrite = ({ decision: { action } }: WriteStrategyResult): boolean =>
  action === 'create' || action === 'change' || action === 'remove';

export interface ReviewTokenRules {
  readonly tools: TransferPlatformUtils;
  /** Whether the source distinguishes container and TTL znodes from persistent ones. */
  readonly knowsKinds: boolean;
}

/** The hash treats null like empty data, so the length distinguishes them. */
const describeData = ({ tools }: ReviewTokenRules, { data }: NodeRecord): string =>
  `${data?.length} ${hashNodeData(tools, data).slice(0, HASH_LENGTH)}`;

function describeAcl({ tools }: ReviewTokenRules, acl: readonly Acl[]): string {
  const hash = hashAcl(tools, acl);
  return hash.startsWith('auth:') ? hash : hash.slice(0, HASH_LENGTH);
}

/** Identifies the action, the target's state and, for an overwrite, the new data and ACL. */
function computeToken(
  rules: ReviewTokenRules,
  { decision: { action, differences }, want }: WriteStrategyResult,
  current: NodeRecord | null,
): string {
  const parts = current === null ? [action] : [action, getZnodeVersionKey(current)];
  if (want !== null && differences.includes('data')) parts.push(describeData(rules, want));
  if (want !== null && differences.includes('acl')) parts.push(describeAcl(rules, want.acl ?? []));
  return parts.join(' ');
}

/** Identifies the data, mode and ACL of a new znode. The last part is present only if the user must be warned. */
function computeCreateToken(rules: ReviewTokenRules, report: NodeWriteReport, want: NodeRecord, acl: readonly Acl[]) {
  const token = `create ${describeData(rules, want)} ${want.kind}:${want.ttlMs} ${describeAcl(rules, acl)}`;
  return needsExplicitSelection(report.warnings) ? `${token} risk` : token;
}

/** Matches a stored token of a create that identifies at most its data. */
const OLD_CREATE_TOKEN = /^create( \w+ \w+)?$/;

/** A multi has no setACL operation, and only newer servers accept container and TTL znodes in one. */
function estimateMultiBytes(path: string, { decision, want }: WriteStrategyResult): number | null {
  if (decision.differences.includes('acl') || (decision.action === 'create' && want?.kind !== 'persistent'))
    return null;
  const act =
    want === null ? { kind: 'remove' as const, version: 0 } : { kind: 'create' as const, want, acl: want.acl ?? [] };
  return MULTI_OVERHEAD_BYTES + computeWriteRequestBytes(path, act);
}

/** Makes the strategy of a plan give only the size of each write in a multi. `root` is as for a review. */
export function measureWrites(strategy: NodeWriteStrategy, root: string): NodeWriteStrategy {
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      if (choice === null || !isWrite(choice)) return choice;
      const review = { token: null, modifiedMs: null, multiBytes: estimateMultiBytes(`${root}/${path}`, choice) };
      return { ...choice, decision: { ...choice.decision, review } };
    },
  };
}

/**
 * Makes the strategy of a dry run describe each write for the review.
 *
 * @param root The absolute path of the target, including the chroot.
 */
export function describeWritesForReview(
  strategy: NodeWriteStrategy,
  rules: ReviewTokenRules,
  root: string,
): NodeWriteStrategy {
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      if (choice === null) return null;
      const current = asNodeRecord(b);
      const acl = isWrite(choice) && choice.decision.differences.includes('acl') ? choice.want?.acl : null;
      const review: PreviewedWrite = {
        token: isWrite(choice) ? computeToken(rules, choice, current) : null,
        modifiedMs: current?.stat == null ? null : Number(current.stat.mtime),
        multiBytes: isWrite(choice) ? estimateMultiBytes(`${root}/${path}`, choice) : null,
        ...(acl && { acl: [...acl] }),
      };
      return { ...choice, decision: { ...choice.decision, review } };
    },
    reviewCreate(_path, report, want, acl) {
      const token = computeCreateToken(rules, report, want, acl);
      const review = report.review && {
        ...report.review,
        token,
        acl: [...acl],
        isModeUnknown: !rules.knowsKinds,
        ...(want.defaultAcl && { hasDefaultAcl: true }),
      };
      return { ...report, review };
    },
  };
}

const CHANGED = 'the znode changed after the preview';

/** Limits a strategy to the selected writes. */
export function limitToReviewedWrites(
  strategy: NodeWriteStrategy,
  rules: ReviewTokenRules,
  { rows, createsAfter }: ReviewSelection,
  wasBegun: WriteDecisionRules['isOwnChange'],
): NodeWriteStrategy {
  const tokens = new Map(rows.map(({ path, token }) => [path, token]));
  let omittedSubtree: string | null = null;

  function chooseUnselected(path: string, choice: WriteStrategyResult | null): WriteStrategyResult | null {
    if (choice === null || (omittedSubtree !== null && isInRelativeSubtree(path, omittedSubtree))) return null;
    const { action } = choice.decision;
    if (createsAfter !== null && compareInTraversalOrder(path, createsAfter) > 0) {
      if (action === 'change') return skipZnode('exists', 'the znode exists, and the review did not list it', false);
      return action === 'remove' ? null : { ...choice, want: action === 'create' ? choice.want : null };
    }
    if (action === 'create') omittedSubtree = path;
    return null;
  }

  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      if (choice?.decision.action === 'same') return { ...choice, want: null };
      const token = tokens.get(path);
      if (token === undefined) return chooseUnselected(path, choice);
      if (choice === null ? b === null : !isWrite(choice)) return choice;
      if (choice?.decision.action === 'create' && token.startsWith('create')) return choice;
      const current = asNodeRecord(b);
      if (choice !== null) {
        const isPartlyWritten =
          choice.decision.action === 'change' &&
          (isOwnChange || (current !== null && choice.want !== null && wasBegun(path, current, choice.want)));
        if (isPartlyWritten || computeToken(rules, choice, current) === token) return choice;
      }
      return skipZnode('changed', CHANGED, b === null);
    },
    reviewCreate(path, report, want, acl) {
      const token = tokens.get(path);
      if (token === undefined) {
        const message = 'the review did not list the znode, and it needs confirmation';
        return needsExplicitSelection(report.warnings)
          ? { ...report, action: 'leave', reason: 'notListed', message }
          : report;
      }
      const now = computeCreateToken(rules, report, want, acl);
      const isAsPreviewed = OLD_CREATE_TOKEN.test(token) ? now.startsWith(token) : token.startsWith(now);
      return isAsPreviewed ? report : { ...report, action: 'leave', reason: 'changed', message: CHANGED };
    },
  };
}
