/** Makes one pass over a source and its target. Dry runs, reviews and real jobs all use it. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import { createRestoreStrategy } from '../archive/strategies.ts';
import { selectKeysAndLeftovers } from '../config-files/job-rules.ts';
import { lacksNullData } from '../import-guards.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { policyAllowsRemoval } from '../options.ts';
import type { OpenedSubtree } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import type { ZnodePairStream } from '../walk/pairs.ts';
import { probeDenial } from '../write/denial-probe.ts';
import { DeniedWritePredictor } from '../write/denied-writes.ts';
import { executeWritePlan, type ExecuteWritePlanOptions } from '../write/execute-plan.ts';
import { ExtraZnodeQueue, keepExtraZnodes } from '../write/extra-znodes.ts';
import type { UncopiedNodeSummary } from '../write/planner.ts';
import type { RuleContext } from '../write/rule-context.ts';
import type { WriteRule } from '../write/step.ts';
import { createCopyStrategy, type NodeWriteStrategy } from '../write/strategy.ts';
import { WideningGuard } from '../write/widening-guard.ts';
import { preparePairs, preparePairsAgain } from './copy-pairs.ts';
import { getPlanning, type CopyPass, type WriteSubtreeOptions } from './copy-pass.ts';
import { createCopyRules } from './copy-rules.ts';

/** @returns For a dry run, a summary of the znodes that a real run would not copy to the target. */
export async function writeSubtree(
  run: TransferJobRun,
  opened: OpenedSubtree,
  options: WriteSubtreeOptions,
): Promise<UncopiedNodeSummary> {
  if (!run.options.dryRun) await options.beforeWrites?.();

  if (options.only === null && (opened.incompleteParents?.paths.size ?? 0) > 0)
    run.report.warnOnce('lacksUnreadable', options.to.path);

  const pass = await beginPass(run, opened, options);
  const rules = createCopyRules(pass);
  const uncopied = deletesExtraZnodesLast(pass)
    ? await writeAndThenDelete(pass, rules)
    : await writePairs(pass, rules, preparePairs(pass), pass.from);

  for (const hooks of pass.hooks) await hooks.finish?.();
  return uncopied;
}

async function beginPass(run: TransferJobRun, opened: OpenedSubtree, options: WriteSubtreeOptions): Promise<CopyPass> {
  const { to, trimLists, removeExtra, readSourceParentLimit } = options;
  const session = await run.endpoint(to).readIdentities();
  const { chroot } = await run.prepare(to);
  const raise = run.hazards.below(to.path);
  const keys = trimLists && !removeExtra ? opened.keys : undefined;

  const context = {
    ...options,
    ...(keys && { removeExtra: true, removalScope: selectKeysAndLeftovers(keys) }),
    run,
    opened,
    serverRoot: chroot + to.path,
    session,
    copiesAcls: run.options.acl && opened.source.acls,
    raise,
  };
  return {
    ...context,
    hooks: options.beginPass(run),
    widening: readSourceParentLimit && new WideningGuard({ raise, session, readSourceParentLimit }),
    predictor: createDenialPredictor(context),
  };
}

function createDenialPredictor(context: RuleContext): DeniedWritePredictor | undefined {
  const { run, to, session, copiesAcls, policy } = context;
  const planning = getPlanning(context);
  if (planning === undefined || run.options.savedPlan === 'saving') return undefined;

  return new DeniedWritePredictor({
    session,
    copiesAcls,
    overwrites: policyAllowsRemoval(policy),
    isPreview: planning === 'preview',
    isDenied: run.options.isTargetReadOnly
      ? undefined
      : (path, permission) => probeDenial(run.endpoint(to), toAbsolutePath(to.path, path), permission),
  });
}

/** A review lists every deletion for the user to select, and a multi makes all of its writes or none. */
function deletesExtraZnodesLast({ removeExtra, mode }: CopyPass): boolean {
  const isAtomic = mode.kind === 'atomic' || (mode.kind === 'reviewed' && mode.selection.atomic);
  return removeExtra && mode.kind !== 'review' && !isAtomic;
}

/** Creates and updates znodes first, and then deletes the extra ones. */
async function writeAndThenDelete(pass: CopyPass, rules: readonly WriteRule[]): Promise<UncopiedNodeSummary> {
  const { run, from } = pass;
  const extras = new ExtraZnodeQueue(pass.session, pass.copiesAcls, from !== null);
  const removal = from?.phase === 'removing' ? from : null;

  // A stored checkpoint can include deletions. They are found again.
  const writing = from && { ...from, postponed: from.postponed.filter(({ act }) => act !== 'remove') };
  const missing =
    removal === null
      ? await writePairs(pass, rules, extras.holdBack(preparePairs(pass)), writing)
      : { nodes: 0, first: null };
  if (extras.isEmpty) return missing;

  const keepsExtraZnodes = removal === null && hasFailedWrites(run);
  if (!keepsExtraZnodes) run.phase = 'removing';
  if (!keepsExtraZnodes && removal === null) run.checkpoint(null, [], null);

  const pairs = extras.release(() => preparePairsAgain(pass, removal?.at ?? null), removal);
  const lastRule = keepsExtraZnodes ? keepExtraZnodes : pass.predictor?.rule;
  await executeWritePlan(run, pairs, toPlanOptions(pass, rules.concat(lastRule ?? []), removal));
  return missing;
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
): Promise<UncopiedNodeSummary> {
  const { run, differences, widening, predictor } = pass;
  const options = toPlanOptions(pass, rules.concat(predictor?.rule ?? []), from);
  const uncopied = await executeWritePlan(run, pairs, { ...options, differences, widening });
  differences?.reportBefore(run, null);
  return uncopied;
}

function toPlanOptions(
  pass: CopyPass,
  rules: readonly WriteRule[],
  from: JobCheckpoint | null,
): ExecuteWritePlanOptions {
  const { to, copiesAcls, counters, mode, only, hooks } = pass;
  return {
    target: to,
    strategy: createStrategy(pass),
    rules,
    acls: copiesAcls,
    from,
    counters,
    selection: mode.kind === 'reviewed' ? mode.selection : undefined,
    isAtomic: mode.kind === 'atomic',
    isSelection: only !== null,
    inspectResult: (item) => hooks.reduce((result, each) => each.inspectResult?.(result) ?? result, item),
  };
}

function createStrategy(pass: CopyPass): NodeWriteStrategy {
  const { run, opened, policy, removeExtra, copiesAcls } = pass;
  const isOwnChange = run.log.isOwnChange.bind(run.log);
  const options = { policy, acl: copiesAcls, removeExtra, kinds: false, isOwnChange };
  return opened.file?.metadata.changes === undefined
    ? createCopyStrategy(options, lacksNullData(pass))
    : createRestoreStrategy(options, run.deps.tools);
}
