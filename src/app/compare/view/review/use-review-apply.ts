/** Decides whether the selection of a review may be applied, describes it, and starts its job. */

import { computed, ref, watch } from 'vue';
import { isMostOfTarget } from '#core/model/mass-deletion.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import {
  getProductionConfirmation,
  useConnectionsStore,
  getWriteUnlock,
  MAX_VALUES_WITHOUT_NAME,
} from '#app/connections/view/stores/connections.ts';
import { useJobsStore, type TransferJob } from '#app/jobs/view/stores/jobs.ts';
import { useJobOutcomeReporter, waitForQuickJob } from '#app/jobs/view/use-job-outcome-reporter.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { heldReviews } from './extensions.ts';
import { findAtomicityObstacle, isSelectable, planReviewedJob } from './review-selection.ts';
import { getReviewKind } from './review-text.ts';
import { useReviewsStore, type ReviewRequest } from '#app/jobs/view/stores/reviews.ts';
import type { useReviewPreview } from './use-review-preview.ts';
import { useTypedConfirmation } from '#app/shared/view/components/base/use-typed-confirmation.ts';
import { isRestoreJobSpec } from '#app/jobs/view/job-display.ts';
import { isUncomparedKind } from '#core/model/job-warnings.ts';

/** The review stays open until an atomic job of at most this size ends, so that a refusal keeps the user's choices. */
const MAX_NODES_TO_AWAIT = 2_000;

type PreviewState = ReturnType<typeof useReviewPreview>;

const copiesOnlySettings = (work: ReviewRequest['work']): boolean =>
  work.kind === 'write' && work.only?.every(({ settings }) => settings !== undefined) === true;

/**
 * A restore or a copy of settings that only changes a few values is no riskier than Save all. All rows count, whether
 * selected or not, so that the field for the name does not appear under the pointer.
 */
function changesFewValues({ preview }: PreviewState): boolean {
  if (preview.value === null) return false;
  const { work, job, isCut, rows } = preview.value;
  const writes = rows.filter(isSelectable);
  return (
    (isRestoreJobSpec(work) || copiesOnlySettings(work)) &&
    !isCut &&
    !work.keepCounters &&
    (job.warnings ?? []).every(({ kind }) => isUncomparedKind(kind) || kind === 'lacksUnreadable') &&
    writes.length <= MAX_VALUES_WITHOUT_NAME &&
    writes.every(({ action, review }) => action === 'change' && review?.acl === undefined)
  );
}

/** A copy of one leaf to a new path is no riskier than creating a znode, unless the review warns of something. */
function copiesOneLeaf({ preview }: PreviewState): boolean {
  if (preview.value === null) return false;
  const { work, job, rows } = preview.value;
  const createsOneZnode = rows.length === 1 && rows[0]?.action === 'create' && job.counts.same === 0;
  const hasWarning = Boolean(job.warnings?.length || job.denials?.length || job.counters?.behind.count);
  return getReviewKind(work) === 'copy' && createsOneZnode && !hasWarning && !work.keepCounters;
}

/** Checks the connections that a job writes to. A move also writes to its source. */
function useWriteConsent(getRequest: () => ReviewRequest, state: PreviewState) {
  const connections = useConnectionsStore();
  const sides = computed(() => {
    const { work } = getRequest();
    return work.kind === 'move' ? [work, work.from] : [work];
  });
  const confirmation = computed(() =>
    (changesFewValues(state) || copiesOneLeaf(state) ? [] : sides.value)
      .map(({ connectionId, path }) => getProductionConfirmation(connectionId, getZnodeName(path) || '/'))
      .find((each) => each !== undefined),
  );
  const { typedName, isConfirmed } = useTypedConfirmation(() => confirmation.value);
  const unlock = computed(() => getWriteUnlock(getRequest().work.connectionId));
  /** The button that applies allows writes only on the target. */
  const readOnlySide = computed(() =>
    sides.value.find(
      ({ connectionId }) =>
        connections.byId.get(connectionId)?.readOnly !== false &&
        !(unlock.value && connectionId === getRequest().work.connectionId),
    ),
  );
  const isGiven = computed(() => readOnlySide.value === undefined && isConfirmed.value);
  return { typedName, confirmation, unlock, readOnlySide, isGiven };
}

