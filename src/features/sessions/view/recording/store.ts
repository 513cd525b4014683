/** Reads the recording of a local ensemble for the components that show it. Nothing is read while they are hidden. */

import { computed, shallowRef, watch } from 'vue';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import type { SessionRecording } from '../../contract/recording.ts';
import { useSessionsStore } from '../store.ts';
import { appendEvents, EMPTY_TIMELINE, type Timeline } from './timeline-rows.ts';
import { usePolling } from './use-polling.ts';

const LIST_INTERVAL_MS = 1_000;
const SEARCH_INTERVAL_MS = 3_000;
const TIMELINE_INTERVAL_MS = 250;
/** A connection that has no recording may get one, when it has connected or its ensemble has been replaced. */
const UNRECORDED_INTERVAL_MS = 5_000;

/** The result is undefined until the first reply. */
function usePolledList<Result>(read: (signal: AbortSignal) => Promise<Result>) {
  const result = shallowRef<Result | undefined>();
  const failure = usePolling(async (signal) => {
    const reply = await read(signal);
    if (!signal.aborted) result.value = reply;
    return reply === null ? UNRECORDED_INTERVAL_MS : LIST_INTERVAL_MS;
  });
  return { result, failure };
}

const describeLiveSessions = (recording: SessionRecording | null | undefined): string | undefined =>
  recording?.sessions
    .flatMap(({ session, connection, end }) => (end ? [] : [session, connection?.address, connection?.isOpen]))
    .join();

export function useRecording(connectionId: string) {
  const sessions = useSessionsStore();
  const { result, failure } = usePolledList((signal) =>
    getBackend().call('sessions.recording', { connectionId }, { signal }),
  );
  // The table of connected clients need not wait for its own poll to show a new or disconnected one.
  watch(
    () => describeLiveSessions(result.value),
    (now, before) => {
      if (now !== undefined && before !== undefined) void sessions.refresh(connectionId);
    },
  );
  return { recording: result, failure };
}

export const useFailovers = (connectionId: string) =>
  usePolledList(async (signal) =>
    isViewer() ? null : getBackend().call('sessions.failovers', { connectionId }, { signal }),
  );

/** Returns the ended sessions that have used a path that contains the text. An empty text reads nothing. */
export function useEndedSessionsByPath(connectionId: string, getText: () => string) {
  const found = shallowRef<{ readonly text: string; readonly sessions: readonly bigint[] }>({ text: '', sessions: [] });
  const failure = usePolling(
    async (signal) => {
      const text = getText();
      const sessions = await getBackend().call('sessions.findEnded', { connectionId, text }, { signal });
      if (!signal.aborted) found.value = { text, sessions };
      return SEARCH_INTERVAL_MS;
    },
    () => getText() !== '' && getText(),
  );
  return { sessions: computed(() => new Set(found.value.text === getText() ? found.value.sessions : [])), failure };
}

export const useSessionWatches = (connectionId: string, session: bigint) =>
  usePolledList((signal) => getBackend().call('sessions.currentWatches', { connectionId, session }, { signal }));

export const useZnodeWatches = (connectionId: string, path: string) =>
  usePolledList((signal) => getBackend().call('sessions.znodeWatches', { connectionId, path }, { signal }));

/** While the timeline is paused, the servers keep recording, and it continues where it stopped. */
export function useSessionTimeline(connectionId: string, session: bigint) {
  const timeline = shallowRef<Timeline>(EMPTY_TIMELINE);
  const cursor = shallowRef<string | null>(null);
  const isPaused = shallowRef<boolean>(false);
  const failure = usePolling(
    async (signal) => {
      const page = await getBackend().call(
        'sessions.timeline',
        { connectionId, session, cursor: cursor.value },
        { signal },
      );
      if (signal.aborted) return 0;
      cursor.value = page.cursor;
      timeline.value = appendEvents(timeline.value, page.events);
      return page.hasMore ? 0 : TIMELINE_INTERVAL_MS;
    },
    () => !isPaused.value,
  );
  return {
    entries: computed(() => timeline.value.entries),
    isLoaded: computed(() => cursor.value !== null),
    isPaused,
    failure,
    clear: (): void => void (timeline.value = { ...EMPTY_TIMELINE, server: timeline.value.server }),
  };
}

export type SessionAction = 'expire' | 'disconnect';

/** @throws ApiError */
export async function disturbSession(connectionId: string, session: bigint, action: SessionAction): Promise<void> {
  await getBackend().call(`sessions.${action}`, { connectionId, session });
  void useSessionsStore().refresh(connectionId);
}
