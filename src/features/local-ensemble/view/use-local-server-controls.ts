/** Provides the state and the menu of a local server for Overview and Cluster. */

import type { ServerControlsFinder } from '#app/ensemble/view/extensions.ts';
import type { MenuAction, MenuItem } from '#app/shared/view/components/base/menu-item.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { LocalServerStatus } from '../contract.ts';
import { useLocalEnsemblesStore } from './store.ts';
import { useLocalServerMenu } from './use-local-server-menu.ts';

const isRecoveryAction = (item: MenuItem): item is MenuAction =>
  ['start', 'resume'].includes(item.id) && 'run' in item && item.disabled !== true;

export function useLocalServerControls(): ServerControlsFinder {
  const { t, tryTranslate } = useText();
  const store = useLocalEnsemblesStore();
  const buildServerMenu = useLocalServerMenu(false);

  function explainDown({ state, failure }: LocalServerStatus): string | null {
    if (state === 'running') return null;
    const reason = failure?.reason;
    const failureText =
      reason === undefined || state !== 'failed' ? undefined : tryTranslate(reason.key, reason.params);
    return failureText ?? t(`localEnsemble.endedHere.${state}`);
  }

  return (profileId, address) => {
    const found = store.findServerByAddress(profileId, address);
    if (found === null) return null;
    const { ensemble, server } = found;
    const menu = buildServerMenu(ensemble, server);
    return {
      id: server.id,
      state: server.state,
      downReason: explainDown(server),
      menuLabel: t('localEnsemble.actionsOfServer', { id: server.id, name: ensemble.name }),
      menu,
      recovery: menu.find(isRecoveryAction) ?? null,
    };
  };
}
