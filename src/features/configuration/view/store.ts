/**
 * Holds, for each connection, the settings below a znode, the pending edits and the compared subtree. The settings are
 * loaded on demand, and reloaded after this app writes to that subtree.
 */

import { defineStore } from 'pinia';
import type { NodePeople } from '../../sessions/contract.ts';
import { isWithin } from '../../../core/model/zpath.ts';
import { backend } from '../../../app/view/stores/backend.ts';
import { onTabClosed } from '../../../app/view/stores/closed-tabs.ts';
import { onConnectionClosed } from '../../../app/view/stores/connection-state.ts';
import { createConfigurations } from './configuration-state.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { configurationPathSources } from './extensions.ts';
import { createSettingReading, unread } from './setting-reading.ts';
import { createSettingWriting } from './setting-writing.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';

export type { Setting, SettingsReport } from '../contract.ts';
export type { Reading } from './configuration-state.ts';
export { NODES_MOST } from './setting-reading.ts';

export const useConfigurationStore = defineStore('configuration', () => {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const state = createConfigurations((connectionId, edits) =>
    workbench.setDirty(connectionId, 'configuration', edits.size > 0),
  );
  const { of, put } = state;
  const { read, stop } = createSettingReading(state);
  const { isWriting, ...writing } = createSettingWriting(state);

  onConnectionClosed((connectionId) => {
    for (const side of ['here', 'beside'] as const) stop(connectionId, side);
    state.forget(connectionId);
  });
  // The workbench has already asked the user to confirm discarding the edits.
  onTabClosed((connectionId, path) => {
    if (path === 'configuration') put(connectionId, { edits: new Map() });
  });
  // Reload after an undo, a job or a single-znode save, so that the table does not show stale values.
  backend().on('history.operation', ({ profileId, path, state: now }) => {
    for (const [id, { here }] of now === 'kept' ? [] : state.all()) {
      const isHere = here !== null && (isWithin(path, here.path) || isWithin(here.path, path));
      if (isHere && !isWriting(id) && connections.byId.get(id)?.profileId === profileId) void read(id, 'here');
    }
  });

  /** Opens the view on the subtree at `path`. Pending edits are retained, even those outside that subtree. */
  function show(connectionId: string, path: string): void {
    if (of(connectionId).here?.path !== path) put(connectionId, { here: unread(connectionId, path), beside: null });
    const desk = workbench.desk(connectionId);
    if (desk !== undefined) desk.configuration = path;
    workbench.openView(connectionId, 'configuration');
    void read(connectionId, 'here');
  }

  /** Compares the settings with another subtree. Pass null to end the comparison. */
  function compare(connectionId: string, other: { readonly connectionId: string; readonly path: string } | null): void {
    stop(connectionId, 'beside');
    put(connectionId, { beside: other === null ? null : unread(other.connectionId, other.path) });
    void read(connectionId, 'beside');
  }

  /** Returns the paths of the configuration subtrees that the Overview has detected on this connection. */
  const places = (connectionId: string): readonly string[] =>
    configurationPathSources.items.flatMap((listPaths) => listPaths(connectionId));

  /**
   * Returns the path to show when the view opens: the one shown last, or else the only detected configuration subtree.
   */
  function firstPlace(connectionId: string): string | null {
    const [only = null, second] = places(connectionId);
    return workbench.desk(connectionId)?.configuration ?? (second === undefined ? only : null);
  }

  /**
   * Queries all servers for the sessions that watch a znode. This can slow the servers down.
   *
   * @throws ApiError
   */
  const watchersOf = (connectionId: string, path: string): Promise<NodePeople> =>
    backend().call('sessions.who', { connectionId, path, watchers: true });

  return { of, places, firstPlace, watchersOf, show, read, compare, ...writing };
});
