/** Closes or renews the session of a connection. It asks for confirmation only if something would be lost. */

import { useText } from '../../shared/view/i18n/use-text.ts';
import { getConnectionHealth, useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore, type Dialogs } from '../../shared/view/stores/dialogs.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useUnsavedEditsStore } from '../../explorer/view/stores/unsaved.ts';
import { useWatchesStore } from '../../watches/view/stores/watches.ts';
import { trackTyping } from '../../workbench/view/editor-focus.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';

interface RenewOptions {
  /** Also replaces a current session: the servers refuse it or have been replaced, or the user has asked. */
  readonly isForced?: boolean;
  /** Blocks writes if the new session reaches other data. Set it unless the user has been told that it may. */
  readonly checksTarget?: boolean;
}

export interface EndSessionActions {
  readonly close: (connectionId: string) => Promise<void>;
  /**
   * Replaces the session with a new one that uses the saved settings. Unsaved edits are kept, unless the settings
   * lead to another target. Nothing happens if the current session is alive and already uses the saved settings.
   */
  readonly renew: (connectionId: string, options?: RenewOptions) => Promise<void>;
  /** Replaces the session with one that may use a server in read-only mode. */
  readonly allowReadOnlyServer: (connectionId: string) => Promise<void>;
}

/** Call this before asking the server. A late confirmation must not take typed keys, or replace another dialog. */
function prepareToConfirm(retry: () => Promise<void>): (request: Dialogs['endSession']) => void {
  const { t } = useText();
  const dialogs = useDialogsStore();
  const hasTyped = trackTyping();
  return (request) => {
    const asking = dialogs.current?.kind === 'endSession' ? dialogs.current : null;
    if (asking?.connectionId === request.connectionId && asking.renew === request.renew) return;
    if (asking === null && !hasTyped())
      return dialogs.keepOpenDuring(() => dialogs.open({ kind: 'endSession', ...request }));
    const getName = (): string | undefined => useConnectionsStore().byId.get(request.connectionId)?.name;
    const text = t(`workbench.ending.${request.renew ? 'notReopened' : 'notClosed'}`, { name: getName() ?? '' });
    function run(): void {
      if (getName() !== undefined) void retry();
    }
    useToastsStore().show(text, 'info', { label: t('common.retry'), run });
  };
}

export function useEndSession(): EndSessionActions {
  const { t } = useText();
  const connections = useConnectionsStore();
  const toasts = useToastsStore();
  const watches = useWatchesStore();
  const workbench = useWorkbenchStore();
  const unsaved = useUnsavedEditsStore();
  const actions: EndSessionActions = {
    async close(connectionId) {
      const confirm = prepareToConfirm(() => actions.close(connectionId));
      try {
        // A connection that shows a file has no ZooKeeper session, so it can be closed without confirmation.
        if (connections.byId.get(connectionId)?.source !== undefined) return await connections.close(connectionId);
        const { isShownElsewhere = false, ...impact } = await connections.getCloseImpact(connectionId);
        const ephemerals = isShownElsewhere ? { count: 0, first: [] } : impact.ephemerals;
        const wouldLoseState =
          unsaved.of(connectionId).length > 0 ||
          (!isShownElsewhere && watches.getActive(connectionId).length > 0) ||
          ephemerals.count > 0;
        if (wouldLoseState) confirm({ connectionId, renew: false, ephemerals });
        else await connections.close(connectionId);
      } catch (thrown) {
        toasts.showError(t('workbench.closeFailed'), thrown, connectionId);
      }
    },
    async allowReadOnlyServer(connectionId) {
      const confirm = prepareToConfirm(() => actions.allowReadOnlyServer(connectionId));
      try {
        const { ephemerals } = await connections.getCloseImpact(connectionId);
        if (ephemerals.count === 0) await connections.allowReadOnlyServer(connectionId);
        else confirm({ connectionId, renew: true, allowsReadOnlyServer: true, ephemerals });
      } catch (thrown) {
        toasts.showError(t('workbench.reopenFailed'), thrown, connectionId);
      }
    },
    async renew(connectionId, options = {}) {
      const { isForced = false, checksTarget = false } = options;
      const confirm = prepareToConfirm(() => actions.renew(connectionId, options));
      try {
        const { ephemerals, outdated, retargeted = false } = await connections.getCloseImpact(connectionId);
        const state = connections.byId.get(connectionId);
        if (
          !outdated &&
          !isForced &&
          (state === undefined || (getConnectionHealth(state) !== 'ended' && !state.needsUserAction))
        )
          return;
        if (ephemerals.count > 0 || (retargeted && unsaved.of(connectionId).length > 0))
          confirm({ connectionId, renew: true, checksTarget, ephemerals });
        else await workbench.reopen(connectionId, checksTarget);
      } catch (thrown) {
        toasts.showError(t('workbench.reopenFailed'), thrown, connectionId);
      }
    },
  };
  return actions;
}
