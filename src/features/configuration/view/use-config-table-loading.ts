/** Keeps the values of a key/value table current while the table is on screen. A hidden table sends no requests. */

import { onScopeDispose, watch } from 'vue';
import { isInSubtree } from '../../../core/model/znode-path.ts';
import { useIsOnScreen } from '../../../app/view/components/base/use-is-on-screen.ts';
import { getBackend } from '../../../app/view/stores/backend.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { toConfigTableId } from './configuration-state.ts';
import { useConfigurationStore } from './store.ts';

/**
 * Loads the table, and reloads it after this app has written to its subtree.
 *
 * @param refreshed Returns a counter that increases whenever the user requests a refresh.
 * @returns A function that reloads the table and the subtree that it is compared with.
 */
export function useConfigTableLoading(connectionId: string, root: string, refreshed: () => number): () => void {
  const store = useConfigurationStore();
  const connections = useConnectionsStore();
  const onScreen = useIsOnScreen();
  const tableId = toConfigTableId(connectionId, root);
  let isOutdated = false;

  function loadWhenOnScreen(): void {
    isOutdated = !onScreen.value;
    if (onScreen.value) store.load(connectionId, root);
  }

  loadWhenOnScreen();
  watch(onScreen, () => {
    if (isOutdated) loadWhenOnScreen();
  });
  onScopeDispose(
    getBackend().on('history.operation', ({ profileId, path, state }) => {
      if (state === 'kept' || store.isWriting(tableId) || connections.byId.get(connectionId)?.profileId !== profileId)
        return;
      if (isInSubtree(path, root) || isInSubtree(root, path)) loadWhenOnScreen();
    }),
  );
  watch(refreshed, refresh);

  function refresh(): void {
    loadWhenOnScreen();
    void store.read(tableId, 'beside');
  }

  return refresh;
}
