/** Lists the rules that judge each step of an import, a copy, a restore or the copy of a move. */

import {
  keepUnsupportedZnodes,
  markLeftoverItems,
  stopAtLeftoverItems,
  warnAboutParentData,
} from '../config-files/job-rules.ts';
import { guardUnstatedData, keepZnodesUnfitForZkui, warnAboutLineEndings } from '../import-guards.ts';
import { guardInheritedAcls, guardOpenAcls, warnAboutPublishedCreates } from '../write/ignored-acls.ts';
import { chooseNewAcl } from '../write/new-acls.ts';
import {
  checkReviewedCreates,
  describeCreatesForReview,
  describeForReview,
  limitToReviewedWrites,
  measureWrites,
} from '../write/review.ts';
import type { WriteRule } from '../write/step.ts';
import { guardTableVersions } from '../write/table-versions.ts';
import { guardExposingUpdates, guardRenamedValues, guardSubstituteAcls } from '../write/unstated-acls.ts';
import { guardUnwritableTargets } from '../write/unwritable-targets.ts';
import type { CopyPass } from './copy-pass.ts';

/** Creates the rules of one pass, which may keep a state. It returns undefined if the pass does not need them. */
type RuleFactory = (pass: CopyPass) => WriteRule | readonly WriteRule[] | undefined;

/**
 * Each rule sees the step as the ones above it have left it. `writeSubtree` appends the rule for the writes that the
 * job will not get to make, and `executeWritePlan` the one for the znodes that an undo could not restore.
 */
const COPY_RULES: readonly RuleFactory[] = [
  // What the source's format cannot say
  warnAboutLineEndings,
  keepZnodesUnfitForZkui,
  warnAboutParentData,
  keepUnsupportedZnodes,
  stopAtLeftoverItems,
  markLeftoverItems,
  guardUnstatedData,

  // Which writes belong to the job. The later groups raise no hazard for a write that is dropped here.
  ({ partialCopies }) => partialCopies?.rule,
  ({ hooks }) => hooks.flatMap(({ limits = [] }) => limits),
  ({ createJobRule }) => createJobRule?.(),
  // This guard also sees the writes that a review leaves out.
  ({ raise, counters }) => guardTableVersions(raise, (current) => counters.raisesVersion(current)),
  limitToReviewedWrites,

  // What a plan or a review shows
  (pass) => pass.recorder && measureWrites(pass),
  describeForReview,
  ({ reviewedValues }) => reviewedValues?.rule,

  // The ACL of a new znode. After `chooseNewAcl`, `isCreate` is true for a create.
  ({ widening }) => widening?.guardCreates,
  (pass) => chooseNewAcl(pass, pass.counters.aclOptions),
  warnAboutPublishedCreates,
  guardSubstituteAcls,
  guardRenamedValues,

  // Guards whose warnings a review must have shown. Add a new guard here.
  ({ valueChecks, raise }) => valueChecks?.createRule(raise),
  ({ hooks }) => hooks.flatMap(({ guards = [] }) => guards),
  guardExposingUpdates,

  // The token of a create covers its ACL and the warnings so far.
  describeCreatesForReview,
  checkReviewedCreates,

  // Guards of the writes that remain
  guardUnwritableTargets,
  guardOpenAcls,
  guardInheritedAcls,
  ({ widening }) => widening?.guardUpdates,
];

export const createCopyRules = (pass: CopyPass): WriteRule[] => COPY_RULES.flatMap((create) => create(pass) ?? []);
