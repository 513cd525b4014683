<script setup lang="ts">
/** All watches that a session has now. A watch that has fired is no longer among them. */
import { computed, ref } from 'vue';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import FilterField from '#app/shared/view/components/patterns/FilterField.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { CurrentWatch } from '../../contract/recording.ts';
import DownServersNote from './DownServersNote.vue';
import { useSessionWatches } from './store.ts';

const { connectionId, session } = defineProps<{ connectionId: string; session: bigint }>();
const emit = defineEmits<{ open: [path: string] }>();
const { t, count } = useText();
const { result: list, failure } = useSessionWatches(connectionId, session);

const filterText = ref<string>('');
const rows = computed(() => {
  const needle = filterText.value.trim().toLowerCase();
  return (list.value?.watches ?? [])
    .filter(({ path }) => formatZnodePath(path).toLowerCase().includes(needle))
    .sort((one, other) => comparePathsNaturally(one.path, other.path));
});
const columns = computed((): TableColumn<CurrentWatch>[] => [
  { key: 'path', label: t('common.path'), path: ({ path }) => path },
  {
    key: 'kind',
    label: t('sessions.recording.columns.watch'),
    kind: 'whole',
    text: ({ kind }) => t(`sessions.recording.watchKinds.${kind}`),
  },
  {
    key: 'fires',
    label: t('sessions.recording.columns.fires'),
    spare: true,
    class: 'muted',
    text: ({ kind }) => t(`sessions.recording.firesOn.${kind}`),
  },
]);

const getKey = ({ server, kind, path }: CurrentWatch): string => `${server} ${kind} ${path}`;

function open(key: string | null): void {
  const watch = rows.value.find((each) => getKey(each) === key);
  if (watch !== undefined) emit('open', watch.path);
}
</script>

<template>
  <div>
    <DownServersNote :servers="list?.downServers ?? []" />
    <div class="watches stack">
      <ErrorNote v-if="failure" compact :failure="failure" :title="t('sessions.detail.listFailed')" />
      <LoadingIndicator v-else-if="!list" />
      <template v-if="list && list.watches.length > 0">
        <FilterField v-model="filterText" :label="t('sessions.recording.filterWatches')" />
        <DataTable
          table-id="sessionWatches"
          filtered
          :selected="null"
          :label="t('sessions.recording.watches')"
          :columns="columns"
          :rows="rows"
          :key-of="getKey"
          @update:selected="open"
        />
        <p v-if="list.omitted > 0" class="text-note">{{ count('common.andMore', list.omitted) }}</p>
      </template>
      <p v-else-if="list?.downServers.length === 0" class="muted">{{ t('sessions.recording.noWatches') }}</p>
    </div>
  </div>
</template>

<style scoped>
.watches {
  padding: var(--s-3) var(--s-4);
}
</style>
