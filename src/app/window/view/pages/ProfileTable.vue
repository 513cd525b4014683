<script setup lang="ts">
/** Lists the saved connections by group. The user can collapse and rename groups, and reorder both. */
import { computed, nextTick, ref, useTemplateRef } from 'vue';
import type { ConnectionProfile } from '#app/connections/contract/connections.ts';
import type { Column } from '#app/shared/view/components/columns/column.ts';
import TableFrame from '#app/shared/view/components/columns/TableFrame.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import ProfileRow from './ProfileRow.vue';
import { toGroupKey, type ProfileGroup } from '#app/connections/view/start/profile-groups.ts';
import { useConnectionListStore } from '#app/connections/view/stores/connection-list.ts';
import ProfileGroupRow from './ProfileGroupRow.vue';
import RenameGroupDialog from './RenameGroupDialog.vue';
import { useRowMoves } from './use-row-moves.ts';

const { groups, isFiltered } = defineProps<{
  groups: readonly ProfileGroup[];
  openIds: ReadonlySet<string>;
  busyId: string | null;
  /** A filtered list shows every match, so no group is collapsed. */
  isFiltered: boolean;
}>();
const emit = defineEmits<{
  open: [profile: ConnectionProfile];
  edit: [profile: ConnectionProfile];
  duplicate: [profile: ConnectionProfile];
  remove: [profile: ConnectionProfile];
  copy: [profile: ConnectionProfile];
}>();
const { t } = useText();
const list = useConnectionListStore();
const table = useTemplateRef<{ $el: HTMLElement }>('table');
const renamedGroup = ref<string | null>(null);
const describeProfileMoves = useRowMoves(list.moveProfile);
const describeGroupMoves = useRowMoves(list.moveGroup);

const columns = computed((): Column<never>[] => [
  { key: 'name', label: t('start.columns.name') },
  { key: 'servers', kind: 'name', wraps: true, label: t('start.columns.servers') },
  { key: 'environment', kind: 'whole', label: t('start.columns.environment') },
  { key: 'lastOpened', kind: 'whole', spare: true, label: t('start.columns.lastOpened') },
  { key: 'more', kind: 'buttons', label: t('common.more'), hidesLabel: true },
]);

const isCollapsed = ({ key }: ProfileGroup): boolean => !isFiltered && list.layout.collapsedKeys.includes(key);
const getGroupMoves = ({ name }: ProfileGroup) =>
  describeGroupMoves(name ?? '', name === null ? [] : groups.flatMap((group) => group.name ?? []));

/** A renamed group has a new heading, so the dialog cannot return the focus. */
async function focusGroup(name: string): Promise<void> {
  renamedGroup.value = null;
  await nextTick();
  const headings = [...(table.value?.$el.querySelectorAll<HTMLElement>('[data-group]') ?? [])];
  headings.find(({ dataset }) => dataset['group'] === toGroupKey(name))?.focus();
}
</script>

<template>
  <TableFrame v-slot="{ cells }" ref="table" table-id="connections" class="profiles" :columns="columns">
    <div v-for="group in groups" :key="group.key" role="rowgroup">
      <ProfileGroupRow
        :group="group"
        :moves="getGroupMoves(group)"
        :is-filtered="isFiltered"
        :collapsed="isCollapsed(group)"
        @update:collapsed="list.setCollapsed(group.key, $event)"
        @rename="renamedGroup = group.name"
      />
      <ProfileRow
        v-for="profile in isCollapsed(group) ? [] : group.profiles"
        :key="profile.id"
        :cells="cells"
        :profile="profile"
        :group="group.key === 'recent' ? profile.group : null"
        :moves="describeProfileMoves(profile, group.key === 'recent' ? [] : group.profiles)"
        :is-open="openIds.has(profile.id)"
        :busy="busyId === profile.id"
        @open="emit('open', profile)"
        @edit="emit('edit', profile)"
        @duplicate="emit('duplicate', profile)"
        @remove="emit('remove', profile)"
        @copy="emit('copy', profile)"
      />
    </div>
  </TableFrame>
  <RenameGroupDialog
    v-if="renamedGroup !== null"
    :group="renamedGroup"
    @renamed="focusGroup"
    @close="renamedGroup = null"
  />
</template>

<style scoped>
.profiles {
  --table-row-height: 32px;
}

:deep([data-drop='before']) {
  box-shadow: inset 0 2px var(--accent);
}

:deep([data-drop='after']) {
  box-shadow: inset 0 -2px var(--accent);
}
</style>
