/**
 * Keeps the values that this window's editors have shown, so that the lines of an unread change can be marked. The cache
 * for painting cannot serve, because it has values that nobody saw, and drops a value as soon as it is outdated.
 */

import { defineStore } from 'pinia';
import { shallowRef, watch } from 'vue';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { toTabKey, type TabRef } from '#app/workbench/view/editor-groups.ts';
import type { NodeReadResult } from '../../contract/nodes.ts';
import type { ZnodeStamp } from '../../core/unread-changes.ts';
import { useUnreadStore } from './unread.ts';

/** The limits apply to all connections together. */
export const MAX_SEEN_ZNODES = 500;
export const MAX_SEEN_BYTES = 16 * 1_024 * 1_024;
const MAX_VALUE_BYTES = 1_024 * 1_024;
/** The editor can show several new values before the first of them is known to be unread. */
export const MAX_RECENT_VALUES = 10;

type DataWrite = Pick<ZnodeStamp, 'czxid' | 'mzxid'>;
type SeenValue = DataWrite & Pick<NodeReadResult, 'data'>;

interface SeenZnode extends TabRef {
  /** The newest is last. */
  readonly values: readonly SeenValue[];
}

const isSameWrite = (a: DataWrite, b: DataWrite | null | undefined): boolean =>
  a.mzxid === b?.mzxid && a.czxid === b.czxid;
const countBytes = (znode: SeenZnode | undefined): number =>
  znode?.values.reduce((sum, { data }) => sum + (data?.length ?? 0), 0) ?? 0;

export const useSeenValuesStore = defineStore('seenValues', () => {
  const app = useAppStore();
  const unread = useUnreadStore();
  /** The znode that was shown longest ago comes first. */
  const znodes = new Map<string, SeenZnode>();
  let bytes = 0;
  /** The map is not reactive, so this tells the views that a value may be gone. */
  const drops = shallowRef<number>(0);

  const listValues = (tab: TabRef): readonly SeenValue[] => znodes.get(toTabKey(tab))?.values ?? [];

  function remove(tab: TabRef): void {
    bytes -= countBytes(znodes.get(toTabKey(tab)));
    znodes.delete(toTabKey(tab));
  }

  function store(znode: SeenZnode): void {
    remove(znode);
    znodes.set(toTabKey(znode), znode);
    bytes += countBytes(znode);

    for (const oldest of znodes.values()) {
      if (znodes.size <= MAX_SEEN_ZNODES && bytes <= MAX_SEEN_BYTES) break;
      remove(oldest);
    }
  }

  function add(connectionId: string, { path, data, stat: { czxid, mzxid } }: NodeReadResult): void {
    if (!unread.isEnabled || (data?.length ?? 0) > MAX_VALUE_BYTES) return;
    const known = listValues({ connectionId, path });
    const isNew = !known.some((value) => isSameWrite(value, { czxid, mzxid }));
    // The data can be a view of a much larger message, which must not stay in memory.
    const all = isNew ? [...known, { czxid, mzxid, data: data && new Uint8Array(data) }] : known;

    const seen = unread.get(connectionId, path)?.seen;
    const values = all.filter((value, at) => at >= all.length - MAX_RECENT_VALUES || isSameWrite(value, seen));
    store({ connectionId, path, values });
  }

  /** Returns null if this window has not shown that value, or no longer has it. */
  function find(connectionId: string, path: string, write: DataWrite): SeenValue | null {
    void drops.value;
    return listValues({ connectionId, path }).find((value) => isSameWrite(value, write)) ?? null;
  }

  function dropWhere(isDropped: (tab: TabRef) => boolean): void {
    for (const znode of znodes.values()) if (isDropped(znode)) remove(znode);
    drops.value++;
  }

  const drop = (connectionId: string, path: string): void =>
    dropWhere((tab) => tab.connectionId === connectionId && tab.path === path);
  const dropConnection = (connectionId: string): void => dropWhere((tab) => tab.connectionId === connectionId);

  onConnectionClosed(dropConnection);
  getBackend().on('subscriptions.invalidated', (event) => event.isNewIdentity && dropConnection(event.connectionId));
  // Without the link to the backend, a change of the credentials could be missed.
  watch([() => app.link.kind, () => unread.isEnabled], () => dropWhere(() => true), { flush: 'sync' });

  return { add, find, drop };
});