function useSelectionSummary(getRequest: () => ReviewRequest, { preview, selected }: PreviewState) {
  const connections = useConnectionsStore();
  const rows = computed(() => preview.value?.rows.filter(({ path }) => selected.value.has(path)) ?? []);
  const settings = computed(() => {
    const { work, nodesPerSecondMax = null } = getRequest();
    return { work, nodesPerSecondMax, juteMaxBuffer: connections.byId.get(work.connectionId)?.juteMaxBuffer ?? 0 };
  });
  const unlistedCreates = computed(() => preview.value?.unlistedCreates ?? 0);
  const obstacle = computed(() =>
    findAtomicityObstacle({ rows: rows.value, unlistedCreates: unlistedCreates.value }, settings.value),
  );
  const isMove = computed(() => getRequest().work.kind === 'move');
  const counts = computed(() => {
    const job = preview.value?.job;
    const deletions = rows.value.filter(({ action }) => action === 'remove').length;
    // A move also removes the znodes that the target already has from the source.
    const identical = isMove.value ? (job?.counts.same ?? 0) : 0;
    const writes = rows.value.length - deletions + unlistedCreates.value + identical;
    return { writes, deletions, counters: (job?.counters?.advanced ?? 0) + (job?.counters?.versions ?? 0) };
  });
  /** A move deletes its source only if the copy is complete. */
  const isPartialMove = computed(
    () =>
      isMove.value && preview.value?.rows.some((row) => isSelectable(row) && !selected.value.has(row.path)) === true,
  );
  return { rows, settings, obstacle, counts, isPartialMove };
}

export function useReviewApply(subject: string, getRequest: () => ReviewRequest, state: PreviewState) {
  const connections = useConnectionsStore();
  const jobs = useJobsStore();
  const reviews = useReviewsStore();
  const reportOutcome = useJobOutcomeReporter();
  const { busy, failure, attempt } = useRequest();
  const consent = useWriteConsent(getRequest, state);
  const summary = useSelectionSummary(getRequest, state);
  const hasWork = computed(() => {
    const preview = state.preview.value;
    const isCurrent = preview?.work === getRequest().work && !state.isLoading.value && state.failure.value === null;
    return isCurrent && preview.job.state === 'done' && Object.values(summary.counts.value).some((n) => n > 0);
  });
  const canApply = computed(
    () => hasWork.value && consent.isGiven.value && !heldReviews.has(subject) && !summary.isPartialMove.value,
  );

  watch(
    () => getRequest().work,
    () => (failure.value = null),
  );

  /** A job that is paused or cannot connect may never end. It continues in its tab, where it can be cancelled. */
  const canEndSoon = (job: TransferJob): boolean =>
    job.state === 'running' ||
    (job.state === 'waiting' && connections.liveSessions.has(getRequest().work.connectionId));

  const deletion = computed(() => ({
    deleted: summary.counts.value.deletions,
    total: state.preview.value?.job.targetNodes ?? Infinity,
  }));
  const isConfirming = ref<boolean>(false);

  async function apply(isConfirmed = false): Promise<void> {
    const preview = state.preview.value;
    const isReady = !busy.value && canApply.value && preview !== null;
    isConfirming.value = isReady && !isConfirmed && isMostOfTarget(deletion.value);
    if (!isReady || isConfirming.value) return;
    const { onApplied } = getRequest();
    const settings = summary.settings.value;
    await attempt(async () => {
      const { work, selection } = planReviewedJob(preview, state.selected.value, settings);
      await consent.unlock.value?.run();
      const started = await jobs.startWriteJob(work, preview.job.jobId, settings.nodesPerSecondMax, selection);
      const awaitsEnd = selection.atomic && preview.job.nodes <= MAX_NODES_TO_AWAIT;
      const job = awaitsEnd
        ? ((await jobs.waitForEnd(started.jobId, canEndSoon)) ?? started)
        : await waitForQuickJob(started);
      if (job.failure?.code === 'NothingWritten' && reviews.bySubject.has(subject)) {
        failure.value = job.failure;
        await Promise.all([jobs.control(job.jobId, 'forget'), state.refresh()]);
        return;
      }
      reviews.close(subject);
      await reportOutcome(job, true);
      onApplied?.(job.jobId);
    });
  }

  return { ...consent, ...summary, hasWork, canApply, busy, failure, deletion, isConfirming, apply };
}
