/**
 * The watches that a person set on one connection. The client says which of them an event belongs to, by calling
 * its watcher; the feed asks for that right after.
 */

import type { Clock } from '../../../core/base/clock.ts';
import type { WatchedEvent, Watcher, ZooKeeper } from '../../../core/client/api.ts';
import { isRefused } from '../../../core/client/presence.ts';
import type { WatchInfo } from '../../contract/watches.ts';
import { EventType } from '../../../core/model/watch.ts';
import { createThrottle, type Throttle } from '../../../core/tasks/throttle.ts';

/** Longer values are not put into the feed. */
export const FEED_VALUE_BYTES_MAX = 4_096;
const CHANGED_INTERVAL_MS = 250;
/** Reads for the feed that may be under way at once; beyond that an event goes without its value. */
const READS_MAX = 8;
/** Watches that had their one event and are listed still, the newest ones. */
const FIRED_MAX = 100;

export interface PersonsWatch {
  readonly watchId: string;
  readonly path: string;
  readonly kind: WatchInfo['kind'];
  readonly oneShot: boolean;
  readonly setAtMs: number;
  readonly watcher: Watcher;
  events: number;
  ended: 'expired' | 'fired' | null;
  endedAtMs: number | null;
  /** See WatchInfo. */
  unread: boolean;
}

export interface NodeValueRead {
  readonly data: Uint8Array | null;
  readonly mzxid: bigint;
}

export class PersonsWatches {
  readonly #connectionId: string;
  readonly #watches = new Map<string, PersonsWatch>();
  /** How many persistent and recursive watches stand at a path. */
  readonly #durable = new Map<string, number>();
  readonly #owners = new WeakMap<WatchedEvent, PersonsWatch>();
  readonly #throttle: Throttle;
  readonly #clock: Clock;
  readonly #onUncovered: (path: string) => void;
  #reads = 0;
  /** How many the server has been asked for and has not answered. */
  asked = 0;

  /** @param onUncovered called when the client has removed a persistent or recursive watch */
  constructor(
    connectionId: string,
    clock: Clock,
    onChange: (watches: WatchInfo[]) => void,
    onUncovered: (path: string) => void,
  ) {
    this.#onUncovered = onUncovered;
    this.#connectionId = connectionId;
    this.#clock = clock;
    this.#throttle = createThrottle(clock, CHANGED_INTERVAL_MS, () => onChange(this.list()));
  }

  /** A watch that is not set on the server yet; `admit` lists it, once it is. */
  prepare(watchId: string, path: string, kind: WatchInfo['kind']): PersonsWatch {
    const watch: PersonsWatch = {
      watchId,
      path,
      kind,
      oneShot: kind === 'data' || kind === 'children' || kind === 'exists',
      setAtMs: this.#clock.wallMs(),
      watcher: (event) => this.#onEvent(watch, event),
      events: 0,
      ended: null,
      endedAtMs: null,
      unread: false,
    };
    return watch;
  }

  /** Whether a persistent or recursive watch stands at exactly this path, or is being set. */
  covers(path: string): boolean {
    return this.#durable.has(path);
  }

  /** Says that a persistent or recursive watch is being set: reads sent from now on come behind it. */
  begin(watch: PersonsWatch): void {
    if (!watch.oneShot) this.#durable.set(watch.path, (this.#durable.get(watch.path) ?? 0) + 1);
  }

  /** Takes back what `begin` said: it could not be set, or went. */
  end(watch: PersonsWatch): void {
    const count = this.#durable.get(watch.path);
    if (watch.oneShot || count === undefined) return;
    if (count > 1) this.#durable.set(watch.path, count - 1);
    else this.#durable.delete(watch.path);
  }

