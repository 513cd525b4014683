/** Runs a copy, a move or a recursive ACL change of the console: it shows the plan, asks, and then reports the job. */

import { noteJobResults } from '#app/writes/service/journaled-job.ts';
import { describeHazardWithAdvice } from '#core/model/hazard-refusal.ts';
import { failsDryRun, limitsUndo, omitRepeatedWarnings, type HazardKind } from '#core/model/hazards.ts';
import type { JobWarning } from '#core/model/job-warnings.ts';
import { isWrittenWithoutAcl } from '#core/model/skip-reasons.ts';
import { chooseTypedName, type JobEffects } from '#core/model/typed-name.ts';
import { findCommonAncestor } from '#core/model/znode-path.ts';
import type { HazardAnswer, JobNodeResult, JobOptions, JobResult, JobSpec } from '#core/transfer/api.ts';
import { planAskAndApply, type Consent, type JobPlan } from '#core/transfer/driver.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';
import { createCommandError } from '../console-error.ts';
import { toZnodeLinkSegment } from '../formats.ts';
import type { CommandInvocation } from '../invocation.ts';
import type { ConsoleSession } from '../ports.ts';
import { confirmWrite, throwIfSessionReadOnly, type WriteRiskLevel } from './confirm-write.ts';
import { createDryRunRefusal, listFlagAcceptances, throwIfScriptHasHazards } from './hazard-flags.ts';
import {
  createReadingJobRunner,
  loadJobFactory,
  MAX_LISTED_PATHS,
  MAX_ZNODES_PER_DELETION,
  printCountersNotKept,
  printPathPreview,
  printWarnings,
  runConsoleJob,
  type ConsoleJobDeps,
  type ConsoleJobResult,
} from './subtree-jobs.ts';
import { getUndoIdField, printUndoHint, pushUndoEntry, toConsoleWriteSession } from './undo-stack.ts';

export interface CopyFlags {
  readonly inheritsAcls?: boolean;
  readonly skipIgnored?: boolean | undefined;
}

interface ConfirmedJobRequest extends CopyFlags {
  readonly work: Extract<JobSpec, { kind: 'write' | 'move' | 'setAcl' }>;
  /** The session that the job writes to. Defaults to the console's session. */
  readonly session?: ConsoleSession;
  readonly weight?: WriteRiskLevel;
  readonly nodesMax?: number | undefined;
  /** The ACL of new znodes. Existing ones then keep theirs. */
  readonly newAcl?: JobOptions['newAcl'];
  /** The hazards that the operands accept, in addition to those of the flags. */
  readonly accepts?: readonly HazardKind[];
}

interface ConfirmedJob extends ConfirmedJobRequest {
  readonly session: ConsoleSession;
  readonly weight: WriteRiskLevel;
  /** The absolute path of the target. */
  readonly root: string;
  readonly options: Partial<JobOptions>;
}

interface SampledChange {
  readonly path: string;
  readonly action: 'create' | 'change' | 'remove';
}

interface ConsolePlan extends JobPlan {
  readonly preview: ConsoleJobResult;
  /** The number of znodes to write. The dry run of a move ends before it would delete the sources. */
  readonly total: number;
  readonly hasWrites: boolean;
  readonly effects: JobEffects;
  /** Prints the first changes. */
  readonly print: () => void;
}

/** An overwritten znode that keeps its hidden ACL has only a warning. */
const lacksWantedAcl = (item: JobNodeResult): boolean =>
  isWrittenWithoutAcl(item) && !(item.action === 'change' && item.reason === 'aclMasked');

export async function runConfirmedJob(call: CommandInvocation, request: ConfirmedJobRequest): Promise<void> {
  const { work, session = call.session, weight = 'many', inheritsAcls, skipIgnored, newAcl, accepts = [] } = request;
  const acl = !inheritsAcls && newAcl === undefined;
  const options = { acl, newAcl, skipIgnored, accepts: [...listFlagAcceptances(call), ...accepts] };
  let job: ConfirmedJob = {
    ...request,
    session,
    weight,
    options,
    root: work.kind === 'setAcl' ? work.at.path : work.to.path,
  };
  throwIfSessionReadOnly(session);

  await planAskAndApply({
    async plan() {
      const plan = await planJob(call, job);
      if (plan.hazards.some(({ kind }) => kind === 'sourceChanged'))
        job = { ...job, options: { ...options, isSourceBusy: true } };
      return plan;
    },
    ask: (plan) => askAboutPlan(call, job, plan),
    apply: (plan, consent) => applyPlan(call, job, plan, consent),
  });
}

