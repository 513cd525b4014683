<script setup lang="ts">
/** A drop-down menu that opens below the button in its slot. */
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuLabel,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuSeparator,
  DropdownMenuTrigger,
} from 'reka-ui';
import MenuRow from './MenuRow.vue';
import { getMenuCheckboxAttributes, type MenuItem } from './menu-item.ts';
import { useDeferredMenuAction } from './use-deferred-menu-action.ts';

const { items, align = 'start' } = defineProps<{
  items: readonly MenuItem[];
  align?: 'start' | 'center' | 'end' | undefined;
}>();
const deferredAction = useDeferredMenuAction();
</script>

<template>
  <DropdownMenuRoot :modal="false">
    <DropdownMenuTrigger as-child><slot /></DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="menu"
        :align="align"
        :side-offset="4"
        :collision-padding="8"
        @close-auto-focus="deferredAction.onClosed"
      >
        <template v-for="item in items" :key="item.id">
          <DropdownMenuSeparator v-if="item.kind === 'separator'" class="menu-separator" />
          <DropdownMenuLabel v-else-if="item.kind === 'heading'" class="menu-heading">{{
            item.label
          }}</DropdownMenuLabel>
          <DropdownMenuItem
            v-else
            v-bind="getMenuCheckboxAttributes(item)"
            class="menu-item"
            :class="{ danger: item.danger }"
            :disabled="item.disabled ?? false"
            @select="deferredAction.select(item)"
          >
            <MenuRow :item="item" />
          </DropdownMenuItem>
        </template>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
