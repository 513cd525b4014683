/** Runs the saves of all editors, by the rules in core/save-state.ts, and reports those that do not end as intended. */

import { defineStore } from 'pinia';
import { shallowReactive, watch } from 'vue';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { ApiError } from '#app/shared/view/api/api-client.ts';
import { randomId } from '#app/shared/view/base/random-id.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getBackend, toUiFailure } from '#app/shared/view/stores/backend.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { onTabClosed } from '#app/workbench/view/stores/closed-tabs.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { findCommonAncestor } from '#core/model/znode-path.ts';
import {
  getEditStatus,
  isSaveProblem,
  isWithdrawn,
  listSaves,
  NO_SAVES,
  reduceSaveState,
  toEditKey,
  toFailedResult,
  type EditRef,
  type EditStatus,
  type Save,
  type SaveEvent,
  type SaveProblem,
  type SaveResult,
  type SaveState,
} from '../../core/save-state.ts';
import { useZnodeEditRestrictions } from '../use-znode-edit-restrictions.ts';

export interface SaveContext {
  readonly saveId: string;
  readonly signal: AbortSignal;
}

export interface SaveRequest {
  readonly connectionId: string;
  readonly edits: readonly EditRef[];
  /** The draft that is saved. A request for the draft that is already being saved is ignored. */
  readonly draft?: object;
  /** Runs after the earlier saves of these edits have ended. It passes the context to its write call. */
  readonly write: (context: SaveContext) => Promise<SaveResult>;
  /** Drops the drafts that equal the server's state, which `keepsDraft` has kept during the save. */
  readonly settle: () => void;
  /** Whether the draft still exists. A problem ends with its draft. */
  readonly isEdited: (edit: EditRef) => boolean;
  /** Whether the view that shows a problem is on screen. Otherwise a notification reports it. */
  readonly isShown?: (() => boolean) | undefined;
}

interface RunningSave extends SaveRequest {
  readonly abort: AbortController;
  readonly ended: Promise<unknown>;
}

function describe(key: SaveProblem['status'] | 'withdrawn' | 'tooLate' | 'savedAnyway', edits: readonly EditRef[]) {
  const { t, count } = useText();
  const path = findCommonAncestor(edits.map((edit) => edit.path));
  const kind = edits.length > 1 ? 'values' : edits[0]?.kind === 'acl' ? 'acl' : 'data';
  return t(`edits.result.${key}`, { what: count(`edits.what.${kind}`, edits.length, { path }) });
}

export const createNotSentError = (message: string): ApiError =>
  new ApiError({ kind: 'usage', code: 'NotSent', message, layer: 'app', hint: null, path: null, retrySafe: true });

/** The client would hold a write until it reconnects, so a save without a writable connection fails at once. */
export function findRefusal(connectionId: string): ApiError | null {
  const { canWrite, connected, readOnlyReason } = useZnodeEditRestrictions(
    () => connectionId,
    () => '/',
  ).value;
  return canWrite ? null : createNotSentError(connected ? readOnlyReason : useText().t('edits.notConnected'));
}

/** The window would never show a notification that belongs to a closed connection. */
const toToastOwner = (connectionId: string): string | undefined =>
  useConnectionsStore().byId.has(connectionId) ? connectionId : undefined;

/** Returns the ID of the notification. */
function notifyOfProblem({ connectionId, edits }: SaveRequest, { status, failure }: SaveProblem): number {
  const workbench = useWorkbenchStore();
  const isVisible = (): boolean => workbench.visibleIds.includes(connectionId);
  const run = (): void => {
    if (!isVisible()) workbench.show(connectionId);
    workbench.openNode(connectionId, edits[0]?.tabPath ?? '/');
  };
  // Without a failure, the notification of a hidden connection would be hidden too.
  const owner = failure !== undefined || isVisible() ? connectionId : undefined;
  const action = toToastOwner(connectionId) === undefined ? undefined : { label: useText().t('edits.show'), run };
  return useToastsStore().showSticky(describe(status, edits), action, owner, 'error', failure);
}

