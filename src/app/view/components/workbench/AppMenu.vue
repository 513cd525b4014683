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
import { tickOf, type MenuAction, type MenuItem } from '../base/menu-item.ts';
import { useCommand } from '../base/use-command.ts';
import { useMenuChoice } from '../base/use-menu-choice.ts';
import { useMenuRows } from './use-menu-rows.ts';

const { t } = useText();
const commands = useCommandsStore();
const menus = useMenusStore();
const rowsOf = useMenuRows();
const choice = useMenuChoice();
const open = ref<boolean>(false);
/** The element that had the focus when the menu was opened with the keyboard. */
let before: HTMLElement | null = null;

const isAction = (item: MenuItem): item is MenuAction => item.kind === undefined || item.kind === 'action';

function toggle(): void {
  if (!open.value) before = document.activeElement instanceof HTMLElement ? document.activeElement : null;
  open.value = !open.value;
}

function closed(event: Event): void {
  if (before !== null) {
    event.preventDefault();
    before.focus();
    before = null;
  }
  choice.closed();
}

useCommand('showMenu', toggle);
</script>

<template>
  <DropdownMenuRoot v-model:open="open" :modal="false">
    <DropdownMenuTrigger as-child
      ><IconButton :icon="Lines" :label="t('workbench.mainMenu')" :keys="commands.keysShown('showMenu')"
    /></DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="menu"
        align="start"
        :side-offset="4"
        :collision-padding="8"
        @close-auto-focus="closed"
      >
        <DropdownMenuSub v-for="menu in menus.menus" :key="menu.name">
          <DropdownMenuSubTrigger class="menu-item">
            <span class="name">{{ menu.label }}</span>
            <ChevronRight :size="14" aria-hidden="true" />
          </DropdownMenuSubTrigger>
          <DropdownMenuPortal>
            <DropdownMenuSubContent class="menu" :side-offset="2" :collision-padding="8">
              <template v-for="item in rowsOf(menu.groups)" :key="item.id">
                <DropdownMenuItem
                  v-if="isAction(item)"
                  v-bind="tickOf(item)"
                  class="menu-item"
                  :disabled="item.disabled ?? false"
                  @select="choice.choose(item)"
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
