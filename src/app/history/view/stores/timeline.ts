/** Reads the sources of a znode's timeline. Each is shown as soon as it has replied. */

import { tryOnScopeDispose } from '@vueuse/core';
import { computed, shallowRef } from 'vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import {
  HISTORY_SOURCES,
  type TimelineNote,
  type TimelinePage,
  type HistorySourceName,
} from '../../contract/timeline.ts';
import { mergeTimeline } from '../../core/merge-timeline.ts';

const createSource = () => useRequest<readonly TimelinePage[]>({ keepsResult: true });

type PageReader = (before?: bigint) => Promise<TimelinePage>;

/** Reads up to `count` pages, the newest first. */
async function readPages(readPage: PageReader, count: number): Promise<TimelinePage[]> {
  const pages = [await readPage()];
  for (let next = pages[0]?.continuesBefore; next !== undefined && pages.length < count;) {
    pages.push(await readPage(next));
    next = pages.at(-1)?.continuesBefore;
  }
  return pages;
}

/** Each file of an encrypted archive has the same problem. */
const dropRepeatedNotes = (notes: readonly TimelineNote[]): TimelineNote[] => [
  ...new Map(notes.map((note) => [`${note.kind} ${note.origin.kind} ${note.origin.name}`, note])).values(),
];

export function useTimelineSources(connectionId: string, path: string) {
  const logs = createSource();
  const stored = { snapshots: createSource(), exports: createSource(), backups: createSource() };
  const sources = { observed: createSource(), journal: createSource(), ...stored, logs };
  const all = Object.values(sources);
  const pages = computed(() => all.flatMap(({ result }) => result.value ?? []));
  const continuesBefore = computed(() => logs.result.value?.at(-1)?.continuesBefore);
  const progress = shallowRef<number | null>(null);
  const isLoadingOlder = shallowRef<boolean>(false);
  const isSearchCancelled = shallowRef<boolean>(false);
  tryOnScopeDispose(
    getBackend().on('history.searchProgress', (event) => {
      if (event.connectionId === connectionId && event.path === path) progress.value = event.fraction;
    }),
  );

  const read = (source: HistorySourceName, signal: AbortSignal, before?: bigint): Promise<TimelinePage> => {
    const page = before === undefined ? {} : { before };
    return getBackend().call('history.readZnodeRecords', { connectionId, path, source, ...page }, { signal });
  };

  /** Reads sources again, the logs as far back as they were loaded. Their old records stay until the reply. */
  async function reload(names: readonly HistorySourceName[] = HISTORY_SOURCES): Promise<void> {
    if (names.includes('logs')) {
      progress.value = null;
      isSearchCancelled.value = false;
    }
    const reloadOne = (name: HistorySourceName): Promise<boolean> =>
      sources[name].load((signal) =>
        readPages((before) => read(name, signal, before), sources[name].result.value?.length ?? 1),
      );
    await Promise.all(names.map(reloadOne));
  }

  async function loadOlder(): Promise<void> {
    if (isLoadingOlder.value) return;
    isLoadingOlder.value = true;
    await logs.load(async (signal) => [
      ...(logs.result.value ?? []),
      await read('logs', signal, continuesBefore.value),
    ]);
    isLoadingOlder.value = false;
  }

  function cancelSearch(): void {
    logs.cancel();
    isSearchCancelled.value = true;
  }

  tryOnScopeDispose(
    getBackend().on('history.sourcesChanged', () => {
      if (logs.result.value !== null) void reload(['exports', 'backups', 'logs']);
    }),
  );

  const records = computed(() => pages.value.flatMap((page) => page.records));
  return {
    rows: computed(() => mergeTimeline(records.value, continuesBefore.value)),
    notes: computed(() => dropRepeatedNotes(all.flatMap(({ result }) => result.value?.at(-1)?.notes ?? []))),
    failure: computed(() => all.find(({ failure }) => failure.value !== null)?.failure.value ?? null),
    isLoaded: computed(() => all.every(({ result, failure }) => (result.value ?? failure.value) !== null)),
    isLoadingOlder,
    isSearchCancelled,
    isSearching: logs.busy,
    hasBackup: computed(() => pages.value.some(({ hasBackup }) => hasBackup)),
    hasOlder: computed(() => continuesBefore.value !== undefined),
    progress,
    reload,
    loadOlder,
    cancelSearch,
    cancel: (): void => all.forEach(({ cancel }) => cancel()),
    clear: (): void => all.forEach(({ clear }) => clear()),
  };
}
