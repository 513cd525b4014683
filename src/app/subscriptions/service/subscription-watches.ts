/** Sets the one-time watches of a connection's subscriptions, and removes those that are no longer needed. */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { Watcher, ZooKeeper } from '#core/client/api.ts';
import { WatcherType } from '#core/model/watch.ts';
import { createThrottle, type Throttle } from '#core/tasks/throttle.ts';
import { ignoreZooError } from './znode-poller.ts';

const REMOVAL_DELAY_MS = 250;
/**
 * Removals cannot be bulk requests, because a later read could overtake one and then lose its watch. A round is smaller
 * than the session's own limit, so that a click is not queued behind it.
 */
const MAX_REMOVALS_PER_ROUND = 100;

/** A server keeps the path of each watch in memory, even if no such znode exists. */
export interface WatchLimits {
  readonly paths: number;
  /** The total length of those paths. */
  readonly bytes: number;
}

/** The limits for all viewers of a connection together. Further znodes are polled. */
export const VIEWER_WATCH_LIMITS: WatchLimits = { paths: 2_000, bytes: 200_000 };

/** Returns the watcher, if any, for a read of data or children. Call it when the request is sent, and not earlier. */
export type WatcherProvider = (path: string) => Watcher | undefined;

/** A request that sets a watch is never cancelled, because the client would then not know that the watch exists. */
export const toReadOptions = (watch: Watcher | undefined, signal: CancelSignal) =>
  watch === undefined ? { signal } : { watch };

export interface SubscriptionWatchesDeps {
  readonly clock: Clock;
  readonly getClient: () => ZooKeeper;
  /** Returns whether the user has a persistent or recursive watch at exactly this path. */
  readonly hasUserWatch: (path: string) => boolean;
  readonly isNeeded: (path: string) => boolean;
  readonly limits?: WatchLimits | undefined;
}

/** Subscriptions receive all watch events of the session, so their watcher only identifies their watches. */
const WATCHER: Watcher = () => undefined;

export class SubscriptionWatches {
  readonly #deps: SubscriptionWatchesDeps;
  /** The paths that may have a watch, each with the bytes that count towards the limit. */
  readonly #paths = new Map<string, number>();
  #bytes = 0;
  readonly #removal: Throttle;

  constructor(deps: SubscriptionWatchesDeps) {
    this.#deps = deps;
    this.#removal = createThrottle(deps.clock, REMOVAL_DELAY_MS, () => this.#removeUnneeded());
  }

  /** Returns whether a watch on this path stays within the limits. Ask before `getWatcher`. */
  hasRoomFor(path: string): boolean {
    const { limits } = this.#deps;
    if (limits === undefined || this.#paths.has(path)) return true;
    return this.#paths.size < limits.paths && this.#bytes + encodeUtf8(path).length <= limits.bytes;
  }

  /**
   * Returns the watcher for a read, or undefined if the read must set no watch. Before 3.9, a one-time watch would
   * replace the user's persistent watch on the same path (ZOOKEEPER-4466), whose events serve equally well.
   */
  getWatcher(path: string): Watcher | undefined {
    if (this.#deps.hasUserWatch(path) || !this.#deps.isNeeded(path)) return undefined;
    if (this.#paths.has(path)) return WATCHER;
    const bytes = this.#deps.limits === undefined ? 0 : encodeUtf8(path).length;
    this.#paths.set(path, bytes);
    this.#bytes += bytes;
    return WATCHER;
  }

  /** Call this when a subscription no longer reads a path. */
  release(path: string): void {
    if (this.#paths.has(path)) this.#removal.requestLater();
  }

  stop(): void {
    this.#removal.stop();
  }

  #removeUnneeded(): void {
    const client = this.#deps.getClient();
    const unneeded = [...this.#paths.keys()].filter((path) => !this.#deps.isNeeded(path));
    // The client registers a watch only when its reply arrives. A removal that is sent before then could take that
    // watch, which may be the user's, from the server too.
    const isIdle = client.load.inFlight + client.load.queued === 0;
    for (const path of isIdle ? unneeded.splice(0, MAX_REMOVALS_PER_ROUND) : []) {
      this.#bytes -= this.#paths.get(path) ?? 0;
      this.#paths.delete(path);
      // If the watch has already fired, this fails without a request.
      client.removeWatches(path, WATCHER, WatcherType.Any, { local: true }).catch(ignoreZooError);
    }
    if (unneeded.length > 0) this.#removal.requestLater();
  }
}
