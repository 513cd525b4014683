<script setup lang="ts">
/** The items of a drop-down menu or a context menu, including submenus. Reka UI's item components work in both. */
import { ChevronRight } from '@lucide/vue';
import {
  DropdownMenuItem,
  DropdownMenuLabel,
  DropdownMenuPortal,
  DropdownMenuSeparator,
  DropdownMenuSub,
  DropdownMenuSubContent,
  DropdownMenuSubTrigger,
} from 'reka-ui';
import MenuRow from './MenuRow.vue';
import { getMenuCheckboxAttributes, type MenuAction, type MenuItem } from './menu-item.ts';

defineProps<{ items: readonly MenuItem[]; select: (item: MenuAction) => void }>();
</script>

<template>
  <template v-for="item in items" :key="item.id">
    <DropdownMenuSeparator v-if="item.kind === 'separator'" class="menu-separator" />
    <DropdownMenuLabel v-else-if="item.kind === 'heading'" class="menu-heading">{{ item.label }}</DropdownMenuLabel>
    <DropdownMenuSub v-else-if="item.kind === 'submenu'">
      <DropdownMenuSubTrigger class="menu-item">
        <MenuRow :item="item" />
        <ChevronRight :size="14" aria-hidden="true" />
      </DropdownMenuSubTrigger>
      <DropdownMenuPortal>
        <DropdownMenuSubContent class="menu" :side-offset="2" :align-offset="-5" :collision-padding="8">
          <MenuEntries :items="item.items" :select="select" />
        </DropdownMenuSubContent>
      </DropdownMenuPortal>
    </DropdownMenuSub>
    <DropdownMenuItem
      v-else
      v-bind="getMenuCheckboxAttributes(item)"
      class="menu-item"
      :class="{ danger: item.danger }"
      :data-command="item.id"
      :disabled="item.disabled ?? false"
      @select="select(item)"
    >
      <MenuRow :item="item" />
    </DropdownMenuItem>
  </template>
</template>
