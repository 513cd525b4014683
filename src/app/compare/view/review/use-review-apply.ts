/** Decides whether the selection of a review may be applied, describes it, and starts its job. */

import { computed, onScopeDispose, ref, shallowRef, watch, type Ref } from 'vue';
import { isMostOfTarget } from '#core/model/mass-deletion.ts';
import type { JobEffects } from '#core/model/typed-name.ts';
import { getJobConfirmation, useConnectionsStore, getWriteUnlock } from '#app/connections/view/stores/connections.ts';
import { useJobsStore, type TransferJob } from '#app/jobs/view/stores/jobs.ts';
import { notifyOfJobProblem, useJobOutcomeReporter, waitForQuickJob } from '#app/jobs/view/use-job-outcome-reporter.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { planBusyZnodeCopy } from '../row-selection.ts';
import type { DifferenceRows } from '../use-difference-rows.ts';
import {
  findAtomicityObstacle,
  findBusyRows,
  isSelectable,
  planReviewedJob,
  type ReviewRow,
  type ReviewSettings,
} from './review-selection.ts';
import type { useDeferredSettings } from './use-deferred-settings.ts';
import { isUndoable } from './review-text.ts';
import type { ReviewRequest } from '#app/jobs/view/stores/reviews.ts';
import type { FinishedPreview, SelectionPlan } from './use-selection-plan.ts';
import { useTypedConfirmation } from '#app/shared/view/components/base/use-typed-confirmation.ts';

/** The review stays open until an atomic job of at most this size ends, so that a refusal keeps the user's choices. */
const MAX_NODES_TO_AWAIT = 2_000;
const MAX_SKIPPED_ROWS_TO_CHECK = 1_000;

interface PreviewState {
  /** It is null while there is nothing to write. */
  readonly request: () => ReviewRequest | null;
  readonly preview: Readonly<Ref<FinishedPreview | null>>;
  /** The paths of the selected znodes. */
  readonly selected: Readonly<Ref<ReadonlySet<string>>>;
  /** Whether the preview is that of the current request and selection, and nothing holds it back. */
  readonly isReady: () => boolean;
  readonly planning: Pick<SelectionPlan, 'isMerged' | 'verify' | 'busyPaths'>;
  readonly list: Pick<DifferenceRows, 'selected'>;
  /** Finds out what has changed after a refusal, and keeps the ticks of the rows that can be written anyway. */
  readonly recheck: () => Promise<void>;
  readonly onStarted: () => void;
  readonly deferredSettings?: Pick<ReturnType<typeof useDeferredSettings>, 'hasDeferred' | 'listAll'>;
}

type SelectionSummary = ReturnType<typeof useSelectionSummary>;

function describeEffects({ job, work }: FinishedPreview, { rows, counts }: SelectionSummary): JobEffects {
  const { writes, deletions, counters } = counts.value;
  return {
    writes: writes + deletions + counters,
    deletes: work.kind === 'move' || deletions > 0,
    changesAcl: rows.value.some(({ action, review }) => action === 'change' && review?.acl !== undefined),
    // No undo can lower the counter of an existing znode again.
    isIrreversible: !isUndoable(job, rows.value) || (work.keepCounters === true && counters > 0),
  };
}

/** Checks the connections that a job writes to. A move also writes to its source. */
function useWriteConsent(state: PreviewState, summary: SelectionSummary) {
  const connections = useConnectionsStore();
  const sides = computed(() => {
    const work = state.request()?.work;
    if (work === undefined) return [];
    return work.kind === 'move' ? [work, work.from] : [work];
  });
  // The answer outlasts a refresh, so that the user need not type the name again.
  const effects = computed((last?: JobEffects) =>
    state.preview.value === null ? (last ?? {}) : describeEffects(state.preview.value, summary),
  );
  const confirmation = computed(() =>
    sides.value
      .map(({ connectionId, path }) => getJobConfirmation(connectionId, path, effects.value))
      .find((each) => each !== undefined),
  );
  const { typedName, isConfirmed } = useTypedConfirmation(() => confirmation.value);
  const unlock = computed(() => sides.value[0] && getWriteUnlock(sides.value[0].connectionId));
  /** The button that applies allows writes only on the target. */
  const readOnlySide = computed(() =>
    sides.value.find(
      ({ connectionId }) =>
        connections.byId.get(connectionId)?.readOnly !== false &&
        !(unlock.value && connectionId === sides.value[0]?.connectionId),
    ),
  );
  const isGiven = computed(() => readOnlySide.value === undefined && isConfirmed.value);
  return { typedName, confirmation, unlock, readOnlySide, isGiven };
}

