/**
 * The state of the page that shows Activity while no connection is shown. Tabs belong to a connection, so without this
 * page the jobs and changes of closed connections would be unreachable.
 */

import { defineStore } from 'pinia';
import { ref } from 'vue';

export const useActivityPageStore = defineStore('activityPage', () => {
  const shown = ref<boolean>(false);
  /** The job or operation that the page shows instead of the list. */
  const subject = ref<string | null>(null);

  function show(id: string | null): void {
    shown.value = true;
    subject.value = id;
  }

  function hide(): void {
    shown.value = false;
  }

  return { shown, subject, show, hide };
});