async function planJob(call: CommandInvocation, { work, root, options }: ConfirmedJob): Promise<ConsolePlan> {
  const { dryRun } = call.scope.flags;
  // After a prompt, the job must overwrite and delete only what the user has seen.
  const isReviewed = work.kind !== 'setAcl' && work.policy === 'overwrite' && call.output.canAsk;
  const plannedLogin = dryRun ? 'unknown' : 'same';
  const runDryRun = createReadingJobRunner(
    call,
    isReviewed ? { ...work, review: 'list' } : work,
    work.kind === 'write' ? { ...options, plannedLogin } : options,
  );

  const rows: { path: string; token: string }[] = [];
  const sample: SampledChange[] = [];
  const deletions: SampledChange[] = [];
  let changesAcl = work.kind === 'setAcl';
  const onItem = ({ action, review, differences, path: relative }: JobNodeResult, path: string): void => {
    changesAcl ||= action === 'change' && differences.includes('acl');
    if (review?.token != null) rows.push({ path: relative, token: review.token });
    if ((action === 'create' || action === 'change') && sample.length < MAX_LISTED_PATHS) sample.push({ path, action });
    if (action === 'remove' && deletions.length < MAX_ZNODES_PER_DELETION) deletions.push({ path, action });
  };
  const preview = await runConsoleJob(call, root, runDryRun, onItem, lacksWantedAcl);

  const { create, change, remove } = preview.counts;
  const { advanced = 0, versions = 0 } = preview.counters ?? {};
  const total = create + change + remove;
  const raisesCounters = work.kind !== 'setAcl' && work.keepCounters === true && advanced + versions > 0;
  return {
    preview,
    hazards: preview.hazards ?? [],
    selection: isReviewed ? { rows, createsAfter: null, atomic: false } : undefined,
    total,
    hasWrites: total + advanced + versions > 0 || work.kind === 'move',
    effects: {
      writes: total + advanced + versions,
      deletes: work.kind === 'move' || remove > 0,
      changesAcl,
      isIrreversible: raisesCounters || preview.warnings.some(({ kind }) => limitsUndo(kind)),
    },
    print() {
      printPathPreview(call, sample, create + change);
      printPathPreview(call, deletions, remove, dryRun ? deletions.length : MAX_LISTED_PATHS);
    },
  };
}

async function askAboutPlan(
  call: CommandInvocation,
  job: ConfirmedJob,
  plan: ConsolePlan,
): Promise<HazardAnswer | null> {
  const { work, session, weight, root } = job;
  const { preview, hazards, total } = plan;
  assertPreviewPassed(call, job, plan);
  showWarnings(call, job, plan);
  if (call.scope.flags.dryRun) failIncompleteDryRun(plan);
  if (!plan.hasWrites) return null;

  // With a hazard, even `skip_prompt` asks.
  const riskLevel = hazards.length > 0 ? 'many' : weight;
  const what =
    work.kind === 'move'
      ? call.text('willMove', { path: work.from.path, nodes: total })
      : call.text('willChangeMany', { path: root, ...preview.counts });
  const wasConfirmed = await confirmWrite(call, {
    riskLevel,
    session,
    what,
    record: { bytes: preview.undoBytes },
    preview: plan.print,
    name: riskLevel === 'many' ? chooseTypedName(plan.effects, root, session.name) : undefined,
  });
  return wasConfirmed ? 'accept' : null;
}

/**
 * A copy is judged by its hazards. Another job runs only if its whole preview is free of skips. A failed preview also
 * names the hazards that it has found, because they would refuse the next run.
 */
function assertPreviewPassed(call: CommandInvocation, { work, weight }: ConfirmedJob, plan: ConsolePlan): void {
  const { preview, hazards } = plan;
  try {
    preview.throwIfEnded();
    if (work.kind !== 'write') preview.check(true);
  } catch (error) {
    const { dryRun, yes } = call.scope.flags;
    if (hazards.length > 0 && weight === 'many' && !yes && !dryRun && !call.output.canAsk) call.note('notConfirmed');
    printWarnings(call, hazards, describeHazardWithAdvice);
    throw error;
  }
}

