/** Plans an import or a copy: it makes a pass that writes nothing, and reads its steps. */

import { jobMessages } from '../../messages/jobs.ts';
import type { Atomicity } from '../../model/atomicity.ts';
import { UsageError } from '../../model/errors.ts';
import type { JobNodeResult, ReviewSelection } from '../api.ts';
import { SequenceCounterCopier } from '../counters/counter-copier.ts';
import type { CounterTally } from '../counters/counter-tally.ts';
import type { JobPlan } from '../driver.ts';
import type { TransferJobRun } from '../run.ts';
import { AtomicityCheck } from '../write/atomicity-check.ts';
import { rejectPossibleReverts } from '../write/later-changes.ts';
import { DifferenceRecorder, type PlannedDifferences } from '../write/planned-differences.ts';
import type { StepReader } from '../write/show-steps.ts';
import { isReported } from '../write/step.ts';
import { computeToken } from '../write/tokens.ts';
import { UnmatchedFieldCheck } from '../write/unmatched-fields.ts';
import { isReviewed, type PassOptions, type PreparedCopy } from './copy-pass.ts';
import { createValueChecks } from './open-copy.ts';
import { recordTargetSize } from './target-size.ts';
import { isTargetEmpty } from './validate-source.ts';
import { writeSubtree } from './write-subtree.ts';

/** Planning a file of this size for an empty target takes no noticeable time. */
const SMALL_FILE_ZNODES = 10_000;
/** A conflict must not make a job read a large subtree, which the user may not want to overwrite at all. */
const MAX_ZNODES_PLANNED_AFTER_CONFLICT = 10_000;

export interface CopyPlan extends JobPlan {
  /** The pass that has found the plan. It is absent if the job's steps go straight to the writes. */
  readonly dryRun?: TransferJobRun;
  /** Only a complete plan can show that there is no counter to keep. */
  readonly hasCountersToKeep: boolean;
  /** Whether the planned writes fit in one transaction, or else why not. */
  readonly atomicity: Atomicity | undefined;
  /** Lets the writes skip the identical znodes, as long as the plan is current. */
  readonly reusable?: { readonly differences: PlannedDifferences; readonly counters: CounterTally };
}

/** Whether an interrupted run has written all znodes, so that only the counters remain. */
export const isCopyFinished = ({ checkpoint }: PreparedCopy): boolean => checkpoint?.phase === 'counters';

/** Lets the counters of new znodes be kept, unless the user has decided. An import of a move's archive moves back. */
export async function keepCreatedCounters({ kind, opened, keepCounters, counters }: PreparedCopy): Promise<void> {
  const isMove = kind === 'move' || opened.file?.metadata.changes === 'move';
  if (keepCounters === undefined) await counters.keepCreatedCounters(isMove ? 'move' : 'copy');
}

export async function planCopy(run: TransferJobRun, copy: PreparedCopy): Promise<CopyPlan> {
  const { plansFirst = false } = run.options;
  const unplanned = { hazards: [], hasCountersToKeep: true, atomicity: plansFirst ? 'unplanned' : undefined } as const;
  if (isCopyFinished(copy)) return unplanned;

  const isEmpty = plansFirst && (await isTargetEmpty(run, copy.to));
  if (plansFirst && !(isEmpty && canStream(run, copy)))
    return makePlan(run, copy, !isEmpty || copy.opened.file === undefined);

  await copy.exclusions?.finish(false);
  return unplanned;
}

/** A script that only streams a large source into an empty target has no conflict to find, and would take twice as long. */
function canStream({ hazards }: TransferJobRun, { opened, savedPlan, keepIgnored }: PreparedCopy): boolean {
  const isQuick = opened.file === undefined ? opened.nodesTotal === 1 : opened.file.nodes <= SMALL_FILE_ZNODES;
  return !isQuick && !hazards.asks && savedPlan === undefined && keepIgnored === undefined;
}

async function makePlan(run: TransferJobRun, copy: PreparedCopy, readsEnsemble: boolean): Promise<CopyPlan> {
  const { to, watch } = copy;
  await watch?.holdIfBusy();
  await watch?.restart();
  run.begin('checking', copy.opened.nodesTotal);

  const differenceRecorder = new DifferenceRecorder(to.path);
  const atomicity = new AtomicityCheck(run, to, (await run.prepare(to)).chroot, copy.keepCounters);
  const pins = createPins(run, copy);
  let conflict: JobNodeResult | undefined;
  const dryRun = run.createDryRun((items) => {
    conflict ??= items.find(({ action, reason }) => action === 'fail' && reason === 'exists');
  }, readsEnsemble);

  const readers = [differenceRecorder.read, atomicity.read, ...(pins ? [pins.read] : [])];
  const pass = await beginDryPass(dryRun, { ...copy, differenceRecorder, readers });
  try {
    await showCopy(dryRun, pass, run);
    pass.counters.finishPass();
  } catch (error) {
    // The job ends with the plan's error. Its report must also name the conflict, and the hazards that were found.
    dryRun.report.flush();
    if (conflict !== undefined) run.report.add(conflict);
    run.hazards.add(dryRun.hazards.findings);
    throw error;
  }

  const differences = differenceRecorder.finish();
  const fit = await atomicity.finish(dryRun.hazards.hasUnwritable);
  // A resumed job has already written, so it finishes even if its source changes.
  if (!run.resumed) await watch?.finish(dryRun);
  return {
    dryRun,
    hazards: dryRun.hazards.findings,
    selection: pins?.selection,
    hasCountersToKeep: pass.counters.hasCountersToKeep,
    atomicity: fit,
    ...(differences !== null && { reusable: { differences, counters: dryRun.counters } }),
  };
}

