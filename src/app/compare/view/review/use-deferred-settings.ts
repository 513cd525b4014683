/** Loads the settings of a review's rows, which the backend lists only on request. Until then, a znode is one row. */

import { computed, shallowRef, watch, type Ref } from 'vue';
import { MAX_SETTINGS_PATHS } from '#app/jobs/contract/review.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { isDeferred } from '../compare-rows.ts';
import type { DifferenceRows } from '../use-difference-rows.ts';
import type { ReviewRow } from './review-selection.ts';

/** The settings of this many rows are loaded together, from the top of the screen. */
export const ROWS_PER_LOAD = 100;
/** The next load starts this far ahead of the screen, so that scrolling down moves no row. */
const MARGIN_ROWS = 20;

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
  const { failure, load, clear } = useRequest();
  /** The indexes of the first and the last row on the screen. */
  const shownRange = shallowRef<readonly [number, number]>([0, 0]);
  const hasDeferred = computed(() => items.value.some(isDeferred));
  /** The filter also matches keys, so it has no result until all settings are known. */
  const isFiltering = computed(() => hasDeferred.value && list.pathFilter.value.trim() !== '');

  async function listSettings(rows: readonly ReviewRow[]): Promise<void> {
    const jobId = getJobId();
    const byPath = await loadSettings(jobId ?? '', rows.filter(isDeferred));
    if (jobId === getJobId() && byPath.size > 0) items.value = addSettings(items.value, byPath);
  }

  const listItems = (from: number, to: number) => list.rows.value.slice(from, to).map(({ item }) => item);
  const isNeeded = computed(() => {
    const [first, last] = shownRange.value;
    return isFiltering.value || (hasDeferred.value && listItems(first, last + MARGIN_ROWS).some(isDeferred));
  });

  function loadNeeded(): void {
    if (!isNeeded.value || getJobId() === undefined) return;

    const [first, last] = shownRange.value;
    void load(() => listSettings(isFiltering.value ? items.value : listItems(first, last + ROWS_PER_LOAD)));
  }

  watch(getJobId, clear);
  watch([isNeeded, isFiltering, items, getJobId], loadNeeded);

  return { shownRange, hasDeferred, isFiltering, failure, listSettings, listAll: () => listSettings(items.value) };
}
