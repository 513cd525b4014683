<script setup lang="ts">
/** Lists what the user has added, and how much of each file was recognised. */
import { TriangleAlert, X } from '@lucide/vue';
import { computed } from 'vue';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { LogInput } from '../contract/report.ts';
import { labelLogs } from './log-labels.ts';
import { useLogAnalysisStore } from './store.ts';

const MAX_PROBLEMS = 20;

const { t, translateBackend } = useText();
const { number } = useFormat();
const store = useLogAnalysisStore();
const labels = computed(() => labelLogs(store.logs.map(({ name }) => name)));
const added = computed(() => store.logs.map((log, index) => ({ log, label: labels.value[index] ?? log.name })));
const problems = computed(() => store.result?.problems ?? []);

const columns = computed((): TableColumn<LogInput>[] => [
  {
    key: 'name',
    label: t('logAnalysis.inputs.file'),
    text: ({ name }) => escapeControlCharacters(name),
  },
  {
    key: 'layouts',
    spare: true,
    label: t('logAnalysis.inputs.layout'),
    text: ({ layouts }) => layouts.join(', ') || '–',
  },
  {
    key: 'lines',
    label: t('logAnalysis.inputs.lines'),
    numeric: true,
    text: ({ lines }) => number(lines),
  },
  {
    key: 'unrecognized',
    label: t('logAnalysis.inputs.unrecognized'),
    numeric: true,
    text: ({ unrecognizedLines }) => number(unrecognizedLines),
    compare: (one, other) => other.unrecognizedLines - one.unrecognizedLines,
  },
]);
</script>

<template>
  <ViewSection :title="t('logAnalysis.inputs.title')">
    <template #actions>
      <button type="button" class="link" @click="store.remove(...store.logs)">
        {{ t('logAnalysis.inputs.removeAll') }}
      </button>
    </template>
    <div class="content stack text-sm">
      <ul class="added hstack wrap">
        <li v-for="{ log, label } in added" :key="log.id">
          <NodeName :name="label" :neighbours="labels" :title="escapeControlCharacters(log.name)" proportional />
          <IconButton
            size="small"
            :icon="X"
            :label="t('logAnalysis.inputs.remove', { name: label })"
            @click="store.remove(log)"
          />
        </li>
      </ul>
      <DataTable
        v-if="store.result?.inputs.length"
        table-id="logInputs"
        :label="t('logAnalysis.inputs.title')"
        :columns="columns"
        :rows="store.result.inputs"
        :key-of="({ name }) => name"
        :rows-at-first="20"
      />
      <p v-for="({ message }, index) in problems.slice(0, MAX_PROBLEMS)" :key="index" class="problem selectable">
        <TriangleAlert :size="13" aria-hidden="true" />{{ translateBackend(message) }}
      </p>
      <p v-if="problems.length > MAX_PROBLEMS" class="problem">
        {{ t('common.andMore', { n: number(problems.length - MAX_PROBLEMS) }) }}
      </p>
    </div>
  </ViewSection>
</template>

<style scoped>
.content {
  padding: var(--s-2) var(--s-3);
}

.added li {
  display: flex;
  align-items: center;
  max-width: min(320px, 100%);
  padding-inline-start: var(--s-2);
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
  background: var(--bg-sunken);
}

.problem {
  display: flex;
  gap: 6px;
  color: var(--text-muted);
  overflow-wrap: anywhere;
}

.problem svg {
  margin-top: 2px;
  color: var(--warning);
}
</style>
