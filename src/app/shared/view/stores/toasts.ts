/** Toast notifications. They confirm actions, and report errors that have no other place in the UI. */

import { defineStore } from 'pinia';
import { ref, shallowRef } from 'vue';
import type { Severity } from '#core/model/severity.ts';
import type { Failure } from '../../contract/shapes.ts';
import { toUiFailure, isCallCancelledError } from './backend.ts';
import { useDialogsStore } from './dialogs.ts';

export interface Toast {
  readonly id: number;
  readonly atMs: number;
  /** Whether the toast stays until it is dismissed. */
  readonly isSticky?: boolean;
  readonly severity: Severity | 'success';
  readonly text: string;
  readonly failure?: Failure | undefined;
  /**
   * The connection that the toast is about. If several connections are open, the toast shows this connection's name.
   * While the user looks at another connection, the toast is hidden unless it reports an error.
   */
  readonly connectionId?: string | undefined;
  readonly action?: ToastAction | undefined;
}

interface ToastAction {
  readonly label: string;
  readonly run: () => void;
  readonly isDisabled?: () => boolean;
  /** Whether the user's work would be lost with the toast. No other toast replaces it, and Dismiss all keeps it. */
  readonly holdsWork?: boolean;
  /** Whether the toast stays after its action has run. */
  readonly isRepeatable?: boolean;
}

type NewToast = Omit<Toast, 'id' | 'atMs'>;

const MAX_TOASTS = 9;
const MAX_RECENT = 30;
const DURATION_MS = 4_000;
const DURATION_WITH_ACTION_MS = 20_000;
/** After this time, a toast that stays until it is dismissed counts as old. */
const OLD_AFTER_MS = 30_000;
/** A toast is not dismissed while the user interacts with the toasts. The dismissal is tried again after this delay. */
const PAUSED_RECHECK_MS = 1_500;

/**
 * Removes paths, quoted names and numbers from a message, so that `Saved /a, version 2` and `Saved /b, version 9` count
 * as the same toast.
 */
export const getToastDedupeKey = (text: string): string => text.replaceAll(/\/\S*|“[^”]*”|\d[\d.,]*/g, '…');

const isDuplicate = (one: NewToast, other: NewToast): boolean =>
  one.severity === other.severity &&
  one.connectionId === other.connectionId &&
  getToastDedupeKey(one.text) === getToastDedupeKey(other.text);

export const useToastsStore = defineStore('toasts', () => {
  const toasts = shallowRef<readonly Toast[]>([]);
  /** The latest toasts, newest first, including those that have disappeared. */
  const recent = shallowRef<readonly Toast[]>([]);
  /** True while the user is interacting with the toasts. No toast is dismissed automatically during that time. */
  const isPaused = ref<boolean>(false);
  /** The toasts up to this ID are old, and may leave the status bar for the list. */
  const lastOldId = ref<number>(0);
  let lastId = 0;

  /** Adds a toast, replacing any earlier toast for the same kind of action. */
  function add(toast: NewToast): number {
    const added = { ...toast, id: ++lastId, atMs: Date.now() };
    const newest = toasts.value.filter((other) => !isDuplicate(other, toast)).slice(1 - MAX_TOASTS);
    toasts.value = [...toasts.value.filter((other) => other.action?.holdsWork || newest.includes(other)), added];
    // An error that is still shown stays in the list, however many confirmations follow it.
    recent.value = [added, ...recent.value].filter((each, index) => index < MAX_RECENT || toasts.value.includes(each));
    if (added.isSticky) runAfter(OLD_AFTER_MS, () => (lastOldId.value = Math.max(lastOldId.value, added.id)));
    return added.id;
  }

  function dismiss(id: number): void {
    toasts.value = toasts.value.filter((toast) => toast.id !== id);
  }

  /** Waits longer while the user interacts with the toasts. */
  function runAfter(ms: number, action: () => void): void {
    setTimeout(() => (isPaused.value ? runAfter(PAUSED_RECHECK_MS, action) : action()), ms);
  }

  /** Shows a toast that disappears automatically. */
  function show(
    text: string,
    severity: Toast['severity'] = 'success',
    action?: Toast['action'],
    connectionId?: string,
  ): void {
    const id = add({ severity, text, action, connectionId });
    runAfter(action === undefined ? DURATION_MS : DURATION_WITH_ACTION_MS, () => dismiss(id));
  }

  /** Shows a toast that stays until it is dismissed. Returns the ID to pass to `dismiss`. */
  function showSticky(
    text: string,
    action?: Toast['action'],
    connectionId?: string,
    severity: Severity = 'info',
    failure?: Failure,
  ): number {
    return add({ severity, isSticky: true, text, action, connectionId, failure });
  }

  /**
   * Shows an error until it is dismissed. A cancelled call shows nothing.
   *
   * @param title Describes the action that failed.
   */
  function showError(title: string, error: unknown, connectionId?: string): void {
    if (!isCallCancelledError(error))
      add({ severity: 'error', isSticky: true, text: title, failure: toUiFailure(error), connectionId });
  }

  function runAction(id: number): void {
    const action = toasts.value.find((toast) => toast.id === id)?.action;
    useDialogsStore().keepOpenDuring(() => action?.run());
    if (action?.isRepeatable !== true) dismiss(id);
  }

  return { toasts, recent, isPaused, lastOldId, show, showSticky, showError, dismiss, runAction };
});
