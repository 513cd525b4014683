/** Provides the state of a connection's local servers, and an action that starts them, to the banner above the tree. */

import type { ConnectionState } from '#app/connections/contract/connections.ts';
import type { AppManagedServerStatus } from '#app/workbench/view/extensions.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useLocalEnsemblesStore } from './store.ts';

/**
 * Starts the local ensemble, and shows any failure in a toast. The start page also shows the error, but that page is
 * not visible while a connection is displayed.
 */
async function startServers(ensembleId: string): Promise<void> {
  try {
    await useLocalEnsemblesStore().startEnsemble(ensembleId);
  } catch (thrown) {
    useToastsStore().showError(useText().t('localEnsemble.startFailed'), thrown);
  }
}

export function findLocalServersForConnection(connection: ConnectionState): AppManagedServerStatus | undefined {
  const { t } = useText();
  const ensemble = useLocalEnsemblesStore().ensembles.find(({ profileId }) => profileId === connection.profileId);
  if (ensemble === undefined) return undefined;
  return {
    downReason: ensemble.state === 'running' ? null : t(`localEnsemble.banner.${ensemble.state}`),
    stoppedTitle:
      ['stopped', 'starting'].includes(ensemble.state) && ensemble.servers.every(({ role }) => role === null)
        ? t(`localEnsemble.state.${ensemble.state}`)
        : null,
    isStarting: ensemble.state === 'starting',
    startLabel: t('localEnsemble.bannerStart'),
    start: () => void startServers(ensemble.ensembleId),
  };
}
