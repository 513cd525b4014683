/**
 * Keeps the values that this window's editors have shown, so that the lines of an unread change can be marked. The cache
 * for painting cannot serve, because it has values that nobody saw, and drops a value as soon as it is outdated.
 */

import { defineStore } from 'pinia';
import { shallowRef, watch } from 'vue';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import type { CachedValue } from '#app/subscriptions/contract/subscriptions.ts';
import { ValueCache } from '#app/subscriptions/view/value-cache.ts';
import type { ZnodeStamp } from '../../core/unread-changes.ts';
import { useUnreadStore } from './unread.ts';

type DataWrite = Pick<ZnodeStamp, 'czxid' | 'mzxid'>;

/** The limits apply to the latest values, and again to the earlier ones. */
export const SEEN_VALUE_LIMITS = { values: 500, bytes: 8 * 1_024 * 1_024 };

const isFromWrite = (value: CachedValue | null, write: DataWrite | null | undefined): boolean =>
  value !== null && value.stat.mzxid === write?.mzxid && value.stat.czxid === write.czxid;

export const useSeenValuesStore = defineStore('seenValues', () => {
  const app = useAppStore();
  const unread = useUnreadStore();
  const latest = new ValueCache(SEEN_VALUE_LIMITS);
  /** The editor can show a new value before that is known to be unread, so the value that it replaces is always kept. */
  const earlier = new ValueCache(SEEN_VALUE_LIMITS);
  /** The caches are not reactive, so this tells the views that a value may be gone. */
  const drops = shallowRef<number>(0);

  function add(connectionId: string, value: CachedValue): void {
    if (!unread.isEnabled) return;
    const { path, stat } = value;
    const replaced = latest.get(connectionId, path);
    const holdsSeen = isFromWrite(earlier.get(connectionId, path), unread.get(connectionId, path)?.seen);

    if (replaced !== null && !isFromWrite(replaced, stat) && !holdsSeen) earlier.set(connectionId, replaced);
    latest.set(connectionId, value);
  }

  /** Returns null if this window has not shown that value, or no longer has it. */
  function find(connectionId: string, path: string, write: DataWrite): CachedValue | null {
    void drops.value;
    const values = [earlier, latest].map((cache) => cache.get(connectionId, path));
    return values.find((value) => isFromWrite(value, write)) ?? null;
  }

  function dropWhere(isDropped: (connectionId: string, path: string) => boolean): void {
    latest.deleteWhere(isDropped);
    earlier.deleteWhere(isDropped);
    drops.value++;
  }

  const drop = (connectionId: string, path: string): void =>
    dropWhere((id, other) => id === connectionId && other === path);
  const dropConnection = (connectionId: string): void => dropWhere((id) => id === connectionId);

  onConnectionClosed(dropConnection);
  getBackend().on('subscriptions.invalidated', (event) => event.isNewIdentity && dropConnection(event.connectionId));
  // Without the link to the backend, a change of the credentials could be missed.
  watch([() => app.link.kind, () => unread.isEnabled], () => dropWhere(() => true), { flush: 'sync' });

  return { add, find, drop };
});
