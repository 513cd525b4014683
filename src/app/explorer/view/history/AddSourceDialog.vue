<script setup lang="ts">
/** Adds an export or a data directory to the sources of History. It asks once if the file's origin cannot be proven. */
import { computed, ref, watch } from 'vue';
import type { AddedSource, HistoryPoint } from '#app/history/contract/points.ts';
import { addHistorySource } from '#app/history/view/stores/points.ts';
import FilePickerField from '#app/jobs/view/FilePickerField.vue';
import { useActivityStore } from '#app/jobs/view/stores/activity.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const emit = defineEmits<{ added: [point: HistoryPoint]; close: [] }>();
const { t } = useText();

const file = ref<string>('');
const { result, failure, busy, load, clear } = useRequest<AddedSource>();
// An answer applies only to the file for which it was given.
watch(file, clear, { flush: 'sync' });

/** A failure names the path of its call, but that znode is not what is wrong with the file. */
const fileFailure = computed(() => failure.value && { ...failure.value, path: null });
const refusal = computed(() => (result.value?.outcome === 'added' ? null : result.value));
const next = computed(() => {
  if (refusal.value?.outcome === 'unproven') return 'confirm';
  return refusal.value?.outcome === 'contradicts' && refusal.value.below !== undefined ? 'compare' : 'submit';
});

/** It closes the dialog itself, because it also starts without the main button. */
function add(isConfirmed: boolean): false {
  void load(async (signal) => {
    const reply = await addHistorySource({ connectionId, path, file: file.value.trim(), isConfirmed }, signal);
    if (reply.outcome !== 'added' || signal.aborted) return reply;

    emit('added', reply.point);
    emit('close');
    return reply;
  });
  return false;
}

async function compare(): Promise<void> {
  const a = { kind: 'file', file: refusal.value?.file ?? '', below: refusal.value?.below ?? '' } as const;
  const b = { kind: 'live', connectionId, path } as const;
  const job = await useJobsStore().startReadJob({ kind: 'compare', a, b, acl: true, ephemerals: false }, false);
  useActivityStore().showJob(job.jobId);
}
</script>

<template>
  <FormDialog
    :width="620"
    :title="t('timeline.source.title')"
    :description="t('timeline.source.text', { path })"
    :submit="t(`timeline.source.${next}`)"
    :action="next === 'compare' ? compare : () => add(next === 'confirm')"
    :disabled="file.trim() === ''"
    :busy="busy"
    :has-warning="next === 'confirm'"
    :failure="fileFailure"
    :failure-title="t('timeline.source.failed')"
    @close="emit('close')"
  >
    <FilePickerField v-model="file" mode="open" folders="all" @picked="add(false)" />
    <NoticeBar v-if="refusal" severity="warning" :text="t(`timeline.source.${refusal.outcome}`, { path })" />
  </FormDialog>
</template>
