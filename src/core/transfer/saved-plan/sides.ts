/** Records the two sides of a plan, and checks them on the machine that applies it. */

import type { KeyedMessage } from '../../base/keyed-message.ts';
import { compareWithFingerprint, readEnsembleFingerprint } from '../../client/ensemble-fingerprint.ts';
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
    const fingerprint = await run.endpoint(side).read((client) => readEnsembleFingerprint(client, side.path));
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

async function findOtherSide(job: CopySides, plan: PlanSides): Promise<KeyedMessage | null> {
  const { run, from, to } = job;
  const isOther = async (side: LiveSubtreeRef, fingerprint: PlanSides['fingerprints']['source']): Promise<boolean> => {
    const match = await run.endpoint(side).read((client) => compareWithFingerprint(client, fingerprint));
    return match === 'other' || match === 'doubtful';
  };

  const target = await describeSide(job, to);
  if (target.path !== plan.target.path)
    return planMessages.otherTarget({ planned: plan.target.path, now: target.path });
  if (await isOther(to, plan.fingerprints.target))
    return planMessages.otherTargetEnsemble({ planned: plan.target.name });

  const named = { planned: plan.source.name };
  if (isLiveSource(from) !== (plan.fingerprints.source !== undefined))
    return isLiveSource(from) ? planMessages.needsFileSource(named) : planMessages.needsLiveSource(named);

  const source = await describeSide(job, from);
  if (source.path !== plan.source.path)
    return planMessages.otherSource({ planned: plan.source.path, now: source.path });
  const isOtherSource = isLiveSource(from) && (await isOther(from, plan.fingerprints.source));
  return isOtherSource ? planMessages.otherSourceEnsemble(named) : null;
}
