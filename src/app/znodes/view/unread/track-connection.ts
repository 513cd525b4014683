/** Gives a connection's tracker what the editor, the watches and the polls observe, and tells it what the user has seen. */

import { useWindowFocus } from '@vueuse/core';
import { computed, onScopeDispose, shallowRef, watch, type Ref } from 'vue';
import { isEphemeralStat, type Stat } from '#core/model/stat.ts';
import { getZnodeName, isInSubtree, splitSequenceSuffix } from '#core/model/znode-path.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { createStableComputed } from '#app/shared/view/base/stable-computed.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import { isWindowVisible } from '#app/shared/view/base/window-visibility.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import type { EventFeedEntry } from '#app/watches/contract/watches.ts';
import { getActiveTab } from '#app/workbench/view/editor-groups.ts';
import { useActivityPageStore } from '#app/workbench/view/stores/activity-page.ts';
import { useBookmarksStore } from '#app/workbench/view/stores/bookmarks.ts';
import { useStandaloneViewStore } from '#app/workbench/view/stores/standalone-view.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { isNonZnodeTabPath } from '#app/workbench/view/tab-set.ts';
import { MAX_POLLED_ZNODES } from '../../contract/unread.ts';
import { toObservation, toStamp, type ZnodeStamp } from '../../core/unread-changes.ts';
import { getServerValue, useNodeStore, type NodeEditorState } from '../stores/node.ts';
import { startStatPoller } from './stat-poller.ts';
import { UnreadTracker } from './tracker.ts';

type RequestStats = (paths: readonly string[]) => void;
type ShownState = Stat | 'missing' | 'denied' | 'loading';

/** Returns the znodes of a connection that the editor groups show. */
function listFrontPaths(connectionId: string): string[] {
  const { groups, leftId } = useWorkbenchStore();
  if (leftId === null || useActivityPageStore().shown || useStandaloneViewStore().name !== null) return [];
  return [getActiveTab(groups, 'left'), getActiveTab(groups, 'right')].flatMap((tab) =>
    tab?.connectionId === connectionId && !isNonZnodeTabPath(tab.path) ? tab.path : [],
  );
}

function getShownState(doc: NodeEditorState | null): ShownState {
  if (doc === null || doc.isProvisional || doc.isMoved === true) return 'loading';
  if (doc.gone || doc.failure?.code === 'NoNode') return 'missing';
  if (doc.failure?.code === 'NoAuth') return 'denied';
  return getServerValue(doc)?.stat ?? 'loading';
}

/** A znode is seen once it was in front in a focused window, and the user has then left it. */
function followEditors(
  connectionId: string,
  tracker: UnreadTracker,
  front: Ref<readonly string[]>,
  read: RequestStats,
) {
  const nodes = useNodeStore();
  const isFocused = useWindowFocus({ window });
  const getStates = () => new Map(front.value.map((path) => [path, getShownState(nodes.doc(connectionId, path))]));
  const shown = new Map<string, ZnodeStamp | null | undefined>();

  watch(
    [getStates, () => isFocused.value && isWindowVisible.value],
    ([now, isWatching], [before]) => {
      for (const [path, stamp] of shown) {
        if (now.has(path)) continue;
        shown.delete(path);
        tracker.leave(path, stamp);
      }

      for (const [path, state] of now) {
        // A tab that returns to the front still has its old value, which may even be from another ensemble.
        const isReturning = before?.has(path) === false && tracker.isFollowed(path);
        const isNew = state !== before?.get(path) && !isReturning;
        if (isNew && typeof state === 'object') tracker.follow(path, toObservation(state));
        // The editor does not know the zxid at which the znode was missing.
        if (isNew && state === 'missing') read([path]);

        if (!isWatching || state === 'loading') continue;
        if (state === 'denied') shown.set(path, undefined);
        else shown.set(path, state === 'missing' ? null : toStamp(state));
      }
    },
    { immediate: true },
  );
}

