/**
 * Waits for a znode to change. All waits of a session share one watcher, which the client registers only once per path,
 * so a cancelled wait leaks nothing. A cancelled wait does not remove its watch. That would cost a request, and could
 * remove a watch that another caller has just set.
 */

import { Emitter } from '../../base/emitter.ts';
import { onCancel, type CancelSignal } from '../../base/signal.ts';
import type { ReadOptions, WatchedEvent, Watcher, ZooKeeper } from '../../client/api.ts';
import { CancelledError } from '../../model/errors.ts';
import { retryOnConnectionLoss, type RecipeDeps } from './retry.ts';

interface SharedWatcher {
  readonly watch: Watcher;
  readonly events: Emitter<WatchedEvent>;
}

const SHARED_WATCHERS = new WeakMap<ZooKeeper, SharedWatcher>();

function getSharedWatcher(client: ZooKeeper): SharedWatcher {
  let shared = SHARED_WATCHERS.get(client);
  if (shared === undefined) {
    const events = new Emitter<WatchedEvent>();
    shared = { events, watch: (event) => events.emit(event) };
    SHARED_WATCHERS.set(client, shared);
  }
  return shared;
}

/**
 * Waits until one of the znodes changes, or until the client is closed. After a close, the caller's next request fails.
 * Errors from `read` are rethrown.
 *
 * @param paths The paths on which `read` sets the watch.
 * @param read Sets the watch, and returns false if there is no need to wait.
 * @throws CancelledError if the signal is cancelled.
 */
export async function waitForNodeChange(
  deps: RecipeDeps,
  paths: readonly string[],
  signal: CancelSignal | undefined,
  read: (options: ReadOptions) => Promise<boolean>,
): Promise<void> {
  const { watch, events } = getSharedWatcher(deps.client);
  const cleanups: (() => void)[] = [];
  try {
    await new Promise<void>((resolve, reject) => {
      cleanups.push(
        onCancel(signal, () => reject(new CancelledError())),
        events.on(({ path }) => (path === null || paths.includes(path)) && resolve()),
        // Also stop waiting when the client is closed, because watchers receive no event in that case.
        deps.client.stateChanges.on(({ state }) => state === 'closed' && resolve()),
      );
      retryOnConnectionLoss(deps, signal, () => read({ signal, watch })).then((waits) => waits || resolve(), reject);
    });
  } finally {
    for (const stop of cleanups) stop();
  }
}