function useSelectionSummary({ request, preview, selected }: PreviewState) {
  const connections = useConnectionsStore();
  const rows = computed(
    () => preview.value?.rows.filter((row) => isSelectable(row) && selected.value.has(row.path)) ?? [],
  );
  const settings = computed(() => {
    const work = preview.value?.work;
    if (work === undefined) return null;

    const nodesPerSecondMax = request()?.nodesPerSecondMax ?? null;
    return { work, nodesPerSecondMax, juteMaxBuffer: connections.byId.get(work.connectionId)?.juteMaxBuffer ?? 0 };
  });
  const unlistedCreates = computed(() => preview.value?.unlistedCreates ?? 0);
  const obstacle = computed(
    () =>
      settings.value &&
      findAtomicityObstacle({ rows: rows.value, unlistedCreates: unlistedCreates.value }, settings.value),
  );
  const isMove = computed(() => request()?.work.kind === 'move');
  const counts = computed(() => {
    const job = preview.value?.job;
    const deletions = rows.value.filter(({ action }) => action === 'remove').length;
    // A move also removes the znodes that the target already has from the source.
    const identical = isMove.value ? (job?.counts.same ?? 0) : 0;
    const writes = rows.value.length - deletions + unlistedCreates.value + identical;
    return { writes, deletions, counters: (job?.counters?.advanced ?? 0) + (job?.counters?.versions ?? 0) };
  });
  const hasUnselected = computed(
    () => preview.value?.rows.some((row) => isSelectable(row) && !selected.value.has(row.path)) === true,
  );
  /** A move deletes its source only if the copy is complete. */
  const isPartialMove = computed(() => isMove.value && hasUnselected.value);
  const savedPlan = computed(() => (preview.value?.work.kind === 'write' ? preview.value.work.plan : undefined));
  const isPartialPlan = computed(() => savedPlan.value !== undefined && hasUnselected.value);
  return { rows, settings, obstacle, counts, isPartialMove, savedPlan, isPartialPlan };
}

/** Finds the selected updates whose target has other data than was shown. */
function useBusyRows({ request, planning, list }: PreviewState, rows: Readonly<Ref<readonly ReviewRow[]>>) {
  /** The rows of the last job that was refused, or that has skipped some. */
  const refused = shallowRef<readonly ReviewRow[]>([]);
  watch(
    () => `${request()?.work.connectionId} ${request()?.work.path}`,
    () => (refused.value = []),
  );
  const busyPaths = computed(() => [
    ...findBusyRows(rows.value, refused.value).union(new Set(planning.busyPaths.value)),
  ]);

  function toWriteAnyway(settings: ReviewSettings): ReviewSettings {
    const parts = [...list.selected.value.values()]
      .map(planBusyZnodeCopy)
      .filter((part) => part.settings !== undefined || part.keepsAcl);
    const work = settings.work.kind === 'write' ? { ...settings.work, parts } : settings.work;
    return { ...settings, work, writesAnyway: true };
  }

  return { refused, busyPaths, toWriteAnyway };
}

/** Whether a job that is no transaction has skipped an update because it had changed. */
async function hasSkippedUpdate({ jobId, state, counts }: TransferJob, rows: readonly ReviewRow[]): Promise<boolean> {
  if (state !== 'done' || counts.leave === 0) return false;

  const updates = new Set(rows.filter(({ review }) => review?.overwriteToken !== undefined).map(({ path }) => path));
  const { items } = await useJobsStore().items(jobId, ['leave'], 0, MAX_SKIPPED_ROWS_TO_CHECK);
  return items.some(({ path, reason }) => reason === 'changed' && updates.has(path));
}

/** Starts the job of a selection, and waits for it if it should end soon. */
async function runReviewedJob(preview: FinishedPreview, rows: readonly ReviewRow[], settings: ReviewSettings) {
  const connections = useConnectionsStore();
  const jobs = useJobsStore();
  /** A job that is paused or cannot connect may never end. It continues in its tab, where it can be cancelled. */
  const canEndSoon = (job: TransferJob): boolean =>
    job.state === 'running' ||
    (job.state === 'waiting' && 'connectionId' in job.work && connections.liveSessions.has(job.work.connectionId));

  const { work, selection, accepts } = planReviewedJob(preview, new Set(rows.map(({ path }) => path)), settings);
  const started = await jobs.startWriteJob(work, preview.job.jobId, settings.nodesPerSecondMax, {
    selection,
    accepts,
  });
  const awaitsEnd = selection.atomic && preview.job.nodes <= MAX_NODES_TO_AWAIT;
  return awaitsEnd ? ((await jobs.waitForEnd(started.jobId, canEndSoon)) ?? started) : waitForQuickJob(started);
}

