<script setup lang="ts">
/** Shows the problems in a server's data files, how to recover from them, and the list of files. */
import { computed, ref } from 'vue';
import type { DataDirInspection } from '../contract.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDataDirStore } from './store.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LocalPathField from '#app/shared/view/components/base/LocalPathField.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';

const { connectionId, inspection, path } = defineProps<{
  connectionId: string;
  inspection: DataDirInspection;
  path: string;
}>();
const { t, count, translateBackend } = useText();
const { bytes, dateTime } = useFormat();
const dataDirs = useDataDirStore();

const folder = ref<string>(`${path.replace(/[\\/]version-2(?:[\\/].*)?$/, '')}-repaired`);
const showFiles = ref<boolean>(false);
const isWritten = ref<boolean>(false);
const { busy, failure, attempt } = useRequest();
const columns = computed<TableColumn<DataDirInspection['files'][number]>[]>(() => [
  {
    key: 'name',
    label: t('dataDir.columns.file'),
    mono: true,
    text: ({ name }) => escapeForDisplay(name),
  },
  { key: 'valid', kind: 'whole', label: t('dataDir.columns.checksums') },
  {
    key: 'last',
    kind: 'whole',
    label: t('dataDir.changes.until'),
    mono: true,
    spare: true,
    text: ({ lastZxid }) => (lastZxid === null ? '' : formatHexId(lastZxid)),
  },
  {
    key: 'count',
    label: t('dataDir.columns.has'),
    numeric: true,
    text: (file) => count(file.kind === 'log' ? 'dataDir.changes.found' : 'file.nodes', file.count),
  },
  { key: 'bytes', label: t('dataDir.columns.size'), numeric: true, text: (file) => bytes(file.bytes) },
]);

async function repair(): Promise<void> {
  isWritten.value = await attempt(() => dataDirs.repair(connectionId, folder.value.trim()));
}
</script>

<template>
  <div class="health stack gap-3">
    <p v-if="inspection.starts && inspection.confidence !== 'unknown'" class="muted">
      {{ t('dataDir.health.assumption') }}
    </p>
    <p v-if="inspection.whole" class="selectable">
      {{
        count('dataDir.health.whole', inspection.whole.nodes, {
          zxid: formatHexId(inspection.whole.zxid),
          time: inspection.whole.atMs ? dateTime(inspection.whole.atMs) : t('dataDir.time.beginning'),
        })
      }}
      <strong v-if="inspection.whole.lost > 0">{{ count('dataDir.health.lost', inspection.whole.lost) }}</strong>
    </p>
    <ul v-if="inspection.problems.length > 0">
      <FindingRow
        v-for="(problem, at) in inspection.problems"
        :key="at"
        :severity="problem.fatal && problem.confidence !== 'unknown' ? 'error' : 'info'"
        :confidence="problem.confidence"
        :title="
          t(`dataDir.health.problems.${problem.reason}`, {
            file: escapeForDisplay(problem.file),
            bytes: String(problem.bytes),
          })
        "
        :text="translateBackend(problem.detail)"
      />
    </ul>
    <p v-for="remedy in inspection.remedies" :key="remedy">{{ t(`dataDir.health.remedies.${remedy}`) }}</p>
    <template v-if="inspection.remedies.includes('repairedCopy')">
      <p v-if="isWritten" class="selectable" role="status">
        <strong>{{ t('dataDir.health.written', { folder }) }}</strong>
      </p>
      <form v-else @submit.prevent="repair">
        <LocalPathField v-model="folder" kind="folder" :label="t('dataDir.health.folder')" />
        <Button type="submit" :busy="busy">{{ t('dataDir.health.repair') }}</Button>
      </form>
      <ErrorNote v-if="failure" :failure="failure" :title="t('dataDir.health.notWritten')" />
    </template>
    <p v-if="!showFiles && inspection.problems.length === 0">
      <button type="button" class="link" @click="showFiles = true">{{ t('dataDir.showFiles') }}</button>
    </p>
    <DataTable
      v-else
      table-id="dataFiles"
      :label="t('dataDir.files')"
      :columns="columns"
      :rows="inspection.files"
      :key-of="(file) => file.name"
    >
      <template #valid="{ row }"
        ><span :class="{ 'text-danger': !row.valid }">{{
          t(row.valid ? 'dataDir.health.valid' : 'dataDir.health.damaged')
        }}</span></template
      >
    </DataTable>
  </div>
</template>

<style scoped>
form {
  display: grid;
  grid-template-columns: minmax(0, 480px) max-content;
  align-items: end;
  gap: var(--s-2);
}
</style>
