/**
 * Ties a job to what was shown, in a review, at the console's prompt or in a saved plan. The job makes only the selected
 * writes whose token is still the same, so it never overwrites or deletes a state that the user has not seen. The
 * exception is a row with an overwrite token, whose data the user has chosen to replace at any version.
 */

import { needsExplicitSelection } from '../../model/hazards.ts';
import { compareInTraversalOrder, isInRelativeSubtree } from '../../model/relative-path.ts';
import { coversOverwrite } from '../../model/token-comparison.ts';
import type { ReviewSelection } from '../api.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord } from '../source.ts';
import type { RuleContext } from './rule-context.ts';
import {
  failAsChanged,
  ignoreZnode,
  isCreate,
  isWrite,
  refuseWrite,
  skipZnode,
  type WriteRule,
  type ZnodeStep,
} from './step.ts';
import { computeOverwriteToken, computeToken, hasOtherSource, hasTargetState, isOverwriteToken } from './tokens.ts';

const CHANGED_AFTER_REVIEW = 'the znode changed after the preview';
export const SOURCE_CHANGED = 'the source changed after the preview';
const CHANGED_AFTER_PLAN = 'the znode or its source changed after the plan was checked';
const NOT_LISTED = 'the review did not list the znode, and it needs confirmation';

/** Matches a stored token of a create that identifies at most its data. */
const OLD_CREATE_TOKEN = /^create( \w+ \w+)?$/;

/** Several rules need the tokens, and a selection can have 100,000 rows. */
const tokensBySelection = new WeakMap<ReviewSelection, ReadonlyMap<string, string>>();

const indexTokens = (selection: ReviewSelection): ReadonlyMap<string, string> =>
  tokensBySelection.getOrInsertComputed(selection, ({ rows }) => new Map(rows.map(({ path, token }) => [path, token])));

/** Whether the user has chosen "Write anyway" for the znode at this relative path. */
export const isWrittenAnyway = (selection: ReviewSelection, path: string): boolean =>
  isOverwriteToken(indexTokens(selection).get(path));

const describeChange = (run: TransferJobRun, step: ZnodeStep, token: string): string =>
  hasOtherSource(run.deps.tools, step, token) ? SOURCE_CHANGED : CHANGED_AFTER_REVIEW;

/** Drops the writes that are not selected, and refuses those that have changed since they were shown. */
export function limitToSelection({ run, selection }: RuleContext): WriteRule | undefined {
  if (selection === undefined) return undefined;

  const { isStrict = false } = selection;
  const tokens = indexTokens(selection);
  const fail: WriteRule = (step) => failAsChanged(step, CHANGED_AFTER_PLAN, step.target === null);
  const limitUnselected: WriteRule = isStrict
    ? (step) => (isWrite(step) ? fail(step) : step)
    : createUnselectedLimit(selection);

  return (step) => {
    const token = tokens.get(step.path);
    if (token !== undefined && !isAsShown(run, step, token, isStrict))
      return isStrict ? fail(step) : skipZnode(step, 'changed', describeChange(run, step, token), step.target === null);

    // Without `want`, not even a temporary ACL is replaced.
    if (step.action === 'same') return { ...step, want: null };
    return token === undefined ? limitUnselected(step) : step;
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

function isAsShown(run: TransferJobRun, step: ZnodeStep, token: string, isStrict: boolean): boolean {
  const { action, target } = step;
  if (action === 'none') return target === null;
  // `checkSelectedCreates` compares the rest of this token.
  if (action === 'create') return token.startsWith('create');
  if (isOwnWrite(run, step) || (!isStrict && !isWrite(step))) return true;
  if (isOverwriteToken(token)) return coversOverwrite(token, computeOverwriteToken(run.deps.tools, step));

  // Another job may have applied the same plan meanwhile. At the old version, the source has lost its change.
  const current = asNodeRecord(target);
  if (action === 'same' && current !== null && !hasTargetState(token, current)) return true;
  return computeToken(run.deps.tools, step) === token;
}

/** Whether the job has itself written a part of the znode, which has changed its token. */
function isOwnWrite({ log }: TransferJobRun, { path, action, want, target, isOwnChange }: ZnodeStep): boolean {
  if (action === 'remove') return false;

  const current = asNodeRecord(target);
  return isOwnChange || (current !== null && want !== null && log.isOwnChange(path, current, want));
}

/** Refuses a new znode whose data, ACL or warnings were not shown. */
export function checkSelectedCreates({ run, selection }: RuleContext): WriteRule | undefined {
  if (selection === undefined) return undefined;

  const tokens = indexTokens(selection);
  return (step) => {
    if (!isCreate(step)) return step;

    const token = tokens.get(step.path);
    if (token === undefined)
      return needsExplicitSelection(step.warnings)
        ? refuseWrite(step, 'leave', { reason: 'notListed', message: NOT_LISTED })
        : step;

    const now = computeToken(run.deps.tools, step);
    if (OLD_CREATE_TOKEN.test(token) ? now.startsWith(token) : token.startsWith(now)) return step;
    return selection.isStrict
      ? refuseWrite(step, 'fail', { reason: 'changed', message: CHANGED_AFTER_PLAN })
      : refuseWrite(step, 'leave', { reason: 'changed', message: describeChange(run, step, token) });
  };
}

/** Refuses to write a row anyway if it has a warning that its review did not show. It must follow all guards. */
export function checkOverwriteWarnings({ run, selection }: RuleContext): WriteRule | undefined {
  if (selection === undefined) return undefined;

  const tokens = indexTokens(selection);
  return (step) => {
    const token = tokens.get(step.path);
    if (!isOverwriteToken(token) || !isWrite(step) || isAsShown(run, step, token, false)) return step;
    return skipZnode(step, 'changed', CHANGED_AFTER_REVIEW, false);
  };
}
