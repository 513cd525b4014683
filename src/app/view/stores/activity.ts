/** The state of the "Jobs and history" page: whether it is shown, and what is selected on it. */

import { defineStore } from 'pinia';
import { ref } from 'vue';
import { escapeForDisplay } from '../../../core/model/display-escape.ts';

export const ACTIVITY_TABS = ['jobs', 'history'] as const;
export type ActivityTab = (typeof ACTIVITY_TABS)[number];

export const useActivityStore = defineStore('activity', () => {
  const shown = ref<boolean>(false);
  const tab = ref<ActivityTab>('jobs');
  const jobId = ref<string | null>(null);
  const operationId = ref<string | null>(null);
  /** The text of the history's path filter. It limits the history to a subtree, and is empty for no filter. */
  const path = ref<string>('');

  function showJob(id: string | null): void {
    shown.value = true;
    tab.value = 'jobs';
    if (id !== null) jobId.value = id;
  }

  function showHistory(of = '', id: string | null = null): void {
    shown.value = true;
    tab.value = 'history';
    path.value = escapeForDisplay(of);
    if (id !== null) operationId.value = id;
  }

  /** Opens the page on the Jobs tab, or on the History tab if there are no jobs. */
  function show(hasJobs: boolean): void {
    if (hasJobs) showJob(null);
    else showHistory();
  }

  function hide(): void {
    shown.value = false;
  }

  return { shown, tab, jobId, operationId, path, show, showJob, showHistory, hide };
});
