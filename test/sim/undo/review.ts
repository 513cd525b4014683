/** Previews and applies a job as the review screen does. */

import type { ReviewableJobSpec, TransferJob } from '#app/jobs/contract/jobs.ts';
import { planReviewedJob, type ReviewRow } from '#app/compare/view/review/review-selection.ts';
import type { UndoSimulation } from './world.ts';

export async function previewForReview(simulation: UndoSimulation, spec: ReviewableJobSpec) {
  const work = { ...spec, reviewed: true };
  const preview = await simulation.awaitJob(await simulation.call('jobs.read', { work, dryRun: true }));
  const { jobId } = preview;
  const { items } = await simulation.call('jobs.items', { jobId, actions: null, from: 0, count: 1_000 });
  const details = await simulation.call('jobs.settings', { jobId, paths: items.map(({ path }) => path) });
  const rows = items.map((row, at): ReviewRow =>
    row.review?.values?.isDeferred ? { ...row, review: { ...row.review, values: details[at] } } : row,
  );
  /** A small `juteMaxBuffer` prevents the multi. With `listed`, the list is cut after that many rows. */
  async function apply(
    selected: ReadonlySet<string>,
    juteMaxBuffer = 1_048_575,
    listed = rows.length,
    writesAnyway = false,
  ) {
    const unlistedCreates = rows.slice(listed).filter(({ action }) => action === 'create').length;
    const settings = { work, nodesPerSecondMax: null, juteMaxBuffer, writesAnyway };
    const list = { job: preview, rows: rows.slice(0, listed), unlistedCreates, isCut: listed < rows.length };
    const plan = planReviewedJob(list, selected, settings);
    const params = { connectionId: simulation.connectionId, ...plan, previewId: jobId, nodesPerSecondMax: null };
    const job: TransferJob = await simulation.awaitJob(await simulation.call('jobs.write', params));
    return { job, isAtomic: plan.selection.atomic };
  }
  const writeAnyway = (selected: ReadonlySet<string>, juteMaxBuffer?: number) =>
    apply(selected, juteMaxBuffer, rows.length, true);
  return { job: preview, rows, apply, writeAnyway };
}
