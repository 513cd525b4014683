/** Opens `zk://` links. A link comes from outside the app, so it never connects to a server until the user agrees. */

import { defineStore } from 'pinia';
import { watch } from 'vue';
import { maskEmbeddedPasswords } from '#core/model/connect-string.ts';
import { findTabSide } from '#app/workbench/view/editor-groups.ts';
import { parseZkLink, resolveZkLink, type ZkLink } from '#app/workbench/view/links.ts';
import { isNonZnodeTabPath } from '#app/workbench/view/tab-set.ts';
import { listConnectionViews } from '#app/shared/view/base/views.ts';
import { parseViewTabId, type ViewTabId } from '#app/shared/view/i18n/command-name.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { createEmptyProfileDraft, useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';

const MAX_OFFERED_CONNECTIONS = 3;

/** Shows a tab of an open connection and focuses its group. A view that the connection lacks is ignored. */
export function showLinkedTab(connectionId: string, tab: string | null): void {
  const workbench = useWorkbenchStore();
  const isOnRight = tab !== null && findTabSide(workbench.groups, { connectionId, path: tab }) === 'right';
  if (!isOnRight || workbench.leftId === null) workbench.showOnLeft(connectionId);
  if (tab === null) return;
  if (!isNonZnodeTabPath(tab)) {
    workbench.openNode(connectionId, tab);
    void useTreeStore().of(connectionId).reveal(tab);
    return;
  }
  const views = listConnectionViews(useConnectionsStore().byId.get(connectionId));
  if (views.some(({ name }) => name === parseViewTabId(tab).name)) workbench.openView(connectionId, tab as ViewTabId);
}

export const useLinksStore = defineStore('links', () => {
  const { t } = useText();
  const connections = useConnectionsStore();
  const profiles = useProfilesStore();
  const toasts = useToastsStore();
  const workbench = useWorkbenchStore();
  /** The link for which the connection dialog was opened. It applies to the next connection that is shown. */
  let pendingLink: ZkLink | null = null;

  async function connectAndShow(profileId: string, tab: string): Promise<void> {
    try {
      await workbench.openProfile(profileId);
      if (workbench.shown?.profileId === profileId) showLinkedTab(workbench.shown.connectionId, tab);
    } catch (thrown) {
      toasts.showError(t('start.openFailed'), thrown);
    }
  }

  function open(text: string): void {
    const link = parseZkLink(text);
    if (link === null) return void toasts.showSticky(t('desktop.badLink', { link: maskEmbeddedPasswords(text) }));
    const matches = profiles.profiles.flatMap(({ id, name, connectString }) => {
      const connection = connections.list.find(({ profileId }) => profileId === id);
      const tab = resolveZkLink(link, connection ? profiles.getConnectString(connection) : connectString);
      return tab === null ? [] : [{ id, name: connection?.name ?? name, tab }];
    });
    const [only, another] = matches.filter(({ id }) => connections.list.some(({ profileId }) => profileId === id));
    if (only !== undefined && another === undefined) return void connectAndShow(only.id, only.tab);
    for (const { id, name, tab } of matches.slice(0, MAX_OFFERED_CONNECTIONS)) {
      const run = (): void => void connectAndShow(id, tab);
      toasts.showSticky(t('workbench.link.matches', { name }), { label: t('workbench.link.open', { name }), run });
    }
    if (matches.length > 0) return;
    if (isViewer()) return void toasts.showSticky(t('workbench.link.notShared'));
    pendingLink = link;
    const draft = { ...createEmptyProfileDraft(), connectString: link.connectString };
    useDialogsStore().open({ kind: 'connection', draft, savedAuth: [] });
  }

  watch(
    () => workbench.shownId,
    (connectionId) => {
      const connectString = profiles.ofConnection(workbench.shown)?.connectString ?? '';
      const tab = pendingLink && resolveZkLink(pendingLink, connectString);
      pendingLink = null;
      if (connectionId !== null && tab !== null) showLinkedTab(connectionId, tab);
    },
  );

  return { open };
});
