/** Records each value that a znode's tab shows, for the marks of later changes. */

import { watch, type Ref } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { NodeEditorState } from '#app/znodes/view/stores/node.ts';
import { useSeenValuesStore } from '#app/znodes/view/stores/seen-values.ts';
import { useUnreadStore } from '#app/znodes/view/stores/unread.ts';

/** @param doc The state with the stored bytes, because the output of a custom format must not outlive its tab. */
export function useSeenValues(doc: Readonly<Ref<NodeEditorState>>): void {
  const { connectionId, path } = doc.value;
  // A znode in a file never changes.
  if (useConnectionsStore().byId.get(connectionId)?.source !== undefined) return;

  const seenValues = useSeenValuesStore();
  const unread = useUnreadStore();
  watch(
    [() => doc.value.base, () => doc.value.failure?.code === 'NoAuth', () => unread.isEnabled],
    ([base, isDenied]) => {
      if (isDenied) seenValues.drop(connectionId, path);
      // After a move or a multi, the stat does not belong to the data yet.
      else if (base !== null && doc.value.isMoved !== true) seenValues.add(connectionId, base);
    },
    { immediate: true },
  );
}
