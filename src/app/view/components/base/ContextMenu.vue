<script setup lang="ts">
/** A context menu for the slot content. It opens on a right click or with the Menu key. */
import {
  ContextMenuContent,
  ContextMenuItem,
  ContextMenuLabel,
  ContextMenuPortal,
  ContextMenuRoot,
  ContextMenuSeparator,
  ContextMenuTrigger,
} from 'reka-ui';
import MenuRow from './MenuRow.vue';
import { getMenuCheckboxAttributes, type MenuItem } from './menu-item.ts';
import { useDeferredMenuAction } from './use-deferred-menu-action.ts';

const { items } = defineProps<{ items: readonly MenuItem[] }>();
const emit = defineEmits<{ closed: [] }>();
const deferredAction = useDeferredMenuAction();
</script>

<template>
  <ContextMenuRoot :modal="false" @update:open="(open) => open || emit('closed')">
    <ContextMenuTrigger as-child :disabled="items.length === 0"><slot /></ContextMenuTrigger>
    <ContextMenuPortal>
      <ContextMenuContent class="menu" :collision-padding="8" @close-auto-focus="deferredAction.onClosed">
        <template v-for="item in items" :key="item.id">
          <ContextMenuSeparator v-if="item.kind === 'separator'" class="menu-separator" />
          <ContextMenuLabel v-else-if="item.kind === 'heading'" class="menu-heading">{{ item.label }}</ContextMenuLabel>
          <ContextMenuItem
            v-else
            v-bind="getMenuCheckboxAttributes(item)"
            class="menu-item"
            :class="{ danger: item.danger }"
            :disabled="item.disabled ?? false"
            @select="deferredAction.select(item)"
          >
            <MenuRow :item="item" />
          </ContextMenuItem>
        </template>
      </ContextMenuContent>
    </ContextMenuPortal>
  </ContextMenuRoot>
</template>
