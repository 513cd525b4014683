/**
 * The store of open connections and files, in the order in which they were opened. It keeps a copy of the backend's
 * state.
 */

import { defineStore } from 'pinia';
import { computed, markRaw, shallowReactive, shallowRef, toRaw, watch, type Ref, nextTick } from 'vue';
import { chooseTypedName, type JobEffects } from '#core/model/typed-name.ts';
import {
  type ConnectionState,
  type SessionCloseImpact,
  TEMPORARY_WRITE_ACCESS_MINUTES,
} from '../../contract/connections.ts';
import { LIVE_ENSEMBLE_CAPABILITIES, type ZnodeSourceCapabilities } from '#app/sources/contract/sources.ts';
import { withTranslatedLocalName } from '#app/shared/view/i18n/default-local-names.ts';
import { activeLanguage } from '#app/shared/view/i18n/i18n.ts';
import { getBackend, onHostReconnect } from '#app/shared/view/stores/backend.ts';
import type { NameToConfirm } from '#app/shared/view/components/base/use-typed-confirmation.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { ClosedConnections } from './closed-connections.ts';
import { deleteFromMapRef, setInMapRef } from '#app/shared/view/stores/map-ref.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { WriteUnlock } from '#app/shared/view/components/base/write-unlock.ts';

export { TEMPORARY_WRITE_ACCESS_MINUTES } from '../../contract/connections.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';

/**
 * A simplified connection state for the UI. `waiting` means that there has been no session yet, and `lost` means that
 * an existing session is reconnecting.
 */
export type ConnectionHealth = 'fine' | 'waiting' | 'lost' | 'ended';

export function getConnectionHealth({ state, sessionId }: ConnectionState): ConnectionHealth {
  if (state === 'connected' || state === 'connectedReadOnly') return 'fine';
  if (state === 'connecting') return sessionId === 0n ? 'waiting' : 'lost';
  return 'ended';
}

const VIEWER_CAPABILITIES = { ...LIVE_ENSEMBLE_CAPABILITIES, write: false };

/**
 * Returns the operations other than reading that an open ensemble or file supports. If `state` describes no file
 * source, all operations are assumed to be supported, as on a live ensemble.
 */
export const getSourceCapabilities = (state: ConnectionState | undefined): ZnodeSourceCapabilities =>
  state?.source?.can ?? (isViewer() ? VIEWER_CAPABILITIES : LIVE_ENSEMBLE_CAPABILITIES);

/**
 * Maps connection IDs to session IDs, for all connections that are currently connected. If no session has changed, the
 * previous map object is returned.
 *
 * Connection states are published again every few requests. If each update created a new map, a Vue watcher that reads
 * znodes would trigger itself in a loop.
 */
function collectLiveSessions(
  states: readonly ConnectionState[],
  before: ReadonlyMap<string, bigint> | undefined,
): ReadonlyMap<string, bigint> {
  const now = new Map(
    states
      .filter((state) => getConnectionHealth(state) === 'fine')
      .map(({ connectionId, sessionId }) => [connectionId, sessionId]),
  );
  const isSame = before?.size === now.size && [...now].every(([id, session]) => before.get(id) === session);
  return isSame ? before : now;
}

/**
 * Tracks the connections that have been connected at least once since the page loaded. While such a connection is down,
 * the UI can still show the data that was read earlier.
 */
function useEverConnected(
  liveSessions: Readonly<Ref<ReadonlyMap<string, bigint>>>,
): Readonly<Ref<ReadonlySet<string>>> {
  const everConnected = shallowRef<ReadonlySet<string>>(new Set());
  watch(
    liveSessions,
    (now) => {
      if ([...now.keys()].some((id) => !everConnected.value.has(id)))
        everConnected.value = new Set([...everConnected.value, ...now.keys()]);
    },
    { immediate: true, flush: 'sync' },
  );
  return everConnected;
}

/**
 * Opens an export file.
 *
 * @param onNodes Receives the number of znodes read so far.
 * @throws ApiError if the file cannot be opened.
 */
async function readFile(
  file: string,
  edited: boolean,
  onNodes: (nodes: number) => void,
  signal: AbortSignal,
): Promise<ConnectionState> {
  const stop = getBackend().on('connections.openingFile', (progress) => {
    if (progress.file === file) onNodes(progress.nodes);
  });
  try {
    return await getBackend().call('connections.openFile', { file, edited }, { signal });
  } finally {
    stop();
  }
}

