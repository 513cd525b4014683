<script setup lang="ts">
/**
 * Selects the subtree to compare the settings with: the same subtree on another connection or in an open export file,
 * or another subtree on this connection.
 */
import { X } from '@lucide/vue';
import { computed, onMounted, ref, watch } from 'vue';
import { visible } from '../../../core/model/visible-text.ts';
import { tidyPath } from '../../../app/view/base/path-completion.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useConfigurationStore } from './store.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import Checkbox from '../../../app/view/components/base/Checkbox.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import IconButton from '../../../app/view/components/base/IconButton.vue';
import Select from '../../../app/view/components/base/Select.vue';
import TextField from '../../../app/view/components/base/TextField.vue';
import ReadingAbout from './ReadingAbout.vue';
import { samePathIn } from './same-path.ts';

const { connectionId, root } = defineProps<{ connectionId: string; root: string }>();
const onlyDiffering = defineModel<boolean>('onlyDiffering', { required: true });
const emit = defineEmits<{ end: [] }>();
const { t } = useText();
const store = useConfigurationStore();
const connections = useConnectionsStore();

const reading = computed(() => store.of(connectionId).beside);
const options = computed(() => connections.list.map(({ connectionId: value, name }) => ({ value, label: name })));
const pathIn = (id: string): string => samePathIn(root, connections.byId.get(connectionId), connections.byId.get(id));
const first = (): { readonly id: string; readonly path: string } => {
  const known = store.of(connectionId).beside;
  if (known !== null) return { id: known.connectionId, path: known.path };
  const id = connections.list.find((each) => each.connectionId !== connectionId)?.connectionId ?? connectionId;
  return { id, path: pathIn(id) };
};
const chosen = ref<string>(first().id);
const typed = ref<string>(visible(first().path));
const path = computed(() => tidyPath(typed.value));

function compare(): void {
  const isItself = chosen.value === connectionId && path.value === root;
  const isThere = reading.value?.connectionId === chosen.value && reading.value.path === path.value;
  if (typed.value.trim().startsWith('/') && !isItself && !isThere)
    store.compare(connectionId, { connectionId: chosen.value, path: path.value });
}
watch(chosen, (id) => {
  typed.value = visible(pathIn(id));
  compare();
});
onMounted(compare);
</script>

<template>
  <div class="bar" role="group" :aria-label="t('configuration.beside')">
    <span>{{ t('configuration.beside') }}</span>
    <Select v-model="chosen" class="connection" hide-label :label="t('configuration.beside')" :options="options" />
    <TextField
      v-model="typed"
      class="path"
      mono
      hide-label
      :label="t('configuration.besidePath')"
      @keydown.enter="compare"
      @change="compare"
    />
    <Checkbox v-model="onlyDiffering" :label="t('configuration.onlyDiffering')" />
    <div class="about">
      <ReadingAbout v-if="reading" :reading="reading" @read="store.read(connectionId, 'beside', $event)" />
      <IconButton class="end" size="small" :icon="X" :label="t('configuration.endCompare')" @click="emit('end')" />
    </div>
  </div>
  <ErrorNote
    v-if="reading?.failure"
    compact
    :failure="reading.failure"
    :title="t('configuration.failed', { path: reading.path })"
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
  display: flex;
  flex: 1 0 100%;
  align-items: center;
  gap: var(--s-3);
  color: var(--text-muted);
}

.end {
  margin-inline-start: auto;
}
</style>
