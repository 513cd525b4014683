/** Keeps the browser's URL and history in step with the focused connection and tab. */

import { defineStore } from 'pinia';
import { computed, watch } from 'vue';
import type { ConnectionState } from '#app/connections/contract/connections.ts';
import { formatPageFragment, parsePageFragment } from '#app/workbench/view/links.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { showLinkedTab } from './links.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

/** Safari allows 100 history changes in 10 seconds, which a held arrow key in the tree would exceed. */
const RATE_WINDOW_MS = 10_000;
const MAX_WRITES_PER_WINDOW = 60;
const RETRY_MS = 500;
/** Marks the history entries that the app wrote, as opposed to a URL that the user entered. */
const OWN_ENTRY = 'zooscope';

/** A file's profile ID contains its local path, which does not belong in a URL. */
const getAddressId = ({ source, profileId, connectionId }: ConnectionState): string =>
  source === undefined ? profileId : connectionId;

/** Returns a function that writes the current fragment to the history, and delays it if there were too many writes. */
function createHistoryWriter(getFragment: () => string): (method: 'pushState' | 'replaceState') => void {
  let writeTimes: number[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  return function write(method) {
    clearTimeout(timer);
    if (method === 'pushState' && location.hash === getFragment()) return;
    writeTimes = writeTimes.filter((atMs) => performance.now() - atMs < RATE_WINDOW_MS);
    if (writeTimes.length >= MAX_WRITES_PER_WINDOW) {
      timer = setTimeout(() => write(method), RETRY_MS);
      return;
    }
    writeTimes.push(performance.now());
    history[method](OWN_ENTRY, '', location.pathname + getFragment());
  };
}

export const useBrowserAddressStore = defineStore('browserAddress', () => {
  const { t } = useText();
  const connections = useConnectionsStore();
  const profiles = useProfilesStore();
  const toasts = useToastsStore();
  const workbench = useWorkbenchStore();
  const fragment = computed(() => {
    const { shown } = workbench;
    return formatPageFragment(
      shown
        ? { connection: profiles.getLinkName(getAddressId(shown)), tab: workbench.activeTab(shown.connectionId) }
        : null,
    );
  });
  const write = createHistoryWriter(() => fragment.value);

  /**
   * Shows what the URL names, and returns whether that has decided what the window shows.
   *
   * @param mayConnect Whether to open a saved connection that is closed.
   * @throws ApiError if the connection cannot be opened.
   */
  async function openCurrent(mayConnect = true): Promise<boolean> {
    const target = parsePageFragment(location.hash);
    if (target === null) return false;
    if (location.hash === fragment.value) return true;
    const profileId = profiles.findLinkedId(target.connection);
    if (isViewer() && profileId === undefined) {
      // Another connection in its place could be taken for the linked one.
      workbench.show(null);
      toasts.showSticky(t('workbench.link.notShared'));
      return true;
    }
    let state = connections.list.find((each) => getAddressId(each) === (profileId ?? target.connection));
    if (state === undefined && mayConnect && profileId !== undefined) state = await connections.open(profileId);
    if (state === undefined) toasts.show(t('workbench.link.notOpen'), 'info');
    else showLinkedTab(state.connectionId, target.tab);
    return state !== undefined;
  }

  async function onPopState({ state }: PopStateEvent): Promise<void> {
    try {
      if (location.hash === '') workbench.show(null);
      // Going back must not reconnect a connection that the user has closed.
      else await openCurrent(state !== OWN_ENTRY);
    } catch (thrown) {
      toasts.showError(t('start.openFailed'), thrown);
    }
    write('replaceState');
  }

  function start(): void {
    write('replaceState');
    watch(fragment, () => write('pushState'));
    addEventListener('popstate', (event) => void onPopState(event));
  }

  return { openCurrent, start };
});
