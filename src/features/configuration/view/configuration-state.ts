/** Holds the user's choices and pending edits for each key/value table. Every change replaces the state. */

import { shallowRef } from 'vue';
import type { PendingConfigEdits } from './config-edits.ts';
import { deleteFromMapRef, setInMapRef } from '#app/shared/view/stores/map-ref.ts';
import type { ZnodeSubscription } from '#app/subscriptions/view/znode-subscription.ts';
import type { EditRef } from '#app/znodes/core/save-state.ts';

export const MAX_CONFIG_ZNODE_READ_LIMIT = 20_000;

export interface ConfigSubtreeRef {
  readonly connectionId: string;
  readonly path: string;
  readonly nodesMax: number;
}

export interface ConfigViewState {
  readonly here: ConfigSubtreeRef | null;
  /** The subtree that the settings are compared with, or null if there is no comparison. */
  readonly beside: ConfigSubtreeRef | null;
  readonly edits: PendingConfigEdits;
  /** The table's subscription, while the table is on screen. */
  readonly subscription?: Pick<ZnodeSubscription<unknown>, 'write' | 'update'> | null;
}

/** Returns the ID of the table that shows the subtree at `root`. Each open znode has its own table. */
export const toConfigTableId = (connectionId: string, root: string): string => `${connectionId}\n${root}`;

export const getTableConnectionId = (tableId: string): string => tableId.slice(0, tableId.indexOf('\n'));

export const toConfigEditRef = (tableId: string, path: string): EditRef => ({
  kind: 'children',
  connectionId: getTableConnectionId(tableId),
  tabPath: tableId.slice(tableId.indexOf('\n') + 1),
  path,
});

const EMPTY_STATE: ConfigViewState = { here: null, beside: null, edits: new Map() };

export interface ConfigViewStateRegistry {
  readonly all: () => ReadonlyMap<string, ConfigViewState>;
  readonly of: (tableId: string) => ConfigViewState;
  readonly update: (tableId: string, patch: Partial<ConfigViewState>) => void;
  readonly remove: (tableId: string) => void;
}

export function createConfigViewStateRegistry(): ConfigViewStateRegistry {
  const all = shallowRef<ReadonlyMap<string, ConfigViewState>>(new Map());
  const of = (tableId: string): ConfigViewState => all.value.get(tableId) ?? EMPTY_STATE;
  return {
    all: () => all.value,
    of,
    update(tableId, patch) {
      setInMapRef(all, tableId, { ...of(tableId), ...patch });
    },
    remove(tableId) {
      deleteFromMapRef(all, tableId);
    },
  };
}
