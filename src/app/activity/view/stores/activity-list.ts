/** The list of jobs and writes that Activity and the Overview show. It mirrors the history of all processes. */

import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import { buildActivityEntries, isEntryClearable, type ActivityEntry } from '#app/jobs/view/activity-entries.ts';
import { getBackend, onHostReconnect } from '#app/shared/view/stores/backend.ts';
import { useHistoryStore, type HistoryOperation, type HistoryStatus } from '#app/history/view/stores/history.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { setInMapRef } from '#app/shared/view/stores/map-ref.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';

const PAGE_SIZE = 500;

/** Mirrors the journal's operations, oldest first. The journal limits their number. */
function createOperationMirror() {
  const history = useHistoryStore();
  const byId = shallowRef<ReadonlyMap<string, HistoryOperation>>(new Map());
  const isLoaded = shallowRef<boolean>(false);
  /** What the other processes had done when the list was last read or checked. */
  const status = shallowRef<HistoryStatus | null>(null);
  const { busy, failure, load } = useRequest({ keepsResult: true });
  /** The operations that changed during the current load. They are newer than the pages. */
  let changed: HistoryOperation[] | null = null;

  async function reload(): Promise<void> {
    const loaded: HistoryOperation[] = [];
    const newer: HistoryOperation[] = [];
    changed = newer;
    await load(async (signal) => {
      const before = await history.poll();
      for (let from = 0, total = 1; from < total; from += PAGE_SIZE) {
        const page = await history.list(null, from, PAGE_SIZE);
        if (signal.aborted) return;
        loaded.push(...page.operations);
        total = page.total;
      }
      byId.value = new Map([...loaded.reverse(), ...newer].map((operation) => [operation.operationId, operation]));
      status.value = before;
    });
    if (busy.value) return;
    changed = null;
    isLoaded.value = true;
  }

  /** Reloads the list only if another process has changed the history, or if the last load has failed. */
  async function refresh(): Promise<void> {
    if (busy.value && isLoaded.value) return;
    const current = isLoaded.value && failure.value === null ? await history.poll().catch(() => null) : null;
    if (current === null || current.revision !== status.value?.revision) return reload();
    if (JSON.stringify(current) !== JSON.stringify(status.value)) status.value = current;
  }

  getBackend().on('history.operation', (operation) => {
    changed?.push(operation);
    setInMapRef(byId, operation.operationId, operation);
  });
  getBackend().on('history.forgotten', ({ operationIds }) => {
    // A deletion shifts the pages of a running load, so that load must restart.
    if (operationIds === null || changed !== null) return void reload();
    const forgotten = new Set(operationIds);
    byId.value = new Map([...byId.value].filter(([operationId]) => !forgotten.has(operationId)));
  });
  onHostReconnect(() => void reload());
  void reload();

  return { byId, status, isLoaded, failure, reload, refresh };
}

export const useActivityListStore = defineStore('activityList', () => {
  const jobs = useJobsStore();
  const history = useHistoryStore();
  const { byId: operations, status, isLoaded, failure, reload, refresh } = createOperationMirror();
  const newestFirst = computed(() => [...operations.value.values()].reverse());
  const entries = computed(() => buildActivityEntries(jobs.list, newestFirst.value, new Set(status.value?.running)));
  /** Why the entries of commands are missing. */
  const problem = computed(() => status.value?.problem ?? null);
  /** The time of the latest undo of each operation. */
  const undoTimes = computed(
    () => new Map([...operations.value.values()].flatMap(({ undoes, atMs }) => (undoes ? [[undoes, atMs]] : []))),
  );

  /**
   * Permanently deletes entries and their undo data. Jobs that are running or interrupted remain.
   *
   * @throws ApiError if a call fails.
   */
  async function clear(selected: readonly ActivityEntry[]): Promise<void> {
    const ended = selected.filter(isEntryClearable);
    await history.forget(ended.flatMap((entry) => entry.operations.map(({ operationId }) => operationId)));
    for (const { job } of ended) if (job !== null) await jobs.control(job.jobId, 'forget');
    await refresh();
  }

  /** @throws ApiError if the call fails. */
  const readBytesOnDisk = async (): Promise<number> => (await history.list(null, 0, 0)).bytesOnDisk;

  /** The operations that the user has skipped with Ctrl+Z. Activity still offers to undo them. */
  const skippedIds = new Set<string>();

  return {
    skippedIds,
    operations,
    entries,
    undoTimes,
    isLoaded,
    failure,
    problem,
    reload,
    refresh,
    clear,
    readBytesOnDisk,
  };
});
