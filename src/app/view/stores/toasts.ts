/** Short messages in the corner: what was done, and what failed where no place on screen shows it. */

import { defineStore } from 'pinia';
import { ref } from 'vue';
import type { Failure } from '../../contract/shapes.ts';
import { failureOf, isCancelled } from './backend.ts';

export interface Toast {
  readonly id: number;
  readonly tone: 'info' | 'success' | 'error';
  readonly text: string;
  readonly failure?: Failure | undefined;
  /** What it is about: it is named where several are open, and does not stand over another one. Failures do. */
  readonly connectionId?: string | undefined;
  readonly action?: { readonly label: string; readonly run: () => void } | undefined;
}

const SHOWN_MAX = 4;
const STAYS_MS = 4_000;
const STAYS_WITH_ACTION_MS = 20_000;
/** While somebody reads or is about to press a button in them. */
const LOOKS_AGAIN_MS = 1_500;

/** What was done, whatever it was done to: `Saved /a, version 2` and `Saved /b, version 9` are the same. */
export const actionOf = (text: string): string => text.replaceAll(/\/\S*|“[^”]*”|\d[\d.,]*/g, '…');

const isSame = (one: Omit<Toast, 'id'>, other: Omit<Toast, 'id'>): boolean =>
  one.tone === other.tone && one.connectionId === other.connectionId && actionOf(one.text) === actionOf(other.text);

export const useToastsStore = defineStore('toasts', () => {
  const toasts = ref<readonly Toast[]>([]);
  /** Somebody is at them: none goes meanwhile. */
  const held = ref<boolean>(false);
  let last = 0;

  /** Takes the place of what was said when the same was done last. */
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

  /** Says something that goes away by itself. */
  function say(
    text: string,
    tone: 'info' | 'success' = 'success',
    action?: Toast['action'],
    connectionId?: string,
  ): void {
    const id = add({ tone, text, action, connectionId });
    dismissAfter(id, action === undefined ? STAYS_MS : STAYS_WITH_ACTION_MS);
  }

  /** Says something that stays until it is dismissed. @returns what `dismiss` takes */
  function note(text: string, action?: Toast['action'], connectionId?: string): number {
    return add({ tone: 'info', text, action, connectionId });
  }

  /** Shows what a call threw, until it is dismissed; a cancelled call says nothing. @param doing what failed */
  function fail(doing: string, thrown: unknown, connectionId?: string): void {
    if (!isCancelled(thrown)) add({ tone: 'error', text: doing, failure: failureOf(thrown), connectionId });
  }

  function act(id: number): void {
    toasts.value.find((toast) => toast.id === id)?.action?.run();
    dismiss(id);
  }

  return { toasts, held, say, note, fail, dismiss, act };
});
