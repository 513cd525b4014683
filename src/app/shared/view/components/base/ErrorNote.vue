<script setup lang="ts">
/** Shows an error with a hint, and a button that copies it. The default slot is for further buttons. */
import { Check, CircleX, Copy } from '@lucide/vue';
import { computed, ref } from 'vue';
import { formatPathsInText, formatZnodePath } from '#core/values/readable-names.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { describeFailure, formatFailureForClipboard, isLostServerStop } from './failure-text.ts';
import { useText } from '../../i18n/use-text.ts';
import IconButton from './IconButton.vue';
import { useCopyToClipboard } from './use-copy-to-clipboard.ts';

const {
  failure,
  title = undefined,
  compact = false,
} = defineProps<{
  failure: Failure;
  /** Names the operation that failed. The error message is shown below this title. */
  title?: string | undefined;
  /** Whether to omit the hint and the cause, for use in tables and rows. */
  compact?: boolean | undefined;
}>();

const { t, tryTranslate, translateBackend } = useText();
const copyText = useCopyToClipboard();
const lines = computed(() => describeFailure(failure, title));
const namesPath = computed(() =>
  lines.value.some((line) => line.split(/[.,:]?(?:\s|$)|[，。：（]/).includes(formatZnodePath(failure.path ?? ''))),
);
const cause = computed(() => formatPathsInText(String(failure.reason?.params['cause'] ?? '')));
const hint = computed(() => {
  if (failure.denial) return formatPathsInText(translateBackend(failure.denial.text));
  return failure.hint === null || isLostServerStop(failure) ? undefined : tryTranslate(failure.hint);
});
const copied = ref<boolean>(false);

async function copy(): Promise<void> {
  copied.value = await copyText(formatFailureForClipboard(failure, title), null);
}
</script>

<template>
  <div class="error-note" :class="{ compact }" role="alert" :data-code="failure.code">
    <CircleX class="icon" :size="15" aria-hidden="true" />
    <div class="grow break-anywhere selectable">
      <p class="title">{{ lines[0] }}</p>
      <p v-if="lines[1] && failure.code === 'FormatFailed'" class="output" tabindex="0">{{ lines[1] }}</p>
      <p v-else-if="lines[1]">{{ lines[1] }}</p>
      <p v-if="failure.path && !namesPath" class="mono cause">{{ formatZnodePath(failure.path) }}</p>
      <p v-if="cause !== '' && !compact" class="mono cause">{{ cause }}</p>
      <p v-if="hint && !compact" class="hint">{{ hint }}</p>
      <div v-if="$slots['default']" class="actions"><slot /></div>
    </div>
    <IconButton
      class="copy"
      size="small"
      :icon="copied ? Check : Copy"
      :label="copied ? t('common.copied') : t('common.copyError')"
      @click="copy"
    />
  </div>
</template>

<style scoped>
.error-note {
  display: flex;
  gap: var(--s-2);
  padding: var(--s-2) var(--s-2) var(--s-2) var(--s-3);
  border-radius: var(--radius-m);
  background: var(--danger-soft);
}

.icon {
  margin-top: 2px;
  color: var(--danger);
}

.title {
  font-weight: var(--weight-medium);
}

/* A command can print many lines, such as a stack trace, which must not push the buttons out of sight. */
.output {
  max-height: 5lh;
  overflow: auto;
  white-space: pre-line;
}

.cause {
  margin-top: 2px;
  font-size: var(--text-xs);
}

.hint {
  margin-top: 2px;
  color: var(--text-muted);
}

.actions {
  display: flex;
  gap: var(--s-2);
  margin-top: var(--s-2);
}

.compact {
  padding: var(--s-1) var(--s-1) var(--s-1) var(--s-2);
  font-size: var(--text-sm);
}
</style>