  /** The kinds of the watches that stand at exactly this path. */
  kindsAt(path: string): Set<WatchInfo['kind']> {
    return new Set(
      [...this.#watches.values()]
        .filter((watch) => watch.path === path && watch.ended === null)
        .map(({ kind }) => kind),
    );
  }

  /** Lists a watch that is set, in the place of one like it that had fired. */
  admit(watch: PersonsWatch): void {
    for (const { watchId, path, kind } of this.#fired())
      if (path === watch.path && kind === watch.kind) this.#watches.delete(watchId);
    this.#watches.set(watch.watchId, watch);
    for (const { watchId } of this.#fired().slice(0, -FIRED_MAX)) this.#watches.delete(watchId);
    this.#throttle.request();
  }

  find(watchId: string): PersonsWatch | undefined {
    return this.#watches.get(watchId);
  }

  remove(watchId: string): void {
    if (this.#watches.delete(watchId)) this.#throttle.request();
  }

  /** The session is over, and with it every watch: they stay in the list as ended. */
  endAll(): void {
    for (const watch of this.#watches.values()) watch.ended ??= 'expired';
    this.#durable.clear();
    if (this.#watches.size > 0) this.#throttle.request();
  }

  /** Takes those that ended with their session out of the list, to be set again. */
  takeEnded(): PersonsWatch[] {
    const ended = [...this.#watches.values()].filter((watch) => watch.ended === 'expired');
    for (const { watchId } of ended) this.#watches.delete(watchId);
    return ended;
  }

  /** Lists one that could not be set again, as ended. */
  putBack(watch: PersonsWatch): void {
    this.#watches.set(watch.watchId, watch);
    this.#throttle.request();
  }

  list(): WatchInfo[] {
    return [...this.#watches.values()].map((watch) => this.infoOf(watch));
  }

  infoOf(watch: PersonsWatch): WatchInfo {
    const { watcher: _, ...info } = watch;
    return { ...info, connectionId: this.#connectionId };
  }

  /** Those that stand, or stood when their session ended. */
  get size(): number {
    return this.#watches.size - this.#fired().length;
  }

  /** Whose watch the event was; null for the app's own. Answers once for an event. */
  takeFired(event: WatchedEvent): PersonsWatch | null {
    const watch = this.#owners.get(event) ?? null;
    this.#owners.delete(event);
    return watch;
  }

  /**
   * Reads a node's data for the feed. Gentle: few at once, none when the connection is busy.
   *
   * @returns null when it is not read now; the promise gives null for what is too long or not there
   */
  readValue(client: ZooKeeper, path: string): Promise<NodeValueRead | 'refused' | null> | null {
    if (this.#reads >= READS_MAX || client.load.queued > 0) return null;
    this.#reads++;
    return client
      .getData(path)
      .then(({ data, stat }) => ((data?.length ?? 0) > FEED_VALUE_BYTES_MAX ? null : { data, mzxid: stat.mzxid }))
      .catch((error: unknown) => (isRefused(error) ? 'refused' : null))
      .finally(() => this.#reads--);
  }

  /** After new credentials: what could not be read may be readable now. */
  async readAgain(client: ZooKeeper): Promise<void> {
    for (const watch of [...this.#watches.values()].filter(({ unread }) => unread)) {
      const read = this.readValue(client, watch.path);
      if (read === null) return;
      watch.unread = (await read) === 'refused';
      this.#throttle.request();
    }
  }

  stop(): void {
    this.#throttle.stop();
  }

  /** Oldest first. */
  #fired(): PersonsWatch[] {
    return [...this.#watches.values()].filter(({ ended }) => ended === 'fired');
  }

  /** The client also removes a watch by itself, when the session moves to a server without persistent watches. */
  #onRemoved(watch: PersonsWatch): void {
    if (watch.ended !== null || this.#watches.get(watch.watchId) !== watch) return;
    watch.ended = 'expired';
    this.end(watch);
    this.#onUncovered(watch.path);
    this.#throttle.request();
  }

  #onEvent(watch: PersonsWatch, event: WatchedEvent): void {
    if (event.type === EventType.PersistentWatchRemoved) return this.#onRemoved(watch);
    // The end of the session, and the client's own events about watches that were taken out.
    if (event.type < EventType.NodeCreated || event.type > EventType.NodeChildrenChanged) return;
    watch.events++;
    // Several watches may see one event; the feed names the first.
    if (!this.#owners.has(event)) this.#owners.set(event, watch);
    if (event.path === watch.path) watch.unread = false;
    if (watch.oneShot) {
      watch.ended = 'fired';
      watch.endedAtMs = this.#clock.wallMs();
    }
    this.#throttle.request();
  }
}
