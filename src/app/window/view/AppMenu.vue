<script setup lang="ts">
/**
 * The application menu behind a single button, for hosts without a native menu bar. F10 opens it, and closing it
 * restores the previous focus.
 */
import { Menu as Lines } from '@lucide/vue';
import { DropdownMenuContent, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui';
import { ref } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { useMenusStore } from './stores/menus.ts';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import { useDeferredMenuAction } from '../../shared/view/components/base/use-deferred-menu-action.ts';
import AppSubmenu from './AppSubmenu.vue';

const { t } = useText();
const commands = useCommandsStore();
const menus = useMenusStore();
const deferredAction = useDeferredMenuAction();
const open = ref<boolean>(false);
/** The element that had the focus when the menu was opened with the keyboard. */
let previousFocus: HTMLElement | null = null;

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
  deferredAction.onClosed(event);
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
        @interact-outside="deferredAction.onInteractOutside"
        @close-auto-focus="onClosed"
      >
        <AppSubmenu v-for="menu in menus.menus" :key="menu.name" :menu="menu" :select="deferredAction.select" />
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
