<script setup lang="ts">
/** One submenu of the application menu, with its commands and its own submenus. */
import { ChevronRight } from '@lucide/vue';
import {
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuSeparator,
  DropdownMenuSub,
  DropdownMenuSubContent,
  DropdownMenuSubTrigger,
} from 'reka-ui';
import type { NativeMenuDefinition } from '../../shared/contract/window.ts';
import MenuRow from '../../shared/view/components/base/MenuRow.vue';
import {
  getMenuCheckboxAttributes,
  type MenuAction,
  type MenuItem,
} from '../../shared/view/components/base/menu-item.ts';
import { useCommandMenuItems } from './use-command-menu-items.ts';

defineProps<{
  menu: Omit<NativeMenuDefinition, 'name'>;
  select: (item: MenuAction) => void;
  /** Whether to align the label with those of the commands above it, which leave room for a check mark. */
  indented?: boolean;
}>();
const toMenuItems = useCommandMenuItems();

const isAction = (item: MenuItem): item is MenuAction => item.kind === undefined || item.kind === 'action';
</script>

<template>
  <DropdownMenuSub>
    <DropdownMenuSubTrigger class="menu-item">
      <span v-if="indented" class="indent" />
      <span class="grow">{{ menu.label }}</span>
      <ChevronRight :size="14" aria-hidden="true" />
    </DropdownMenuSubTrigger>
    <DropdownMenuPortal>
      <DropdownMenuSubContent class="menu" :side-offset="2" :collision-padding="8">
        <template v-for="item in toMenuItems(menu.groups)" :key="item.id">
          <DropdownMenuItem
            v-if="isAction(item)"
            v-bind="getMenuCheckboxAttributes(item)"
            class="menu-item"
            :data-command="item.id"
            :disabled="item.disabled ?? false"
            @select="select(item)"
          >
            <MenuRow :item="item" />
          </DropdownMenuItem>
          <DropdownMenuSeparator v-else class="menu-separator" />
        </template>
        <DropdownMenuSeparator v-if="menu.submenus?.length" class="menu-separator" />
        <AppSubmenu v-for="submenu in menu.submenus" :key="submenu.label" :menu="submenu" :select="select" indented />
      </DropdownMenuSubContent>
    </DropdownMenuPortal>
  </DropdownMenuSub>
</template>

<style scoped>
.indent {
  width: 14px;
}
</style>
