/**
 * Blocks the page from unloading while there are unsaved edits. A browser then shows its own prompt, and the desktop
 * app shows its close confirmation dialog.
 */

import { useEventListener } from '@vueuse/core';
import { useUnsavedEditsStore } from '../../explorer/view/stores/unsaved.ts';

export function useUnsavedChangesGuard(): void {
  const unsaved = useUnsavedEditsStore();
  useEventListener('beforeunload', (event) => {
    if (unsaved.hasAny()) event.preventDefault();
  });
}
