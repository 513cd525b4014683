/**
 * The settings below a node of each connection, the edits that wait to be written together, and the same settings of another
 * ensemble beside them. They are read when somebody asks for them, and again after this app wrote there.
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
  // The workbench has asked.
  onTabClosed((connectionId, path) => {
    if (path === 'configuration') put(connectionId, { edits: new Map() });
  });
  // An undo, a job or a save of one node: the table must not show what was before.
  backend().on('history.operation', ({ profileId, path, state: now }) => {
    for (const [id, { here }] of now === 'kept' ? [] : state.all()) {
      const isHere = here !== null && (isWithin(path, here.path) || isWithin(here.path, path));
      if (isHere && !isWriting(id) && connections.byId.get(id)?.profileId === profileId) void read(id, 'here');
    }
  });

  /** Shows what is below a node. Edits stay, wherever they are. */
  function show(connectionId: string, path: string): void {
    if (of(connectionId).here?.path !== path) put(connectionId, { here: unread(connectionId, path), beside: null });
    const desk = workbench.desk(connectionId);
    if (desk !== undefined) desk.configuration = path;
    workbench.openView(connectionId, 'configuration');
    void read(connectionId, 'here');
  }

  /** Sets another subtree beside it; null: none. */
  function compare(connectionId: string, other: { readonly connectionId: string; readonly path: string } | null): void {
    stop(connectionId, 'beside');
    put(connectionId, { beside: other === null ? null : unread(other.connectionId, other.path) });
    void read(connectionId, 'beside');
  }

  /** Where this connection keeps settings, as far as its overview has found them. */
  const places = (connectionId: string): readonly string[] =>
    configurationPathSources.items.flatMap((listPaths) => listPaths(connectionId));

  /** What the view begins with: the node that it showed last, else the only place that there is. */
  function firstPlace(connectionId: string): string | null {
    const [only = null, second] = places(connectionId);
    return workbench.desk(connectionId)?.configuration ?? (second === undefined ? only : null);
  }

  /** Asks all servers who watches a node, which may slow them down. @throws ApiError */
  const watchersOf = (connectionId: string, path: string): Promise<NodePeople> =>
    backend().call('sessions.who', { connectionId, path, watchers: true });

  return { of, places, firstPlace, watchersOf, show, read, compare, ...writing };
});
