/**
 * Holds the search and the size analysis of each connection. A scan continues while another tab is active, and stops
 * when its own tab closes.
 */

import { defineStore } from 'pinia';
import { effectScope, markRaw, shallowReactive, watch } from 'vue';
import type { SearchHit, SpaceUsageReport } from '../contract.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { ScanController } from './scan-controller.ts';
import { focusView } from '#app/workbench/view/editor-focus.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import type { FilterPreview } from '#core/filter/preview.ts';

export interface SearchViewState {
  readonly walk: ScanController;
  /** The text in the filter input. */
  typed: string;
  /** What a word without a keyword in `typed` is searched in. */
  scope: 'name' | 'value';
  /** The filter that produced the current hits. */
  ran: string;
  hits: readonly SearchHit[];
  /** Why the hits must not be changed or deleted, or null if the filter has no near miss. */
  nearMiss: KeyedMessage | null;
  /** Has only the dates until the scan is complete. */
  filterPreview?: FilterPreview;
  /** An action that another part of the UI has requested. The view resets it to null after handling it. */
  pendingAction: 'focus' | 'run' | null;
}

export interface SpaceUsageViewState {
  readonly walk: ScanController;
  /** The path of the displayed subtree: the root of the report or one of its descendants. */
  path: string;
  report: SpaceUsageReport | null;
}

/** The state of the Search and Space views of one connection. */
interface ViewStates {
  /** The scan that reads the names for Go to path. It has no tab. */
  readonly names: ScanController;
  readonly search: SearchViewState;
  readonly space: SpaceUsageViewState;
}

function createViewStates(connectionId: string, isProduction: boolean): ViewStates {
  const createScan = (): ScanController => markRaw(new ScanController(connectionId, isProduction ? 'gentle' : 'quick'));
  return {
    names: createScan(),
    search: shallowReactive<SearchViewState>({
      walk: createScan(),
      typed: '',
      scope: 'name',
      ran: '',
      hits: [],
      nearMiss: null,
      pendingAction: null,
    }),
    space: shallowReactive<SpaceUsageViewState>({ walk: createScan(), path: '/', report: null }),
  };
}

/**
 * Stops the scan of a view when its tab closes.
 *
 * @returns A function that removes the watchers.
 */
function stopScansOnTabClose(states: ViewStates, isTabOpen: (view: 'search' | 'space') => boolean): () => void {
  // Use a detached effect scope, so that the watchers outlive the component that first requested this state.
  const scope = effectScope(true);
  for (const view of ['search', 'space'] as const) {
    scope.run(() =>
      watch(
        () => isTabOpen(view),
        (open) => open || states[view].walk.stop(),
        { flush: 'sync' },
      ),
    );
  }
  return () => scope.stop();
}

export const useSearchStore = defineStore('search', () => {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const states = new Map<string, ViewStates & { readonly end: () => void }>();

  function of(connectionId: string): ViewStates {
    const existing = states.get(connectionId);
    if (existing !== undefined) return existing;
    const viewStates = createViewStates(connectionId, connections.byId.get(connectionId)?.environment === 'production');
    const end = stopScansOnTabClose(viewStates, (view) =>
      workbench.tabsOf(connectionId).some(({ path }) => path === view),
    );
    states.set(connectionId, { ...viewStates, end });
    return viewStates;
  }

  onConnectionClosed((connectionId) => {
    states.get(connectionId)?.names.stop();
    states.get(connectionId)?.end();
    states.delete(connectionId);
  });

  async function measure(connectionId: string, sample: boolean): Promise<void> {
    const { space } = of(connectionId);
    const { path } = space;
    const report = await space.walk.run(sample ? null : path, (params, signal) =>
      getBackend().call('search.measure', { ...params, path, sample }, { signal }),
    );
    if (report !== null) Object.assign(space, { report, path });
  }

  return {
    of,
    measure,
    showSearch(connectionId: string, filterText: string, action: SearchViewState['pendingAction']): void {
      const { search } = of(connectionId);
      search.walk.stop('idle');
      Object.assign(search, { typed: filterText, scope: 'name', pendingAction: action, hits: [] });
      workbench.openView(connectionId, 'search', true);
      focusView();
    },
    showSpace(connectionId: string, path: string): void {
      const { space } = of(connectionId);
      space.walk.stop('idle');
      Object.assign(space, { path, report: null });
      workbench.openView(connectionId, 'space', true);
    },
  };
});
