<script setup lang="ts">
/**
 * The application menu behind a single button, for hosts without a native menu bar. F10 opens it, and closing it
 * restores the previous focus.
 */
import { ChevronRight, Menu as Lines } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuSeparator,
  DropdownMenuSub,
  DropdownMenuSubContent,
  DropdownMenuSubTrigger,
  DropdownMenuTrigger,
} from 'reka-ui';
import { ref } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { useMenusStore } from '../../stores/menus.ts';
import IconButton from '../base/IconButton.vue';
import MenuRow from '../base/MenuRow.vue';
import { getMenuCheckboxAttributes, type MenuAction, type MenuItem } from '../base/menu-item.ts';
import { useCommandHandler } from '../base/use-command.ts';
import { useDeferredMenuAction } from '../base/use-deferred-menu-action.ts';
import { useCommandMenuItems } from './use-command-menu-items.ts';

const { t } = useText();
const commands = useCommandsStore();
const menus = useMenusStore();
const toMenuItems = useCommandMenuItems();
const deferredAction = useDeferredMenuAction();
const open = ref<boolean>(false);
/** The element that had the focus when the menu was opened with the keyboard. */
let previousFocus: HTMLElement | null = null;

const isAction = (item: MenuItem): item is MenuAction => item.kind === undefined || item.kind === 'action';

function toggle(): void {
  if (!open.value) previousFocus = document.activeElement instanceof HTMLElement ? document.activeElement : null;
  open.value = !open.value;
}

function onClosed(event: Event): void {
  if (previousFocus !== null) {
    event.preventDefault();
    previousFocus.focus();
    previousFocus = null;
  }
  deferredAction.onClosed();
}

useCommandHandler('showMenu', toggle);
</script>

<template>
  <DropdownMenuRoot v-model:open="open" :modal="false">
    <DropdownMenuTrigger as-child
      ><IconButton :icon="Lines" :label="t('workbench.mainMenu')" :keys="commands.getShortcutLabel('showMenu')"
    /></DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="menu"
        align="start"
        :side-offset="4"
        :collision-padding="8"
        @close-auto-focus="onClosed"
      >
        <DropdownMenuSub v-for="menu in menus.menus" :key="menu.name">
          <DropdownMenuSubTrigger class="menu-item">
            <span class="name">{{ menu.label }}</span>
            <ChevronRight :size="14" aria-hidden="true" />
          </DropdownMenuSubTrigger>
          <DropdownMenuPortal>
            <DropdownMenuSubContent class="menu" :side-offset="2" :collision-padding="8">
              <template v-for="item in toMenuItems(menu.groups)" :key="item.id">
                <DropdownMenuItem
                  v-if="isAction(item)"
                  v-bind="getMenuCheckboxAttributes(item)"
                  class="menu-item"
                  :disabled="item.disabled ?? false"
                  @select="deferredAction.select(item)"
                >
                  <MenuRow :item="item" />
                </DropdownMenuItem>
                <DropdownMenuSeparator v-else class="menu-separator" />
              </template>
            </DropdownMenuSubContent>
          </DropdownMenuPortal>
        </DropdownMenuSub>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>

<style scoped>
.name {
  flex: 1;
}
</style>
