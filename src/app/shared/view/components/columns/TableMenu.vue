<script setup lang="ts">
/** The menu of a table. It copies rows and chooses columns, and is mounted only while it is open. */
import { Columns3, Copy, MoveHorizontal, RotateCcw } from '@lucide/vue';
import { DropdownMenuContent, DropdownMenuPortal, DropdownMenuRoot } from 'reka-ui';
import { computed, ref } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import MenuEntries from '../base/MenuEntries.vue';
import { joinMenuGroups, type MenuAction, type MenuItem } from '../base/menu-item.ts';
import { useDeferredMenuAction } from '../base/use-deferred-menu-action.ts';
import type { ColumnLayout, PlacedColumn } from './use-column-layout.ts';
import type { CopyScope } from './use-table-menu.ts';

const { layout, x, y, scopes, copy, startResizing } = defineProps<{
  layout: ColumnLayout;
  x: number;
  y: number;
  /** What can be copied. The menu of a row has the columns in a submenu. */
  scopes: readonly CopyScope[];
  /** The actions are no events, because they run after the menu has been unmounted. */
  copy: (scope: CopyScope) => void;
  startResizing: () => void;
}>();
const emit = defineEmits<{ closed: [] }>();
const { t } = useText();
const deferredAction = useDeferredMenuAction();
const isOpen = ref<boolean>(true);
const anchor = { getBoundingClientRect: () => new DOMRect(x, y) };

const createColumnItem = ({ column: { key, label }, kind, isPinned, isShown }: PlacedColumn): MenuAction => ({
  id: `column ${key}`,
  label,
  checked: isShown,
  disabled: isShown && (kind === 'name' || isPinned),
  run: () => layout.setShown(key, !isShown),
});

const items = computed((): MenuItem[] => {
  const copying = scopes.map((id) => ({ id, icon: Copy, label: t(`common.table.copy.${id}`), run: () => copy(id) }));
  const columns = joinMenuGroups([
    layout.placed.value.filter(({ kind }) => kind !== 'buttons').map(createColumnItem),
    [
      { id: 'resize', icon: MoveHorizontal, label: t('common.table.resize'), run: startResizing },
      {
        id: 'reset',
        icon: RotateCcw,
        label: t('common.table.reset'),
        disabled: !layout.hasChoices.value,
        run: layout.reset,
      },
    ],
  ]);
  if (!scopes.includes('row')) return joinMenuGroups([columns, copying]);
  return joinMenuGroups([
    copying,
    [{ kind: 'submenu', id: 'columns', icon: Columns3, label: t('common.table.columns'), items: columns }],
  ]);
});

function onClosed(event: Event): void {
  event.preventDefault();
  deferredAction.onClosed(event);
  emit('closed');
}
</script>

<template>
  <DropdownMenuRoot v-model:open="isOpen" :modal="false">
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="menu"
        align="start"
        :reference="anchor"
        :aria-label="t('common.table.menu')"
        :collision-padding="8"
        @close-auto-focus="onClosed"
      >
        <MenuEntries :items="items" :select="deferredAction.select" />
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
