<script setup lang="ts">
/**
 * Lets the user choose the subtree that the settings are compared with. The subtree can be on this connection, on
 * another connection or in an open export file.
 */
import { X } from '@lucide/vue';
import { computed, onMounted, ref, watch } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { normalizeTypedPath } from '#app/tree/view/path-field/path-completion.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ConfigSubscription } from './config-subtree.ts';
import { toConfigTableId } from './configuration-state.ts';
import { useConfigurationStore } from './store.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import ConfigIncompleteNote from './ConfigIncompleteNote.vue';
import ConfigLoadStatus from './ConfigLoadStatus.vue';
import { translatePathBetweenChroots } from './translate-chroot-path.ts';

const { connectionId, root } = defineProps<{
  connectionId: string;
  root: string;
  subscription: ConfigSubscription | null;
}>();
const onlyDiffering = defineModel<boolean>('onlyDiffering', { required: true });
const emit = defineEmits<{ end: [] }>();
const { t } = useText();
const store = useConfigurationStore();
const tableId = toConfigTableId(connectionId, root);
const connections = useConnectionsStore();

const comparedSubtree = computed(() => store.of(tableId).beside);
// The table offers the compared values for editing, and a placeholder must not replace a real value.
const options = computed(() =>
  connections.list.map(({ connectionId: value, name, source }) => {
    const disabled = source?.isRedacted === true && value !== connectionId;
    return { value, label: disabled ? t('configuration.redactedSource', { name }) : name, disabled };
  }),
);
const getEquivalentPath = (id: string): string =>
  translatePathBetweenChroots(root, connections.byId.get(connectionId), connections.byId.get(id));
const getInitialTarget = (): { readonly id: string; readonly path: string } => {
  const current = store.of(tableId).beside;
  if (current !== null) return { id: current.connectionId, path: current.path };
  const id = options.value.find(({ value, disabled }) => value !== connectionId && !disabled)?.value ?? connectionId;
  return { id, path: getEquivalentPath(id) };
};
const selectedConnectionId = ref<string>(getInitialTarget().id);
const pathInput = ref<string>(escapeForDisplay(getInitialTarget().path));
const path = computed(() => normalizeTypedPath(pathInput.value));

function compare(): void {
  const isItself = selectedConnectionId.value === connectionId && path.value === root;
  const isAlreadyCompared =
    comparedSubtree.value?.connectionId === selectedConnectionId.value && comparedSubtree.value.path === path.value;
  if (pathInput.value.trim().startsWith('/') && !isItself && !isAlreadyCompared)
    store.compare(tableId, { connectionId: selectedConnectionId.value, path: path.value });
}
watch(selectedConnectionId, (id) => {
  pathInput.value = escapeForDisplay(getEquivalentPath(id));
  compare();
});
onMounted(compare);
</script>

<template>
  <div class="bar" role="group" :aria-label="t('configuration.beside')">
    <span>{{ t('configuration.beside') }}</span>
    <Select
      v-model="selectedConnectionId"
      class="connection"
      hide-label
      :label="t('configuration.beside')"
      :options="options"
    />
    <TextField
      v-model="pathInput"
      class="path"
      mono
      hide-label
      :label="t('configuration.besidePath')"
      @keydown.enter="compare"
      @change="compare"
    />
    <Checkbox v-model="onlyDiffering" :label="t('configuration.onlyDiffering')" />
    <div class="about hstack gap-3 muted">
      <ConfigLoadStatus v-if="comparedSubtree && subscription" :subscription="subscription" />
      <IconButton class="push-end" size="small" :icon="X" :label="t('configuration.endCompare')" @click="emit('end')" />
    </div>
  </div>
  <ConfigIncompleteNote
    v-if="comparedSubtree && subscription?.value.value"
    :reasons="subscription.value.value.incomplete"
    :path="comparedSubtree.path"
    @raise-limit="store.raiseReadLimit(tableId, 'beside')"
  />
  <ErrorNote
    v-if="comparedSubtree && subscription?.failure.value"
    compact
    :failure="subscription.failure.value"
    :title="t('configuration.failed', { path: comparedSubtree.path })"
  />
</template>

<style scoped>
.bar {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-2) var(--s-3);
  margin-bottom: var(--s-3);
}

.connection {
  flex: 0 1 150px;
  min-width: 100px;
}

.path {
  flex: 0 1 150px;
  min-width: 90px;
}

.about {
  flex: 1 0 100%;
}
</style>
