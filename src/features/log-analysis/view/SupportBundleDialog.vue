<script setup lang="ts">
/** Shows the contents of a support bundle, and saves it. Closing the dialog cancels the work. */
import { TriangleAlert } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { BUNDLE_REPORT_NAME, type BundleContents } from '../contract.ts';
import { selectBundleInputs } from '../core/bundle/entries.ts';
import type { LogReport } from '../contract/report.ts';
import { useLogTask } from './log-task.ts';
import LogExcerptText from './LogExcerptText.vue';
import LogTaskProgress from './LogTaskProgress.vue';
import { useLogAnalysisStore } from './store.ts';

type BundleFile = BundleContents['files'][number];

const { report } = defineProps<{ report: LogReport }>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const { bytes, number } = useFormat();
const app = useAppStore();
const jobs = useJobsStore();
const toasts = useToastsStore();
const store = useLogAnalysisStore();
const planning = useLogTask<{ contents: BundleContents; suggestedFile: string }>();
const saving = useLogTask<string | null>();
const { inputs, skipped } = selectBundleInputs(report);
const hideHosts = ref<boolean>(false);
const plan = planning.result;
const progress = computed(() => planning.progress.value ?? saving.progress.value);
const selected = ref<string | null>(null);

const files = computed(() => plan.value?.contents.files ?? []);
const previewed = computed(() => files.value.find(({ name }) => name === selected.value) ?? files.value[0]);
const columns = computed((): TableColumn<BundleFile>[] => [
  {
    key: 'name',
    label: t('logAnalysis.inputs.file'),
    mono: true,
    text: ({ name }) => escapeControlCharacters(name),
  },
  {
    key: 'lines',
    label: t('logAnalysis.inputs.lines'),
    numeric: true,
    text: ({ lines }) => number(lines),
  },
  {
    key: 'bytes',
    label: t('logAnalysis.bundle.size'),
    numeric: true,
    text: (file) => bytes(file.bytes),
  },
  {
    key: 'secrets',
    label: t('logAnalysis.bundle.secrets'),
    numeric: true,
    text: ({ secrets }) => number(secrets),
  },
]);
const removedText = computed(() => {
  const parts = (plan.value?.contents.removed ?? []).map((one) =>
    count(`logAnalysis.bundle.kinds.${one.kind}`, one.count),
  );
  return parts.length === 0
    ? t('logAnalysis.bundle.nothingRemoved')
    : t('logAnalysis.bundle.removed', { list: parts.join(t('common.list')) });
});

async function loadPlan(): Promise<void> {
  planning.clear();
  saving.clear();
  if (!(await planning.run((context) => store.planBundle(context, { inputs, hideHosts: hideHosts.value })))) return;
  selected.value = (files.value.find(({ secrets }) => secrets > 0) ?? files.value[0])?.name ?? null;
}
watch(hideHosts, loadPlan, { immediate: true });

async function save(): Promise<boolean> {
  const suggestedFile = plan.value?.suggestedFile ?? '';
  const isDesktop = app.info?.host === 'electron';
  const listed = { files: files.value.map(({ input, lines }) => ({ input, lines })), hideHosts: hideHosts.value };
  await saving.run(async (context) => {
    const { file, replace = false } = isDesktop
      ? await jobs.chooseFile('save', suggestedFile)
      : { file: suggestedFile, replace: false };
    if (file === null) return null;
    await store.saveBundle(context, { ...listed, file, replace });
    if (!isDesktop) await jobs.download(file);
    return file;
  });
  const file = saving.result.value;
  if (file !== null) toasts.show(t('logAnalysis.bundle.saved', { file }));
  return file !== null;
}
</script>

<template>
  <FormDialog
    :title="t('logAnalysis.bundle.title')"
    :width="900"
    :submit="t(app.info?.host === 'electron' ? 'logAnalysis.bundle.save' : 'logAnalysis.bundle.download')"
    :action="save"
    :disabled="!plan"
    :failure="planning.failure.value ?? saving.failure.value"
    :failure-title="t('logAnalysis.bundle.failed')"
    @close="emit('close')"
  >
    <p class="review"><TriangleAlert :size="14" aria-hidden="true" />{{ t('logAnalysis.bundle.review') }}</p>
    <Checkbox
      v-model="hideHosts"
      :label="t('logAnalysis.bundle.hideHosts')"
      :hint="t('logAnalysis.bundle.hideHostsHint')"
      :disabled="plan !== null && progress !== null"
    />
    <template v-if="plan">
      <div class="files">
        <DataTable
          v-model:selected="selected"
          table-id="bundleFiles"
          :label="t('logAnalysis.bundle.contents')"
          :columns="columns"
          :rows="files"
          :key-of="({ name }) => name"
        />
      </div>
      <div class="text-note" role="status">
        <p>
          {{
            count('logAnalysis.bundle.total', files.length, {
              size: bytes(files.reduce((sum, file) => sum + file.bytes, 0)),
              report: BUNDLE_REPORT_NAME,
            })
          }}
        </p>
        <p v-if="skipped.length > 0">{{ count('logAnalysis.bundle.skipped', skipped.length) }}</p>
        <p>{{ removedText }}</p>
        <p v-if="plan.contents.replacedHosts !== null">
          {{ count('logAnalysis.bundle.replaced', plan.contents.replacedHosts) }}
        </p>
      </div>
      <div v-if="previewed">
        <h3 class="part-title">{{ t('logAnalysis.bundle.preview', { name: previewed.name }) }}</h3>
        <LogExcerptText
          :key="previewed.name"
          class="preview"
          :label="t('logAnalysis.bundle.preview', { name: previewed.name })"
          :lines="previewed.preview"
        />
      </div>
    </template>
    <template v-if="!plan" #failure
      ><Button size="small" @click="loadPlan">{{ t('common.retry') }}</Button></template
    >
    <template v-if="progress !== null" #confirm>
      <LogTaskProgress :label="t(plan ? 'logAnalysis.bundle.saving' : 'logAnalysis.reading')" :share="progress" />
    </template>
  </FormDialog>
</template>

<style scoped>
.review {
  display: flex;
  gap: var(--s-2);
  padding: var(--s-2) var(--s-3);
  border-radius: var(--radius-m);
  background: var(--warning-soft);
}

.review svg {
  margin-top: 2px;
  color: var(--warning);
}

.files {
  max-height: 180px;
  padding: 0 var(--s-2);
  overflow: hidden auto;
  font-size: var(--text-sm);
}

.preview {
  height: 200px;
  margin-top: var(--s-1);
}
</style>
