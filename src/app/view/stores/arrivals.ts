/**
 * The queue of links and files that the operating system has asked the desktop app to open. They are shown one at a
 * time, and never over a form that the user is filling in.
 */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import type { Arrival } from '../../contract/window.ts';
import { pathsOfDropped } from '../api/dropped-files.ts';
import { backend } from './backend.ts';

export type { Arrival } from '../../contract/window.ts';

export const useArrivalsStore = defineStore('arrivals', () => {
  const waiting = shallowRef<readonly Arrival[]>([]);

  function add(...arrived: readonly Arrival[]): void {
    waiting.value = [...waiting.value, ...arrived];
  }

  function drop(arrival: Arrival): void {
    waiting.value = waiting.value.filter((other) => other !== arrival);
  }

  const fetch = async (): Promise<void> => add(...(await backend().call('window.arrivals', {})));

  /**
   * Fetches the pending requests and subscribes to new ones.
   *
   * @throws ApiError if the call fails.
   */
  async function start(): Promise<void> {
    backend().on('window.arrived', () => void fetch().catch(() => undefined));
    await fetch();
  }

  /** Queues the files that the user dropped on the page. */
  const addFiles = (files: Iterable<File>): void =>
    add(...pathsOfDropped(files).map((file) => ({ kind: 'file' as const, file })));

  return { waiting, start, addFiles, pathsOf: pathsOfDropped, drop };
});
