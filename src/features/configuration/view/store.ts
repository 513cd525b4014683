/**
 * Holds the state of the Configuration view for each connection: the values in one subtree, the unsaved edits, and the
 * subtree that they are compared with. The values are loaded on demand, and reloaded after this app writes to the
 * subtree.
 */

import { defineStore } from 'pinia';
import type { ZnodeOwnerAndWatchers } from '../../sessions/contract.ts';
import { isInSubtree } from '../../../core/model/znode-path.ts';
import { getBackend } from '../../../app/view/stores/backend.ts';
import { onTabClosed } from '../../../app/view/stores/closed-tabs.ts';
import { onConnectionClosed } from '../../../app/view/stores/connection-state.ts';
import { createConfigViewStateRegistry } from './configuration-state.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { configRootPathProviders } from './extensions.ts';
import { createConfigLoader, createUnloadedConfigSubtree } from './config-loader.ts';
import { createConfigWriter } from './config-writer.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';

export type { ConfigEntry, ConfigEntriesReport } from '../contract.ts';
export type { ConfigSubtreeReadResult } from './configuration-state.ts';
export { MAX_CONFIG_ZNODE_READ_LIMIT } from './config-loader.ts';

export const useConfigurationStore = defineStore('configuration', () => {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const state = createConfigViewStateRegistry((connectionId, edits) =>
    workbench.setDirty(connectionId, 'configuration', edits.size > 0),
  );
  const { of, update } = state;
  const { read, stop } = createConfigLoader(state);
  const { isWriting, ...writer } = createConfigWriter(state);

  onConnectionClosed((connectionId) => {
    for (const side of ['here', 'beside'] as const) stop(connectionId, side);
    state.remove(connectionId);
  });
  // Discard the edits when the tab closes. The user has already confirmed this.
  onTabClosed((connectionId, path) => {
    if (path === 'configuration') update(connectionId, { edits: new Map() });
  });
  // Reload after an undo, a job or a single-znode save, so that the table does not show stale values.
  getBackend().on('history.operation', ({ profileId, path, state: operationState }) => {
    for (const [id, { here }] of operationState === 'kept' ? [] : state.all()) {
      const isAffected = here !== null && (isInSubtree(path, here.path) || isInSubtree(here.path, path));
      if (isAffected && !isWriting(id) && connections.byId.get(id)?.profileId === profileId) void read(id, 'here');
    }
  });

  /** Opens the view on the subtree at `path`. Pending edits are retained, even those outside that subtree. */
  function show(connectionId: string, path: string): void {
    if (of(connectionId).here?.path !== path)
      update(connectionId, { here: createUnloadedConfigSubtree(connectionId, path), beside: null });
    const workspace = workbench.getWorkspace(connectionId);
    if (workspace !== undefined) workspace.configuration = path;
    workbench.openView(connectionId, 'configuration');
    void read(connectionId, 'here');
  }

  /** Compares the settings with another subtree. Pass null to end the comparison. */
  function compare(connectionId: string, other: { readonly connectionId: string; readonly path: string } | null): void {
    stop(connectionId, 'beside');
    update(connectionId, {
      beside: other === null ? null : createUnloadedConfigSubtree(other.connectionId, other.path),
    });
    void read(connectionId, 'beside');
  }

  /** Returns the paths of the configuration subtrees that the Overview has detected on this connection. */
  const getConfigRoots = (connectionId: string): readonly string[] =>
    configRootPathProviders.items.flatMap((listPaths) => listPaths(connectionId));

  /**
   * Returns the path to show when the view opens: the one shown last, or else the only detected configuration subtree.
   */
  function getInitialRoot(connectionId: string): string | null {
    const [only = null, second] = getConfigRoots(connectionId);
    return workbench.getWorkspace(connectionId)?.configuration ?? (second === undefined ? only : null);
  }

  /**
   * Queries all servers for the sessions that watch a znode. This can slow the servers down.
   *
   * @throws ApiError
   */
  const fetchWatchers = (connectionId: string, path: string): Promise<ZnodeOwnerAndWatchers> =>
    getBackend().call('sessions.who', { connectionId, path, watchers: true });

  return { of, getConfigRoots, getInitialRoot, fetchWatchers, show, read, compare, ...writer };
});
