/**
 * The view settings of an open znode. They start from the settings remembered for similar paths, and each change is
 * remembered for those paths.
 */

import { shallowRef, type Ref } from 'vue';
import { useConnectionsStore } from '../../stores/connections.ts';
import { rememberView, rememberedView, type ViewChoice } from '../../stores/value-views.ts';

export interface Choosing {
  readonly choice: Readonly<Ref<ViewChoice>>;
  readonly choose: (part: ViewChoice) => void;
}

/** Opened files have no profile, so they all share the same remembered settings. */
export function useViewChoice(connectionId: string, path: string): Choosing {
  const profileId = useConnectionsStore().byId.get(connectionId)?.profileId ?? '';
  const choice = shallowRef(rememberedView(profileId, path));
  return {
    choice,
    choose(part) {
      choice.value = { ...choice.value, ...part };
      rememberView(profileId, path, choice.value);
    },
  };
}
