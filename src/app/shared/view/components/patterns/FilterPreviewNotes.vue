<script setup lang="ts">
/** Shows how a filter was understood: its dates, sample paths and ineffective exclusions. */
import { computed } from 'vue';
import { describeFilterPreview } from '#core/filter/describe-preview.ts';
import type { FilterPreview } from '#core/filter/preview.ts';
import FilterMessage from './FilterMessage.vue';
import FindingRow from './FindingRow.vue';
import { useFormat } from '../../i18n/use-format.ts';

const { preview, source } = defineProps<{ preview: FilterPreview; source: 'deletion' | 'search' }>();
const { dateTime } = useFormat();
const lines = computed(() => describeFilterPreview(preview, source, dateTime));
</script>

<template>
  <ul v-if="lines.notes.length + lines.warnings.length > 0" class="filter-preview selectable">
    <li v-for="(note, at) in lines.notes" :key="at"><FilterMessage :message="note" /></li>
    <FindingRow
      v-for="(warning, at) in lines.warnings"
      :key="at"
      class="warning"
      severity="warning"
      :title="warning.text"
    >
      <FilterMessage :message="warning" />
    </FindingRow>
  </ul>
</template>

<style scoped>
.filter-preview {
  display: grid;
  gap: 2px;
  overflow-wrap: anywhere;
}

.filter-preview .warning {
  min-height: 0;
  padding: 0;
  border: 0;
}
</style>
