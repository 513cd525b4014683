/** Builds the action menu of a local server. The start page and the cluster panel share it. */

import { FileText, Pause, Play, RotateCw, Square, OctagonX } from '@lucide/vue';
import type { LocalEnsembleStatus, LocalServerStatus } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { isErrorShownInServerList, useLocalEnsemblesStore, type LocalServerAction } from './store.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import type { MenuItem } from '#app/shared/view/components/base/menu-item.ts';

/** Creates the handler of a menu item. `failureTitle` is shown when the action fails. */
type HandlerFactory = (action: LocalServerAction, failureTitle: string) => () => void;

const isAlive = (state: LocalServerStatus['state']): boolean => state === 'running' || state === 'paused';

/** Creates the items that start, stop and restart the server gracefully. */
function createLifecycleItems(state: LocalServerStatus['state'], run: HandlerFactory): MenuItem[] {
  const { t } = useText();
  return [
    {
      id: 'start',
      label: t('localEnsemble.startServerAction'),
      icon: Play,
      disabled: isAlive(state) || state === 'starting',
      run: run('startServer', t('localEnsemble.startFailed')),
    },
    {
      id: 'stop',
      label: t('localEnsemble.stopServerAction'),
      icon: Square,
      disabled: !isAlive(state),
      run: run('stopServer', t('localEnsemble.stopFailed')),
    },
    {
      id: 'restart',
      label: t('localEnsemble.restartServerAction'),
      icon: RotateCw,
      disabled: !isAlive(state),
      run: run('restartServer', t('localEnsemble.startFailed')),
    },
  ];
}

/** Creates the items that send a signal to the server's process. */
function createSignalItems(state: LocalServerStatus['state'], run: HandlerFactory, isWindows: boolean): MenuItem[] {
  const { t } = useText();
  const pause: MenuItem =
    state === 'paused'
      ? {
          id: 'resume',
          label: t('localEnsemble.resumeServerAction'),
          icon: Play,
          run: run('resumeServer', t('localEnsemble.resumeFailed')),
        }
      : {
          id: 'pause',
          label: t('localEnsemble.pauseServerAction'),
          icon: Pause,
          disabled: !isAlive(state),
          run: run('pauseServer', t('localEnsemble.pauseFailed')),
        };
  return [
    // Windows has no signal that pauses a process.
    ...(isWindows ? [] : [pause]),
    {
      id: 'kill',
      label: t('localEnsemble.killServerAction'),
      icon: OctagonX,
      danger: true,
      disabled: !isAlive(state),
      run: run('killServer', t('localEnsemble.killFailed')),
    },
  ];
}

/**
 * Returns a function that builds the menu of a server.
 *
 * @param showsFailuresInline Whether the page itself shows startup failures, so that no toast is needed for them.
 */
export function useLocalServerMenu(
  showsFailuresInline: boolean,
): (ensemble: LocalEnsembleStatus, server: LocalServerStatus) => MenuItem[] {
  const { t } = useText();
  const store = useLocalEnsemblesStore();
  const app = useAppStore();
  const dialogs = useDialogsStore();
  const toasts = useToastsStore();
  return ({ ensembleId }, { id, state }) => {
    const run: HandlerFactory = (action, failureTitle) => () => {
      store.runServerAction(action, ensembleId, id).catch((thrown: unknown) => {
        if (!showsFailuresInline || !isErrorShownInServerList(thrown)) toasts.showError(failureTitle, thrown);
      });
    };
    return [
      ...createLifecycleItems(state, run),
      { kind: 'separator', id: 's1' },
      ...createSignalItems(state, run, app.info?.platform === 'win32'),
      { kind: 'separator', id: 's2' },
      {
        id: 'files',
        label: t('localEnsemble.filesAction'),
        icon: FileText,
        run: () => dialogs.open({ kind: 'serverFiles', ensembleId, serverId: id }),
      },
    ];
  };
}
