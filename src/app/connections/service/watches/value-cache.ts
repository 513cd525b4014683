/** Holds the last known value of each watched znode, which becomes the old value of its next event. */

import type { Stat } from '#core/model/stat.ts';
import { MAX_RETAINED_VALUE_BYTES, MAX_WATCH_VALUE_BYTES, type EventFeedEntry } from '#app/watches/contract/watches.ts';

export const MAX_CACHED_WATCH_VALUES = 10_000;

export interface WatchedValue {
  readonly stat: Stat;
  /** Undefined if the data is too large to retain, or beyond the limit of a scan. */
  readonly data: Uint8Array<ArrayBuffer> | null | undefined;
}

export interface CachedWatchedValue extends WatchedValue {
  /** The number of data changes that were reported after this value was read. */
  laterWrites: number;
  /** Whether changes may have gone unreported since the read, because the connection or the one-time watch ended. */
  interrupted: boolean;
}

/** Copies the data of a reply, because a view would keep the whole network buffer in memory. */
export function toWatchedValue({ data, stat }: { data: Uint8Array | null; stat: Stat }): WatchedValue {
  if (data === null) return { stat, data };
  return { stat, data: data.length > MAX_WATCH_VALUE_BYTES ? undefined : new Uint8Array(data) };
}

type EntryValueFields = Pick<EventFeedEntry, 'before' | 'beforeStat' | 'beforeOutdated' | 'after' | 'afterStat'>;

/** Returns the fields of a feed entry that describe the old and the new value. */
export function buildEntryValueFields(before: CachedWatchedValue | undefined, after?: WatchedValue): EntryValueFields {
  const fields: EntryValueFields = {};
  if (after !== undefined) fields.afterStat = after.stat;
  if (after?.data !== undefined) fields.after = after.data;
  // A different czxid means that the cached value belongs to an earlier znode with the same path.
  if (before === undefined || (after !== undefined && after.stat.czxid !== before.stat.czxid)) return fields;
  fields.beforeStat = before.stat;
  if (before.data !== undefined) fields.before = before.data;
  const isOutdated =
    after === undefined ? before.laterWrites > 0 || before.interrupted : after.stat.version !== before.stat.version + 1;
  if (isOutdated) fields.beforeOutdated = true;
  return fields;
}

/** When the cache is full, it drops the values that were read longest ago. */
export class WatchedValueCache {
  readonly #values = new Map<string, CachedWatchedValue>();
  #bytes = 0;

  get(path: string): CachedWatchedValue | undefined {
    return this.#values.get(path);
  }

  set(path: string, value: WatchedValue): void {
    this.delete(path);
    this.#values.set(path, { ...value, laterWrites: 0, interrupted: false });
    this.#bytes += value.data?.length ?? 0;
    for (const oldest of this.#values.keys()) {
      if (this.#values.size <= MAX_CACHED_WATCH_VALUES && this.#bytes <= MAX_RETAINED_VALUE_BYTES) break;
      this.delete(oldest);
    }
  }

  delete(path: string): void {
    this.#bytes -= this.#values.get(path)?.data?.length ?? 0;
    this.#values.delete(path);
  }

  deleteWhere(matches: (path: string) => boolean): void {
    for (const path of this.#values.keys()) if (matches(path)) this.delete(path);
  }

  markInterrupted(): void {
    for (const value of this.#values.values()) value.interrupted = true;
  }
}
