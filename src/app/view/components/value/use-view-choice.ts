/** The view that is chosen for an open node: it begins as that of its kind of path, and becomes that. */

import { shallowRef, type Ref } from 'vue';
import { useConnectionsStore } from '../../stores/connections.ts';
import { rememberView, rememberedView, type ViewChoice } from '../../stores/value-views.ts';

export interface Choosing {
  readonly choice: Readonly<Ref<ViewChoice>>;
  readonly choose: (part: ViewChoice) => void;
}

/** Opened files share their choices. */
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
