/**
 * The job that makes a target subtree match a source subtree. It is used to import, to copy, to restore, and to apply
 * selected differences.
 */

import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import type { Atomicity } from '../../model/atomicity.ts';
import { omitRepeatedWarnings, type HazardKind } from '../../model/hazards.ts';
import type { HazardAnswer, JobNodeResult, SelectedTransferZnode, JobSpec } from '../api.ts';
import { getResumedKeyLayout, warnAboutKeys } from '../config-files/job-rules.ts';
import { CopySourceWatch } from '../consistent/copy-source-watch.ts';
import { SequenceCounterCopier } from '../counters/counter-copier.ts';
import type { CounterTally } from '../counters/counter-tally.ts';
import type { CounterKeepingJob } from '../counters/counter-usage.ts';
import type { FreshCopies } from '../counters/fresh-copies.ts';
import { watchExclusions, type ExclusionCheck } from '../exclusion-check.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { selectMappedTargets, toSourcePath } from '../mapped-subtrees.ts';
import { policyAllowsRemoval } from '../options.ts';
import {
  createSelectionWalkFilter,
  filterSelectedEntries,
  openSubtreeForReading,
  type OpenedSubtree,
  type SubtreeReadOptions,
} from '../read-subtree.ts';
import { restrictRedactedImport } from '../redaction/guard.ts';
import type { TransferJobRun } from '../run.ts';
import { excludeStrayFiles, type DecideStrayFilesFn } from '../stray-files.ts';
import type { ZnodeEntryStream } from '../walk/pairs.ts';
import { createMissingParents, deleteCreatedParents } from '../write/create-parents.ts';
import { findOwnExportZxid, keepLaterChanges, rejectPossibleReverts } from '../write/later-changes.ts';
import type { ExtendedJob } from '../write/extensions.ts';
import { AtomicityCheck } from '../write/atomicity-check.ts';
import { createPartialCopies } from '../write/partial-copies.ts';
import { DifferenceRecorder, type PlannedDifferences } from '../write/planned-differences.ts';
import type { UncopiedNodeSummary } from '../write/planner.ts';
import { PrivateValueIndex } from '../write/private-values.ts';
import { ReviewedValues } from '../write/reviewed-values.ts';
import type { WriteMode } from '../write/rule-context.ts';
import { guardSecrets, guardSyntax, ValueChecks } from '../write/value-guards.ts';
import type { WriteSubtreeOptions } from './copy-pass.ts';
import { readSourceParentLimit } from './source-parent.ts';
import { recordTargetSize } from './target-size.ts';
import { isTargetEmpty, validateSource } from './validate-source.ts';
import { validateWriteTarget } from './validate-target.ts';
import { writeSubtree } from './write-subtree.ts';

/** Planning a file of this size for an empty target takes no noticeable time. */
const SMALL_FILE_ZNODES = 10_000;
/** A conflict must not make a job read a large subtree, which the user may not want to overwrite at all. */
const MAX_ZNODES_PLANNED_AFTER_CONFLICT = 10_000;
/** A terminal asks about these before the first write, even if a script would need no option. */
const ASKED_DESPITE_EXEMPTION: readonly HazardKind[] = ['writeFails', 'deletesMost'];
const NONE_MISSING: UncopiedNodeSummary = { nodes: 0, first: null };

type PlanPass = Pick<WriteSubtreeOptions, 'mode' | 'createJobRule' | 'recorder' | 'readSourceParentLimit'>;
type CopySpec = Omit<Extract<JobSpec, { kind: 'write' }>, 'kind'> &
  Pick<WriteSubtreeOptions, 'createJobRule' | 'beforeWrites'> & {
    readonly kind: 'write' | 'move';
    readonly copies?: FreshCopies;
    readonly watch?: CopySourceWatch | null;
  };

interface CopySource {
  readonly opened: OpenedSubtree;
  /** The selected znodes, or null for the whole subtree. */
  readonly only: readonly SelectedTransferZnode[] | null;
  readonly scope: Pick<SubtreeReadOptions, 'within' | 'mappings'>;
  /** Set if the job reads everything, and can therefore tell that an exclusion matches nothing. */
  readonly exclusions: ExclusionCheck | null;
  readonly trimLists: boolean;
  readonly decideStrayFiles: DecideStrayFilesFn | null;
}

