/** Makes one pass over a source and its target. Dry runs, reviews and real jobs all use it. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import { createRestoreStrategy } from '../archive/strategies.ts';
import { selectKeysAndLeftovers } from '../config-files/job-rules.ts';
import { lacksNullData } from '../import-guards.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { toSourcePath } from '../mapped-subtrees.ts';
import { policyAllowsRemoval } from '../options.ts';
import type { TransferJobRun } from '../run.ts';
import type { ZnodePairStream } from '../walk/pairs.ts';
import { probeDenial } from '../write/denial-probe.ts';
import { DeniedWritePredictor } from '../write/denied-writes.ts';
import { executeWritePlan, type ExecuteWritePlanOptions } from '../write/execute-plan.ts';
import { ExtraZnodeQueue, keepExtraZnodes } from '../write/extra-znodes.ts';
import { describeForReview } from '../write/review.ts';
import type { RuleContext } from '../write/rule-context.ts';
import type { ShowOptions } from '../write/show-steps.ts';
import { changesValue, getShownAction, type WriteRule } from '../write/step.ts';
import { createCopyStrategy, type NodeWriteStrategy } from '../write/strategy.ts';
import { WideningGuard } from '../write/widening-guard.ts';
import { inspectPairAgain, preparePairs, preparePairsAgain } from './copy-pairs.ts';
import { isReviewed, type CopyPass, type PassOptions } from './copy-pass.ts';
import { createCopyRules } from './copy-rules.ts';
import { readSourceParentLimit } from './source-parent.ts';

export async function writeSubtree(run: TransferJobRun, options: PassOptions): Promise<void> {
  if (options.only === null && (options.opened.incompleteParents?.paths.size ?? 0) > 0)
    run.report.warnOnce('lacksUnreadable', options.to.path);

  const pass = await beginPass(run, options);
  const rules = createCopyRules(pass);
  if (deletesExtraZnodesLast(pass)) await writeAndThenDelete(pass, rules);
  else await writePairs(pass, rules, preparePairs(pass), pass.checkpoint);
}

async function beginPass(run: TransferJobRun, options: PassOptions): Promise<CopyPass> {
  const { to, opened, trimLists, removeExtra, ignoresAccess } = options;
  const session = await run.endpoint(to).readIdentities();
  const { chroot } = await run.prepare(to);
  const keys = trimLists && !removeExtra ? opened.keys : undefined;

  const context = {
    ...options,
    ...(keys && { removeExtra: true, removalScope: selectKeysAndLeftovers(keys) }),
    run,
    serverRoot: chroot + to.path,
    session,
    raise: run.hazards.below(to.path),
  };
  return {
    ...context,
    isListed: createListTest(context),
    widening: ignoresAccess ? undefined : createWideningGuard(context),
    predictor: ignoresAccess ? undefined : createDenialPredictor(context),
  };
}

/** A reviewed job is limited by its selection instead. */
function createListTest(context: PassOptions & RuleContext): CopyPass['isListed'] {
  const { savedPlan, recorder } = context;
  const selection = recorder?.selection;
  if (selection !== undefined) return (path) => selection.has(path);
  return savedPlan && !isReviewed(context) ? (path) => savedPlan.find(context, path) !== undefined : undefined;
}

function createWideningGuard(context: PassOptions & RuleContext): WideningGuard | undefined {
  const { run, opened, mappings, copiesAcls, session, raise, parentAclDefault } = context;
  // The token of a new znode says whether the review has shown it as wider than its parent.
  const areCreatesDecided = run.hazards.accepts('opensParent') || isReviewed(context);
  const checksCreates = !areCreatesDecided || parentAclDefault !== undefined;
  if (!copiesAcls || (run.hazards.accepts('widensAccess') && !checksCreates)) return undefined;

  const readLimit = (path: string) => readSourceParentLimit(run, context, opened, toSourcePath(mappings, path));
  return new WideningGuard({
    raise,
    session,
    areCreatesDecided,
    readSourceParentLimit: checksCreates ? readLimit : null,
  });
}

