/** Holds the state of each key/value table that outlives its view: the compared subtrees and the unsaved edits. */

import { defineStore } from 'pinia';
import type { ZnodeOwnerAndWatchers } from '../../sessions/contract.ts';
import { DEFAULT_CONFIG_ZNODE_READ_LIMIT } from '../core/limits.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { onTabClosed } from '#app/workbench/view/stores/closed-tabs.ts';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { nodeTabRequest } from '#app/explorer/view/node-tabs.ts';
import {
  createConfigViewStateRegistry,
  getTableConnectionId,
  toConfigTableId,
  MAX_CONFIG_ZNODE_READ_LIMIT,
} from './configuration-state.ts';
import { configRootPathProviders } from './extensions.ts';
import { createConfigWriter } from './config-writer.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

export type { ConfigEntry, ConfigEntriesReport } from '../contract.ts';

/** The ID of the key/value mode of the Children tab. */
export const KEY_VALUE_MODE = 'keyValue';

export const useConfigurationStore = defineStore('configuration', () => {
  const workbench = useWorkbenchStore();
  const state = createConfigViewStateRegistry();
  const { of, update, remove } = state;

  const listTables = (connectionId: string): string[] =>
    [...state.all().keys()].filter((tableId) => getTableConnectionId(tableId) === connectionId);

  onConnectionClosed((connectionId) => listTables(connectionId).forEach(remove));
  // Discard the edits when the tab closes. The user has already confirmed this.
  onTabClosed((connectionId, path) => remove(toConfigTableId(connectionId, path)));

  /** Creates the table of the subtree at `path`, unless it exists. Pending edits are retained. */
  function open(connectionId: string, path: string): void {
    const tableId = toConfigTableId(connectionId, path);
    if (of(tableId).here === null)
      update(tableId, { here: { connectionId, path, nodesMax: DEFAULT_CONFIG_ZNODE_READ_LIMIT } });
    const workspace = workbench.getWorkspace(connectionId);
    if (workspace !== undefined) workspace.configuration = path;
  }

  /** Opens a znode on the key/value mode of its Children tab. */
  function show(connectionId: string, path: string): void {
    workbench.openNode(connectionId, path, true);
    nodeTabRequest.value = { connectionId, path, tab: 'children', childrenMode: KEY_VALUE_MODE };
  }

  /** Compares the settings with another subtree. Pass null to end the comparison. */
  function compare(tableId: string, other: { readonly connectionId: string; readonly path: string } | null): void {
    update(tableId, { beside: other && { ...other, nodesMax: DEFAULT_CONFIG_ZNODE_READ_LIMIT } });
  }

  function raiseReadLimit(tableId: string, side: 'here' | 'beside'): void {
    const subtree = of(tableId)[side];
    update(tableId, { [side]: subtree && { ...subtree, nodesMax: MAX_CONFIG_ZNODE_READ_LIMIT } });
  }

  /** Returns the paths of the configuration subtrees that the Overview has detected on this connection. */
  const getConfigRoots = (connectionId: string): readonly string[] =>
    configRootPathProviders.items.flatMap((listPaths) => listPaths(connectionId));

  /** Returns the subtree that was last shown as a table, or else the only detected configuration subtree. */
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

  return {
    of,
    update,
    getConfigRoots,
    getInitialRoot,
    fetchWatchers,
    open,
    show,
    compare,
    raiseReadLimit,
    ...createConfigWriter(state),
  };
});