interface PreparedCopy extends CopySource {
  readonly spec: CopySpec;
  readonly checkpoint: JobCheckpoint | null;
  readonly options: Omit<WriteSubtreeOptions, 'counters' | 'mode'>;
  readonly counters: SequenceCounterCopier;
  /** The size of the target, if the server had to count it. */
  readonly targetNodes: number | null;
}

interface CopyResult {
  /** For a dry run, the znodes that would not be copied. */
  readonly missing: UncopiedNodeSummary;
  /** The number of counters that could not be advanced. */
  readonly counterFailures: number;
}

interface CheckedPlan {
  readonly hasCountersToKeep: boolean;
  /** Whether the planned writes fit in one transaction, or else why not. */
  readonly atomicity: Atomicity;
  /** Set if the plan is current. */
  readonly reusable?: { readonly differences: PlannedDifferences; readonly counters: CounterTally };
}

export async function runWriteJob(
  run: TransferJobRun,
  spec: Extract<JobSpec, { kind: 'write' }>,
  from: JobCheckpoint | null,
): Promise<void> {
  const removeExtra = spec.removeExtra && policyAllowsRemoval(spec.policy);
  await validateWriteTarget(run, spec.from, spec.to, removeExtra, spec);
  const watch = await CopySourceWatch.start(run, spec);
  await copySubtree(run, { ...spec, removeExtra, watch }, from).finally(() => watch?.stop());
  if (spec.from.kind === 'live') run.zxidAfter = await run.endpoint(spec.from).getSyncedZxid(spec.from.path);
}

/** Copies the znodes and then handles their sequence counters. */
export async function copySubtree(
  run: TransferJobRun,
  spec: CopySpec,
  checkpoint: JobCheckpoint | null,
): Promise<CopyResult> {
  const source = await openSource(run, spec, checkpoint);
  const permitted = await restrictRedactedImport(run, spec, source);
  const copy = await prepareCopy(run, permitted, source, checkpoint);
  if (mayRevertLaterChanges(run, copy)) await assertNoPossibleRevert(run, copy);

  const plan = isCopyFinished(copy) || run.options.dryRun ? null : await checkPlan(run, copy);
  run.hazards.accept(listExemptHazards(run, spec, copy.opened));
  await prepareCounters(copy, plan);

  if (spec.parents === true) await createMissingParents(run, spec.to);
  const missing = await writeZnodes(run, copy, plan);
  await deleteParentsOfUndoneJob(run, copy);

  await finishCounters(run, copy);
  return { missing, counterFailures: copy.counters.failures };
}

/** Opens the source, and checks that the job may write it to the target. */
async function openSource(run: TransferJobRun, spec: CopySpec, checkpoint: JobCheckpoint | null): Promise<CopySource> {
  const { from, to, mappings } = spec;
  const only = mappings === undefined ? spec.only : selectMappedTargets(mappings);
  const scope = { within: createSelectionWalkFilter(only), mappings };
  const isResumed = checkpoint !== null;

  const { acl, ephemerals } = run.options;
  const keyLayout = isResumed ? getResumedKeyLayout(run) : undefined;
  const contents = { data: true, acl, ephemerals, includesCreated: true, counterpart: to, keyLayout };
  const readOptions = { ...contents, ...scope, needsRoot: true };
  const opened = await (spec.watch?.open(readOptions) ?? openSubtreeForReading(run, from, readOptions));

  const isWholeJob = only === null && !isResumed && !isReviewed(spec);
  const trimLists = trimsLists(spec, opened, checkpoint);
  const sides = [
    { side: from, opened },
    { side: to, isListed: spec.removeExtra || trimLists },
  ];
  const exclusions = isWholeJob ? await watchExclusions(run, sides) : null;

  const decideStrayFiles = await excludeStrayFiles(run, opened, [from, to], spec.review !== undefined);
  await validateSource(run, opened, { ...spec, only });
  const exempt = listExemptHazards(run, spec, opened);
  run.hazards.accept(run.hazards.asks ? exempt.filter((kind) => !ASKED_DESPITE_EXEMPTION.includes(kind)) : exempt);
  if (!isResumed) await warnAboutKeys(run, opened, only, to.path, { ...spec, trimLists });
  return { opened, only, scope, exclusions, trimLists, decideStrayFiles };
}

/**
 * Returns the hazards that need no option. A restore and a resumed job do what they can. A job that reverts earlier
 * writes deletes only what those created, and restores the values that the target had, and its ACLs unless it ignores
 * them.
 */
