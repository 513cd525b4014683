/** "Undo" on the message that says that something was saved or deleted: at once for one node, with a question for more and on production. */

import { useText } from '../../i18n/use-text.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useDialogsStore } from '../../stores/dialogs.ts';
import { useHistoryStore } from '../../stores/history.ts';
import { useToastsStore, type Toast } from '../../stores/toasts.ts';
import { useJobEnd } from '../jobs/use-job-end.ts';

/** @returns the action for what was just done to a node, or none where History does not have it */
export function useUndoAction(): (connectionId: string, path: string) => Toast['action'] {
  const { t } = useText();
  const dialogs = useDialogsStore();
  const history = useHistoryStore();
  const connections = useConnectionsStore();
  const toasts = useToastsStore();
  const showEnd = useJobEnd();
  return (connectionId, path) => {
    const operation = history.newest;
    // The newest may have been done elsewhere, at a node of the same path.
    if (
      operation === null ||
      operation.path !== path ||
      operation.profileId !== connections.byId.get(connectionId)?.profileId
    )
      return undefined;
    if (operation.nodes > 1 || connections.byId.get(connectionId)?.environment === 'production') {
      return {
        label: t('history.undoAsks'),
        run: () => dialogs.open({ kind: 'undo', connectionId, operation, indexes: null }),
      };
    }
    const undo = (): Promise<void> => history.undo(connectionId, operation.operationId, null, 'leave').then(showEnd);
    return {
      label: t('history.undo'),
      run: () => void undo().catch((thrown: unknown) => toasts.fail(t('history.undoFailed'), thrown)),
    };
  };
}
