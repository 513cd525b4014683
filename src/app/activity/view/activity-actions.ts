/** Describes Activity entries for one connection, and opens the preview of an undo. */

import { revertsOriginal, type ActivityEntry } from '../../jobs/view/activity-entries.ts';
import { translateDefaultLocalName } from '../../shared/view/i18n/default-local-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityListStore } from './stores/activity-list.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import type { HistoryOperation } from '../../history/view/stores/history.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { describeActivityEntry, type ActivityEntryText } from '../../jobs/view/activity-text.ts';

export function useActivityEntryText(profileId: () => string | undefined): (entry: ActivityEntry) => ActivityEntryText {
  const list = useActivityListStore();
  return (entry) =>
    describeActivityEntry(entry, {
      profileId: profileId(),
      operations: list.operations,
      undoTimes: list.undoTimes,
      nowMs: Date.now(),
    });
}

/** Returns what reverting an operation does to the user's change. The labels `history.undo…` have `redo…` variants. */
export function getUndoVerb(operation: HistoryOperation | undefined): 'undo' | 'redo' {
  // The store loads the whole history, so it is created only when needed.
  if (operation?.kind !== 'undo') return 'undo';
  return revertsOriginal(operation, useActivityListStore().operations) ? 'redo' : 'undo';
}

/** Returns a function that opens the undo preview. If the operation's connection is closed, it offers to open it. */
export function useUndoPreview(): (operation: HistoryOperation, skip?: () => void) => void {
  const { t } = useText();
  const connections = useConnectionsStore();
  const dialogs = useDialogsStore();
  const toasts = useToastsStore();
  return (operation, skip) => {
    // The user may have opened another dialog while the connection or the history was loading.
    const open = ({ connectionId }: { readonly connectionId: string }): void =>
      dialogs.keepOpenDuring(() => dialogs.open({ kind: 'undo', connectionId, operation, indexes: null, skip }));
    const connection = connections.list.find(({ profileId }) => profileId === operation.profileId);
    if (connection !== undefined) return open(connection);
    toasts.show(t('history.notConnected', { name: translateDefaultLocalName(operation.ensemble) }), 'info', {
      label: t('activity.connect'),
      run: () =>
        void connections
          .open(operation.profileId)
          .then(open, (thrown: unknown) => toasts.showError(t('start.openFailed'), thrown)),
    });
  };
}
