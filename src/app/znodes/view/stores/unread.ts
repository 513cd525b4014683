/** The unread changes of each connection. The tracker that finds them is loaded with the first connection. */

import { defineStore } from 'pinia';
import { computed, shallowReactive } from 'vue';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { toTabKey } from '#app/workbench/view/editor-groups.ts';
import type { UnreadChange } from '../../core/unread-changes.ts';

export const useUnreadStore = defineStore('unread', () => {
  const app = useAppStore();
  const changes = shallowReactive(new Map<string, UnreadChange>());
  const isEnabled = computed(() => app.settings.markUnreadChanges);

  /** Returns null if no change is known, which does not prove that there is none. */
  const get = (connectionId: string, path: string): UnreadChange | null =>
    changes.get(toTabKey({ connectionId, path })) ?? null;

  /** Counts the znode's current state as seen. */
  const dismiss = (connectionId: string, path: string): void => void changes.delete(toTabKey({ connectionId, path }));

  return { isEnabled, get, dismiss };
});
