/** Records the two sides of a plan, and checks them on the machine that applies it. */

import type { KeyedMessage } from '../../base/keyed-message.ts';
import {
  addZnodeToFingerprint,
  compareWithFingerprint,
  readEnsembleFingerprint,
} from '../../client/ensemble-fingerprint.ts';
import { getStatIfReadable } from '../../client/znode-existence.ts';
import { planMessages } from '../../messages/plans.ts';
import { escapeForDisplay } from '../../model/display-escape.ts';
import { UsageError } from '../../model/errors.ts';
import type { LiveSubtreeRef, SubtreeRef } from '../api.ts';
import { getPathWithChroot } from '../path-guards.ts';
import { getSubtreeRoot } from '../read-subtree.ts';
import type { CopySides } from '../write/rule-context.ts';
import { isLiveSource } from './describe-writes.ts';
import type { PlanSide, SavedPlan } from './plan.ts';

export type PlanSides = Pick<SavedPlan, 'source' | 'target' | 'fingerprints'>;

/** A file's folder says nothing to the reader, and may reveal a user's name. */
const toFileName = (file: string): string => file.split(/[\\/]/).findLast((name) => name !== '') ?? file;

async function describeSide({ run }: CopySides, side: SubtreeRef): Promise<PlanSide> {
  const name = side.kind === 'live' ? side.source.name : side.input.name;
  if (!isLiveSource(side)) return { name: toFileName(name), path: escapeForDisplay(getSubtreeRoot(side)) };
  return { name, path: escapeForDisplay(getPathWithChroot({ client: await run.prepare(side), path: side.path })) };
}

export async function recordSides(job: CopySides): Promise<PlanSides> {
  const { run, from, to } = job;
  const readFingerprint = async (side: LiveSubtreeRef) => {
    await run.prepare(side);
    const fingerprint = await run
      .endpoint(side)
      .read(async (client) =>
        addZnodeToFingerprint(client, await readEnsembleFingerprint(client, side.path), side.path),
      );
    // It depends on the server that answers, so it would make equal plans differ.
    return { ...fingerprint, serverRun: undefined };
  };
  return {
    source: await describeSide(job, from),
    target: await describeSide(job, to),
    fingerprints: {
      ...(isLiveSource(from) && { source: await readFingerprint(from) }),
      target: await readFingerprint(to),
    },
  };
}

/** @throws UsageError PlanMismatch if the job has other paths or ensembles than the plan. */
export async function checkSides(job: CopySides, plan: PlanSides): Promise<void> {
  const problem = await findOtherSide(job, plan);
  if (problem !== null) throw new UsageError('PlanMismatch', problem);
}

/** @param mismatch The result if the side is on another ensemble. */
function findOtherEnsemble(
  { run }: CopySides,
  side: LiveSubtreeRef,
  fingerprint: PlanSides['fingerprints']['source'],
  mismatch: KeyedMessage,
): Promise<KeyedMessage | null> {
  return run.endpoint(side).read(async (client) => {
    const match = await compareWithFingerprint(client, fingerprint);
    if (match !== 'doubtful') return match === 'other' ? mismatch : null;

    // A session without its credentials does not recognize the right ensemble either.
    const isUnreadable = (await getStatIfReadable(client, side.path)) === undefined;
    return isUnreadable ? planMessages.unreadableSide({ path: escapeForDisplay(side.path) }) : mismatch;
  });
}

async function findOtherSide(job: CopySides, plan: PlanSides): Promise<KeyedMessage | null> {
  const { from, to } = job;
  const target = await describeSide(job, to);
  if (target.path !== plan.target.path)
    return planMessages.otherTarget({ planned: plan.target.path, now: target.path });

  const otherTarget = planMessages.otherTargetEnsemble({ planned: plan.target.name });
  const targetProblem = await findOtherEnsemble(job, to, plan.fingerprints.target, otherTarget);
  if (targetProblem !== null) return targetProblem;

  const named = { planned: plan.source.name };
  if (isLiveSource(from) !== (plan.fingerprints.source !== undefined))
    return isLiveSource(from) ? planMessages.needsFileSource(named) : planMessages.needsLiveSource(named);

  const source = await describeSide(job, from);
  if (source.path !== plan.source.path)
    return planMessages.otherSource({ planned: plan.source.path, now: source.path });
  if (!isLiveSource(from)) return null;
  return findOtherEnsemble(job, from, plan.fingerprints.source, planMessages.otherSourceEnsemble(named));
}
