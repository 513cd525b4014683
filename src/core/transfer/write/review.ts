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
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord } from '../source.ts';
import { getZnodeVersionKey } from './before-images.ts';
import { computeWriteRequestBytes } from './perform-write.ts';
import type { RuleContext } from './rule-context.ts';
import {
  ignoreZnode,
  isCreate,
  isReported,
  isWrite,
  refuseCreate,
  skipZnode,
  type CreateStep,
  type WriteRule,
  type ZnodeStep,
} from './step.ts';

const HASH_LENGTH = 16;
/** Covers the header of an operation in a multi, and its stat in the reply. */
const MULTI_OVERHEAD_BYTES = 96;
const CHANGED = 'the znode changed after the preview';
const NOT_LISTED = 'the review did not list the znode, and it needs confirmation';

/** The hash treats null like empty data, so the length distinguishes them. */
const describeData = (tools: TransferPlatformUtils, { data }: NodeRecord): string =>
  `${data?.length} ${hashNodeData(tools, data).slice(0, HASH_LENGTH)}`;

function describeAcl(tools: TransferPlatformUtils, acl: readonly Acl[]): string {
  const hash = hashAcl(tools, acl);
  return hash.startsWith('auth:') ? hash : hash.slice(0, HASH_LENGTH);
}

/** Identifies the action, the target's state and, for an overwrite, the new data and ACL. */
function computeToken(tools: TransferPlatformUtils, { action, differences, want, target }: ZnodeStep): string {
  const current = asNodeRecord(target);
  const parts = current === null ? [action] : [action, getZnodeVersionKey(current)];
  if (want !== null && differences.includes('data')) parts.push(describeData(tools, want));
  if (want !== null && differences.includes('acl')) parts.push(describeAcl(tools, want.acl ?? []));
  return parts.join(' ');
}

/** Identifies the data, mode and ACL of a new znode. The last part is present only if the user must be warned. */
function computeCreateToken(tools: TransferPlatformUtils, { want, newAcl, warnings }: CreateStep): string {
  const token = `create ${describeData(tools, want)} ${want.kind}:${want.ttlMs} ${describeAcl(tools, newAcl.acl)}`;
  return needsExplicitSelection(warnings) ? `${token} risk` : token;
}

/** Matches a stored token of a create that identifies at most its data. */
const OLD_CREATE_TOKEN = /^create( \w+ \w+)?$/;

/** A multi has no setACL operation, and only newer servers accept container and TTL znodes in one. */
function estimateMultiBytes(serverRoot: string, { path, action, differences, want }: ZnodeStep): number | null {
  if (differences.includes('acl') || (action === 'create' && want?.kind !== 'persistent')) return null;
  const act =
    want === null ? { kind: 'remove' as const, version: 0 } : { kind: 'create' as const, want, acl: want.acl ?? [] };
  return MULTI_OVERHEAD_BYTES + computeWriteRequestBytes(`${serverRoot}/${path}`, act);
}

/** Gives each write only its size in a multi, for a plan that decides whether the job is one transaction. */
export function measureWrites({ serverRoot }: RuleContext): WriteRule {
  return (step) =>
    isWrite(step)
      ? { ...step, review: { token: null, modifiedMs: null, multiBytes: estimateMultiBytes(serverRoot, step) } }
      : step;
}

/** Describes each znode for the review. */
export function describeForReview({ run, mode, serverRoot }: RuleContext): WriteRule | undefined {
  if (mode.kind !== 'review') return undefined;

  return (step) => {
    if (!isReported(step)) return step;

    const stat = asNodeRecord(step.target)?.stat;
    const acl = isWrite(step) && step.differences.includes('acl') ? step.want?.acl : null;
    const review: PreviewedWrite = {
      token: isWrite(step) ? computeToken(run.deps.tools, step) : null,
      modifiedMs: stat == null ? null : Number(stat.mtime),
      multiBytes: isWrite(step) ? estimateMultiBytes(serverRoot, step) : null,
      ...(acl && { acl: [...acl] }),
    };
    return { ...step, review };
  };
}

