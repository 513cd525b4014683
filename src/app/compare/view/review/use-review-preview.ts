/** Runs the dry run of a review, preselects its rows, and plans the znodes of which only parts are selected. */

import { computed, ref, shallowRef, watch } from 'vue';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { nextTask } from '#app/shared/view/base/time-slicing.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import { useCustomFormatsStore } from '#app/values/view/stores/custom-formats.ts';
import { getPathOfPart, isDeferred, listLeaves, type CompareRow } from '../compare-rows.ts';
import { checksOnlyParts, planZnodeCopy, type TickChange } from '../row-selection.ts';
import { shouldFoldAcls } from '../compare-sides.ts';
import { useDifferenceRows, type DifferenceRows } from '../use-difference-rows.ts';
import { findBusyRows, findChangedRows, listShownRows, preselectRows, type ReviewRow } from './review-selection.ts';
import { describeReviewSides } from './review-text.ts';
import { addSettings, loadSettings, ROWS_PER_LOAD, useDeferredSettings } from './use-deferred-settings.ts';
import { runPreview, useSelectionPlan, type FinishedPreview } from './use-selection-plan.ts';

/** A longer list first appears in several tasks, so that it does not block the window. */
const MAX_ROWS_IN_ONE_TASK = 2_000;

export interface ReviewListing extends FinishedPreview {
  readonly shownRows: readonly ReviewRow[];
  /** The paths of the rows that a refresh has found altered, and has therefore cleared. */
  readonly changed: ReadonlySet<string>;
}

/** The rows leave out a marked setting by themselves, so the other settings of its znode can start selected. */
const ignoreMarks = (row: ReviewRow): ReviewRow =>
  row.review?.values?.marked ? { ...row, warnings: row.warnings?.filter((kind) => kind !== 'changesMarked') } : row;

/** The user has just chosen the source's ACL for this selected row, so its warning does not clear it. */
const ignoreChosenAcl = (row: ReviewRow): ReviewRow =>
  row.review?.aclChoice === 'source'
    ? { ...row, warnings: row.warnings?.filter((kind) => kind !== 'widerThanParent') }
    : row;

/** Any other ACL starts selected, and what a job writes is not folded. */
const widensAccess = ({ warnings }: ReviewRow): boolean => warnings?.includes('widensAccess') === true;

const getPlanId = (work: ReviewableJobSpec): string | undefined =>
  work.kind === 'write' ? work.plan?.planId : undefined;

/**
 * Returns the selected rows that stay so after a refusal. Ticked settings need a value that still has rows for them,
 * and the tick of a value that no longer differs must not pass to its znode's ACL.
 */
function findKeptRows(list: DifferenceRows, next: readonly ReviewRow[], earlier: readonly ReviewRow[]): Set<string> {
  const busy = findBusyRows(
    next.filter(({ path }) => list.selected.value.has(path)),
    earlier,
  );
  const fitsTicks = ({ path, differences, review }: ReviewRow): boolean => {
    const ticked = list.selected.value.get(path) ?? [];
    if (!differences.includes('data') && planZnodeCopy(ticked).keepsAcl) return false;
    return !checksOnlyParts(ticked) || Boolean(review?.values?.settings?.length);
  };
  return new Set(next.filter((row) => busy.has(row.path) && fitsTicks(row)).map(({ path }) => path));
}

/** A busy row that had no tick has not lost one, so it is not reported as skipped. */
function omitUntickedBusyRows(paths: Set<string>, list: DifferenceRows, next: FinishedPreview, last: FinishedPreview) {
  return paths.difference(findBusyRows(next.rows, last.rows).difference(list.selected.value));
}

const sortShownRows = ({ rows, work }: FinishedPreview): ReviewRow[] =>
  listShownRows(rows, work.kind).toSorted((a, b) => comparePathsNaturally(a.path, b.path));

/**
 * Loads the settings without which the ticks would mean something else: those of the znodes that differ in more than
 * their data, and those of the paths from `listPaths`. The user can change the latter in the meantime.
 */
async function addNeededSettings(preview: FinishedPreview, listPaths: () => Iterable<string | null>) {
  for (let { rows } = preview; ;) {
    const paths = new Set(listPaths());
    const needed = rows.filter((row) => isDeferred(row) && (paths.has(row.path) || row.differences.length > 1));
    if (needed.length === 0) return { ...preview, rows };

    rows = addSettings(rows, await loadSettings(preview.job.jobId, needed));
  }
}

function listUnclearedIds(list: DifferenceRows, cleared: ReadonlySet<string>, path: string): string[] {
  const znode = list.writable.value.get(path);
  const ids = znode?.parts.length ? listLeaves(znode).map(({ id }) => id) : [];
  return ids.some((id) => id !== path && cleared.has(id)) ? ids.filter((id) => !cleared.has(id)) : [path];
}

