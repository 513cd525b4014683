/** The menu of the tree's toolbar, whose items are also commands. */

import { RefreshCw } from '@lucide/vue';
import { computed, type ComputedRef } from 'vue';
import { joinMenuGroups, type MenuItem } from '../../shared/view/components/base/menu-item.ts';
import { useMenuCommands } from '../../shared/view/components/base/use-command-handler.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { ZnodeTreeController } from './stores/tree.ts';

const COMMANDS = ['refreshTree', 'sortNaturally', 'sortByCodeUnit', 'sortIgnoringCase', 'sortDescending'] as const;

export function useTreeOptions(tree: ZnodeTreeController): ComputedRef<MenuItem[]> {
  const { t } = useText();
  /** This is computed separately from the menu, so that a change to the rows does not render the whole pane again. */
  const order = computed(() => {
    void tree.version.value;
    return tree.model.order;
  });
  const change = (changes: Partial<typeof order.value>) => (): void =>
    void tree.setOrder({ ...order.value, ...changes });

  const items = computed(() => {
    const { by, ignoreCase, descending } = order.value;
    return joinMenuGroups([
      [{ id: 'refreshTree', label: t('tree.refreshAll'), icon: RefreshCw, run: () => void tree.refreshAll() }],
      [
        {
          id: 'sortNaturally',
          label: t('tree.sortNatural'),
          checked: by === 'natural',
          run: change({ by: 'natural' }),
        },
        {
          id: 'sortByCodeUnit',
          label: t('tree.sortCodeUnit'),
          checked: by === 'codeUnit',
          run: change({ by: 'codeUnit' }),
        },
      ],
      [
        {
          id: 'sortIgnoringCase',
          label: t('tree.sortIgnoreCase'),
          checked: ignoreCase,
          run: change({ ignoreCase: !ignoreCase }),
        },
        {
          id: 'sortDescending',
          label: t('tree.sortDescending'),
          checked: descending,
          run: change({ descending: !descending }),
        },
      ],
    ]);
  });
  useMenuCommands(COMMANDS, () => items.value);
  return items;
}
