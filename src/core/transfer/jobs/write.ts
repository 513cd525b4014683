/**
 * The job that makes a target subtree match a source subtree. It is used to import, to copy, to restore, and to apply
 * selected differences.
 */

import { omitRepeatedWarnings } from '../../model/hazards.ts';
import type { HazardAnswer, JobSpec } from '../api.ts';
import { CopySourceWatch } from '../consistent/copy-source-watch.ts';
import { planAskAndApply, type Consent } from '../driver.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { policyAllowsRemoval } from '../options.ts';
import { createSelectionWalkFilter, filterSelectedEntries, openSubtreeForReading } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import type { ZnodeEntryStream } from '../walk/pairs.ts';
import { createMissingParents, deleteCreatedParents } from '../write/create-parents.ts';
import type { CopySpec, PreparedCopy } from './copy-pass.ts';
import {
  assertNoPossibleRevert,
  isCopyFinished,
  keepCreatedCounters,
  planCopy,
  showCopy,
  type CopyPlan,
} from './copy-plan.ts';
import { listExemptHazards, openCopy } from './open-copy.ts';
import { recordTargetSize } from './target-size.ts';
import { validateWriteTarget } from './validate-target.ts';
import { writeSubtree } from './write-subtree.ts';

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

/**
 * Copies the znodes and then handles their sequence counters.
 *
 * @returns The number of counters that could not be advanced.
 */
export async function copySubtree(
  run: TransferJobRun,
  spec: CopySpec,
  checkpoint: JobCheckpoint | null,
): Promise<number> {
  const copy = await openCopy(run, spec, checkpoint);
  await assertNoPossibleRevert(run, copy);
  await copy.watch?.holdAtStart();

  if (run.options.dryRun) await previewCopy(run, copy);
  else
    await planAskAndApply({
      plan: () => planCopy(run, copy),
      ask: (plan) => askAboutPlan(run, copy, plan),
      apply: (plan, consent) => applyCopy(run, copy, plan, consent),
    });

  await deleteParentsOfUndoneJob(run, copy);
  await finishCounters(run, copy);
  return copy.counters.failures;
}

async function previewCopy(run: TransferJobRun, copy: PreparedCopy): Promise<void> {
  run.hazards.accept(listExemptHazards(run, copy));
  await keepCreatedCounters(copy);

  await beginCopy(run, copy);
  await showCopy(run, copy);
  await copy.watch?.finish(run);
}

/**
 * Decides about all hazards at once. Returns the user's answer, or null if there was no question.
 *
 * @throws HazardRefusal, or the error with which the user has declined.
 */
async function askAboutPlan(run: TransferJobRun, copy: PreparedCopy, plan: CopyPlan): Promise<HazardAnswer | null> {
  const { hazards, deps } = run;
  const { dryRun } = plan;
  if (dryRun === undefined) return isCopyFinished(copy) ? null : hazards.settle();

  hazards.add(plan.hazards);
  const { warnings } = dryRun;
  const decided = warnings.filter(({ kind }) => !hazards.isUndecided(kind));
  deps.onWarnings?.(omitRepeatedWarnings(decided, hazards.findings));

  const asksAboutStrayFiles = hazards.findings.some(({ kind }) => kind === 'strayFile');
  const answer = await hazards.settle(warnings).catch((error: unknown) => {
    run.adoptDenials(dryRun);
    throw error;
  });
  if (asksAboutStrayFiles && answer !== null) copy.decideStrayFiles?.(answer === 'avoid');
  return answer;
}

async function applyCopy(run: TransferJobRun, copy: PreparedCopy, plan: CopyPlan, consent: Consent): Promise<void> {
  const { counters, review, watch } = copy;
  run.hazards.accept([...consent.accepts, ...listExemptHazards(run, copy)]);

  const advancesCounters = counters.keeps || (copy.keepCounters === undefined && plan.hasCountersToKeep);
  await keepCreatedCounters(copy);
  if (advancesCounters) await counters.recordStart();

  await run.log.recordTransaction(plan.atomicity === 'atomic');
  await beginCopy(run, copy);
  run.atomicity = plan.atomicity;

  // A job that advances counters must see every znode itself. A resumed job's plan does not know its earlier writes.
  const reused = advancesCounters || run.resumed || consent.wasAsked ? undefined : plan.reusable;
  if (!isCopyFinished(copy)) {
    if (reused === undefined) await watch?.restart();
    await copy.beforeWrites?.();

    const selection = typeof review === 'object' ? review : consent.selection;
    const revertsAtQuota = plan.atomicity === 'quota' && !run.hazards.accepts('writeFails');
    const isTransaction = plan.atomicity === 'atomic' || revertsAtQuota;
    await writeSubtree(run, { ...copy, selection, isTransaction, differences: reused?.differences });
    await watch?.finish(run);
  }

  if (reused !== undefined) run.counters = reused.counters;
  recordTargetSize(run, copy);
}

async function beginCopy(run: TransferJobRun, { parents, to, only, opened, checkpoint }: PreparedCopy): Promise<void> {
  if (parents === true) await createMissingParents(run, to);
  run.begin('running', only === null ? opened.nodesTotal : null, checkpoint?.nodes ?? 0);
}

/** Deletes the parents that an archived job has created. A review and a plan do not list them, so those keep them. */
async function deleteParentsOfUndoneJob(run: TransferJobRun, copy: PreparedCopy): Promise<void> {
  const { removeExtra, only, review, savedPlan, recorder, to, opened } = copy;
  if (!removeExtra || only !== null || (review ?? savedPlan ?? recorder) !== undefined) return;
  await deleteCreatedParents(run, to, opened.file?.metadata.createdParents ?? []);
}

async function finishCounters(run: TransferJobRun, copy: PreparedCopy): Promise<void> {
  const { counters, only } = copy;
  if (counters.needsSecondPass)
    await counters.synchronize(filterSelectedEntries(await readNamesAgain(run, copy), only));
  counters.finishPass();
  await counters.advanceCreatedCounters();
}

/** A file can be streamed again without a second validation, and a live source is opened again without its data. */
async function readNamesAgain(run: TransferJobRun, copy: PreparedCopy): Promise<ZnodeEntryStream> {
  const { from, opened, only, mappings } = copy;
  if (from.kind === 'file') return opened.source.read(null);

  const names = { data: false, acl: false, ephemerals: false, needsRoot: false };
  const scope = { within: createSelectionWalkFilter(only), mappings };
  const { source } = await openSubtreeForReading(run, from, { ...names, ...scope });
  return source.read(null);
}
