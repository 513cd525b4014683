<script setup lang="ts">
/** The details of the selected Activity entry: its status, the first changed znodes, and undo. */
import { Download } from '@lucide/vue';
import { computed } from 'vue';
import { formatPathsInText } from '#core/values/readable-names.ts';
import { listUndoableSides } from '../../history/core/changes.ts';
import {
  findRestToUndo,
  getEntryOrigin,
  isEntryRunning,
  type ActivityEntry,
} from '../../jobs/view/activity-entries.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import Button from '../../shared/view/components/base/Button.vue';
import CopyAsCommandButton from '../../shared/view/components/base/CopyAsCommandButton.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import { jobToConsoleCommand } from '../../shared/view/components/base/job-command.ts';
import { useExportDownload } from '../../jobs/view/use-export-download.ts';
import DetailPane from '../../shared/view/components/patterns/DetailPane.vue';
import DetailSection from '../../shared/view/components/patterns/DetailSection.vue';
import type { ActivityEntryText } from '../../jobs/view/activity-text.ts';
import { getUndoVerb, useUndoPreview } from './activity-actions.ts';
import { useActivityListStore } from './stores/activity-list.ts';
import ActivityFailureSection from './ActivityFailureSection.vue';
import ActivityOperationSection from './ActivityOperationSection.vue';
import ActivityUndoSection from './ActivityUndoSection.vue';

const { entry, text } = defineProps<{ entry: ActivityEntry; text: ActivityEntryText }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const { dateTime, duration } = useFormat();
const activity = useActivityStore();
const list = useActivityListStore();
const previewUndo = useUndoPreview();
const download = useExportDownload();

const command = computed(() => (entry.job === null ? null : jobToConsoleCommand(entry.job.work)));
const rest = computed(() => findRestToUndo(entry, list.entries));
const pending = computed(() => listUndoableSides(entry.operations));
const pendingNodes = computed(() => pending.value.reduce((sum, { nodes }) => sum + nodes, 0));
/** The archive of a job that has changed nothing may still hold the znodes that it has tried to write. */
const written = computed(() => entry.operations.filter(({ outcome }) => outcome?.hasWrittenNothing !== true));
const failures = computed(() => entry.operations.findLast(({ outcome }) => outcome?.failures)?.outcome?.failures);
const fields = computed(() => {
  const { job } = entry;
  const work = job?.work;
  const source = work?.kind === 'write' && work.from.kind === 'file' ? work.from.file : '';
  return [
    { label: t('activity.columns.result'), text: text.result },
    { label: t('activity.columns.connection'), text: text.connection },
    { label: t('activity.origin'), text: t(`activity.origins.${getEntryOrigin(entry)}`) },
    { label: t('jobs.job.started'), text: dateTime(entry.atMs) },
    { label: t('activity.duration'), text: job?.endedAtMs ? duration(Math.round(job.elapsedMs)) : '' },
    { label: t('activity.exitCode'), text: `${entry.operations[0]?.outcome?.exitCode ?? ''}` },
    { label: t('activity.file'), text: work?.kind === 'export' ? work.file : source, mono: true },
    { label: t('activity.archive'), text: entry.operations[0]?.archive?.file ?? '', mono: true },
  ].filter((fact) => fact.text !== '');
});
</script>

<template>
  <DetailPane
    class="activity-detail"
    :title="text.action"
    :address="formatPathsInText(text.target)"
    @close="emit('close')"
  >
    <DetailSection :fields="fields" />
    <ErrorNote v-if="entry.job?.failure" :failure="entry.job.failure" />
    <div v-if="rest" class="hstack">
      <Button size="small" variant="primary" @click="previewUndo(rest)">{{
        t(`history.${getUndoVerb(rest)}Resume`)
      }}</Button>
    </div>
    <div v-if="entry.job" class="hstack wrap">
      <Button size="small" @click="activity.showJob(entry.key)">{{
        t(entry.job.work.kind === 'compare' ? 'activity.openComparison' : 'activity.openJob')
      }}</Button>
      <Button v-if="download.isOffered(entry.job)" size="small" :icon="Download" @click="download.start(entry.job)">{{
        t('jobs.job.download')
      }}</Button>
      <CopyAsCommandButton v-if="command" :command="command" />
    </div>
    <template v-if="!isEntryRunning(entry)">
      <ActivityFailureSection v-if="failures" :failures="failures" />
      <ActivityOperationSection
        v-for="operation in written"
        :key="operation.operationId"
        :operation="operation"
        :names-connection="entry.operations.some(({ ensemble }) => ensemble !== operation.ensemble)"
      />
      <ActivityUndoSection v-if="pending[0]" :operation="pending[0]" :nodes="pendingNodes" />
    </template>
  </DetailPane>
</template>

<style scoped>
aside.activity-detail {
  flex-basis: 304px;
  gap: var(--s-4);
  padding-inline: var(--s-4);
  background: var(--bg-sunken);
  font-size: var(--text-sm);
}

/* The list has reached its maximum width, so the pane takes the rest. */
@container group (min-width: 1512px) {
  aside.activity-detail {
    flex-basis: calc(100% - var(--content-max) - 2 * var(--s-6));
    max-width: none;
  }

  .activity-detail > :deep(*) {
    max-width: 480px;
  }
}

.activity-detail :deep(dl) {
  grid-template-columns: 84px 1fr;
}
</style>
