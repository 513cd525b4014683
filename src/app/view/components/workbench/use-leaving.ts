/**
 * Blocks the page from unloading while there are unsaved edits. A browser then shows its own prompt, and the desktop
 * app shows its close confirmation dialog.
 */

import { onBeforeUnmount, onMounted } from 'vue';
import { useUnsavedStore } from '../../stores/unsaved.ts';

export function useLeaving(): void {
  const unsaved = useUnsavedStore();

  function onLeave(event: BeforeUnloadEvent): void {
    if (unsaved.any()) event.preventDefault();
  }

  onMounted(() => window.addEventListener('beforeunload', onLeave));
  onBeforeUnmount(() => window.removeEventListener('beforeunload', onLeave));
}
