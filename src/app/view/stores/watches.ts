/** The watches that the user has set, by connection. */

import { defineStore } from 'pinia';
import type { UserWatchStatus } from '../../contract/watches.ts';
import { getBackend } from './backend.ts';
import { usePerConnectionState } from './connection-state.ts';

export { WATCH_KINDS } from '../../contract/watches.ts';
export type UserWatchKind = UserWatchStatus['kind'];

export const useWatchesStore = defineStore('watches', () => {
  const { byConnection, of, set: put } = usePerConnectionState<readonly UserWatchStatus[]>([]);

  getBackend().on('watches.changed', ({ connectionId, watches }) => put(connectionId, watches));

  /**
   * Loads a connection's watches once. Events keep the list up to date afterwards.
   *
   * @throws ApiError if the call fails.
   */
  async function track(connectionId: string): Promise<void> {
    if (!byConnection.value.has(connectionId))
      put(connectionId, await getBackend().call('watches.list', { connectionId }));
  }

  /** Returns a connection's watches, excluding one-shot watches that have already fired. */
  const getActive = (connectionId: string): readonly UserWatchStatus[] =>
    of(connectionId).filter(({ ended }) => ended !== 'fired');

  /**
   * Sets a watch on a znode.
   *
   * @throws ApiError if the watch cannot be set.
   */
  async function add(connectionId: string, path: string, kind: UserWatchKind): Promise<void> {
    const added = await getBackend().call('watches.add', { connectionId, path, kind });
    if (of(connectionId).some(({ watchId }) => watchId === added.watchId)) return;
    put(connectionId, [
      ...of(connectionId).filter((watch) => watch.path !== path || watch.kind !== kind || watch.ended !== 'fired'),
      added,
    ]);
  }

  /**
   * Removes a watch.
   *
   * @throws ApiError if the watch cannot be removed.
   */
  async function remove(connectionId: string, watchId: string): Promise<void> {
    await getBackend().call('watches.remove', { connectionId, watchId });
    put(
      connectionId,
      of(connectionId).filter((watch) => watch.watchId !== watchId),
    );
  }

  return { byConnection, track, of, getActive, add, remove };
});
