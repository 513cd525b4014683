/** Plans the checked rows as a write, after each change, so that their hazards are known before it is applied. */

import { computed, onBeforeUnmount, shallowRef, watch } from 'vue';
import type { ReviewableJobSpec, TransferZnodeResult } from '#app/jobs/contract/jobs.ts';
import { isJobActive, useJobsStore, type TransferJob } from '#app/jobs/view/stores/jobs.ts';
import { MAX_REVIEW_ROWS } from '#app/jobs/contract/review.ts';
import { ignoreDataVersion } from '#core/model/token-comparison.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import type { DifferenceRows } from '../use-difference-rows.ts';
import { findAffectedJobs, isAsShown, isWorthMerging, mergePlans, toKey, type SelectionPreview } from './plan-merge.ts';
import { findBusyRows, findChangedRows, isSelectable, type ReviewList, type ReviewRow } from './review-selection.ts';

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
  /** Whether diffs are read through `getJobId`. A tick then plans everything that differs from the last whole plan. */
  readonly showsDiffs?: boolean;
}

interface Plan extends FinishedPreview {
  readonly work: WriteJobSpec;
  /** The last plan of a whole selection. */
  readonly whole: SelectionPreview;
  /** Set if ticks have been merged since then. `latest` is the plan of the znodes that the last one affected. */
  readonly merge?: { readonly latest: SelectionPreview | null };
}

export interface KeptPlan extends Plan {
  readonly key: string;
  readonly listingId: string | undefined;
  /** Set if it has replaced a merged plan that the user was about to apply, and differs from that. */
  readonly isRevised?: boolean;
  /** Set if it has replaced a plan whose job was refused. These rows have another write or a new warning. */
  readonly altered?: ReadonlySet<string>;
}

const listJobIds = (plan: Plan | null): string[] =>
  [plan?.whole, plan?.merge?.latest].flatMap((each) => each?.job.jobId ?? []);

/** The backend keeps only a few previews, and these must not evict that of a review. */
const forgetJobs = (jobIds: readonly string[], stillNeeded: Plan | null) =>
  Promise.allSettled(
    jobIds.filter((id) => !listJobIds(stillNeeded).includes(id)).map((id) => useJobsStore().control(id, 'forget')),
  );

async function planWhole(work: WriteJobSpec, signal: AbortSignal): Promise<Plan> {
  const whole = { ...(await runPreview(work, signal, () => undefined)), work };
  return { ...whole, whole };
}

/** Plans only the znodes that are affected by the changes since `kept`. Returns null if that is not enough. */
async function planChanges(last: Plan, kept: SelectionPreview, work: WriteJobSpec, signal: AbortSignal) {
  const affected = findAffectedJobs(kept, work);
  if (affected === null || !isWorthMerging(kept, affected)) return null;

  // A failure, such as too many running jobs, is left to the whole plan.
  const planPart = async (part: WriteJobSpec) =>
    part.only?.length ? planWhole(part, signal).catch(() => undefined) : null;
  const [before, after] = await Promise.all([planPart(affected.before), planPart(affected.after)]);

  const merged = before !== undefined && after !== undefined && mergePlans(kept, work, { before, after });
  const plan: Plan | null = merged ? { ...last, ...merged, merge: { latest: after } } : null;
  await forgetJobs([...listJobIds(before ?? null), ...listJobIds(after ?? null)], plan);
  return plan;
}

/** Keeps the plan of the current selection. */
function useKeptPlan({ list, work, listingId, showsDiffs }: PlanSource) {
  const { failure, busy, load, cancel } = useRequest();
  /** The latest plan stays until the next one is ready, so that its notes do not flicker. */
  const plan = shallowRef<KeptPlan | null>(null);
  const key = computed(() => work() && toKey([listingId(), work()]));
  let previous: Promise<unknown> = Promise.resolve();

  function replace(next: KeptPlan | null): void {
    void forgetJobs(listJobIds(plan.value), next);
    plan.value = next;
    list.noteMarked(next?.rows ?? []);
  }

  /** @param delayMs Lets the ticks of this period share one plan. */
  function update(makePlan: (signal: AbortSignal) => Promise<KeptPlan>, delayMs: number): Promise<boolean> {
    return load(async (signal) => {
      // A cancelled plan counts as a running job until it has ended.
      await Promise.allSettled([previous, new Promise((resolve) => setTimeout(resolve, delayMs))]);
      if (signal.aborted) return;

      const last = plan.value;
      const running = makePlan(signal);
      previous = running;
      const next = await running;
      if (signal.aborted) await forgetJobs(listJobIds(next), last);
      else replace(next);
    });
  }

  async function planSelection(spec: WriteJobSpec, planKey: string, signal: AbortSignal): Promise<KeptPlan> {
    const origin = { key: planKey, listingId: listingId(), isRevised: false };
    const last = plan.value?.listingId === origin.listingId ? plan.value : null;
    const merged = last && (await planChanges(last, showsDiffs ? last.whole : last, spec, signal));
    if (merged === null) signal.throwIfAborted();
    return { ...(merged ?? (await planWhole(spec, signal))), ...origin };
  }

  function refresh(): void {
    const spec = work();
    const planKey = key.value;
    if (spec !== null && planKey !== null)
      return void update((signal) => planSelection(spec, planKey, signal), PLAN_DELAY_MS);
    cancel();
    failure.value = null;
    replace(null);
  }

  watch(key, refresh, { immediate: true });
  onBeforeUnmount(() => void forgetJobs(listJobIds(plan.value), null));

  const isCurrent = computed(() => key.value === (plan.value?.key ?? null));
  return { plan, isCurrent, busy, failure, update, refresh };
}

