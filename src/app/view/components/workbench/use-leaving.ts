/** The page is about to go: a browser asks by itself. In the desktop app the page stays, and its window asks (stores/leaving.ts). */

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