class SaveRunner {
  readonly #states = shallowReactive(new Map<string, SaveState>());
  readonly #running = new Map<string, RunningSave>();
  /** The notifications that say that it is too late, by the ID of their save. */
  readonly #lateToasts = new Map<string, number>();

  constructor() {
    onTabClosed((id, path) => this.#discard(id, ({ tabPath }) => tabPath === path));
    onConnectionClosed((id) => this.#discard(id, () => true));
  }

  readonly getStatus = (edit: EditRef): EditStatus => getEditStatus(this.#of(edit.connectionId), toEditKey(edit));

  readonly isSaving = (edit: EditRef): boolean => this.#listSaves(edit).length > 0;

  /** Whether another save of this edit follows the running one. */
  readonly hasNextSave = (edit: EditRef): boolean => this.#listSaves(edit).length > 1;

  readonly getFailure = (edit: EditRef): Failure | null => this.#getProblem(edit)?.failure ?? null;

  readonly isUnknown = (edit: EditRef): boolean => this.#getProblem(edit)?.status === 'unknown';

  /** Whether a draft that equals its base is still an edit, because a save may replace that base. */
  readonly keepsDraft = (edit: EditRef): boolean => this.isSaving(edit) || this.isUnknown(edit);

  /** Whether `settle` may drop such a draft. After a conflict, it differs from what the server has. */
  readonly isSettled = (edit: EditRef): boolean => !this.keepsDraft(edit) && this.getStatus(edit) !== 'conflict';

  readonly dismiss = (edit: EditRef): void =>
    this.#dispatch(edit.connectionId, { type: 'dismissed', keys: [toEditKey(edit)] });

  /** Withdraws the saves of an edit that the user discards, or says that it is too late. */
  readonly withdraw = (edit: EditRef): void =>
    this.#discard(edit.connectionId, (each) => toEditKey(each) === toEditKey(edit));

  /** Returns whether the edits were saved, and the user still wanted that. Never rejects. */
  readonly run = (request: SaveRequest): Promise<boolean> => {
    const { connectionId, edits, draft } = request;
    const earlier = edits.flatMap((edit) => this.#listSaves(edit));
    if (draft && earlier.some(({ id, unwanted }) => !unwanted && this.#running.get(id)?.draft === draft))
      return Promise.resolve(false);
    const saveId = randomId();
    const abort = new AbortController();
    const refusal = findRefusal(connectionId);
    const write =
      refusal === null
        ? request.write
        : () => Promise.resolve<SaveResult>({ status: 'failed', failure: refusal.failure });
    const ended = Promise.all(earlier.flatMap(({ id }) => this.#running.get(id)?.ended ?? [])).then(() =>
      this.#write({ ...request, write }, { saveId, signal: abort.signal }),
    );
    this.#running.set(saveId, { ...request, abort, ended });
    this.#dispatch(connectionId, { type: 'requested', id: saveId, keys: edits.map(toEditKey) });
    return ended;
  };

  async #write(request: SaveRequest, context: SaveContext): Promise<boolean> {
    const { connectionId } = request;
    const id = context.saveId;
    const getSave = () => this.#of(connectionId).saves.find((save) => save.id === id) as Save;

    const stopListening = getBackend().on('node.saveSent', ({ saveId }) => {
      if (saveId === id) this.#dispatch(connectionId, { type: 'sent', id });
    });
    const result: SaveResult = context.signal.aborted
      ? { status: 'withdrawn' }
      : await request.write(context).catch((error: unknown) => toFailedResult(getSave(), toUiFailure(error)));
    stopListening();

    // A problem still matters if the user has cancelled the save, but kept some of its edits.
    const isDiscarded =
      getSave().unwanted === 'discarded' && !(isSaveProblem(result) && request.edits.some(request.isEdited));

    useToastsStore().dismiss(this.#lateToasts.get(id) ?? 0);
    this.#lateToasts.delete(id);
    this.#running.delete(id);
    this.#dispatch(connectionId, { type: 'ended', id, result });

    request.settle();
    if (isDiscarded) this.#reportDiscarded(request, result);
    if (isSaveProblem(result)) this.#followProblem(request, result, !isDiscarded && request.isShown?.() === false);
    return result.status === 'saved' && !isDiscarded;
  }

  #reportDiscarded(request: SaveRequest, result: SaveResult): void {
    const { edits } = request;
    const owner = toToastOwner(request.connectionId);
    const toasts = useToastsStore();
    if (result.status === 'unknown') notifyOfProblem(request, result);
    else if (result.status === 'saved' || (isSaveProblem(result) && result.isPartial))
      toasts.showSticky(describe('savedAnyway', edits), undefined, owner, 'warning');
    else toasts.show(describe('withdrawn', edits), 'info', undefined, owner);
  }

  /** Shows a problem until each of its edits is saved, discarded or dismissed. */
  #followProblem(request: SaveRequest, problem: SaveProblem, notifies: boolean): void {
    const { connectionId, edits, isEdited } = request;
    const toasts = useToastsStore();
    // An earlier "Saved" would look like the result of this save.
    for (const toast of toasts.toasts)
      if (toast.severity === 'success' && toast.connectionId === connectionId) toasts.dismiss(toast.id);
    const toastId = notifies ? notifyOfProblem(request, problem) : 0;
    const listOpen = (): EditRef[] => edits.filter((edit) => this.#getProblem(edit) !== undefined);
    const update = (): void => {
      const keys = listOpen().flatMap((edit) => (isEdited(edit) ? [] : toEditKey(edit)));
      if (keys.length > 0) this.#dispatch(connectionId, { type: 'dismissed', keys });
      if (listOpen().length > 0) return;
      toasts.dismiss(toastId);
      stop();
      request.settle();
      // Closing a connection can itself cause this result, which the user has then had no time to read.
      if (problem.status === 'unknown' && toToastOwner(connectionId) === undefined) notifyOfProblem(request, problem);
    };
    const stop = watch(() => listOpen().filter(isEdited).length, update);
    update();
  }

  #discard(connectionId: string, matches: (edit: EditRef) => boolean): void {
    const keys = [...this.#running.values()].flatMap(({ edits }) => edits.filter(matches).map(toEditKey));
    if (keys.length > 0) this.#dispatch(connectionId, { type: 'discarded', keys });
  }

  #dispatch(connectionId: string, event: SaveEvent): void {
    const state = reduceSaveState(this.#of(connectionId), event);
    if (state.saves.length + state.problems.size === 0) this.#states.delete(connectionId);
    else this.#states.set(connectionId, state);
    for (const save of state.saves) {
      const { abort, edits } = this.#running.get(save.id) as RunningSave;
      if (isWithdrawn(save)) abort.abort();
      else if (save.unwanted === 'discarded' && !this.#lateToasts.has(save.id)) {
        const toastId = useToastsStore().showSticky(describe('tooLate', edits), undefined, connectionId, 'warning');
        this.#lateToasts.set(save.id, toastId);
      }
    }
  }

  #of(connectionId: string): SaveState {
    return this.#states.get(connectionId) ?? NO_SAVES;
  }

  #listSaves(edit: EditRef): Save[] {
    return listSaves(this.#of(edit.connectionId), toEditKey(edit));
  }

  #getProblem(edit: EditRef): SaveProblem | undefined {
    return this.#of(edit.connectionId).problems.get(toEditKey(edit));
  }
}

export const useSavesStore = defineStore('saves', () => {
  const { run, withdraw, dismiss, getStatus, getFailure, isSaving, isUnknown, hasNextSave, keepsDraft, isSettled } =
    new SaveRunner();
  return { run, withdraw, dismiss, getStatus, getFailure, isSaving, isUnknown, hasNextSave, keepsDraft, isSettled };
});

/** Says that an edit was discarded, and offers to restore it, unless that would replace a newer one. */
export function offerToRestoreEdit(edit: EditRef, isEdited: () => boolean, restore: () => void): void {
  const { connectionId, tabPath, path } = edit;
  const { t } = useText();
  const toasts = useToastsStore();
  const run = (): void => {
    if (isEdited()) return toasts.show(t('edits.editedAgain', { path }), 'info', undefined, connectionId);
    useWorkbenchStore().addDirtyTab(connectionId, tabPath);
    restore();
  };
  toasts.show(t('edits.discarded', { path }), 'info', { label: t('history.undo'), run }, connectionId);
}
