/** Subscribes to the details of the rows that a list shows. Rows that only scroll past are not read. */

import { onScopeDispose, shallowRef, watch } from 'vue';
import type { CommandResult } from '#app/shared/contract/contract.ts';
import { MAX_ROWS_PER_CALL } from '#app/znodes/contract/nodes.ts';
import { createStableComputed } from '#app/shared/view/base/stable-computed.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { ZnodeSubscription } from '#app/subscriptions/view/znode-subscription.ts';
import { useUnreadStore } from '#app/znodes/view/stores/unread.ts';

/** This is shorter than the pause between automatic listings, so rows that keep changing are still read. */
const SCROLL_DEBOUNCE_MS = 80;
/** Rows that change this soon after an automatic listing have moved because of it, and not because the user scrolled. */
const RELISTED_MS = 250;

type RowsCall = 'tree.stats' | 'node.summaries';
export type RowsByPath<N extends RowsCall> = ReadonlyMap<string, CommandResult<N>[number]>;

/** Call this inside an effect scope, which ends the subscription. */
export function subscribeToVisibleRows<N extends RowsCall>(
  name: N,
  connectionId: string,
  isShown: () => boolean,
  getPaths: () => readonly string[],
  getLists: () => readonly { readonly automaticResultAtMs: number }[],
): ZnodeSubscription<RowsByPath<N>> {
  const visiblePaths = createStableComputed(() => (isShown() ? getPaths().slice(0, MAX_ROWS_PER_CALL) : []));
  const subscribedPaths = shallowRef(visiblePaths.value);
  const unread = useUnreadStore();
  let isAutomatic = false;
  const rows = new ZnodeSubscription<RowsByPath<N>>({
    connectionId,
    isShown: () => subscribedPaths.value.length > 0,
    isShownAutomatically: () => isAutomatic,
    ignoresAutoRefresh: true,
    async read(subscription, signal) {
      const paths = subscribedPaths.value;
      const found = await getBackend().call<RowsCall>(name, { connectionId, paths, subscription }, { signal });
      return new Map(found.map((row, index) => [paths[index] as string, row]));
    },
    onValue(found) {
      for (const [path, { stat }] of found) if (stat !== null) unread.observe(connectionId, path, stat);
    },
  });
  let timer: ReturnType<typeof setTimeout> | undefined;
  function subscribeNow(): void {
    subscribedPaths.value = visiblePaths.value;
    if (subscribedPaths.value.length > 0) void rows.update({ isAutomatic });
    else rows.failure.value = null;
  }
  watch(visiblePaths, (paths, before) => {
    clearTimeout(timer);
    isAutomatic = getLists().some(({ automaticResultAtMs }) => performance.now() - automaticResultAtMs < RELISTED_MS);
    if (paths.length === 0 || before.length === 0) subscribeNow();
    else timer = setTimeout(subscribeNow, SCROLL_DEBOUNCE_MS);
  });
  onScopeDispose(() => clearTimeout(timer));
  return rows;
}
