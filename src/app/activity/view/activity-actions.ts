/** Describes Activity entries for one connection, and opens the preview of an undo. */

import { revertsOriginal, type ActivityEntry } from '../../jobs/view/activity-entries.ts';
import { translateDefaultLocalName } from '../../shared/view/i18n/default-local-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityListStore } from './stores/activity-list.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useProfilesStore } from '../../connections/view/stores/profiles.ts';
import { getUndoId } from '../../history/contract/history.ts';
import { isOnConnection, listPendingSides } from '../../history/core/changes.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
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

export const formatUndoCommand = (operation: HistoryOperation): string => `zooscope undo ${getUndoId(operation)}`;

/** Returns the open connection through which an operation is undone. Its own saved connection comes first. */
export function findOpenConnectionId(operation: HistoryOperation): string | undefined {
  const matching = useConnectionsStore().list.filter((connection) => isOnConnection(operation, connection));
  return (matching.find(({ profileId }) => profileId === operation.profileId) ?? matching[0])?.connectionId;
}

/** The window never connects to what a command has recorded, which may be a tunnel. */
export function needsUndoCommand(operation: HistoryOperation): boolean {
  if (findOpenConnectionId(operation) !== undefined) return false;
  const isOfCommand = (operation.origin ?? operation.connectOptions) !== undefined;
  return isOfCommand && !useProfilesStore().profiles.some(({ id }) => id === operation.profileId);
}

/** Returns the sides of the operation's change that are not undone, in the order of their undo. */
function listPartsToUndo(operation: HistoryOperation): readonly HistoryOperation[] {
  // The store loads the whole history, so it is created only when needed.
  if (operation.jobId === undefined) return [operation];
  const sides = listPendingSides(
    useActivityListStore().entries.find(({ key }) => key === operation.jobId)?.operations ?? [],
  );
  return sides.length > 0 ? sides : [operation];
}

/**
 * Returns a function that opens the undo preview of an operation's whole change. If one of its saved connections is
 * closed, it offers to open it. If the window cannot undo the change, it shows the command that can.
 */
export function useUndoPreview(): (operation: HistoryOperation, skip?: () => void) => void {
  const { t } = useText();
  const connections = useConnectionsStore();
  const dialogs = useDialogsStore();
  const toasts = useToastsStore();
  const copyText = useCopyToClipboard();

  function showCommand(operation: HistoryOperation): void {
    const command = formatUndoCommand(operation);
    toasts.show(t('activity.runCommand', { command }), 'info', {
      label: t('activity.copyCommand'),
      run: () => void copyText(command, t('common.copied')),
    });
  }

  function offerToConnect({ ensemble, profileId }: HistoryOperation, retry: () => void): void {
    toasts.show(t('history.notConnected', { name: translateDefaultLocalName(ensemble) }), 'info', {
      label: t('activity.connect'),
      run: () =>
        void connections
          .open(profileId)
          .then(retry, (thrown: unknown) => toasts.showError(t('start.openFailed'), thrown)),
    });
  }

  return function preview(requested, skip) {
    const [operation = requested, ...later] = listPartsToUndo(requested);
    if ([operation, ...later].some(needsUndoCommand)) return showCommand(operation);
    const closed = [operation, ...later].find((side) => findOpenConnectionId(side) === undefined);
    if (closed !== undefined) return offerToConnect(closed, () => preview(requested, skip));

    const toSide = (side: HistoryOperation) => ({ connectionId: findOpenConnectionId(side) ?? '', operation: side });
    const laterSides = later.map(toSide);
    // The user may have opened another dialog while the connection or the history was loading.
    dialogs.keepOpenDuring(() => dialogs.open({ kind: 'undo', ...toSide(operation), laterSides, indexes: null, skip }));
  };
}
