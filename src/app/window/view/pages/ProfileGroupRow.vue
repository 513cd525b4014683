<script setup lang="ts">
/** The heading of a group on the start page. A click collapses the group, and its menu renames or moves it. */
import { ChevronDown, ChevronRight, Ellipsis, FilePen } from '@lucide/vue';
import { computed } from 'vue';
import type { ProfileGroup } from '#app/connections/view/start/profile-groups.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import { joinMenuGroups } from '#app/shared/view/components/base/menu-item.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { RowMoves } from './use-row-moves.ts';

const { group, moves } = defineProps<{ group: ProfileGroup; moves: RowMoves; isFiltered: boolean }>();
const isCollapsed = defineModel<boolean>('collapsed', { required: true });
const emit = defineEmits<{ rename: [] }>();
const { t } = useText();

const canRename = computed(() => group.name !== null && !isViewer());
const menu = computed(() => {
  const rename = { id: 'rename', label: t('start.group.rename'), icon: FilePen, keys: 'F2', run: () => emit('rename') };
  return joinMenuGroups([canRename.value ? [rename] : [], moves.menu]);
});
</script>

<template>
  <div
    class="group table-note hstack"
    role="row"
    v-bind="moves.attributes"
    @keydown.f2.exact="canRename && emit('rename')"
  >
    <div class="grow" role="rowheader">
      <button
        type="button"
        class="toggle hstack gap-1"
        :data-group="group.key"
        :aria-expanded="!isCollapsed"
        :disabled="isFiltered"
        @click="isCollapsed = !isCollapsed"
        @keydown.left.exact="isCollapsed = true"
        @keydown.right.exact="isCollapsed = false"
      >
        <component :is="isCollapsed ? ChevronRight : ChevronDown" :size="14" aria-hidden="true" />
        <span class="truncate">{{ group.title }}</span>
        <span v-if="isCollapsed" class="size numeric">{{ group.profiles.length }}</span>
      </button>
    </div>
    <div role="cell">
      <!-- After the user has typed a filter, Tab and Enter must open the first match. -->
      <DropdownMenu v-if="menu.length > 0 && !isFiltered" :items="menu" align="end">
        <IconButton size="small" :icon="Ellipsis" :label="t('start.group.actions', { name: group.title })" />
      </DropdownMenu>
    </div>
  </div>
</template>

<style scoped>
.group.table-note {
  padding: var(--s-3) calc(var(--table-end) + 6px) 0 var(--s-1);
  border-bottom: 1px solid var(--line);
}

.toggle {
  width: 100%;
  height: var(--control-small);
  padding-inline-start: 6px;
  color: var(--text-muted);
  font-size: var(--text-sm);
  font-weight: inherit;
}

.toggle svg {
  flex: none;
}

.size {
  margin-inline-start: var(--s-1);
  font-weight: normal;
}
</style>
