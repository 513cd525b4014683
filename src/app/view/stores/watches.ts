/** The watches that a person set, by connection. */

import { defineStore } from 'pinia';
import type { WatchInfo } from '../../contract/watches.ts';
import { backend } from './backend.ts';
import { useConnectionState } from './connection-state.ts';

export { WATCH_KINDS } from '../../contract/watches.ts';
export type WatchKind = WatchInfo['kind'];

export const useWatchesStore = defineStore('watches', () => {
  const { byConnection, of, set: put } = useConnectionState<readonly WatchInfo[]>([]);

  backend().on('watches.changed', ({ connectionId, watches }) => put(connectionId, watches));

  /** Reads the list once; events keep it current. @throws ApiError */
  async function track(connectionId: string): Promise<void> {
    if (!byConnection.value.has(connectionId))
      put(connectionId, await backend().call('watches.list', { connectionId }));
  }

  /** Without those that had their one event. */
  const standing = (connectionId: string): readonly WatchInfo[] =>
    of(connectionId).filter(({ ended }) => ended !== 'fired');

  /** @throws ApiError */
  async function add(connectionId: string, path: string, kind: WatchKind): Promise<void> {
    const added = await backend().call('watches.add', { connectionId, path, kind });
    if (of(connectionId).some(({ watchId }) => watchId === added.watchId)) return;
    put(connectionId, [
      ...of(connectionId).filter((watch) => watch.path !== path || watch.kind !== kind || watch.ended !== 'fired'),
      added,
    ]);
  }

  /** @throws ApiError */
  async function remove(connectionId: string, watchId: string): Promise<void> {
    await backend().call('watches.remove', { connectionId, watchId });
    put(
      connectionId,
      of(connectionId).filter((watch) => watch.watchId !== watchId),
    );
  }

  return { byConnection, track, of, standing, add, remove };
});
