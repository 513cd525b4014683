/** Mirrors the backend's list of snapshots, and finds those that belong to a connection. */

import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { isSameTarget } from '#app/connections/contract/target.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { getBackend, onHostReconnect, toUiFailure } from '#app/shared/view/stores/backend.ts';
import type { SubtreeSnapshot } from '../contract.ts';

export const useSnapshotsStore = defineStore('snapshots', () => {
  const all = shallowRef<readonly SubtreeSnapshot[]>([]);
  const failure = shallowRef<Failure | null>(null);

  async function reload(): Promise<void> {
    try {
      all.value = await getBackend().call('snapshots.list', {});
      failure.value = null;
    } catch (thrown) {
      failure.value = toUiFailure(thrown);
    }
  }

  /** @throws ApiError if the ensemble does not respond. */
  const listOwnIds = async (connectionId: string): Promise<ReadonlySet<string>> =>
    new Set(await getBackend().call('snapshots.listOwn', { connectionId }));

  getBackend().on('snapshots.changed', (snapshots) => (all.value = snapshots));
  onHostReconnect(() => void reload());
  void reload();

  return {
    all,
    failure,
    reload,
    listOwnIds,
    take: (connectionId: string, path: string) => getBackend().call('snapshots.take', { connectionId, path }),
    rename: (id: string, name: string) => getBackend().call('snapshots.rename', { id, name }),
    remove: (id: string) => getBackend().call('snapshots.delete', { id }),
    save: (id: string, file: string | null, overwrite: boolean) =>
      getBackend().call('snapshots.save', { id, file, overwrite }),
  };
});

/** Returns the snapshots that are confirmed to be of a connection's ensemble and chroot, newest first. */
export function useOwnSnapshots(connectionId: string) {
  const connections = useConnectionsStore();
  const store = useSnapshotsStore();
  const ids = shallowRef<ReadonlySet<string> | null>(null);
  const failure = shallowRef<Failure | null>(null);
  const candidates = computed(() => {
    const target = connections.byId.get(connectionId)?.target;
    return store.all.filter((snapshot) => target !== undefined && isSameTarget(snapshot.target, target));
  });
  // A new session may have reached another ensemble at the same address.
  const sessionId = computed(() => connections.byId.get(connectionId)?.sessionId);
  let generation = 0;

  watch(
    [() => candidates.value.map(({ id }) => id).join(), sessionId],
    async (now, before) => {
      const current = ++generation;
      if (now[1] !== before[1]) ids.value = null;
      failure.value = null;
      try {
        const found = candidates.value.length === 0 ? new Set<string>() : await store.listOwnIds(connectionId);
        if (current === generation) ids.value = found;
      } catch (thrown) {
        if (current === generation) failure.value = toUiFailure(thrown);
      }
    },
    { immediate: true },
  );

  return {
    candidates,
    own: computed(() => candidates.value.filter(({ id }) => ids.value?.has(id))),
    isKnown: computed(() => ids.value !== null),
    failure,
  };
}
