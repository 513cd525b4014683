/** Opens the undo preview for the last write to a connection. */

import { findLastWrite } from '../../jobs/view/activity-entries.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityListStore } from './stores/activity-list.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useUndoPreview } from './activity-actions.ts';

export function useUndoLastWrite(): (connectionId: string) => Promise<void> {
  const { t } = useText();
  const connections = useConnectionsStore();
  const dialogs = useDialogsStore();
  const toasts = useToastsStore();
  const openPreview = useUndoPreview();
  return async function undoLastWrite(connectionId) {
    // The store loads the whole history, so it is created only when needed.
    const list = useActivityListStore();
    await list.refresh();
    const profileId = connections.byId.get(connectionId)?.profileId ?? '';
    const last =
      list.failure === null ? (findLastWrite(list.entries, profileId, list.skippedIds) ?? 'nothing') : 'unreadable';
    if (typeof last === 'string') return toasts.show(t(`tree.undo.${last}`), 'info', undefined, connectionId);
    openPreview(last, () => {
      list.skippedIds.add(last.operationId);
      dialogs.close();
      void undoLastWrite(connectionId);
    });
  };
}