/** Completes the description of a new znode, whose token covers its ACL and the warnings of the guards. */
export function describeCreatesForReview({ run, mode, opened }: RuleContext): WriteRule | undefined {
  if (mode.kind !== 'review') return undefined;

  return (step) => {
    if (!isCreate(step) || step.review === undefined) return step;

    const review = {
      ...step.review,
      token: computeCreateToken(run.deps.tools, step),
      acl: [...step.newAcl.acl],
      isModeUnknown: !opened.source.kinds,
      ...(step.newAcl.isDefault && { hasDefaultAcl: true }),
    };
    return { ...step, review };
  };
}

/** Two rules need the tokens, and a selection can have 100,000 rows. */
const tokensBySelection = new WeakMap<ReviewSelection, ReadonlyMap<string, string>>();

const indexTokens = (selection: ReviewSelection): ReadonlyMap<string, string> =>
  tokensBySelection.getOrInsertComputed(selection, ({ rows }) => new Map(rows.map(({ path, token }) => [path, token])));

/** Drops the writes that the user has not selected, and skips those that have changed since the review. */
export function limitToReviewedWrites({ run, mode }: RuleContext): WriteRule | undefined {
  if (mode.kind !== 'reviewed') return undefined;

  const tokens = indexTokens(mode.selection);
  const limitUnselected = createUnselectedLimit(mode.selection);
  return (step) => {
    if (step.action === 'same') return { ...step, want: null };

    const token = tokens.get(step.path);
    if (token === undefined) return limitUnselected(step);
    return isAsReviewed(run, step, token) ? step : skipZnode(step, 'changed', CHANGED, step.target === null);
  };
}

/** After the end of a list that was too long to show, the job still creates the missing znodes. */
function createUnselectedLimit({ createsAfter }: ReviewSelection): WriteRule {
  let omittedSubtree: string | null = null;

  return (step) => {
    const { path, action } = step;
    if (omittedSubtree !== null && isInRelativeSubtree(path, omittedSubtree)) return ignoreZnode(step);
    if (createsAfter === null || compareInTraversalOrder(path, createsAfter) <= 0) {
      if (action === 'create') omittedSubtree = path;
      return ignoreZnode(step);
    }

    if (action === 'change')
      return skipZnode(step, 'exists', 'the znode exists, and the review did not list it', false);
    if (action === 'remove') return ignoreZnode(step);
    return action === 'create' ? step : { ...step, want: null };
  };
}

function isAsReviewed({ log, deps }: TransferJobRun, step: ZnodeStep, token: string): boolean {
  const { path, action, want, target } = step;
  if (action === 'none') return target === null;
  if (!isWrite(step)) return true;
  // `checkReviewedCreates` compares the rest of this token.
  if (action === 'create' && token.startsWith('create')) return true;

  const current = asNodeRecord(target);
  const isPartlyWritten =
    action === 'change' &&
    (step.isOwnChange || (current !== null && want !== null && log.isOwnChange(path, current, want)));
  return isPartlyWritten || computeToken(deps.tools, step) === token;
}

/** Skips a new znode whose data, ACL or warnings the review has not shown. */
export function checkReviewedCreates({ run, mode }: RuleContext): WriteRule | undefined {
  if (mode.kind !== 'reviewed') return undefined;

  const tokens = indexTokens(mode.selection);
  return (step) => {
    if (!isCreate(step)) return step;

    const token = tokens.get(step.path);
    if (token === undefined)
      return needsExplicitSelection(step.warnings)
        ? refuseCreate(step, 'leave', { reason: 'notListed', message: NOT_LISTED })
        : step;

    const now = computeCreateToken(run.deps.tools, step);
    const isAsPreviewed = OLD_CREATE_TOKEN.test(token) ? now.startsWith(token) : token.startsWith(now);
    return isAsPreviewed ? step : refuseCreate(step, 'leave', { reason: 'changed', message: CHANGED });
  };
}
