<script setup lang="ts">
/** A drop-down menu that opens next to the button in its slot. */
import { DropdownMenuContent, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui';
import { ref, toValue } from 'vue';
import MenuEntries from './MenuEntries.vue';
import type { MenuItem } from './menu-item.ts';
import { useDeferredMenuAction } from './use-deferred-menu-action.ts';

const {
  items,
  align = 'start',
  side = 'bottom',
} = defineProps<{
  /** A function is called only while the menu is open, which saves rendering if the items change often. */
  items: readonly MenuItem[] | (() => readonly MenuItem[]);
  align?: 'start' | 'center' | 'end' | undefined;
  side?: 'bottom' | 'right' | undefined;
}>();
const deferredAction = useDeferredMenuAction();
/** Most menus are never opened, so their components are mounted on first use. */
const wasOpened = ref<boolean>(false);
</script>

<template>
  <DropdownMenuRoot :modal="false" @update:open="wasOpened = true">
    <DropdownMenuTrigger as-child><slot /></DropdownMenuTrigger>
    <DropdownMenuPortal v-if="wasOpened">
      <DropdownMenuContent
        class="menu"
        :align="align"
        :side="side"
        :side-offset="4"
        :collision-padding="8"
        @interact-outside="deferredAction.onInteractOutside"
        @close-auto-focus="deferredAction.onClosed"
      >
        <MenuEntries :items="toValue(items)" :select="deferredAction.select" />
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
