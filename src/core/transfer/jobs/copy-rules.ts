/** Lists the rules that judge each step of an import, a copy, a restore or the copy of a move. */

import {
  keepUnsupportedZnodes,
  markLeftoverItems,
  stopAtLeftoverItems,
  warnAboutParentData,
} from '../config-files/job-rules.ts';
import { guardUnstatedData, keepZnodesUnfitForZkui, warnAboutLineEndings } from '../import-guards.ts';
import { keepRedactedZnodes } from '../redaction/guard.ts';
import { limitToListed } from '../saved-plan/limit-writes.ts';
import { guardExcludedReaders } from '../write/added-readers.ts';
import { guardInheritedAcls, guardOpenAcls, warnAboutPublishedCreates } from '../write/ignored-acls.ts';
import { chooseNewAcl, keepChosenAcls } from '../write/new-acls.ts';
import { guardIgnoredFields, guardKeptAcls, keepIgnoredZnodes, skipUncopiableParts } from '../write/partial-copies.ts';
import { warnAboutMarkedSettings } from '../write/review.ts';
import { checkOverwriteWarnings, checkSelectedCreates, limitToSelection } from '../write/selection.ts';
import type { WriteRule } from '../write/step.ts';
import { guardTableVersions } from '../write/table-versions.ts';
import { guardExposingUpdates, guardRenamedValues, guardSubstituteAcls } from '../write/unstated-acls.ts';
import { guardUnwritableTargets } from '../write/unwritable-targets.ts';
import { isReviewed, type CopyPass } from './copy-pass.ts';

/** Creates a rule for one pass, which may keep a state. It returns undefined if the pass does not need the rule. */
type RuleFactory = (pass: CopyPass) => WriteRule | undefined;

/** This guard must also see the writes that a review leaves out, so it only warns in a job that the review has decided. */
function guardTables(pass: CopyPass): WriteRule {
  const raise = isReviewed(pass) ? () => true : pass.raise;
  return guardTableVersions(raise, (current) => pass.counters.raisesVersion(current));
}

function limitToSavedPlan(pass: CopyPass): WriteRule | undefined {
  const { isListed, savedPlan } = pass;
  return isListed && limitToListed((step) => isListed(step.path) || savedPlan?.isOutdatedBy(pass, step) === true);
}

/**
 * Each rule sees the step as the ones above it have left it. `writeSubtree` appends the rule for the writes that the
 * job will not get to make, and `executeWritePlan` the one for the znodes that an undo could not restore.
 */
export const COPY_RULES: readonly RuleFactory[] = [
  // What the source cannot say, or must not decide
  warnAboutLineEndings,
  keepZnodesUnfitForZkui,
  warnAboutParentData,
  keepUnsupportedZnodes,
  (pass) => pass.keepIgnored && keepIgnoredZnodes(pass),
  stopAtLeftoverItems,
  markLeftoverItems,
  guardUnstatedData,
  keepRedactedZnodes,

  // Which writes belong to the job. The later groups raise no hazard for a write that is dropped here.
  () => skipUncopiableParts,
  keepChosenAcls,
  limitToSavedPlan,
  ({ createJobRule }) => createJobRule?.(),
  guardTables,
  limitToSelection,

  // What the stages have found in a value
  guardKeptAcls,
  () => warnAboutMarkedSettings,

  // The ACL of a new znode. After `chooseNewAcl`, `isCreate` is true for a create.
  (pass) => chooseNewAcl(pass, pass.counters.aclOptions),
  warnAboutPublishedCreates,
  guardSubstituteAcls,
  guardRenamedValues,

  // Guards whose warnings a review must have shown. Add a new guard here.
  ({ valueChecks, raise }) => valueChecks?.createRule(raise),
  guardIgnoredFields,
  guardExposingUpdates,

  // The token of a create covers its ACL and the warnings so far.
  checkSelectedCreates,

  // Guards of the writes that remain
  guardUnwritableTargets,
  guardOpenAcls,
  guardInheritedAcls,
  guardExcludedReaders,
  ({ widening }) => widening?.rule,

  // The token of a row that is written anyway covers all its warnings.
  checkOverwriteWarnings,
];

export const createCopyRules = (pass: CopyPass): WriteRule[] => COPY_RULES.flatMap((create) => create(pass) ?? []);