function listExemptHazards(run: TransferJobRun, spec: CopySpec, { file }: OpenedSubtree): HazardKind[] {
  const { from, undoesSession } = spec;
  if (undoesSession === true || file?.metadata.changes !== undefined) {
    const ofAcls: HazardKind[] = run.options.acl ? ['widensAccess', 'opensParent'] : [];
    return ['writeFails', 'deletesMost', 'replacesSecret', ...ofAcls];
  }

  const isPastState = from.kind === 'live' && from.source.asOfMs !== undefined;
  const restoresDeletion = file?.metadata.deletion !== undefined;
  return isPastState || restoresDeletion || run.resumed ? ['writeFails'] : [];
}

/** Sets up the guards and the counters, which the plan and the writes share. */
async function prepareCopy(
  run: TransferJobRun,
  spec: CopySpec,
  source: CopySource,
  checkpoint: JobCheckpoint | null,
): Promise<PreparedCopy> {
  const { opened, only, trimLists } = source;
  const createJobRule = await chooseJobRule(run, spec, opened);
  const counters = new SequenceCounterCopier(run, spec.from, spec.to, spec.keepCounters === true, spec.copies);

  // A selection and a change archive cover only a part of the target, so the job's counts do not reveal its size.
  const seesPart = only !== null || opened.file?.metadata.changes !== undefined;
  const targetNodes = spec.removeExtra && seesPart ? await run.countSubtree(spec.to) : null;

  const seesExtraZnodes = (spec.removeExtra || trimLists) && !seesPart;
  const privateValues = checksPrivateValues(run, spec)
    ? new PrivateValueIndex(run, opened.source, spec.to, seesExtraZnodes)
    : null;

  const options = {
    ...spec,
    only,
    trimLists,
    from: checkpoint,
    privateValues,
    beginPass: await prepareExtensions(run, spec, opened),
    valueChecks: createValueChecks(spec, opened),
    partialCopies: createPartialCopies(run, spec, opened),
    reviewedValues: spec.compareValues && new ReviewedValues(spec, run.control.slicer),
    createJobRule,
  };
  return { ...source, spec, checkpoint, options, counters, targetNodes };
}

async function prepareExtensions(
  run: TransferJobRun,
  spec: CopySpec,
  { source }: OpenedSubtree,
): Promise<WriteSubtreeOptions['beginPass']> {
  const { from, to, extensions = [] } = spec;
  const job: ExtendedJob = { run, from, to, copiesAcls: run.options.acl && source.acls, isReviewed: isReviewed(spec) };
  for (const extension of extensions) await extension.prepare?.(job);
  return (pass) => extensions.map((extension) => extension.beginPass({ ...job, run: pass }));
}

/** People edit the files of a folder. Any other source holds values as they were stored, or single settings. */
function createValueChecks(spec: CopySpec, { file }: OpenedSubtree): ValueChecks | null {
  const guards = [
    ...(file?.metadata.format === 'dir' ? [guardSyntax] : []),
    ...(policyAllowsRemoval(spec.policy) ? [guardSecrets] : []),
    ...(spec.valueGuards ?? []),
  ];
  if (guards.length === 0 || isReviewed(spec)) return null;
  return new ValueChecks(guards, spec.to.path, policyAllowsRemoval(spec.policy));
}

/** An import of the target's own export keeps later changes. Only a move has its own rule, and it reads no file. */
async function chooseJobRule(
  run: TransferJobRun,
  { from, to, policy, createJobRule }: CopySpec,
  opened: OpenedSubtree,
): Promise<CopySpec['createJobRule']> {
  if (from.kind !== 'file' || policy !== 'unchanged') return createJobRule;

  const exportZxid = await findOwnExportZxid(run, opened, from.below, to);
  return exportZxid === null ? createJobRule : () => keepLaterChanges(exportZxid);
}

/** Whether the job makes the writes that the user has selected in a review. */
const isReviewed = ({ review }: CopySpec): boolean => typeof review === 'object';

/**
 * A list is one value, so overwriting it deletes its leftover items, and a policy that refuses changes refuses them.
 * A review offers those deletions itself.
 */
