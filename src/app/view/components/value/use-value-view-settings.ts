/**
 * The view settings of an open znode. They start from the settings remembered for similar paths, and each change is
 * remembered for those paths.
 */

import { shallowRef, type Ref } from 'vue';
import { useConnectionsStore } from '../../stores/connections.ts';
import {
  saveValueViewPreference,
  loadValueViewPreference,
  type ValueViewPreference,
} from '../../stores/value-view-preferences.ts';

export interface ValueViewSettings {
  readonly choice: Readonly<Ref<ValueViewPreference>>;
  readonly update: (changes: ValueViewPreference) => void;
}

/**
 * Loads and saves the view settings for a znode's data. Opened files have no profile, so they all share the same
 * remembered settings.
 */
export function useValueViewSettings(connectionId: string, path: string): ValueViewSettings {
  const profileId = useConnectionsStore().byId.get(connectionId)?.profileId ?? '';
  const choice = shallowRef(loadValueViewPreference(profileId, path));
  return {
    choice,
    update(changes) {
      choice.value = { ...choice.value, ...changes };
      saveValueViewPreference(profileId, path, choice.value);
    },
  };
}
