/**
 * Holds the loaded settings and the pending edits of each connection. The state is immutable: every change replaces it.
 */

import { shallowRef } from 'vue';
import type { ConfigEntriesReport } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import type { PendingConfigEdits } from './config-edits.ts';
import { deleteFromMapRef, setInMapRef } from '../../../app/view/stores/map-ref.ts';

/** The result of the latest read of one subtree. */
export interface ConfigSubtreeReadResult {
  readonly connectionId: string;
  readonly path: string;
  readonly report: ConfigEntriesReport | null;
  readonly failure: Failure | null;
  readonly busy: boolean;
  readonly nodesMax: number;
}

export interface ConfigViewState {
  readonly here: ConfigSubtreeReadResult | null;
  /** The subtree that the settings are compared with, or null if there is no comparison. */
  readonly beside: ConfigSubtreeReadResult | null;
  readonly edits: PendingConfigEdits;
}

const EMPTY_STATE: ConfigViewState = { here: null, beside: null, edits: new Map() };

export interface ConfigViewStateRegistry {
  readonly all: () => ReadonlyMap<string, ConfigViewState>;
  readonly of: (connectionId: string) => ConfigViewState;
  readonly update: (connectionId: string, patch: Partial<ConfigViewState>) => void;
  readonly remove: (connectionId: string) => void;
}

/**
 * Creates the registry that holds the configuration view's state for each connection.
 *
 * @param onEdited Called whenever the pending edits of a connection change.
 */
export function createConfigViewStateRegistry(
  onEdited: (connectionId: string, edits: PendingConfigEdits) => void,
): ConfigViewStateRegistry {
  const all = shallowRef<ReadonlyMap<string, ConfigViewState>>(new Map());
  const of = (connectionId: string): ConfigViewState => all.value.get(connectionId) ?? EMPTY_STATE;
  return {
    all: () => all.value,
    of,
    update(connectionId, patch) {
      setInMapRef(all, connectionId, { ...of(connectionId), ...patch });
      if (patch.edits !== undefined) onEdited(connectionId, patch.edits);
    },
    remove(connectionId) {
      deleteFromMapRef(all, connectionId);
    },
  };
}
