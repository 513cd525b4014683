/** Reads the stats of open tabs and favourites, which have no subscription while they are in the background. */

import { useEventListener, useThrottleFn } from '@vueuse/core';
import { onScopeDispose, watch } from 'vue';
import { isWindowVisible } from '#app/shared/view/base/window-visibility.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { MAX_POLLED_ZNODES } from '../../contract/unread.ts';
import { toObservation } from '../../core/unread-changes.ts';
import { BATCH_MS, ignoreFailure, type UnreadTracker } from './tracker.ts';

const POLL_INTERVAL_MS = 60_000;
/** A user who keeps switching between windows causes at most one round in this time. */
const FOCUS_INTERVAL_MS = 5_000;

interface PollerDeps {
  readonly connectionId: string;
  readonly tracker: UnreadTracker;
  readonly isLive: () => boolean;
  readonly getPaths: () => readonly string[];
}

/** Returns a function that requests the stats of some znodes, or of all. Call this inside an effect scope. */
export function startStatPoller({ connectionId, tracker, isLive, getPaths }: PollerDeps) {
  const due = new Set<string>();
  /** Set from a request until its reply, so that only one call runs at a time. */
  let batchTimer: ReturnType<typeof setTimeout> | undefined;
  let isStopped = false;
  onScopeDispose(() => (isStopped = true));
  const canRead = (): boolean => !isStopped && isLive();

  async function read(): Promise<void> {
    const paths = [...due].slice(0, MAX_POLLED_ZNODES);
    due.clear();
    const found = canRead() ? await getBackend().call('unread.readStats', { connectionId, paths }) : [];
    if (!canRead()) return;
    for (const { path, stat, zxid } of found)
      tracker.follow(path, stat === null ? { stamp: null, zxid } : toObservation(stat));
  }

  function onReadEnded(): void {
    batchTimer = undefined;
    request([]);
  }

  function request(paths = getPaths()): void {
    for (const path of paths) due.add(path);
    if (due.size > 0) batchTimer ??= setTimeout(() => void read().catch(ignoreFailure).then(onReadEnded), BATCH_MS);
  }

  function runRound(): void {
    if (!canRead()) return;
    if (!tracker.isLoaded) tracker.load();
    request();
  }

  watch(
    isWindowVisible,
    (isVisible, _, onCleanup) => {
      const timer = isVisible ? setInterval(runRound, POLL_INTERVAL_MS) : undefined;
      onCleanup(() => clearInterval(timer));
    },
    { immediate: true },
  );
  // A restored window can get the focus before it counts as visible.
  const runThrottledRound = useThrottleFn(runRound, FOCUS_INTERVAL_MS, true);
  useEventListener(window, 'focus', () => void runThrottledRound());

  return request;
}