/** @throws ConsoleError if the job is larger than allowed, or HazardRefusal if nobody can be asked about a hazard. */
function showWarnings(call: CommandInvocation, job: ConfirmedJob, { preview, hazards, total }: ConsolePlan): void {
  const { work, weight, nodesMax = 0 } = job;
  preview.warn(work.kind === 'move');
  printWarnings(call, omitRepeatedWarnings(preview.warnings, hazards));
  if (nodesMax > 0 && total > nodesMax) throw createCommandError('moreThanAllowed', { nodes: total, most: nodesMax });

  throwIfScriptHasHazards(call, hazards, weight === 'many');
  printWarnings(call, hazards, describeHazardWithAdvice);
}

function failIncompleteDryRun({ preview, hazards, print }: ConsolePlan): void {
  if (!failsDryRun(hazards) && !preview.isIncomplete) return;

  print();
  if (failsDryRun(hazards)) throw createDryRunRefusal();
  preview.check(true);
}

async function applyPlan(
  call: CommandInvocation,
  job: ConfirmedJob,
  { preview, hasWrites }: ConsolePlan,
  consent: Consent,
): Promise<void> {
  if (!hasWrites) {
    preview.check(true);
    return call.note(preview.counts.leave > 0 ? 'allThere' : 'nothingToDo');
  }

  const { work, session, root } = job;
  let operationId: string | null = null;
  const runJob = async (listeners: ConsoleJobDeps): Promise<JobResult> => {
    const journaled = await prepareJob(call, job, consent, {
      ...listeners,
      onMoveCopied: (counters) => printCountersNotKept(call, counters, preview.counters),
    });
    const task = { kind: work.kind === 'write' ? 'copy' : work.kind, path: root } as const;
    return call.host.writer
      .runJob(toConsoleWriteSession(session), task, journaled, call.signal)
      .finally(() => (operationId = journaled.operationId));
  };

  const deleted: SampledChange[] = [];
  const onItem = ({ action }: JobNodeResult, path: string): void => {
    call.state.seen.delete(path);
    if (call.args.isEnabled('verbose'))
      call.printResult([`${action} `, toZnodeLinkSegment(path, maskZnodeNames(path))], { action, path });
    else if (action === 'remove' && work.kind !== 'move' && deleted.length < MAX_LISTED_PATHS)
      deleted.push({ path, action });
  };
  const { counts, check, warnings, mayMixStates } = await runConsoleJob(call, root, runJob, onItem, lacksWantedAcl);

  if (deleted.length > 0) printPathPreview(call, deleted, counts.remove);
  const isNew = ({ kind, count }: JobWarning): boolean =>
    !preview.warnings.some((shown) => shown.kind === kind && shown.count >= count);
  printWarnings(call, warnings.filter(isNew));
  pushUndoEntry(call, root, { profileId: session.profileId, operationId });
  call.printResult(null, { path: root, ...counts, ...(await getUndoIdField(call)) });
  call.note('changedMany', counts);
  printUndoHint(call);
  check();
  if (mayMixStates) throw createCommandError('copyNotConsistent');
}

async function prepareJob(call: CommandInvocation, job: ConfirmedJob, consent: Consent, deps: ConsoleJobDeps) {
  const { work, session, options } = job;
  const { selection } = consent;
  const spec = selection === undefined ? work : { ...work, review: selection };
  const accepts = [...(options.accepts ?? []), ...consent.accepts];

  const createJob = await loadJobFactory(call, { ...options, accepts });
  const operation = { ...toConsoleWriteSession(session).origin, kind: 'transfer', ...describeJob(work) } as const;
  return call.host.writer.prepareJob([operation], (before) =>
    createJob(spec, false, { ...deps, onItems: noteJobResults(before, job.root, deps.onItems) }, before),
  );
}

/** Returns the fields of the job's operation in the undo journal. */
function describeJob(spec: ConfirmedJobRequest['work']) {
  if (spec.kind === 'setAcl') return { path: spec.at.path, job: 'setAcl' };
  if (spec.kind === 'write') return { path: spec.to.path };
  const moved = { from: spec.from.path, to: spec.to.path };
  return { path: findCommonAncestor([moved.from, moved.to]), job: 'move', moved: [moved] };
}
