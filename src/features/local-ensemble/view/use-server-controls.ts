/** Provides the state and the menu of a local server for its row in the cluster panel. */

import type { FindServerControls } from '../../../app/view/components/panels/server-controls.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import type { LocalServerInfo } from '../contract.ts';
import { useLocalEnsemblesStore } from './store.ts';
import { useLocalServerMenu } from './use-server-menu.ts';

export function useServerControls(): FindServerControls {
  const { t, any } = useText();
  const labs = useLocalEnsemblesStore();
  const menuOf = useLocalServerMenu(false);

  function explainDown({ state, failure }: LocalServerInfo): string | null {
    if (state === 'running') return null;
    const known = failure?.reason;
    const ended = known === undefined || state !== 'failed' ? undefined : any(known.key, known.params);
    return ended ?? t(`localEnsemble.endedHere.${state}`);
  }

  return (profileId, address) => {
    const found = labs.findServerByAddress(profileId, address);
    if (found === null) return null;
    const { ensemble, server } = found;
    return {
      state: server.state,
      downReason: explainDown(server),
      menuLabel: t('localEnsemble.actionsOfServer', { id: server.id, name: ensemble.name }),
      menu: menuOf(ensemble, server),
    };
  };
}
