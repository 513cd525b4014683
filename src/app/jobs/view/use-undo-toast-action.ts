/**
 * Provides the Undo button for the toast that follows a save or a delete. It undoes a single znode immediately, and
 * asks for confirmation for several znodes or on production.
 */

import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { hasSkippedEntries } from '../../history/contract/history.ts';
import { useHistoryStore } from '../../history/view/stores/history.ts';
import { useToastsStore, type Toast } from '../../shared/view/stores/toasts.ts';
import { useJobOutcomeReporter } from './use-job-outcome-reporter.ts';

/**
 * Returns a function that builds the toast's Undo action for the latest operation on a znode. That function returns
 * undefined if the history has no such operation. `isSmall` marks a copy, move or rename in one transaction, which is
 * undone immediately unless its preview finds a conflict.
 */
export function useUndoToastAction(): (connectionId: string, path: string, isSmall?: boolean) => Toast['action'] {
  const { t } = useText();
  const dialogs = useDialogsStore();
  const history = useHistoryStore();
  const connections = useConnectionsStore();
  const toasts = useToastsStore();
  const reportJobOutcome = useJobOutcomeReporter();
  return (connectionId, path, isSmall = false) => {
    const operation = history.newest;
    // Compare the profile as well as the path, because the newest operation may have changed the same path on another
    // connection.
    if (
      operation === null ||
      operation.path !== path ||
      operation.profileId !== connections.byId.get(connectionId)?.profileId
    )
      return undefined;
    const openPreview = (): void => dialogs.open({ kind: 'undo', connectionId, operation, indexes: null });
    if ((operation.nodes > 1 && !isSmall) || connections.byId.get(connectionId)?.environment === 'production')
      return { label: t('history.undoAsks'), run: openPreview };
    const undo = async (): Promise<void> => {
      const request = { connectionId, operationId: operation.operationId, indexes: null, conflicts: 'leave' } as const;
      const preview = operation.nodes > 1 || operation.kind === 'delete' ? await history.previewUndo(request) : null;
      if (preview !== null && (hasSkippedEntries(preview) || preview.parents !== undefined)) openPreview();
      else await reportJobOutcome(await history.undo(request));
    };
    return {
      label: t('history.undo'),
      run: () => void undo().catch((thrown: unknown) => toasts.showError(t('history.undoFailed'), thrown)),
    };
  };
}
