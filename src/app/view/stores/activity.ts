/** Opens the Activity view, a job or a comparison as a tab of the shown connection. */

import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import type { ViewTabId } from '../i18n/command-name.ts';
import { useActivityPageStore } from './activity-page.ts';
import { useJobsStore } from './jobs.ts';
import { useWorkbenchStore } from './workbench.ts';

/** What an Activity view should show next. The view of the given connection applies it once. */
export interface ActivityViewRequest {
  /** Null stands for the page that is shown without a connection. */
  readonly connectionId: string | null;
  /** Limits the list to this subtree. It is empty for no limit. */
  readonly path: string;
  readonly operationId: string | null;
  readonly allConnections: boolean;
}

export const useActivityStore = defineStore('activity', () => {
  const page = useActivityPageStore();
  const workbench = useWorkbenchStore();
  const jobs = useJobsStore();
  const request = shallowRef<ActivityViewRequest | null>(null);

  function open(tab: ViewTabId, jobId: string | null): void {
    if (workbench.shownId === null) page.show(jobId);
    else workbench.openView(workbench.shownId, tab);
  }

  const show = (): void => open('activity', null);

  /** Opens a job or a comparison. With null, it opens the list, including other connections if they have running jobs. */
  function showJob(jobId: string | null): void {
    if (jobId !== null) {
      const isComparison = jobs.byId.get(jobId)?.work.kind === 'compare';
      return open(isComparison ? `compare:${jobId}` : `activity:${jobId}`, jobId);
    }
    request.value = { connectionId: workbench.shownId, path: '', operationId: null, allConnections: jobs.running > 0 };
    show();
  }

  /** Opens the list for a subtree, and optionally selects an operation. */
  function showHistory(path = '', operationId: string | null = null, allConnections = false): void {
    request.value = { connectionId: workbench.shownId, path, operationId, allConnections };
    show();
  }

  return { shown: computed(() => page.shown), request, show, showJob, showHistory, hide: page.hide };
});