/** A setting that has begun to differ must not join the ticked ones of its znode. */
function clearNewParts(list: DifferenceRows, cleared: Set<string>, ticked: readonly CompareRow[]): void {
  const znode = list.writable.value.get(ticked[0]?.path ?? '');
  if (znode === undefined || !checksOnlyParts(ticked)) return;
  for (const { id } of znode.parts) if (!ticked.some((leaf) => leaf.id === id)) cleared.add(id);
}

function useListing(getWork: () => ReviewableJobSpec) {
  const listing = shallowRef<ReviewListing | null>(null);
  /** A long list gets its rows and its ticks before `listing` shows it. */
  const items = shallowRef<readonly ReviewRow[]>([]);
  const sides = computed(() => describeReviewSides(getWork()));
  const foldsAcls = ref<boolean>(false);
  // A move deletes its source, so it must copy all of it. A plan has already chosen its settings.
  const keepsZnodesWhole = () => getWork().kind === 'move' || getPlanId(getWork()) !== undefined;
  const list = useDifferenceRows({
    items: () => items.value,
    sides: () => sides.value,
    keepsZnodesWhole,
    foldsAcl: () => (foldsAcls.value && !keepsZnodesWhole() ? widensAccess : undefined),
  });
  const deferredSettings = useDeferredSettings(items, list, () => listing.value?.job.jobId);
  /** The IDs of the rows that were ever cleared. */
  const cleared = new Set<string>();

  /** A busy row keeps only the ticks of the settings that differed before, so it needs them in both lists. */
  async function loadFirstSettings(next: FinishedPreview, isAfterRefusal: boolean): Promise<FinishedPreview> {
    const busy = findBusyRows(isAfterRefusal ? next.rows : [], items.value);
    await deferredSettings.listSettings(items.value.filter(({ path }) => busy.has(path)));

    const top = sortShownRows(next)
      .slice(0, ROWS_PER_LOAD)
      .map(({ path }) => path);
    return addNeededSettings(next, () => [...top, ...busy, ...cleared.values().map(getPathOfPart)]);
  }

  async function show(preview: FinishedPreview, signal: AbortSignal, isAfterRefusal: boolean): Promise<void> {
    const folds = await shouldFoldAcls(describeReviewSides(preview.work), preview.rows);
    const next = await loadFirstSettings(preview, isAfterRefusal);
    if (signal.aborted) return;

    const planId = getPlanId(next.work);
    // What the user has cleared does not carry over to a plan or from one.
    const last = listing.value && getPlanId(listing.value.work) === planId ? listing.value : null;
    if (last === null) cleared.clear();
    // An earlier list has ticks that the user could change meanwhile.
    const pauses = listing.value === null && next.rows.length > MAX_ROWS_IN_ONE_TASK;
    const isRefresh = last?.work === next.work && last.job.state === 'done';
    const ticked = list.selected.value;
    const kept = findKeptRows(list, isAfterRefusal ? next.rows : [], last?.rows ?? []);
    const earlier = last && { rows: last.rows, selected: new Set(ticked.keys()), cleared, isRefresh, kept };
    const judged = next.rows.map((row) => (earlier?.selected.has(row.path) ? ignoreChosenAcl(row) : row));
    const paths =
      planId === undefined ? preselectRows(judged.map(ignoreMarks), earlier) : preselectRows(next.rows, earlier, true);

    const altered = last ? findChangedRows(next.rows, last.rows).difference(kept) : new Set<string>();
    const own = [...list.selected.value.values()]
      .flat()
      .filter(({ id, path }) => last !== null && list.ticks.value.own.has(id) && !altered.has(path));
    if (isRefresh) for (const path of [...last.changed, ...altered]) cleared.add(path);
    const changed = isRefresh ? omitUntickedBusyRows(altered, list, next, last).union(last.changed) : new Set<string>();

    const shownRows = sortShownRows(next);
    if (pauses) await nextTask();
    if (signal.aborted) return;

    foldsAcls.value = folds;
    items.value = shownRows;
    list.forgetMarked();
    list.noteMarked(next.rows);
    if (pauses) await nextTask();
    if (signal.aborted) return;

    for (const path of kept) clearNewParts(list, cleared, ticked.get(path) ?? []);
    const ids = new Set([...paths].flatMap((path) => listUnclearedIds(list, cleared, path)));
    list.ticks.value = { ids, own: new Set(own.map(({ id }) => id)) };
    if (pauses) await nextTask();
    if (!signal.aborted) listing.value = { ...next, shownRows, changed };
  }

  function check(change: TickChange): void {
    const paths = new Set([...list.selected.value.keys(), ...change.rows.map(({ path }) => path)]);
    list.check(change);

    for (const path of [...paths, ...list.selected.value.keys()]) {
      const znode = list.writable.value.get(path);
      for (const { id } of znode ? listLeaves(znode) : []) cleared[list.checked.value.has(id) ? 'delete' : 'add'](id);
      cleared[list.selected.value.has(path) ? 'delete' : 'add'](path);
    }
  }

  return { listing, sides, list: { ...list, check }, show, deferredSettings };
}

