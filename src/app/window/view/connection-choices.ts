/** Finds the open and the saved connections that the title bar's field offers. */

import { ArrowRightLeft, Plug } from '@lucide/vue';
import type { ConnectionProfile, ConnectionState } from '../../connections/contract/connections.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useProfilesStore } from '../../connections/view/stores/profiles.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import type { PathFieldAction } from '../../tree/view/path-field/path-completion.ts';
import { focusTreeOf } from '../../workbench/view/editor-focus.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { containsWords } from './palette-order.ts';
import { usePreviousConnectionsStore } from './stores/previous-connections.ts';

const MAX_SAVED_MATCHES = 8;

function toSwitchAction({ connectionId, name, environment, source }: ConnectionState): PathFieldAction {
  const { t } = useText();
  return {
    id: `open ${connectionId}`,
    label: t('workbench.switchTo', { name }),
    icon: ArrowRightLeft,
    detail: source === undefined ? t(`connection.environments.${environment}`) : undefined,
    run() {
      useWorkbenchStore().show(connectionId);
      focusTreeOf(connectionId);
    },
  };
}

function toConnectAction({ id, name, environment }: ConnectionProfile): PathFieldAction {
  const { t } = useText();
  const showError = (error: unknown): void => useToastsStore().showError(t('start.openFailed'), error);
  return {
    id: `saved ${id}`,
    label: t('workbench.reconnectTo', { name }),
    icon: Plug,
    detail: t(`connection.environments.${environment}`),
    run: () => void usePreviousConnectionsStore().openChosen(id).catch(showError),
  };
}

/** Returns the connections whose names have every word of the text, without the one that is shown. */
export function findConnections(text: string): { open: PathFieldAction[]; saved: PathFieldAction[] } {
  const { list } = useConnectionsStore();
  const { shownId } = useWorkbenchStore();
  const isMatch = ({ name }: { readonly name: string }): boolean => containsWords(name, text);
  const closed = useProfilesStore().profiles.filter(({ id }) => !list.some(({ profileId }) => profileId === id));
  return {
    open: list.filter((each) => each.connectionId !== shownId && isMatch(each)).map(toSwitchAction),
    saved: closed.filter(isMatch).slice(0, MAX_SAVED_MATCHES).map(toConnectAction),
  };
}
