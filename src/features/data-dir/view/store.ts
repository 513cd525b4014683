/**
 * Holds the state of each open data directory: the range of its logs, the current point in time, and the restore
 * target.
 */

import { defineStore } from 'pinia';
import { computed, effectScope, onScopeDispose, shallowReactive, watch, type EffectScope } from 'vue';
import type { ConnectionState } from '../../../app/contract/connections.ts';
import type { CommandName, Params, Result } from '../../../app/contract/contract.ts';
import type { ChangeQuery, LogSummary, MomentWish, PastSession, PutBackWish } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { backend, failureOf, isCancelled } from '../../../app/view/stores/backend.ts';
import { onConnectionClosed } from '../../../app/view/stores/connection-state.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { useDialogsStore } from '../../../app/view/stores/dialogs.ts';
import { useProfilesStore } from '../../../app/view/stores/profiles.ts';
import { sourceMovedListeners } from '../../../app/view/stores/source-events.ts';
import { useToastsStore } from '../../../app/view/stores/toasts.ts';
import { useTreeStore } from '../../../app/view/stores/tree.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';

export { CHANGE_KINDS } from '../contract.ts';

type Question = Extract<CommandName, `dataDir.${string}`>;

export interface Asked<T> {
  /** The latest result. It is retained while the next request is in flight. */
  readonly value: T | null;
  readonly failure: Failure | null;
  readonly busy: boolean;
}

/**
 * Runs a query, and runs it again whenever its parameters change or the directory is reopened. If the parameters are
 * null, the query is cancelled. It stops when the current effect scope ends.
 */
export function useAsked<N extends Question>(name: N, paramsOf: () => Params<N> | null): Asked<Result<N>> {
  const connections = useConnectionsStore();
  const asked = shallowReactive({ value: null as Result<N> | null, failure: null as Failure | null, busy: false });
  const question = computed(paramsOf);
  const openedMs = computed(() => connections.byId.get(question.value?.connectionId ?? '')?.source?.dataDir?.openedMs);
  watch(
    [question, openedMs],
    async (_now, _before, onCleanup) => {
      const params = openedMs.value === undefined ? null : question.value;
      Object.assign(asked, { failure: null, busy: params !== null, ...(params === null && { value: null }) });
      if (params === null) return;
      const abort = new AbortController();
      onCleanup(() => abort.abort());
      const end = await backend()
        .call(name, params, { signal: abort.signal })
        .then(
          (value) => ({ value }),
          (thrown: unknown) => ({ value: null, failure: failureOf(thrown) }),
        );
      if (!abort.signal.aborted) Object.assign(asked, end, { busy: false });
    },
    { immediate: true },
  );
  return asked;
}

export interface DataDirDesk {
  readonly summary: Asked<LogSummary>;
  /** The fraction of the logs that has been scanned, from 0 to 1. */
  part: number;
  /** Aborts the running seek to another point in time. It is null if no seek is running. */
  moving: AbortController | null;
  /** The saved connection that the user selected as the restore target. */
  targetProfileId: string | null;
  /** The query that the Changes view should run. */
  sought: ChangeQuery;
  /** Returns the details of a session, or undefined until they are loaded. */
  readonly session: (session: bigint) => PastSession | undefined;
}

/**
 * Caches session details. Each session is queried once, and the queries run one at a time because a table can list
 * hundreds of sessions.
 */
function sessionBook(connectionId: string): DataDirDesk['session'] {
  const known = shallowReactive(new Map<bigint, PastSession>());
  const asked = new Set<bigint>();
  let turn: Promise<unknown> = Promise.resolve();
  watch(
    () => useConnectionsStore().byId.get(connectionId)?.sinceMs,
    () => {
      asked.clear();
      known.clear();
    },
  );
  return (session) => {
    // If the query fails, the UI shows only the session ID.
    if (!asked.has(session))
      turn = turn
        .then(async () => known.set(session, await backend().call('dataDir.session', { connectionId, session })))
        .catch(() => undefined);
    asked.add(session);
    return known.get(session);
  };
}

/**
 * Updates all views after a seek, so that none shows another point in time. Cheap data is reloaded, and the results of
 * full-tree scans are discarded.
 */
