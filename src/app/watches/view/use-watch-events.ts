/** Provides the rows and the actions of a connection's Watch events list. */

import { computed, type ComputedRef, watchEffect } from 'vue';
import { isFromSelectedSource } from './event-filter.ts';
import { containsText } from './event-search.ts';
import { formatWatchEventsAsCsv } from './export-events.ts';
import type { MaskingMode } from './value-text.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { isSequencedLogGap, useEventFeedStore, type EventFeedEntry, type EventFeedRow } from './stores/feed.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useWatchEventsStore, type WatchEventListState } from './stores/watch-events.ts';
import { isSecretZnode } from '#app/values/view/hidden-secrets.ts';
import { saveLocalFileOrShowError } from '../../shared/view/base/local-files.ts';
import { usePacedValue } from '../../shared/view/base/update-pacer.ts';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { useUnseenEventsStore } from './stores/unseen-events.ts';

export function getMaskingMode(connectionId: string, path: string): MaskingMode {
  if (!useAppStore().settings.hideSecrets) return 'none';
  if (isSecretZnode(connectionId, path)) return 'all';
  return `detected:${path}`;
}

export const getRowSeq = (row: EventFeedRow): number => (isSequencedLogGap(row) ? row.toSeq : row.seq);

/** A row that marks missed or dropped events passes every filter, because those events might have matched. */
export const isGapRow = (row: EventFeedRow): boolean => isSequencedLogGap(row) || row.kind === 'gap';

export interface WatchEventCounts {
  /** The number of entries that match the text filter, by event type. */
  readonly byType: Readonly<Record<string, number>>;
  /** The number of entries that were dropped since the list was last cleared. */
  readonly dropped: number;
  /** The number of events whose value was not read, to limit the load. */
  readonly skippedValues: number;
}

function countEntries(rows: readonly EventFeedRow[]): WatchEventCounts {
  const counts = { byType: {} as Record<string, number>, dropped: 0, skippedValues: 0 };
  for (const row of rows) {
    if (isSequencedLogGap(row)) counts.dropped += row.toSeq - row.fromSeq + 1;
    else {
      counts.byType[row.type] = (counts.byType[row.type] ?? 0) + 1;
      if (row.afterMissing === 'skipped') counts.skippedValues++;
    }
  }
  return counts;
}

/** Returns the rows after `clearedSeq`. If the oldest of them are no longer retained, a gap row takes their place. */
function listRowsSince(rows: readonly EventFeedRow[], clearedSeq: number): EventFeedRow[] {
  const recent = rows.filter((row) => getRowSeq(row) > clearedSeq);
  const [first] = recent;
  if (first === undefined) return recent;
  const fromSeq = clearedSeq + 1;
  if (isSequencedLogGap(first)) return [{ ...first, fromSeq }, ...recent.slice(1)];
  return first.seq > fromSeq ? [{ missing: true, fromSeq, toSeq: first.seq - 1 }, ...recent] : recent;
}

export interface WatchEventList {
  readonly state: ComputedRef<WatchEventListState>;
  /** The rows that pass the filters, newest first. */
  readonly rows: ComputedRef<readonly EventFeedRow[]>;
  readonly counts: ComputedRef<WatchEventCounts>;
  /** The number of entries that arrived since the list was paused. */
  readonly unseenCount: ComputedRef<number>;
  readonly update: (fields: Partial<WatchEventListState>) => void;
  readonly togglePause: () => void;
  readonly clear: () => void;
  readonly exportCsv: () => void;
}

/** Whether the bottom panel shows the connection's events. No other list does so at the same time. */
export function isFeedDocked(connectionId: string): boolean {
  const workbench = useWorkbenchStore();
  const workspace = workbench.getWorkspace(connectionId);
  return workbench.shownId === connectionId && workspace?.panelOpen === true && workspace.panel === 'feed';
}

export function useWatchEvents(connectionId: string): WatchEventList {
  const feed = useEventFeedStore();
  const store = useWatchEventsStore();
  const state = computed(() => store.of(connectionId));
  const isOnScreen = useIsOnScreen();
  const liveLog = usePacedValue(() => feed.log(connectionId), { isShown: () => isOnScreen.value });
  const shownLog = computed(() => state.value.pausedLog ?? liveLog.value);
  const update = (fields: Partial<WatchEventListState>): void => store.update(connectionId, fields);
  const matching = computed(() => {
    const { sources } = state.value;
    const text = state.value.text.trim().toLowerCase();
    const matches = (entry: EventFeedEntry): boolean =>
      isFromSelectedSource(entry, sources) && containsText(entry, text, (path) => getMaskingMode(connectionId, path));
    return listRowsSince(shownLog.value.rows, feed.clearedSeq(connectionId)).filter(
      (row) => isGapRow(row) || matches(row as EventFeedEntry),
    );
  });
  const rows = computed(() => {
    const { type } = state.value;
    return matching.value
      .filter((row) => type === 'all' || isGapRow(row) || (row as EventFeedEntry).type === type)
      .reverse();
  });
  const unseenCount = computed(() => {
    const { pausedLog, sources } = state.value;
    if (pausedLog === null) return 0;
    const unseen = listRowsSince(liveLog.value.rows, pausedLog.lastSeq);
    const listed = unseen.filter((row) => !isSequencedLogGap(row) && isFromSelectedSource(row, sources));
    return listed.length + countEntries(unseen).dropped;
  });

  const unseenEvents = useUnseenEventsStore();
  watchEffect(
    () => {
      if (isOnScreen.value && state.value.pausedLog === null && unseenEvents.of(connectionId) > 0)
        unseenEvents.markSeen(connectionId);
    },
    { flush: 'sync' },
  );

  function exportCsv(): void {
    const name = useConnectionsStore().byId.get(connectionId)?.name ?? '';
    const csv = formatWatchEventsAsCsv(rows.value.toReversed(), (path) => isSecretZnode(connectionId, path));
    saveLocalFileOrShowError(`${name}-watch-events.csv`, new TextEncoder().encode(csv));
  }

  feed
    .track(connectionId)
    .catch((thrown: unknown) =>
      useToastsStore().showError(useText().t('watches.events.loadFailed'), thrown, connectionId),
    );

  return {
    state,
    rows,
    counts: computed(() => countEntries(matching.value)),
    unseenCount,
    update,
    togglePause: () => update({ pausedLog: state.value.pausedLog === null ? liveLog.value : null }),
    // Unless the list is paused, this includes the events that wait for the next update.
    clear: () => feed.clear(connectionId, state.value.pausedLog?.lastSeq),
    exportCsv,
  };
}
