/** Reads the points of a subtree's time strip, and adds and forgets their sources. */

import { tryOnScopeDispose } from '@vueuse/core';
import { computed } from 'vue';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import type { PointList } from '../../contract/points.ts';

/** The logs may have to be indexed, and the other points must not wait for that. */
const SOURCE_GROUPS = [['journal', 'snapshots', 'exports', 'backups'], ['logs']] as const;

export function useHistoryPoints(connectionId: string, path: string) {
  const requests = SOURCE_GROUPS.map((sources) => ({ sources, ...useRequest<PointList>({ keepsResult: true }) }));

  function reload(): void {
    for (const { sources, load } of requests)
      void load((signal) =>
        getBackend().call('history.listPoints', { connectionId, path, sources: [...sources] }, { signal }),
      );
  }

  return {
    points: computed(() => requests.flatMap(({ result }) => result.value?.points ?? [])),
    notes: computed(() => requests.flatMap(({ result }) => result.value?.notes ?? [])),
    isComplete: computed(() => requests.every(({ result }) => result.value !== null)),
    failure: computed(() => requests.find(({ failure }) => failure.value !== null)?.failure.value ?? null),
    isLoading: computed(() => requests.some(({ busy }) => busy.value)),
    reload,
    cancel: (): void => requests.forEach(({ cancel }) => cancel()),
    clear: (): void => requests.forEach(({ clear }) => clear()),
  };
}

/** Calls the listener, until the current scope ends, whenever a source has been added or forgotten. */
export function onSourcesChanged(listener: () => void): void {
  tryOnScopeDispose(getBackend().on('history.sourcesChanged', listener));
}

export const addHistorySource = (params: CommandParams<'history.addSource'>, signal: AbortSignal) =>
  getBackend().call('history.addSource', params, { signal });

export const forgetHistorySource = (file: string) => getBackend().call('history.forgetSource', { file });