/** The writes read both sides again, so they are tied to the steps that were compared with the saved plan. */
function createPins(run: TransferJobRun, copy: PreparedCopy) {
  const { savedPlan } = copy;
  if (savedPlan === undefined) return null;

  const sides = { ...copy, run };
  const rows: ReviewSelection['rows'][number][] = [];
  const read: StepReader = (step) => {
    if (isReported(step) && savedPlan.find(sides, step.path) !== undefined)
      rows.push({ path: step.path, token: computeToken(run.deps.tools, step) });
  };
  return { read, selection: { rows, createsAfter: null, atomic: false, isStrict: true } as const };
}

/** Returns a pass of `dryRun` over the remaining znodes. It has its own counters. */
async function beginDryPass(dryRun: TransferJobRun, options: PassOptions): Promise<PassOptions> {
  const counters = new SequenceCounterCopier(dryRun, options.from, options.to, options.counters.keeps);
  // A dry run must not make the postponed writes of the interrupted run.
  const pass = { ...options, counters, checkpoint: options.checkpoint && { ...options.checkpoint, postponed: [] } };
  await keepCreatedCounters(pass);
  return pass;
}

/**
 * Shows the steps of a dry run or a plan. It compares them with the saved plan, and checks the exclusions against the
 * paths that it has read.
 *
 * @param job The run whose progress is shown.
 */
export async function showCopy(dryRun: TransferJobRun, pass: PassOptions, job = dryRun): Promise<void> {
  const sides = { ...pass, run: dryRun };
  const check = pass.savedPlan?.createCheck(sides);
  const fields = createFieldCheck(pass);
  const readers = [...(pass.readers ?? []), check?.read, fields?.read, pass.recorder?.createReader(sides), pass.reader];

  try {
    await writeSubtree(dryRun, { ...pass, readers: readers.filter((each) => each !== undefined) });
  } catch (error) {
    if (error instanceof UsageError && error.code === 'Exists') {
      await pass.exclusions?.finish(false);
      await noteHazardsOfOverwrite(dryRun, pass, job);
    }
    throw error;
  }

  await check?.finish();
  fields?.finish(dryRun, job, pass.to.path);
  // After a checkpoint, the plan covers only a part of the target, and the first run has confirmed the deletions.
  if (pass.checkpoint === null) recordTargetSize(dryRun, pass);
  await pass.exclusions?.finish(true);
}

/** A pass over a part of the subtree cannot tell that an ignored field matches nothing. */
function createFieldCheck({ keepIgnored, checkpoint, only, review }: PassOptions): UnmatchedFieldCheck | undefined {
  const isWhole = checkpoint === null && only === null && review === undefined;
  return keepIgnored && isWhole ? new UnmatchedFieldCheck(keepIgnored) : undefined;
}

/** A conflict ends a plan, and advises the policy `overwrite`. The refusal must name the options for that too. */
async function noteHazardsOfOverwrite(ended: TransferJobRun, pass: PassOptions, job: TransferJobRun): Promise<void> {
  const { kind, savedPlan, review, opened } = pass;
  if (kind === 'move' || savedPlan !== undefined || review !== undefined) return;
  if ((opened.nodesTotal ?? opened.file?.nodes ?? Infinity) > MAX_ZNODES_PLANNED_AFTER_CONFLICT) return;

  const dryRun = job.createDryRun(() => undefined, true);
  const copy = { ...pass, policy: 'overwrite', readers: [], differenceRecorder: undefined } as const;
  const overwrite = await beginDryPass(dryRun, { ...copy, valueChecks: createValueChecks(copy) });

  // The job's report counts only the znodes up to the conflict.
  const { nodes, nodesTotal } = job.meter;
  job.meter.begin(nodesTotal);
  await writeSubtree(dryRun, overwrite).finally(() => job.meter.begin(nodesTotal, nodes));
  if (pass.checkpoint === null) recordTargetSize(dryRun, pass);
  ended.hazards.add(dryRun.hazards.findings);
}

/**
 * The policy `unchanged` needs versions to recognize later changes, and only our own format has them. For any other
 * file, this plans the job to find writes that may revert such a change.
 *
 * @throws UsageError BadOptions if it would change or delete a znode, or create one that may have been deleted.
 */
export async function assertNoPossibleRevert(run: TransferJobRun, copy: PreparedCopy): Promise<void> {
  const { opened, policy, to } = copy;
  const lacksVersions = opened.file !== undefined && opened.file.metadata.format !== 'zooscope';
  if (policy !== 'unchanged' || !lacksVersions || run.resumed || isReviewed(copy)) return;
  if (await isTargetEmpty(run, to)) return;

  let deletes = false;
  const findDeletions: StepReader = ({ action, reason }) => {
    deletes ||= action === 'remove' || reason === 'writesFailed';
  };
  const dryRun = run.createDryRun(() => undefined, true);
  const checks = { createJobRule: () => rejectPossibleReverts(to.path), readers: [findDeletions] };

  await writeSubtree(dryRun, await beginDryPass(dryRun, { ...copy, ...checks, ignoresAccess: true }));
  if (deletes) throw new UsageError('BadOptions', jobMessages.importWithoutVersions());
}
