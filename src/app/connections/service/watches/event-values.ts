/**
 * Adds the old and new values to watch events. An event carries no data, so the znode is read afterwards, and by then
 * it may have changed again. A value is attached to an event only if that event provably wrote it.
 */

import type { Clock } from '#core/base/clock.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { isNoAuthError } from '#core/client/znode-existence.ts';
import { isKeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import type { EventFeedEntry } from '#app/watches/contract/watches.ts';
import type { ConnectionEventFeed, EventFeedEntryInput } from './activity-feed.ts';
import { KnownZnodes, type KnownZnodesDeps } from './known-znodes.ts';
import { WatchReadScheduler } from './read-scheduler.ts';
import { buildEntryValueFields, WatchedValueCache, type CachedWatchedValue, type WatchedValue } from './value-cache.ts';
import { readWatchedValue, type WatchedValueOptions } from './watch-reads.ts';

/** Events that arrive while this many reads are queued get no new value. */
export const MAX_QUEUED_EVENT_READS = 250;

type MissingValueReason = NonNullable<EventFeedEntry['afterMissing']>;

/** The newest event of a znode, which is waiting for its value. */
interface PendingEvent {
  readonly entry: EventFeedEntry;
  /** The znode's cached value at the time of the event. */
  readonly before: CachedWatchedValue | undefined;
  /** Returns whether the watch still reports every change of the znode. A one-time watch does not. */
  readonly isContinuous: () => boolean;
}

/**
 * Determines whether an event wrote the value with this Stat. Returns null if that cannot be determined.
 *
 * @param isOnlyCandidate Whether the read was sent after the event, and a persistent watch has reported nothing since.
 *   The server sends a watch event before any reply that contains the changed data.
 */
function wasWrittenBy({ entry, before }: PendingEvent, stat: Stat, isOnlyCandidate: boolean): boolean | null {
  // Only ZooKeeper 3.9 and later send the zxid.
  if (entry.zxid !== null && entry.zxid !== stat.mzxid) return false;
  if (entry.type === 'NodeCreated' && stat.version !== 0) return false;
  if (entry.zxid !== null || isOnlyCandidate) return true;
  if (before === undefined || before.interrupted) return null;
  return stat.czxid === before.stat.czxid && stat.version === before.stat.version + before.laterWrites + 1;
}

export class WatchEventValues {
  readonly cache = new WatchedValueCache();
  readonly known: KnownZnodes;
  readonly reads: WatchReadScheduler;
  readonly #feed: ConnectionEventFeed;
  readonly #pending = new Map<string, PendingEvent>();
  /** The paths with a queued or running read. Each path has at most one. */
  readonly #reading = new Set<string>();
  /** The running baseline reads. An event for the same path makes the reply unusable as an old value. */
  readonly #baselineReads = new Set<{ readonly path: string; isOvertaken: boolean }>();

  constructor(clock: Clock, connection: KnownZnodesDeps & { readonly client: ZooKeeper }) {
    this.reads = new WatchReadScheduler(clock, connection);
    this.known = new KnownZnodes(connection, this.cache);
    this.#feed = connection.feed;
  }

  /** Adds a NodeCreated, NodeDataChanged or NodeDeleted event to the feed, and reads the new value. */
  record(client: ZooKeeper, path: string, input: EventFeedEntryInput, isContinuous: () => boolean): void {
    this.#finishWithoutValue(path, 'replaced');
    for (const read of this.#baselineReads) if (read.path === path) read.isOvertaken = true;
    const cached = input.type === 'NodeCreated' ? undefined : this.cache.get(path);
    const before = cached && { ...cached };
    if (cached !== undefined && input.type === 'NodeDataChanged') cached.laterWrites++;
    else this.cache.delete(path);
    const entry = { ...input, ...buildEntryValueFields(before) };
    if (input.type === 'NodeDeleted') return void this.#feed.add(entry);

    const withoutValue = { ...entry, afterMissing: 'skipped' as const };
    const isOverloaded = this.reads.queuedEventReads >= MAX_QUEUED_EVENT_READS;
    if (isOverloaded && !this.#reading.has(path)) return void this.#feed.add(withoutValue);
    this.#pending.set(path, { entry: this.#feed.addHeld(withoutValue), before, isContinuous });
    this.#scheduleRead(client, path);
  }

  /** Reads a znode that is already watched, and caches its value. @throws ZooError if the read fails. */
  async readBaseline(client: ZooKeeper, path: string, takeBytes?: WatchedValueOptions['takeBytes']): Promise<Stat> {
    const read = { path, isOvertaken: false };
    this.#baselineReads.add(read);
    try {
      const { stat } = await readWatchedValue(client, this.reads, path, {
        cached: this.cache.get(path),
        takeBytes,
        onValue: (value) => (read.isOvertaken ? this.known.onValue(path, value) : this.store(path, value)),
        onError: (error) => {
          if (isKeeperError(error, 'NoNode')) this.known.onMissing(path);
          if (isNoAuthError(error)) this.known.onDenied(path);
        },
      });
      return stat;
    } finally {
      this.#baselineReads.delete(read);
    }
  }

  /** Caches a value that was just read, and lists any unreported change. */
  store(path: string, value: WatchedValue): void {
    if (!this.known.acceptsRead(path)) return;
    this.known.onValue(path, value);
    this.cache.set(path, value);
  }

  /** Call this when the connection is lost. A later read could return a change whose event was missed. */
  interrupt(): void {
    for (const path of this.#pending.keys()) this.#finishWithoutValue(path, 'failed');
    this.cache.markInterrupted();
  }

  #scheduleRead(client: ZooKeeper, path: string): void {
    if (this.#reading.has(path)) return;
    this.#reading.add(path);
    void this.reads.run('event', async () => {
      const trigger = this.#pending.get(path);
      const result = trigger === undefined ? null : await this.#readValue(client, path);
      this.#reading.delete(path);
      if (result !== null) this.#onReply(path, result, this.#pending.get(path) === trigger);
      if (this.#pending.has(path)) this.#scheduleRead(client, path);
    });
  }

  async #readValue(client: ZooKeeper, path: string): Promise<WatchedValue | MissingValueReason> {
    try {
      return await readWatchedValue(client, this.reads, path, {
        lastBytes: this.known.getDataLength(path) ?? 'new',
        onValue: (value) => this.known.onValue(path, value),
      });
    } catch (error) {
      if (isKeeperError(error, 'NoNode')) return 'replaced';
      return isNoAuthError(error) ? 'denied' : 'failed';
    }
  }

  /** If the read was sent before the pending event and does not match it, the event stays pending for another read. */
  #onReply(path: string, result: WatchedValue | MissingValueReason, wasSentAfterEvent: boolean): void {
    const event = this.#pending.get(path);
    if (event === undefined) return;
    if (typeof result === 'string') return wasSentAfterEvent ? this.#finishWithoutValue(path, result) : undefined;
    const isMatch = wasWrittenBy(event, result.stat, wasSentAfterEvent && event.isContinuous());
    if (isMatch !== true) {
      if (wasSentAfterEvent) this.#finishWithoutValue(path, isMatch === null ? 'unconfirmed' : 'replaced');
      return;
    }
    this.#pending.delete(path);
    this.cache.set(path, result);
    const { afterMissing: _1, before: _2, beforeStat: _3, beforeOutdated: _4, ...entry } = event.entry;
    this.#feed.complete({ ...entry, ...buildEntryValueFields(event.before, result) });
  }

  #finishWithoutValue(path: string, afterMissing: MissingValueReason): void {
    const event = this.#pending.get(path);
    this.#pending.delete(path);
    if (event !== undefined) this.#feed.complete({ ...event.entry, afterMissing });
  }
}
