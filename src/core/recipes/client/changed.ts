/**
 * Waiting for a change. Must hold: a wait that is given up leaves nothing of its own, however often that happens.
 * Watches are not removed for that, which would cost a request and could take away one that somebody else has just asked
 * for: all waits of a session use one watcher, and the client counts that once for a path.
 */

import { Emitter } from '../../base/emitter.ts';
import { onCancel, type CancelSignal } from '../../base/signal.ts';
import type { ReadOptions, WatchedEvent, Watcher, ZooKeeper } from '../../client/api.ts';
import { CancelledError } from '../../model/errors.ts';
import { reading, type Parts } from './steady.ts';

interface Shared {
  readonly watch: Watcher;
  readonly events: Emitter<WatchedEvent>;
}

const SHARED = new WeakMap<ZooKeeper, Shared>();

function sharedOf(client: ZooKeeper): Shared {
  let shared = SHARED.get(client);
  if (shared === undefined) {
    const events = new Emitter<WatchedEvent>();
    shared = { events, watch: (event) => events.emit(event) };
    SHARED.set(client, shared);
  }
  return shared;
}

/**
 * Waits for one change of what is read, or for the end of the client, which the caller's next request then meets.
 *
 * @param paths those on which `read` sets the watch
 * @param read returns false when there is nothing to wait for
 * @throws CancelledError; what `read` throws
 */
export async function changed(
  parts: Parts,
  paths: readonly string[],
  signal: CancelSignal | undefined,
  read: (options: ReadOptions) => Promise<boolean>,
): Promise<void> {
  const { watch, events } = sharedOf(parts.client);
  const stops: (() => void)[] = [];
  try {
    await new Promise<void>((resolve, reject) => {
      stops.push(
        onCancel(signal, () => reject(new CancelledError())),
        events.on(({ path }) => (path === null || paths.includes(path)) && resolve()),
        // Watchers are not told of `close`.
        parts.client.stateChanges.on(({ state }) => state === 'closed' && resolve()),
      );
      reading(parts, signal, () => read({ signal, watch })).then((waits) => waits || resolve(), reject);
    });
  } finally {
    for (const stop of stops) stop();
  }
}
