<script setup lang="ts">
/** Edits one side of a comparison: an open connection and a path on it, or the subtree of an export. */
import { ChevronDown } from '@lucide/vue';
import { computed, ref, watchEffect } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import type { TransferSourceOrTarget } from '../../jobs/view/stores/jobs.ts';
import Badge from '../../shared/view/components/base/Badge.vue';
import ConnectionBadge from '../../connections/view/ConnectionBadge.vue';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import type { MenuItem } from '../../shared/view/components/base/menu-item.ts';
import TextField from '../../shared/view/components/base/TextField.vue';
import { formatTransferSide, getExportSubpath } from '../../jobs/view/job-display.ts';
import NodePathField from '../../tree/view/path-field/NodePathField.vue';

const { position, other } = defineProps<{ position: 'left' | 'right'; other: TransferSourceOrTarget }>();
const side = defineModel<TransferSourceOrTarget>({ required: true });
const emit = defineEmits<{ submit: [] }>();
const { t } = useText();
const connections = useConnectionsStore();
const dialogs = useDialogsStore();

const connection = computed(() =>
  side.value.kind === 'live' ? connections.byId.get(side.value.connectionId) : undefined,
);
/** The export whose subtree has a field. The field stays while the user edits the path down to `/`. */
const fileWithSubtree = ref<string>();
watchEffect(() => {
  if (side.value.kind === 'file' && getExportSubpath(side.value) !== undefined) fileWithSubtree.value = side.value.file;
});
const subtreeSide = computed(() =>
  side.value.kind === 'file' && side.value.file === fileWithSubtree.value ? side.value : undefined,
);
const sourceName = computed(() => {
  if (subtreeSide.value !== undefined) return formatTransferSide(subtreeSide.value);
  return connection.value?.name ?? t(side.value.kind === 'file' ? 'activity.file' : 'compare.closed');
});
const items = computed<MenuItem[]>(() => {
  const path = side.value.kind === 'live' ? side.value.path : other.kind === 'live' ? other.path : '/';
  const choices = connections.list.map(({ connectionId, name }) => ({
    id: connectionId,
    label: name,
    checked: connectionId === connection.value?.connectionId,
    run: () => void (side.value = { kind: 'live', connectionId, path }),
  }));
  if (other.kind !== 'live' || !connections.byId.has(other.connectionId)) return choices;
  const run = (): void =>
    dialogs.open({ kind: 'transfer', what: 'compare', connectionId: other.connectionId, path: other.path });
  return [...choices, { kind: 'separator', id: 'separator' }, { id: 'other', label: t('compare.otherSource'), run }];
});

function setPath(path: string): void {
  side.value = side.value.kind === 'live' ? { ...side.value, path } : { ...side.value, below: path.replace(/^\//, '') };
}
</script>

<template>
  <div class="side-field">
    <DropdownMenu :items="items">
      <button type="button" class="source" :aria-label="t(`compare.${position}Source`, { name: sourceName })">
        <ConnectionBadge v-if="connection" :connection-id="connection.connectionId" />
        <Badge v-else :title="subtreeSide?.file"
          ><span class="name truncate">{{ sourceName }}</span></Badge
        >
        <ChevronDown :size="14" aria-hidden="true" />
      </button>
    </DropdownMenu>
    <NodePathField
      v-if="side.kind === 'live' && connection"
      :key="side.connectionId"
      keep
      :connection-id="side.connectionId"
      :path="side.path"
      :label="t(`compare.${position}Path`)"
      @go="setPath"
      @keydown.enter="emit('submit')"
    />
    <TextField
      v-else-if="subtreeSide"
      class="subtree"
      mono
      hide-label
      :model-value="`/${subtreeSide.below}`"
      :label="t(`compare.${position}Path`)"
      @update:model-value="setPath"
      @keydown.enter="emit('submit')"
    />
    <span v-else class="fixed mono truncate selectable" :title="side.kind === 'file' ? side.file : undefined">{{
      formatZnodePath(formatTransferSide(side))
    }}</span>
  </div>
</template>

<style scoped>
.side-field {
  display: flex;
  min-width: 0;
}

.source,
.fixed {
  height: var(--control);
  border: 1px solid var(--line-field);
  border-radius: var(--radius-m);
}

.source {
  display: flex;
  flex: none;
  align-items: center;
  gap: 2px;
  padding: 0 var(--s-1) 0 6px;
  border-inline-end: 0;
  border-start-end-radius: 0;
  border-end-end-radius: 0;
  background: var(--bg-field);
  color: var(--text-muted);
}

.source:hover {
  background: var(--bg-hover);
}

.name {
  max-width: min(160px, 16cqw);
}

.side-field > .subtree {
  flex: 1;
  min-width: 0;
}

.fixed {
  flex: 1;
  padding: 0 var(--s-2);
  line-height: calc(var(--control) - 2px);
}

.fixed,
.side-field :deep(.text-input),
.side-field :deep(.box) {
  border-start-start-radius: 0;
  border-end-start-radius: 0;
}
</style>
