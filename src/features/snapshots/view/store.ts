/** Mirrors the backend's list of snapshots, and finds those that belong to a connection. */

import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { isSameTarget } from '#app/connections/contract/target.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { randomId } from '#app/shared/view/base/random-id.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { getBackend, onHostReconnect } from '#app/shared/view/stores/backend.ts';
import type { SubtreeSnapshot } from '../contract.ts';

/** Writes a copy of a snapshot without its secrets. */
async function redact(id: string, onProgress: (done: number) => void, signal: AbortSignal) {
  const jobId = randomId();
  const stopListening = getBackend().on('node.progress', (progress) => {
    if (progress.jobId === jobId) onProgress(progress.done);
  });
  return getBackend().call('snapshots.redact', { id, jobId }, { signal }).finally(stopListening);
}

export const useSnapshotsStore = defineStore('snapshots', () => {
  const all = shallowRef<readonly SubtreeSnapshot[]>([]);
  const { failure, attempt } = useRequest();
  // A restore waits for this list, so a later reload must not cancel it.
  const reload = (): Promise<boolean> =>
    attempt(async () => (all.value = await getBackend().call('snapshots.list', {})));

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
    redact,
    save: (id: string, file: string | null, overwrite: boolean) =>
      getBackend().call('snapshots.save', { id, file, overwrite }),
  };
});

/** Returns the snapshots that are confirmed to be of a connection's ensemble and chroot, newest first. */
export function useOwnSnapshots(connectionId: string) {
  const connections = useConnectionsStore();
  const store = useSnapshotsStore();
  const { result: ids, failure, load, clear } = useRequest<ReadonlySet<string>>({ keepsResult: true });
  const candidates = computed(() => {
    const target = connections.byId.get(connectionId)?.target;
    return store.all.filter((snapshot) => target !== undefined && isSameTarget(snapshot.target, target));
  });
  // A new session may have reached another ensemble at the same address.
  const sessionId = computed(() => connections.byId.get(connectionId)?.sessionId);

  watch(
    [() => candidates.value.map(({ id }) => id).join(), sessionId],
    (now, before) => {
      if (now[1] !== before[1]) clear();
      void load(async () => (candidates.value.length === 0 ? new Set<string>() : store.listOwnIds(connectionId)));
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
