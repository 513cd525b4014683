<script setup lang="ts">
/**
 * The toolbar below a list with selected rows. It shows their count and the bulk actions, with destructive actions
 * last.
 */
import { Ellipsis, X } from '@lucide/vue';
import { computed } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useCommandHandler } from '../base/use-command-handler.ts';
import Button from '../base/Button.vue';
import IconButton from '../base/IconButton.vue';
import DropdownMenu from '../base/DropdownMenu.vue';
import type { MenuAction } from '../base/menu-item.ts';

const {
  count,
  items,
  narrow = false,
} = defineProps<{
  count: number;
  items: readonly MenuAction[];
  /** Whether to collapse the actions into one menu button, for narrow panes. */
  narrow?: boolean | undefined;
}>();
const emit = defineEmits<{ clear: [] }>();
const text = useText();
const ordered = computed(() => [...items].sort((a, b) => Number(a.danger === true) - Number(b.danger === true)));

// While a table has checked rows, the command palette and the menu bar act on those rows instead of on the focused tree
// row.
for (const id of narrow ? [] : (['exportNode', 'copyNode', 'deleteNode'] as const)) {
  const findItem = (): MenuAction | undefined => items.find((item) => item.id === id);
  const run = (): void => {
    if (findItem()?.disabled !== true) findItem()?.run();
  };
  useCommandHandler(id, run, () => findItem() !== undefined);
}
</script>

<template>
  <div class="selection-bar" role="toolbar" :aria-label="text.t('common.selectionActions')">
    <span class="count numeric" role="status">{{ text.count('common.selectedCount', count) }}</span>
    <DropdownMenu v-if="narrow" :items="ordered"
      ><Button size="small" :icon="Ellipsis">{{ text.t('common.more') }}</Button></DropdownMenu
    >
    <Button
      v-for="item in narrow ? [] : ordered"
      :key="item.id"
      size="small"
      :icon="item.icon"
      :class="{ destroys: item.danger }"
      :disabled="item.disabled"
      @click="item.run()"
    >
      {{ item.label }}
    </Button>
    <slot />
    <span class="grow" />
    <IconButton size="small" :icon="X" :label="text.t('common.chooseNone')" @click="emit('clear')" />
  </div>
</template>

<style scoped>
.selection-bar {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-2);
  min-height: 40px;
  padding: var(--s-1) var(--s-4);
  border-top: 1px solid var(--line);
  background: var(--bg-chrome);
}

.count {
  margin-inline-end: var(--s-2);
  font-weight: var(--weight-medium);
  white-space: nowrap;
}

.destroys:enabled {
  color: var(--danger);
}
</style>
