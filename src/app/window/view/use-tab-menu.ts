/** Builds the menu of an editor tab. The group's "more" button shows the same menu for its active tab. */

import { Columns2, Link } from '@lucide/vue';
import { getOtherSide, type EditorSide, type GroupTab } from '../../workbench/view/editor-groups.ts';
import { isNonZnodeTabPath } from '../../workbench/view/tab-set.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore, type CommandId } from '../../shared/view/stores/commands.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useTreeStore } from '../../tree/view/stores/tree.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import type { MenuItem } from '../../shared/view/components/base/menu-item.ts';
import { useCopyLink } from '../../workbench/view/use-copy-link.ts';
import { useTabClosing } from './use-tab-closing.ts';

export function useTabMenu(side: EditorSide): (tab: GroupTab | undefined) => MenuItem[] {
  const { t } = useText();
  const commands = useCommandsStore();
  const connections = useConnectionsStore();
  const tree = useTreeStore();
  const workbench = useWorkbenchStore();
  const closing = useTabClosing();
  const copyLink = useCopyLink();
  const when = (condition: boolean, ...items: MenuItem[]): MenuItem[] => (condition ? items : []);
  const keysOf = (id: CommandId): string | undefined => commands.getShortcutLabel(id);

  function listTabItems(tab: GroupTab): MenuItem[] {
    const { connectionId, path } = tab;
    const reveal = (): void => {
      workbench.openNode(connectionId, path);
      void tree.of(connectionId).reveal(path);
    };
    return [
      { id: 'closeTab', label: t('workbench.tabMenu.close'), keys: keysOf('closeTab'), run: () => closing.close(tab) },
      { id: 'closeOtherTabs', label: t('workbench.tabMenu.closeOthers'), run: () => closing.closeOthers(tab) },
      { id: 'closeAllTabs', label: t('workbench.tabMenu.closeAll'), run: () => closing.closeAll(side) },
      { kind: 'separator', id: 'tab' },
      ...when(tab.preview, {
        id: 'keepTab',
        label: t('workbench.tabMenu.keep'),
        run: () => workbench.pinTab(connectionId, path),
      }),
      ...when(!isNonZnodeTabPath(path), { id: 'revealInTree', label: t('workbench.tabMenu.reveal'), run: reveal }),
      ...when(connections.byId.get(connectionId)?.source === undefined, {
        id: 'copyLink',
        label: t('command.copyLink'),
        icon: Link,
        run: () => copyLink(connectionId, path),
      }),
      {
        id: 'splitEditor',
        label: t(`workbench.moveTo.${getOtherSide(side)}`),
        icon: Columns2,
        keys: keysOf('splitEditor'),
        run: () => workbench.moveTab(tab, getOtherSide(side)),
      },
    ];
  }

  const listGroupItems = (): MenuItem[] => [
    ...connections.list
      .filter(({ connectionId }) => !workbench.visibleIds.includes(connectionId))
      .map(({ connectionId, name }) => ({
        id: `splitEditor ${connectionId}`,
        label: t('workbench.showOnRight', { name }),
        run: () => workbench.showOnRight(connectionId),
      })),
    ...when(
      workbench.rightId !== null,
      { id: 'joinGroups', label: t('command.joinGroups'), run: workbench.joinGroups },
      { id: 'closeGroup', label: t('command.closeGroup'), run: () => closing.closeGroup(side) },
    ),
  ];

  return (tab) => [...(tab === undefined ? [] : listTabItems(tab)), ...listGroupItems()];
}