function trimsLists(spec: CopySpec, { keys }: OpenedSubtree, checkpoint: JobCheckpoint | null): boolean {
  if (keys === undefined || spec.trimLists === false || spec.policy === 'skip') return false;
  if (spec.review !== undefined || spec.only !== null) return false;
  return keys.leftovers.size > 0 || checkpoint?.phase === 'removing';
}

/** Returns undefined if the job needs no `WideningGuard`. */
function createSourceParentCheck(
  run: TransferJobRun,
  { spec, opened }: PreparedCopy,
): WriteSubtreeOptions['readSourceParentLimit'] {
  const copiesAcls = run.options.acl && opened.source.acls;
  if (!copiesAcls || (run.hazards.accepts('widensAccess') && run.hazards.accepts('opensParent'))) return undefined;
  return (path) => readSourceParentLimit(run, spec, opened, toSourcePath(spec.mappings, path));
}

/** Whether an interrupted run has written all znodes, so that only the counters remain. */
const isCopyFinished = ({ checkpoint }: PreparedCopy): boolean => checkpoint?.phase === 'counters';

/** With `--no-acl` or `--inherit-acl`, the user has chosen who reads new znodes. A review has already checked those that it listed. */
const checksPrivateValues = ({ options }: TransferJobRun, { review }: CopySpec): boolean =>
  (options.acl || options.newAcl !== undefined) && (typeof review !== 'object' || review.createsAfter !== null);

/** The policy `unchanged` needs versions to recognize later changes, and only our own format has them. */
function mayRevertLaterChanges(run: TransferJobRun, { spec, opened }: PreparedCopy): boolean {
  const lacksVersions = opened.file !== undefined && opened.file.metadata.format !== 'zooscope';
  return spec.policy === 'unchanged' && lacksVersions && !run.resumed && !isReviewed(spec);
}

/** Plans the remaining writes in `dryRun`, and returns what it has found out about their counters. */
async function planWrites(dryRun: TransferJobRun, copy: PreparedCopy, pass: PlanPass): Promise<SequenceCounterCopier> {
  const { spec, opened, options, checkpoint } = copy;
  const counters = new SequenceCounterCopier(dryRun, spec.from, spec.to, copy.counters.keeps);
  if (keepsCreatedCounters(copy)) await counters.keepCreatedCounters(classifyJob(copy));

  // A dry run must not make the postponed writes of the interrupted run.
  const from = checkpoint && { ...checkpoint, postponed: [] };
  await writeSubtree(dryRun, opened, { ...options, from, counters, ...pass });

  // After a checkpoint, the plan covers only a part of the target, and the first run has confirmed the deletions.
  if (checkpoint === null) recordTargetSize(dryRun, copy);
  return counters;
}

async function prepareCounters(copy: PreparedCopy, plan: CheckedPlan | null): Promise<void> {
  if (!keepsCreatedCounters(copy)) return;

  await copy.counters.keepCreatedCounters(classifyJob(copy));
  if (mayAdvanceCounters(copy, plan)) await copy.counters.recordStart();
}

/** Only a complete plan can show that there is no counter to keep. */
function mayAdvanceCounters(copy: PreparedCopy, plan: CheckedPlan | null): boolean {
  if (copy.counters.keeps) return true;
  return keepsCreatedCounters(copy) && plan?.hasCountersToKeep !== false;
}

/** @returns For a dry run, the znodes that would not be copied. */
async function writeZnodes(
  run: TransferJobRun,
  copy: PreparedCopy,
  plan: CheckedPlan | null,
): Promise<UncopiedNodeSummary> {
  const { spec, opened, only, options, counters, checkpoint } = copy;
  const reused = canReusePlan(run, copy, plan) ? plan?.reusable : undefined;
  if (run.options.planning !== undefined && !run.options.dryRun) run.atomicity = plan?.atomicity ?? 'unplanned';
  const mode = chooseMode(run, spec);
  run.begin('running', only === null ? opened.nodesTotal : null, checkpoint?.nodes ?? 0);

  let missing = NONE_MISSING;
  if (!isCopyFinished(copy)) {
    if (reused === undefined) await spec.watch?.restart();
    const pass = { counters, mode, readSourceParentLimit: createSourceParentCheck(run, copy) };
    const writing = writeSubtree(run, opened, { ...options, ...pass, differences: reused?.differences });
    missing = await (run.options.dryRun ? finishPlan(run, copy, writing) : writing);
    await spec.watch?.finish();
  }

  if (reused !== undefined) run.counters = reused.counters;
  recordTargetSize(run, copy);
  return missing;
}

