/** Tracks the watches that the user has set on one connection, and records which watch received each event. */

import type { Clock } from '#core/base/clock.ts';
import type { WatchedEvent, Watcher } from '#core/client/api.ts';
import type { UserWatchStatus, WatchBaseline } from '#app/watches/contract/watches.ts';
import { EventType } from '#core/model/watch.ts';
import { createThrottle, type Throttle } from '#core/tasks/throttle.ts';

const CHANGED_INTERVAL_MS = 250;
/** The number of fired one-shot watches that remain listed. The oldest are dropped first. */
const MAX_FIRED_WATCHES = 100;

export interface UserWatch {
  readonly watchId: string;
  readonly path: string;
  readonly kind: UserWatchStatus['kind'];
  readonly oneShot: boolean;
  readonly setAtMs: number;
  readonly watcher: Watcher;
  events: number;
  lastEventAtMs: number | null;
  baseline: WatchBaseline | null;
  /** Set if the server lacks persistent watches. */
  emulation: { include(path: string): void; stop(): void } | null;
  /** Set as soon as the user asks to remove the watch, before the server has confirmed it. */
  isRemoving: boolean;
  ended: 'expired' | 'fired' | null;
  endedAtMs: number | null;
  /** Whether the session lacks READ permission on the znode. The server may then send no events for this watch. */
  unread: boolean;
}

export const isWatchActive = ({ ended, isRemoving }: UserWatch): boolean => ended === null && !isRemoving;

export class UserWatchRegistry {
  readonly #connectionId: string;
  readonly #watches = new Map<string, UserWatch>();
  /** The number of persistent and recursive watches at each path. */
  readonly #persistentCounts = new Map<string, number>();
  readonly #owners = new WeakMap<WatchedEvent, UserWatch>();
  readonly #throttle: Throttle;
  readonly #clock: Clock;
  readonly #onUncovered: (path: string) => void;
  /** The number of watch requests that are still waiting for the server's reply. */
  pendingCount = 0;

  /**
   * @param onUncovered Called with a path when the ZooKeeper client has dropped the persistent or recursive watch on
   *   that path.
   */
  constructor(
    connectionId: string,
    clock: Clock,
    onChange: (watches: UserWatchStatus[]) => void,
    onUncovered: (path: string) => void,
  ) {
    this.#onUncovered = onUncovered;
    this.#connectionId = connectionId;
    this.#clock = clock;
    this.#throttle = createThrottle(clock, CHANGED_INTERVAL_MS, () => onChange(this.list()));
  }

  /** Creates a watch that is not set on the server yet. Call `add` once it is set. */
  prepare(watchId: string, path: string, kind: UserWatchStatus['kind']): UserWatch {
    const watch: UserWatch = {
      watchId,
      path,
      kind,
      oneShot: kind === 'data' || kind === 'children' || kind === 'exists',
      setAtMs: this.#clock.wallMs(),
      watcher: (event) => this.#onEvent(watch, event),
      events: 0,
      lastEventAtMs: null,
      baseline: null,
      emulation: null,
      isRemoving: false,
      ended: null,
      endedAtMs: null,
      unread: false,
    };
    return watch;
  }

  /** Whether a persistent or recursive watch is set, or is being set, at exactly this path. */
  covers(path: string): boolean {
    return this.#persistentCounts.has(path);
  }

  /**
   * Records that a persistent or recursive watch is about to be set at the watch's path. Call this before sending the
   * addWatch request. The server handles requests in order, so the watch already exists for every read that is sent
   * later.
   */
  beginCoverage(watch: UserWatch): void {
    if (!watch.oneShot) this.#persistentCounts.set(watch.path, (this.#persistentCounts.get(watch.path) ?? 0) + 1);
  }

  /** Undoes `beginCoverage`. Call this if setting the watch has failed, or after the watch has been removed. */
  endCoverage(watch: UserWatch): void {
    const count = this.#persistentCounts.get(watch.path);
    if (watch.oneShot || watch.emulation !== null || count === undefined) return;
    if (count > 1) this.#persistentCounts.set(watch.path, count - 1);
    else this.#persistentCounts.delete(watch.path);
  }

