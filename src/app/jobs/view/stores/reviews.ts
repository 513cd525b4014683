/** Opens and closes the review screen, which lists what a restore, import, copy or move will write. */

import { defineStore } from 'pinia';
import { nextTick, shallowReactive } from 'vue';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { onTabClosed } from '#app/workbench/view/stores/closed-tabs.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';

/** Distinguishes a review's tab from the other tabs of the Compare view. */
export const REVIEW_SUBJECT_PREFIX = 'review-';

export interface ReviewRequest {
  readonly work: ReviewableJobSpec;
  readonly nodesPerSecondMax?: number | null;
  /** Returns to the form that made the request. */
  readonly goBack?: () => void;
  /** Called when the job has started and the review has closed. */
  readonly onApplied?: (jobId: string) => void;
}

interface OpenReview extends ReviewRequest {
  /** What the user was looking at before the review opened. */
  readonly origin: {
    readonly connectionId: string | null;
    readonly tab: string | null;
    readonly focus: Element | null;
  };
}

const toTabId = (subject: string) => `compare:${subject}` as const;

/** Makes a job list all differences. The root is not searched for extra znodes, because that reads the whole ensemble. */
export const withAllDifferences = (work: ReviewableJobSpec): ReviewableJobSpec =>
  work.kind === 'move'
    ? { ...work, policy: 'overwrite' }
    : {
        ...work,
        policy: 'overwrite',
        removeExtra: work.path !== '/' || work.only !== null || work.mappings !== undefined,
      };

export const useReviewsStore = defineStore('reviews', () => {
  const workbench = useWorkbenchStore();
  const bySubject = shallowReactive(new Map<string, OpenReview>());
  let count = 0;

  /** Opens a review in a new tab of the connection that the job writes to. */
  function open(request: ReviewRequest): void {
    const subject = `${REVIEW_SUBJECT_PREFIX}${++count}`;
    const { connectionId } = request.work;
    const { shownId } = workbench;
    const origin = { connectionId: shownId, tab: workbench.activeTab(connectionId), focus: document.activeElement };
    bySubject.set(subject, { ...request, work: { ...request.work, reviewed: true }, origin });
    workbench.show(connectionId);
    workbench.openView(connectionId, toTabId(subject), true);
  }

  /** Changes the source or the options of an open review, which then previews the job again. */
  function update(subject: string, work: ReviewableJobSpec): void {
    const review = bySubject.get(subject);
    if (review !== undefined) bySubject.set(subject, { ...review, work: { ...work, reviewed: true } });
  }

  /** Closes a review. If it is in front, the user returns to where it was opened. */
  function close(subject: string): void {
    const review = bySubject.get(subject);
    if (review === undefined) return;

    const { connectionId } = review.work;
    const { tab, focus, connectionId: originId } = review.origin;
    const wasInFront = workbench.shownId === connectionId && workbench.activeTab(connectionId) === toTabId(subject);

    workbench.closeTab(connectionId, toTabId(subject));
    bySubject.delete(subject);

    if (!wasInFront) return;
    if (tab !== null) workbench.activateTab(connectionId, tab);
    if (originId !== null && workbench.getWorkspace(originId) !== undefined) workbench.show(originId);
    if (focus instanceof HTMLElement) focus.focus();
    // An element of the restored tab is attached only after the next render.
    if (focus instanceof HTMLElement && !focus.isConnected) void nextTick(() => focus.focus());
  }

  onTabClosed((_connectionId, path) => {
    for (const subject of bySubject.keys()) if (toTabId(subject) === path) bySubject.delete(subject);
  });
  // A preview was made for one source and one target, so it must not outlive either connection.
  onConnectionClosed((connectionId) => {
    for (const [subject, { work }] of bySubject)
      if ([work, work.from].some((side) => 'connectionId' in side && side.connectionId === connectionId))
        close(subject);
  });

  return { bySubject, open, update, close };
});
