/** Data directories that are open: what their logs cover, the moment that each shows, and where things are put back. */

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
  /** The last answer; it stays while the next is awaited. */
  readonly value: T | null;
  readonly failure: Failure | null;
  readonly busy: boolean;
}

/** An answer that follows its question, and the files when they are read again. Null asks nothing, and cancels. Ends with its scope. */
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
  /** Of the logs that are gone through, 0 to 1. */
  part: number;
  /** Stops the move that is under way. */
  moving: AbortController | null;
  /** The saved connection that somebody chose to put things back into. */
  targetProfileId: string | null;
  /** What the view of changes is asked to show. */
  sought: ChangeQuery;
  /** Who a session was; undefined until that is known. */
  readonly session: (session: bigint) => PastSession | undefined;
}

/** Each session is asked about once, and one at a time: a table may name hundreds. */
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
    // Where it fails the id stands alone.
    if (!asked.has(session))
      turn = turn
        .then(async () => known.set(session, await backend().call('dataDir.session', { connectionId, session })))
        .catch(() => undefined);
    asked.add(session);
    return known.get(session);
  };
}

/** No view may go on showing another moment: what is cheap is read again, and what went through all nodes is dropped. */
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

/** Starts a local server on the moment that is shown, and goes there. @throws ApiError */
const startLocal = async (connectionId: string): Promise<void> =>
  useWorkbenchStore().openProfile((await backend().call('dataDir.startLocal', { connectionId })).profileId);

/** @throws ApiError */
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

  /** Takes the place of a move that is under way; says where it cannot go. */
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

  /** The one that was chosen, else the only ensemble that is open, or saved. */
  function targetProfileId(connectionId: string): string | null {
    const open = connections.list.filter(({ source }) => source === undefined).map(({ profileId }) => profileId);
    const ids = open.length > 0 ? open : useProfilesStore().profiles.map(({ id }) => id);
    return of(connectionId).targetProfileId ?? (ids.length === 1 ? (ids[0] ?? null) : null);
  }

  const target = (connectionId: string): ConnectionState | undefined =>
    connections.list.find(({ profileId }) => profileId === targetProfileId(connectionId));

  /** Opens the preview; nothing is written yet. @throws ApiError */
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