/** A job that advances counters must see every znode itself. A resumed job's plan does not know its earlier writes. */
const canReusePlan = (run: TransferJobRun, copy: PreparedCopy, plan: CheckedPlan | null): boolean =>
  !mayAdvanceCounters(copy, plan) && !run.resumed;

/** Deletes the parents that an archived job has created. A review and a plan do not list them, so those keep them. */
async function deleteParentsOfUndoneJob(run: TransferJobRun, { spec, only, opened }: PreparedCopy): Promise<void> {
  if (!spec.removeExtra || only !== null || spec.review !== undefined || run.options.savedPlan) return;
  await deleteCreatedParents(run, spec.to, opened.file?.metadata.createdParents ?? []);
}

async function finishCounters(run: TransferJobRun, copy: PreparedCopy): Promise<void> {
  const { counters, only } = copy;
  if (counters.needsSecondPass)
    await counters.synchronize(filterSelectedEntries(await readNamesAgain(run, copy), only));
  counters.finishPass();
  await counters.advanceCreatedCounters();
}

/** A file can be streamed again without a second validation, and a live source is opened again without its data. */
async function readNamesAgain(run: TransferJobRun, { spec, opened, scope }: PreparedCopy): Promise<ZnodeEntryStream> {
  if (spec.from.kind === 'file') return opened.source.read(null);

  const names = { data: false, acl: false, ephemerals: false, needsRoot: false };
  const { source } = await openSubtreeForReading(run, spec.from, { ...names, ...scope });
  return source.read(null);
}

const keepsCreatedCounters = ({ spec }: PreparedCopy): boolean => spec.keepCounters === undefined;

/** An import of a move's archive moves its znodes back. */
function classifyJob({ spec, opened }: PreparedCopy): CounterKeepingJob {
  return spec.kind === 'move' || opened.file?.metadata.changes === 'move' ? 'move' : 'copy';
}

function chooseMode({ options, atomicity }: TransferJobRun, { review }: CopySpec): WriteMode {
  if (review !== undefined) return review === 'list' ? { kind: 'review' } : { kind: 'reviewed', selection: review };
  if (options.dryRun) return { kind: options.planning ?? 'write' };
  return { kind: atomicity === 'atomic' ? 'atomic' : 'write' };
}

const isConflict = (error: unknown): boolean => error instanceof UsageError && error.code === 'Exists';

/** Waits for a plan or a dry run, and checks the exclusions against the paths that it has read. */
async function finishPlan<T>(run: TransferJobRun, copy: PreparedCopy, pass: Promise<T>): Promise<T> {
  const result = await pass.catch(async (error: unknown) => {
    if (isConflict(error)) {
      await copy.exclusions?.finish(false);
      await noteHazardsOfOverwrite(run, copy);
    }
    throw error;
  });
  await copy.exclusions?.finish(true);
  return result;
}

/** A conflict ends a command's plan, and advises the policy `overwrite`. The refusal must name the options for that too. */
async function noteHazardsOfOverwrite(run: TransferJobRun, copy: PreparedCopy): Promise<void> {
  const { planning, savedPlan } = run.options;
  if (planning === undefined || savedPlan === 'applying' || copy.spec.review !== undefined) return;

  const sourceNodes = copy.opened.nodesTotal ?? copy.opened.file?.nodes ?? Infinity;
  if (sourceNodes > MAX_ZNODES_PLANNED_AFTER_CONFLICT) return;

  const spec = { ...copy.spec, policy: 'overwrite' } as const;
  const options = { ...copy.options, policy: spec.policy, valueChecks: createValueChecks(spec, copy.opened) };
  const pass = { mode: { kind: planning }, readSourceParentLimit: createSourceParentCheck(run, copy) };
  const dryRun = run.createDryRun(() => undefined, true);

  // The job's report counts only the znodes up to the conflict.
  const { nodes, nodesTotal } = run.meter;
  run.meter.begin(nodesTotal);
  await planWrites(dryRun, { ...copy, spec, options }, pass).finally(() => run.meter.begin(nodesTotal, nodes));
  run.hazards.add(dryRun.hazards.findings);
}

/**
 * Plans the job to find writes that may revert a later change.
 *
 * @throws UsageError BadOptions if it would change or delete a znode, or create one that may have been deleted.
 */
