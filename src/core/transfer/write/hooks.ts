/** Passes the outcome of each write on to the job's report, its log and History. */

import { absolutePath } from '../order.ts';
import type { JobRun } from '../run.ts';
import { creationImage } from './before.ts';
import { MAX_RECORDED_CREATES, type CreatedJournal } from './created-journal.ts';
import type { PipelineHooks } from './pipeline.ts';
import type { Note, NoteStep, WriteStep } from './plan.ts';
import type { Planner } from './planner.ts';
import type { Outcome } from './step.ts';
import type { TemporaryAcls } from './temporary-acls.ts';

export interface HookDeps {
  readonly run: JobRun;
  /** The absolute path of the target. */
  readonly root: string;
  readonly planner: Planner;
  /** Null if the job records nothing for undo. */
  readonly created: CreatedJournal | null;
  readonly temporary: TemporaryAcls;
}

export function createHooks(deps: HookDeps): PipelineHooks {
  const { run, root, planner } = deps;
  let creates = 0;
  return {
    settled(step, note) {
      if (step.kind === 'write' && step.second) return reportFinalAcl(run, step, note);
      if (note.action === 'create' && ++creates > MAX_RECORDED_CREATES) {
        run.report.warn('undoLimit', absolutePath(root, step.relative));
      }
      reportZnode(run, root, step, note);
    },
    answered(step, outcome, maybeApplied) {
      trackTemporaryAcl(deps.temporary, step, outcome, maybeApplied);
      updateJournal(deps, step, outcome, maybeApplied);
    },
    suppressed(step) {
      if (step.second) return;
      run.report.count('leave', 'below');
      run.count(step.relative, 0);
    },
    reached: ({ at, postponed }) => run.checkpoint(at, postponed, null),
    touching: (looks) => planner.touching(looks),
  };
}

function trackTemporaryAcl(temporary: TemporaryAcls, step: WriteStep, outcome: Outcome, maybeApplied: boolean): void {
  const { act, finalAcl } = step;
  if (finalAcl !== undefined && act.kind !== 'remove' && (outcome.kind === 'done' || maybeApplied)) {
    temporary.add(step.path, finalAcl, act.kind === 'create' ? act.acl : (act.acl?.value ?? null));
  }
  if (step.second && (outcome.kind === 'done' || isLockedOut(outcome))) temporary.delete(step.path);
}

/**
 * If the session can no longer read a znode's ACL, it has lost the ADMIN permission from the temporary ACL. The final
 * ACL must therefore be in place.
 */
function isLockedOut(outcome: Outcome): boolean {
  return outcome.kind === 'refused' && (outcome.reason === 'unreadable' || outcome.reason === 'NoAuth');
}

function updateJournal({ run, created }: HookDeps, step: WriteStep, outcome: Outcome, maybeApplied: boolean): void {
  const { path, act } = step;
  const { before, tools } = run.deps;
  if (act.kind === 'create') {
    const stat = outcome.kind === 'done' ? (outcome.created ?? null) : null;
    if (stat !== null || maybeApplied) created?.add(creationImage(tools, path, act.want, stat));
  } else if (outcome.kind === 'refused' && !maybeApplied) {
    if (act.kind === 'remove') before?.withdraw?.(path, 'delete');
    if (act.kind === 'change' && act.data !== null) before?.withdraw?.(path, 'setData');
    // Keep the image if this is a follow-up step, because the first step may have written an interim ACL.
    if (act.kind === 'change' && act.acl !== null && !step.second) before?.withdraw?.(path, 'setAcl');
  }
}

/** The znode was counted with its first step, so only a problem with its ACL remains to be reported. */
function reportFinalAcl(run: JobRun, step: WriteStep, note: Note): void {
  const { action, differences, reason, message, kind, dataLength } = note;
  if (action !== 'fail' && (action !== 'leave' || reason === 'unreadable')) return;
  run.report.add({ path: step.relative, action: 'fail', differences, reason: 'aclNotSet', message, kind, dataLength });
}

function reportZnode(run: JobRun, root: string, step: NoteStep | WriteStep, note: Note): void {
  const { action, differences, reason, message, kind, dataLength } = note;
  const path = step.relative;
  const isWritten = action === 'create' || action === 'change' || action === 'remove';
  const warnings = isWritten ? note.warnings : undefined;
  for (const warning of warnings ?? []) run.report.warn(warning, absolutePath(root, path));
  if (action === 'create') run.cautions.created(root, path);
  if (step.kind === 'note' && reason === 'hasChildren') run.deps.before?.withdraw?.(absolutePath(root, path), 'delete');
  const leftOut = step.kind === 'note' && step.leftOut;
  const isSilent = (step.kind === 'note' && step.silent) || (action === 'same' && !run.options.dryRun);
  const item = { path, action, differences, reason, message, kind, dataLength, ...(warnings && { warnings }) };
  if (isSilent) run.report.count(action, leftOut ? reason : null);
  else run.report.add(item, leftOut);
  run.count(path, dataLength);
}