/** Returns the state before a watch event, as far as it is needed for a mark. */
function getStampBefore({ type, beforeStat }: EventFeedEntry, after: Stat): ZnodeStamp | null {
  if (type === 'NodeCreated') return null;
  if (beforeStat !== undefined) return toStamp(beforeStat);
  // An unknown ephemeral znode may only just have come. Any other had an earlier version, whose zxid is unknown.
  return isEphemeralStat(after) ? toStamp(after) : { ...toStamp(after), mzxid: 0n, version: after.version - 1 };
}

/** An event without a stat gives no mark by itself, because its znode may be an ephemeral one. */
function followWatchEvent(entry: EventFeedEntry, tracker: UnreadTracker, read: RequestStats): void {
  const { path, type, watchId, beforeStat, afterStat } = entry;
  if (path === null || watchId === null || !['NodeCreated', 'NodeDataChanged', 'NodeDeleted'].includes(type)) return;

  // The items of a queue come and go faster than a user can visit them, and would bury all other marks.
  const isSequential = splitSequenceSuffix(getZnodeName(path)) !== null;
  if (isSequential && type !== 'NodeDataChanged' && !tracker.isFollowed(path)) return;

  if (type === 'NodeDeleted' && beforeStat !== undefined)
    tracker.follow(path, { stamp: null, zxid: entry.zxid ?? beforeStat.mzxid }, toStamp(beforeStat));
  else if (type === 'NodeDeleted' && tracker.isFollowed(path)) read([path]);
  else if (afterStat !== undefined) tracker.follow(path, toObservation(afterStat), getStampBefore(entry, afterStat));
}

/** Returns the favourites, or null while they are unknown. An empty list would delete their stored state. */
function useFavourites(connectionId: string): Readonly<Ref<readonly string[] | null>> {
  const bookmarks = useBookmarksStore();
  const connections = useConnectionsStore();
  const isLoaded = shallowRef(false);
  if (!isViewer()) void bookmarks.waitUntilLoaded(connectionId).then(() => (isLoaded.value = true));
  return computed(() =>
    isLoaded.value && connections.byId.has(connectionId) ? bookmarks.of(connectionId).favourites : null,
  );
}

/** Tracks a live connection until the current effect scope ends. */
export function trackConnection(connectionId: string): UnreadTracker {
  const backend = getBackend();
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const favourites = useFavourites(connectionId);
  const front = createStableComputed(() => listFrontPaths(connectionId));
  const polled = createStableComputed(() => {
    const tabs = workbench.tabsOf(connectionId).flatMap(({ path }) => (isNonZnodeTabPath(path) ? [] : path));
    return [...new Set([...tabs, ...(favourites.value ?? [])])].slice(0, MAX_POLLED_ZNODES);
  });

  // The znodes in front have subscriptions.
  const getPaths = (): readonly string[] => polled.value.filter((path) => !front.value.includes(path));
  const getSession = (): bigint | undefined => connections.liveSessions.get(connectionId);
  const tracker = new UnreadTracker({
    connectionId,
    getFavourites: () => favourites.value,
    getPolledPaths: () => polled.value,
    isInFront: (path) => front.value.includes(path),
  });
  const read = startStatPoller({ connectionId, tracker, getPaths, isLive: () => getSession() !== undefined });

  watch(
    getSession,
    (session) => {
      if (session === undefined) return;
      tracker.load();
      read();
    },
    { immediate: true, flush: 'sync' },
  );
  watch(polled, (_, before) => read(getPaths().filter((path) => !before.includes(path))));
  watch(favourites, () => tracker.onFavouritesChanged());
  followEditors(connectionId, tracker, front, read);

  const stopEvents = backend.on('feed.entries', (entries) => {
    for (const entry of entries) if (entry.connectionId === connectionId) followWatchEvent(entry, tracker, read);
  });
  const stopWrites = backend.on('subscriptions.invalidated', (event) => {
    if (event.connectionId !== connectionId) return;
    const isAffected = (path: string): boolean => isInSubtree(path, event.root);
    tracker.recheckOwnWrites(isAffected);
    // The app's write to a favourite must be stored as seen now, because its author is unknown after a restart.
    read(getPaths().filter((path) => isAffected(path) && favourites.value?.includes(path)));
  });
  onScopeDispose(() => {
    stopEvents();
    stopWrites();
    tracker.stop();
  });

  return tracker;
}