function followMoment(connectionId: string): void {
  void useTreeStore().of(connectionId).refreshAll();
  for (const listener of sourceMovedListeners.items) listener(connectionId);
}

function createDesk(connectionId: string): DataDirDesk {
  const connections = useConnectionsStore();
  const desk = shallowReactive<DataDirDesk>({
    summary: useAsked('dataDir.summary', () => ({ connectionId })),
    session: sessionBook(connectionId),
    part: 0,
    moving: null,
    targetProfileId: null,
    sought: {},
  });
  onScopeDispose(
    backend().on('dataDir.progress', (told) => {
      if (told.connectionId === connectionId) desk.part = told.part;
    }),
  );
  watch(
    () => connections.byId.get(connectionId)?.lastZxid,
    (zxid) => {
      if (zxid !== undefined) followMoment(connectionId);
    },
  );
  return desk;
}

/**
 * Starts a local server with the tree at the current point in time, and opens a connection to it.
 *
 * @throws ApiError
 */
const startLocal = async (connectionId: string): Promise<void> =>
  useWorkbenchStore().openProfile((await backend().call('dataDir.startLocal', { connectionId })).profileId);

/**
 * Writes a repaired copy of the data directory to `folder`.
 *
 * @throws ApiError
 */
const repair = (connectionId: string, folder: string): Promise<null> =>
  backend().call('dataDir.repair', { connectionId, folder });

export const useDataDirStore = defineStore('dataDir', () => {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const desks = new Map<string, { readonly desk: DataDirDesk; readonly scope: EffectScope }>();
  onConnectionClosed((connectionId) => {
    desks.get(connectionId)?.desk.moving?.abort();
    desks.get(connectionId)?.scope.stop();
    desks.delete(connectionId);
  });

  function of(connectionId: string): DataDirDesk {
    const known = desks.get(connectionId);
    if (known !== undefined) return known.desk;
    const scope = effectScope(true);
    const desk = scope.run(() => createDesk(connectionId)) as DataDirDesk;
    desks.set(connectionId, { desk, scope });
    return desk;
  }

  /** Moves to another point in time, and cancels any seek that is still running. A failure is shown as a toast. */
  async function move(connectionId: string, wish: MomentWish): Promise<void> {
    const desk = of(connectionId);
    const abort = new AbortController();
    const toasts = useToastsStore();
    const { t } = useText();
    desk.moving?.abort();
    desk.moving = abort;
    try {
      if (!(await backend().call('dataDir.move', { connectionId, wish }, { signal: abort.signal })))
        toasts.say(t('dataDir.time.noStep'), 'info', undefined, connectionId);
    } catch (thrown) {
      if (!isCancelled(thrown)) toasts.fail(t('dataDir.time.failed'), thrown, connectionId);
    }
    if (desk.moving === abort) desk.moving = null;
  }

  /**
   * Returns the restore target that the user selected. The default is the only open ensemble, or the only saved
   * connection if none is open.
   */
  function targetProfileId(connectionId: string): string | null {
    const open = connections.list.filter(({ source }) => source === undefined).map(({ profileId }) => profileId);
    const ids = open.length > 0 ? open : useProfilesStore().profiles.map(({ id }) => id);
    return of(connectionId).targetProfileId ?? (ids.length === 1 ? (ids[0] ?? null) : null);
  }

  const target = (connectionId: string): ConnectionState | undefined =>
    connections.list.find(({ profileId }) => profileId === targetProfileId(connectionId));

  /**
   * Opens the preview of a restore job. Nothing is written yet.
   *
   * @throws ApiError
   */
  async function putBack(connectionId: string, wish: PutBackWish, signal: AbortSignal): Promise<void> {
    const targetId =
      target(connectionId)?.connectionId ?? (await connections.open(targetProfileId(connectionId) ?? '')).connectionId;
    const ready = await backend().call('dataDir.planPutBack', { connectionId, targetId, wish }, { signal });
    useDialogsStore().open({ kind: 'transfer', what: 'copy', connectionId: targetId, path: ready.path, ready });
  }

  function showChanges(connectionId: string, query: ChangeQuery): void {
    of(connectionId).sought = query;
    workbench.openView(connectionId, 'changes');
  }

  return { of, move, targetProfileId, target, putBack, showChanges, startLocal, repair };
});
