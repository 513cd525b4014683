/** Plans the checked rows as a write, again after each change, so that their hazards are known before it is applied. */

import { computed, onBeforeUnmount, shallowRef, watch } from 'vue';
import type { ReviewableJobSpec, TransferZnodeResult } from '#app/jobs/contract/jobs.ts';
import { isJobActive, useJobsStore, type TransferJob } from '#app/jobs/view/stores/jobs.ts';
import { MAX_REVIEW_ROWS } from '#app/jobs/contract/review.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import type { DifferenceRows } from '../use-difference-rows.ts';
import { isSelectable, type ReviewList, type ReviewRow } from './review-selection.ts';

const PAGE_SIZE = 1_000;
/** Each plan opens its own sessions, so ticks in quick succession share one. */
const PLAN_DELAY_MS = 250;

export type WriteJobSpec = Extract<ReviewableJobSpec, { kind: 'write' }>;

export interface FinishedPreview extends ReviewList {
  readonly job: TransferJob;
  /** The request that was previewed. Only this one may be applied. */
  readonly work: ReviewableJobSpec;
  readonly isCut: boolean;
}

/** Runs a dry run, and loads its rows. The signal cancels the job. */
export async function runPreview(
  work: ReviewableJobSpec,
  signal: AbortSignal,
  onStarted: (jobId: string) => void,
): Promise<FinishedPreview> {
  const jobs = useJobsStore();
  const started = await jobs.startReadJob(work, true);
  const { jobId } = started;
  function cancel(): void {
    if (isJobActive(jobs.getLatestState(started))) void jobs.control(jobId, 'cancel').catch(() => undefined);
  }

  if (signal.aborted) cancel();
  else onStarted(jobId);
  signal.addEventListener('abort', cancel);
  const job = (await jobs.waitForEnd(jobId)) ?? started;
  signal.removeEventListener('abort', cancel);

  const rows: ReviewRow[] = [];
  let total = 1;
  while (rows.length < Math.min(total, MAX_REVIEW_ROWS) && !signal.aborted) {
    // A list that is cut must end where the job's `createsAfter` begins.
    const page = await jobs.items(jobId, null, rows.length, PAGE_SIZE, 'traversal');
    rows.push(...page.items);
    total = page.total;
  }

  const unlistedCreates = job.counts.create - rows.filter(({ action }) => action === 'create').length;
  return { job, work, rows, unlistedCreates, isCut: rows.length < total };
}

interface PlanSource {
  readonly list: DifferenceRows;
  /** It is null while there is nothing to plan. */
  readonly work: () => WriteJobSpec | null;
  /** Identifies the job whose rows are shown. */
  readonly listingId: () => string | undefined;
  /** Returns the versions of the source and the target that a row shows. */
  readonly getShownVersions: (item: TransferZnodeResult) => TransferZnodeResult['versions'];
}

const toKey = (value: unknown): string =>
  JSON.stringify(value, (_key, field: unknown) => (typeof field === 'bigint' ? String(field) : field));

export type SelectionPlan = ReturnType<typeof useSelectionPlan>;

export function useSelectionPlan({ list, work, listingId, getShownVersions }: PlanSource) {
  const jobs = useJobsStore();
  const { failure, load, cancel } = useRequest();
  /** The latest plan stays until the next one is ready, so that its notes do not flicker. */
  const plan = shallowRef<(FinishedPreview & { readonly key: string }) | null>(null);
  const key = computed(() => work() && toKey([listingId(), work()]));
  let previous: Promise<unknown> = Promise.resolve();

  /** The backend keeps only a few previews, and these must not evict that of a review. */
  const forget = (old: FinishedPreview | null) => old && jobs.control(old.job.jobId, 'forget').catch(() => undefined);

  function replace(next: typeof plan.value): void {
    void forget(plan.value);
    plan.value = next;
    list.noteMarked(next?.rows ?? []);
  }

  async function run(spec: WriteJobSpec, planKey: string, signal: AbortSignal): Promise<void> {
    // A cancelled plan counts as a running job until it has ended.
    await Promise.allSettled([previous, new Promise((resolve) => setTimeout(resolve, PLAN_DELAY_MS))]);
    if (signal.aborted) return;

    const running = runPreview(spec, signal, () => undefined);
    previous = running;
    const finished = await running;
    if (signal.aborted) await forget(finished);
    else replace({ ...finished, key: planKey });
  }

  function refresh(): void {
    const spec = work();
    const planKey = key.value;
    if (spec !== null && planKey !== null) return void load((signal) => run(spec, planKey, signal));
    cancel();
    failure.value = null;
    replace(null);
  }

  watch(key, refresh, { immediate: true });
  onBeforeUnmount(() => void forget(plan.value));

  const isCurrent = computed(() => key.value === (plan.value?.key ?? null));
  const byPath = computed(() => new Map(plan.value?.rows.map((row) => [row.path, row])));
  /** The checked znodes that the plan has found in another state than their rows show. */
  const outdated = computed(() =>
    (isCurrent.value ? (plan.value?.rows ?? []) : [])
      .filter((row) => {
        const shown = list.writable.value.get(row.path)?.item;
        const versions = shown && list.selected.value.has(row.path) && getShownVersions(shown);
        return isSelectable(row) && versions && toKey(versions) !== toKey(row.review?.versions);
      })
      .map(({ path }) => path),
  );
  const isPlanning = computed(() => !isCurrent.value && failure.value === null);
  const isReady = computed(() => isCurrent.value && outdated.value.length === 0);

  return { plan, byPath, outdated, isPlanning, isReady, failure, refresh };
}
