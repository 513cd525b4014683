/** Records the outcome of each write in the job's report, in the job's log and in the undo history. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import { isUnwritable } from '../../model/skip-reasons.ts';
import type { JobNodeResult } from '../api.ts';
import type { SequenceCounterCopier } from '../counters/counter-copier.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import type { TransferJobRun } from '../run.ts';
import { createNewZnodeJournalEntry } from './before-images.ts';
import { MAX_UNDOABLE_CREATES_PER_JOB, type CreatedZnodeJournalWriter } from './created-journal.ts';
import { describeUnwritable } from './node-reports.ts';
import type { WritePipelineHooks } from './pipeline.ts';
import type { NodeWriteReport, NoRequestPlanStep, WriteStep } from './plan.ts';
import type { PlannedDifferences } from './planned-differences.ts';
import type { TransferWritePlanner } from './planner.ts';
import type { JobWriteOutcome } from './perform-write.ts';
import type { TemporaryAclTracker } from './temporary-acls.ts';
import { estimateUndoBytes } from '../../model/undo-size.ts';

export const DENIED_ACTIONS = { create: 'create', remove: 'delete', change: 'setData' } as const;

export interface WritePipelineHookDeps {
  readonly run: TransferJobRun;
  readonly endpoint: TransferEnsembleConnection;
  /** The absolute path of the target. */
  readonly root: string;
  readonly planner: TransferWritePlanner;
  /** The journal of created znodes, or null if the job records nothing for undo. */
  readonly created: CreatedZnodeJournalWriter | null;
  readonly temporary: TemporaryAclTracker;
  readonly counters?: SequenceCounterCopier | undefined;
  readonly differences?: PlannedDifferences | undefined;
  readonly isMoveSource?: boolean;
  /** See `WritePassHooks`. */
  readonly inspectResult?: (item: JobNodeResult) => JobNodeResult;
}

export function createWritePipelineHooks(deps: WritePipelineHookDeps): WritePipelineHooks {
  const { run, root, planner, differences } = deps;
  let creates = 0;
  return {
    onSettled(step, report) {
      differences?.reportBefore(run, step.relative);
      if (step.kind === 'write' && step.second) return reportFinalAcl(run, step, report);
      if (report.action === 'create' && ++creates > MAX_UNDOABLE_CREATES_PER_JOB) {
        run.report.warn('undoLimit', toAbsolutePath(root, step.relative));
      } else run.report.undoBytes += estimateRecordedBytes(report);
      run.report.serverHeap.add(report);
      const isUnwritten = report.action === 'leave' || report.action === 'fail';
      if (isUnwritten && report.reason !== null) deps.counters?.markSkipped(toAbsolutePath(root, step.relative));
      if (report.action === 'create') deps.counters?.markCreated(toAbsolutePath(root, step.relative));
      if (report.reason === 'NoAuth' || report.warnings?.includes('needsAuth')) noteDenial(deps, step, report);
      const isLeftBehind = deps.isMoveSource === true && report.action === 'fail';
      reportZnode(deps, step, isLeftBehind ? { ...report, message: describeKeptSource(root, step) } : report);
    },
    onFinalOutcome(step, outcome, maybeApplied) {
      trackTemporaryAcl(deps.temporary, step, outcome, maybeApplied);
      updateJournal(deps, step, outcome, maybeApplied);
      const isCreated = outcome.kind === 'done' && (outcome.created !== undefined || maybeApplied);
      if (step.imaged === null && !step.second && !isCreated) deps.counters?.markNotCreated(step.path);
      if (step.act.kind === 'create' && outcome.kind === 'done' && outcome.created !== undefined)
        deps.counters?.copies?.add(step.path, step.act.want, outcome.created);
    },
    onSuppressed(step) {
      if (step.second) return;
      if (step.act.kind === 'create') deps.counters?.markSkipped(step.path);
      run.report.count('leave', 'below');
      run.count(step.relative, 0);
    },
    onCheckpoint({ at, postponed }) {
      differences?.reportBefore(run, at);
      run.checkpoint(at, postponed, null);
    },
    onBeforeRetry: (rechecks) => planner.saveRetryImages(rechecks),
  };
}

/** A move's report lists the paths of the target. */
const describeKeptSource = (root: string, { relative }: { readonly relative: string }): string =>
  `its source ${toAbsolutePath(root, relative)} could not be deleted, so both exist now`;

function noteDenial(deps: WritePipelineHookDeps, step: NoRequestPlanStep | WriteStep, report: NodeWriteReport): void {
  const { plannedAction, differences } = report;
  const kind = plannedAction ?? (step.kind === 'write' ? step.act.kind : report.action);
  const setsData = differences.includes('data');
  // A dry run can predict the denial of either write. A real job reports NoAuth only for the data.
  if ((plannedAction ?? report.action) === 'change' && setsData && differences.includes('acl')) return;
  if (kind !== 'create' && kind !== 'remove' && kind !== 'change') return;
  const action = kind === 'change' && !setsData ? 'setAcl' : DENIED_ACTIONS[kind];
  deps.run.noteDenial(deps.endpoint, { action, path: toAbsolutePath(deps.root, step.relative) });
}