/** Whether a planned update differs from its row only in the data of the target. */
function isBusy(
  { review, differences }: ReviewRow,
  shown: TransferZnodeResult,
  versions: NonNullable<TransferZnodeResult['versions']>,
): boolean {
  if (review?.overwriteToken === undefined || review.versions?.a !== versions.a) return false;

  const isSameZnode = ignoreDataVersion(review.versions.b) === ignoreDataVersion(versions.b);
  return isSameZnode && differences.every((each) => shown.differences.includes(each));
}

/** Returns the checked znodes that a plan has found in another state than their rows show. */
function findChanges({ list, getShownVersions }: PlanSource, plan: KeptPlan | null) {
  const changes = { busy: [] as string[], outdated: [] as string[] };
  for (const row of plan?.rows.filter(isSelectable) ?? []) {
    const shown = list.selected.value.has(row.path) ? list.writable.value.get(row.path)?.item : undefined;
    const versions = shown && getShownVersions(shown);
    if (!versions || toKey(versions) === toKey(row.review?.versions)) continue;

    const mayOverwrite = isBusy(row, shown, versions) && plan?.altered?.has(row.path) !== true;
    changes[mayOverwrite ? 'busy' : 'outdated'].push(row.path);
  }
  return changes;
}

export type SelectionPlan = ReturnType<typeof useSelectionPlan>;

export function useSelectionPlan(source: PlanSource) {
  const { t } = useText();
  const toasts = useToastsStore();
  const { plan, isCurrent, busy, failure, update, refresh } = useKeptPlan(source);

  const byPath = computed(() => new Map(plan.value?.rows.map((row) => [row.path, row])));
  const changes = computed(() => findChanges(source, isCurrent.value ? plan.value : null));
  /** These must be compared again, whereas the busy ones can also be written anyway. */
  const outdated = computed(() => changes.value.outdated);
  const busyPaths = computed(() => changes.value.busy);
  const isPlanning = computed(() => (!isCurrent.value || busy.value) && failure.value === null);
  const isReady = computed(() => isCurrent.value && outdated.value.length === 0);
  const isMerged = computed(() => plan.value?.merge !== undefined);

  /** Returns the job that has planned a znode as it is selected now. */
  function getJobId(path: string): string | undefined {
    const latest = plan.value?.merge?.latest;
    return (latest?.rows.some((row) => row.path === path) ? latest : plan.value)?.job.jobId;
  }

  /** Plans the same selection again, after its job was refused. */
  async function recheck(): Promise<void> {
    const refused = plan.value;
    if (refused === null) return;

    await update(async (signal) => {
      const whole = await planWhole(refused.work, signal);
      const altered = findChangedRows(whole.rows, refused.rows).difference(findBusyRows(whole.rows, refused.rows));
      return { ...whole, key: refused.key, listingId: refused.listingId, altered };
    }, 0);
  }

  /** Replaces a merged plan with that of the whole selection, and returns whether the user has seen the same. */
  async function verify(): Promise<boolean> {
    const shown = plan.value;
    if (shown === null) return true;

    const hasEnded = await update(async (signal) => {
      const whole = await planWhole(shown.work, signal);
      return { ...whole, key: shown.key, listingId: shown.listingId, isRevised: !isAsShown(whole, shown) };
    }, 0);
    // The user may have closed the view, and must not assume that the job is running.
    if (!hasEnded) toasts.showSticky(t('jobReview.unverified'), undefined, undefined, 'warning');
    return hasEnded && plan.value?.isRevised === false;
  }

  const state = { plan, byPath, outdated, busyPaths, isPlanning, isReady, isMerged, failure };
  return { ...state, refresh, recheck, getJobId, verify };
}
