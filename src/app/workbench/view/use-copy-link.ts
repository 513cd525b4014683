/** Copies a `zk://` link to a znode or view. */

import { useAppStore } from '../../shared/view/stores/app.ts';
import { formatPageFragment, formatZkLink, toLinkableTab } from './links.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useProfilesStore } from '../../connections/view/stores/profiles.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';

/** The returned function does nothing for an opened file, which has no servers to link to. */
export function useCopyLink(): (connectionId: string, tab: string) => void {
  const { t } = useText();
  const connections = useConnectionsStore();
  const profiles = useProfilesStore();
  const copyText = useCopyToClipboard();
  return (connectionId, tab) => {
    const state = connections.byId.get(connectionId);
    if (state === undefined || state.source !== undefined) return;
    const connectString = profiles.getConnectString(state);
    // Viewers have no desktop app that could open a zk:// link.
    const link = useAppStore().info?.hasViewers
      ? location.origin +
        location.pathname +
        formatPageFragment({ connection: profiles.getLinkName(state.profileId), tab })
      : formatZkLink(connectString, tab);
    if (link !== null)
      void copyText(link, t(toLinkableTab(tab) === tab ? 'workbench.link.copied' : 'workbench.link.copiedAncestor'));
  };
}