/**
 * Returns what would be lost if the session were closed, such as its ephemeral znodes.
 *
 * @throws ApiError if the call fails.
 */
const getCloseImpact = async (connectionId: string): Promise<SessionCloseImpact> =>
  isViewer()
    ? { ephemerals: { count: 0, first: [] }, outdated: false, isShownElsewhere: true }
    : getBackend().call('connections.closeImpact', { connectionId });

const toComparableText = (value: unknown): string =>
  JSON.stringify(value, (_key, each: unknown) => (typeof each === 'bigint' ? `${each}n` : each));

/**
 * Copies the counters of `next` into `shown` and returns true, unless another field differs too. The counters change
 * with every request. Replacing the whole state that often would render the entire workbench again.
 */
function tryUpdateCounters(shown: ConnectionState, next: ConnectionState): boolean {
  const { lastZxid, load, totals, traffic } = next;
  if (toComparableText({ ...toRaw(shown), lastZxid, load, totals, traffic }) !== toComparableText(next)) return false;
  Object.assign(shown, { lastZxid, load, totals, traffic });
  return true;
}

/** Creates a reactive copy of the backend's list of open connections, and keeps the copy up to date. */
function createConnectionRegistry() {
  const byId = shallowRef<ReadonlyMap<string, ConnectionState>>(new Map());
  const closedListeners = new Set<(connectionId: string) => void>();
  const closed = new ClosedConnections();

  function upsert(state: ConnectionState): ConnectionState {
    if (closed.ids.has(state.connectionId)) return state;
    const next = withTranslatedLocalName(state);
    const previous = byId.value.get(state.connectionId);
    if (previous !== undefined && tryUpdateCounters(previous, next)) return previous;
    const shown = shallowReactive({ ...next });
    setInMapRef(byId, state.connectionId, shown);
    return shown;
  }

  watch(activeLanguage, () => [...byId.value.values()].forEach(upsert));

  function drop(connectionId: string): void {
    const state = byId.value.get(connectionId);
    if (state === undefined) return;
    closed.onEnding(state);
    deleteFromMapRef(byId, connectionId);
    // A dialog's preview was made for one target, so it must not outlive its connection.
    useDialogsStore().closeFor(connectionId);
    for (const listener of closedListeners) listener(connectionId);
  }

  /**
   * Loads the open connections and keeps them up to date. They are loaded again whenever the UI reconnects to the
   * backend.
   *
   * @throws ApiError if the first load fails.
   */
  async function start(): Promise<void> {
    const api = getBackend();
    api.on('connections.changed', upsert);
    api.on('connections.closed', ({ connectionId }) => drop(connectionId));
    onHostReconnect(() => void reload().catch(() => undefined));
    await reload();
  }

  async function reload(): Promise<void> {
    const open = await getBackend().call('connections.list', {});
    const ids = new Set(open.map(({ connectionId }) => connectionId));
    for (const id of byId.value.keys()) if (!ids.has(id)) drop(id);
    for (const state of open) upsert(state);
    closed.update((id) => ids.has(id));
  }

  /** Calls `listener` with the ID of each connection that closes. Returns a function that removes the listener. */
  function onClosed(listener: (connectionId: string) => void): () => void {
    closedListeners.add(listener);
    return () => closedListeners.delete(listener);
  }

  return { byId, closed, upsert, drop, start, onClosed };
}

/** Ends the pause of large automatic reads. An event delivers the new state. */
const resumeLargeReads = (connectionId: string) => getBackend().call('connections.resumeLargeReads', { connectionId });

/** Cancels the huge child lists that have not been requested yet. An event delivers the new state. */
const declineHugeLists = (connectionId: string) => getBackend().call('connections.declineHugeLists', { connectionId });

/** Opens a new session that may use a server in read-only mode. An event delivers the new state. */
const allowReadOnlyServer = (connectionId: string) =>
  getBackend().call('connections.allowReadOnlyServer', { connectionId });

/** Closes a connection and removes it from the store. @throws ApiError if it cannot be closed. */
async function closeConnection(
  { byId, closed, drop }: ReturnType<typeof createConnectionRegistry>,
  connectionId: string,
): Promise<void> {
  await closed.runOwn(connectionId, async () => {
    await getBackend().call('connections.close', { connectionId });
    // The event of a connection that has ended precedes this reply.
    const state = byId.value.get(connectionId);
    if (state !== undefined && state.source === undefined) closed.add(state);
    drop(connectionId);
  });
}

