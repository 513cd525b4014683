/**
 * Holds the loaded settings and the pending edits of each connection. The state is immutable: every change replaces it.
 */

import { shallowRef } from 'vue';
import type { SettingsReport } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import type { SettingEdits } from './setting-edits.ts';
import { deleteEntry, setEntry } from '../../../app/view/stores/map-ref.ts';

/** The result of the latest read of one subtree. */
export interface Reading {
  readonly connectionId: string;
  readonly path: string;
  readonly report: SettingsReport | null;
  readonly failure: Failure | null;
  readonly busy: boolean;
  readonly nodesMax: number;
}

export interface Configuration {
  readonly here: Reading | null;
  /** The subtree that the settings are compared with, or null if there is no comparison. */
  readonly beside: Reading | null;
  readonly edits: SettingEdits;
}

const NOTHING: Configuration = { here: null, beside: null, edits: new Map() };

export interface Configurations {
  readonly all: () => ReadonlyMap<string, Configuration>;
  readonly of: (connectionId: string) => Configuration;
  readonly put: (connectionId: string, part: Partial<Configuration>) => void;
  readonly forget: (connectionId: string) => void;
}

/**
 * Creates the registry.
 *
 * @param onEdited Called whenever the pending edits of a connection change.
 */
export function createConfigurations(onEdited: (connectionId: string, edits: SettingEdits) => void): Configurations {
  const all = shallowRef<ReadonlyMap<string, Configuration>>(new Map());
  const of = (connectionId: string): Configuration => all.value.get(connectionId) ?? NOTHING;
  return {
    all: () => all.value,
    of,
    put(connectionId, part) {
      setEntry(all, connectionId, { ...of(connectionId), ...part });
      if (part.edits !== undefined) onEdited(connectionId, part.edits);
    },
    forget(connectionId) {
      deleteEntry(all, connectionId);
    },
  };
}
