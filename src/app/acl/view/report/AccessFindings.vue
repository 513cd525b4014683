<script setup lang="ts">
/** The findings and notes of an access report, and the znodes that it could not read. */
import { computed } from 'vue';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { AccessReport } from '../../contract/access-report.ts';
import AccessPathList from './AccessPathList.vue';

const { report } = defineProps<{ report: AccessReport }>();
const emit = defineEmits<{ open: [path: string] }>();
const { t, count } = useText();
const rows = computed(() =>
  (
    [
      { kind: 'exposed', severity: 'error', sample: report.findings.exposed },
      { kind: 'deletable', severity: 'error', sample: report.findings.deletable },
      { kind: 'unreadable', severity: 'warning', sample: report.unreadable },
      { kind: 'readableSecrets', severity: 'info', sample: report.notes.readableSecrets },
      { kind: 'withoutAdmin', severity: 'info', sample: report.notes.withoutAdmin },
    ] as const
  ).filter(({ sample }) => sample.count > 0),
);
</script>

<template>
  <ul v-if="rows.length > 0" :aria-label="t('accessReport.findings')">
    <FindingRow
      v-for="{ kind, severity, sample } in rows"
      :key="kind"
      :severity="severity"
      :title="count(`accessReport.${kind}`, sample.count)"
      :text="t(`accessReport.${kind}Text`)"
    >
      <template #end
        ><AccessPathList
          class="finding-paths"
          :sample="sample"
          :opens-parent="kind === 'deletable'"
          @open="emit('open', $event)"
      /></template>
    </FindingRow>
  </ul>
</template>

<style scoped>
.finding-paths {
  flex: 0 0 40%;
}
</style>
