/**
 * Blocks the page from unloading while there are unsaved edits. A browser then shows its own prompt, and the desktop
 * app shows its close confirmation dialog.
 */

import { onBeforeUnmount, onMounted } from 'vue';
import { useUnsavedEditsStore } from '../../explorer/view/stores/unsaved.ts';

export function useUnsavedChangesGuard(): void {
  const unsaved = useUnsavedEditsStore();

  function onBeforeUnload(event: BeforeUnloadEvent): void {
    if (unsaved.hasAny()) event.preventDefault();
  }

  onMounted(() => window.addEventListener('beforeunload', onBeforeUnload));
  onBeforeUnmount(() => window.removeEventListener('beforeunload', onBeforeUnload));
}
