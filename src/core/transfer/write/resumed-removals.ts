/**
 * A checkpoint lists the parents that a job deletes after their children. The interrupted run has saved them, but their
 * ACL may have changed since, and an undo must not bring back the older one.
 */

import type { SessionIdentities } from '../../model/acl-rights.ts';
import { splitRelativePath, toAbsolutePath } from '../../model/relative-path.ts';
import type { UndoBeforeImageStore } from '../api.ts';
import { NO_FINDINGS } from '../findings.ts';
import type { DeferredNodeAction, JobCheckpoint } from '../job-log.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { createBeforeImages } from './before-images.ts';
import { createDecision } from './decide.ts';
import { toNodeWriteReport } from './node-reports.ts';
import type { ReadTargetZnodeFn } from './planner-options.ts';
import { isReported, toStep, type ZnodeStep } from './step.ts';
import { keepUnsavableZnodes } from './unsavable-znodes.ts';

export interface ResumedRemovalDeps {
  readonly run: TransferJobRun;
  /** The absolute path of the target. */
  readonly root: string;
  readonly session: SessionIdentities;
  readonly store: UndoBeforeImageStore;
  /** It must read ACLs. */
  readonly look: ReadTargetZnodeFn;
}

/**
 * Saves each parent again whose ACL has changed. One that cannot be saved any more is reported, and stays with its
 * ancestors.
 *
 * @returns The checkpoint from which the job continues.
 */
export async function saveParentsWithNewAcls(
  deps: ResumedRemovalDeps,
  checkpoint: JobCheckpoint,
): Promise<JobCheckpoint> {
  const names = splitRelativePath(checkpoint.at ?? '');
  let postponed: DeferredNodeAction[] = [];

  for (const action of checkpoint.postponed) {
    const isDue = action.act === 'remove' && !action.blocked && action.hasExcluded !== true;
    if (!isDue || (await saveIfChanged(deps, names.slice(0, action.depth).join('/'), action))) postponed.push(action);
    else postponed = postponed.map((ancestor) => ({ ...ancestor, blocked: true }));
  }
  return { ...checkpoint, postponed };
}

/** Returns whether the znode may still be deleted. */
async function saveIfChanged(
  deps: ResumedRemovalDeps,
  relative: string,
  { version, aversion }: DeferredNodeAction,
): Promise<boolean> {
  const { run, root, store, look } = deps;
  const path = toAbsolutePath(root, relative);

  const head = await look(path, relative, false);
  if (head === null || asNodeRecord(head)?.stat?.aversion === aversion) return true;

  const step = judgeRemoval(deps, relative, await look(path, relative, true));
  if (isReported(step) && step.action === 'leave') {
    run.report.add({ path: relative, ...toNodeWriteReport(step) }, true);
    return false;
  }

  const current = asNodeRecord(step.target);
  if (current !== null)
    await store.save(createBeforeImages(run.deps.tools, path, { kind: 'remove', version }, current, true));
  return true;
}

function judgeRemoval(
  { run, root, session }: ResumedRemovalDeps,
  path: string,
  target: ZnodeRecordOrSkippedEntry | null,
): ZnodeStep {
  const znode = {
    path,
    source: null,
    target,
    findings: NO_FINDINGS,
    hasChildren: true,
    parentAcls: null,
    isOwnChange: false,
  };
  return keepUnsavableZnodes(run, root, session)(toStep(znode, createDecision('remove'), null));
}
