/**
 * Holds the znode values that were recently shown, polled or read ahead, so that a click can paint before the server has
 * replied. No watch keeps them current, so a view must show them as provisional and must not base a write on them.
 *
 * The znode store adds what it reads. The backend's `ValueFeed` adds the rest, and invalidates values after a write or
 * a change of the session. A document that starts from the cache is `isProvisional` until its first read, for which a
 * save waits.
 */

import { defineStore } from 'pinia';
import { watch } from 'vue';
import type { Stat } from '#core/model/stat.ts';
import { hasAspectChanged } from '#core/model/znode-aspect.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { MAX_READ_AHEAD_PATHS, type CachedValue } from '../contract/subscriptions.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { getBackend } from '../../shared/view/stores/backend.ts';

/** The limits apply to all connections together. */
export const MAX_CACHED_VALUES = 2_000;
export const MAX_CACHED_BYTES = 16 * 1_024 * 1_024;
const MAX_VALUE_BYTES = 1_024 * 1_024;
/** Fast scrolling on a slow link skips reading ahead, instead of building up a queue. */
const MAX_PENDING_READS = 2 * MAX_READ_AHEAD_PATHS;

const toKey = (connectionId: string, path: string): string => `${connectionId}\0${path}`;

export class ValueCache {
  /** The least recently stored value comes first. Opening a znode stores its value again. */
  readonly #entries = new Map<string, { readonly connectionId: string; readonly value: CachedValue }>();
  readonly #pendingReads = new Set<string>();
  #bytes = 0;

  readonly get = (connectionId: string, path: string): CachedValue | null =>
    this.#entries.get(toKey(connectionId, path))?.value ?? null;

  readonly set = (connectionId: string, { path, data, stat, read }: CachedValue): void => {
    this.delete(connectionId, path);
    if ((data?.length ?? 0) > MAX_VALUE_BYTES) return;
    // The data can be a view of a much larger message, which must not stay in memory.
    const value = { path, data: data && new Uint8Array(data), stat, read };
    this.#entries.set(toKey(connectionId, path), { connectionId, value });
    this.#bytes += data?.length ?? 0;
    for (const oldest of this.#entries.values()) {
      if (this.#entries.size <= MAX_CACHED_VALUES && this.#bytes <= MAX_CACHED_BYTES) break;
      this.delete(oldest.connectionId, oldest.value.path);
    }
  };

  readonly delete = (connectionId: string, path: string): void => {
    this.#bytes -= this.get(connectionId, path)?.data?.length ?? 0;
    this.#entries.delete(toKey(connectionId, path));
  };

  /** Drops a value that a stat shows to be outdated. Null stands for a znode that is missing or unreadable. */
  readonly checkStat = (connectionId: string, path: string, stat: Stat | null): void => {
    const value = this.get(connectionId, path);
    if (value === null) return;
    if (stat === null || stat.mzxid > value.stat.mzxid || hasAspectChanged('acl', value.stat, stat))
      this.delete(connectionId, path);
    else if (stat.mzxid === value.stat.mzxid && stat.pzxid > value.stat.pzxid)
      this.set(connectionId, { ...value, stat });
  };

  /** Fetches the values that are not cached. See `subscriptions.readAhead` for `isLikely`. */
  readonly readAhead = (connectionId: string, wanted: readonly string[], isLikely: boolean): void => {
    // A likely row is read again with its higher size limit, even if it is pending as a visible row.
    const toPendingKey = (path: string): string => `${isLikely} ${toKey(connectionId, path)}`;
    const paths = wanted
      .filter((path) => this.get(connectionId, path) === null && !this.#pendingReads.has(toPendingKey(path)))
      .slice(0, Math.min(MAX_READ_AHEAD_PATHS, MAX_PENDING_READS - this.#pendingReads.size));
    if (paths.length === 0) return;
    for (const path of paths) this.#pendingReads.add(toPendingKey(path));
    const finish = (): void => paths.forEach((path) => this.#pendingReads.delete(toPendingKey(path)));
    getBackend().call('subscriptions.readAhead', { connectionId, paths, isLikely }).then(finish, finish);
  };

  deleteWhere(isOutdated: (connectionId: string, path: string) => boolean): void {
    for (const { connectionId, value } of this.#entries.values())
      if (isOutdated(connectionId, value.path)) this.delete(connectionId, value.path);
  }
}

export const useValueCacheStore = defineStore('valueCache', () => {
  const app = useAppStore();
  const cache = new ValueCache();
  getBackend().on('subscriptions.values', ({ connectionId, values }) => {
    for (const value of values) cache.set(connectionId, value);
  });
  getBackend().on('subscriptions.invalidated', ({ connectionId, root }) =>
    cache.deleteWhere((id, path) => id === connectionId && isInSubtree(path, root)),
  );
  // Without the link to the backend, an invalidation could be missed.
  watch(
    () => app.link.kind,
    () => cache.deleteWhere(() => true),
    { flush: 'sync' },
  );
  const { get, set, checkStat, readAhead } = cache;
  return { get, set, checkStat, readAhead, delete: cache.delete };
});
