/** Adds the result of each znode to the job's report. A job and its dry run report alike. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import type { ValueDetails } from '../../model/value-details.ts';
import type { JobNodeResult } from '../api.ts';
import type { SequenceCounterCopier } from '../counters/counter-copier.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import type { TransferJobRun } from '../run.ts';
import { MAX_UNDOABLE_CREATES_PER_JOB } from './created-journal.ts';
import type { NodeWriteReport, NoRequestPlanStep, WriteStep } from './plan.ts';

export const DENIED_ACTIONS = { create: 'create', remove: 'delete', change: 'setData' } as const;

export type ResultDetails = ValueDetails & Pick<JobNodeResult, 'review'>;
type SettledStep = NoRequestPlanStep | WriteStep;

export interface ResultReporterDeps {
  readonly run: TransferJobRun;
  readonly endpoint: TransferEnsembleConnection;
  /** The absolute path of the target. */
  readonly root: string;
  readonly counters?: SequenceCounterCopier | undefined;
}

export class ResultReporter {
  readonly #deps: ResultReporterDeps;
  creates = 0;

  constructor(deps: ResultReporterDeps) {
    this.#deps = deps;
  }

  report(step: SettledStep, report: NodeWriteReport, details?: ResultDetails | null): void {
    const { run, root, counters } = this.#deps;
    const { action, reason } = report;
    const path = toAbsolutePath(root, step.relative);
    if (action === 'create') counters?.markCreated(path);
    if ((action === 'leave' || action === 'fail') && reason !== null) counters?.markSkipped(path);
    if (reason === 'NoAuth' || report.warnings?.includes('needsAuth')) this.#noteDenial(path, step, report);

    const warnings = selectWarnings(step, report);
    this.#warn(path, report, warnings);

    const leftOut = step.kind === 'note' && step.leftOut;
    const isListed = !(step.kind === 'note' && step.silent) && (action !== 'same' || run.options.dryRun);
    if (isListed) run.report.add(toReportItem(step.relative, report, warnings, details), leftOut);
    else run.report.count(action, leftOut ? reason : null);
    run.count(step.relative, report.dataLength);
  }

  #warn(path: string, report: NodeWriteReport, warnings: NodeWriteReport['warnings']): void {
    const { report: results, deps } = this.#deps.run;
    for (const warning of warnings ?? []) results.warn(warning, path);
    if (report.action === 'create' && ++this.creates > MAX_UNDOABLE_CREATES_PER_JOB) results.warn('undoLimit', path);
    if (isLossyDeletion(report) && deps.before?.isArchive === true) results.warn('notRestorable', path);
  }

  #noteDenial(path: string, step: SettledStep, { action, plannedAction, differences }: NodeWriteReport): void {
    const kind = plannedAction ?? (step.kind === 'write' ? step.act.kind : action);
    const setsData = differences.includes('data');
    // A dry run can predict the denial of either write. A real job reports NoAuth only for the data.
    if ((plannedAction ?? action) === 'change' && setsData && differences.includes('acl')) return;
    if (kind !== 'create' && kind !== 'remove' && kind !== 'change') return;

    const { run, endpoint } = this.#deps;
    run.noteDenial(endpoint, { action: kind === 'change' && !setsData ? 'setAcl' : DENIED_ACTIONS[kind], path });
  }
}

/** Warnings apply to a znode that is written, or that the plan found identical. A skipped or failed znode has none. */
function selectWarnings(step: SettledStep, { action, warnings }: NodeWriteReport): NodeWriteReport['warnings'] {
  const isWritten = action === 'create' || action === 'change' || action === 'remove';
  const isPlannedAsIdentical = action === 'same' && step.kind === 'note';
  return isWritten || isPlannedAsIdentical ? warnings : undefined;
}

/** Whether the znode is deleted, and its before-image is not enough to restore it. */
function isLossyDeletion({ action, kind, warnings }: NodeWriteReport): boolean {
  return action === 'remove' && (kind === 'ephemeral' || warnings?.includes('notUndoable') === true);
}

function toReportItem(
  path: string,
  { action, differences, reason, message, kind, dataLength, plannedAction }: NodeWriteReport,
  warnings: NodeWriteReport['warnings'],
  details: ResultDetails | null | undefined,
): JobNodeResult {
  return {
    path,
    action,
    differences,
    reason,
    message,
    kind,
    dataLength,
    ...(warnings && { warnings }),
    ...(plannedAction && { plannedAction }),
    ...details,
  };
}
