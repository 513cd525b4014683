/** Open connections and files: their state as the app tells it, in the order in which they were opened. */

import { defineStore } from 'pinia';
import { computed, shallowRef, watch, type Ref } from 'vue';
import type { ConnectionState, SessionEnding } from '../../contract/connections.ts';
import { ENSEMBLE_ABILITIES, type SourceAbilities } from '../../contract/sources.ts';
import { backend, onReconnect } from './backend.ts';
import { deleteEntry, setEntry } from './map-ref.ts';

export { WRITE_PERMIT_MINUTES } from '../../contract/connections.ts';

/** What a state means for a person: `lost` is a session that was there and is being found again. */
export type Health = 'fine' | 'waiting' | 'lost' | 'ended';

export function healthOf({ state, sessionId }: ConnectionState): Health {
  if (state === 'connected' || state === 'connectedReadOnly') return 'fine';
  if (state === 'connecting') return sessionId === 0n ? 'waiting' : 'lost';
  return 'ended';
}

/** What can be done with it besides reading; all of it where nothing is known. */
export const abilitiesOf = (state: ConnectionState | undefined): SourceAbilities =>
  state?.source?.can ?? ENSEMBLE_ABILITIES;

/**
 * The sessions that stand, by connection. Another map only when one comes, goes or is another: states are told with
 * every few requests, for their counters, and whoever reads again at each of them reads without end.
 */
function standingOf(
  states: readonly ConnectionState[],
  before: ReadonlyMap<string, bigint> | undefined,
): ReadonlyMap<string, bigint> {
  const now = new Map(
    states
      .filter((state) => healthOf(state) === 'fine')
      .map(({ connectionId, sessionId }) => [connectionId, sessionId]),
  );
  const isSame = before?.size === now.size && [...now].every(([id, session]) => before.get(id) === session);
  return isSame ? before : now;
}

/** Those that stood once since this page knows them: what was read of them is still there to be looked at. */
function seenOnce(standing: Readonly<Ref<ReadonlyMap<string, bigint>>>): Readonly<Ref<ReadonlySet<string>>> {
  const seen = shallowRef<ReadonlySet<string>>(new Set());
  watch(
    standing,
    (now) => {
      if ([...now.keys()].some((id) => !seen.value.has(id))) seen.value = new Set([...seen.value, ...now.keys()]);
    },
    { immediate: true, flush: 'sync' },
  );
  return seen;
}

/** Opens an export; `onNodes` hears how many nodes were gone through. @throws ApiError */
async function readFile(
  file: string,
  edited: boolean,
  onNodes: (nodes: number) => void,
  signal: AbortSignal,
): Promise<ConnectionState> {
  const stop = backend().on('connections.openingFile', (told) => {
    if (told.file === file) onNodes(told.nodes);
  });
  try {
    return await backend().call('connections.openFile', { file, edited }, { signal });
  } finally {
    stop();
  }
}

/** What would end with the session. @throws ApiError */
const ending = (connectionId: string): Promise<SessionEnding> => backend().call('connections.ending', { connectionId });

/** Mirrors the backend's list of open connections. */
function createConnectionRegistry() {
  const byId = shallowRef<ReadonlyMap<string, ConnectionState>>(new Map());
  const closedListeners = new Set<(connectionId: string) => void>();

  function take(state: ConnectionState): ConnectionState {
    setEntry(byId, state.connectionId, state);
    return state;
  }

  function drop(connectionId: string): void {
    if (!byId.value.has(connectionId)) return;
    deleteEntry(byId, connectionId);
    for (const listener of closedListeners) listener(connectionId);
  }

  /** Reads what is open and keeps it current, also after the view lost its host for a while. @throws ApiError */
  async function start(): Promise<void> {
    const api = backend();
    api.on('connections.changed', take);
    api.on('connections.closed', ({ connectionId }) => drop(connectionId));
    onReconnect(() => void reload().catch(() => undefined));
    await reload();
  }

  async function reload(): Promise<void> {
    const open = await backend().call('connections.list', {});
    const ids = new Set(open.map(({ connectionId }) => connectionId));
    for (const id of byId.value.keys()) if (!ids.has(id)) drop(id);
    for (const state of open) take(state);
  }

  /** Calls `listener` with the id of each connection that is gone; @returns stops */
  function onClosed(listener: (connectionId: string) => void): () => void {
    closedListeners.add(listener);
    return () => closedListeners.delete(listener);
  }

  return { byId, take, drop, start, onClosed };
}

export const useConnectionsStore = defineStore('connections', () => {
  const { byId, take, drop, start, onClosed } = createConnectionRegistry();
  const list = computed(() => [...byId.value.values()]);
  const standing = computed<ReadonlyMap<string, bigint>>((before) => standingOf(list.value, before));

  /** @throws ApiError */
  async function open(profileId: string): Promise<ConnectionState> {
    const state = await backend().call('connections.open', { profileId });
    // An event may have told a newer state meanwhile.
    if (!byId.value.has(state.connectionId)) take(state);
    return byId.value.get(state.connectionId) ?? state;
  }

  const openFile = async (...asked: Parameters<typeof readFile>): Promise<ConnectionState> =>
    take(await readFile(...asked));
  /** @throws ApiError */
  async function close(connectionId: string): Promise<void> {
    await backend().call('connections.close', { connectionId });
    drop(connectionId);
  }

  /** @throws ApiError */
  const reopen = async (connectionId: string): Promise<void> =>
    void take(await backend().call('connections.reopen', { connectionId }));
  /** Makes the chroot that is missing, and goes on there. @throws ApiError */
  const makeChroot = async (connectionId: string): Promise<void> =>
    void take(await backend().call('connections.makeChroot', { connectionId }));

  /** For some minutes, on a read-only connection. @throws ApiError */
  const allowWrites = async (connectionId: string, allowed: boolean): Promise<void> =>
    void take(await backend().call('connections.allowWrites', { connectionId, allowed }));

  return {
    byId,
    list,
    standing,
    seen: seenOnce(standing),
    start,
    open,
    openFile,
    close,
    reopen,
    makeChroot,
    allowWrites,
    ending,
    onClosed,
  };
});
