/** The unread changes of each connection. The code that finds them is loaded with the first live connection. */

import { defineStore } from 'pinia';
import { computed, effectScope, shallowReactive, watch, type EffectScope } from 'vue';
import type { Stat } from '#core/model/stat.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { createStableComputed } from '#app/shared/view/base/stable-computed.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import type { UnreadChange } from '../../core/unread-changes.ts';
import type { UnreadTracker } from '../unread/tracker.ts';

/** What a tab or a row shows. `below` stands for a change in a collapsed subtree. */
export type UnreadMarkKind = UnreadChange['kind'] | 'often' | 'below' | 'childDeleted';

export const useUnreadStore = defineStore('unread', () => {
  const app = useAppStore();
  const connections = useConnectionsStore();
  const trackers = shallowReactive(new Map<string, UnreadTracker>());
  const isEnabled = computed(() => app.settings.markUnreadChanges);

  /** Returns null if no change is known, which does not prove that there is none. */
  const get = (connectionId: string, path: string): UnreadChange | null =>
    trackers.get(connectionId)?.changes.get(path) ?? null;

  /** @param row The state of the znode's row in the tree. A tab has none, and shows no change below it. */
  function getMark(connectionId: string, path: string, row?: 'collapsed' | 'expanded'): UnreadMarkKind | undefined {
    const change = get(connectionId, path);
    if (change?.changesOften === false) return change.kind;

    const tracker = trackers.get(connectionId);
    if (row === 'collapsed' && tracker?.markedAncestors.value.has(path)) return 'below';
    if (row === 'expanded' && tracker?.parentsOfDeleted.value.has(path)) return 'childDeleted';
    return change === null ? undefined : 'often';
  }

  function start(): void {
    const scopes = new Map<string, EffectScope>();
    const wantedIds = createStableComputed(() =>
      connections.list.flatMap(({ connectionId, source }) => (isEnabled.value && !source ? connectionId : [])),
    );

    async function updateTrackers(): Promise<void> {
      if (scopes.size + wantedIds.value.length === 0) return;
      const { trackConnection } = await import('../unread/track-connection.ts');

      for (const [id, scope] of scopes) {
        if (wantedIds.value.includes(id)) continue;
        scope.stop();
        scopes.delete(id);
        trackers.delete(id);
      }
      for (const id of wantedIds.value.filter((each) => !scopes.has(each))) {
        const scope = effectScope(true);
        scopes.set(id, scope);
        scope.run(() => trackers.set(id, trackConnection(id)));
      }
    }
    watch(wantedIds, updateTrackers, { immediate: true });
  }

  return {
    isEnabled,
    get,
    getMark,
    start,
    /** Whether any connection has a mark, or a note that a znode changes often. */
    hasChanges: computed(() => [...trackers.values()].some(({ changes }) => changes.size > 0)),
    /** Lists the znodes that have a mark. Those that change often have none. */
    listMarkedPaths: (connectionId: string): readonly string[] => trackers.get(connectionId)?.markedPaths.value ?? [],
    /** Takes a stat that was read anyway. It is ignored unless the znode was opened, watched or made a favourite. */
    observe: (connectionId: string, path: string, stat: Stat): void => trackers.get(connectionId)?.observe(path, stat),
    /** Counts the znode's current state as seen. */
    dismiss: (connectionId: string, path: string): void => trackers.get(connectionId)?.dismiss([path]),
    dismissAll: (): void => trackers.forEach((tracker) => tracker.dismiss()),
  };
});
