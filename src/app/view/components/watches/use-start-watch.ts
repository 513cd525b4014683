/** Starts a watch and shows its events. */

import { useText } from '../../i18n/use-text.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useWatchesStore, type UserWatchKind } from '../../stores/watches.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';

/** Returns a function that watches a znode, by default with its subtree, and shows the events. It reports failures. */
export function useStartWatch(): (connectionId: string, path: string, kind?: UserWatchKind) => Promise<void> {
  const { t } = useText();
  const watches = useWatchesStore();
  const toasts = useToastsStore();
  const workbench = useWorkbenchStore();
  return async (connectionId, path, kind = 'recursive') => {
    try {
      await watches.add(connectionId, path, kind);
      workbench.openView(connectionId, 'watches');
    } catch (thrown) {
      toasts.showError(t('node.watch.failed'), thrown, connectionId);
    }
  };
}