function estimateRecordedBytes({ action, differences, dataLength, previousDataLength }: NodeWriteReport): number {
  if (action === 'create') return estimateUndoBytes(1);
  if (action === 'remove') return estimateUndoBytes(1, dataLength);
  // A change of both the data and the ACL has two entries, and each holds the data.
  return action === 'change' ? differences.length * estimateUndoBytes(1, previousDataLength) : 0;
}

function trackTemporaryAcl(
  temporary: TemporaryAclTracker,
  step: WriteStep,
  outcome: JobWriteOutcome,
  maybeApplied: boolean,
): void {
  const { act, finalAcl } = step;
  if (finalAcl !== undefined && act.kind !== 'remove' && (outcome.kind === 'done' || maybeApplied)) {
    temporary.add(step.path, finalAcl, act.kind === 'create' ? act.acl : (act.acl?.value ?? null));
  }
  if (step.second && (outcome.kind === 'done' || isLockedOut(outcome))) temporary.delete(step.path);
}

/**
 * Whether the server denied the session access to the znode. The job's temporary ACL would grant the session ADMIN. So
 * a denial shows that the final ACL has already replaced the temporary one.
 */
function isLockedOut(outcome: JobWriteOutcome): boolean {
  return outcome.kind === 'refused' && (outcome.reason === 'unreadable' || outcome.reason === 'NoAuth');
}

function updateJournal(
  { run, created }: WritePipelineHookDeps,
  step: WriteStep,
  outcome: JobWriteOutcome,
  maybeApplied: boolean,
): void {
  const { path, act } = step;
  const { before, tools } = run.deps;
  const isUncertain = maybeApplied || outcome.kind === 'ends';
  if (act.kind === 'change' && (outcome.kind === 'done' || isUncertain) && !step.second) before?.confirm?.(path);
  if (act.kind === 'create') {
    const stat = outcome.kind === 'done' ? (outcome.created ?? null) : null;
    if (stat !== null || isUncertain) before?.confirm?.(path, stat);
    if (stat !== null || maybeApplied) created?.add(createNewZnodeJournalEntry(tools, path, act.want, stat));
  } else if (act.kind === 'change' && act.data !== null && outcome.kind === 'refused' && !maybeApplied) {
    before?.discard?.(path, 'setData');
  }
}

/**
 * Some znodes get their final ACL in a second write. This function reports that write only if it fails, because the
 * znode was already counted at its first write.
 */
function reportFinalAcl(run: TransferJobRun, step: WriteStep, report: NodeWriteReport): void {
  const { action, differences, reason, message, kind, dataLength } = report;
  if (action !== 'fail' && (action !== 'leave' || reason === 'unreadable')) return;
  run.report.add({ path: step.relative, action: 'fail', differences, reason: 'aclNotSet', message, kind, dataLength });
}

function reportZnode(
  { run, root, inspectResult = (item) => item }: WritePipelineHookDeps,
  step: NoRequestPlanStep | WriteStep,
  report: NodeWriteReport,
): void {
  const absolutePath = toAbsolutePath(root, step.relative);
  const warnings = selectWarnings(step, report);
  for (const warning of warnings ?? []) run.report.warn(warning, absolutePath);
  if (isLossyDeletion(report) && run.deps.before?.isArchive === true) run.report.warn('notRestorable', absolutePath);

  const leftOut = step.kind === 'note' && step.leftOut;
  if (run.options.dryRun && isUnwritable(report, leftOut))
    run.hazards.raise('writeFails', absolutePath, describeUnwritable(report));

  if (isListed(step, report, run.options.dryRun))
    run.report.add(inspectResult(toReportItem(step.relative, report, warnings)), leftOut);
  else run.report.count(report.action, leftOut ? report.reason : null);

  run.count(step.relative, report.dataLength);
}

/** Warnings apply to a znode that is written, or that the plan found identical. A skipped or failed znode has none. */
function selectWarnings(step: NoRequestPlanStep | WriteStep, report: NodeWriteReport): NodeWriteReport['warnings'] {
  const { action } = report;
  const isWritten = action === 'create' || action === 'change' || action === 'remove';
  const isPlannedAsIdentical = action === 'same' && step.kind === 'note';
  return isWritten || isPlannedAsIdentical ? report.warnings : undefined;
}

/** Whether the znode is deleted, and its before-image is not enough to restore it. */
function isLossyDeletion({ action, kind, warnings }: NodeWriteReport): boolean {
  return action === 'remove' && (kind === 'ephemeral' || warnings?.includes('notUndoable') === true);
}

/** Whether the report has an item for the znode. Otherwise the znode is only counted. */
function isListed(step: NoRequestPlanStep | WriteStep, { action, review }: NodeWriteReport, dryRun: boolean): boolean {
  if (step.kind === 'note' && step.silent) return false;
  if (action === 'same') return dryRun && review === undefined;
  return true;
}

function toReportItem(path: string, report: NodeWriteReport, warnings: NodeWriteReport['warnings']): JobNodeResult {
  const { action, differences, reason, message, kind, dataLength, review, plannedAction } = report;
  return {
    path,
    action,
    differences,
    reason,
    message,
    kind,
    dataLength,
    ...(warnings && { warnings }),
    ...(review && { review }),
    ...(plannedAction && { plannedAction }),
  };
}
