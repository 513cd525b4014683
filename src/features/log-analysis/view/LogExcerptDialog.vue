<script setup lang="ts">
/** Shows the lines around one line of a log. They are read from the log again. */
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { LogExcerpt } from '../contract.ts';
import { useLogTask } from './log-task.ts';
import LogExcerptText from './LogExcerptText.vue';
import LogTaskProgress from './LogTaskProgress.vue';
import { useLogAnalysisStore } from './store.ts';

const { input, line } = defineProps<{ input: string; line: number }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const store = useLogAnalysisStore();
const { result: lines, progress, failure, run } = useLogTask<LogExcerpt>();

void run((context) => store.readAround(context, input, line));
</script>

<template>
  <FormDialog
    :title="`${escapeControlCharacters(input)}:${line}`"
    :description="t('logAnalysis.excerpt.description')"
    :width="1080"
    :failure="failure"
    :failure-title="t('logAnalysis.lines.failed')"
    :persistent="false"
    @close="emit('close')"
  >
    <LogExcerptText
      v-if="lines?.some((one) => one.line === line)"
      class="lines"
      :label="t('logAnalysis.lines.title')"
      :lines="lines"
      :target="line"
    />
    <p v-else-if="lines">{{ t('logAnalysis.excerpt.gone') }}</p>
    <LogTaskProgress v-else-if="!failure" :label="t('logAnalysis.reading')" :share="progress ?? 0" />
  </FormDialog>
</template>

<style scoped>
.lines {
  max-height: 56vh;
}
</style>
