/**
 * Blocks the page from unloading while there are unsaved edits. A browser then shows its own prompt, and the desktop
 * app shows its close confirmation dialog.
 */

import { useEventListener } from '@vueuse/core';
import { useUnsavedEditsStore } from '../../explorer/view/stores/unsaved.ts';
import { isInBrowser } from '../../shared/view/stores/commands.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';

export function useUnsavedChangesGuard(): void {
  const unsaved = useUnsavedEditsStore();
  useEventListener('beforeunload', (event) => {
    // A notification holds the text of an edit whose connection has ended.
    const holdsWork = isInBrowser() && useToastsStore().toasts.some(({ action }) => action?.holdsWork);
    if (unsaved.hasAny() || holdsWork) event.preventDefault();
  });
}