/** The listing is already the plan of whole znodes. Only those with some unchecked rows need a plan of their own. */
function usePartialWrites(list: DifferenceRows, getListing: () => ReviewListing | null) {
  const parts = computed(() =>
    [...list.selected.value].flatMap(([path, leaves]) => {
      const znode = list.writable.value.get(path);
      return znode && leaves.length < listLeaves(znode).length ? planZnodeCopy(leaves) : [];
    }),
  );
  const planning = useSelectionPlan({
    list,
    work() {
      const work = getListing()?.work;
      if (work?.kind !== 'write' || parts.value.length === 0) return null;
      // A job with mappings ignores `only`.
      const scope = work.mappings === undefined ? { only: parts.value } : { parts: parts.value };
      return { ...work, ...scope, removeExtra: false, keepCounters: false };
    },
    listingId: () => getListing()?.job.jobId,
    getShownVersions: ({ review }) => review?.versions,
    showsDiffs: true,
  });

  /** The listing, with the rows and the job that the selection needs. */
  const preview = computed((): FinishedPreview | null => {
    const listing = getListing();
    if (listing?.work.kind !== 'write' || parts.value.length === 0) return listing;

    const paths = new Set(parts.value.map(({ path }) => path));
    const rows = listing.rows.map((row) => {
      if (!paths.has(row.path)) return row;
      const unplanned = planning.isReady.value ? ({ ...row, action: 'leave', reason: 'changed' } as const) : row;
      return planning.byPath.value.get(row.path) ?? unplanned;
    });
    const hazards = [...(listing.job.hazards ?? []), ...(planning.plan.value?.job.hazards ?? [])];
    return { ...listing, rows, job: { ...listing.job, hazards }, work: { ...listing.work, parts: parts.value } };
  });

  return { planning, preview };
}

/** The backend holds the compared values of a preview until its job is forgotten. An evicted job is already gone. */
function forgetPreview(jobId: string): void {
  useJobsStore()
    .control(jobId, 'forget')
    .catch(() => undefined);
}

export function useReviewPreview(getWork: () => ReviewableJobSpec) {
  const jobs = useJobsStore();
  const formats = useCustomFormatsStore();
  const onScreen = useIsOnScreen();
  const jobId = ref<string>('');
  const { busy: isLoading, failure, load } = useRequest();
  const { listing, sides, list, show, deferredSettings } = useListing(getWork);
  const { planning, preview } = usePartialWrites(list, () => listing.value);
  const runningJob = computed(() => (isLoading.value ? jobs.byId.get(jobId.value) : undefined));

  async function reload(isAfterRefusal: boolean): Promise<void> {
    const work = getWork();
    await load(async (signal) => {
      const [next] = await Promise.all([runPreview(work, signal, (id) => (jobId.value = id)), formats.whenLoaded()]);
      if (!signal.aborted) await show(next, signal, isAfterRefusal);
      if (listing.value?.job.jobId !== next.job.jobId) forgetPreview(next.job.jobId);
    });
  }
  const refresh = () => reload(false);
  const recheck = () => reload(true);

  watch(getWork, refresh, { immediate: true });
  watch(
    () => listing.value?.job.jobId,
    (shownId, _, onCleanup) => void (shownId && onCleanup(() => forgetPreview(shownId))),
  );
  // The backend keeps only the latest previews, and the diffs are read through this one.
  watch(
    () => onScreen.value && !isLoading.value && failure.value === null && !jobs.byId.has(jobId.value),
    (isEvicted) => void (isEvicted && refresh()),
  );

  const selected = computed(() => new Set(list.selected.value.keys()));
  function isReady(): boolean {
    const isListed = listing.value?.work === getWork() && !isLoading.value && failure.value === null;
    if (deferredSettings.isFiltering.value) return false;
    return isListed && planning.isReady.value && (planning.plan.value?.job.state ?? 'done') === 'done';
  }

  const loading = { runningJob, isLoading, failure, refresh, recheck };
  return { ...loading, listing, preview, sides, list, planning, selected, isReady, deferredSettings };
}