export const useConnectionsStore = defineStore('connections', () => {
  const registry = createConnectionRegistry();
  const { byId, closed, upsert, start, onClosed } = registry;
  const list = computed(() => [...byId.value.values()]);
  const liveSessions = computed<ReadonlyMap<string, bigint>>((before) => collectLiveSessions(list.value, before));

  /** Stores a reply only if the connection is not known yet, because an event may have delivered a newer state. */
  function add(state: ConnectionState): ConnectionState {
    if (closed.ids.has(state.connectionId)) closed.update((id) => id !== state.connectionId);
    return byId.value.get(state.connectionId) ?? upsert(state);
  }
  /**
   * Opens a saved connection.
   *
   * @param isChosen Whether the user has just chosen it by name. Otherwise production opens read-only.
   * @throws ApiError if the call fails.
   */
  const open = async (profileId: string, isChosen = false): Promise<ConnectionState> =>
    add(await getBackend().call('connections.open', { profileId, ...(!isChosen && { isIndirect: true }) }));

  const openFile = async (...args: Parameters<typeof readFile>): Promise<ConnectionState> =>
    upsert(await readFile(...args));

  /**
   * Reopens a connection with a new session. The result has another ID if the connection was retargeted.
   *
   * @throws ApiError if the call fails.
   */
  const reopen = async (connectionId: string, checksTarget = false): Promise<ConnectionState> => {
    const state = await closed.runOwn(connectionId, () =>
      getBackend().call('connections.reopen', { connectionId, checksTarget }),
    );
    return state.connectionId === connectionId ? upsert(state) : add(state);
  };
  /**
   * Creates the connection's missing chroot znode, so that the connection can be used.
   *
   * @throws ApiError if the call fails.
   */
  const createChroot = async (connectionId: string): Promise<void> =>
    void upsert(await getBackend().call('connections.createChroot', { connectionId }));

  /**
   * Allows writes on a read-only connection for a few minutes, or revokes that permission.
   *
   * @throws ApiError if the call fails.
   */
  const allowWrites = async (connectionId: string, allowed: boolean): Promise<void> =>
    void upsert(await getBackend().call('connections.allowWrites', { connectionId, allowed }));

  return {
    byId,
    list,
    liveSessions,
    everConnected: useEverConnected(liveSessions),
    start,
    open,
    openFile,
    close: (connectionId: string) => closeConnection(registry, connectionId),
    reopen,
    createChroot,
    allowWrites,
    resumeLargeReads,
    declineHugeLists,
    allowReadOnlyServer,
    getCloseImpact,
    onClosed,
    closed: markRaw(closed),
  };
});

/**
 * Returns the name that the user must type before an action that always needs one, or undefined outside production.
 *
 * @param name The znode's name. By default, the user types the name of the connection.
 */
export function getProductionConfirmation(connectionId: string, name?: string): NameToConfirm | undefined {
  const state = useConnectionsStore().byId.get(connectionId);
  return state?.environment === 'production' ? { name: name ?? state.name, connectionName: state.name } : undefined;
}

/** Returns the name that the user must type before a job at `path`, or undefined if it needs none. */
export function getJobConfirmation(connectionId: string, path: string, effects: JobEffects): NameToConfirm | undefined {
  const connectionName = getProductionConfirmation(connectionId)?.connectionName;
  if (connectionName === undefined) return undefined;

  const name = chooseTypedName(effects, path, connectionName);
  return name === undefined ? undefined : { name, connectionName };
}

/** Returns undefined unless the user has to allow writes first. The button that runs it must never be the default. */
export function getWriteUnlock(connectionId: string): WriteUnlock | undefined {
  const { t } = useText();
  const connections = useConnectionsStore();
  const state = connections.byId.get(connectionId);
  if (state?.readOnly !== true || !getSourceCapabilities(state).write) return undefined;
  return {
    note: t('connection.permit.note', { minutes: TEMPORARY_WRITE_ACCESS_MINUTES }),
    extendLabel: (label) => t('connection.permit.and', { action: label.charAt(0).toLowerCase() + label.slice(1) }),
    // The write that follows may read the new state from a component's props.
    run: () => connections.allowWrites(connectionId, true).then(() => nextTick()),
  };
}

/** Returns the label of a button that writes. Its action must first run the result of `getWriteUnlock`. */
export const toWriteLabel = (connectionId: string, label: string): string =>
  getWriteUnlock(connectionId)?.extendLabel(label) ?? label;
