/** Keeps the points of the time strip current while it is on screen. */

import { useIntervalFn, watchThrottled } from '@vueuse/core';
import { ref, watch } from 'vue';
import { useActivityListStore } from '#app/activity/view/stores/activity-list.ts';
import { useOtherProcesses } from '#app/activity/view/use-other-processes.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { pointProviders } from '#app/history/view/extensions.ts';
import { useHistoryStore } from '#app/history/view/stores/history.ts';
import { onSourcesChanged, useHistoryPoints } from '#app/history/view/stores/points.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { runWhileOnScreen, useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import type { ZnodeTab } from '../znode-tab.ts';

const RELOAD_THROTTLE_MS = 500;
/** A running backup, and a command in another process, add points without an event. */
const POLL_INTERVAL_MS = 10_000;

export function usePoints(tab: ZnodeTab) {
  const state = useHistoryPoints(tab.connectionId, tab.path);
  const connections = useConnectionsStore();
  const history = useHistoryStore();
  const jobs = useJobsStore();
  const list = useActivityListStore();
  const isOnScreen = useIsOnScreen();
  useOtherProcesses();
  runWhileOnScreen(state.reload, state.cancel);

  const polls = useIntervalFn(() => state.isLoading.value || document.hidden || state.reload(), POLL_INTERVAL_MS, {
    immediate: false,
  });
  runWhileOnScreen(polls.resume, polls.pause);

  const sourceChanges = ref<number>(0);
  onSourcesChanged(() => sourceChanges.value++);

  // A new session may have reached another ensemble.
  const getSession = () => connections.liveSessions.get(tab.connectionId);
  watch(getSession, (session) => session === undefined || state.clear());

  watchThrottled(
    [
      sourceChanges,
      getSession,
      () => tab.refreshCount,
      // The znode's first read can be the evidence that a source lacked.
      () => tab.doc.base !== null && !tab.doc.isProvisional,
      () => history.version,
      () => list.operations,
      () => jobs.list.filter(({ work, state }) => work.kind === 'export' && state === 'done').length,
      ...pointProviders.items.flatMap(({ getRevision }) => getRevision ?? []),
    ],
    () => isOnScreen.value && state.reload(),
    { throttle: RELOAD_THROTTLE_MS },
  );
  return state;
}
