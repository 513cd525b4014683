/**
 * The queue of links and files that the operating system has asked the desktop app to open. They are shown one at a
 * time, and never over a form that the user is filling in.
 */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import type { WindowActivationRequest } from '../../contract/window.ts';
import { getDroppedFilePaths } from '../api/dropped-files.ts';
import { getBackend } from './backend.ts';

export type { WindowActivationRequest } from '../../contract/window.ts';

export const useRequestsToOpenStore = defineStore('openRequests', () => {
  const pending = shallowRef<readonly WindowActivationRequest[]>([]);

  function add(...requests: readonly WindowActivationRequest[]): void {
    pending.value = [...pending.value, ...requests];
  }

  function drop(request: WindowActivationRequest): void {
    pending.value = pending.value.filter((other) => other !== request);
  }

  const fetchRequests = async (): Promise<void> => add(...(await getBackend().call('window.takeOpenRequests', {})));

  /**
   * Fetches the pending requests and subscribes to new ones.
   *
   * @throws ApiError if the call fails.
   */
  async function start(): Promise<void> {
    getBackend().on('window.openRequested', () => void fetchRequests().catch(() => undefined));
    await fetchRequests();
  }

  /** Queues the files that the user dropped on the page. */
  const addFiles = (files: Iterable<File>): void =>
    add(...getDroppedFilePaths(files).map((file) => ({ kind: 'file' as const, file })));

  return { pending, start, addFiles, pathsOf: getDroppedFilePaths, drop };
});