function createDenialPredictor(context: RuleContext): DeniedWritePredictor | undefined {
  const { run, to, session, copiesAcls, policy } = context;
  const { dryRun, plannedLogin, isTargetReadOnly } = run.options;
  if (!dryRun || plannedLogin === undefined || plannedLogin === 'other') return undefined;

  return new DeniedWritePredictor({
    session,
    copiesAcls,
    overwrites: policyAllowsRemoval(policy),
    isPreview: plannedLogin === 'unknown',
    isDenied: isTargetReadOnly
      ? undefined
      : (path, permission) => probeDenial(run.endpoint(to), toAbsolutePath(to.path, path), permission),
  });
}

/** A review lists every deletion for the user to select, and a multi makes all of its writes or none. */
function deletesExtraZnodesLast({ removeExtra, review, selection, isTransaction }: CopyPass): boolean {
  return removeExtra && review !== 'list' && isTransaction !== true && selection?.atomic !== true;
}

/** Creates and updates znodes first, and then deletes the extra ones. */
async function writeAndThenDelete(pass: CopyPass, rules: readonly WriteRule[]): Promise<void> {
  const { run, checkpoint: from } = pass;
  const extras = new ExtraZnodeQueue(pass.session, pass.copiesAcls, from !== null);
  const removal = from?.phase === 'removing' ? from : null;

  // A stored checkpoint can include deletions. They are found again.
  const writing = from && { ...from, postponed: from.postponed.filter(({ act }) => act !== 'remove') };
  if (removal === null) await writePairs(pass, rules, extras.holdBack(preparePairs(pass)), writing);
  if (extras.isEmpty) return;

  const keepsExtraZnodes = removal === null && hasFailedWrites(run);
  if (!keepsExtraZnodes) run.phase = 'removing';
  if (!keepsExtraZnodes && removal === null) run.checkpoint(null, [], null);

  const pairs = extras.release(() => preparePairsAgain(pass, removal?.at ?? null), removal);
  const lastRule = keepsExtraZnodes ? keepExtraZnodes : pass.predictor?.rule;
  await executeWritePlan(run, pairs, toPlanOptions(pass, rules.concat(lastRule ?? []), removal));
}

/** A plan that will refuse the job also lists the deletions, because they follow once the user has removed the cause. */
function hasFailedWrites({ options, hazards, report }: TransferJobRun): boolean {
  const { aclNotStated = 0, exposesValue = 0 } = report.leftOut;
  const keepsGoing = !options.dryRun || hazards.accepts('writeFails');
  return keepsGoing && report.counts.fail + aclNotStated + exposesValue > 0;
}

async function writePairs(
  pass: CopyPass,
  rules: readonly WriteRule[],
  pairs: ZnodePairStream,
  from: JobCheckpoint | null,
): Promise<void> {
  const { run, differences, widening, predictor } = pass;
  const options = toPlanOptions(pass, rules.concat(predictor?.rule ?? []), from);
  await executeWritePlan(run, pairs, { ...options, differences, widening });
  differences?.reportBefore(run, null);
}

function toPlanOptions(
  pass: CopyPass,
  rules: readonly WriteRule[],
  from: JobCheckpoint | null,
): ExecuteWritePlanOptions {
  const { to, copiesAcls, counters, selection, isTransaction, only, readers } = pass;
  return {
    target: to,
    strategy: createStrategy(pass),
    rules,
    acls: copiesAcls,
    from,
    counters,
    selection,
    inspectAgain: (pair) => inspectPairAgain(pass, pair),
    isTransaction,
    isSelection: only !== null,
    announcesWarnings: pass.kind === 'write',
    readers,
    describe: chooseDescription(pass),
  };
}

function chooseDescription(pass: CopyPass): ShowOptions['describe'] {
  if (pass.review === 'list') return (step) => describeForReview(pass, step);
  if (pass.patch === undefined) return undefined;
  return (step) => (changesValue(getShownAction(step), step) ? { ...step.findings.patch } : {});
}

function createStrategy(pass: CopyPass): NodeWriteStrategy {
  const { run, opened, policy, removeExtra, copiesAcls } = pass;
  const isOwnChange = run.log.isOwnChange.bind(run.log);
  const options = { policy, acl: copiesAcls, removeExtra, kinds: false, isOwnChange };
  return opened.file?.metadata.changes === undefined
    ? createCopyStrategy(options, lacksNullData(pass))
    : createRestoreStrategy(options, run.deps.tools);
}
