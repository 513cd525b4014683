/** Toast notifications. They confirm actions, and report errors that have no other place in the UI. */

import { defineStore } from 'pinia';
import { ref } from 'vue';
import type { Failure } from '../../contract/shapes.ts';
import { failureOf, isCancelled } from './backend.ts';

export interface Toast {
  readonly id: number;
  readonly tone: 'info' | 'success' | 'error';
  readonly text: string;
  readonly failure?: Failure | undefined;
  /**
   * The connection that the toast refers to. The toast names it when several are open, and is hidden while another
   * connection is shown. Errors are always shown.
   */
  readonly connectionId?: string | undefined;
  readonly action?: { readonly label: string; readonly run: () => void } | undefined;
}

const SHOWN_MAX = 4;
const STAYS_MS = 4_000;
const STAYS_WITH_ACTION_MS = 20_000;
/** How often dismissal is retried while the user is reading the toasts or is about to click a button in one. */
const LOOKS_AGAIN_MS = 1_500;

/**
 * Removes paths, quoted names and numbers from a message, so that `Saved /a, version 2` and `Saved /b, version 9` count
 * as the same toast.
 */
export const actionOf = (text: string): string => text.replaceAll(/\/\S*|“[^”]*”|\d[\d.,]*/g, '…');

const isSame = (one: Omit<Toast, 'id'>, other: Omit<Toast, 'id'>): boolean =>
  one.tone === other.tone && one.connectionId === other.connectionId && actionOf(one.text) === actionOf(other.text);

export const useToastsStore = defineStore('toasts', () => {
  const toasts = ref<readonly Toast[]>([]);
  /** True while the user is interacting with the toasts. No toast is dismissed automatically during that time. */
  const held = ref<boolean>(false);
  let last = 0;

  /** Adds a toast, replacing any earlier toast for the same kind of action. */
  function add(toast: Omit<Toast, 'id'>): number {
    const id = ++last;
    toasts.value = [...toasts.value.filter((other) => !isSame(other, toast)), { ...toast, id }].slice(-SHOWN_MAX);
    return id;
  }

  function dismiss(id: number): void {
    toasts.value = toasts.value.filter((toast) => toast.id !== id);
  }

  function dismissAfter(id: number, ms: number): void {
    setTimeout(() => (held.value ? dismissAfter(id, LOOKS_AGAIN_MS) : dismiss(id)), ms);
  }

  /** Shows a toast that disappears automatically. */
  function say(
    text: string,
    tone: 'info' | 'success' = 'success',
    action?: Toast['action'],
    connectionId?: string,
  ): void {
    const id = add({ tone, text, action, connectionId });
    dismissAfter(id, action === undefined ? STAYS_MS : STAYS_WITH_ACTION_MS);
  }

  /** Shows a toast that stays until it is dismissed. Returns the ID to pass to `dismiss`. */
  function note(text: string, action?: Toast['action'], connectionId?: string): number {
    return add({ tone: 'info', text, action, connectionId });
  }

  /**
   * Shows an error until it is dismissed. A cancelled call shows nothing.
   *
   * @param title Describes the action that failed.
   */
  function fail(doing: string, thrown: unknown, connectionId?: string): void {
    if (!isCancelled(thrown)) add({ tone: 'error', text: doing, failure: failureOf(thrown), connectionId });
  }

  function act(id: number): void {
    toasts.value.find((toast) => toast.id === id)?.action?.run();
    dismiss(id);
  }

  return { toasts, held, say, note, fail, dismiss, act };
});
