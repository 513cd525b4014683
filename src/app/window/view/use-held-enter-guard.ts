/**
 * Keeps a held Enter key with the element in which it was pressed. Enter often moves the focus, and its repeats would
 * then type line breaks into a value, or activate something that the user has not seen.
 */

import { useEventListener } from '@vueuse/core';

export function useHeldEnterGuard(): void {
  let pressedIn: EventTarget | null = null;

  function onKey(event: KeyboardEvent): void {
    if (event.key !== 'Enter') return;
    if (!event.repeat) pressedIn = event.target;
    if (event.target === pressedIn) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  useEventListener('keydown', onKey, { capture: true });
}