async function assertNoPossibleRevert(run: TransferJobRun, copy: PreparedCopy): Promise<void> {
  const { spec } = copy;
  if (await isTargetEmpty(run, spec.to)) return;

  const createJobRule = () => rejectPossibleReverts(spec.to.path);
  // Only the planner knows whether an extra znode stays for its descendants.
  let deletes = false;
  const dryRun = run.createDryRun((items) => {
    deletes ||= items.some(
      ({ action, plannedAction = action, reason }) => plannedAction === 'remove' || reason === 'writesFailed',
    );
  }, true);

  await planWrites(dryRun, copy, { mode: chooseMode(run, spec), createJobRule });
  dryRun.report.flush();
  if (deletes) throw new UsageError('BadOptions', jobMessages.importWithoutVersions());
}

/**
 * Plans the whole job if it needs a plan, and decides about all its hazards at once.
 *
 * @returns Null for a job without a plan.
 * @throws HazardRefusal, or the error with which the user has declined.
 */
async function checkPlan(run: TransferJobRun, copy: PreparedCopy): Promise<CheckedPlan | null> {
  const { file, nodesTotal } = copy.opened;
  const isEmpty = run.options.planning !== undefined && (await isTargetEmpty(run, copy.spec.to));
  const isQuick = file === undefined ? nodesTotal === 1 : file.nodes <= SMALL_FILE_ZNODES;
  const isExtended = copy.spec.extensions !== undefined;
  // A script that only streams into an empty target has no conflict to find, and would take twice as long.
  const needsPlan = run.options.planning !== undefined && (!isEmpty || isQuick || run.hazards.asks || isExtended);
  if (!needsPlan) {
    await copy.exclusions?.finish(false);
    await run.hazards.settle();
    return null;
  }

  let { decideStrayFiles } = copy;
  for (;;) {
    const { plan, dryRun } = await makePlan(run, copy, !isEmpty || file === undefined);
    if (await copy.spec.watch?.needsAnotherPlan()) continue;

    const answer = await settlePlan(run, dryRun);
    if (answer === null) return plan;

    // Only the first question is about stray files.
    decideStrayFiles?.(answer === 'avoid');
    decideStrayFiles = null;
    if (answer === 'accept') return { hasCountersToKeep: plan.hasCountersToKeep, atomicity: plan.atomicity };
  }
}

async function makePlan(run: TransferJobRun, copy: PreparedCopy, readsEnsemble: boolean) {
  const { spec, opened } = copy;
  run.begin('checking', opened.nodesTotal);

  const recorder = new DifferenceRecorder(spec.to.path);
  const atomicity = new AtomicityCheck(run, spec.to, spec.keepCounters);
  let conflict: JobNodeResult | undefined;
  const dryRun = run.createDryRun((items) => {
    conflict ??= items.find(({ action, reason }) => action === 'fail' && reason === 'exists');
    recorder.addResults(items);
    atomicity.addResults(items);
  }, readsEnsemble);

  const pass = {
    mode: { kind: 'plan' },
    recorder,
    readSourceParentLimit: createSourceParentCheck(run, copy),
  } as const;
  // The job ends with the plan's error. Its report must also name the conflict, and the hazards that were found.
  const planning = planWrites(dryRun, copy, pass).finally(() => {
    dryRun.report.flush();
    if (conflict !== undefined) run.report.add(conflict);
    run.hazards.add(dryRun.hazards.findings);
  });
  const planned = await finishPlan(run, copy, planning);
  planned.finishPass();

  const differences = recorder.finish();
  const plan: CheckedPlan = {
    hasCountersToKeep: planned.hasCountersToKeep,
    atomicity: await atomicity.finish(dryRun.hazards.hasUnwritable),
    ...(differences !== null && { reusable: { differences, counters: dryRun.counters } }),
  };
  return { plan, dryRun };
}

/** Returns the user's answer, or null if there was no question. After one, the plan may be outdated. */
async function settlePlan(run: TransferJobRun, plan: TransferJobRun): Promise<HazardAnswer | null> {
  const { warnings } = plan;
  const decided = warnings.filter(({ kind }) => !run.hazards.isUndecided(kind));
  run.deps.onWarnings?.(omitRepeatedWarnings(decided, run.hazards.findings));

  return run.hazards.settle(warnings).catch((error: unknown) => {
    run.adoptDenials(plan);
    throw error;
  });
}
