/** "Undo" on the message that says that something was saved or deleted. */

import { useText } from '../../i18n/use-text.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useDialogsStore } from '../../stores/dialogs.ts';
import { useHistoryStore } from '../../stores/history.ts';
import type { Toast } from '../../stores/toasts.ts';

/** @returns the action for what was just done to a node, or none where History does not have it */
export function useUndoAction(): (connectionId: string, path: string) => Toast['action'] {
  const { t } = useText();
  const dialogs = useDialogsStore();
  const history = useHistoryStore();
  const connections = useConnectionsStore();
  return (connectionId, path) => {
    const operation = history.newest;
    // The newest may have been done elsewhere, at a node of the same path.
    if (operation === null || operation.path !== path || operation.profileId !== connections.byId.get(connectionId)?.profileId) return undefined;
    return { label: t('history.undoToast'), run: () => dialogs.open({ kind: 'undo', connectionId, operation, indexes: null }) };
  };
}
