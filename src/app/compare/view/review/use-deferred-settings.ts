/** Loads the settings of a review's rows, which the backend lists only on request. Until then, a znode is one row. */

import { computed, shallowRef, watch, type Ref } from 'vue';
import { MAX_SETTINGS_PATHS } from '#app/jobs/contract/review.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { isDeferred } from '../compare-rows.ts';
import type { DifferenceRows } from '../use-difference-rows.ts';
import type { ReviewRow } from './review-selection.ts';

/** A load covers the screen, and this many rows above and below it. */
export const ROWS_PER_LOAD = 50;
/** The next load starts this far from the screen, so that scrolling shows only complete rows. */
const MARGIN_ROWS = 20;
/** Each step of a filter builds all rows again. */
const MAX_FILTER_STEPS = 10;

type ValueDetails = NonNullable<NonNullable<ReviewRow['review']>['values']>;
type DetailsByPath = ReadonlyMap<string, ValueDetails>;

export async function loadSettings(jobId: string, rows: readonly ReviewRow[]): Promise<DetailsByPath> {
  const paths = rows.map(({ path }) => path);
  const byPath = new Map<string, ValueDetails>();

  for (let from = 0; from < paths.length; from += MAX_SETTINGS_PATHS) {
    const page = paths.slice(from, from + MAX_SETTINGS_PATHS);
    const details = await useJobsStore().listSettings(jobId, page);
    for (const [at, path] of page.entries()) byPath.set(path, details[at] ?? {});
  }
  return byPath;
}

export const addSettings = (rows: readonly ReviewRow[], byPath: DetailsByPath): ReviewRow[] =>
  rows.map((row) => {
    const values = byPath.get(row.path);
    return values && row.review ? { ...row, review: { ...row.review, values } } : row;
  });

/** @param getJobId Returns the job that has listed the `items`. */
export function useDeferredSettings(
  items: Ref<readonly ReviewRow[]>,
  list: DifferenceRows,
  getJobId: () => string | undefined,
) {
  const { failure, busy, load, clear } = useRequest();
  /** The indexes of the first and the last row on the screen. */
  const shownRange = shallowRef<readonly [number, number]>([0, 0]);
  const hasDeferred = computed(() => items.value.some(isDeferred));
  /** The filter also matches keys, so its result is incomplete until all settings are known. */
  const isFiltering = computed(() => hasDeferred.value && list.pathFilter.value.trim() !== '');

  async function listSettings(rows: readonly ReviewRow[]): Promise<void> {
    const jobId = getJobId();
    const byPath = await loadSettings(jobId ?? '', rows.filter(isDeferred));
    if (jobId === getJobId() && byPath.size > 0) items.value = addSettings(items.value, byPath);
  }

  function loadChecked(): Promise<void> | undefined {
    const rows = items.value.filter((row) => isDeferred(row) && list.selected.value.has(row.path));
    return rows.length === 0 ? undefined : listSettings(rows);
  }

  /** Returns the rows whose settings are loaded next: those on the screen, and then the others for the filter. */
  const needed = computed(() => {
    const [first, last] = shownRange.value;
    const listDeferred = (margin: number) =>
      list.rows.value
        .slice(Math.max(0, first - margin), last + margin)
        .map(({ item }) => item)
        .filter(isDeferred);
    if (listDeferred(MARGIN_ROWS).length > 0) return listDeferred(ROWS_PER_LOAD);

    const count = Math.max(MAX_SETTINGS_PATHS, Math.ceil(items.value.length / MAX_FILTER_STEPS));
    return isFiltering.value ? items.value.filter(isDeferred).slice(0, count) : [];
  });

  watch(getJobId, clear);
  watch([needed, busy, getJobId], ([rows, isBusy, jobId]) => {
    if (rows.length > 0 && !isBusy && jobId !== undefined && failure.value === null)
      void load(() => listSettings(rows));
  });

  const listAll = () => listSettings(items.value);
  return { shownRange, hasDeferred, isFiltering, failure, listSettings, listAll, loadChecked };
}
