/** Runs the dry run of a review, loads its differences, and tracks which ones are selected. */

import { computed, onBeforeUnmount, ref, shallowRef, watch } from 'vue';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import { MAX_REVIEW_ROWS } from '#app/jobs/contract/review.ts';
import { isJobActive, useJobsStore, type TransferJob } from '#app/jobs/view/stores/jobs.ts';
import { useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import {
  findChangedRows,
  listShownRows,
  preselectRows,
  setRowsSelected,
  type ReviewList,
  type ReviewRow,
} from './review-selection.ts';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';

const PAGE_SIZE = 1_000;

export interface FinishedPreview extends ReviewList {
  readonly job: TransferJob;
  /** The request that was previewed. Only this one may be applied. */
  readonly work: ReviewableJobSpec;
  readonly isCut: boolean;
  readonly shownRows: readonly ReviewRow[];
  /** The paths of the rows that a refresh has found altered, and has therefore cleared. */
  readonly changed: ReadonlySet<string>;
}

async function loadRows(job: TransferJob, signal: AbortSignal): Promise<ReviewList & { isCut: boolean }> {
  const rows: ReviewRow[] = [];
  let total = 1;
  while (rows.length < Math.min(total, MAX_REVIEW_ROWS) && !signal.aborted) {
    // A list that is cut must end where the job's `createsAfter` begins.
    const page = await useJobsStore().items(job.jobId, null, rows.length, PAGE_SIZE, 'traversal');
    rows.push(...page.items);
    total = page.total;
  }
  const unlistedCreates = job.counts.create - rows.filter(({ action }) => action === 'create').length;
  return { rows, unlistedCreates, isCut: rows.length < total };
}

export function useReviewPreview(getWork: () => ReviewableJobSpec) {
  const jobs = useJobsStore();
  const onScreen = useIsOnScreen();
  const jobId = ref<string>('');
  const { busy: isLoading, failure, load } = useRequest();
  const preview = shallowRef<FinishedPreview | null>(null);
  const selected = shallowRef<ReadonlySet<string>>(new Set());
  const runningJob = computed(() => (isLoading.value ? jobs.byId.get(jobId.value) : undefined));
  const cleared = new Set<string>();

  function cancel(id: string): void {
    const job = jobs.byId.get(id);
    if (job !== undefined && isJobActive(job)) void jobs.control(id, 'cancel').catch(() => undefined);
  }

  function show(next: Omit<FinishedPreview, 'shownRows' | 'changed'>): void {
    const last = preview.value;
    const isRefresh = last?.work === next.work && last.job.state === 'done';
    selected.value = preselectRows(
      next.rows,
      last && { rows: last.rows, selected: selected.value, cleared, isRefresh },
    );
    const changed = isRefresh ? findChangedRows(next.rows, last) : new Set<string>();
    for (const path of changed) cleared.add(path);
    const shownRows = listShownRows(next.rows, next.work.kind).toSorted((a, b) =>
      comparePathsNaturally(a.path, b.path),
    );
    preview.value = { ...next, shownRows, changed };
  }

  async function refresh(): Promise<void> {
    const work = getWork();
    cancel(jobId.value);
    await load(async (signal) => {
      const started = await jobs.startReadJob(work, true);
      if (signal.aborted) return cancel(started.jobId);
      jobId.value = started.jobId;
      const job = (await jobs.waitForEnd(started.jobId)) ?? started;
      const list = await loadRows(job, signal);
      if (!signal.aborted) show({ ...list, job, work });
    });
  }

  watch(getWork, refresh, { immediate: true });
  // The backend keeps only the latest previews, and the diffs are read through this one.
  watch(
    () => onScreen.value && !isLoading.value && failure.value === null && !jobs.byId.has(jobId.value),
    (isEvicted) => void (isEvicted && refresh()),
  );
  onBeforeUnmount(() => cancel(jobId.value));

  function select(rows: readonly ReviewRow[], isSelected: boolean): void {
    const before = selected.value;
    selected.value = setRowsSelected(preview.value?.rows ?? [], before, rows, isSelected);
    for (const path of [...before, ...rows.map((row) => row.path)]) cleared.add(path);
    for (const path of selected.value) cleared.delete(path);
  }

  return { preview, runningJob, isLoading, failure, selected, select, refresh };
}
