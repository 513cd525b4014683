/** Handles the keys of the console input: completion, command history and cancellation. */

import { computed, onScopeDispose, shallowRef, watch } from 'vue';
import type { ConsoleOffers } from '../contract.ts';
import { useConsoleStore } from './store.ts';

/** Completions are requested after the user has stopped typing for this long. */
const OFFER_AFTER_MS = 120;

function commonStart([first = '', ...others]: readonly string[]): string {
  let start = '';
  for (const char of first) {
    if (!others.every((other) => other.startsWith(start + char))) break;
    start += char;
  }
  return start;
}

function useOffers(connectionId: string) {
  const store = useConsoleStore();
  const state = store.of(connectionId);
  const offers = shallowRef<(ConsoleOffers & { readonly text: string; readonly listed: boolean }) | null>(null);
  const current = computed(() => (offers.value?.text === state.draft && state.running === null ? offers.value : null));
  /** The text that all completions have in common after the typed text. */
  const ghost = computed(() =>
    current.value === null ? '' : commonStart(current.value.words).slice(state.draft.length - current.value.start),
  );
  const listed = computed(() =>
    current.value?.listed === true && current.value.words.length > 1
      ? current.value.words.map((word) => word.replace(/.*\//, ''))
      : [],
  );
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function ask(byKey: boolean): Promise<void> {
    clearTimeout(timer);
    const text = state.draft;
    if (text.trim() === '' || state.running !== null) return;
    offers.value = { ...(await store.complete(connectionId, text)), text, listed: byKey };
    if (byKey) state.draft += ghost.value;
  }

  watch(
    () => state.draft,
    () => {
      clearTimeout(timer);
      timer = setTimeout(() => void ask(false), OFFER_AFTER_MS);
    },
  );
  onScopeDispose(() => clearTimeout(timer));
  return { ghost, listed, take: () => ask(true) };
}

export function useConsoleInput(connectionId: string) {
  const store = useConsoleStore();
  const state = store.of(connectionId);
  const { ghost, listed, take } = useOffers(connectionId);
  /** How far the user has gone back in the history, and the text that was in the field before that. */
  let back = 0;
  let begun = '';

  function recall(step: number): void {
    if (back === 0) begun = state.draft;
    const earlier = state.typed.filter((line, at) => line.startsWith(begun) && line !== state.typed[at + 1]);
    back = Math.max(0, Math.min(earlier.length, back + step));
    state.draft = back === 0 ? begun : (earlier.at(-back) ?? '');
  }

  function giveUp(): void {
    state.running?.abort();
    state.draft = '';
  }

  /**
   * Returns the action for a key, or null to leave the key to the browser. For example, Tab moves the focus out of an
   * empty field.
   */
  function actionOf({ key, ctrlKey, shiftKey, altKey, metaKey, target }: KeyboardEvent): (() => void) | null {
    const { selectionStart, selectionEnd, value } = target as HTMLTextAreaElement;
    if (shiftKey || altKey || metaKey) return null;
    if (ctrlKey) return key === 'c' && selectionStart === selectionEnd ? giveUp : null;
    if (key === 'Enter') return () => store.enter(connectionId);
    if (key === 'Escape' && (state.running !== null || value !== '')) return giveUp;
    if (
      (key === 'Tab' && value !== '') ||
      (key === 'ArrowRight' && selectionStart === value.length && ghost.value !== '')
    )
      return () => void take();
    if (key === 'ArrowUp' && !value.slice(0, selectionStart).includes('\n')) return () => recall(1);
    return key === 'ArrowDown' && !value.slice(selectionStart).includes('\n') ? () => recall(-1) : null;
  }

  function onKey(event: KeyboardEvent): void {
    if (!event.key.startsWith('Arrow')) back = 0;
    const action = actionOf(event);
    if (action === null) return;
    event.preventDefault();
    event.stopPropagation();
    action();
  }

  return { ghost, listed, onKey };
}
