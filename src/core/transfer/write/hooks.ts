/** Records the outcome of each write in the job's report, in the job's log and in the undo history. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import type { TransferJobRun } from '../run.ts';
import { createNewZnodeJournalEntry } from './before-images.ts';
import type { CreatedZnodeJournalWriter } from './created-journal.ts';
import type { JobWriteOutcome } from './perform-write.ts';
import type { WritePipelineHooks } from './pipeline.ts';
import type { NodeWriteReport, WriteStep } from './plan.ts';
import type { PlannedDifferences } from './planned-differences.ts';
import type { TransferWritePlanner } from './planner.ts';
import { ResultReporter, type ResultReporterDeps } from './report-result.ts';
import type { TemporaryAclTracker } from './temporary-acls.ts';

export interface WritePipelineHookDeps extends ResultReporterDeps {
  readonly planner: TransferWritePlanner;
  /** The journal of created znodes, or null if the job records nothing for undo. */
  readonly created: CreatedZnodeJournalWriter | null;
  readonly temporary: TemporaryAclTracker;
  readonly differences?: PlannedDifferences | undefined;
  readonly isMoveSource?: boolean;
}

export function createWritePipelineHooks(deps: WritePipelineHookDeps): WritePipelineHooks {
  const { run, root, planner, differences } = deps;
  const reporter = new ResultReporter(deps);
  return {
    onSettled(step, report) {
      differences?.reportBefore(run, step.relative);
      if (step.kind === 'write' && step.second) return reportFinalAcl(run, step, report);
      if (report.action === 'same' && countEarlierWrite(run, step.relative, report)) return;

      const isLeftBehind = deps.isMoveSource === true && report.action === 'fail';
      reporter.report(step, isLeftBehind ? { ...report, message: describeKeptSource(root, step) } : report);
    },
    onFinalOutcome(step, outcome, maybeApplied) {
      trackTemporaryAcl(deps.temporary, step, outcome, maybeApplied);
      journalCreate(deps, step, outcome, maybeApplied);
      journalChange(deps, step, outcome, maybeApplied);
      const isCreated = outcome.kind === 'done' && (outcome.created !== undefined || maybeApplied);
      if (step.imaged === null && !step.second && !isCreated) deps.counters?.markNotCreated(step.path);
      if (step.act.kind === 'create' && outcome.kind === 'done' && outcome.created !== undefined)
        deps.counters?.copies?.add(step.path, step.act.want, outcome.created);
    },
    onUnknownOutcome: ({ act, path }) => run.noteUnknownWrite({ action: act.kind, path }),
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

/** A znode that an earlier run was about to write, and that is identical now, counts as written by this job. */
function countEarlierWrite(run: TransferJobRun, relative: string, { dataLength }: NodeWriteReport): boolean {
  const action = run.log.findEarlierWrite(relative);
  if (action !== 'create' && action !== 'change') return false;

  run.report.count(action);
  run.count(relative, dataLength);
  return true;
}

/** A move's report lists the paths of the target. */
const describeKeptSource = (root: string, { relative }: { readonly relative: string }): string =>
  `its source ${toAbsolutePath(root, relative)} could not be deleted, so both exist now`;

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

function journalCreate(
  { run, created }: WritePipelineHookDeps,
  { path, act }: WriteStep,
  outcome: JobWriteOutcome,
  maybeApplied: boolean,
): void {
  if (act.kind !== 'create') return;

  const { before, tools } = run.deps;
  const stat = outcome.kind === 'done' ? (outcome.created ?? null) : null;
  if (stat !== null || maybeApplied || outcome.kind === 'ends') before?.confirm?.(path, stat);
  if (stat !== null || maybeApplied) created?.add(createNewZnodeJournalEntry(tools, path, act.want, stat));
}

function journalChange(
  { run }: WritePipelineHookDeps,
  { path, act, second }: WriteStep,
  outcome: JobWriteOutcome,
  maybeApplied: boolean,
): void {
  if (act.kind !== 'change') return;

  const { before } = run.deps;
  if ((outcome.kind === 'done' || outcome.kind === 'ends' || maybeApplied) && !second) before?.confirm?.(path);
  if (act.data !== null && outcome.kind === 'refused' && !maybeApplied) before?.discard?.(path, 'setData');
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