  /** Returns the kinds of the active watches at exactly this path. */
  kindsAt(path: string): Set<UserWatchStatus['kind']> {
    return new Set(
      [...this.#watches.values()]
        .filter((watch) => watch.path === path && watch.ended === null && watch.emulation === null)
        .map(({ kind }) => kind),
    );
  }

  /** Adds a watch that is now set on the server. It replaces a fired watch with the same path and kind. */
  add(watch: UserWatch): void {
    for (const { watchId, path, kind } of this.#fired())
      if (path === watch.path && kind === watch.kind) this.#watches.delete(watchId);
    this.#watches.set(watch.watchId, watch);
    for (const { watchId } of this.#fired().slice(0, -MAX_FIRED_WATCHES)) this.#watches.delete(watchId);
    this.#throttle.request();
  }

  find(watchId: string): UserWatch | undefined {
    return this.#watches.get(watchId);
  }

  remove(watchId: string): void {
    if (this.#watches.delete(watchId)) this.#throttle.request();
  }

  /** Marks all watches as ended after the session has ended. They remain in the list. */
  expireAll(): void {
    for (const watch of this.#watches.values()) watch.ended ??= 'expired';
    this.#persistentCounts.clear();
    if (this.#watches.size > 0) this.#throttle.request();
  }

  /** Removes and returns the watches that ended with their session, so that they can be set again. */
  takeEnded(): UserWatch[] {
    const ended = [...this.#watches.values()].filter((watch) => watch.ended === 'expired');
    for (const { watchId } of ended) this.#watches.delete(watchId);
    return ended;
  }

  /**
   * Puts back a watch that `takeEnded` removed, if setting it in the new session has failed. The watch is still listed
   * as ended.
   */
  restoreEnded(watch: UserWatch): void {
    this.#watches.set(watch.watchId, watch);
    this.#throttle.request();
  }

  list(): UserWatchStatus[] {
    return [...this.#watches.values()].map((watch) => this.infoOf(watch));
  }

  infoOf(watch: UserWatch): UserWatchStatus {
    const { watcher: _watcher, isRemoving: _isRemoving, emulation, ...info } = watch;
    return { ...info, emulated: emulation !== null, connectionId: this.#connectionId };
  }

  /** The number of watches that have not fired. It includes the watches that were lost when their session ended. */
  get size(): number {
    return this.#watches.size - this.#fired().length;
  }

  /**
   * Returns the user's watch that received an event, or null if the app set that watch itself. A second call for the
   * same event returns null.
   */
  takeEventOwner(event: WatchedEvent): UserWatch | null {
    const watch = this.#owners.get(event) ?? null;
    this.#owners.delete(event);
    return watch;
  }

  /** Attributes an event to a watch. If several watches receive the event, the first persistent one is preferred. */
  setEventOwner(event: WatchedEvent, watch: UserWatch): void {
    const owner = this.#owners.get(event);
    if (owner === undefined || (owner.oneShot && !watch.oneShot)) this.#owners.set(event, watch);
  }

  countEvent(watch: UserWatch): void {
    this.update(watch, { events: watch.events + 1, lastEventAtMs: this.#clock.wallMs() });
  }

  /** Changes the status of a watch and notifies the UI. */
  update(watch: UserWatch, fields: Partial<Pick<UserWatch, 'events' | 'lastEventAtMs' | 'baseline'>>): void {
    Object.assign(watch, fields);
    if (this.#watches.has(watch.watchId)) this.#throttle.request();
  }

  /** Returns the watches that may miss events for lack of READ permission, and that new credentials can complete. */
  listUnreadable(): UserWatch[] {
    return [...this.#watches.values()]
      .filter((watch) => isWatchActive(watch) && watch.emulation === null)
      .filter(({ unread, baseline }) => unread || baseline?.unreadable !== undefined);
  }

  stop(): void {
    this.#throttle.stop();
  }

  /** Returns the fired one-shot watches, oldest first. */
  #fired(): UserWatch[] {
    return [...this.#watches.values()].filter(({ ended }) => ended === 'fired');
  }

  /**
   * Marks a persistent watch as ended after the ZooKeeper client has dropped it. The client does that when the session
   * moves to a server that does not support persistent watches.
   */
  #onRemoved(watch: UserWatch): void {
    if (watch.ended !== null || this.#watches.get(watch.watchId) !== watch) return;
    watch.ended = 'expired';
    this.endCoverage(watch);
    this.#onUncovered(watch.path);
    this.#throttle.request();
  }

  #onEvent(watch: UserWatch, event: WatchedEvent): void {
    if (event.type === EventType.PersistentWatchRemoved) return this.#onRemoved(watch);
    // Ignore session events and the client's own events about removed watches.
    if (event.type < EventType.NodeCreated || event.type > EventType.NodeChildrenChanged) return;
    // Setting a one-time watch takes several requests, so it can be on the server although the call failed.
    if (watch.oneShot && watch.ended === 'expired') return;
    this.setEventOwner(event, watch);
    if (event.path === watch.path) watch.unread = false;
    if (watch.oneShot) {
      watch.ended = 'fired';
      watch.endedAtMs = this.#clock.wallMs();
    }
    this.countEvent(watch);
  }
}