function useReadiness(
  state: PreviewState,
  summary: SelectionSummary,
  hasConsent: Readonly<Ref<boolean>>,
  busyPaths: Readonly<Ref<readonly string[]>>,
) {
  const hasWork = computed(
    () => state.preview.value?.job.state === 'done' && Object.values(summary.counts.value).some((n) => n > 0),
  );
  const isPlanned = computed(() => hasWork.value && state.isReady() && state.planning.busyPaths.value.length === 0);
  const canApply = computed(
    () => isPlanned.value && hasConsent.value && !summary.isPartialMove.value && !summary.isPartialPlan.value,
  );
  const canWriteAnyway = computed(
    () => busyPaths.value.length > 0 && hasWork.value && state.isReady() && hasConsent.value,
  );
  return { hasWork, isPlanned, canApply, canWriteAnyway };
}

export type ReviewApply = ReturnType<typeof useReviewApply>;

export function useReviewApply(state: PreviewState) {
  const jobs = useJobsStore();
  const reportOutcome = useJobOutcomeReporter();
  const { busy, failure, attempt } = useRequest();
  const summary = useSelectionSummary(state);
  const consent = useWriteConsent(state, summary);
  const { refused, busyPaths, toWriteAnyway } = useBusyRows(state, summary.rows);
  const { hasWork, isPlanned, canApply, canWriteAnyway } = useReadiness(state, summary, consent.isGiven, busyPaths);

  let isOpen = true;
  onScopeDispose(() => (isOpen = false));

  const deletion = computed(() => ({
    deleted: summary.counts.value.deletions,
    total: state.preview.value?.job.targetNodes ?? Infinity,
  }));
  const isConfirming = ref<boolean>(false);
  /** Whether the last click was on "Write anyway". It outlasts the question about a mass deletion. */
  let writesAnyway = false;
  const canStart = (): boolean => !busy.value && (writesAnyway ? canWriteAnyway : canApply).value;

  /** A merged plan could lack a hazard, so no job starts from one. */
  async function verifyAndStart(): Promise<void> {
    if (!canStart()) return;

    let isAsShown = false;
    await attempt(async () => (isAsShown = await state.planning.verify()));
    if (isAsShown) await start(false);
  }

  /** "Write anyway" copies only the settings that differed, so that it keeps another client's changes to the others. */
  async function listSettingsAndStart(): Promise<void> {
    if (canStart() && (await attempt(() => state.deferredSettings?.listAll()))) await start(false);
  }

  async function start(isConfirmed: boolean): Promise<void> {
    if (state.planning.isMerged.value) return verifyAndStart();
    if (writesAnyway && state.deferredSettings?.hasDeferred.value) return listSettingsAndStart();

    const preview = state.preview.value;
    const settings = summary.settings.value;
    const isReady = canStart() && preview !== null && settings !== null;
    isConfirming.value = isReady && !isConfirmed && isMostOfTarget(deletion.value);
    if (!isReady || isConfirming.value) return;

    const onApplied = state.request()?.onApplied;
    const rows = summary.rows.value;
    const chosen = writesAnyway ? toWriteAnyway(settings) : settings;
    await attempt(async () => {
      await consent.unlock.value?.run();
      const job = await runReviewedJob(preview, rows, chosen);
      if (await staysOpen(job, rows)) return;

      state.onStarted();
      await reportOutcome(job, true);
      onApplied?.(job.jobId);
    });
  }

  /** Keeps the user's choices if the job has written nothing, or has skipped rows that could be written anyway. */
  async function staysOpen(job: TransferJob, rows: readonly ReviewRow[]): Promise<boolean> {
    const isRefused = job.failure?.code === 'NothingWritten';
    const stays = (isRefused || (await hasSkippedUpdate(job, rows))) && isOpen;
    refused.value = stays ? rows : [];
    if (!stays) return false;

    failure.value = job.failure ?? null;
    if (!isRefused) notifyOfJobProblem(job);
    await Promise.all([isRefused && jobs.control(job.jobId, 'forget'), state.recheck()]);
    return true;
  }

  function begin(isAnyway: boolean): Promise<void> {
    if (!busy.value) writesAnyway = isAnyway;
    return start(false);
  }

  const actions = { apply: () => begin(false), writeAnyway: () => begin(true), confirm: () => start(true) };
  const status = { hasWork, isPlanned, canApply, canWriteAnyway, busyPaths, busy, failure, deletion, isConfirming };
  return { ...consent, ...summary, ...status, ...actions };
}
