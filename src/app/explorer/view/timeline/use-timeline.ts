/** Keeps the timeline of an open znode current while it is on screen. It follows the znode's existing subscription. */

import { useIntervalFn, watchThrottled } from '@vueuse/core';
import { computed, watch } from 'vue';
import { useActivityListStore } from '#app/activity/view/stores/activity-list.ts';
import { useOtherProcesses } from '#app/activity/view/use-other-processes.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useHistoryStore } from '#app/history/view/stores/history.ts';
import { useTimelineSources } from '#app/history/view/stores/timeline.ts';
import { runWhileOnScreen, useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import { getServerValue } from '#app/znodes/view/stores/node.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import type { ZnodeTab } from '../znode-tab.ts';

const RELOAD_THROTTLE_MS = 500;
/** A backup copies a change a few seconds later, so it is searched again a few times after each change. */
const BACKUP_SEARCH_INTERVAL_MS = 4_000;
const BACKUP_SEARCHES = 3;

/** Reads the sources while the tab is on screen. Returns a function that starts the searches of the backup again. */
function useLoadingOnScreen(sources: ReturnType<typeof useTimelineSources>): () => void {
  let remainingSearches = BACKUP_SEARCHES;

  const searches = useIntervalFn(
    () => {
      if (remainingSearches === 0 || sources.isSearching.value || !sources.hasBackup.value) return;
      remainingSearches--;
      void sources.reload(['backups', 'logs']);
    },
    BACKUP_SEARCH_INTERVAL_MS,
    { immediate: false },
  );
  runWhileOnScreen(
    () => {
      searches.resume();
      void sources.reload();
    },
    () => {
      searches.pause();
      sources.cancel();
    },
  );
  return () => void (remainingSearches = BACKUP_SEARCHES);
}

export function useTimeline(tab: ZnodeTab) {
  const sources = useTimelineSources(tab.connectionId, tab.path);
  const connections = useConnectionsStore();
  const history = useHistoryStore();
  const jobs = useJobsStore();
  const list = useActivityListStore();
  useOtherProcesses();
  const isOnScreen = useIsOnScreen();
  const reload: typeof sources.reload = (names) => (isOnScreen.value ? sources.reload(names) : Promise.resolve());
  const followBackup = useLoadingOnScreen(sources);

  const throttle = { throttle: RELOAD_THROTTLE_MS };
  watchThrottled(
    [() => getServerValue(tab.doc), () => tab.doc.gone, () => tab.doc.failure],
    () => {
      followBackup();
      void reload(['observed']);
    },
    throttle,
  );
  // The znode's first read can be the evidence that a source lacked.
  watch(
    () =>
      tab.doc.base !== null && !tab.doc.isProvisional && sources.notes.value.some(({ kind }) => kind === 'unproven'),
    (mayBeProven) => mayBeProven && reload(),
  );
  watchThrottled([() => history.version, () => list.operations], () => reload(['observed', 'journal']), throttle);
  // A snapshot is an export job.
  watchThrottled(
    () => jobs.list.filter(({ work, state }) => work.kind === 'export' && state === 'done').length,
    () => reload(['snapshots']),
    throttle,
  );
  // Each open data directory is a source.
  watch(
    () => [...connections.byId.values()].filter(({ source }) => source?.dataDir !== undefined).length,
    () => reload(['logs']),
  );
  watch(
    () => tab.refreshCount,
    () => reload(),
  );
  // A new session may have another identity, or may have reached another ensemble.
  let lastSession = connections.liveSessions.get(tab.connectionId);
  watch(
    () => connections.liveSessions.get(tab.connectionId),
    (session) => {
      if (session === undefined) return;
      if (session !== lastSession) sources.clear();
      lastSession = session;
      void reload();
    },
  );

  const currentStat = computed(() =>
    tab.doc.gone || tab.doc.failure !== null || tab.isStale ? undefined : getServerValue(tab.doc)?.stat,
  );
  return { ...sources, currentStat };
}
